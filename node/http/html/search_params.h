/* Parser for the search page's query string: "?q=storage&country=FR&country=DE". */
#ifndef FC_NODE_HTTP_HTML_SEARCH_PARAMS_H
#define FC_NODE_HTTP_HTML_SEARCH_PARAMS_H

#include "node/http/server/http.h"
#include "store/search/run/query.h"

/* Adds the text and the selected facet values to `query`, and appends them to `address`,
 * percent-encoded and in a fixed order, so that equal searches have equal URLs. False: a value is
 * invalid, or the search is too complex. */
bool fc_search_params_read(const struct fc_http_call *call, struct fc_query *query,
                           struct fc_buf *address);

#endif
