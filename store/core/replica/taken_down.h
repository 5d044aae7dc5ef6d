/* The entries that takedowns name, found without a scan of the feeds. */
#ifndef FC_STORE_CORE_REPLICA_TAKEN_DOWN_H
#define FC_STORE_CORE_REPLICA_TAKEN_DOWN_H

#include "store/core/replica/replica.h"

/* Calls back for each withheld entry that a takedown names, of governors or of this node; once per
 * takedown. The callback may write; a return other than FC_OK stops and is returned. */
FC_MUST_USE enum fc_err fc_replica_taken_down(struct fc_replica *replica,
                                              enum fc_err (*each)(void *ctx,
                                                                  const struct fc_hash *participant,
                                                                  const struct fc_entry *entry),
                                              void *ctx);

#endif
