/* Helpers for the routes that show the catalogues that this node harvests. Sources that a provider
 * added in the browser are not shown on these routes. */
#ifndef FC_NODE_HTTP_V1_SOURCES_H
#define FC_NODE_HTTP_V1_SOURCES_H

#include "node/http/server/http.h"
#include "node/state/sources/source.h"

/* Loads the source that the path's {name} specifies. Returns false, without sending a response, if
 * there is none or a provider added it in the browser. */
bool fc_api_source_find(struct fc_http_call *call, struct fc_source *source);

/* Like fc_source_list, but leaves out the sources that providers added in the browser. The caller
 * frees `*list`. */
enum fc_err fc_api_source_list(struct fc_http_call *call, struct fc_source **list, size_t *count);

/* Appends the metrics of all sources, in Prometheus' text format. */
void fc_api_source_metrics(const struct fc_home *home, struct fc_buf *out);

#endif
