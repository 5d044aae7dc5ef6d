/* What the node remembers of each condition between two looks, so that it announces one only once,
 * and only after it has lasted. HOME/conditions.json keeps this across restarts. */
#ifndef FC_NODE_STATE_CONDITIONS_HISTORY_H
#define FC_NODE_STATE_CONDITIONS_HISTORY_H

#include "node/state/conditions/conditions.h"
#include "node/state/home/home.h"

struct fc_condition_history { /* all zero: none holds */
    struct fc_condition_record {
        uint64_t since_ms; /* 0: it does not hold */
        uint64_t due;      /* the number of cases to announce; 0 until it has lasted long enough */
        uint64_t sent;     /* the number that the webhook was last told */
    } of[FC_CONDITION_COUNT];
};

/* Takes in the result of a look. A condition that began before `kept_before_ms` does not end: a
 * node that has just started may not have found it again yet. */
void fc_condition_history_update(struct fc_condition_history *history,
                                 const struct fc_conditions *conditions, uint64_t now_ms,
                                 uint64_t kept_before_ms);
/* Whether a condition has begun or ended, or has more cases, since the webhook was told. */
bool fc_condition_history_has_news(const struct fc_condition_history *history);

/* A missing or damaged file reads as all zero. */
void fc_condition_history_read(const struct fc_home *home, struct fc_condition_history *history);
/* Errors of writing files. */
FC_MUST_USE enum fc_err fc_condition_history_write(const struct fc_home *home,
                                                   const struct fc_condition_history *history);

#endif
