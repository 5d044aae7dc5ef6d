#include "node/http/v1/search_filters.h"

#include <stdio.h>
#include <string.h>

#include "store/search/parse/dates.h"
#include "store/search/parse/ranges.h"
#include "store/util/append.h"
#include "store/util/text.h"
#include "store/util/url.h"

struct reading {
    const struct fc_http_call *call;
    struct fc_query *query;
    struct fc_search_filters *filters;
    bool open; /* the filter being read has a clause */
};

void fc_search_address_add(struct fc_buf *address, const char *name, struct fc_span value)
{
    if (!address)
        return;
    fc_buf_append(address, "&", address->len > 0);
    fc_buf_text(address, name);
    fc_buf_text(address, "=");
    fc_percent_encode(value, address);
}

static bool refuse(struct reading *r, const char *name, const char *advice, struct fc_span value)
{
    snprintf(r->filters->fault, sizeof r->filters->fault, "\"%s\" must be %s, not \"%.*s\".", name,
             advice, (int)fc_utf8_fit(value, 40), (const char *)value.data);
    return false;
}

static bool added(struct reading *r, enum fc_err err, const char *name)
{
    char *fault = r->filters->fault;
    if (err == FC_E_BOUND) {
        snprintf(fault, FC_SEARCH_FAULT_BYTES,
                 "%s is too complex: a search can have at most %d words and filter values, and "
                 "%d bytes in total.",
                 name, FC_QUERY_TERMS_MAX, FC_QUERY_TEXT_BYTES_MAX);
    } else if (err != FC_OK) {
        snprintf(fault, FC_SEARCH_FAULT_BYTES,
                 "%s has an invalid value: give a text in UTF-8, or leave the parameter out.",
                 name);
    }
    return err == FC_OK;
}

/* A hit must have one of the parameter's values. A facet is counted as if it were not `chosen`. */
static bool read_values(struct reading *r, const char *name, enum fc_query_field field, bool chosen)
{
    struct fc_span given, value;
    for (size_t i = 0; fc_http_query_at(r->call, name, i, &given); i++) {
        enum fc_err err = FC_OK;
        if (given.len == 0 && r->filters->from_form)
            continue;
        if (!fc_query_value(field, given, &value))
            return refuse(r, name, fc_query_advice(field).text, given);
        if (!r->open)
            err = chosen ? fc_query_choice(r->query) : fc_query_clause(r->query, false);
        r->open = true;
        if (err == FC_OK) {
            err = fc_query_term(r->query, field,
                                chosen ? fc_query_match_of(field, value)
                                       : fc_query_typed_match(field, value),
                                value);
        }
        if (!added(r, err, name))
            return false;
        fc_search_address_add(r->filters->address, chosen ? fc_query_field_name(field) : name,
                              value);
    }
    return true;
}

/* Sets `*day` to the first or the last day of the date in "NAME_from" or "NAME_to". */
static bool read_end(struct reading *r, const char *field, bool last, int32_t *day)
{
    char name[32];
    struct fc_span value, again;
    int32_t other;
    snprintf(name, sizeof name, "%s_%s", field, last ? "to" : "from");
    if (!fc_http_query(r->call, name, &value) || (value.len == 0 && r->filters->from_form))
        return true;
    if (fc_http_query_at(r->call, name, 1, &again))
        return refuse(r, name, "given once", again);
    if (!fc_days_read(value, last ? &other : day, last ? day : &other))
        return refuse(r, name, "a date such as 2026, 2026-12 or 2026-12-31", value);
    fc_search_address_add(r->filters->address, name, value);
    return true;
}

static bool read_dates(struct reading *r, enum fc_query_field field)
{
    const char *name = fc_query_field_name(field);
    int32_t low = FC_DAYS_BEFORE_ALL, high = FC_DAYS_AFTER_ALL;
    r->open = false;
    if (!read_values(r, name, field, false) || !read_end(r, name, false, &low) ||
        !read_end(r, name, true, &high)) {
        return false;
    }
    if (low > high) {
        snprintf(r->filters->fault, sizeof r->filters->fault,
                 "\"%s_from\" is later than \"%s_to\": swap the dates.", name, name);
        return false;
    }
    if (low == FC_DAYS_BEFORE_ALL && high == FC_DAYS_AFTER_ALL)
        return true;
    enum fc_err err = fc_query_clause(r->query, false);
    return added(r, err == FC_OK ? fc_query_range(r->query, field, low, high) : err, name);
}

/* "price_max=10 EUR/month", for forms, is "price=<=10EUR/month" beside any other price filter.
 * Without a unit it is per month, so that an hourly price does not pass. */
static bool read_price_max(struct reading *r)
{
    char text[80];
    struct fc_span given;
    struct fc_price_range range;
    if (!fc_http_query(r->call, "price_max", &given) || (given.len == 0 && r->filters->from_form))
        return true;
    const int len =
        snprintf(text, sizeof text, "<=%.*s%s", (int)given.len, (const char *)given.data,
                 memchr(given.data, '/', given.len) ? "" : "/month");
    char *comma = strchr(text, ',');
    if (comma && strspn(comma + 1, "0123456789") != 3) /* a decimal comma */
        *comma = '.';
    if (len < 0 || (size_t)len >= sizeof text || !fc_range_price_read(fc_span_str(text), &range))
        return refuse(r, "price_max", "an amount such as 10 EUR/month (or /hour, /year, /GB-month)",
                      given);
    fc_search_address_add(r->filters->address, "price_max", given);
    enum fc_err err = fc_query_clause(r->query, false);
    if (err == FC_OK)
        err = fc_query_term(r->query, FC_QUERY_PRICE, FC_QUERY_EQUAL, fc_span_str(text));
    return added(r, err, "price_max");
}

bool fc_search_filters_read(const struct fc_http_call *call, struct fc_query *query,
                            struct fc_search_filters *filters)
{
    struct reading r = {call, query, filters, false};
    bool good = true;
    for (unsigned i = 0; i < FC_FACETS && good; i++) {
        enum fc_query_field field = fc_facet_field((enum fc_facet)i);
        r.open = false;
        good = read_values(&r, fc_query_field_name(field), field, true) &&
               (field != FC_QUERY_LICENSE || read_values(&r, "licence", field, true));
    }
    r.open = false;
    good = good && read_values(&r, "place_name", FC_QUERY_PLACE, false);
    r.open = false;
    return good && read_price_max(&r) && read_values(&r, "bbox", FC_QUERY_BBOX, false) &&
           read_dates(&r, FC_QUERY_MODIFIED) && read_dates(&r, FC_QUERY_ISSUED) &&
           read_dates(&r, FC_QUERY_TIME);
}
