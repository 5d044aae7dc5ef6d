/* Parser for Turtle, N-Triples, N-Quads and TriG (RDF 1.1). The usual library, serd, crashes on
 * deep nesting, reports no line for a statement, and stops at the first malformed IRI. */
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/parse/turtle_term.h"

enum { DEPTH_MAX = 256 };

static enum fc_err read_object(struct fc_turtle *r, fc_rdf_id *id);
static enum fc_err read_properties(struct fc_turtle *r, fc_rdf_id subject);

/* The line of the next token, if lines are recorded; else 0. */
static inline unsigned next_line(struct fc_turtle *r)
{
    if (!r->reader->lines)
        return 0;
    (void)fc_turtle_next(&r->text);
    return fc_turtle_line(&r->text, r->text.at);
}

static enum fc_err deeper(struct fc_turtle *r)
{
    if (++r->depth > DEPTH_MAX)
        return fc_turtle_fault(&r->text, r->text.at, "nested more than 256 levels deep");
    return fc_turtle_only(r);
}

/* [ ... ]; *empty: there is nothing in it. */
static enum fc_err read_nested(struct fc_turtle *r, fc_rdf_id *id, bool *empty)
{
    const unsigned line = next_line(r);
    enum fc_err err = deeper(r);
    r->text.at++;
    if (err == FC_OK)
        err = fc_rdf_take_unlabelled(r->reader, id);
    if (err == FC_OK)
        fc_rdf_take_start(r->reader, *id, line);
    *empty = fc_turtle_next(&r->text) == ']';
    if (err == FC_OK && !*empty)
        err = read_properties(r, *id);
    if (err == FC_OK && !fc_turtle_take(&r->text, ']'))
        err = fc_turtle_fault(&r->text, r->text.at, "expected \"]\", \";\" or \",\"");
    r->depth--;
    return err;
}

/* ( ... ), a list of cells. */
static enum fc_err read_list(struct fc_turtle *r, fc_rdf_id *id)
{
    enum fc_err err = deeper(r);
    fc_rdf_id cell = FC_RDF_NONE, next, item;
    r->text.at++;
    *id = r->nil;
    while (err == FC_OK && !fc_turtle_take(&r->text, ')')) {
        r->reader->line = next_line(r);
        err = fc_rdf_take_unlabelled(r->reader, &next);
        if (err == FC_OK && cell == FC_RDF_NONE)
            *id = next;
        else if (err == FC_OK)
            err = fc_rdf_take_triple(r->reader, cell, r->rest, next);
        if (err == FC_OK)
            err = read_object(r, &item);
        if (err == FC_OK)
            err = fc_rdf_take_triple(r->reader, next, r->first, item);
        cell = next;
    }
    if (err == FC_OK)
        err = fc_rdf_take_triple(r->reader, cell, r->rest, r->nil);
    r->depth--;
    return err;
}

static enum fc_err read_address(struct fc_turtle *r, fc_rdf_id *id)
{
    struct fc_span iri;
    enum fc_err err = fc_turtle_address(&r->text, &r->word, &iri);
    *id = FC_RDF_NONE;
    return err == FC_OK ? fc_rdf_take_object(r->reader, r->property, iri, id) : err;
}

static enum fc_err read_object(struct fc_turtle *r, fc_rdf_id *id)
{
    bool empty;
    uint8_t next = fc_turtle_next(&r->text);
    if (next == '<')
        return read_address(r, id);
    if (next == '_')
        return fc_turtle_label(r, id);
    if (next == '"' || next == '\'')
        return fc_turtle_literal(r, id);
    if (next == '[')
        return read_nested(r, id, &empty);
    if (next == '(')
        return read_list(r, id);
    return fc_turtle_plain(r, id);
}

static enum fc_err read_property(struct fc_turtle *r, fc_rdf_id *id)
{
    (void)fc_turtle_next(&r->text);
    if (!fc_turtle_take_word(&r->text, "a", false))
        return fc_turtle_iri(r, true, id);
    *id = r->type;
    return fc_turtle_only(r);
}

/* Whether `syntax` is being read, or the parser is lenient. */
static bool reads(const struct fc_turtle *r, enum fc_rdf_syntax syntax)
{
    return r->syntax == syntax || !r->text.strict;
}

/* After an object in N-Quads: the optional graph name. Only a full stop may follow it. */
static enum fc_err read_name(struct fc_turtle *r)
{
    uint8_t next = fc_turtle_next(&r->text);
    const uint8_t *start = r->text.at;
    if ((next != '<' && next != '_') || r->depth > 0 || r->braced || !reads(r, FC_RDF_NQUADS))
        return FC_OK;
    enum fc_err err = next == '<' ? fc_turtle_iri(r, false, &r->reader->graph)
                                  : fc_turtle_label(r, &r->reader->graph);
    if (err == FC_OK && fc_turtle_next(&r->text) != '.')
        err = fc_turtle_fault(&r->text, start, "expected \".\", \";\" or \",\"");
    return err;
}

static enum fc_err read_properties(struct fc_turtle *r, fc_rdf_id subject)
{
    fc_rdf_id property, object;
    enum fc_err err = FC_OK;
    do {
        err = read_property(r, &property);
        do {
            const unsigned line = next_line(r);
            r->property = property;
            if (err == FC_OK)
                err = read_object(r, &object);
            if (err == FC_OK)
                err = read_name(r);
            r->reader->line = line;
            if (err == FC_OK)
                err = fc_rdf_take_triple(r->reader, subject, property, object);
        } while (err == FC_OK && fc_turtle_take(&r->text, ',') &&
                 (err = fc_turtle_only(r)) == FC_OK);
        bool more = false;
        while (err == FC_OK && fc_turtle_take(&r->text, ';')) {
            err = fc_turtle_only(r);
            more = true;
        }
        uint8_t next = fc_turtle_next(&r->text);
        if (!more || next == '.' || next == ']' || next == '}')
            break;
    } while (err == FC_OK);
    return err;
}

/* A statement without its terminator. `graph`: it may instead be a graph name followed by "{",
 * which is returned in `subject`. */
static enum fc_err read_triples(struct fc_turtle *r, bool *graph, fc_rdf_id *subject)
{
    bool nested = false, empty = true, named = *graph;
    const unsigned line = next_line(r);
    enum fc_err err;
    *graph = false;
    switch (fc_turtle_next(&r->text)) {
    case '_':
        err = fc_turtle_label(r, subject);
        break;
    case '(':
        err = read_list(r, subject);
        named = false;
        break;
    case '[':
        err = read_nested(r, subject, &empty);
        nested = true;
        break;
    default:
        err = fc_turtle_iri(r, false, subject);
    }
    uint8_t next = err == FC_OK ? fc_turtle_next(&r->text) : 0;
    *graph = named && empty && next == '{';
    if (err != FC_OK || *graph || (nested && !empty && (next == '.' || next == '}')))
        return err;
    if (line != next_line(r))
        fc_rdf_take_start(r->reader, *subject, line);
    return read_properties(r, *subject);
}

/* { ... }, the statements of a graph. */
static enum fc_err read_graph(struct fc_turtle *r, fc_rdf_id name)
{
    fc_rdf_id subject;
    enum fc_err err = FC_OK;
    if (!fc_turtle_take(&r->text, '{'))
        return fc_turtle_fault(&r->text, r->text.at, "expected \"{\"");
    r->reader->graph = name;
    r->braced = true;
    while (err == FC_OK && !fc_turtle_take(&r->text, '}')) {
        bool graph = false;
        err = read_triples(r, &graph, &subject);
        if (err == FC_OK && !fc_turtle_take(&r->text, '.') && fc_turtle_next(&r->text) != '}')
            err = fc_turtle_fault(&r->text, r->text.at, "expected \".\", \"}\", \";\" or \",\"");
    }
    r->braced = false;
    r->reader->graph = FC_RDF_NONE;
    if (err == FC_OK && !r->text.strict) /* earlier TriG had one */
        (void)fc_turtle_take(&r->text, '.');
    return err;
}

/* After "GRAPH". */
static enum fc_err read_named_graph(struct fc_turtle *r)
{
    fc_rdf_id name;
    bool empty = true;
    uint8_t next = fc_turtle_next(&r->text);
    enum fc_err err = next == '_'   ? fc_turtle_label(r, &name)
                      : next == '[' ? read_nested(r, &name, &empty)
                                    : fc_turtle_iri(r, false, &name);
    if (err == FC_OK && !empty)
        err = fc_turtle_fault(&r->text, r->text.word, "invalid graph name");
    return err == FC_OK ? read_graph(r, name) : err;
}

static enum fc_err read_statement(struct fc_turtle *r)
{
    fc_rdf_id subject;
    bool graph = reads(r, FC_RDF_TRIG);
    r->any = true;
    if (graph && fc_turtle_next(&r->text) == '{')
        return read_graph(r, FC_RDF_NONE);
    if (graph && fc_turtle_take_word(&r->text, "graph", true))
        return read_named_graph(r);
    enum fc_err err = read_triples(r, &graph, &subject);
    if (err == FC_OK && graph)
        return read_graph(r, subject);
    if (err == FC_OK && !fc_turtle_take(&r->text, '.'))
        err = fc_turtle_fault(&r->text, r->text.at, "expected \".\", \";\" or \",\"");
    r->reader->graph = FC_RDF_NONE;
    return err;
}

static enum fc_err read_next(struct fc_turtle *r)
{
    bool any_case = !r->text.strict;
    if (fc_turtle_take(&r->text, '@')) {
        if (fc_turtle_take_word(&r->text, "prefix", any_case))
            return fc_turtle_directive(r, true, true);
        if (fc_turtle_take_word(&r->text, "base", any_case))
            return fc_turtle_directive(r, false, true);
        return fc_turtle_fault(&r->text, r->text.word, "expected @prefix or @base");
    }
    if (!fc_ascii_letter(*r->text.at)) /* nor a keyword */
        return read_statement(r);
    if (fc_turtle_take_word(&r->text, "prefix", true))
        return fc_turtle_directive(r, true, false);
    if (fc_turtle_take_word(&r->text, "base", true))
        return fc_turtle_directive(r, false, false);
    return read_statement(r);
}

/* Error recovery: reports the line on which the statement starts and continues after it. */
static void leave_line(struct fc_turtle *r, const uint8_t *start)
{
    struct fc_rdf_diagnostics *odds = r->reader->odds;
    const uint8_t *end = memchr(start, '\n', (size_t)(r->text.end - start));
    r->text.at = end ? end : r->text.end;
    struct fc_rdf_diagnostic *odd = fc_rdf_diagnostics_add(
        odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span(start, (size_t)(r->text.at - start)),
        fc_span_str(r->reader->fault->text));
    if (odd)
        odd->line = odds->lines_before + fc_turtle_line(&r->text, start);
    fc_error_clear(r->reader->fault);
    r->reader->graph = FC_RDF_NONE;
    r->braced = false;
    r->depth = 0;
}

enum fc_err fc_rdf_read_turtle(struct fc_rdf_reader *reader, enum fc_rdf_syntax syntax,
                               struct fc_span bytes)
{
    struct fc_turtle r;
    enum fc_err err = fc_turtle_create(&r, reader, syntax, bytes);
    bool alone = reader->odds && reader->odds->lines_alone;
    while (err == FC_OK && fc_turtle_next(&r.text)) {
        const uint8_t *start = r.text.at;
        err = read_next(&r);
        if (err == FC_E_FORMAT && alone) {
            leave_line(&r, start);
            err = FC_OK;
        }
    }
    fc_turtle_finish(&r);
    return err;
}
