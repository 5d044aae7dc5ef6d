/* Watches this node's clock. Other nodes hold back a head that is dated in the future, and the rest
 * of its feed, until that time comes. So signing is suspended while the clock seems to be ahead of
 * the times that peers have signed (net/core/clock_skew.h). This module logs that, and any feeds
 * that are already being held back. */
#ifndef FC_NODE_DAEMON_TASKS_TIMEKEEPING_H
#define FC_NODE_DAEMON_TASKS_TIMEKEEPING_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_timekeeping {
    struct fc_service *service; /* this module updates its clock state */
    const struct fc_log *log;
    uint64_t checkpoint_ms; /* this node's checkpoint interval, assumed for peers too */
    /* `next_us` is when the clock is next checked, and `held_next_us` when the feeds are.
     * `held_until_ms` is the time until which feeds were found to be held back at the last
     * check. */
    uint64_t next_us, held_next_us, held_until_ms;
    uint64_t last_wall_ms; /* the wall clock at the last call, to notice when it is set back */
    bool none_held;        /* no feed was dated ahead, and the clock has not gone back since */
};

/* Call in every turn of the loop. It works once a second, or after `next_us` was set to 0. */
void fc_timekeeping_run(struct fc_timekeeping *watch, uint64_t now_us);

enum { FC_TIMEKEEPING_TEXT_BYTES = 256 };

/* Returns FC_OK if heads may be signed now, FC_E_AGAIN if they may be shortly, and otherwise
 * FC_E_FUTURE. `text` receives the reason for a refusal. */
FC_MUST_USE enum fc_err fc_timekeeping_check_signing(const struct fc_service *service,
                                                     uint64_t now_us,
                                                     char text[FC_TIMEKEEPING_TEXT_BYTES]);

/* Whether a checkpoint may be signed. After a whole federation was idle, every node sees only old
 * signatures and doubts its clock. New checkpoints resolve that, so they are allowed sooner than
 * heads. */
bool fc_timekeeping_may_witness(const struct fc_service *service, uint64_t now_us);

#endif
