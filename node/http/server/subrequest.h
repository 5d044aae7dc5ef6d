/* Subrequests: a handler runs one of the server's own GET routes, as its caller and in its
 * snapshot. This lets another protocol be an adapter over /v1. */
#ifndef FC_NODE_HTTP_SERVER_SUBREQUEST_H
#define FC_NODE_HTTP_SERVER_SUBREQUEST_H

#include "node/http/server/http.h"

struct fc_http_subrequest {
    const char *path;
    struct fc_buf query; /* each parameter's name and value, unescaped and each followed by a NUL */
};

/* Adds a query parameter. Both strings are copied. */
void fc_http_subrequest_add(struct fc_http_subrequest *request, const char *name,
                            const char *value);

/* Returns the status, and replaces `body` with the uncompressed response; that of an error is a
 * problem (RFC 9457). Frees the request's query, and leaves `call` unanswered.
 *
 * The path must be that of an FC_HTTP_READER route that replies at once. The route of `call` must
 * be for readers too, and have FC_HTTP_VIEWS if that one has: its access check stands for both. */
unsigned fc_http_subrequest_run(struct fc_http_call *call, struct fc_http_subrequest *request,
                                struct fc_buf *body);

#endif
