#include "sim/run/signing.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/run/priv.h"
#include "sim/world/gate.h"
#include "sim/world/periodic_signing.h"

enum {
    SECOND_US = 1000 * 1000,
    OPEN_WITHIN_S = 120, /* the longest wait before a dial is retried, and that for a second peer */
    /* Peers take a head only once its date has come. Simulating a year until then takes hours. */
    LONGEST_WAIT_MS = 24 * 3600 * 1000,
};

bool fc_signing_needs_gates(const struct fc_scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        if (fc_fault_has(scenario->faults[i].kind, FC_FAULT_GATED))
            return true;
    return false;
}

enum fc_err fc_signing_begin(struct fc_run *run)
{
    if (!fc_signing_needs_gates(run->scenario))
        return FC_OK;
    run->signing.records = calloc(run->total, sizeof *run->signing.records);
    if (!run->signing.records)
        return FC_E_NOMEM;
    fc_run_alarm(run, SECOND_US, FC_ACTION_SIGN, 0);
    return FC_OK;
}

void fc_signing_finish(struct fc_run *run)
{
    free(run->signing.records);
}

void fc_signing_alarm(struct fc_run *run)
{
    struct fc_world *world = run->fleet.world;
    for (uint32_t node = 0; node < fc_world_count(world); node++) {
        if (!fc_fleet_is_awake(&run->fleet, node))
            continue;
        fc_world_gate_poll(world, node);
        fc_world_heartbeat_if_due(world, node, node);
        for (uint32_t feed = node + run->fleet.nodes; feed < run->fleet.feeds;
             feed += run->fleet.nodes)
            fc_world_heartbeat_if_due(world, node, feed);
        if (run->scenario->federation.checkpoints && run->honest[node])
            fc_world_checkpoint_if_due(world, node);
    }
    fc_run_alarm(run, fc_run_now_us(run) + SECOND_US, FC_ACTION_SIGN, 0);
}

static void note_future_head(struct fc_run *run, uint32_t node, uint64_t ahead_ms)
{
    const uint64_t due_us = fc_run_now_us(run) + (ahead_ms * 1000);
    if (ahead_ms > LONGEST_WAIT_MS)
        run->signing.records[node].is_far_ahead = true;
    else if (due_us > run->signing.due_us)
        run->signing.due_us = due_us;
}

void fc_signing_check_date(void *ctx, uint32_t node, enum fc_record_type type, uint64_t time_ms)
{
    struct fc_run *run = ctx;
    const uint64_t true_ms = fc_world_true_ms(run->fleet.world);
    if (!run->signing.records || time_ms <= true_ms + FC_SKEW_MS)
        return;
    if (type == FC_RECORD_HEAD)
        note_future_head(run, node, time_ms - true_ms);
    if (run->honest[node] && !run->signing.records[node].is_misled)
        fc_promise_broken(run,
                          "%s dated a %s %" PRIu64 " s ahead, although most of its peers' clocks "
                          "disagree",
                          fc_fleet_name(&run->fleet, node), fc_record_type_name(type),
                          (time_ms - true_ms) / 1000);
}

static uint32_t find_closed_gate(struct fc_run *run)
{
    for (uint32_t node = 0; node < fc_world_count(run->fleet.world); node++)
        if (fc_world_is_up(run->fleet.world, node) &&
            !fc_world_gate_is_open(run->fleet.world, node) && fc_promise_counts(run, node))
            return node;
    return FC_WORLD_NONE;
}

void fc_signing_await_gates(struct fc_run *run)
{
    uint32_t node = find_closed_gate(run);
    for (int s = 0; node != FC_WORLD_NONE && s < OPEN_WITHIN_S; s++) {
        fc_network_run(fc_fleet_network(&run->fleet), fc_run_now_us(run) + SECOND_US);
        node = find_closed_gate(run);
    }
    if (node != FC_WORLD_NONE)
        fc_promise_broken(run, "the signing gate of %s is still closed after %d s without faults",
                          fc_fleet_name(&run->fleet, node), OPEN_WITHIN_S);
}
