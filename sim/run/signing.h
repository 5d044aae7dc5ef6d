/* Unattended signing in runs whose nodes use the signing gate, and its invariants:
 * - No honest node dates a head or a checkpoint more than FC_SKEW_MS ahead of the true time.
 * - No honest node forks a feed after a rollback.
 * - Once all faults are over, the gates open.
 *
 * excuses.h has the exceptions. */
#ifndef FC_SIM_RUN_SIGNING_H
#define FC_SIM_RUN_SIGNING_H

#include "sim/run/excuses.h"
#include "sim/scenario/scenario.h"
#include "sim/world/world.h"

struct fc_run_signing {
    struct fc_excuses *records; /* by number; NULL in a run without gates */
    uint64_t due_us;            /* when a clock that is right reaches the latest date of a head */
};

/* Whether the scenario has a fault that needs the gates. */
bool fc_signing_needs_gates(const struct fc_scenario *scenario);

/* Does nothing in a run without gates. Returns FC_E_NOMEM. */
enum fc_err fc_signing_begin(struct fc_run *run);
void fc_signing_finish(struct fc_run *run);

/* Lets each running node sign what is due, and sets the next alarm. */
void fc_signing_alarm(struct fc_run *run);

/* The world's observer `dated`; `ctx` is the run. */
void fc_signing_check_date(void *ctx, uint32_t node, enum fc_record_type type, uint64_t time_ms);

/* Runs until the gates of all nodes that count are open, and reports one that takes too long. */
void fc_signing_await_gates(struct fc_run *run);

#endif
