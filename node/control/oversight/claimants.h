/* Output about a node key that several members claim as theirs. */
#ifndef FC_NODE_CONTROL_OVERSIGHT_CLAIMANTS_H
#define FC_NODE_CONTROL_OVERSIGHT_CLAIMANTS_H

#include "store/core/ledger/ledger.h"
#include "store/util/json/json.h"

/* Prints the indented line "claimed by both X and Y" if the node has several claims. */
void fc_claimants_print(const struct fc_ledger *ledger, const struct fc_node *node);

/* Adds the member "claimed_by" to an open object: the ids of the claimants if there are several,
 * otherwise an empty array. */
void fc_claimants_json(struct fc_json *json, const struct fc_ledger *ledger,
                       const struct fc_node *node);

/* Appends "claimed by both X and Y". Of many claimants, only the first few are named. */
void fc_claimants_append(const struct fc_ledger *ledger, const struct fc_node *node,
                         struct fc_buf *out);

#endif
