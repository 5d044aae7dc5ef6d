/* Expiring and expired certificates of the participants whose feed keys are on this node. */
#ifndef FC_NODE_CONTROL_RPC_EXPIRING_CERTIFICATES_H
#define FC_NODE_CONTROL_RPC_EXPIRING_CERTIFICATES_H

#include "node/control/rpc/message.h"
#include "node/control/rpc/service.h"

/* Returns their number and writes the first FC_MESSAGE_ENDINGS_MAX to `out`, whose spans point into
 * the ledger. */
uint64_t fc_service_endings(const struct fc_service *service, uint64_t now_ms,
                            struct fc_message_ending out[FC_MESSAGE_ENDINGS_MAX]);

/* The public keys of all local feed keys; free the result. NULL: out of memory. */
struct fc_key *fc_service_feed_keys(const struct fc_home *home, size_t *count);

#endif
