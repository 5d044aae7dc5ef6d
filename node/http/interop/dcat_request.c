#include "node/http/interop/dcat_request.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/date.h"
#include "store/util/percent.h"

enum { PAGE_ENTRIES_DEFAULT = 100, PAGE_ENTRIES_MAX = 1000 };

#define PROFILE "dcat-ap"

static bool refuse(struct fc_http_call *call, const char *why)
{
    fc_http_fail(call, 400, "QUERY", "%s", why);
    return false;
}

static void keep(struct fc_dcat_request *request, const char *name, struct fc_span value)
{
    fc_buf_append(&request->parameters, "&", 1);
    fc_buf_append(&request->parameters, name, strlen(name));
    fc_buf_append(&request->parameters, "=", 1);
    fc_percent_encode(value, &request->parameters);
}

/* A filter's value without the spaces around it; empty if it is absent. False: it was refused. */
static bool read_filter(struct fc_http_call *call, const char *name, struct fc_span *value)
{
    if (fc_http_query_at(call, name, 1, value)) {
        fc_http_fail(call, 400, "QUERY", "\"%s\" may be given only once.", name);
        return false;
    }
    if (!fc_http_query(call, name, value))
        *value = fc_span_str("");
    while (value->len > 0 && value->data[0] == ' ')
        *value = fc_span(value->data + 1, value->len - 1);
    while (value->len > 0 && value->data[value->len - 1] == ' ')
        value->len--;
    return true;
}

/* Unix milliseconds; 0 for any time before 1970. */
static uint64_t time_of(const struct fc_date *date)
{
    int32_t days = fc_date_days((int32_t)date->year, date->month ? (int32_t)date->month : 1,
                                date->day ? (int32_t)date->day : 1);
    int64_t zone = (int64_t)date->zone_hours * 60 + date->zone_minutes;
    int64_t minutes = ((int64_t)days * 24 + date->hour) * 60 + date->minute;
    int64_t ms = ((minutes + (date->zone == '-' ? zone : -zone)) * 60 + date->second) * 1000;
    int64_t unit = 100;
    for (size_t i = 1; i < date->fraction.len && unit > 0; i++, unit /= 10)
        ms += (date->fraction.data[i] - '0') * unit;
    return ms > 0 ? (uint64_t)ms : 0;
}

static bool read_time(struct fc_dcat_request *request, struct fc_http_call *call)
{
    struct fc_span value;
    struct fc_date date;
    char text[64];
    if (!read_filter(call, "modified_since", &value))
        return false;
    if (value.len == 0)
        return true;
    size_t len = value.len < sizeof text ? value.len : 0;
    memcpy(text, value.data, len);
    for (size_t i = sizeof "2026-03-31T"; i < len; i++)
        if (text[i] == ' ') /* the "+" of a zone that was not percent-encoded */
            text[i] = '+';
    if (!fc_date_parse(fc_span(text, len), FC_DATE_ISO8601, &date))
        return refuse(call, "\"modified_since\" must be a date or time in ISO 8601, such as "
                            "2026-03-31 or 2026-03-31T10:00:00Z.");
    request->selection.by_time = true;
    request->selection.since_ms = time_of(&date);
    keep(request, "modified_since", fc_span(text, len));
    return true;
}

/* So that the matches are the entries that are shown. */
static enum fc_err require_shown(struct fc_query *query)
{
    static const enum fc_status shown[] = {FC_STATUS_ACTIVE, FC_STATUS_DEPRECATED};
    enum fc_err err = fc_query_clause(query, false);
    for (size_t i = 0; i < sizeof shown / sizeof shown[0] && err == FC_OK; i++)
        err = fc_query_term(query, FC_QUERY_STATE, FC_QUERY_EQUAL,
                            fc_span_str(fc_status_name(shown[i])));
    return err;
}

/* Words are not expanded: synonyms and corrections depend on what else is in the catalogue, and so
 * could change between pages. A harvester would not see a warning, so it gets an error instead. */
static bool read_words(struct fc_dcat_request *request, struct fc_http_call *call)
{
    struct fc_span value;
    struct fc_query_fault fault = {0};
    if (!read_filter(call, "q", &value))
        return false;
    if (value.len == 0 || fc_span_eq(value, fc_span_str("*:*")) ||
        fc_span_eq(value, fc_span_str("*")))
        return true; /* CKAN's ways to ask for everything */
    struct fc_query *query = request->selection.query = malloc(sizeof *query);
    if (!query) {
        fc_http_fail_err(call, FC_E_NOMEM, NULL);
        return false;
    }
    fc_query_init(query);
    enum fc_err err = fc_query_parse(query, value, &fault);
    fc_query_demand(query);
    if (err == FC_OK)
        err = require_shown(query);
    if (err != FC_OK || fault.text[0]) {
        fc_http_fail(call, 400, "QUERY", "\"q\" cannot be used as it is written (%s).",
                     fault.text[0] ? fault.text : fc_err_text(err));
        return false;
    }
    keep(request, "q", value);
    return true;
}

static bool read_form(struct fc_dcat_request *request, struct fc_http_call *call)
{
    struct fc_span profile;
    char limit[24];
    request->profile = fc_http_query(call, "profile", &profile);
    if (request->profile && !fc_span_eq(profile, fc_span_str(PROFILE)))
        return refuse(call, "\"profile\" must be \"" PROFILE
                            "\", or be omitted to get entries with all their properties.");
    if (!fc_http_query_uint(call, "limit", PAGE_ENTRIES_MAX, &request->limit))
        return false;
    request->limit = request->limit ? request->limit : 1;
    snprintf(limit, sizeof limit, "%" PRIu64, request->limit);
    if (request->limit != PAGE_ENTRIES_DEFAULT)
        keep(request, "limit", fc_span_str(limit));
    if (request->profile)
        keep(request, "profile", profile);
    return true;
}

bool fc_dcat_request_read(struct fc_dcat_request *request, struct fc_http_call *call)
{
    struct fc_span text;
    *request = (struct fc_dcat_request){.limit = PAGE_ENTRIES_DEFAULT};
    if (!read_form(request, call) || !read_time(request, call) || !read_words(request, call))
        return false;
    if (fc_http_query(call, "fq", &text) && text.len > 0)
        return refuse(call, "\"fq\" is not supported here: write filters in \"q\", such as "
                            "q=format:csv.");
    if (!fc_http_query(call, "page", &text) || fc_span_eq(text, fc_span_str("1")) ||
        fc_dcat_position_read(text, &request->selection, &request->after))
        return true;
    return refuse(call, "\"page\" must be the value from the URL of the next page, or be omitted.");
}

void fc_dcat_request_finish(struct fc_dcat_request *request)
{
    free(request->selection.query);
    fc_buf_finish(&request->parameters);
}

char *fc_dcat_request_url(const struct fc_dcat_request *request, const char *base,
                          const char *extension, const struct fc_dcat_position *after)
{
    char page[FC_DCAT_POSITION_BYTES] = "", *url = NULL;
    struct fc_span rest =
        request->parameters.len ? fc_buf_span(&request->parameters) : fc_span_str("");
    if (after)
        fc_dcat_position_write(after, page);
    if (!page[0] && rest.len > 0)
        rest = fc_span(rest.data + 1, rest.len - 1);
    const char *start = page[0] ? "?page=" : rest.len > 0 ? "?" : "";
    if (fc_buf_check(&request->parameters) != FC_OK ||
        asprintf(&url, "%s/dcat/catalog.%s%s%s%.*s", base, extension, start, page, (int)rest.len,
                 (const char *)rest.data) < 0)
        return NULL;
    return url;
}
