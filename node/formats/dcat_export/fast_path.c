/* A recursive-descent parser for exactly the JSON that an import writes. That is a flat list of
 * nodes, without white space:
 *
 * {"@context":{...},"@graph":[{"@id":KEY,"@type":CLASSES,NAME:VALUES,...},...]}
 *
 * Each function returns false on anything unexpected, and the caller then falls back to the JSON-LD
 * processor. So false never means that the document is invalid, only that this parser cannot be
 * sure of giving the same result. The fc_rdf_take_* functions add a term or a statement to the
 * graph. */
#include "node/formats/dcat_export/fast_path.h"

#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/term_builder.h"
#include "store/rdf/write/write.h"
#include "store/util/json/parser.h"
#include "store/util/limits.h"
#include "store/util/pack.h"

enum {
    /* Larger documents go to the JSON-LD processor. Up to this size, a document cannot exceed the
     * general limit on its number of values, so that need not be checked here. */
    BYTES_MAX = 128 * 1024,
    PROPERTIES_MAX = 64, /* per node */
    CLASSES_MAX = 16,    /* distinct classes */
    NAME_BYTES = 256,
};

struct fast_reader {
    struct fc_rdf_reader reader;          /* adds terms and statements to the graph */
    struct fc_json_parser parser;         /* used only to decode strings, and as the cursor */
    fc_rdf_id type;                       /* rdf:type */
    fc_rdf_id subject, property;          /* current statement */
    fc_rdf_id properties[PROPERTIES_MAX]; /* those of the current node */
    size_t property_count;
    fc_rdf_id classes[CLASSES_MAX]; /* rdf:type and all classes so far, for has_described_class */
    size_t class_count;
    enum fc_err err;
};

static bool consume(struct fast_reader *in, const char *expected)
{
    size_t len = strlen(expected);
    if ((size_t)(in->parser.end - in->parser.at) < len || memcmp(in->parser.at, expected, len) != 0)
        return false;
    in->parser.at += len;
    return true;
}

/* Reads a string. Gives up once the parser has seen white space or an optional escape (such as that
 * of a slash), which an import does not write. */
static bool read_string(struct fast_reader *in, struct fc_span *text)
{
    const unsigned never_written = FC_JSON_SEEN_SPACE | FC_JSON_SEEN_ESCAPE;
    return fc_json_parser_string(&in->parser, text) && !(in->parser.seen & never_written);
}

/* Returns the known prefix that a name has before its colon, or NULL. Sets `*len` to the colon's
 * offset, or 0 if there is none. */
static const struct fc_rdf_prefix *prefix_of(struct fc_span name, size_t *len)
{
    const uint8_t *colon = name.len ? memchr(name.data, ':', name.len) : nullptr;
    *len = colon ? (size_t)(colon - name.data) : 0;
    if (!colon)
        return nullptr;
    const char *text = (const char *)name.data;
    for (const struct fc_rdf_prefix *each = fc_rdf_prefixes(); each->prefix; each++)
        if (each->prefix[0] == text[0] && strncmp(each->prefix, text, *len) == 0 &&
            !each->prefix[*len])
            return each;
    return nullptr;
}

/* Expands a prefixed name such as "dct:title" into `buffer`, and points `*name` there. Any other
 * name with a colon is taken for an IRI and left unchanged. A name without a colon is refused. */
static bool expand_name(struct fc_span *name, char buffer[NAME_BYTES])
{
    size_t len;
    const struct fc_rdf_prefix *prefix = prefix_of(*name, &len);
    if (!prefix)
        return len > 0;
    size_t ns_len = strlen(prefix->ns), local_len = name->len - len - 1;
    /* JSON-LD does not expand a prefix that is followed by "//". */
    if (ns_len + local_len >= NAME_BYTES ||
        (local_len >= 2 && memcmp(name->data + len + 1, "//", 2) == 0))
        return false;
    memcpy(buffer, prefix->ns, ns_len);
    memcpy(buffer + ns_len, name->data + len + 1, local_len);
    *name = fc_span(buffer, ns_len + local_len);
    return true;
}

/* Reads the name of a property or class. */
static bool read_name(struct fast_reader *in, fc_rdf_id *id)
{
    struct fc_span name;
    char buffer[NAME_BYTES];
    return read_string(in, &name) && expand_name(&name, buffer) &&
           fc_rdf_take_plain(&in->reader, name, id);
}

/* An IRI as JSON-LD defines it: with a scheme that cannot be mistaken for a prefix, and no white
 * space. */
static bool is_iri(struct fc_span text)
{
    size_t len;
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] <= ' ')
            return false;
    return text.len > 0 && fc_ascii_letter(text.data[0]) && fc_iri_is_absolute(text) &&
           !prefix_of(text, &len);
}

/* Reads an IRI or a blank node's label, and sets `*bytes` to its length. */
static bool read_id(struct fast_reader *in, fc_rdf_id *id, size_t *bytes)
{
    struct fc_span text;
    if (!read_string(in, &text))
        return false;
    *bytes = text.len;
    /* fc_rdf_take_plain handles the common case, an absolute IRI that needs no repair. Otherwise
     * the text is a blank node, whose label is stored with the colon of its "_:", or an IRI that
     * must be repaired. */
    if (fc_rdf_take_plain(&in->reader, text, id))
        return true;
    if (text.len > 2 && memcmp(text.data, "_:", 2) == 0)
        in->err = fc_rdf_take_blank(&in->reader, fc_span(text.data + 1, text.len - 1), id);
    else if (is_iri(text))
        in->err = fc_rdf_take_node(&in->reader, text, id);
    else
        return false;
    return in->err == FC_OK && *id != FC_RDF_NONE;
}

static bool add_statement(struct fast_reader *in, fc_rdf_id object)
{
    if (in->err == FC_OK)
        in->err = fc_rdf_take_triple(&in->reader, in->subject, in->property, object);
    return in->err == FC_OK;
}

static bool add_literal(struct fast_reader *in, struct fc_span text, struct fc_span datatype,
                        struct fc_span language)
{
    fc_rdf_id id;
    in->err = fc_rdf_take_literal(&in->reader, text, datatype, language, &id);
    return add_statement(in, id);
}

/* Reads a string, {"@id":...}, or {"@value":...} with either "@language" or "@type". */
static bool read_value(struct fast_reader *in)
{
    static const struct fc_span none = {nullptr, 0};
    struct fc_span text, extra;
    char buffer[NAME_BYTES];
    size_t bytes;
    fc_rdf_id id;
    if (in->parser.at < in->parser.end && *in->parser.at == '"')
        return read_string(in, &text) && add_literal(in, text, none, none);
    if (consume(in, "{\"@id\":"))
        return read_id(in, &id, &bytes) && consume(in, "}") && add_statement(in, id);
    if (!consume(in, "{\"@value\":") || !read_string(in, &text))
        return false;
    if (consume(in, ",\"@language\":"))
        return read_string(in, &extra) && fc_rdf_language_ok(extra) && consume(in, "}") &&
               add_literal(in, text, none, extra);
    return consume(in, ",\"@type\":") && read_string(in, &extra) && expand_name(&extra, buffer) &&
           fc_rdf_iri_ok(extra) && consume(in, "}") && add_literal(in, text, extra, none);
}

/* Reads one value of "@type", and adds it to the set `classes` if it is new. */
static bool read_class(struct fast_reader *in)
{
    fc_rdf_id id;
    size_t i = 0;
    if (!read_name(in, &id))
        return false;
    while (i < in->class_count && in->classes[i] != id)
        i++;
    if (i == CLASSES_MAX)
        return false;
    in->classes[i] = id;
    if (i == in->class_count)
        in->class_count++;
    return add_statement(in, id);
}

/* Reads one value or an array of them. */
static bool read_values(struct fast_reader *in, bool (*read)(struct fast_reader *in))
{
    if (!consume(in, "["))
        return read(in);
    do {
        if (!read(in))
            return false;
    } while (consume(in, ","));
    return consume(in, "]");
}

bool fc_dcat_is_credential_property(struct fc_span name)
{
    static const char *const suffixes[] = {"credentialSubject", "verifiableCredential"};
    for (size_t i = 0; i < 2; i++) {
        size_t len = strlen(suffixes[i]);
        if (name.len >= len && memcmp(name.data + name.len - len, suffixes[i], len) == 0)
            return true;
    }
    return false;
}

static bool read_property(struct fast_reader *in)
{
    if (consume(in, "\"@type\":")) {
        in->property = in->type;
        return read_values(in, read_class);
    }
    /* Give up on rdf:type spelt as a property, and on credentials, which are not read as DCAT. */
    if (!read_name(in, &in->property) || in->property == in->type || !consume(in, ":") ||
        fc_dcat_is_credential_property(fc_rdf_term(in->reader.rdf, in->property).text) ||
        in->property_count == PROPERTIES_MAX)
        return false;
    for (size_t i = 0; i < in->property_count; i++) /* reject a duplicate name */
        if (in->properties[i] == in->property)
            return false;
    in->properties[in->property_count++] = in->property;
    return read_values(in, read_value);
}

static bool read_node(struct fast_reader *in)
{
    size_t bytes;
    bool has_type = false;
    in->property_count = 0;
    if (!consume(in, "{\"@id\":") || !read_id(in, &in->subject, &bytes) || bytes > FC_KEY_BYTES_MAX)
        return false;
    while (consume(in, ",")) {
        /* Peek behind the key's quotation mark. The only keyword allowed here is "@type", and only
         * once. */
        bool is_type = in->parser.at < in->parser.end - 1 && in->parser.at[1] == '@';
        if ((is_type && has_type) || !read_property(in))
            return false;
        has_type = has_type || is_type;
    }
    return consume(in, "}");
}

/* Whether a class is also a subject. The full reader would order it before the nodes that use it,
 * so such a document is left to that reader. */
static bool has_described_class(const struct fast_reader *in)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(in->reader.rdf, &count);
    for (size_t i = 0; i < count; i++) {
        if (i > 0 && triples[i].s == triples[i - 1].s)
            continue;
        for (size_t k = 0; k < in->class_count; k++)
            if (triples[i].s == in->classes[k])
                return true;
    }
    return false;
}

/* Reads the rest of the document. The first node must be the entry's subject. */
static bool read_nodes(struct fast_reader *in, struct fc_span key)
{
    const struct fc_rdf_term entry = {.kind = FC_RDF_IRI, .text = key};
    if (!read_node(in) || in->subject != fc_rdf_find(in->reader.rdf, &entry))
        return false;
    while (consume(in, ","))
        if (!read_node(in))
            return false;
    /* `has_unresolved` means that a relative IRI became a blank node, which needs the full reader's
     * clean-up. */
    return consume(in, "]}\n") && in->parser.at == in->parser.end && !in->reader.has_unresolved &&
           !has_described_class(in);
}

/* The reader's callback for the line of a value. 0 means unknown. */
static unsigned no_line(void *ctx, struct fc_span text)
{
    (void)ctx;
    (void)text;
    return 0;
}

/* Parses a document that an import has written. If the fast path does not apply, `*read` is false
 * and `rdf` is left empty. */
enum fc_err fc_dcat_written_read(struct fc_rdf *rdf, struct fc_span key, struct fc_span document,
                                 bool *read)
{
    /* With a list for diagnostics (`odds`), the reader is lenient: an invalid value loses only that
     * value. */
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error;
    struct fc_arena arena = {};
    struct fast_reader in = {.parser = {.end = document.data + document.len, .arena = &arena}};
    size_t header_len;
    *read = false;
    /* fc_rdf_json_begins matches the fixed start of the document, up to the "[" of "@graph". */
    if (document.len > BYTES_MAX || !fc_rdf_json_begins(document, &header_len) ||
        !fc_utf8_valid(document))
        return FC_OK;

    fc_error_clear(&error);
    in.parser.at = document.data + header_len;
    in.reader = (struct fc_rdf_reader){.rdf = rdf,
                                       .fault = &error,
                                       .odds = &diagnostics,
                                       .graph = FC_RDF_NONE,
                                       .line_of = no_line};
    /* The document was validated above, so the graph need not check its strings for UTF-8 again. */
    fc_rdf_trust_text(rdf, document);
    in.err = fc_rdf_intern_iri(rdf, FC_RDF_TYPE, &in.type);
    in.classes[in.class_count++] = in.type;
    *read = in.err == FC_OK && read_nodes(&in, key);

    fc_rdf_trust_text(rdf, fc_span("", 0));
    fc_arena_finish(&arena);
    fc_rdf_diagnostics_finish(&diagnostics);
    if (in.err == FC_E_NOMEM || in.parser.err == FC_E_NOMEM)
        return FC_E_NOMEM;
    if (!*read)
        return fc_rdf_empty(rdf);
    fc_rdf_sort(rdf);
    return FC_OK;
}
