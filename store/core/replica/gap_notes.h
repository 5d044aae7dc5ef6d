/* Remembers the gaps in the ledger (store/core/ledger/gaps.h), so that the node can report them.
 * The records that show them are never stored. */
#ifndef FC_STORE_CORE_REPLICA_GAP_NOTES_H
#define FC_STORE_CORE_REPLICA_GAP_NOTES_H

#include "store/core/ledger/gaps.h"
#include "store/core/replica/replica.h"

/* Notes the gap, if any, that this waiting record shows. Needs the write transaction, and returns
 * the store's errors. */
enum fc_err fc_gap_notes_add(struct fc_replica *replica, const struct fc_record *record);

/* Calls `each` for the gaps that are still open. Returns the store's errors. */
enum fc_err fc_gap_notes_each(struct fc_replica *replica,
                              void (*each)(void *ctx, const struct fc_ledger_gap *gap), void *ctx);

#endif
