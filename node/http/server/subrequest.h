/* Subrequests: a handler runs one of the server's own GET routes internally, and gets its response.
 * The subrequest has the same caller and the same snapshot of the replica as the outer request.
 * This lets another protocol be implemented on top of the /v1 API. */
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

/* Runs the subrequest and returns its HTTP status. `body` is replaced with the uncompressed
 * response, which for an error is a problem document (RFC 9457). Frees the request's query, and
 * leaves `call` unanswered.
 *
 * The target route must reply without waiting. It gets no access check of its own, so both it and
 * the route of `call` must be FC_HTTP_READER routes. If the target has FC_HTTP_VIEWS, the route of
 * `call` must have that flag too. */
unsigned fc_http_subrequest_run(struct fc_http_call *call, struct fc_http_subrequest *request,
                                struct fc_buf *body);

#endif
