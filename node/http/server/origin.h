/* Which web pages may call the server: checks of the Origin header (RFC 6454). */
#ifndef FC_NODE_HTTP_SERVER_ORIGIN_H
#define FC_NODE_HTTP_SERVER_ORIGIN_H

#include "node/http/server/http.h"

/* Whether http.cors lists this origin explicitly; "*" does not count. */
bool fc_http_origin_is_listed(const struct fc_http_call *call, const char *origin);

/* Whether the request has no origin, or that of a listed page, of a page on the browser's own
 * machine, or of this server. The check also resists DNS rebinding, where Origin and Host agree. */
bool fc_http_origin_is_trusted(const struct fc_http_call *call);

#endif
