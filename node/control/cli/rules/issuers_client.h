/* Asks a node for a list of trusted issuers (store/derived/offers/issuers/issuers.h).
 *
 * These functions fail only if the call fails or memory runs out. A list that is absent,
 * unavailable or malformed is not a failure: `out->state` says which it is, and `error` gets a
 * message. The caller finishes `out` in any case. */
#ifndef FC_NODE_CONTROL_CLI_RULES_ISSUERS_CLIENT_H
#define FC_NODE_CONTROL_CLI_RULES_ISSUERS_CLIENT_H

#include "node/control/cli/client.h"
#include "store/derived/offers/issuers/issuers.h"

/* Fetches one version of the list, whether or not it is in force. A version is identified by the
 * hash of its manifest, which lists the pieces that its data is stored in. */
enum fc_err fc_client_issuers(struct fc_client *client, const struct fc_hash *manifest,
                              struct fc_issuers *out, struct fc_error *error);

/* Fetches the issuers whose attestations the node accepts now (fc_issuers_in_force). Normally these
 * are the list in force. While two rival charters are in dispute, they are only the keys and
 * schemes that every later version of the list also grants. */
enum fc_err fc_client_counting_issuers(struct fc_client *client, struct fc_issuers *out,
                                       struct fc_error *error);

/* Fetches the list in force. `ledger` holds the node's records. */
enum fc_err fc_client_issuers_in_force(struct fc_client *client, const struct fc_ledger *ledger,
                                       struct fc_issuers *out, struct fc_error *error);

#endif
