/* Asks a node for a list of trusted issuers (store/derived/offers/issuers.h). */
#ifndef FC_NODE_CONTROL_CLI_ISSUERS_CLIENT_H
#define FC_NODE_CONTROL_CLI_ISSUERS_CLIENT_H

#include "node/control/cli/client.h"
#include "store/derived/offers/issuers.h"

/* Both set the fault unless the list is ready; its state tells why it is not. Errors are those of
 * the call, and FC_E_NOMEM. Finish `out` in any case. */

/* The section whose manifest has this hash, in force or not. */
FC_MUST_USE enum fc_err fc_client_issuers(struct fc_client *client, const struct fc_hash *manifest,
                                          struct fc_issuers *out, struct fc_error *fault);
/* What fc_issuers_in_force gives on the node. A node of an earlier release refuses. */
FC_MUST_USE enum fc_err fc_client_counting_issuers(struct fc_client *client, struct fc_issuers *out,
                                                   struct fc_error *fault);
/* The same, also from such a node unless the charter is disputed. `ledger` has its records. */
FC_MUST_USE enum fc_err fc_client_issuers_in_force(struct fc_client *client,
                                                   const struct fc_ledger *ledger,
                                                   struct fc_issuers *out, struct fc_error *fault);

#endif
