/* Bootstrap contacts: the nodes to give to a joining node. */
#ifndef FC_NET_CORE_BOOTSTRAP_CONTACTS_H
#define FC_NET_CORE_BOOTSTRAP_CONTACTS_H

#include "net/core/core.h"
#include "store/core/ledger/ledger.h"

/* Selects up to `max` nodes that have an endpoint, other than `self`. Recently reached nodes come
 * first, and every participant gets one node before any gets a second. If `core` is NULL, no node
 * counts as reached. The spans in `out` point into the ledger. Can fail with FC_E_NOMEM. */
enum fc_err fc_contacts(struct fc_core *core, const struct fc_ledger *ledger,
                        const struct fc_key *self, struct fc_node *out, uint32_t max,
                        uint32_t *count);

#endif
