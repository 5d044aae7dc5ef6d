#include "node/ingest/harvesters/oai/salvage.h"

#include <string.h>

#include "store/rdf/parse/xml_events.h"
#include "store/util/append.h"
#include "store/util/bytes.h"

static struct fc_span between(const uint8_t *from, const uint8_t *to)
{
    return fc_span(from, (size_t)(to - from));
}

/* Whether the tag at `at` has this name, with any prefix; "/name" asks for an end tag. */
static bool is_tag(const uint8_t *at, const uint8_t *end, const char *name)
{
    bool closing = end - at > 1 && at[1] == '/';
    if (closing != (name[0] == '/'))
        return false;
    if (closing) {
        at++;
        name++;
    }
    const uint8_t *local_name = at + 1, *stop = local_name;
    for (; stop < end && !strchr(" \t\r\n/<>", *stop); stop++)
        if (*stop == ':')
            local_name = stop + 1;
    return fc_span_eq(between(local_name, stop), fc_span_str(name));
}

/* Returns the first tag that matches `name` as in is_tag, or `end` if there is none. A NULL `name`
 * matches any tag. */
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
    const uint8_t *after = nullptr;
    for (at = find_tag(at, end, name); at < end; at = find_tag(after, end, name))
        after = after_tag(at, end);
    return after;
}

/* Returns the start of the next OAI-PMH record, or `end`. Metadata in the MARC format has "record"
 * elements too, but they do not start with a header. */
static const uint8_t *find_record(const uint8_t *at, const uint8_t *end)
{
    for (at = find_tag(at, end, "record"); at < end; at = find_tag(at + 1, end, "record")) {
        const uint8_t *child = find_tag(at + 1, end, nullptr);
        if (child < end && is_tag(child, end, "header"))
            break;
    }
    return at;
}

static bool is_well_formed(struct fc_span element, struct fc_error *error)
{
    struct fc_rdf_diagnostics diagnostics = {};
    enum fc_err err = fc_xml_events_read(element, nullptr, &diagnostics, error);
    fc_rdf_diagnostics_finish(&diagnostics);
    return err == FC_OK;
}

static void put_without_declarations(struct fc_buf *out, const uint8_t *at, const uint8_t *end)
{
    for (;;) {
        const uint8_t *found = memmem(at, (size_t)(end - at), "<?xml ", 6);
        if (!found)
            break;
        fc_buf_put(out, between(at, found));
        at = after_tag(found, end);
    }
    fc_buf_put(out, between(at, end));
}

/* Appends a record. If it is not well-formed, appends only its header and the reason instead. */
static void put_record(struct fc_buf *out, const uint8_t *at, const uint8_t *end)
{
    struct fc_error error = {};
    size_t start = out->len;
    put_without_declarations(out, at, end);
    if (out->failed || is_well_formed(fc_span(out->data + start, out->len - start), &error))
        return;

    out->len = start;
    fc_buf_text(out, "<record malformed=\"");
    for (const char *c = error.text; *c; c++) {
        bool is_unsafe = *c < ' ' || *c > '~' || strchr("\"<&", *c);
        fc_buf_append(out, is_unsafe ? "'" : c, 1);
    }
    fc_buf_text(out, "\">");

    at = find_tag(at, end, "header");
    struct fc_span header = between(at, after_tag(find_tag(at, end, "/header"), end));
    if (is_well_formed(header, &error))
        fc_buf_put(out, header);
    fc_buf_text(out, "</record>");
}

enum fc_err fc_oai_salvage(struct fc_span bytes, struct fc_buf *out)
{
    const uint8_t *at = find_tag(bytes.data, bytes.data + bytes.len, "OAI-PMH");
    const uint8_t *end = after_last(at, bytes.data + bytes.len, "/OAI-PMH");
    if (!end)
        return FC_E_FORMAT;

    const uint8_t *record = find_record(at, end);
    fc_buf_put(out, between(at, record));
    at = record;
    /* Each record runs from `at` to the start of the next one, or to the last end tag. */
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
