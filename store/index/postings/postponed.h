/* Indexing a small delta's entries at the commit, so that the delta can be sent to peers first. */
#ifndef FC_STORE_INDEX_POSTINGS_POSTPONED_H
#define FC_STORE_INDEX_POSTINGS_POSTPONED_H

#include "store/core/replica/replica.h"

/* Postpones indexing until the open write transaction commits. Until then, searches within the
 * transaction do not find the entries that it adds. */
void fc_replica_postpone_indexing(struct fc_replica *replica);

#endif
