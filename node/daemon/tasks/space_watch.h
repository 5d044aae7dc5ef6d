/* Measures the free disk space for the core, which keeps other members' feeds out of the reserve
 * (net/session/disk_space.h), and saves the list of the feeds that wait. */
#ifndef FC_NODE_DAEMON_TASKS_SPACE_WATCH_H
#define FC_NODE_DAEMON_TASKS_SPACE_WATCH_H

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
    uint64_t next_us;
    uint64_t saved_changes;      /* of the core's list, when the file was written */
    uint64_t retry_us;           /* after it could not be written */
    size_t logged_count;         /* of the feeds that waited at the last call */
    struct fc_key_set feed_keys; /* read when the core first asks whose feeds are own */
    uint64_t feed_keys_us;
};

/* Gives the core the feeds that waited when the node stopped. */
void fc_space_watch_init(struct fc_space_watch *watch, const struct fc_service *service,
                         const struct fc_log *log);
void fc_space_watch_finish(struct fc_space_watch *watch);

/* Call before each batch. It measures once a second, and every time when space is short. */
void fc_space_watch_measure(struct fc_space_watch *watch, uint64_t now_us);

/* Call after each batch, before anything is encrypted. */
void fc_space_watch_save(struct fc_space_watch *watch, uint64_t now_us);

#endif
