/* What the daemon does about clocks: it signs nothing while its own is in doubt (net/core/clock.h),
 * and says so, and what others hold back. */
#ifndef FC_NODE_DAEMON_TASKS_TIMEKEEPING_H
#define FC_NODE_DAEMON_TASKS_TIMEKEEPING_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_timekeeping {
    struct fc_service *service; /* its clock is kept */
    const struct fc_log *log;
    uint64_t checkpoint_ms; /* between two of this node: others are taken to do likewise */
    uint64_t next_us, held_next_us, held_until_ms;
};
/* Once a second, or when `next_us` was set to 0. */
void fc_timekeeping_run(struct fc_timekeeping *keeping, uint64_t now_us);

enum { FC_TIMEKEEPING_TEXT_BYTES = 256 };
/* Whether heads may be signed now: FC_OK; FC_E_AGAIN: in a moment; FC_E_FUTURE. `text` says why
 * not. */
FC_MUST_USE enum fc_err fc_timekeeping_allows(const struct fc_service *service, uint64_t now_us,
                                              char text[FC_TIMEKEEPING_TEXT_BYTES]);
/* Checkpoints are what ends the doubt where a whole federation stood still, so they wait for less
 * long. */
bool fc_timekeeping_may_witness(const struct fc_service *service, uint64_t now_us);

#endif
