/* Parser for the search page's query string: "?q=storage&country=FR&country=DE". */
#include "node/http/html/internal.h"

#include <stdio.h>

bool fc_search_params_read(const struct fc_http_call *call, struct fc_query *query,
                           struct fc_search_filters *filters)
{
    struct fc_span text;
    struct fc_query_fault fault;
    if (fc_http_query(call, "q", &text) && text.len > 0) {
        fc_search_address_add(filters->address, "q", text);
        if (fc_query_parse(query, text, &fault) != FC_OK) {
            snprintf(filters->fault, sizeof filters->fault, "\"q\": %s.", fault.text);
            return false;
        }
    }
    return fc_search_filters_read(call, query, filters);
}
