#include "node/ingest/harvesters/oai/salvage.h"

#include <string.h>

#include "store/rdf/parse/xml_events.h"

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

static enum fc_err skip_start(void *ctx, const char *name, const char **attributes,
                              struct fc_span tag)
{
    (void)ctx, (void)name, (void)attributes, (void)tag;
    return FC_OK;
}

static enum fc_err skip_end(void *ctx, const char *name, struct fc_span tag)
{
    return skip_start(ctx, name, NULL, tag);
}

static enum fc_err skip_text(void *ctx, struct fc_span text)
{
    return skip_start(ctx, NULL, NULL, text);
}

static bool is_well_formed(struct fc_span element, struct fc_rdf_fault *fault)
{
    const struct fc_xml_events events = {NULL, skip_start, skip_end, skip_text};
    struct fc_rdf_diagnostics odds = {0};
    enum fc_err err = fc_xml_events_read(element, &events, &odds, fault);
    fc_rdf_diagnostics_finish(&odds);
    return err == FC_OK;
}

static void put(struct fc_buf *out, struct fc_span text)
{
    fc_buf_append(out, text.data, text.len);
}

static void put_without_declarations(struct fc_buf *out, const uint8_t *at, const uint8_t *end)
{
    const uint8_t *found;
    while ((found = memmem(at, (size_t)(end - at), "<?xml ", 6))) {
        put(out, between(at, found));
        at = after_tag(found, end);
    }
    put(out, between(at, end));
}

static void put_record(struct fc_buf *out, const uint8_t *at, const uint8_t *end)
{
    struct fc_rdf_fault fault = {0};
    size_t start = out->len;
    put_without_declarations(out, at, end);
    if (out->failed || is_well_formed(fc_span(out->data + start, out->len - start), &fault))
        return;
    out->len = start;
    put(out, fc_span_str("<record malformed=\""));
    for (const char *c = fault.text; *c; c++)
        fc_buf_append(out, *c < ' ' || *c > '~' || strchr("\"<&", *c) ? "'" : c, 1);
    put(out, fc_span_str("\">"));
    at = find_tag(at, end, "header");
    struct fc_span header = between(at, after_tag(find_tag(at, end, "/header"), end));
    if (is_well_formed(header, &fault))
        put(out, header);
    put(out, fc_span_str("</record>"));
}

enum fc_err fc_oai_salvage(struct fc_span response, struct fc_buf *out)
{
    const uint8_t *at = find_tag(response.data, response.data + response.len, "OAI-PMH");
    const uint8_t *end = after_last(at, response.data + response.len, "/OAI-PMH");
    if (!end)
        return FC_E_FORMAT;
    const uint8_t *record = find_record(at, end);
    put(out, between(at, record));
    at = record;
    while (record < end) {
        record = find_record(at + 1, end);
        const uint8_t *stop = record < end ? record : after_last(at, end, "/record");
        if (!stop)
            return FC_E_FORMAT;
        put_record(out, at, stop);
        at = stop;
    }
    put(out, between(at, end));
    return fc_buf_check(out);
}
