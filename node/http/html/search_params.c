#include "node/http/html/search_params.h"

#include <string.h>

#include "node/http/server/text.h"
#include "store/base/percent.h"

static void put_field(struct fc_buf *address, const char *name, struct fc_span value)
{
    fc_buf_append(address, "&", address->len > 0);
    fc_buf_append(address, name, strlen(name));
    fc_buf_append(address, "=", 1);
    fc_percent_encode(value, address);
}

/* Reads the selected values of a facet; a hit must have one of them. */
static bool read_facet(const struct fc_http_call *call, enum fc_facet facet, struct fc_query *query,
                       struct fc_buf *address)
{
    enum fc_query_field field = fc_facet_field(facet);
    const char *name = fc_facet_name(facet);
    struct fc_span value;
    for (size_t i = 0; fc_http_query_at(call, name, i, &value); i++) {
        if (!fc_query_value(field, value, &value) || (i == 0 && fc_query_choice(query) != FC_OK) ||
            fc_query_term(query, field, fc_query_match_of(field, value), value) != FC_OK) {
            return false;
        }
        put_field(address, name, value);
    }
    return true;
}

bool fc_search_params_read(const struct fc_http_call *call, struct fc_query *query,
                           struct fc_buf *address)
{
    struct fc_span text;
    bool good = true;
    if (fc_http_query(call, "q", &text) && text.len > 0) {
        good = fc_query_parse(query, text, NULL) == FC_OK;
        put_field(address, "q", text);
    }
    for (unsigned i = 0; i < FC_FACETS && good; i++) {
        good = read_facet(call, (enum fc_facet)i, query, address);
    }
    return good;
}
