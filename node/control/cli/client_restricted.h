/* Client calls for a participant's own restricted offers, by their real keys. */
#ifndef FC_NODE_CONTROL_CLI_CLIENT_RESTRICTED_H
#define FC_NODE_CONTROL_CLI_CLIENT_RESTRICTED_H

#include "node/control/cli/client.h"
#include "node/control/rpc/groups/own_offer.h"

/* Calls back for each offer, without its document. `each` may make calls. A participant without
 * groups has none. FC_E_DENIED: it has groups, and the node lacks its reading key. */
FC_MUST_USE enum fc_err fc_client_own_offers(struct fc_client *client,
                                             const struct fc_hash *participant,
                                             fc_own_offer_visit *each, void *ctx);
/* Calls back for one offer, with its document. `each` makes no calls. FC_E_MISSING, FC_E_DENIED. */
FC_MUST_USE enum fc_err fc_client_own_offer(struct fc_client *client,
                                            const struct fc_hash *participant,
                                            const struct fc_hash *key_hash,
                                            fc_own_offer_visit *each, void *ctx);
/* Appends to `out` the H(key) that the encrypted entry of each H(real key) has or would have;
 * nothing if the participant has no groups. FC_E_DENIED. */
FC_MUST_USE enum fc_err fc_client_encrypted_keys(struct fc_client *client,
                                                 const struct fc_hash *participant,
                                                 const struct fc_hash *key_hashes, size_t count,
                                                 struct fc_buf *out);

#endif
