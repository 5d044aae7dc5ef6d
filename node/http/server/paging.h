/* The query parameter with which a client continues a list: "after", or its alias "cursor". */
#ifndef FC_NODE_HTTP_SERVER_PAGING_H
#define FC_NODE_HTTP_SERVER_PAGING_H

#include "node/http/server/http.h"

/* Returns the name of the parameter to read the position from: "cursor" if the request has only
 * that one, else "after". Call it once per request. */
const char *fc_paging_parameter(struct fc_http_call *call);

#endif
