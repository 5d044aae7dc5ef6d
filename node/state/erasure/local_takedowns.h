/* A second copy of the node's local takedowns, outside the store. No peer knows them, so a node
 * whose store was replaced would otherwise serve the text again.
 *
 * HOME/takedowns has a file for each. Its name is the participant's id and the hash of the entry's
 * key, and it contains the reason. */
#ifndef FC_NODE_STATE_ERASURE_LOCAL_TAKEDOWNS_H
#define FC_NODE_STATE_ERASURE_LOCAL_TAKEDOWNS_H

#include "node/state/home/home.h"
#include "store/core/replica/local_takedowns.h"

/* Takes an entry down on this node, or lifts that, in both places. Needs the write transaction.
 * Returns file errors, and those of fc_replica_takedown_local. */
enum fc_err fc_local_takedowns_set(const struct fc_home *home, struct fc_replica *replica,
                                   const struct fc_entry_id *entry, struct fc_span reason, bool on);

/* Writes the files that are missing for the store's takedowns. Returns file and store errors. */
enum fc_err fc_local_takedowns_save(const struct fc_home *home, struct fc_replica *replica);

/* Adds the takedowns in the files to the store. Needs the write transaction. Returns file and store
 * errors. */
enum fc_err fc_local_takedowns_restore(const struct fc_home *home, struct fc_replica *replica);

#endif
