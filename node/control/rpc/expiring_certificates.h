/* Expiring and expired certificates of the participants whose feed keys are on this node. */
#ifndef FC_NODE_CONTROL_RPC_EXPIRING_CERTIFICATES_H
#define FC_NODE_CONTROL_RPC_EXPIRING_CERTIFICATES_H

#include "node/control/rpc/message.h"
#include "node/control/rpc/node_status.h"
#include "node/control/rpc/service.h"

/* Returns the number of such certificates, and writes the first FC_STATUS_ENDINGS_MAX to `out`,
 * whose spans point into the ledger. */
uint64_t fc_service_endings(const struct fc_service *service, uint64_t now_ms,
                            struct fc_status_ending out[FC_STATUS_ENDINGS_MAX]);

/* Returns the public keys of all feed keys in the home, or NULL if memory runs out. The caller
 * frees the array. */
struct fc_key *fc_service_feed_keys(const struct fc_home *home, size_t *count);

#endif
