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
    BYTES_MAX = 128 * 1024, /* too small to exceed the document reader's limit on values */
    PROPERTIES_MAX = 64,    /* per node */
    CLASSES_MAX = 16,       /* distinct classes */
    NAME_BYTES = 256,
};

struct reading {
    struct fc_rdf_reader reader;
    struct fc_json_parser parser;
    fc_rdf_id type;
    fc_rdf_id subject, property; /* current statement */
    fc_rdf_id properties[PROPERTIES_MAX];
    size_t property_count;
    fc_rdf_id classes[CLASSES_MAX];
    size_t class_count;
    enum fc_err err;
};

/* -- characters -------------------------------------------------------------------------------- */

static bool take(struct reading *r, const char *what)
{
    size_t len = strlen(what);
    if ((size_t)(r->parser.end - r->parser.at) < len || memcmp(r->parser.at, what, len) != 0)
        return false;
    r->parser.at += len;
    return true;
}

static bool take_text(struct reading *r, struct fc_span *text)
{
    const unsigned never_written = FC_JSON_SEEN_SPACE | FC_JSON_SEEN_ESCAPE;
    return fc_json_parser_string(&r->parser, text) && !(r->parser.seen & never_written);
}

/* -- terms ------------------------------------------------------------------------------------- */

static const struct fc_rdf_prefix *prefix_of(struct fc_span name, size_t *len)
{
    const uint8_t *colon = name.len ? memchr(name.data, ':', name.len) : NULL;
    const struct fc_rdf_prefix *prefix = fc_rdf_prefixes();
    *len = colon ? (size_t)(colon - name.data) : 0;
    while (colon && prefix->prefix &&
           (prefix->prefix[0] != (char)name.data[0] ||
            strncmp(prefix->prefix, (const char *)name.data, *len) != 0 || prefix->prefix[*len]))
        prefix++;
    return colon && prefix->prefix ? prefix : NULL;
}

/* Expands a prefixed name such as "dct:title"; an IRI is left unchanged. */
static bool spell_out(struct fc_span *name, char room[NAME_BYTES])
{
    size_t len;
    const struct fc_rdf_prefix *prefix = prefix_of(*name, &len);
    if (!prefix)
        return len > 0;
    size_t ns = strlen(prefix->ns), rest = name->len - len - 1;
    if (ns + rest >= NAME_BYTES || (rest >= 2 && memcmp(name->data + len + 1, "//", 2) == 0))
        return false;
    memcpy(room, prefix->ns, ns);
    memcpy(room + ns, name->data + len + 1, rest);
    *name = fc_span(room, ns + rest);
    return true;
}

/* Reads the name of a property or class. */
static bool take_name(struct reading *r, fc_rdf_id *id)
{
    struct fc_span name;
    char room[NAME_BYTES];
    return take_text(r, &name) && spell_out(&name, room) && fc_rdf_take_plain(&r->reader, name, id);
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

static bool take_id(struct reading *r, fc_rdf_id *id, size_t *bytes)
{
    struct fc_span text;
    if (!take_text(r, &text))
        return false;
    *bytes = text.len;
    if (fc_rdf_take_plain(&r->reader, text, id))
        return true;
    if (text.len > 2 && memcmp(text.data, "_:", 2) == 0)
        r->err = fc_rdf_take_blank(&r->reader, fc_span(text.data + 1, text.len - 1), id);
    else if (is_iri(text))
        r->err = fc_rdf_take_node(&r->reader, text, id);
    else
        return false;
    return r->err == FC_OK && *id != FC_RDF_NONE;
}

/* -- statements -------------------------------------------------------------------------------- */

static bool say(struct reading *r, fc_rdf_id object)
{
    if (r->err == FC_OK)
        r->err = fc_rdf_take_triple(&r->reader, r->subject, r->property, object);
    return r->err == FC_OK;
}

static bool say_literal(struct reading *r, struct fc_span text, struct fc_span datatype,
                        struct fc_span language)
{
    fc_rdf_id id;
    r->err = fc_rdf_take_literal(&r->reader, text, datatype, language, &id);
    return say(r, id);
}

static bool read_value(struct reading *r)
{
    static const struct fc_span none = {NULL, 0};
    struct fc_span text, extra;
    char room[NAME_BYTES];
    size_t bytes;
    fc_rdf_id id;
    if (r->parser.at < r->parser.end && *r->parser.at == '"')
        return take_text(r, &text) && say_literal(r, text, none, none);
    if (take(r, "{\"@id\":"))
        return take_id(r, &id, &bytes) && take(r, "}") && say(r, id);
    if (!take(r, "{\"@value\":") || !take_text(r, &text))
        return false;
    if (take(r, ",\"@language\":"))
        return take_text(r, &extra) && fc_rdf_language_ok(extra) && take(r, "}") &&
               say_literal(r, text, none, extra);
    return take(r, ",\"@type\":") && take_text(r, &extra) && spell_out(&extra, room) &&
           fc_rdf_iri_ok(extra) && take(r, "}") && say_literal(r, text, extra, none);
}

static bool read_class(struct reading *r)
{
    fc_rdf_id id;
    size_t i = 0;
    if (!take_name(r, &id))
        return false;
    while (i < r->class_count && r->classes[i] != id)
        i++;
    if (i == CLASSES_MAX)
        return false;
    r->classes[i] = id;
    r->class_count += i == r->class_count;
    return say(r, id);
}

/* Reads one value or an array of them. */
static bool read_values(struct reading *r, bool (*read)(struct reading *r))
{
    if (!take(r, "["))
        return read(r);
    do
        if (!read(r))
            return false;
    while (take(r, ","));
    return take(r, "]");
}

bool fc_dcat_is_credential_property(struct fc_span name)
{
    static const char *const ends[] = {"credentialSubject", "verifiableCredential"};
    for (size_t i = 0; i < 2; i++) {
        size_t len = strlen(ends[i]);
        if (name.len >= len && memcmp(name.data + name.len - len, ends[i], len) == 0)
            return true;
    }
    return false;
}

static bool read_property(struct reading *r)
{
    if (take(r, "\"@type\":")) {
        r->property = r->type;
        return read_values(r, read_class);
    }
    if (!take_name(r, &r->property) || r->property == r->type || !take(r, ":") ||
        fc_dcat_is_credential_property(fc_rdf_term(r->reader.rdf, r->property).text) ||
        r->property_count == PROPERTIES_MAX)
        return false;
    for (size_t i = 0; i < r->property_count; i++) /* reject a duplicate name */
        if (r->properties[i] == r->property)
            return false;
    r->properties[r->property_count++] = r->property;
    return read_values(r, read_value);
}

static bool read_node(struct reading *r)
{
    size_t bytes;
    bool typed = false;
    r->property_count = 0;
    if (!take(r, "{\"@id\":") || !take_id(r, &r->subject, &bytes) || bytes > FC_KEY_BYTES_MAX)
        return false;
    while (take(r, ",")) {
        bool type = r->parser.at < r->parser.end - 1 && r->parser.at[1] == '@';
        if ((type && typed) || !read_property(r))
            return false;
        typed = typed || type;
    }
    return take(r, "}");
}

/* A class that is itself described would come before the nodes that use it in the full reader's
 * order. */
static bool has_described_class(const struct reading *r)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(r->reader.rdf, &count);
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < r->class_count && (i == 0 || all[i].s != all[i - 1].s); k++)
            if (all[i].s == r->classes[k])
                return true;
    return false;
}

static bool read_nodes(struct reading *r, struct fc_span key)
{
    const struct fc_rdf_term entry = {.kind = FC_RDF_IRI, .text = key};
    if (!read_node(r) || r->subject != fc_rdf_find(r->reader.rdf, &entry))
        return false;
    while (take(r, ","))
        if (!read_node(r))
            return false;
    return take(r, "]}\n") && r->parser.at == r->parser.end && !r->reader.nameless &&
           !has_described_class(r);
}

/* -- documents --------------------------------------------------------------------------------- */

static unsigned no_line(void *ctx, struct fc_span text)
{
    (void)ctx;
    (void)text;
    return 0;
}

enum fc_err fc_dcat_written_read(struct fc_rdf *rdf, struct fc_span key, struct fc_span document,
                                 bool *read)
{
    struct fc_rdf_diagnostics odds = {0}; /* an invalid value loses only that value */
    struct fc_error fault;
    struct fc_arena arena = {0};
    struct reading r = {.parser = {.end = document.data + document.len, .arena = &arena}};
    size_t head;
    *read = false;
    if (document.len > BYTES_MAX || !fc_rdf_json_begins(document, &head) ||
        !fc_utf8_valid(document))
        return FC_OK;
    fc_error_clear(&fault);
    r.parser.at = document.data + head;
    r.reader = (struct fc_rdf_reader){
        .rdf = rdf, .fault = &fault, .odds = &odds, .graph = FC_RDF_NONE, .line_of = no_line};
    fc_rdf_trust_text(rdf, document);
    r.err = fc_rdf_intern_iri(rdf, FC_RDF_TYPE, &r.type);
    r.classes[r.class_count++] = r.type;
    *read = r.err == FC_OK && read_nodes(&r, key);
    fc_rdf_trust_text(rdf, fc_span("", 0));
    fc_arena_finish(&arena);
    fc_rdf_diagnostics_finish(&odds);
    if (r.err == FC_E_NOMEM || r.parser.err == FC_E_NOMEM)
        return FC_E_NOMEM;
    if (!*read)
        return fc_rdf_empty(rdf);
    fc_rdf_sort(rdf);
    return FC_OK;
}
