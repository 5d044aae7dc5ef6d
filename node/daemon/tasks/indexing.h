/* Background rebuild of the search index: one batch per event loop iteration, small enough not to
 * delay other requests noticeably. */
#ifndef FC_NODE_DAEMON_TASKS_INDEXING_H
#define FC_NODE_DAEMON_TASKS_INDEXING_H

#include "node/state/config/log.h"
#include "store/core/replica/replica.h"

struct fc_indexing {
    struct fc_replica *replica;
    const struct fc_log *log;
    /* The arrival count that was last seen, and when it changed. */
    uint64_t arrivals, arrival_us;
    uint64_t logged_us; /* when progress was last logged; 0: no rebuild */
    uint64_t next_us;   /* earliest time of the next batch */
    bool searches_wait; /* searches are waiting for the rebuild */
};

/* When the next batch is due; UINT64_MAX: there is nothing to do. */
uint64_t fc_indexing_due_us(const struct fc_indexing *indexing);

/* Runs a batch if one is due, in its own transaction. A failure affects only the index. It pauses
 * while `long_reader` is set, because a read of the whole store pins every changed page. */
FC_MUST_USE enum fc_err fc_indexing_run(struct fc_indexing *indexing, uint64_t now_us,
                                        bool long_reader);

#endif
