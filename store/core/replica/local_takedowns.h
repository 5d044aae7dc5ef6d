/* Reading the takedowns that fc_replica_takedown_local has stored. */
#ifndef FC_STORE_CORE_REPLICA_LOCAL_TAKEDOWNS_H
#define FC_STORE_CORE_REPLICA_LOCAL_TAKEDOWNS_H

#include "store/core/replica/damage.h"
#include "store/core/replica/replica.h"

/* Visits each with its reason, until `visit` fails. Returns that error, or the store's. */
enum fc_err fc_replica_local_takedowns_each(struct fc_replica *replica,
                                            enum fc_err (*visit)(const void *ctx,
                                                                 const struct fc_entry_id *entry,
                                                                 struct fc_span reason),
                                            const void *ctx);

/* Needs the write transaction. */
bool fc_replica_has_local_takedown(struct fc_replica *replica, const struct fc_entry_id *entry);

#endif
