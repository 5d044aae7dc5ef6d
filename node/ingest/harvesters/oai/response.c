#include "node/ingest/harvesters/oai/response.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/parse/xml_events.h"
#include "store/rdf/parse/xml_repair.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/bytes.h"
#include "store/util/list.h"

struct declaration { /* a namespace declared by an enclosing element */
    unsigned depth;
    char *text; /* xmlns:dc="..." with a leading space */
    size_t name_len;
};
struct reading {
    struct fc_oai_response *answer;
    unsigned depth;
    struct declaration *declared;
    size_t declared_count, declared_cap;
    struct fc_buf text; /* of the current element */
    struct fc_error *fault;
    uint64_t delivered; /* records that an earlier attempt passed on */
    char prefix[FC_OAI_TEXT_BYTES], space[FC_OAI_TEXT_BYTES]; /* the current format */
    char spec[FC_OAI_TOKEN_BYTES], name[FC_OAI_TOKEN_BYTES];  /* the current set */
    /* The current record. */
    char malformed[FC_OAI_TEXT_BYTES];
    bool header, metadata, deleted;
    bool naming; /* in the element that stands in for a missing identifier */
    char id[FC_OAI_TOKEN_BYTES];
    struct fc_buf document;
    unsigned roots;               /* elements in its metadata */
    unsigned document_depth;      /* depth of its root while that is open, else 0 */
    const uint8_t *document_rest; /* just after the root's start tag */
};

static void copy(char *out, size_t size, struct fc_span text)
{
    text = fc_ascii_strip(text);
    size_t len = text.len < size ? text.len : 0;
    memcpy(out, text.len > 0 ? text.data : (const uint8_t *)"", len);
    out[len] = 0;
}

/* -- a record's metadata as a document --------------------------------------------------------- */

static enum fc_err declare(struct reading *r, const char **attributes)
{
    for (; attributes[0] && attributes[1]; attributes += 2) {
        struct declaration one = {r->depth, NULL, strlen(attributes[0])};
        if (strncmp(attributes[0], "xmlns", 5) != 0 || strpbrk(attributes[1], "\"<&"))
            continue;
        if (!fc_list_room(r->declared, r->declared_count, r->declared_cap) ||
            asprintf(&one.text, " %s=\"%s\"", attributes[0], attributes[1]) < 0)
            return FC_E_NOMEM;
        r->declared[r->declared_count++] = one;
    }
    return FC_OK;
}

static void leave(struct reading *r)
{
    while (r->declared_count > 0 && r->declared[r->declared_count - 1].depth == r->depth)
        free(r->declared[--r->declared_count].text);
}

/* Whether an inner declaration shadows this one. */
static bool is_hidden(const struct reading *r, size_t index, const char **attributes)
{
    const struct declaration *one = &r->declared[index];
    for (; attributes[0] && attributes[1]; attributes += 2)
        if (strlen(attributes[0]) == one->name_len &&
            memcmp(attributes[0], one->text + 1, one->name_len) == 0)
            return true;
    for (size_t i = index + 1; i < r->declared_count; i++)
        if (r->declared[i].name_len == one->name_len &&
            memcmp(r->declared[i].text, one->text, one->name_len + 1) == 0)
            return true;
    return false;
}

/* Writes the root element with the namespace declarations that it inherits. */
static enum fc_err begin_document(struct reading *r, const char **attributes, struct fc_span tag)
{
    size_t end = tag.len > 0 ? tag.len - 1 : 0;
    end -= end > 0 && tag.data[end - 1] == '/';
    r->roots++;
    fc_buf_append(&r->document, tag.data, end);
    for (size_t i = 0; i < r->declared_count; i++)
        if (!is_hidden(r, i, attributes))
            fc_buf_append(&r->document, r->declared[i].text, strlen(r->declared[i].text));
    fc_buf_append(&r->document, tag.data + end, tag.len - end);
    r->document_depth = r->depth;
    r->document_rest = tag.data + tag.len;
    return fc_buf_check(&r->document);
}

static enum fc_err end_document(struct reading *r, struct fc_span tag)
{
    const uint8_t *end = tag.data + tag.len;
    if (tag.len > 0)
        fc_buf_append(&r->document, r->document_rest, (size_t)(end - r->document_rest));
    r->document_depth = 0;
    return fc_buf_check(&r->document);
}

/* -- elements ---------------------------------------------------------------------------------- */

static enum fc_err start(void *ctx, const char *name, const char **attributes, struct fc_span tag)
{
    struct reading *r = ctx;
    const char *word = fc_xml_local_name(name);
    r->depth++;
    /* pycsw leaves the headers of ISO records empty. */
    if (r->document_depth > 0 && r->depth == r->document_depth + 1 && !r->id[0]) {
        r->naming = strcmp(word, "fileIdentifier") == 0;
        r->text.len = 0;
    }
    if (r->document_depth > 0)
        return FC_OK;
    if (r->metadata)
        return begin_document(r, attributes, tag);
    r->text.len = 0;
    if (r->depth == 3 && strcmp(word, "record") == 0) {
        r->id[0] = 0;
        r->deleted = false;
        r->roots = 0;
        const char *malformed = fc_xml_attribute_of(attributes, "malformed", "");
        copy(r->malformed, sizeof r->malformed, fc_span_str(malformed));
        fc_buf_clear(&r->document);
    } else if (r->depth == 4 && strcmp(word, "header") == 0) {
        r->header = true;
        r->deleted = strcmp(fc_xml_attribute_of(attributes, "status", ""), "deleted") == 0;
    } else if (strcmp(word, "resumptionToken") == 0) {
        const char *total = fc_xml_attribute_of(attributes, "completeListSize", "");
        r->answer->total = total[0] != '-' ? strtoull(total, NULL, 10) : 0;
    } else if (r->depth == 2 && word[0] >= 'A' && word[0] <= 'Z') {
        copy(r->answer->verb, sizeof r->answer->verb, fc_span_str(word));
    } else if (r->depth == 2 && strcmp(word, "error") == 0) {
        const char *code = fc_xml_attribute_of(attributes, "code", "unknown");
        copy(r->answer->error, sizeof r->answer->error, fc_span_str(code));
    }
    r->metadata = r->depth == 4 && strcmp(word, "metadata") == 0;
    return declare(r, attributes);
}

enum fc_oai_format fc_oai_format_of(const char *prefix, const char *space)
{
    if (strcasestr(prefix, "dcat") || strstr(space, "w3.org/ns/dcat"))
        return FC_OAI_DCAT;
    if (strcmp(prefix, "rdf") == 0) /* DSpace's, in this namespace, is Dublin Core in a wrapper */
        return strstr(space, "openarchives.org/OAI/2.0/rdf") ? FC_OAI_FORMATS : FC_OAI_RDF;
    if (strstr(space, "isotc211.org/2005/gm") || strstr(space, "iso/19115/-3/mdb") ||
        strncmp(prefix, "iso19139", 8) == 0)
        return FC_OAI_ISO;
    if (strstr(space, "datacite.org/schema/kernel-4") || strcasestr(prefix, "datacite4"))
        return FC_OAI_DATACITE_4;
    if (strcasestr(prefix, "datacite") || strstr(space, "datacite.org/") ||
        strstr(space, "openaire.eu/schema/oaire") || strcmp(prefix, "oai_openaire") == 0)
        return FC_OAI_DATACITE;
    return strcmp(prefix, "oai_dc") == 0 ? FC_OAI_DUBLIN_CORE : FC_OAI_FORMATS;
}

/* Stores the text of a leaf element. */
static void take_text(struct reading *r, const char *word)
{
    struct fc_oai_response *answer = r->answer;
    const struct {
        const char *word;
        unsigned depth; /* 0: any */
        char *out;
        size_t size;
    } texts[] = {{"responseDate", 2, answer->date, sizeof answer->date},
                 {"error", 2, answer->reason, sizeof answer->reason},
                 {"deletedRecord", 3, answer->deleted, sizeof answer->deleted},
                 {"resumptionToken", 0, answer->token, sizeof answer->token},
                 {"metadataPrefix", 4, r->prefix, sizeof r->prefix},
                 {"metadataNamespace", 4, r->space, sizeof r->space},
                 {"setSpec", 0, r->spec, sizeof r->spec},
                 {"setName", 4, r->name, sizeof r->name}};
    if (r->header && strcmp(word, "identifier") == 0)
        copy(r->id, sizeof r->id, fc_buf_span(&r->text));
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        if ((texts[i].depth == 0 || texts[i].depth == r->depth) && strcmp(word, texts[i].word) == 0)
            copy(texts[i].out, texts[i].size, fc_buf_span(&r->text));
    if (answer->wanted_set && strcmp(word, "setSpec") == 0) {
        size_t len = strlen(answer->wanted_set);
        answer->has_set |= strncmp(r->spec, answer->wanted_set, len) == 0 &&
                           (r->spec[len] == 0 || r->spec[len] == ':');
    }
}

/* Some servers send Dublin Core elements without their container. */
static enum fc_err wrap_document(struct reading *r)
{
    struct fc_buf wrapped = {0};
    fc_buf_append(&wrapped, "<dc>", 4);
    fc_buf_append(&wrapped, r->document.data, r->document.len);
    fc_buf_append(&wrapped, "</dc>", 5);
    fc_buf_finish(&r->document);
    r->document = wrapped;
    return fc_buf_check(&wrapped);
}

static enum fc_err end_record(struct reading *r)
{
    struct fc_oai_response *answer = r->answer;
    struct fc_oai_record record = {.id = r->id, .deleted = r->deleted};
    if (++answer->records <= r->delivered || !answer->record)
        return FC_OK;
    if (r->roots > 1 && wrap_document(r) != FC_OK)
        return FC_E_NOMEM;
    if (!r->id[0])
        record.problem = "it has no usable identifier";
    else if (!r->deleted && r->malformed[0])
        record.problem = r->malformed;
    else if (!r->deleted && r->document.len == 0)
        record.problem = "it has no metadata";
    else if (!r->deleted)
        record.metadata = fc_buf_span(&r->document);
    return answer->record(answer->ctx, &record);
}

/* Ends an item of a list, or the list's token. */
static enum fc_err end_item(struct reading *r, const char *word)
{
    struct fc_oai_response *answer = r->answer;
    enum fc_err err = FC_OK;
    if (strcmp(word, "record") == 0) {
        err = end_record(r);
    } else if (strcmp(word, "set") == 0 && answer->set && r->spec[0]) {
        err = answer->set(answer->ctx, r->spec, r->name);
    } else if (strcmp(word, "metadataFormat") == 0) {
        enum fc_oai_format format = fc_oai_format_of(r->prefix, r->space);
        if (format < FC_OAI_FORMATS && !answer->formats[format][0] && !strpbrk(r->prefix, " ,;&#"))
            memcpy(answer->formats[format], r->prefix, sizeof r->prefix);
    } else if (strcmp(word, "resumptionToken") == 0 && r->text.len >= sizeof answer->token) {
        fc_rdf_say(r->fault, 0, 0, "its resumption token is too long for a URL");
        err = FC_E_FORMAT;
    }
    r->prefix[0] = r->space[0] = r->spec[0] = r->name[0] = 0;
    return err;
}

static enum fc_err end(void *ctx, const char *name, struct fc_span tag)
{
    struct reading *r = ctx;
    const char *word = fc_xml_local_name(name);
    enum fc_err err = FC_OK;
    if (r->document_depth > 0) {
        if (r->naming && r->depth == r->document_depth + 1) {
            copy(r->id, sizeof r->id, fc_buf_span(&r->text));
            r->naming = false;
        }
        err = r->depth == r->document_depth ? end_document(r, tag) : FC_OK;
    } else {
        take_text(r, word);
        leave(r);
        r->header = r->header && strcmp(word, "header") != 0;
        r->metadata = r->metadata && strcmp(word, "metadata") != 0;
        err = r->depth == 3 ? end_item(r, word) : FC_OK;
        r->text.len = 0;
    }
    r->depth--;
    return err;
}

static enum fc_err text(void *ctx, struct fc_span piece)
{
    struct reading *r = ctx;
    if ((r->document_depth > 0 && !r->naming) || r->text.len >= FC_OAI_TOKEN_BYTES)
        return FC_OK;
    fc_buf_append(&r->text, piece.data, piece.len);
    return fc_buf_check(&r->text);
}

bool fc_oai_is_answer(struct fc_span bytes)
{
    struct fc_span head = fc_span_head(bytes, 4096);
    return fc_span_contains(head, "OAI-PMH") && fc_span_contains(head, "openarchives.org/OAI/2.0/");
}

static enum fc_err parse(struct fc_span bytes, struct fc_oai_response *answer,
                         struct fc_rdf_diagnostics *odds, struct fc_error *fault)
{
    struct reading r = {.answer = answer, .fault = fault, .delivered = answer->records};
    const struct fc_xml_events events = {&r, start, end, text};
    answer->records = 0;
    enum fc_err err = fc_xml_events_read(bytes, &events, odds, fault);
    while (r.declared_count > 0)
        free(r.declared[--r.declared_count].text);
    free(r.declared);
    fc_buf_finish(&r.text);
    fc_buf_finish(&r.document);
    return err;
}

/* Repair of an OAI-PMH response that is not well-formed. Servers paste stored XML into their
 * responses, so one record can spoil a page, and PHP prints warnings around it. */

static struct fc_span between(const uint8_t *from, const uint8_t *to)
{
    return fc_span(from, (size_t)(to - from));
}

/* Whether the tag at `at` has this name, with any prefix; "/name" asks for an end tag. */
static bool is_tag(const uint8_t *at, const uint8_t *end, const char *name)
{
    bool closing = end - at > 1 && at[1] == '/';
    const uint8_t *word = at + 1 + closing, *stop = word;
    for (; stop < end && !strchr(" \t\r\n/<>", *stop); stop++)
        word = *stop == ':' ? stop + 1 : word;
    return closing == (name[0] == '/') &&
           fc_span_eq(between(word, stop), fc_span_str(name + closing));
}

/* The first such tag; `end` if there is none. NULL asks for any tag. */
static const uint8_t *find_tag(const uint8_t *at, const uint8_t *end, const char *name)
{
    for (; at < end; at++)
        if (*at == '<' && (!name || is_tag(at, end, name)))
            return at;
    return end;
}

static const uint8_t *after_tag(const uint8_t *at, const uint8_t *end)
{
    const uint8_t *close = memchr(at, '>', (size_t)(end - at));
    return close ? close + 1 : end;
}

/* The position after the last such tag; NULL if there is none. */
static const uint8_t *after_last(const uint8_t *at, const uint8_t *end, const char *name)
{
    const uint8_t *after = NULL;
    for (at = find_tag(at, end, name); at < end; at = find_tag(after, end, name))
        after = after_tag(at, end);
    return after;
}

/* MARC has "record" elements too, but they do not start with a header. */
static const uint8_t *find_record(const uint8_t *at, const uint8_t *end)
{
    for (at = find_tag(at, end, "record"); at < end; at = find_tag(at + 1, end, "record")) {
        const uint8_t *child = find_tag(at + 1, end, NULL);
        if (child < end && is_tag(child, end, "header"))
            break;
    }
    return at;
}

static bool is_well_formed(struct fc_span element, struct fc_error *fault)
{
    struct fc_rdf_diagnostics odds = {0};
    enum fc_err err = fc_xml_events_read(element, NULL, &odds, fault);
    fc_rdf_diagnostics_finish(&odds);
    return err == FC_OK;
}

static void put_without_declarations(struct fc_buf *out, const uint8_t *at, const uint8_t *end)
{
    const uint8_t *found;
    while ((found = memmem(at, (size_t)(end - at), "<?xml ", 6))) {
        fc_buf_put(out, between(at, found));
        at = after_tag(found, end);
    }
    fc_buf_put(out, between(at, end));
}

static void put_record(struct fc_buf *out, const uint8_t *at, const uint8_t *end)
{
    struct fc_error fault = {0};
    size_t start = out->len;
    put_without_declarations(out, at, end);
    if (out->failed || is_well_formed(fc_span(out->data + start, out->len - start), &fault))
        return;
    out->len = start;
    fc_buf_text(out, "<record malformed=\"");
    for (const char *c = fault.text; *c; c++)
        fc_buf_append(out, *c < ' ' || *c > '~' || strchr("\"<&", *c) ? "'" : c, 1);
    fc_buf_text(out, "\">");
    at = find_tag(at, end, "header");
    struct fc_span header = between(at, after_tag(find_tag(at, end, "/header"), end));
    if (is_well_formed(header, &fault))
        fc_buf_put(out, header);
    fc_buf_text(out, "</record>");
}

/* Appends the root element without XML declarations inside records. A record that is still
 * malformed is reduced to its header, with the reason in the attribute "malformed". FC_E_FORMAT:
 * the response is truncated; FC_E_NOMEM. */
static enum fc_err oai_salvage(struct fc_span response, struct fc_buf *out)
{
    const uint8_t *at = find_tag(response.data, response.data + response.len, "OAI-PMH");
    const uint8_t *end = after_last(at, response.data + response.len, "/OAI-PMH");
    if (!end)
        return FC_E_FORMAT;
    const uint8_t *record = find_record(at, end);
    fc_buf_put(out, between(at, record));
    at = record;
    while (record < end) {
        record = find_record(at + 1, end);
        const uint8_t *stop = record < end ? record : after_last(at, end, "/record");
        if (!stop)
            return FC_E_FORMAT;
        put_record(out, at, stop);
        at = stop;
    }
    fc_buf_put(out, between(at, end));
    return fc_buf_check(out);
}

/* The first attempt has reported the repairs of characters, and keeps its error message. */
static enum fc_err parse_salvaged(struct fc_span bytes, struct fc_oai_response *answer)
{
    struct fc_buf salvaged = {0};
    struct fc_rdf_diagnostics odds = {0};
    struct fc_error fault = {0};
    enum fc_err err = oai_salvage(bytes, &salvaged);
    if (err == FC_OK)
        err = parse(fc_buf_span(&salvaged), answer, &odds, &fault);
    fc_rdf_diagnostics_finish(&odds);
    fc_buf_finish(&salvaged);
    return err;
}

enum fc_err fc_oai_response_read(struct fc_span bytes, struct fc_oai_response *answer,
                                 struct fc_rdf_diagnostics *odds, struct fc_error *fault)
{
    struct fc_spill_text converted = {0};
    enum fc_err err = bytes.len > 0 ? fc_xml_text_from_latin(bytes, &converted) : FC_OK;
    if (converted.len > 0)
        bytes = fc_spill_text_span(&converted);
    answer->records = 0;
    if (err == FC_OK)
        err = parse(bytes, answer, odds, fault);
    if (err == FC_E_FORMAT && bytes.len > 0)
        err = parse_salvaged(bytes, answer);
    fc_spill_text_finish(&converted);
    return err;
}
