/* A streaming parser. A record's metadata is not interpreted here: its bytes are cut out as a
 * standalone "document", whose root element gets the namespace declarations that it inherited from
 * the envelope.
 *
 * If the response is not well-formed, a repaired copy (salvage.h) is parsed from the start. The
 * records that the first attempt has already passed on are then skipped. */
#include "node/ingest/harvesters/oai/response.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/ingest/harvesters/oai/salvage.h"
#include "store/rdf/parse/xml_events.h"
#include "store/rdf/parse/xml_repair.h"
#include "store/util/ascii.h"
#include "store/util/bytes.h"
#include "store/util/list.h"

struct declaration { /* a namespace declared by an enclosing element */
    unsigned depth;
    char *text;      /* xmlns:dc="..." with a leading space */
    size_t name_len; /* the length of the attribute's name, such as xmlns:dc */
};

/* `depth` is 1 in the root element, 2 in the verb's, 3 in an item such as a record, and 4 in its
 * header or metadata. */
struct parser {
    struct fc_oai_response *response;
    unsigned depth;
    struct declaration *declared; /* a stack, outermost first */
    size_t declared_count, declared_cap;
    struct fc_buf text; /* of the current element */
    struct fc_error *error;
    uint64_t already_delivered; /* records that an earlier attempt passed on */
    char prefix[FC_OAI_TEXT_BYTES], namespace_iri[FC_OAI_TEXT_BYTES]; /* the current format */
    char spec[FC_OAI_TOKEN_BYTES], name[FC_OAI_TOKEN_BYTES];          /* the current set */
    /* The remaining members describe the current record. `malformed` says why its XML could not be
     * repaired, or is "". */
    char malformed[FC_OAI_TEXT_BYTES];
    /* Whether its header or its metadata element is open, and whether it is deleted. */
    bool in_header, metadata, deleted;
    bool in_fallback_id; /* in the element that stands in for a missing identifier */
    char id[FC_OAI_TOKEN_BYTES];
    struct fc_buf document;
    unsigned root_count;          /* elements in its metadata */
    unsigned document_depth;      /* depth of its root while that is open, else 0 */
    const uint8_t *document_rest; /* just after the root's start tag */
};

/* Copies the text without surrounding blanks, or "" if it does not fit. */
static void copy_trimmed(char *out, size_t size, struct fc_span text)
{
    text = fc_ascii_strip(text);
    size_t len = text.len < size ? text.len : 0;
    memcpy(out, text.len > 0 ? text.data : (const uint8_t *)"", len);
    out[len] = 0;
}

/* -- a record's metadata as a document --------------------------------------------------------- */

static enum fc_err push_namespaces(struct parser *parser, const char **attributes)
{
    for (; attributes[0] && attributes[1]; attributes += 2) {
        struct declaration declaration = {parser->depth, nullptr, strlen(attributes[0])};
        if (strncmp(attributes[0], "xmlns", 5) != 0 || strpbrk(attributes[1], "\"<&"))
            continue;
        if (!fc_list_room(parser->declared, parser->declared_count, parser->declared_cap) ||
            asprintf(&declaration.text, " %s=\"%s\"", attributes[0], attributes[1]) < 0)
            return FC_E_NOMEM;
        parser->declared[parser->declared_count++] = declaration;
    }
    return FC_OK;
}

static void pop_namespaces(struct parser *parser)
{
    while (parser->declared_count > 0 &&
           parser->declared[parser->declared_count - 1].depth == parser->depth)
        free(parser->declared[--parser->declared_count].text);
}

/* Whether the declaration at `index` is overridden by one of `attributes`, or by a declaration
 * further up the stack. */
static bool is_shadowed(const struct parser *parser, size_t index, const char **attributes)
{
    const struct declaration *declaration = &parser->declared[index];
    for (; attributes[0] && attributes[1]; attributes += 2)
        if (strlen(attributes[0]) == declaration->name_len &&
            memcmp(attributes[0], declaration->text + 1, declaration->name_len) == 0)
            return true;
    for (size_t i = index + 1; i < parser->declared_count; i++)
        if (parser->declared[i].name_len == declaration->name_len &&
            memcmp(parser->declared[i].text, declaration->text, declaration->name_len + 1) == 0)
            return true;
    return false;
}

/* Writes the root element with the namespace declarations that it inherits. */
static enum fc_err begin_document(struct parser *parser, const char **attributes,
                                  struct fc_span tag)
{
    /* The declarations go before the tag's closing ">" or "/>". */
    size_t end = tag.len > 0 ? tag.len - 1 : 0;
    if (end > 0 && tag.data[end - 1] == '/')
        end--;
    parser->root_count++;
    fc_buf_append(&parser->document, tag.data, end);
    for (size_t i = 0; i < parser->declared_count; i++)
        if (!is_shadowed(parser, i, attributes))
            fc_buf_append(&parser->document, parser->declared[i].text,
                          strlen(parser->declared[i].text));
    fc_buf_append(&parser->document, tag.data + end, tag.len - end);
    parser->document_depth = parser->depth;
    parser->document_rest = tag.data + tag.len;
    return fc_buf_check(&parser->document);
}

/* Copies everything from after the root's start tag to the end of its end tag, `tag`. An empty
 * element such as <a/> has no end tag, and is already complete. */
static enum fc_err end_document(struct parser *parser, struct fc_span tag)
{
    const uint8_t *end = tag.data + tag.len;
    if (tag.len > 0)
        fc_buf_append(&parser->document, parser->document_rest,
                      (size_t)(end - parser->document_rest));
    parser->document_depth = 0;
    return fc_buf_check(&parser->document);
}

/* -- elements ---------------------------------------------------------------------------------- */

/* Handles a start tag, whose raw bytes are `tag`. A child of <metadata> begins the record's
 * document. Tags inside that document are passed over, because end_document copies them all at
 * once. Any other tag belongs to the OAI-PMH envelope. */
static enum fc_err on_start(void *ctx, const char *name, const char **attributes,
                            struct fc_span tag)
{
    struct parser *parser = ctx;
    const char *local_name = fc_xml_local_name(name);
    parser->depth++;
    /* pycsw leaves the headers of ISO records empty, so the document's fileIdentifier stands in. */
    if (parser->document_depth > 0 && parser->depth == parser->document_depth + 1 &&
        !parser->id[0]) {
        parser->in_fallback_id = strcmp(local_name, "fileIdentifier") == 0;
        parser->text.len = 0;
    }
    if (parser->document_depth > 0)
        return FC_OK;
    if (parser->metadata)
        return begin_document(parser, attributes, tag);

    parser->text.len = 0;
    if (parser->depth == 3 && strcmp(local_name, "record") == 0) {
        parser->id[0] = 0;
        parser->deleted = false;
        parser->root_count = 0;
        /* This attribute is ours: fc_oai_salvage sets it on a record that it could not repair. */
        const char *malformed = fc_xml_attribute_of(attributes, "malformed", "");
        copy_trimmed(parser->malformed, sizeof parser->malformed, fc_span_str(malformed));
        fc_buf_clear(&parser->document);
    } else if (parser->depth == 4 && strcmp(local_name, "header") == 0) {
        parser->in_header = true;
        parser->deleted = strcmp(fc_xml_attribute_of(attributes, "status", ""), "deleted") == 0;
    } else if (strcmp(local_name, "resumptionToken") == 0) {
        const char *total = fc_xml_attribute_of(attributes, "completeListSize", "");
        parser->response->total = total[0] != '-' ? strtoull(total, nullptr, 10) : 0;
    } else if (parser->depth == 2 && local_name[0] >= 'A' && local_name[0] <= 'Z') {
        /* Of the root's children, only the verb's element begins with a capital letter. */
        copy_trimmed(parser->response->verb, sizeof parser->response->verb,
                     fc_span_str(local_name));
    } else if (parser->depth == 2 && strcmp(local_name, "error") == 0) {
        const char *code = fc_xml_attribute_of(attributes, "code", "unknown");
        copy_trimmed(parser->response->error, sizeof parser->response->error, fc_span_str(code));
    }
    parser->metadata = parser->depth == 4 && strcmp(local_name, "metadata") == 0;
    return push_namespaces(parser, attributes);
}

enum fc_oai_format fc_oai_format_of(const char *prefix, const char *namespace_iri)
{
    if (strcasestr(prefix, "dcat") || strstr(namespace_iri, "w3.org/ns/dcat"))
        return FC_OAI_DCAT;
    if (strcmp(prefix, "rdf") == 0) /* DSpace's, in this namespace, is Dublin Core in a wrapper */
        return strstr(namespace_iri, "openarchives.org/OAI/2.0/rdf") ? FC_OAI_FORMATS : FC_OAI_RDF;
    if (strstr(namespace_iri, "isotc211.org/2005/gm") ||
        strstr(namespace_iri, "iso/19115/-3/mdb") || strncmp(prefix, "iso19139", 8) == 0)
        return FC_OAI_ISO;
    if (strstr(namespace_iri, "datacite.org/schema/kernel-4") || strcasestr(prefix, "datacite4"))
        return FC_OAI_DATACITE_4;
    if (strcasestr(prefix, "datacite") || strstr(namespace_iri, "datacite.org/") ||
        strstr(namespace_iri, "openaire.eu/schema/oaire") || strcmp(prefix, "oai_openaire") == 0)
        return FC_OAI_DATACITE;
    return strcmp(prefix, "oai_dc") == 0 ? FC_OAI_DUBLIN_CORE : FC_OAI_FORMATS;
}

/* Stores the text of a leaf element. */
static void store_text(struct parser *parser, const char *local_name)
{
    struct fc_oai_response *response = parser->response;
    const struct {
        const char *local_name;
        unsigned depth; /* 0: any */
        char *out;
        size_t size;
    } texts[] = {
        {"responseDate", 2, response->date, sizeof response->date},
        {"error", 2, response->reason, sizeof response->reason},
        {"deletedRecord", 3, response->deletion_support, sizeof response->deletion_support},
        {"resumptionToken", 0, response->token, sizeof response->token},
        {"metadataPrefix", 4, parser->prefix, sizeof parser->prefix},
        {"metadataNamespace", 4, parser->namespace_iri, sizeof parser->namespace_iri},
        {"setSpec", 0, parser->spec, sizeof parser->spec},
        {"setName", 4, parser->name, sizeof parser->name}};

    if (parser->in_header && strcmp(local_name, "identifier") == 0)
        copy_trimmed(parser->id, sizeof parser->id, fc_buf_span(&parser->text));
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        if ((texts[i].depth == 0 || texts[i].depth == parser->depth) &&
            strcmp(local_name, texts[i].local_name) == 0)
            copy_trimmed(texts[i].out, texts[i].size, fc_buf_span(&parser->text));
    /* Sets form a hierarchy: "a:b" is a subset of "a". */
    if (response->wanted_set && strcmp(local_name, "setSpec") == 0) {
        size_t len = strlen(response->wanted_set);
        response->has_set |= strncmp(parser->spec, response->wanted_set, len) == 0 &&
                             (parser->spec[len] == 0 || parser->spec[len] == ':');
    }
}

/* Some servers send Dublin Core elements without their container. */
static enum fc_err wrap_document(struct parser *parser)
{
    struct fc_buf wrapped = {};
    fc_buf_append(&wrapped, "<dc>", 4);
    fc_buf_append(&wrapped, parser->document.data, parser->document.len);
    fc_buf_append(&wrapped, "</dc>", 5);
    fc_buf_finish(&parser->document);
    parser->document = wrapped;
    return fc_buf_check(&wrapped);
}

static enum fc_err end_record(struct parser *parser)
{
    struct fc_oai_response *response = parser->response;
    struct fc_oai_record record = {.id = parser->id, .deleted = parser->deleted};
    response->records++;
    if (response->records <= parser->already_delivered || !response->record)
        return FC_OK;
    if (parser->root_count > 1 && wrap_document(parser) != FC_OK)
        return FC_E_NOMEM;
    if (!parser->id[0])
        record.problem = "it has no usable identifier";
    else if (!parser->deleted && parser->malformed[0])
        record.problem = parser->malformed;
    else if (!parser->deleted && parser->document.len == 0)
        record.problem = "it has no metadata";
    else if (!parser->deleted)
        record.metadata = fc_buf_span(&parser->document);
    return response->record(response->ctx, &record);
}

/* Ends an item of a list, or the list's token. */
static enum fc_err end_item(struct parser *parser, const char *local_name)
{
    struct fc_oai_response *response = parser->response;
    enum fc_err err = FC_OK;
    if (strcmp(local_name, "record") == 0) {
        err = end_record(parser);
    } else if (strcmp(local_name, "set") == 0 && response->set && parser->spec[0]) {
        err = response->set(response->ctx, parser->spec, parser->name);
    } else if (strcmp(local_name, "metadataFormat") == 0) {
        enum fc_oai_format format = fc_oai_format_of(parser->prefix, parser->namespace_iri);
        /* The prefix is copied into URLs and their fragments, so it must not contain their
         * separators. */
        if (format < FC_OAI_FORMATS && !response->formats[format][0] &&
            !strpbrk(parser->prefix, " ,;&#"))
            memcpy(response->formats[format], parser->prefix, sizeof parser->prefix);
    } else if (strcmp(local_name, "resumptionToken") == 0 &&
               parser->text.len >= sizeof response->token) {
        fc_rdf_say(parser->error, 0, 0, "its resumption token is too long for a URL");
        err = FC_E_FORMAT;
    }
    parser->prefix[0] = parser->namespace_iri[0] = parser->spec[0] = parser->name[0] = 0;
    return err;
}

static enum fc_err on_end(void *ctx, const char *name, struct fc_span tag)
{
    struct parser *parser = ctx;
    const char *local_name = fc_xml_local_name(name);
    enum fc_err err = FC_OK;
    if (parser->document_depth > 0) {
        if (parser->in_fallback_id && parser->depth == parser->document_depth + 1) {
            copy_trimmed(parser->id, sizeof parser->id, fc_buf_span(&parser->text));
            parser->in_fallback_id = false;
        }
        err = parser->depth == parser->document_depth ? end_document(parser, tag) : FC_OK;
    } else {
        store_text(parser, local_name);
        pop_namespaces(parser);
        parser->in_header = parser->in_header && strcmp(local_name, "header") != 0;
        parser->metadata = parser->metadata && strcmp(local_name, "metadata") != 0;
        err = parser->depth == 3 ? end_item(parser, local_name) : FC_OK;
        parser->text.len = 0;
    }
    parser->depth--;
    return err;
}

static enum fc_err on_text(void *ctx, struct fc_span piece)
{
    struct parser *parser = ctx;
    if ((parser->document_depth > 0 && !parser->in_fallback_id) ||
        parser->text.len >= FC_OAI_TOKEN_BYTES)
        return FC_OK;
    fc_buf_append(&parser->text, piece.data, piece.len);
    return fc_buf_check(&parser->text);
}

bool fc_oai_is_response(struct fc_span bytes)
{
    struct fc_span head = fc_span_head(bytes, 4096);
    return fc_span_contains(head, "OAI-PMH") && fc_span_contains(head, "openarchives.org/OAI/2.0/");
}

/* Makes one attempt at parsing. On entry, `response->records` is the number of records that an
 * earlier attempt has delivered. */
static enum fc_err parse(struct fc_span bytes, struct fc_oai_response *response,
                         struct fc_rdf_diagnostics *diagnostics, struct fc_error *error)
{
    struct parser parser = {
        .response = response, .error = error, .already_delivered = response->records};
    const struct fc_xml_events events = {&parser, on_start, on_end, on_text};
    response->records = 0;
    enum fc_err err = fc_xml_events_read(bytes, &events, diagnostics, error);
    while (parser.declared_count > 0)
        free(parser.declared[--parser.declared_count].text);
    free(parser.declared);
    fc_buf_finish(&parser.text);
    fc_buf_finish(&parser.document);
    return err;
}

/* Parses a repaired copy. Its diagnostics and error message are dropped, because the first attempt
 * has reported them. */
static enum fc_err parse_salvaged(struct fc_span bytes, struct fc_oai_response *response)
{
    struct fc_buf salvaged = {};
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error = {};
    enum fc_err err = fc_oai_salvage(bytes, &salvaged);
    if (err == FC_OK)
        err = parse(fc_buf_span(&salvaged), response, &diagnostics, &error);
    fc_rdf_diagnostics_finish(&diagnostics);
    fc_buf_finish(&salvaged);
    return err;
}

enum fc_err fc_oai_response_read(struct fc_span bytes, struct fc_oai_response *response,
                                 struct fc_rdf_diagnostics *diagnostics, struct fc_error *error)
{
    struct fc_spill_text converted = {};
    enum fc_err err = bytes.len > 0 ? fc_xml_text_from_latin(bytes, &converted) : FC_OK;
    if (converted.len > 0)
        bytes = fc_spill_text_span(&converted);
    response->records = 0;
    if (err == FC_OK)
        err = parse(bytes, response, diagnostics, error);
    if (err == FC_E_FORMAT && bytes.len > 0)
        err = parse_salvaged(bytes, response);
    fc_spill_text_finish(&converted);
    return err;
}
