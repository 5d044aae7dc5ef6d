/* A feed's entries as lists show them to operators and governors: all but the parts that something
 * else stands for (store/derived/strays/strays.h). */
#ifndef FC_STORE_DERIVED_STRAYS_LISTING_H
#define FC_STORE_DERIVED_STRAYS_LISTING_H

#include "store/core/replica/replica.h"

/* As fc_replica_entries_all. Every part that it passes to `each` is a stray. FC_E_AGAIN: `each`
 * returned that, or the page has used a request's budget for parts and may be empty. The next page
 * then begins after `last`. */
FC_MUST_USE enum fc_err fc_listing_entries(
    struct fc_replica *replica, const struct fc_hash *participant, const struct fc_hash *after,
    struct fc_hash *last, enum fc_err (*each)(void *ctx, const struct fc_entry *entry), void *ctx);

#endif
