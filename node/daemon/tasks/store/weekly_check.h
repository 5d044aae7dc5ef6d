/* The schedule and the progress of the background check of the store, which reads all feeds at
 * 1 MB/s (store/maintenance/slow_check.h). Both are kept in HOME/store-check.json, so that a check
 * resumes after a restart. */
#ifndef FC_NODE_DAEMON_TASKS_STORE_WEEKLY_CHECK_H
#define FC_NODE_DAEMON_TASKS_STORE_WEEKLY_CHECK_H

#include "node/state/home/home.h"
#include "store/core/replica/damage.h"
#include "store/core/replica/reader.h"

enum fc_weekly_stage {
    FC_WEEKLY_IDLE,
    FC_WEEKLY_FEEDS,
    FC_WEEKLY_REST, /* the records, the pages and the index, which need one long read */
};

struct fc_weekly_check {
    const struct fc_home *home;
    enum fc_weekly_stage stage;
    uint64_t started_ms;         /* of the last check; 0: there was none */
    uint64_t known_since_ms;     /* when this schedule was made */
    struct fc_entry_id position; /* in FC_WEEKLY_FEEDS */
    uint64_t next_us, save_us;   /* when the next batch may run, and the next save is due */
    bool is_unsaved;
};

void fc_weekly_check_init(struct fc_weekly_check *check, const struct fc_home *home);
void fc_weekly_check_finish(struct fc_weekly_check *check); /* saves the progress */

/* Starts a check if one is due, and saves the progress from time to time. `every_ms` is the time
 * between the starts of two checks. */
void fc_weekly_check_schedule(struct fc_weekly_check *check, uint64_t every_ms, uint64_t now_us);

/* Checks the next few entries, and sets `next_us`. It blocks, and may run on another thread if
 * nothing else uses `check` meanwhile. */
void fc_weekly_check_read_batch(struct fc_weekly_check *check, struct fc_reader *reader);

/* Call this when the stage FC_WEEKLY_REST is done. */
void fc_weekly_check_end(struct fc_weekly_check *check);

#endif
