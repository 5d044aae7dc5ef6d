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

static unsigned line_of(void *ctx, struct fc_span text)
{
    struct fc_turtle *r = ctx;
    (void)text;
    return fc_turtle_line(&r->text, r->text.word);
}

/* N-Triples and N-Quads are Turtle without abbreviations. */
static bool is_long(const struct fc_turtle *r)
{
    return r->text.strict && (r->syntax == FC_RDF_NTRIPLES || r->syntax == FC_RDF_NQUADS);
}

enum fc_err fc_turtle_only(struct fc_turtle *r)
{
    return is_long(r) ? fc_turtle_fault(&r->text, r->text.at,
                                        "this abbreviation is only allowed in Turtle")
                      : FC_OK;
}

/* Prefixes. */

static size_t place_of(const struct fc_turtle *r, struct fc_span name, bool *there)
{
    size_t at =
        fc_lower_bound(i, r->prefix_count, fc_span_cmp(fc_span_str(r->prefixes[i].name), name) < 0);
    *there = at < r->prefix_count && fc_span_eq(fc_span_str(r->prefixes[at].name), name);
    return at;
}

static enum fc_err declare(struct fc_turtle *r, struct fc_span name, struct fc_span iri)
{
    bool there;
    size_t at = place_of(r, name, &there);
    if (!there && r->prefix_count == PREFIXES_MAX)
        return fc_turtle_fault(&r->text, r->text.word, "more than 16,384 prefixes");
    char *copy = there ? NULL : (char *)fc_span_dup(name);
    if (!there && (!copy || !fc_list_room_of(r->prefixes, r->prefix_count))) {
        free(copy);
        return FC_E_NOMEM;
    }
    struct fc_turtle_prefix *prefix = &r->prefixes[at];
    if (!there) {
        for (size_t i = r->prefix_count++; i > at; i--)
            r->prefixes[i] = r->prefixes[i - 1];
        *prefix = (struct fc_turtle_prefix){.name = copy};
    } else if (r->any &&
               r->reader->odds) { /* a concatenated file starts, with its own blank nodes */
        r->reader->document = fc_rdf_next_document(r->reader->rdf);
    }
    r->any = false;
    memset(r->names, 0, sizeof r->names);
    fc_buf_clear(&prefix->ns);
    if (r->reader->base.len > 0)
        fc_iri_resolve(r->reader->base, iri, &prefix->ns);
    else
        fc_buf_append(&prefix->ns, iri.data, iri.len);
    return fc_buf_check(&prefix->ns);
}

static enum fc_err set_base(struct fc_turtle *r, struct fc_span iri)
{
    struct fc_buf base = {0};
    fc_iri_resolve(r->reader->base, iri, &base);
    enum fc_err err = fc_buf_check(&base);
    if (err == FC_OK && !fc_iri_is_absolute(fc_buf_span(&base))) {
        fc_buf_finish(&base);
        return fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_RELATIVE, iri, fc_span("", 0));
    }
    fc_buf_finish(&r->base);
    r->base = base;
    r->reader->base = fc_buf_span(&r->base);
    return err;
}

/* After "@prefix" or "PREFIX", "@base" or "BASE"; `dot`: the "@" form. */
enum fc_err fc_turtle_directive(struct fc_turtle *r, bool prefix, bool dot)
{
    struct fc_span name = {0}, local, iri;
    enum fc_err err = fc_turtle_only(r);
    uint8_t next = fc_turtle_next(&r->text);
    if (err == FC_OK && prefix) {
        err = fc_turtle_name(&r->text, &r->string, &name, &local);
        if (err == FC_OK && local.len > 0)
            err = fc_turtle_fault(&r->text, r->text.word, "a prefix must end with a colon");
        next = fc_turtle_next(&r->text);
    }
    if (err == FC_OK && next != '<')
        err = fc_turtle_fault(&r->text, r->text.at, "expected an IRI in < >");
    if (err == FC_OK)
        err = fc_turtle_address(&r->text, &r->word, &iri);
    if (err == FC_OK)
        err = prefix ? declare(r, name, iri) : set_base(r, iri);
    if (err == FC_OK && (dot || !r->text.strict) && !fc_turtle_take(&r->text, '.') &&
        r->text.strict)
        err = fc_turtle_fault(&r->text, r->text.at, "expected a full stop");
    return err;
}

/* Terms. */

/* Expands a prefixed name into r->full. An undeclared but well-known prefix gets its usual meaning;
 * any other is undefined and left as written. */
static enum fc_err spell_out(struct fc_turtle *r, struct fc_span prefix, struct fc_span local,
                             bool *known)
{
    struct fc_span ns = {0};
    enum fc_err err = FC_OK;
    size_t at = place_of(r, prefix, known);
    struct fc_span written = fc_span(prefix.data, prefix.len + 1); /* with its colon */
    if (*known) {
        ns = fc_buf_span(&r->prefixes[at].ns);
    } else {
        const char *usual = fc_rdf_namespace((const char *)prefix.data, prefix.len);
        *known = usual != NULL;
        ns = usual ? fc_span_str(usual) : written;
        err = fc_rdf_diagnostic(
            r->reader, usual ? FC_RDF_DIAGNOSTIC_KNOWN_PREFIX : FC_RDF_DIAGNOSTIC_NO_PREFIX,
            written, usual ? ns : fc_span("", 0));
    }
    fc_buf_clear(&r->full);
    fc_buf_append(&r->full, ns.data, ns.len);
    fc_buf_append(&r->full, local.data, local.len);
    return err == FC_OK ? fc_buf_check(&r->full) : err;
}

/* "dct:title" */
static enum fc_err read_name(struct fc_turtle *r, bool *known)
{
    struct fc_span prefix, local;
    enum fc_err err = fc_turtle_only(r);
    if (err == FC_OK)
        err = fc_turtle_name(&r->text, &r->word, &prefix, &local);
    return err == FC_OK ? spell_out(r, prefix, local, known) : err;
}

static struct fc_turtle_named *named_of(struct fc_turtle *r, struct fc_span name)
{
    unsigned middle = name.data[name.len / 2], last = name.data[name.len - 1];
    return &r->names[(5 * name.len + 3 * middle + last) % FC_TURTLE_NAMES];
}

/* Caches a name, unless it caused a warning, which must be reported each time. */
static void keep_named(struct fc_turtle *r, struct fc_span name, struct fc_span prefix,
                       fc_rdf_id id)
{
    bool declared;
    fc_rdf_id same;
    (void)place_of(r, prefix, &declared);
    if (declared && fc_rdf_recall(r->reader->rdf, fc_buf_span(&r->full), &same) && same == id)
        *named_of(r, name) = (struct fc_turtle_named){name, id};
}

/* A few names make up most of a text, so recent ones are cached by their spelling. */
static enum fc_err read_named(struct fc_turtle *r, bool property, fc_rdf_id *id)
{
    struct fc_span prefix, local;
    bool known;
    enum fc_err err = fc_turtle_only(r);
    if (err == FC_OK)
        err = fc_turtle_name(&r->text, &r->word, &prefix, &local);
    if (err != FC_OK)
        return err;
    struct fc_span name = fc_span(r->text.word, (size_t)(r->text.at - r->text.word));
    const struct fc_turtle_named *named = named_of(r, name);
    if (fc_span_eq(named->name, name) && fc_rdf_again(r->reader->rdf, named->id)) {
        *id = named->id;
        return FC_OK;
    }
    err = spell_out(r, prefix, local, &known);
    if (err != FC_OK || (property && !known))
        return err;
    struct fc_span iri = fc_buf_span(&r->full);
    err = property ? fc_rdf_take_property(r->reader, iri, id)
          : known  ? fc_rdf_take_node(r->reader, iri, id)
                   : fc_rdf_take_nameless(r->reader, iri, id);
    if (err == FC_OK && known)
        keep_named(r, name, prefix, *id);
    return err;
}

enum fc_err fc_turtle_iri(struct fc_turtle *r, bool property, fc_rdf_id *id)
{
    struct fc_span iri;
    *id = FC_RDF_NONE;
    if (fc_turtle_next(&r->text) != '<')
        return read_named(r, property, id);
    enum fc_err err = fc_turtle_address(&r->text, &r->word, &iri);
    if (err != FC_OK)
        return err;
    return property ? fc_rdf_take_property(r->reader, iri, id)
                    : fc_rdf_take_node(r->reader, iri, id);
}

enum fc_err fc_turtle_label(struct fc_turtle *r, fc_rdf_id *id)
{
    struct fc_span label;
    enum fc_err err = fc_turtle_blank(&r->text, &label);
    return err == FC_OK ? fc_rdf_take_blank(r->reader, label, id) : err;
}

static enum fc_err read_datatype(struct fc_turtle *r, struct fc_span *iri)
{
    bool known;
    if (fc_turtle_next(&r->text) == '<')
        return fc_turtle_address(&r->text, &r->word, iri);
    enum fc_err err = read_name(r, &known);
    *iri = err == FC_OK && known ? fc_buf_span(&r->full) : fc_span("", 0);
    return err;
}

enum fc_err fc_turtle_literal(struct fc_turtle *r, fc_rdf_id *id)
{
    struct fc_span string, datatype = {0}, language = {0};
    const char *odd = NULL;
    enum fc_err err = FC_OK;
    if (*r->text.at == '\'' ||
        (r->text.end - r->text.at > 2 && r->text.at[1] == '"' && r->text.at[2] == '"'))
        err = fc_turtle_only(r);
    if (err == FC_OK)
        err = fc_turtle_string(&r->text, &r->string, &string, &odd);
    if (err == FC_OK && odd)
        err = fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_TEXT, string, fc_span_str(odd));
    const uint8_t *word = r->text.word; /* a literal's line is that of its string */
    if (err == FC_OK && fc_turtle_take(&r->text, '@')) {
        err = fc_turtle_language(&r->text, &language);
        if (err == FC_OK && language.len == 0)
            err = fc_rdf_diagnostic(r->reader, FC_RDF_DIAGNOSTIC_LANGUAGE, fc_span_str("@"),
                                    fc_span_str("the literal is kept without it"));
    } else if (err == FC_OK && fc_turtle_take(&r->text, '^')) {
        err = fc_turtle_take(&r->text, '^')
                  ? read_datatype(r, &datatype)
                  : fc_turtle_fault(&r->text, r->text.at, "expected a datatype after ^^");
    }
    r->text.word = word;
    return err == FC_OK ? fc_rdf_take_literal(r->reader, string, datatype, language, id) : err;
}

static enum fc_err take_typed(struct fc_turtle *r, struct fc_span text, const char *type,
                              fc_rdf_id *id)
{
    enum fc_err err = fc_turtle_only(r);
    return err == FC_OK
               ? fc_rdf_take_literal(r->reader, text, fc_span_str(type), fc_span(NULL, 0), id)
               : err;
}

static enum fc_err read_number(struct fc_turtle *r, fc_rdf_id *id)
{
    struct fc_span number;
    const char *type;
    enum fc_err err = fc_turtle_number(&r->text, &number, &type);
    return err == FC_OK ? take_typed(r, number, type, id) : err;
}

enum fc_err fc_turtle_plain(struct fc_turtle *r, fc_rdf_id *id)
{
    uint8_t next = fc_turtle_next(&r->text);
    if (next && strchr("0123456789+-.", next))
        return read_number(r, id);
    if (fc_turtle_take_word(&r->text, "true", false))
        return take_typed(r, fc_span_str("true"), FC_XSD "boolean", id);
    if (fc_turtle_take_word(&r->text, "false", false))
        return take_typed(r, fc_span_str("false"), FC_XSD "boolean", id);
    return fc_turtle_iri(r, false, id);
}

/* From start to end. */

enum fc_err fc_turtle_create(struct fc_turtle *r, struct fc_rdf_reader *reader,
                             enum fc_rdf_syntax syntax, struct fc_span bytes)
{
    *r = (struct fc_turtle){.reader = reader, .syntax = syntax};
    r->text = (struct fc_turtle_text){.strict = !reader->odds, .fault = reader->fault, .line = 1};
    r->text.begin = r->text.at = r->text.word = r->text.counted = bytes.data;
    r->text.end = bytes.len > 0 ? bytes.data + bytes.len : bytes.data;
    reader->ctx = r;
    reader->line_of = line_of;
    if (is_long(r))
        reader->base = fc_span_str(""); /* they have no relative IRIs */
    reader->document = fc_rdf_next_document(reader->rdf);
    enum fc_err err = fc_rdf_intern_iri(reader->rdf, FC_RDF_TYPE, &r->type);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(reader->rdf, FC_RDF_NS "first", &r->first);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(reader->rdf, FC_RDF_NS "rest", &r->rest);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(reader->rdf, FC_RDF_NS "nil", &r->nil);
    return err;
}

void fc_turtle_finish(struct fc_turtle *r)
{
    for (size_t i = 0; i < r->prefix_count; i++) {
        free(r->prefixes[i].name);
        fc_buf_finish(&r->prefixes[i].ns);
    }
    free(r->prefixes);
    fc_buf_finish(&r->base);
    fc_buf_finish(&r->word);
    fc_buf_finish(&r->string);
    fc_buf_finish(&r->full);
}
