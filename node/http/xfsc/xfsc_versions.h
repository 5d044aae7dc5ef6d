/* Access to XFSC assets by version. */
#ifndef FC_NODE_HTTP_XFSC_XFSC_VERSIONS_H
#define FC_NODE_HTTP_XFSC_XFSC_VERSIONS_H

#include "node/http/xfsc/xfsc.h"

/* Whether the query specifies no version or the current one. False: the response for another
 * version has been sent, or the request is waiting and resumes with `again`. */
bool fc_xfsc_is_current(struct fc_http_call *call, fc_http_handler *again);

#endif
