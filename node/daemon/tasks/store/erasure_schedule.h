/* Runs `fedcat erase` as a child process whenever a pass is due (node/state/erasure/erasure.h), and
 * retries failed passes with exponential backoff. */
#ifndef FC_NODE_DAEMON_TASKS_STORE_ERASURE_SCHEDULE_H
#define FC_NODE_DAEMON_TASKS_STORE_ERASURE_SCHEDULE_H

#include <sys/types.h>

#include "node/state/config/log.h"

struct fc_erasure_schedule { /* set `home` and `log`; the rest starts as zero */
    const struct fc_home *home;
    const struct fc_log *log;
    pid_t child;         /* 0: no pass is running */
    uint64_t started_ms; /* when the child was started */
    uint64_t check_us;   /* when to look again */
    uint64_t retry_us;   /* no pass starts before this */
    uint64_t backoff_ms; /* 0: the last pass was complete */
    /* Whether the warning about previous stores in the home, which a pass will delete, has been
     * logged. */
    bool announced;
};

/* Call it on every turn of the event loop; it never waits for the child. `within_ms` is the setting
 * erase_within: the time within which deleted text must be gone from the disk. */
void fc_erasure_schedule_run(struct fc_erasure_schedule *schedule, uint64_t within_ms,
                             uint64_t now_us);

/* Kills a running pass, which is safe at any point. */
void fc_erasure_schedule_finish(struct fc_erasure_schedule *schedule);

#endif
