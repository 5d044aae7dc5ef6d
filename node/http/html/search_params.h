/* Parser for the search page's query string: "?q=storage&country=FR&country=DE". */
#ifndef FC_NODE_HTTP_HTML_SEARCH_PARAMS_H
#define FC_NODE_HTTP_HTML_SEARCH_PARAMS_H

#include "node/http/v1/search_filters.h"

/* Adds the text and the filters to `query`, as fc_search_filters_read does for the filters. */
bool fc_search_params_read(const struct fc_http_call *call, struct fc_query *query,
                           struct fc_search_filters *filters);

#endif
