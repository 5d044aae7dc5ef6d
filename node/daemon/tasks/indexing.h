/* Making the search index again while the node goes on: a part at each turn of the loop, small
 * enough that nobody who asks for something else notices. */
#ifndef FC_NODE_DAEMON_TASKS_INDEXING_H
#define FC_NODE_DAEMON_TASKS_INDEXING_H

#include "node/state/config/log.h"
#include "store/replica/replica.h"

struct fc_indexing {
    struct fc_replica *replica;
    const struct fc_log *log;
    uint32_t entries;           /* of the next part; 0: not known yet */
    uint64_t arrivals, news_us; /* what has come, and when that was seen */
    uint64_t told_us;           /* when the log said how far it is; 0: none is being made */
    uint64_t next_us;           /* not before */
    bool failed;
    bool waited; /* searches do, for the one that is being made */
};
/* When the next part is due; UINT64_MAX: there is nothing to do. */
uint64_t fc_indexing_due_us(const struct fc_indexing *indexing);
/* Does what is due, in a transaction of its own. A failure is the index's alone: the log says it,
 * and it is tried again. `waits`: somebody reads the whole store, for whom all pages that change
 * are kept; so it does not go on now. */
void fc_indexing_run(struct fc_indexing *indexing, uint64_t now_us, bool waits);

#endif
