/* The query parameter with which a client continues a list: "after", or its alias "cursor". */
#ifndef FC_NODE_HTTP_SERVER_PAGING_H
#define FC_NODE_HTTP_SERVER_PAGING_H

#include "node/http/server/http.h"

/* Whether a route would continue at `text` without an error. */
typedef bool fc_paging_check(struct fc_span text, void *context);

/* Returns the name of the parameter to read the position from: "cursor" if the request has only
 * that one and `is_position` accepts its value, else "after". Call it once per request.
 *
 * Releases up to 0.5 ignored "cursor" on most of these routes, so it must not make a request fail.
 * One that is not used is named in the header Fedcat-Note instead. A route that never ignored it
 * passes NULL for `is_position`, and refuses an invalid value itself. */
const char *fc_paging_parameter(struct fc_http_call *call, fc_paging_check *is_position,
                                void *context);

/* The check for lists that are ordered by a hash or key of 64 hexadecimal digits. */
fc_paging_check fc_paging_is_hash;

#endif
