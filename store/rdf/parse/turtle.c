/* Recursive-descent parser for Turtle, N-Triples, N-Quads and TriG (RDF 1.1). The usual library,
 * serd, crashes on deep nesting, reports no line for a statement, and stops at the first malformed
 * IRI.
 *
 * One grammar covers all four. In lenient mode any mixture is accepted; in strict mode,
 * fc_turtle_check_abbreviation and allows_syntax refuse what the chosen syntax lacks. The
 * fc_rdf_take_* functions (term_builder.h) add terms and statements to the graph. A term that was
 * skipped with a warning is FC_RDF_NONE, and statements with it are dropped. In the reader, `odds`
 * is the list of warnings and `fault` the fatal error. */
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/parse/turtle_term.h"

enum { DEPTH_MAX = 256 };

static enum fc_err read_object(struct fc_turtle *parser, fc_rdf_id *id);
static enum fc_err read_properties(struct fc_turtle *parser, fc_rdf_id subject);

/* Returns the line of the next token, or 0 if lines are not recorded. */
static inline unsigned line_of_next_token(struct fc_turtle *parser)
{
    if (!parser->reader->lines)
        return 0;
    (void)fc_turtle_peek(&parser->lexer); /* skips white space and comments */
    return fc_turtle_line(&parser->lexer, parser->lexer.at);
}

/* Enters "[" or "(". The caller decrements the depth, even after an error. */
static enum fc_err enter_nesting(struct fc_turtle *parser)
{
    if (++parser->depth > DEPTH_MAX)
        return fc_turtle_syntax_error(&parser->lexer, parser->lexer.at,
                                      "nested more than 256 levels deep");
    return fc_turtle_check_abbreviation(parser);
}

/* Reads "[ ... ]" as a new blank node. Sets `*empty` if there is nothing between the brackets. */
static enum fc_err read_blank_node_properties(struct fc_turtle *parser, fc_rdf_id *id, bool *empty)
{
    const unsigned line = line_of_next_token(parser);
    enum fc_err err = enter_nesting(parser);
    parser->lexer.at++; /* the "[" */
    if (err == FC_OK)
        err = fc_rdf_take_unlabelled(parser->reader, id);
    if (err == FC_OK)
        fc_rdf_take_start(parser->reader, *id, line);
    *empty = fc_turtle_peek(&parser->lexer) == ']';
    if (err == FC_OK && !*empty)
        err = read_properties(parser, *id);
    if (err == FC_OK && !fc_turtle_accept(&parser->lexer, ']'))
        err = fc_turtle_syntax_error(&parser->lexer, parser->lexer.at,
                                     "expected \"]\", \";\" or \",\"");
    parser->depth--;
    return err;
}

/* Reads "( ... )" as a chain of rdf:first and rdf:rest. `*id` is its first cell, or rdf:nil. */
static enum fc_err read_collection(struct fc_turtle *parser, fc_rdf_id *id)
{
    enum fc_err err = enter_nesting(parser);
    fc_rdf_id last_cell = FC_RDF_NONE, new_cell, item;
    parser->lexer.at++; /* the "(" */
    *id = parser->nil;
    while (err == FC_OK && !fc_turtle_accept(&parser->lexer, ')')) {
        parser->reader->line = line_of_next_token(parser);
        err = fc_rdf_take_unlabelled(parser->reader, &new_cell);
        if (err == FC_OK && last_cell == FC_RDF_NONE)
            *id = new_cell;
        else if (err == FC_OK)
            err = fc_rdf_take_triple(parser->reader, last_cell, parser->rest, new_cell);
        if (err == FC_OK)
            err = read_object(parser, &item);
        if (err == FC_OK)
            err = fc_rdf_take_triple(parser->reader, new_cell, parser->first, item);
        last_cell = new_cell;
    }
    /* For an empty list, `last_cell` is FC_RDF_NONE, so this statement is dropped. */
    if (err == FC_OK)
        err = fc_rdf_take_triple(parser->reader, last_cell, parser->rest, parser->nil);
    parser->depth--;
    return err;
}

static enum fc_err read_object_iri(struct fc_turtle *parser, fc_rdf_id *id)
{
    struct fc_span iri;
    enum fc_err err = fc_turtle_lex_iri(&parser->lexer, &parser->token, &iri);
    *id = FC_RDF_NONE;
    if (err != FC_OK)
        return err;
    return fc_rdf_take_object(parser->reader, parser->property, iri, id);
}

static enum fc_err read_object(struct fc_turtle *parser, fc_rdf_id *id)
{
    bool empty;
    uint8_t next = fc_turtle_peek(&parser->lexer);
    if (next == '<')
        return read_object_iri(parser, id);
    if (next == '_')
        return fc_turtle_read_blank(parser, id);
    if (next == '"' || next == '\'')
        return fc_turtle_read_literal(parser, id);
    if (next == '[')
        return read_blank_node_properties(parser, id, &empty);
    if (next == '(')
        return read_collection(parser, id);
    return fc_turtle_read_bare_term(parser, id);
}

/* Reads a predicate: an IRI, a prefixed name, or "a" (in lower case only) for rdf:type. */
static enum fc_err read_property(struct fc_turtle *parser, fc_rdf_id *id)
{
    (void)fc_turtle_peek(&parser->lexer); /* skips white space and comments */
    if (!fc_turtle_accept_keyword(&parser->lexer, "a", false))
        return fc_turtle_read_iri(parser, true, id);
    *id = parser->type;
    return fc_turtle_check_abbreviation(parser);
}

/* Whether `syntax` is being read, or the parser is lenient. */
static bool allows_syntax(const struct fc_turtle *parser, enum fc_rdf_syntax syntax)
{
    return parser->syntax == syntax || !parser->lexer.strict;
}

/* Reads the graph name that may follow an object in N-Quads, and makes it the target graph until
 * the end of the statement. Only a full stop may follow it. */
static enum fc_err read_graph_label(struct fc_turtle *parser)
{
    uint8_t next = fc_turtle_peek(&parser->lexer);
    const uint8_t *start = parser->lexer.at;
    if (next != '<' && next != '_')
        return FC_OK;
    if (parser->depth > 0 || parser->in_graph || !allows_syntax(parser, FC_RDF_NQUADS))
        return FC_OK;

    enum fc_err err;
    if (next == '<')
        err = fc_turtle_read_iri(parser, false, &parser->reader->graph);
    else
        err = fc_turtle_read_blank(parser, &parser->reader->graph);
    if (err == FC_OK && fc_turtle_peek(&parser->lexer) != '.')
        err = fc_turtle_syntax_error(&parser->lexer, start, "expected \".\", \";\" or \",\"");
    return err;
}

/* Reads a subject's properties, separated by ";", each with its objects, separated by ",". */
static enum fc_err read_properties(struct fc_turtle *parser, fc_rdf_id subject)
{
    fc_rdf_id property, object;
    enum fc_err err = FC_OK;
    do {
        err = read_property(parser, &property);
        do {
            const unsigned line = line_of_next_token(parser);
            parser->property = property;
            if (err == FC_OK)
                err = read_object(parser, &object);
            if (err == FC_OK)
                err = read_graph_label(parser);
            /* The statement is recorded with the line on which its object began. */
            parser->reader->line = line;
            if (err == FC_OK)
                err = fc_rdf_take_triple(parser->reader, subject, property, object);
            if (err != FC_OK || !fc_turtle_accept(&parser->lexer, ','))
                break;
            err = fc_turtle_check_abbreviation(parser);
        } while (err == FC_OK);

        /* Semicolons may be repeated, and one may follow the last property. */
        bool has_semicolon = false;
        while (err == FC_OK && fc_turtle_accept(&parser->lexer, ';')) {
            err = fc_turtle_check_abbreviation(parser);
            has_semicolon = true;
        }
        uint8_t next = fc_turtle_peek(&parser->lexer);
        if (!has_semicolon || next == '.' || next == ']' || next == '}')
            break;
    } while (err == FC_OK);
    return err;
}

/* Reads a subject and its properties, without the final full stop.
 *
 * In TriG, a statement and a named graph begin alike: compare "ex:a ex:p ex:o" with "ex:a { ... }".
 * So `*is_graph` is both an input and an output. The caller sets it if a graph is allowed here. On
 * return, it is true only if `*subject` turned out to be a graph's name. The caller must then read
 * the graph, starting at the "{". */
static enum fc_err read_triples(struct fc_turtle *parser, bool *is_graph, fc_rdf_id *subject)
{
    bool is_bracketed = false, empty = true, may_name_graph = *is_graph;
    const unsigned line = line_of_next_token(parser);
    enum fc_err err;
    *is_graph = false;
    switch (fc_turtle_peek(&parser->lexer)) {
    case '_':
        err = fc_turtle_read_blank(parser, subject);
        break;
    case '(':
        err = read_collection(parser, subject);
        may_name_graph = false;
        break;
    case '[':
        err = read_blank_node_properties(parser, subject, &empty);
        is_bracketed = true;
        break;
    default:
        err = fc_turtle_read_iri(parser, false, subject);
    }
    if (err != FC_OK)
        return err;

    uint8_t next = fc_turtle_peek(&parser->lexer);
    /* A graph's name is an IRI, a blank node label or "[]". `empty` is false only after brackets
     * with properties in them. */
    *is_graph = may_name_graph && empty && next == '{';
    /* "[ :p :o ] ." needs no further properties. */
    const bool is_complete = is_bracketed && !empty && (next == '.' || next == '}');
    if (*is_graph || is_complete)
        return FC_OK;
    /* If the subject is on a line of its own, record that line as the start of its description. */
    if (line != line_of_next_token(parser))
        fc_rdf_take_start(parser->reader, *subject, line);
    return read_properties(parser, *subject);
}

/* Reads "{ ... }" into the graph `name`. */
static enum fc_err read_graph(struct fc_turtle *parser, fc_rdf_id name)
{
    fc_rdf_id subject;
    enum fc_err err = FC_OK;
    if (!fc_turtle_accept(&parser->lexer, '{'))
        return fc_turtle_syntax_error(&parser->lexer, parser->lexer.at, "expected \"{\"");
    parser->reader->graph = name;
    parser->in_graph = true;
    while (err == FC_OK && !fc_turtle_accept(&parser->lexer, '}')) {
        bool is_graph = false;
        err = read_triples(parser, &is_graph, &subject);
        if (err == FC_OK && !fc_turtle_accept(&parser->lexer, '.') &&
            fc_turtle_peek(&parser->lexer) != '}')
            err = fc_turtle_syntax_error(&parser->lexer, parser->lexer.at,
                                         "expected \".\", \"}\", \";\" or \",\"");
    }
    parser->in_graph = false;
    parser->reader->graph = FC_RDF_NONE;
    if (err == FC_OK && !parser->lexer.strict) /* drafts of TriG allowed a full stop here */
        (void)fc_turtle_accept(&parser->lexer, '.');
    return err;
}

/* Reads the name and the statements that follow the keyword GRAPH. */
static enum fc_err read_named_graph(struct fc_turtle *parser)
{
    fc_rdf_id name;
    bool empty = true;
    uint8_t next = fc_turtle_peek(&parser->lexer);
    enum fc_err err;
    if (next == '_')
        err = fc_turtle_read_blank(parser, &name);
    else if (next == '[')
        err = read_blank_node_properties(parser, &name, &empty);
    else
        /* The argument `false` says that the IRI is not a property. */
        err = fc_turtle_read_iri(parser, false, &name);
    if (err == FC_OK && !empty)
        err =
            fc_turtle_syntax_error(&parser->lexer, parser->lexer.token_start, "invalid graph name");
    if (err != FC_OK)
        return err;
    return read_graph(parser, name);
}

static enum fc_err read_statement(struct fc_turtle *parser)
{
    fc_rdf_id subject;
    /* This starts as "a graph is allowed here". read_triples changes it to "a graph name was
     * read". */
    bool is_graph = allows_syntax(parser, FC_RDF_TRIG);
    parser->seen_statement = true;
    if (is_graph && fc_turtle_peek(&parser->lexer) == '{')
        return read_graph(parser, FC_RDF_NONE);
    if (is_graph && fc_turtle_accept_keyword(&parser->lexer, "graph", true))
        return read_named_graph(parser);
    enum fc_err err = read_triples(parser, &is_graph, &subject);
    if (err == FC_OK && is_graph)
        return read_graph(parser, subject);
    if (err == FC_OK && !fc_turtle_accept(&parser->lexer, '.'))
        err = fc_turtle_syntax_error(&parser->lexer, parser->lexer.at,
                                     "expected \".\", \";\" or \",\"");
    parser->reader->graph = FC_RDF_NONE;
    return err;
}

/* Reads one directive, statement or graph. The two flags of fc_turtle_read_directive say whether it
 * is a prefix rather than a base, and whether it began with "@". */
static enum fc_err read_next(struct fc_turtle *parser)
{
    bool any_case = !parser->lexer.strict;
    if (fc_turtle_accept(&parser->lexer, '@')) {
        if (fc_turtle_accept_keyword(&parser->lexer, "prefix", any_case))
            return fc_turtle_read_directive(parser, true, true);
        if (fc_turtle_accept_keyword(&parser->lexer, "base", any_case))
            return fc_turtle_read_directive(parser, false, true);
        return fc_turtle_syntax_error(&parser->lexer, parser->lexer.token_start,
                                      "expected @prefix or @base");
    }
    if (!fc_ascii_letter(*parser->lexer.at)) /* fast path: it cannot be PREFIX or BASE */
        return read_statement(parser);
    if (fc_turtle_accept_keyword(&parser->lexer, "prefix", true))
        return fc_turtle_read_directive(parser, true, false);
    if (fc_turtle_accept_keyword(&parser->lexer, "base", true))
        return fc_turtle_read_directive(parser, false, false);
    return read_statement(parser);
}

/* Error recovery: reports the line on which the statement starts and continues after it. */
static void skip_bad_line(struct fc_turtle *parser, const uint8_t *start)
{
    struct fc_rdf_diagnostics *diagnostics = parser->reader->odds;
    const uint8_t *end = memchr(start, '\n', (size_t)(parser->lexer.end - start));
    parser->lexer.at = end ? end : parser->lexer.end;
    struct fc_rdf_diagnostic *diagnostic = fc_rdf_diagnostics_add(
        diagnostics, FC_RDF_DIAGNOSTIC_PLACE, fc_span(start, (size_t)(parser->lexer.at - start)),
        fc_span_str(parser->reader->fault->text));
    if (diagnostic)
        diagnostic->line = diagnostics->lines_before + fc_turtle_line(&parser->lexer, start);
    fc_error_clear(parser->reader->fault);
    parser->reader->graph = FC_RDF_NONE;
    parser->in_graph = false;
    parser->depth = 0;
}

enum fc_err fc_rdf_read_turtle(struct fc_rdf_reader *reader, enum fc_rdf_syntax syntax,
                               struct fc_span bytes)
{
    struct fc_turtle parser;
    enum fc_err err = fc_turtle_init(&parser, reader, syntax, bytes);
    bool skip_bad_lines = reader->odds && reader->odds->skip_bad_lines;
    while (err == FC_OK && fc_turtle_peek(&parser.lexer)) {
        const uint8_t *start = parser.lexer.at;
        err = read_next(&parser);
        if (err == FC_E_FORMAT && skip_bad_lines) {
            skip_bad_line(&parser, start);
            err = FC_OK;
        }
    }
    fc_turtle_finish(&parser);
    return err;
}
