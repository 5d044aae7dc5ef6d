/* RDF/XML writer. Some statements cannot be written: a property must end in an XML name, and a
 * literal must not contain control characters. */
#include <stdio.h>
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/strict.h"
#include "store/rdf/write/write.h"
#include "store/util/append.h"

struct writer {
    const struct fc_rdf *rdf;
    struct fc_rdf_diagnostics *diagnostics;
    /* The graph is one of several in a document (fc_rdf_xml_nodes). There are no diagnostics then:
     * a skipped statement leaves a comment, and forbidden characters are replaced. */
    bool is_fragment;
    const char *label; /* the prefix of blank node labels */
    struct fc_buf *text;
};

static void put_raw(struct writer *writer, const char *text)
{
    fc_buf_append(writer->text, text, strlen(text));
}

/* The length of the character at `at` if XML does not allow it, else 0. */
static size_t forbidden_len(struct fc_span text, size_t at)
{
    uint8_t c = text.data[at];
    if (c < ' ')
        return c == '\t' || c == '\n' || c == '\r' ? 0 : 1;
    bool non_character = c == 0xef && text.len - at > 2 && text.data[at + 1] == 0xbf &&
                         text.data[at + 2] >= 0xbe; /* U+FFFE, U+FFFF */
    return non_character ? 3 : 0;
}

/* The callback for fc_buf_escape. Returns the replacement for the next character, or NULL to keep
 * it. A forbidden character becomes U+FFFD. */
static inline const char *escape(struct fc_span rest, size_t *len)
{
    static const char *const references['>' + 1] = {
        ['&'] = "&amp;", ['\r'] = "&#13;", ['<'] = "&#60;", ['>'] = "&#62;", ['"'] = "&#34;"};
    size_t forbidden = forbidden_len(rest, 0);
    if (forbidden == 0)
        return rest.data[0] <= '>' ? references[rest.data[0]] : nullptr;
    *len = forbidden;
    return "\xef\xbf\xbd";
}

static void put_escaped(struct writer *writer, struct fc_span text)
{
    fc_buf_escape(writer->text, text, escape);
}

/* Returns the longest suffix of an IRI that is an XML name in any script, or an empty span. `start`
 * is where the current candidate begins, or iri.len while there is none. */
static struct fc_span unicode_local_of(struct fc_span iri)
{
    size_t start = iri.len;
    unsigned len;
    for (size_t at = 0; at < iri.len; at += len) {
        const uint32_t code = fc_char_decode(fc_span(iri.data + at, iri.len - at), &len);
        if (code != '.' && !fc_char_is_name_part(code))
            start = iri.len;
        else if (start == iri.len && (code == '_' || fc_char_is_name_start(code)))
            start = at;
    }
    return fc_span(iri.data + start, iri.len - start);
}

/* RDF/XML writes a property as an element, so its IRI must be split into a namespace and a local
 * name. Returns the local name, or an empty span if no suffix qualifies. ASCII is preferred,
 * because XML parsers differ in which other characters they allow. */
static struct fc_span local_of(struct fc_span iri)
{
    size_t at = iri.len;
    while (at > 0 && (fc_ascii_letter(iri.data[at - 1]) || fc_ascii_digit(iri.data[at - 1]) ||
                      strchr("-._", iri.data[at - 1])))
        at--;
    while (at < iri.len && !fc_ascii_letter(iri.data[at]) && iri.data[at] != '_')
        at++;
    return at < iri.len ? fc_span(iri.data + at, iri.len - at) : unicode_local_of(iri);
}

/* rdf: names that have a syntactic meaning as element names. */
static bool is_syntax_term(struct fc_span iri)
{
    static const char *const words[] = {
        "RDF",         "ID",        "about", "parseType", "resource",        "nodeID", "datatype",
        "Description", "aboutEach", "li",    "bagID",     "aboutEachPrefix", nullptr};
    struct fc_span ns = fc_span_str(FC_RDF_NS);
    return fc_span_begins(iri, ns) && fc_span_is_one_of(fc_span_from(iri, ns.len), words);
}

static bool is_valid_xml_text(struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++)
        if (forbidden_len(text, i))
            return false;
    return true;
}

static void report_skipped(struct writer *writer, struct fc_span value, const char *reason)
{
    if (writer->is_fragment)
        fc_buf_format(writer->text, "    <!-- %s -->\n", reason);
    else
        (void)fc_rdf_diagnostics_add(writer->diagnostics, FC_RDF_DIAGNOSTIC_PLACE, value,
                                     fc_span_str(reason));
}

/* Appends an attribute that refers to a node: rdf:nodeID for a blank node, and otherwise
 * `attribute`, which includes the opening quote. */
static void put_reference(struct writer *writer, fc_rdf_id id, const char *attribute)
{
    struct fc_rdf_term term = fc_rdf_term(writer->rdf, id);
    char label[64];
    if (term.kind == FC_RDF_BLANK) {
        snprintf(label, sizeof label, "%s%u", writer->label, id);
        put_raw(writer, " rdf:nodeID=\"");
        put_escaped(writer, fc_span_str(label));
    } else {
        put_raw(writer, attribute);
        put_escaped(writer, term.text);
    }
    put_raw(writer, "\"");
}

/* The well-known prefix of a namespace, or NULL. */
static const char *prefix_of(struct fc_span ns)
{
    for (const struct fc_rdf_prefix *prefix = fc_rdf_prefixes(); prefix->prefix; prefix++)
        if (fc_span_eq(ns, fc_span_str(prefix->ns)))
            return prefix->prefix;
    return nullptr;
}

/* Completes a property's start tag with its value. A node closes the element; after a literal, the
 * caller writes the end tag. */
static void put_value(struct writer *writer, fc_rdf_id id)
{
    struct fc_rdf_term object = fc_rdf_term(writer->rdf, id);
    if (object.kind != FC_RDF_LITERAL) {
        put_reference(writer, id, " rdf:resource=\"");
        put_raw(writer, "/>\n");
        return;
    }
    if (object.language.len + object.datatype.len > 0) {
        put_raw(writer, object.language.len > 0 ? " xml:lang=\"" : " rdf:datatype=\"");
        put_escaped(writer, object.language.len > 0 ? object.language : object.datatype);
        put_raw(writer, "\"");
    }
    put_raw(writer, ">");
    put_escaped(writer, object.text);
}

static void put_property(struct writer *writer, const struct fc_rdf_triple *triple)
{
    struct fc_span iri = fc_rdf_term(writer->rdf, triple->p).text, local = local_of(iri);
    struct fc_span ns = fc_span(iri.data, iri.len - local.len);
    struct fc_rdf_term object = fc_rdf_term(writer->rdf, triple->o);
    const char *prefix = prefix_of(ns);
    if (local.len == 0 || ns.len == 0 || is_syntax_term(iri) ||
        fc_span_eq(ns, fc_span_str("http://www.w3.org/2000/xmlns/"))) { /* reserved by XML */
        report_skipped(writer, iri, "this property cannot be written in RDF/XML: skipped");
        return;
    }
    if (!writer->is_fragment && !is_valid_xml_text(object.text)) {
        report_skipped(writer, object.text,
                       "contains a character that XML does not allow: skipped");
        return;
    }

    /* A namespace without a well-known prefix is declared on the element itself, as "ns". */
    put_raw(writer, "    <");
    put_raw(writer, prefix ? prefix : "ns");
    put_raw(writer, ":");
    fc_buf_append(writer->text, local.data, local.len);
    if (!prefix) {
        put_raw(writer, " xmlns:ns=\"");
        put_escaped(writer, ns);
        put_raw(writer, "\"");
    }
    put_value(writer, triple->o);
    if (object.kind != FC_RDF_LITERAL)
        return;

    put_raw(writer, "</");
    put_raw(writer, prefix ? prefix : "ns");
    put_raw(writer, ":");
    fc_buf_append(writer->text, local.data, local.len);
    put_raw(writer, ">\n");
}

/* Writes the statements of the subject at `at`, and returns where the next subject begins. */
static size_t put_subject(struct writer *writer, const struct fc_rdf_triple *triples, size_t count,
                          size_t at)
{
    fc_rdf_id subject = triples[at].s;
    put_raw(writer, "<rdf:Description");
    put_reference(writer, subject, " rdf:about=\"");
    put_raw(writer, ">\n");
    for (; at < count && triples[at].s == subject; at++)
        put_property(writer, &triples[at]);
    put_raw(writer, "</rdf:Description>\n");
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
    struct writer writer = {.rdf = rdf, .is_fragment = true, .label = label, .text = text};
    size_t count;
    /* fc_rdf_strict repairs, in place, the terms that strict parsers would refuse. */
    enum fc_err err = fc_rdf_strict(rdf, nullptr);
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    for (size_t at = 0; at < count;)
        at = put_subject(&writer, triples, count, at);
    if (err != FC_OK)
        return err;
    return fc_buf_check(text);
}

static enum fc_err flush(struct fc_buf *text, FILE *out)
{
    enum fc_err err = fc_buf_check(text);
    if (err == FC_OK && fwrite(text->data, 1, text->len, out) != text->len)
        err = FC_E_IO;
    fc_buf_clear(text);
    return err;
}

enum fc_err fc_rdf_write_xml(FILE *out, struct fc_rdf *rdf, struct fc_rdf_diagnostics *diagnostics)
{
    struct fc_buf text = {};
    struct writer writer = {.rdf = rdf, .diagnostics = diagnostics, .label = "b", .text = &text};
    size_t count;
    enum fc_err err = fc_rdf_strict(rdf, nullptr);
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);

    put_raw(&writer, FC_RDF_XML_DECLARATION);
    if (err == FC_OK)
        err = fc_rdf_xml_open(&text);
    for (size_t at = 0; at < count && err == FC_OK;) {
        at = put_subject(&writer, triples, count, at);
        err = flush(&text, out);
    }
    put_raw(&writer, FC_RDF_XML_CLOSE);
    if (err == FC_OK)
        err = flush(&text, out);
    fc_buf_finish(&text);
    return err;
}
