/* RDF/XML over the events of an XML parser; what they say is for store/rdf/parse/xml_grammar.c, and
 * of any other XML for whoever asks. */
#define XML_DTD /* expat.h declares its limits on entities only with this */
#include <expat.h>
#include <string.h>

#include "store/rdf/parse/xml_events.h"
#include "store/rdf/parse/xml_internal.h"
#include "store/rdf/parse/xml_repair.h"

#if XML_MAJOR_VERSION == 2 && XML_MINOR_VERSION < 9 /* 2.9 deprecates these three */
#define XML_GetCurrentLineNumber64 XML_GetCurrentLineNumber
#define XML_GetCurrentByteIndex64  XML_GetCurrentByteIndex
#define XML_GetCurrentByteCount64  XML_GetCurrentByteCount
#endif

/* Entities may expand to this size, or to this many times the size of the file if that is more. */
enum { ENTITY_BYTES_MAX = 8 * 1024 * 1024, ENTITY_FACTOR_MAX = 100 };

struct reading {
    struct fc_rdf_reader *reader;
    struct fc_xml_grammar *grammar;     /* of RDF/XML, or ... */
    const struct fc_xml_events *events; /* of any */
    XML_Parser parser;
    struct fc_spill_text own; /* the text, where it had to be changed */
    struct fc_span bytes;     /* of this document */
    unsigned lines_before;    /* in documents before it */
    struct fc_span tag;       /* the element's start as it is written, while it is read */
    enum fc_err err;
};

/* Events. */

static void stop(struct reading *r, enum fc_err err)
{
    if (err == FC_OK || r->err != FC_OK)
        return;
    r->err = err;
    XML_StopParser(r->parser, XML_FALSE);
}

static unsigned line_now(const struct reading *r)
{
    return r->lines_before + (unsigned)XML_GetCurrentLineNumber64(r->parser);
}

static struct fc_span tag_now(const struct reading *r)
{
    int64_t at = XML_GetCurrentByteIndex64(r->parser);
    int len = (int)XML_GetCurrentByteCount64(r->parser);
    bool is = at >= 0 && len >= 0 && (size_t)at + (size_t)len <= r->bytes.len;
    return is ? fc_span(r->bytes.data + at, (size_t)len) : fc_span(NULL, 0);
}

static void on_start(void *ctx, const char *name, const char **attributes)
{
    struct reading *r = ctx;
    if (r->err != FC_OK)
        return;
    r->tag = tag_now(r);
    stop(r, fc_xml_grammar_start(r->grammar, line_now(r), name, attributes));
    r->tag = fc_span(NULL, 0);
}

static void on_end(void *ctx, const char *name)
{
    struct reading *r = ctx;
    if (r->err == FC_OK)
        stop(r, fc_xml_grammar_end(r->grammar, name));
}

static void on_text(void *ctx, const char *data, int len)
{
    struct reading *r = ctx;
    if (r->err == FC_OK)
        stop(r, fc_xml_grammar_text(r->grammar, line_now(r), fc_span(data, (size_t)len)));
}

static void on_comment(void *ctx, const char *text)
{
    struct reading *r = ctx;
    fc_xml_grammar_comment(r->grammar, text);
}

static void on_instruction(void *ctx, const char *target, const char *data)
{
    struct reading *r = ctx;
    fc_xml_grammar_instruction(r->grammar, target, data);
}

/* The line within a tag that goes over several. */
static unsigned line_of(void *ctx, struct fc_span text)
{
    struct reading *r = ctx;
    size_t plain = 0;
    unsigned line = fc_xml_grammar_line(r->grammar);
    while (plain < text.len && text.data[plain] > ' ' && !strchr("&<>\"'", text.data[plain]))
        plain++;
    const uint8_t *found =
        plain > 0 && r->tag.len > 0 ? memmem(r->tag.data, r->tag.len, text.data, plain) : NULL;
    for (const uint8_t *at = r->tag.data; found && at < found; at++)
        line += *at == '\n';
    return line;
}

/* Documents. */

/* The first reference in a text that is none of XML's own; empty when there is none. */
static struct fc_span unknown_reference(struct fc_span text)
{
    static const char *const known[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&apos;", "&#"};
    const uint8_t *at = text.data, *end = at + text.len;
    while (at < end && (at = memchr(at, '&', (size_t)(end - at)))) {
        struct fc_span rest = fc_span(at, (size_t)(end - at));
        const uint8_t *last = memchr(rest.data, ';', rest.len < 64 ? rest.len : 64);
        bool is_known = false;
        for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
            is_known = is_known || fc_span_begins(rest, fc_span_str(known[i]));
        at++;
        if (!is_known && last)
            return fc_span(rest.data, (size_t)(last - rest.data) + 1);
    }
    return fc_span(NULL, 0);
}

/* Whether a reference is well written, and the fault lies in what it stands for. */
static bool is_about_reference(enum XML_Error code)
{
    return code == XML_ERROR_RECURSIVE_ENTITY_REF || code == XML_ERROR_ASYNC_ENTITY ||
           code == XML_ERROR_BAD_CHAR_REF || code == XML_ERROR_BINARY_ENTITY_REF ||
           code == XML_ERROR_TAG_MISMATCH || code == XML_ERROR_DUPLICATE_ATTRIBUTE;
}

static enum fc_err tell_fault(struct reading *r)
{
    enum XML_Error code = XML_GetErrorCode(r->parser);
    int64_t at = XML_GetCurrentByteIndex64(r->parser);
    struct fc_span rest = fc_span(NULL, 0), name = rest;
    const char *what = XML_ErrorString(code);
    unsigned line = line_now(r);
    if (at >= 0 && (size_t)at < r->bytes.len)
        rest = fc_span(r->bytes.data + at, r->bytes.len - (size_t)at);
    if (code == XML_ERROR_UNDEFINED_ENTITY)
        name = unknown_reference(rest);
    if (code == XML_ERROR_NO_MEMORY)
        return FC_E_NOMEM;
    if (code == XML_ERROR_AMPLIFICATION_LIMIT_BREACH)
        fc_rdf_say(r->reader->fault, line, 0,
                   "its entities expand to too much text: the limit is %d MiB, or %d times the "
                   "file's size; write the values out",
                   ENTITY_BYTES_MAX >> 20, ENTITY_FACTOR_MAX);
    else if (name.len > 0)
        fc_rdf_say(r->reader->fault, line, 0, "Entity '%.*s' is not declared", (int)name.len - 2,
                   (const char *)name.data + 1);
    else if (rest.len > 0 && rest.data[0] == '&' && !is_about_reference(code))
        fc_rdf_say(r->reader->fault, line, 0, "\"&\" must be written as &amp; in XML");
    else if (code == XML_ERROR_NO_ELEMENTS || code == XML_ERROR_UNCLOSED_TOKEN)
        fc_rdf_say(r->reader->fault, line, 0, "unexpected end of file: is it truncated?");
    else
        fc_rdf_say(r->reader->fault, line, 0, "not XML: %s", what ? what : "");
    return FC_E_FORMAT;
}

/* Reads one document; *used: where the next begins. */
static enum fc_err parse(struct reading *r, size_t *used)
{
    enum { CHUNK_BYTES = 16 * 1024 * 1024 }; /* a long token is looked at again with each */
    for (size_t at = 0; at < r->bytes.len || at == 0;) {
        size_t len = r->bytes.len - at < CHUNK_BYTES ? r->bytes.len - at : CHUNK_BYTES;
        const char *chunk = len > 0 ? (const char *)r->bytes.data + at : "";
        at += len;
        enum XML_Status status = XML_Parse(r->parser, chunk, (int)len, at == r->bytes.len);
        if (r->err != FC_OK)
            return r->err;
        if (status == XML_STATUS_OK && at < r->bytes.len)
            continue;
        if (status == XML_STATUS_OK)
            break;
        enum XML_Error code = XML_GetErrorCode(r->parser);
        int64_t next = XML_GetCurrentByteIndex64(r->parser);
        bool another =
            code == XML_ERROR_JUNK_AFTER_DOC_ELEMENT || code == XML_ERROR_MISPLACED_XML_PI;
        if (!another || !r->reader->odds || !fc_xml_grammar_is_outside(r->grammar) || next <= 0)
            return tell_fault(r);
        *used = (size_t)next;
        return FC_OK;
    }
    *used = r->bytes.len;
    return FC_OK;
}

/* Nothing is fetched. Told that there is more elsewhere, the parser would pass over names that are
 * not declared: without it they are the fault that they are. */
static enum fc_err forget_external(struct reading *r, struct fc_span external)
{
    size_t at = (size_t)(external.data - r->bytes.data);
    if (!r->own.bytes) {
        enum fc_err err = fc_spill_text_add(&r->own, r->bytes);
        if (err != FC_OK)
            return err;
        r->bytes = fc_spill_text_span(&r->own);
    }
    uint8_t *changed = r->own.bytes + (r->bytes.data - r->own.bytes) + at;
    for (size_t i = 0; i < external.len; i++)
        changed[i] = changed[i] == '\n' ? '\n' : ' ';
    return FC_OK;
}

/* A parser for the document at hand. */
static enum fc_err begin(struct reading *r)
{
    struct fc_span external;
    enum fc_err err = fc_rdf_xml_prolog(r->bytes, &external, r->reader->fault);
    if (err == FC_OK && external.len > 0)
        err = forget_external(r, external);
    if (err != FC_OK)
        return err;
    r->parser = XML_ParserCreate("UTF-8");
    if (!r->parser)
        return FC_E_NOMEM;
    (void)XML_SetBillionLaughsAttackProtectionActivationThreshold(r->parser, ENTITY_BYTES_MAX);
    (void)XML_SetBillionLaughsAttackProtectionMaximumAmplification(r->parser, ENTITY_FACTOR_MAX);
    XML_SetUserData(r->parser, r);
    return FC_OK;
}

static enum fc_err read_document(struct reading *r, size_t *used)
{
    enum fc_err err = begin(r);
    if (err != FC_OK)
        return err;
    XML_SetElementHandler(r->parser, on_start, on_end);
    XML_SetCharacterDataHandler(r->parser, on_text);
    XML_SetCommentHandler(r->parser, on_comment);
    XML_SetProcessingInstructionHandler(r->parser, on_instruction);
    r->reader->document = fc_rdf_next_document(r->reader->rdf);
    err = parse(r, used);
    XML_ParserFree(r->parser);
    return err;
}

/* To the next "<": white space before a document's first line is not XML, but common. */
static void skip_to_start(struct reading *r)
{
    while (r->bytes.len > 0 && r->bytes.data[0] &&
           strchr(" \t\r\n\xef\xbb\xbf", r->bytes.data[0])) {
        r->lines_before += r->bytes.data[0] == '\n';
        r->bytes = fc_span(r->bytes.data + 1, r->bytes.len - 1);
    }
}

enum fc_err fc_rdf_read_xml(struct fc_rdf_reader *reader, struct fc_span bytes)
{
    struct reading r = {.reader = reader, .bytes = bytes};
    enum fc_err err = reader->odds ? fc_xml_text_mend(reader, bytes, &r.own) : FC_OK;
    reader->ctx = &r;
    reader->line_of = line_of;
    if (r.own.len > 0)
        r.bytes = fc_spill_text_span(&r.own);
    if (err == FC_OK)
        err = fc_xml_grammar_create(reader, &r.grammar);
    if (reader->odds)
        skip_to_start(&r);
    while (err == FC_OK) {
        size_t used = 0;
        err = read_document(&r, &used);
        if (err != FC_OK || used >= r.bytes.len)
            break;
        for (size_t i = 0; i < used; i++)
            r.lines_before += r.bytes.data[i] == '\n';
        r.bytes = fc_span(r.bytes.data + used, r.bytes.len - used);
        skip_to_start(&r);
        if (r.bytes.len == 0)
            break;
    }
    fc_xml_grammar_destroy(r.grammar);
    fc_spill_text_finish(&r.own);
    return err;
}

/* Any XML. */

const char *fc_xml_local_name(const char *name)
{
    const char *colon = strchr(name, ':');
    return colon ? colon + 1 : name;
}

const char *fc_xml_attribute_of(const char **attributes, const char *name, const char *otherwise)
{
    while (attributes[0] && strcmp(attributes[0], name) != 0)
        attributes += 2;
    return attributes[0] ? attributes[1] : otherwise;
}

static void give_start(void *ctx, const char *name, const char **attributes)
{
    struct reading *r = ctx;
    if (r->err == FC_OK)
        stop(r, r->events->start(r->events->ctx, name, attributes, tag_now(r)));
}

static void give_end(void *ctx, const char *name)
{
    struct reading *r = ctx;
    if (r->err == FC_OK)
        stop(r, r->events->end(r->events->ctx, name, tag_now(r)));
}

static void give_text(void *ctx, const char *data, int len)
{
    struct reading *r = ctx;
    if (r->err == FC_OK)
        stop(r, r->events->text(r->events->ctx, fc_span(data, (size_t)len)));
}

enum fc_err fc_xml_events_read(struct fc_span bytes, const struct fc_xml_events *events,
                               struct fc_rdf_diagnostics *odds, struct fc_error *fault)
{
    struct fc_rdf_reader reader = {.fault = fault, .odds = odds};
    struct reading r = {.reader = &reader, .events = events, .bytes = bytes};
    size_t used;
    enum fc_err err = fc_xml_text_mend(&reader, bytes, &r.own);
    reader.odds = NULL; /* there is one document */
    if (r.own.len > 0)
        r.bytes = fc_spill_text_span(&r.own);
    skip_to_start(&r);
    if (err == FC_OK)
        err = begin(&r);
    if (err == FC_OK && events) {
        XML_SetElementHandler(r.parser, give_start, give_end);
        XML_SetCharacterDataHandler(r.parser, give_text);
    }
    if (err == FC_OK)
        err = parse(&r, &used);
    if (r.parser)
        XML_ParserFree(r.parser);
    fc_spill_text_finish(&r.own);
    return err;
}
