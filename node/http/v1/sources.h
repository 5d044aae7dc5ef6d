/* Sources, as others see them. */
#ifndef FC_NODE_HTTP_V1_SOURCES_H
#define FC_NODE_HTTP_V1_SOURCES_H

#include "node/http/server/http.h"
#include "node/state/sources/source.h"

/* The source that a path names as {name}; false: there is none. */
bool fc_api_source(struct fc_http_call *call, struct fc_source *source);
/* In Prometheus' text format. */
void fc_api_source_metrics(const struct fc_home *home, struct fc_buf *out);

#endif
