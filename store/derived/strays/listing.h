/* Lists a feed's entries for operators and governors. Parts, the entries that hold pieces of a
 * large dataset or of a rule, are left out unless they are strays
 * (store/derived/strays/strays.h). */
#ifndef FC_STORE_DERIVED_STRAYS_LISTING_H
#define FC_STORE_DERIVED_STRAYS_LISTING_H

#include "store/core/replica/replica.h"

/* Calls `each` for the entries whose key hashes follow `after`, which is NULL at the start. Sets
 * `*last` to the key hash of the last entry that was dealt with.
 *
 * Returns FC_E_AGAIN if `each` did, or if the budget for testing parts ran out, which can happen
 * before any entry is listed. To continue, pass `*last` as `after`. */
enum fc_err fc_listing_entries(struct fc_replica *replica, const struct fc_hash *participant,
                               const struct fc_hash *after, struct fc_hash *last,
                               enum fc_err (*each)(void *ctx, const struct fc_entry *entry),
                               void *ctx);

#endif
