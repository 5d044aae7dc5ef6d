/* A feed's entries as lists show them to operators and governors: all except the parts that belong
 * to a dataset or a rule (store/derived/strays/strays.h). */
#ifndef FC_STORE_DERIVED_STRAYS_LISTING_H
#define FC_STORE_DERIVED_STRAYS_LISTING_H

#include "store/core/replica/replica.h"

/* Like fc_replica_entries_all, but the only parts that it passes to `each` are strays. Returns
 * FC_E_AGAIN if `each` did, or if the budget for testing parts ran out, in which case the page may
 * be empty. The next page then begins after `*last`. */
FC_MUST_USE enum fc_err fc_listing_entries(
    struct fc_replica *replica, const struct fc_hash *participant, const struct fc_hash *after,
    struct fc_hash *last, enum fc_err (*each)(void *ctx, const struct fc_entry *entry), void *ctx);

#endif
