/* What a node signs by itself, with feed keys that lie open in its home: its own descriptor when
 * its endpoints changed, heartbeats of feeds that have been silent, and checkpoints. */
#ifndef FC_NODE_DAEMON_TASKS_UPKEEP_H
#define FC_NODE_DAEMON_TASKS_UPKEEP_H

#include "node/daemon/tasks/signing/clone_watch.h"
#include "node/daemon/tasks/signing/group_refresh.h"
#include "node/daemon/tasks/signing/heartbeat.h"
#include "node/daemon/tasks/signing/identity_watch.h"
#include "node/daemon/tasks/signing/label_reminder.h"
#include "node/daemon/tasks/signing/rules_republish.h"
#include "node/state/config/config.h"
#include "node/state/config/log.h"

struct fc_upkeep {
    struct fc_service *service;
    const struct fc_config *config;
    const struct fc_log *log;
    struct fc_heartbeats beating;
    struct fc_rules_carrier rules;
    struct fc_group_keeper groups;
    struct fc_label_reminder labels;
    struct fc_identity_watch identities;
    struct fc_clone_watch clones;
    uint64_t start_ms, next_ms, descriptor_next_ms;
    /* The last descriptor that was signed here, when, and how long another one may then stand. */
    struct fc_hash descriptor;
    uint64_t descriptor_us, descriptor_pause_us;
    bool was_allowed;           /* to sign, at the last run; a gate that opens is used at once */
    uint64_t checkpoint_due_ms; /* 0: to be worked out */
    uint64_t ending_next_ms;    /* when certificates that end are told again */
    /* Groups and rules are checked by a scan of all feeds, whenever `changes` has grown. */
    uint64_t changes, changed_ms;
    uint64_t counted, inspected; /* the last arrival that `changes` covers, and that was read */
    struct fc_ledger_id seen;
};
void fc_upkeep_init(struct fc_upkeep *upkeep, struct fc_service *service,
                    const struct fc_config *config, const struct fc_log *log, uint64_t now_ms);
void fc_upkeep_finish(struct fc_upkeep *upkeep); /* all zero is fine */
/* Does what is due and what the signing gate allows, each in a transaction of its own;
 * service->changed is set by what was taken in. Store errors. */
enum fc_err fc_upkeep_run(struct fc_upkeep *upkeep, uint64_t now_ms);

#endif
