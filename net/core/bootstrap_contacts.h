/* Bootstrap contacts: the nodes to give to a joining node. */
#ifndef FC_NET_CORE_BOOTSTRAP_CONTACTS_H
#define FC_NET_CORE_BOOTSTRAP_CONTACTS_H

#include "net/core/core.h"
#include "store/core/ledger/ledger.h"

/* Selects up to `max` dialable nodes other than `self`: recently reached ones first, and one per
 * participant before a second of any. Their spans point into the ledger. If `core` is NULL, none
 * counts as reached. Can fail with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_contacts(struct fc_core *core, const struct fc_ledger *ledger,
                                    const struct fc_key *self, struct fc_node *out, uint32_t max,
                                    uint32_t *count);

#endif
