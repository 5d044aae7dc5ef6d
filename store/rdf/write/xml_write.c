/* RDF/XML writer. Some statements cannot be written: a property must end in an XML name, and a
 * literal must not contain control characters. */
#include <stdio.h>
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"
#include "store/util/append.h"

struct writing {
    const struct fc_rdf *rdf;
    struct fc_rdf_diagnostics *odds;
    bool piece;        /* one of several graphs in a document: see fc_rdf_xml_nodes */
    const char *label; /* of blank nodes, before their number */
    struct fc_buf *text;
};

static void put(struct writing *w, const char *text)
{
    fc_buf_append(w->text, text, strlen(text));
}

/* The length of the character at `at` if XML does not allow it, else 0. */
static size_t forbidden_at(struct fc_span text, size_t at)
{
    uint8_t c = text.data[at];
    if (c < ' ')
        return c != '\t' && c != '\n' && c != '\r';
    bool non_character = c == 0xef && text.len - at > 2 && text.data[at + 1] == 0xbf &&
                         text.data[at + 2] >= 0xbe; /* U+FFFE, U+FFFF */
    return non_character ? 3 : 0;
}

static inline const char *escape(struct fc_span rest, size_t *len)
{
    static const char *const references['>' + 1] = {
        ['&'] = "&amp;", ['\r'] = "&#13;", ['<'] = "&#60;", ['>'] = "&#62;", ['"'] = "&#34;"};
    size_t forbidden = forbidden_at(rest, 0);
    if (forbidden == 0)
        return rest.data[0] <= '>' ? references[rest.data[0]] : NULL;
    *len = forbidden;
    return "\xef\xbf\xbd";
}

static void put_escaped(struct writing *w, struct fc_span text)
{
    fc_buf_escape(w->text, text, escape);
}

/* The suffix of an IRI that can be a local name; empty if there is none. */
static struct fc_span local_of(struct fc_span iri)
{
    size_t at = iri.len;
    while (at > 0 && (fc_ascii_letter(iri.data[at - 1]) || fc_ascii_digit(iri.data[at - 1]) ||
                      strchr("-._", iri.data[at - 1])))
        at--;
    while (at < iri.len && !fc_ascii_letter(iri.data[at]) && iri.data[at] != '_')
        at++;
    return fc_span(iri.data + at, iri.len - at);
}

/* rdf: names that have a syntactic meaning as element names. */
static bool is_grammar(struct fc_span iri)
{
    static const char *const words[] = {
        "RDF",         "ID",        "about", "parseType", "resource",        "nodeID", "datatype",
        "Description", "aboutEach", "li",    "bagID",     "aboutEachPrefix", NULL};
    struct fc_span ns = fc_span_str(FC_RDF_NS);
    return fc_span_begins(iri, ns) && fc_span_is_one_of(fc_span_from(iri, ns.len), words);
}

static bool is_text(struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++)
        if (forbidden_at(text, i))
            return false;
    return true;
}

static void leave_out(struct writing *w, struct fc_span what, const char *why)
{
    if (w->piece)
        fc_buf_format(w->text, "    <!-- %s -->\n", why);
    else
        (void)fc_rdf_diagnostics_add(w->odds, FC_RDF_DIAGNOSTIC_PLACE, what, fc_span_str(why));
}

/* ` rdf:about="https://..."`, or ` rdf:nodeID="b7"`. */
static void put_reference(struct writing *w, fc_rdf_id id, const char *attribute)
{
    struct fc_rdf_term term = fc_rdf_term(w->rdf, id);
    char label[64];
    put(w, term.kind == FC_RDF_BLANK ? " rdf:nodeID=\"" : attribute);
    if (term.kind == FC_RDF_BLANK)
        snprintf(label, sizeof label, "%s%u", w->label, id);
    put_escaped(w, term.kind == FC_RDF_BLANK ? fc_span_str(label) : term.text);
    put(w, "\"");
}

/* The well-known prefix of a namespace, or NULL. */
static const char *prefix_of(struct fc_span ns)
{
    for (const struct fc_rdf_prefix *prefix = fc_rdf_prefixes(); prefix->prefix; prefix++)
        if (fc_span_eq(ns, fc_span_str(prefix->ns)))
            return prefix->prefix;
    return NULL;
}

static void put_value(struct writing *w, fc_rdf_id id)
{
    struct fc_rdf_term object = fc_rdf_term(w->rdf, id);
    if (object.kind != FC_RDF_LITERAL) {
        put_reference(w, id, " rdf:resource=\"");
        put(w, "/>\n");
        return;
    }
    if (object.language.len + object.datatype.len > 0) {
        put(w, object.language.len > 0 ? " xml:lang=\"" : " rdf:datatype=\"");
        put_escaped(w, object.language.len > 0 ? object.language : object.datatype);
        put(w, "\"");
    }
    put(w, ">");
    put_escaped(w, object.text);
}

static void put_property(struct writing *w, const struct fc_rdf_triple *triple)
{
    struct fc_span iri = fc_rdf_term(w->rdf, triple->p).text, local = local_of(iri);
    struct fc_span ns = fc_span(iri.data, iri.len - local.len);
    struct fc_rdf_term object = fc_rdf_term(w->rdf, triple->o);
    const char *prefix = prefix_of(ns);
    if (local.len == 0 || ns.len == 0 || is_grammar(iri) ||
        fc_span_eq(ns, fc_span_str("http://www.w3.org/2000/xmlns/"))) { /* reserved by XML */
        leave_out(w, iri, "this property cannot be written in RDF/XML: skipped");
        return;
    }
    if (!w->piece && !is_text(object.text)) {
        leave_out(w, object.text, "contains a character that XML does not allow: skipped");
        return;
    }
    put(w, "    <");
    put(w, prefix ? prefix : "ns");
    put(w, ":");
    fc_buf_append(w->text, local.data, local.len);
    if (!prefix) {
        put(w, " xmlns:ns=\"");
        put_escaped(w, ns);
        put(w, "\"");
    }
    put_value(w, triple->o);
    if (object.kind != FC_RDF_LITERAL)
        return;
    put(w, "</");
    put(w, prefix ? prefix : "ns");
    put(w, ":");
    fc_buf_append(w->text, local.data, local.len);
    put(w, ">\n");
}

/* Writes the statements of the subject at `at`, and returns where the next subject begins. */
static size_t put_subject(struct writing *w, const struct fc_rdf_triple *all, size_t count,
                          size_t at)
{
    fc_rdf_id subject = all[at].s;
    put(w, "<rdf:Description");
    put_reference(w, subject, " rdf:about=\"");
    put(w, ">\n");
    for (; at < count && all[at].s == subject; at++)
        put_property(w, &all[at]);
    put(w, "</rdf:Description>\n");
    return at;
}

enum fc_err fc_rdf_xml_open(struct fc_buf *text)
{
    fc_buf_text(text, "<rdf:RDF");
    for (const struct fc_rdf_prefix *prefix = fc_rdf_prefixes(); prefix->prefix; prefix++)
        fc_buf_format(text, "\n    xmlns:%s=\"%s\"", prefix->prefix, prefix->ns);
    fc_buf_text(text, ">\n");
    return fc_buf_check(text);
}

enum fc_err fc_rdf_xml_nodes(struct fc_rdf *rdf, uint32_t number, struct fc_buf *text)
{
    char label[16];
    snprintf(label, sizeof label, "g%ub", number);
    struct writing w = {.rdf = rdf, .piece = true, .label = label, .text = text};
    size_t count;
    enum fc_err err = fc_rdf_strict(rdf, NULL);
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t at = 0; at < count;)
        at = put_subject(&w, all, count, at);
    return err == FC_OK ? fc_buf_check(text) : err;
}

static enum fc_err flush(struct fc_buf *text, FILE *out)
{
    enum fc_err err = fc_buf_check(text);
    if (err == FC_OK && fwrite(text->data, 1, text->len, out) != text->len)
        err = FC_E_IO;
    fc_buf_clear(text);
    return err;
}

enum fc_err fc_rdf_write_xml(FILE *out, struct fc_rdf *rdf, struct fc_rdf_diagnostics *odds)
{
    struct fc_buf text = {0};
    struct writing w = {.rdf = rdf, .odds = odds, .label = "b", .text = &text};
    size_t count;
    enum fc_err err = fc_rdf_strict(rdf, NULL);
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    put(&w, FC_RDF_XML_DECLARATION);
    err = err == FC_OK ? fc_rdf_xml_open(&text) : err;
    for (size_t at = 0; at < count && err == FC_OK;) {
        at = put_subject(&w, all, count, at);
        err = flush(&text, out);
    }
    put(&w, FC_RDF_XML_CLOSE);
    if (err == FC_OK)
        err = flush(&text, out);
    fc_buf_finish(&text);
    return err;
}
