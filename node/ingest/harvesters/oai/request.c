#include "node/ingest/harvesters/oai/request.h"

#include <string.h>

#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/url.h"

struct fc_span fc_oai_parameter(const char *url, const char *name)
{
    /* A selection is a bare list of parameters, and begins with "&". */
    struct fc_span query = url[0] == '&' ? fc_span_str(url) : fc_url_query(url);
    for (struct fc_url_parameter parameter; fc_url_next_parameter(&query, &parameter);)
        if (parameter.value.data && fc_ascii_eq(parameter.name, name))
            return parameter.value;
    return fc_span("", 0);
}

bool fc_oai_request_has_verb(const struct fc_oai_request *request, const char *verb)
{
    return fc_span_eq(fc_oai_parameter(request->url, "verb"), fc_span_str(verb));
}

/* Appends to a field of the fragment, in which a comma is a separator. */
static void add_to_field(char *field, size_t size, struct fc_span text)
{
    size_t len = strlen(field);
    for (size_t i = 0; i < text.len && len + sizeof "%2C" <= size; i++) {
        if (text.data[i] == ',') {
            memcpy(field + len, "%2C", sizeof "%2C");
            len += strlen("%2C");
        } else {
            field[len++] = (char)text.data[i];
        }
    }
    field[len] = 0;
}

static void read_operator_url(struct fc_oai_request *request)
{
    static const char *const names[][2] = {
        {"set", "&set="}, {"from", "&from="}, {"until", "&until="}};
    request->is_source_url = true;
    add_to_field(request->format, sizeof request->format,
                 fc_oai_parameter(request->url, "metadataPrefix"));
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct fc_span value = fc_oai_parameter(request->url, names[i][0]);
        if (value.len > 0) {
            add_to_field(request->selection, sizeof request->selection, fc_span_str(names[i][1]));
            add_to_field(request->selection, sizeof request->selection, value);
        }
    }
}

void fc_oai_request_read(const char *url, struct fc_oai_request *request)
{
    char quirks[4] = "";
    const struct {
        char *out;
        size_t size;
    } fields[] = {{request->format, sizeof request->format},
                  {request->next_from, sizeof request->next_from},
                  {request->from, sizeof request->from},
                  {request->selection, sizeof request->selection},
                  {quirks, sizeof quirks},
                  {request->fallback_formats, sizeof request->fallback_formats}};

    const char *fragment = url + strcspn(url, "#");
    memset(request, 0, sizeof *request);
    request->url = url;
    request->history = fc_ascii_begins(fc_span_str(fragment), "#history,");
    if (!request->history && !fc_ascii_begins(fc_span_str(fragment), "#whole,")) {
        read_operator_url(request);
        return;
    }

    fragment = strchr(fragment, ',');
    for (size_t i = 0; fragment && i < sizeof fields / sizeof fields[0]; i++) {
        size_t len = strcspn(fragment + 1, ",");
        if (len < fields[i].size)
            memcpy(fields[i].out, fragment + 1, len); /* the rest is zero */
        fragment = strchr(fragment + 1, ',');
    }
    request->repeats_arguments = strchr(quirks, 'r') != nullptr;
    request->needs_time = strchr(quirks, 's') != nullptr;
}

/* Writes the URL without the protocol's own arguments, and then the verb. */
static void put_base(struct fc_buf *out, const char *url, const char *verb)
{
    static const char *const protocol_arguments[] = {
        "verb", "metadataPrefix", "set", "from", "until", "resumptionToken", "identifier", nullptr};
    struct fc_span query = fc_url_query(url);
    fc_buf_append(out, url, (size_t)((const char *)query.data - url));
    fc_buf_text(out, "?");
    for (struct fc_url_parameter parameter; fc_url_next_parameter(&query, &parameter);) {
        if (!parameter.value.data || !fc_ascii_is_one_of(parameter.name, protocol_arguments)) {
            fc_buf_append(out, parameter.whole.data, parameter.whole.len);
            fc_buf_text(out, "&");
        }
    }
    fc_buf_text(out, "verb=");
    fc_buf_text(out, verb);
}

static void put_list_arguments(struct fc_buf *out, const struct fc_oai_request *request)
{
    fc_buf_text(out, "&metadataPrefix=");
    fc_buf_text(out, request->format);
    fc_buf_text(out, request->selection);
    if (request->from[0]) {
        fc_buf_text(out, "&from=");
        fc_buf_text(out, request->from);
        fc_buf_text(out, request->needs_time ? "T00:00:00Z" : "");
    }
}

/* The last three fields are optional, so that the stored pages of a plain list keep their URLs. */
static void put_state(struct fc_buf *out, const struct fc_oai_request *request)
{
    static const char *const quirks[2][2] = {{"", "s"}, {"r", "rs"}};
    const char *fields[] = {request->format,
                            request->next_from,
                            request->from,
                            request->selection,
                            quirks[request->repeats_arguments][request->needs_time],
                            request->fallback_formats};
    enum { REQUIRED_FIELDS = 3, ALL_FIELDS = sizeof fields / sizeof fields[0] };
    bool has_optional = request->selection[0] || request->repeats_arguments ||
                        request->needs_time || request->fallback_formats[0];
    size_t count = has_optional ? ALL_FIELDS : REQUIRED_FIELDS;
    fc_buf_text(out, request->history ? "#history" : "#whole");
    for (size_t i = 0; i < count; i++) {
        fc_buf_text(out, ",");
        fc_buf_text(out, fields[i]);
    }
}

static bool finish_url(struct fc_buf *url, char out[FC_FETCH_URL_BYTES])
{
    bool fits = !url->failed && url->len < FC_FETCH_URL_BYTES;
    if (fits)
        memcpy(out, url->data, url->len);
    out[fits ? url->len : 0] = 0;
    fc_buf_finish(url);
    return fits;
}

bool fc_oai_request_url(const struct fc_oai_request *request, const char *verb, const char *token,
                        char out[FC_FETCH_URL_BYTES])
{
    struct fc_buf url = {};
    put_base(&url, request->url, verb);
    if (strcmp(verb, "ListRecords") == 0 && (!token[0] || request->repeats_arguments))
        put_list_arguments(&url, request);
    if (token[0]) {
        fc_buf_text(&url, "&resumptionToken=");
        fc_percent_encode(fc_span_str(token), &url);
    }
    put_state(&url, request);
    return finish_url(&url, out);
}

bool fc_oai_record_url(const char *url, const char *format, const char *id,
                       char out[FC_FETCH_URL_BYTES])
{
    struct fc_buf text = {};
    put_base(&text, url, "GetRecord&metadataPrefix=");
    fc_buf_text(&text, format);
    fc_buf_text(&text, "&identifier=");
    fc_percent_encode(fc_span_str(id), &text);
    return finish_url(&text, out);
}
