/* A node keeps a reserve of disk space that other members' feeds must not use. A feed that does not
 * fit waits until there is space (net/session/disk_space.h). The core enforces that. This module
 * measures the free space for it, posts its list of waiting feeds on the board, and saves that in
 * a file. */
#ifndef FC_NODE_DAEMON_TASKS_STORE_SPACE_WATCH_H
#define FC_NODE_DAEMON_TASKS_STORE_SPACE_WATCH_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"
#include "node/state/home/key_problems.h"
#include "node/state/home/key_set.h"

enum { FC_DISK_RESERVE_BYTES_MAX = 64 * 1024 * 1024 };

/* The disk space to keep in reserve: FC_DISK_RESERVE_BYTES_MAX, or a third of the disk if that is
 * less. */
uint64_t fc_space_watch_reserve_bytes(uint64_t disk_bytes);

struct fc_space_watch {
    const struct fc_service *service;
    const struct fc_log *log;
    uint64_t next_us;        /* when the next measurement is due */
    uint64_t posted_changes; /* the list's change counter when it was posted */
    uint64_t saved_changes;  /* and when the file was written */
    uint64_t retry_us;       /* when to try again after a failed write */
    size_t logged_count;     /* the number of waiting feeds at the last call */
    /* A cache of the feed keys in this home, by which the core tells this node's own feeds from
     * others'. */
    struct fc_key_set feed_keys;
    uint64_t feed_keys_us; /* when those keys were read */
};

/* Gives the core the feeds that waited when the node stopped. */
void fc_space_watch_init(struct fc_space_watch *watch, const struct fc_service *service,
                         const struct fc_log *log);
void fc_space_watch_finish(struct fc_space_watch *watch);

/* Call it before the loop handles a batch of events. It measures once a second, and at every call
 * when space is short. */
void fc_space_watch_measure(struct fc_space_watch *watch, uint64_t now_us);

/* Posts and saves the list of waiting feeds if it has changed, and logs when waiting begins or
 * ends. Call it after each batch of events, before any restricted offer is encrypted. */
void fc_space_watch_save(struct fc_space_watch *watch, uint64_t now_us);

#endif
