/* What the node remembers of each condition between checks, so that it announces a condition only
 * once, and only after it has lasted for a while. HOME/conditions.json keeps this across
 * restarts. */
#ifndef FC_NODE_STATE_CONDITIONS_HISTORY_H
#define FC_NODE_STATE_CONDITIONS_HISTORY_H

#include "node/state/conditions/conditions.h"
#include "node/state/home/home.h"

/* A zeroed struct means that no condition is active. */
struct fc_condition_history {
    struct fc_condition_record {
        uint64_t since_ms; /* when the condition began, or 0 if it is not active */
        /* The number of cases, such as failing sources, to announce. It is 0 until the condition
         * has lasted long enough, and then the highest count seen. */
        uint64_t due_count;
        uint64_t sent_count; /* the number of cases last sent to the webhook */
    } records[FC_CONDITION_COUNT];
};

/* Records the result of a check. A condition without cases normally ends. But one that began before
 * `kept_before_ms` stays active, because a node that has just started may not have detected it
 * again yet. Pass 0 to keep none. */
void fc_condition_history_update(struct fc_condition_history *history,
                                 const struct fc_conditions *conditions, uint64_t now_ms,
                                 uint64_t kept_before_ms);

/* Whether a condition has begun or ended, or a critical one has more cases, since the webhook was
 * last called. */
bool fc_condition_history_has_unsent(const struct fc_condition_history *history);

/* A missing or damaged file reads as all zero. */
void fc_condition_history_read(const struct fc_home *home, struct fc_condition_history *history);

/* Returns the errors of fc_state_file_save. */
enum fc_err fc_condition_history_write(const struct fc_home *home,
                                       const struct fc_condition_history *history);

#endif
