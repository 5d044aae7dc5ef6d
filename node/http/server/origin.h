/* Which web pages may call the server: checks of the Origin header (RFC 6454). */
#ifndef FC_NODE_HTTP_SERVER_ORIGIN_H
#define FC_NODE_HTTP_SERVER_ORIGIN_H

#include "node/http/server/http.h"

/* Whether http.cors lists this origin explicitly; "*" does not count. */
bool fc_http_origin_is_listed(const struct fc_http_call *call, const char *origin);

/* Whether the request has no Origin header, or comes from a trusted page: one that http.cors lists,
 * one on the browser's own machine, or one of this server. It is not enough that Origin matches
 * Host, because it also does in a DNS rebinding attack. */
bool fc_http_origin_is_trusted(const struct fc_http_call *call);

#endif
