/* What an address of the search asks for: "?q=storage&country=FR&country=DE". */
#ifndef FC_NODE_HTTP_HTML_SEARCH_PARAMS_H
#define FC_NODE_HTTP_HTML_SEARCH_PARAMS_H

#include "node/http/server/http.h"
#include "store/search/run/query.h"

/* Adds the text and the chosen values of facets to `query`, and appends them to `address` in one
 * order, percent-encoded, so that equal searches have equal addresses. False: there is no such
 * value, or it asks for too much. */
bool fc_search_params_read(const struct fc_http_call *call, struct fc_query *query,
                           struct fc_buf *address);

#endif
