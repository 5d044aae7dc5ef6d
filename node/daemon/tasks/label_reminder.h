/* Logs once a day which labels and register rows of the local participants need renewal, and
 * keeps that condition up to date. */
#ifndef FC_NODE_DAEMON_TASKS_LABEL_REMINDER_H
#define FC_NODE_DAEMON_TASKS_LABEL_REMINDER_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_label_reminder { /* all zero: due at once */
    uint64_t next_ms, logged_ms;
    struct fc_label_survey *survey; /* NULL: none is under way */
};

/* Reads one slice of the offers, if a survey is due or under way. */
void fc_label_reminder_run(struct fc_label_reminder *reminder, const struct fc_service *service,
                           const struct fc_log *log, uint64_t now_ms);
void fc_label_reminder_finish(struct fc_label_reminder *reminder);

#endif
