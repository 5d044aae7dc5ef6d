/* Public API for harvested sources. */
#ifndef FC_NODE_HTTP_V1_SOURCES_H
#define FC_NODE_HTTP_V1_SOURCES_H

#include "node/http/server/http.h"
#include "node/state/sources/source.h"

/* Loads the source that the path's {name} specifies; false if there is none. */
bool fc_api_source(struct fc_http_call *call, struct fc_source *source);
/* As fc_source_list. Both leave out the sources that providers added in the browser. */
FC_MUST_USE enum fc_err fc_api_sources(struct fc_http_call *call, struct fc_source **list,
                                       size_t *count);
/* In Prometheus' text format. */
void fc_api_source_metrics(const struct fc_home *home, struct fc_buf *out);

#endif
