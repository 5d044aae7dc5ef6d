/* Assets by version. */
#ifndef FC_NODE_HTTP_XFSC_XFSC_VERSIONS_H
#define FC_NODE_HTTP_XFSC_XFSC_VERSIONS_H

#include "node/http/xfsc/xfsc.h"

/* Whether the query asks for no version, or for the current one. False: another was asked for and
 * answered, or it waits and goes on with `again`. */
bool fc_xfsc_is_current(struct fc_http_call *call, fc_http_handler *again);

#endif
