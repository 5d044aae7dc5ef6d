/* The fc_rdf_take_* functions (term_builder.h) validate a term, intern it in the graph, and give
 * its id. fc_rdf_diagnostic warns and returns FC_OK in lenient mode, and fails in strict mode. */
#include "store/rdf/parse/turtle_term.h"

#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum {
    PREFIXES_MAX = 16384,
};

struct fc_turtle_prefix {
    char *name; /* owned, as is its namespace */
    struct fc_buf ns;
};

/* The reader's callback for the line of a warning or a statement: that of the last token. */
static unsigned line_of(void *ctx, struct fc_span text)
{
    struct fc_turtle *parser = ctx;
    (void)text;
    return fc_turtle_line(&parser->lexer, parser->lexer.token_start);
}

/* N-Triples and N-Quads are Turtle without abbreviations. */
static bool forbids_abbreviations(const struct fc_turtle *parser)
{
    return parser->lexer.strict &&
           (parser->syntax == FC_RDF_NTRIPLES || parser->syntax == FC_RDF_NQUADS);
}

enum fc_err fc_turtle_check_abbreviation(struct fc_turtle *parser)
{
    if (!forbids_abbreviations(parser))
        return FC_OK;
    return fc_turtle_syntax_error(&parser->lexer, parser->lexer.at,
                                  "this abbreviation is only allowed in Turtle");
}

/* Returns the index of a prefix, or where it would be inserted. */
static size_t find_prefix(const struct fc_turtle *parser, struct fc_span name, bool *found)
{
    size_t at = fc_lower_bound(i, parser->prefix_count,
                               fc_span_cmp(fc_span_str(parser->prefixes[i].name), name) < 0);
    *found = at < parser->prefix_count && fc_span_eq(fc_span_str(parser->prefixes[at].name), name);
    return at;
}

static enum fc_err insert_prefix(struct fc_turtle *parser, size_t at, struct fc_span name)
{
    if (parser->prefix_count == PREFIXES_MAX)
        return fc_turtle_syntax_error(&parser->lexer, parser->lexer.token_start,
                                      "more than 16,384 prefixes");
    char *copy = (char *)fc_span_dup(name);
    if (!copy || !fc_list_room_of(parser->prefixes, parser->prefix_count)) {
        free(copy);
        return FC_E_NOMEM;
    }

    for (size_t i = parser->prefix_count; i > at; i--)
        parser->prefixes[i] = parser->prefixes[i - 1];
    parser->prefixes[at] = (struct fc_turtle_prefix){.name = copy};
    parser->prefix_count++;
    return FC_OK;
}

static enum fc_err declare_prefix(struct fc_turtle *parser, struct fc_span name, struct fc_span iri)
{
    bool found;
    size_t at = find_prefix(parser, name, &found);
    if (!found) {
        enum fc_err err = insert_prefix(parser, at, name);
        if (err != FC_OK)
            return err;
    } else if (parser->seen_statement && !parser->lexer.strict) {
        /* A prefix that is declared again after statements is taken to start another file, which
         * was concatenated to the first. A new document number keeps its blank nodes apart. */
        parser->reader->document = fc_rdf_next_document(parser->reader->rdf);
    }
    parser->seen_statement = false;
    memset(parser->name_cache, 0, sizeof parser->name_cache);

    struct fc_turtle_prefix *prefix = &parser->prefixes[at];
    fc_buf_clear(&prefix->ns);
    if (parser->reader->base.len > 0)
        fc_iri_resolve(parser->reader->base, iri, &prefix->ns);
    else
        fc_buf_append(&prefix->ns, iri.data, iri.len);
    return fc_buf_check(&prefix->ns);
}

static enum fc_err set_base(struct fc_turtle *parser, struct fc_span iri)
{
    struct fc_buf base = {};
    fc_iri_resolve(parser->reader->base, iri, &base);
    enum fc_err err = fc_buf_check(&base);
    if (err == FC_OK && !fc_iri_is_absolute(fc_buf_span(&base))) {
        fc_buf_finish(&base);
        return fc_rdf_diagnostic(parser->reader, FC_RDF_DIAGNOSTIC_RELATIVE, iri, fc_span("", 0));
    }
    fc_buf_finish(&parser->base);
    parser->base = base;
    parser->reader->base = fc_buf_span(&parser->base);
    return err;
}

enum fc_err fc_turtle_read_directive(struct fc_turtle *parser, bool is_prefix, bool has_at_sign)
{
    struct fc_span name = {}, local, iri;
    enum fc_err err = fc_turtle_check_abbreviation(parser);
    uint8_t next = fc_turtle_peek(&parser->lexer);
    if (err == FC_OK && is_prefix) {
        err = fc_turtle_lex_name(&parser->lexer, &parser->string, &name, &local);
        if (err == FC_OK && local.len > 0)
            err = fc_turtle_syntax_error(&parser->lexer, parser->lexer.token_start,
                                         "a prefix must end with a colon");
        next = fc_turtle_peek(&parser->lexer);
    }
    if (err == FC_OK && next != '<')
        err = fc_turtle_syntax_error(&parser->lexer, parser->lexer.at, "expected an IRI in < >");
    if (err == FC_OK)
        err = fc_turtle_lex_iri(&parser->lexer, &parser->token, &iri);
    if (err == FC_OK && is_prefix)
        err = declare_prefix(parser, name, iri);
    else if (err == FC_OK)
        err = set_base(parser, iri);
    if (err != FC_OK)
        return err;

    if (!parser->lexer.strict) /* the full stop is then optional in both forms */
        (void)fc_turtle_accept(&parser->lexer, '.');
    else if (has_at_sign && !fc_turtle_accept(&parser->lexer, '.'))
        err = fc_turtle_syntax_error(&parser->lexer, parser->lexer.at, "expected a full stop");
    return err;
}

/* Expands a prefixed name into `parser->expanded`. An undeclared but well-known prefix gets its
 * usual meaning. Any other is left as written, with `*known` set to false. */
static enum fc_err expand_name(struct fc_turtle *parser, struct fc_span prefix,
                               struct fc_span local, bool *known)
{
    struct fc_span ns = {};
    enum fc_err err = FC_OK;
    size_t at = find_prefix(parser, prefix, known);
    struct fc_span written = fc_span(prefix.data, prefix.len + 1); /* with its colon */
    if (*known) {
        ns = fc_buf_span(&parser->prefixes[at].ns);
    } else {
        const char *usual = fc_rdf_namespace((const char *)prefix.data, prefix.len);
        *known = usual != nullptr;
        ns = usual ? fc_span_str(usual) : written;
        if (usual)
            err = fc_rdf_diagnostic(parser->reader, FC_RDF_DIAGNOSTIC_KNOWN_PREFIX, written, ns);
        else
            err = fc_rdf_diagnostic(parser->reader, FC_RDF_DIAGNOSTIC_NO_PREFIX, written,
                                    fc_span("", 0));
    }

    fc_buf_clear(&parser->expanded);
    fc_buf_append(&parser->expanded, ns.data, ns.len);
    fc_buf_append(&parser->expanded, local.data, local.len);
    if (err != FC_OK)
        return err;
    return fc_buf_check(&parser->expanded);
}

static enum fc_err read_and_expand_name(struct fc_turtle *parser, bool *known)
{
    struct fc_span prefix, local;
    enum fc_err err = fc_turtle_check_abbreviation(parser);
    if (err == FC_OK)
        err = fc_turtle_lex_name(&parser->lexer, &parser->token, &prefix, &local);
    if (err != FC_OK)
        return err;
    return expand_name(parser, prefix, local, known);
}

/* Picks a slot by a cheap hash of the name's length and two of its bytes. */
static struct fc_turtle_cached_name *cache_slot(struct fc_turtle *parser, struct fc_span name)
{
    unsigned middle = name.data[name.len / 2], last = name.data[name.len - 1];
    return &parser->name_cache[(5 * name.len + 3 * middle + last) % FC_TURTLE_CACHE_SLOTS];
}

/* Caches the id of the name that was just expanded. A name that caused a warning is not cached,
 * since the warning must be reported each time. So the prefix must be declared, and the IRI must
 * have been interned without repair. fc_rdf_recall tests the latter: it finds the exact text among
 * the recently interned IRIs. */
static void cache_name(struct fc_turtle *parser, struct fc_span name, struct fc_span prefix,
                       fc_rdf_id id)
{
    bool declared;
    fc_rdf_id recent_id;
    (void)find_prefix(parser, prefix, &declared);
    if (declared &&
        fc_rdf_recall(parser->reader->rdf, fc_buf_span(&parser->expanded), &recent_id) &&
        recent_id == id)
        *cache_slot(parser, name) = (struct fc_turtle_cached_name){name, id};
}

/* Reads and interns a prefixed name. A few names make up most of a text, so recent ones are cached
 * by their spelling. */
static enum fc_err read_prefixed_name(struct fc_turtle *parser, bool is_property, fc_rdf_id *id)
{
    struct fc_span prefix, local;
    bool known;
    enum fc_err err = fc_turtle_check_abbreviation(parser);
    if (err == FC_OK)
        err = fc_turtle_lex_name(&parser->lexer, &parser->token, &prefix, &local);
    if (err != FC_OK)
        return err;

    struct fc_span name =
        fc_span(parser->lexer.token_start, (size_t)(parser->lexer.at - parser->lexer.token_start));
    const struct fc_turtle_cached_name *cached = cache_slot(parser, name);
    /* The graph limits the total length of all expanded names. fc_rdf_again counts this use, and
     * returns false at the limit, which the slow path then reports. */
    if (fc_span_eq(cached->name, name) && fc_rdf_again(parser->reader->rdf, cached->id)) {
        *id = cached->id;
        return FC_OK;
    }

    /* With an unknown prefix, a property is skipped, and a node becomes a blank node so that its
     * statements are kept. */
    err = expand_name(parser, prefix, local, &known);
    if (err != FC_OK || (is_property && !known))
        return err;
    struct fc_span iri = fc_buf_span(&parser->expanded);
    if (is_property)
        err = fc_rdf_take_property(parser->reader, iri, id);
    else if (known)
        err = fc_rdf_take_node(parser->reader, iri, id);
    else
        err = fc_rdf_take_unresolved(parser->reader, iri, id);
    if (err == FC_OK && known)
        cache_name(parser, name, prefix, *id);
    return err;
}

enum fc_err fc_turtle_read_iri(struct fc_turtle *parser, bool is_property, fc_rdf_id *id)
{
    struct fc_span iri;
    *id = FC_RDF_NONE;
    if (fc_turtle_peek(&parser->lexer) != '<')
        return read_prefixed_name(parser, is_property, id);
    enum fc_err err = fc_turtle_lex_iri(&parser->lexer, &parser->token, &iri);
    if (err != FC_OK)
        return err;
    if (is_property)
        return fc_rdf_take_property(parser->reader, iri, id);
    return fc_rdf_take_node(parser->reader, iri, id);
}

enum fc_err fc_turtle_read_blank(struct fc_turtle *parser, fc_rdf_id *id)
{
    struct fc_span label;
    enum fc_err err = fc_turtle_lex_blank(&parser->lexer, &label);
    if (err != FC_OK)
        return err;
    return fc_rdf_take_blank(parser->reader, label, id);
}

/* Reads the IRI after "^^". An unknown prefix gives an empty `*iri`, and so a plain literal. */
static enum fc_err read_datatype(struct fc_turtle *parser, struct fc_span *iri)
{
    bool known;
    if (fc_turtle_peek(&parser->lexer) == '<')
        return fc_turtle_lex_iri(&parser->lexer, &parser->token, iri);
    enum fc_err err = read_and_expand_name(parser, &known);
    *iri = err == FC_OK && known ? fc_buf_span(&parser->expanded) : fc_span("", 0);
    return err;
}

enum fc_err fc_turtle_read_literal(struct fc_turtle *parser, fc_rdf_id *id)
{
    struct fc_span string, datatype = {}, language = {};
    const char *warning = nullptr;
    enum fc_err err = FC_OK;
    const uint8_t *at = parser->lexer.at;
    const bool is_triple_quoted = parser->lexer.end - at > 2 && at[1] == '"' && at[2] == '"';
    /* N-Triples and N-Quads have only strings of the form "text". */
    if (*at == '\'' || is_triple_quoted)
        err = fc_turtle_check_abbreviation(parser);
    if (err == FC_OK)
        err = fc_turtle_lex_string(&parser->lexer, &parser->string, &string, &warning);
    if (err == FC_OK && warning)
        err =
            fc_rdf_diagnostic(parser->reader, FC_RDF_DIAGNOSTIC_TEXT, string, fc_span_str(warning));

    /* line_of goes by `token_start`. A literal's line is that of its string, so `token_start` is
     * restored after the language or datatype. */
    const uint8_t *string_start = parser->lexer.token_start;
    if (err == FC_OK && fc_turtle_accept(&parser->lexer, '@')) {
        err = fc_turtle_lex_language(&parser->lexer, &language);
        if (err == FC_OK && language.len == 0)
            err = fc_rdf_diagnostic(parser->reader, FC_RDF_DIAGNOSTIC_LANGUAGE, fc_span_str("@"),
                                    fc_span_str("the literal is kept without it"));
    } else if (err == FC_OK && fc_turtle_accept(&parser->lexer, '^')) {
        if (fc_turtle_accept(&parser->lexer, '^'))
            err = read_datatype(parser, &datatype);
        else
            err = fc_turtle_syntax_error(&parser->lexer, parser->lexer.at,
                                         "expected a datatype after ^^");
    }
    parser->lexer.token_start = string_start;
    if (err != FC_OK)
        return err;
    return fc_rdf_take_literal(parser->reader, string, datatype, language, id);
}

static enum fc_err intern_bare_literal(struct fc_turtle *parser, struct fc_span text,
                                       const char *type, fc_rdf_id *id)
{
    enum fc_err err = fc_turtle_check_abbreviation(parser);
    if (err != FC_OK)
        return err;
    return fc_rdf_take_literal(parser->reader, text, fc_span_str(type), fc_span(nullptr, 0), id);
}

static enum fc_err read_number(struct fc_turtle *parser, fc_rdf_id *id)
{
    struct fc_span number;
    const char *type;
    enum fc_err err = fc_turtle_lex_number(&parser->lexer, &number, &type);
    if (err != FC_OK)
        return err;
    return intern_bare_literal(parser, number, type, id);
}

/* Consumes `word`, which is "true" or "false", if it comes next. "true.ex:s" is ambiguous: it is
 * one name if the prefix "true.ex" is declared, and otherwise a boolean and a full stop. */
static bool accept_boolean(struct fc_turtle *parser, const char *word)
{
    struct fc_turtle_lexer *lexer = &parser->lexer;
    if (fc_turtle_accept_keyword(lexer, word, false))
        return true;
    /* The lexer also refuses the word if it could begin a prefix with a dot in it. */
    struct fc_span rest = fc_span(lexer->at, (size_t)(lexer->end - lexer->at));
    const size_t len = strlen(word);
    if (rest.len <= len || rest.data[len] != '.' || memcmp(rest.data, word, len) != 0)
        return false;

    bool declared;
    (void)find_prefix(parser, fc_span_take(&rest, ':'), &declared);
    if (declared)
        return false;
    lexer->token_start = lexer->at;
    lexer->at += len;
    return true;
}

enum fc_err fc_turtle_read_bare_term(struct fc_turtle *parser, fc_rdf_id *id)
{
    uint8_t next = fc_turtle_peek(&parser->lexer);
    if (next && strchr("0123456789+-.", next))
        return read_number(parser, id);
    if (accept_boolean(parser, "true"))
        return intern_bare_literal(parser, fc_span_str("true"), FC_XSD "boolean", id);
    if (accept_boolean(parser, "false"))
        return intern_bare_literal(parser, fc_span_str("false"), FC_XSD "boolean", id);
    return fc_turtle_read_iri(parser, false, id);
}

enum fc_err fc_turtle_init(struct fc_turtle *parser, struct fc_rdf_reader *reader,
                           enum fc_rdf_syntax syntax, struct fc_span bytes)
{
    *parser = (struct fc_turtle){.reader = reader, .syntax = syntax};
    /* A reader without a list of warnings (`odds`) is strict. */
    parser->lexer =
        (struct fc_turtle_lexer){.strict = !reader->odds, .error = reader->fault, .line = 1};
    parser->lexer.begin = parser->lexer.at = parser->lexer.token_start = parser->lexer.counted =
        bytes.data;
    parser->lexer.end = bytes.len > 0 ? bytes.data + bytes.len : bytes.data;

    reader->ctx = parser;
    reader->line_of = line_of;
    if (forbids_abbreviations(parser))
        reader->base = fc_span_str(""); /* these syntaxes have no relative IRIs */
    reader->document = fc_rdf_next_document(reader->rdf);

    enum fc_err err = fc_rdf_intern_iri(reader->rdf, FC_RDF_TYPE, &parser->type);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(reader->rdf, FC_RDF_NS "first", &parser->first);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(reader->rdf, FC_RDF_NS "rest", &parser->rest);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(reader->rdf, FC_RDF_NS "nil", &parser->nil);
    return err;
}

void fc_turtle_finish(struct fc_turtle *parser)
{
    for (size_t i = 0; i < parser->prefix_count; i++) {
        free(parser->prefixes[i].name);
        fc_buf_finish(&parser->prefixes[i].ns);
    }
    free(parser->prefixes);
    fc_buf_finish(&parser->base);
    fc_buf_finish(&parser->token);
    fc_buf_finish(&parser->string);
    fc_buf_finish(&parser->expanded);
}
