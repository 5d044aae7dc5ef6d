/* Churn: nodes that keep crashing and returning, either at a rate, or each alternating between a
 * session and a downtime of random length (Yao et al., "Modeling Heterogeneous User Churn and Local
 * Resilience of Unstructured P2P Networks", ICNP 2006). */
#include "sim/run/churn.h"

#include <stdlib.h>

#include "sim/network/distributions.h"
#include "sim/run/priv.h"
#include "store/util/list.h"

static constexpr uint64_t LONGEST_US = UINT64_C(1)
                                       << 56; /* outlasts any run, and cannot overflow the clock */

/* Draws a variate with mean 1. */
static double draw_variate(struct fc_rng *rng, enum fc_length_distribution kind, double shape)
{
    switch (kind) {
    case FC_LENGTH_EXPONENTIAL:
        return fc_sample_exponential(rng);
    case FC_LENGTH_WEIBULL:
        return fc_sample_weibull(rng, shape);
    case FC_LENGTH_PARETO:
        return fc_sample_pareto(rng, shape);
    case FC_LENGTH_LOMAX: /* Pareto, shifted to begin at 0 */
        return shape * fc_sample_pareto(rng, shape) - (shape - 1);
    }
    return 1;
}

uint64_t fc_churn_draw_us(struct fc_rng *rng, const struct fc_length_spec *spec, uint64_t mean_us)
{
    double variate = draw_variate(rng, spec->distribution, spec->shape_milli / 1000.0);
    uint64_t length_us = fc_sample_scale(variate, mean_us, LONGEST_US);
    return length_us > 0 ? length_us : 1;
}

/* -- at a rate -------------------------------------------------------------------------------- */

/* Draws a downtime of at least 1 us. fc_run_wait_us draws an exponential time with the given
 * mean. */
static uint64_t downtime_us(struct fc_run *run, const struct fc_fault_spec *spec)
{
    if (spec->down.distribution == FC_LENGTH_EXPONENTIAL)
        return fc_run_wait_us(run, spec->down_us) + 1;
    return fc_churn_draw_us(&run->rng, &spec->down, spec->down_us);
}

/* Crashes nodes as a Poisson process. The call with FC_PHASE_BEGIN only schedules the first crash.
 * Each call with FC_PHASE_NEXT crashes one of the fault's nodes, and schedules the next such call
 * with fc_fault_go_on. */
static void churn_at_rate(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    const struct fc_fault_spec *spec = &fault->spec;
    uint64_t now_us = fc_run_now_us(run);
    /* The total number of crashes per hour, in millionths. `per_hour` is the rate for one node. */
    uint64_t per_hour_ppm = (uint64_t)fault->count * spec->per_hour;
    if (fault->ended || per_hour_ppm == 0 || now_us > run->scenario->run_us)
        return;
    if (phase == FC_PHASE_NEXT) {
        uint32_t node = fault->nodes[fc_rng_below(&run->rng, fault->count)];
        /* Skip a node that is down already. `faulty` counts the faults that keep it down. */
        if (run->faulty[node] == 0 && fc_fleet_is_up(&run->fleet, node)) {
            fc_run_take_down(run, node);
            fc_run_alarm(run, now_us + downtime_us(run, spec), FC_ACTION_RETURN, node);
        }
    }
    /* The mean time between crashes: an hour in microseconds, divided by the rate. */
    double mean_us = 3600e6 * 1e6 / (double)per_hour_ppm;
    fc_fault_go_on(run, fault, now_us + 1 + fc_run_wait_us(run, (uint64_t)mean_us));
}

/* -- in sessions ------------------------------------------------------------------------------ */

/* Schedules the end of a churner's current session or downtime, which calls fc_churn_alarm. */
static void schedule_transition(struct fc_run *run, uint32_t index)
{
    struct fc_churner *churner = &run->churners[index];
    const struct fc_fault_spec *spec = &run->faults[churner->fault]->spec;
    uint64_t at_us = fc_run_now_us(run);
    if (churner->down)
        at_us += fc_churn_draw_us(&churner->rng, &spec->down, spec->down_us);
    else
        at_us += fc_churn_draw_us(&churner->rng, &spec->session, spec->session_us);
    if (at_us <= run->scenario->run_us)
        fc_run_alarm(run, at_us, FC_ACTION_SESSION, index);
}

static void begin_sessions(struct fc_run *run, const struct fc_active_fault *fault)
{
    for (uint32_t i = 0; i < fault->count; i++) {
        if (!fc_list_room(run->churners, run->churner_count, run->churner_cap))
            abort(); /* as in the network, whose events need more memory than this */
        struct fc_churner *churner = &run->churners[run->churner_count];
        /* The seed depends only on the run's seed, the fault and the node. */
        uint8_t seed[32];
        uint64_t key = (uint64_t)fault->index << 32 | fault->nodes[i];
        for (size_t word = 0; word < 4; word++)
            fc_put_be64(seed + 8 * word,
                        fc_sample_keyed(run->scenario->seed, 4 * key + word, 0, UINT64_MAX));
        *churner = (struct fc_churner){.fault = fault->index, .node = fault->nodes[i]};
        fc_rng_init(&churner->rng, seed);
        schedule_transition(run, run->churner_count++);
    }
}

static void end_sessions(struct fc_run *run, const struct fc_active_fault *fault)
{
    for (uint32_t i = 0; i < run->churner_count; i++)
        if (run->churners[i].fault == fault->index && run->churners[i].down)
            fc_run_bring_back(run, run->churners[i].node);
}

void fc_churn_alarm(struct fc_run *run, uint32_t index)
{
    struct fc_churner *churner = &run->churners[index];
    if (run->faults[churner->fault]->ended)
        return;
    churner->down = !churner->down;
    if (churner->down)
        fc_run_take_down(run, churner->node);
    else
        fc_run_bring_back(run, churner->node);
    schedule_transition(run, index);
}

/* Runs one phase of a churn fault: in sessions if it has a session length, and otherwise at a
 * rate. */
void fc_fault_churn(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (fault->spec.session_us == 0)
        churn_at_rate(run, fault, phase);
    else if (phase == FC_PHASE_BEGIN)
        begin_sessions(run, fault);
    else
        end_sessions(run, fault);
}
