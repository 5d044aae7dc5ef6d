/* Restore gate: refuses requests for entries while a restored node has not caught up. */
#ifndef FC_NODE_HTTP_SERVER_RESTORE_GATE_H
#define FC_NODE_HTTP_SERVER_RESTORE_GATE_H

#include "node/http/server/http.h"

/* Responds with 503 and returns true if the call's route must wait. */
bool fc_http_restore_gate(struct fc_http_call *call);

#endif
