/* Indexing a small delta's entries at the commit, so that the delta can be sent to peers first. */
#ifndef FC_STORE_INDEX_POSTINGS_POSTPONED_H
#define FC_STORE_INDEX_POSTINGS_POSTPONED_H

#include "store/core/replica/replica.h"

/* Holds for the open write transaction. A search within it does not find the entries that it puts;
 * one after the commit does. */
void fc_replica_postpone_indexing(struct fc_replica *replica);

#endif
