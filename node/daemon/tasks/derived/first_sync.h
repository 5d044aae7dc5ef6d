/* A new node's first sync of a large catalogue stores and serves the entries first, and leaves the
 * search index to be built afterwards (node/daemon/tasks/derived/indexing.h). A small catalogue is
 * indexed as it arrives, and so is everything that an established node receives. */
#ifndef FC_NODE_DAEMON_TASKS_DERIVED_FIRST_SYNC_H
#define FC_NODE_DAEMON_TASKS_DERIVED_FIRST_SYNC_H

#include "net/core/core.h"
#include "net/transport/transport.h"
#include "node/state/config/log.h"

enum {
    FC_FIRST_SYNC_LARGE = 20000, /* entries; fewer are indexed in a fraction of a second */
    /* Peers announce only about a thousand feeds at a time, and many small feeds are slow to index
     * one by one. */
    FC_FIRST_SYNC_FEEDS = 500,
};

struct fc_first_sync {
    struct fc_replica *replica;
    const struct fc_core *core;
    const struct fc_transport *transport;
    const struct fc_log *log;
    bool begun;        /* peers have announced entries to the empty node */
    bool decided;      /* whether to defer the index has been decided */
    uint64_t until_us; /* indexing is put off until this time; 0 if it is not put off */
    uint64_t bytes_in; /* the total received from peers when `until_us` was set */
};

/* Call after each batch of events, with no transaction open. */
void fc_first_sync_run(struct fc_first_sync *sync, uint64_t now_us);

#endif
