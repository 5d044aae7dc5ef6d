/* Client calls for a participant's own restricted offers. Such an offer has two keys: the real key,
 * which its publisher chose, and the opaque key of the encrypted entry that holds it in the feed.
 * These calls take hashes of real keys. */
#ifndef FC_NODE_CONTROL_CLI_CLIENT_RESTRICTED_H
#define FC_NODE_CONTROL_CLI_CLIENT_RESTRICTED_H

#include "node/control/cli/client.h"
#include "node/control/rpc/groups/own_offer.h"

/* Calls `each` for every restricted offer, without its document. The callback may use the client. A
 * participant without groups has no such offers. Returns FC_E_DENIED if it has groups but the node
 * lacks its reading key. */
enum fc_err fc_client_own_offers(struct fc_client *client, const struct fc_hash *participant,
                                 fc_own_offer_visit *each, void *ctx);

/* Calls `each` for one offer, with its document. The callback must not use the client. Returns
 * FC_E_MISSING if there is no such offer, and FC_E_DENIED if the node lacks the reading key. */
enum fc_err fc_client_own_offer(struct fc_client *client, const struct fc_hash *participant,
                                const struct fc_hash *key_hash, fc_own_offer_visit *each,
                                void *ctx);

/* For each hash of a real key, appends to `out` the key hash that its encrypted entry has or would
 * have. Appends nothing if the participant has no groups. Returns FC_E_DENIED if the node lacks the
 * reading key. */
enum fc_err fc_client_encrypted_keys(struct fc_client *client, const struct fc_hash *participant,
                                     const struct fc_hash *key_hashes, size_t count,
                                     struct fc_buf *out);

#endif
