/* Checks which attestations (labels and register rows) of this node's participants need renewal.
 * While any do, it raises FC_CONDITION_LABELS_ENDING and logs them once a day. Such a check, a
 * "survey", reads the participants' offers in slices, so as not to block the event loop. */
#ifndef FC_NODE_DAEMON_TASKS_SIGNING_LABEL_REMINDER_H
#define FC_NODE_DAEMON_TASKS_SIGNING_LABEL_REMINDER_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_label_reminder { /* all zero: due at once */
    /* when the next survey is due, and when the last result was logged */
    uint64_t next_ms, logged_ms;
    struct fc_label_survey *survey; /* NULL: none is under way */
};

/* Reads one slice of the offers, if a survey is due or under way. */
void fc_label_reminder_run(struct fc_label_reminder *reminder, const struct fc_service *service,
                           const struct fc_log *log, uint64_t now_ms);
void fc_label_reminder_finish(struct fc_label_reminder *reminder);

#endif
