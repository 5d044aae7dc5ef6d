/* Pinned charters (docs/reference/protocol.md, section 11.2).
 *
 * The "chain" is the sequence of charters that this node has accepted. Two charters with the same
 * predecessor are "rivals". The chain stops before them, which halts governance. A "pin" is this
 * node's choice of a charter, and excludes that charter's rivals and their successors. */
#ifndef FC_STORE_CORE_LEDGER_PINS_H
#define FC_STORE_CORE_LEDGER_PINS_H

#include "store/core/ledger/ledger.h"

bool fc_ledger_is_pinned(const struct fc_ledger *ledger, const struct fc_hash *charter);

/* Returns the version up to which every charter of the chain is pinned. The first charter needs no
 * pin, so the result is 0 only if that one is missing. */
uint64_t fc_ledger_settled_version(const struct fc_ledger *ledger);

/* Whether the next charter is pinned, but cannot join the chain because its carry list has not
 * arrived. That list is a separate record, which names the earlier decisions that stay in force. */
bool fc_ledger_lacks_pinned_list(const struct fc_ledger *ledger);

/* How many rivals of a held charter are known, as records or from evidence. If there are any,
 * `*rival` is the hash of one. */
uint32_t fc_ledger_rival_count(const struct fc_ledger *ledger, const struct fc_held *charter,
                               struct fc_hash *rival);

/* Returns the charter's version if it is in the chain, or else that of its nearest ancestor in the
 * chain. Returns 0 for an unknown charter. */
uint64_t fc_ledger_chain_version(const struct fc_ledger *ledger, const struct fc_hash *charter);
bool fc_ledger_is_in_chain(const struct fc_ledger *ledger, const struct fc_hash *charter);

#endif
