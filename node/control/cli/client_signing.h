/* Asks a node about its signing gate (net/core/signing_gate.h), which decides whether the node may
 * sign by itself. */
#ifndef FC_NODE_CONTROL_CLI_CLIENT_SIGNING_H
#define FC_NODE_CONTROL_CLI_CLIENT_SIGNING_H

#include "node/control/cli/client.h"
#include "node/control/rpc/signing.h"

/* With `confirms`, the operator's confirmation opens the gate first. */
enum fc_err fc_client_signing(struct fc_client *client, bool confirms,
                              struct fc_signing_report *out);

#endif
