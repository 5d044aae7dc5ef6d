#include "store/rdf/graph/nquads.h"

#include <stdio.h>
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/strict.h"

/* Appends a literal's text. A character in `escaped` is written as a backslash and the
 * corresponding one of `letters`. Any other control character gets a Unicode escape. */
static void put_escaped(struct fc_buf *out, struct fc_span text)
{
    static const char escaped[] = "\b\t\n\f\r\"\\", letters[] = "btnfr\"\\";
    const uint8_t *end = text.data + text.len, *from = text.data;
    for (const uint8_t *at = from; at < end; at++) {
        if (*at >= ' ' && *at != '"' && *at != '\\' && *at != 0x7f)
            continue;
        const char *found = *at ? strchr(escaped, *at) : nullptr;
        char escape[8];
        snprintf(escape, sizeof escape, "\\u%04X", *at);
        if (found)
            snprintf(escape, sizeof escape, "\\%c", letters[found - escaped]);
        fc_buf_append(out, from, (size_t)(at - from));
        fc_buf_append(out, escape, strlen(escape));
        from = at + 1;
    }
    if (end > from)
        fc_buf_append(out, from, (size_t)(end - from));
}

static void put_iri(struct fc_buf *out, struct fc_span iri)
{
    fc_buf_append(out, "<", 1);
    fc_buf_append(out, iri.data, iri.len);
    fc_buf_append(out, ">", 1);
}

void fc_nquads_put_verbatim(struct fc_buf *out, const struct fc_rdf_term *term)
{
    switch (term->kind) {
    case FC_RDF_IRI:
        put_iri(out, term->text);
        break;
    case FC_RDF_BLANK:
        fc_buf_append(out, "_:", 2);
        fc_buf_append(out, term->text.data, term->text.len);
        break;
    case FC_RDF_LITERAL:
        fc_buf_append(out, "\"", 1);
        put_escaped(out, term->text);
        fc_buf_append(out, "\"", 1);
        if (term->language.len > 0) {
            fc_buf_append(out, "@", 1);
            fc_buf_append(out, term->language.data, term->language.len);
        } else if (term->datatype.len > 0) {
            fc_buf_append(out, "^^", 2);
            put_iri(out, term->datatype);
        }
        break;
    }
}

void fc_nquads_put(struct fc_buf *out, const struct fc_rdf_term *term)
{
    struct fc_rdf_term strict = *term;
    struct fc_buf scratch = {};
    (void)fc_rdf_term_strict(&strict, &scratch);
    fc_nquads_put_verbatim(out, &strict);
    out->failed = out->failed || scratch.failed;
    fc_buf_finish(&scratch);
}

/* A blank node label that has unusual characters, or already has this prefix, is written as the
 * prefix followed by its bytes in hexadecimal. */
#define HEX_LABEL_PREFIX "x-"

/* Whether a blank node label can be written as it is: it has only letters, digits, "_" and "-", and
 * starts with neither "-" nor HEX_LABEL_PREFIX. */
static bool is_plain_label(struct fc_span label)
{
    for (size_t i = 0; i < label.len; i++) {
        uint8_t c = label.data[i];
        if (!fc_ascii_letter(c) && !fc_ascii_digit(c) && c != '_' && (c != '-' || i == 0))
            return false;
    }
    return !fc_span_begins(label, fc_span_str(HEX_LABEL_PREFIX));
}

static void put_term(struct fc_buf *out, const struct fc_rdf *rdf, fc_rdf_id id)
{
    struct fc_rdf_term term = fc_rdf_term(rdf, id);
    if (term.kind != FC_RDF_BLANK || is_plain_label(term.text)) {
        fc_nquads_put_verbatim(out, &term);
    } else {
        fc_buf_append(out, "_:" HEX_LABEL_PREFIX, 4);
        for (size_t i = 0; i < term.text.len; i++) {
            char hex[3];
            fc_hex(&term.text.data[i], 1, hex);
            fc_buf_append(out, hex, 2);
        }
    }
    fc_buf_append(out, " ", 1);
}

/* With `graph` FC_RDF_NONE, no graph name is written. */
static enum fc_err print_statement(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple,
                                   fc_rdf_id graph, struct fc_buf *line, FILE *out)
{
    fc_buf_clear(line);
    put_term(line, rdf, triple->s);
    put_term(line, rdf, triple->p);
    put_term(line, rdf, triple->o);
    if (graph != FC_RDF_NONE)
        put_term(line, rdf, graph);
    fc_buf_append(line, ".\n", 2);
    enum fc_err err = fc_buf_check(line);
    if (err != FC_OK)
        return err;
    return fwrite(line->data, 1, line->len, out) == line->len ? FC_OK : FC_E_IO;
}

enum fc_err fc_nquads_print(struct fc_rdf *rdf, bool with_graphs, FILE *out)
{
    size_t count, named_count;
    enum fc_err err = fc_rdf_strict(rdf, nullptr);
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &named_count);
    struct fc_buf line = {};
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = print_statement(rdf, &triples[i], FC_RDF_NONE, &line, out);
    for (size_t i = 0; i < named_count && err == FC_OK; i++)
        err = print_statement(rdf, &named[i].triple, with_graphs ? named[i].graph : FC_RDF_NONE,
                              &line, out);
    fc_buf_finish(&line);
    return err;
}
