#include "sim/run/decisions.h"

#include <stdlib.h>

#include "sim/run/priv.h"
#include "store/util/list.h"

struct fc_decision {
    struct fc_hash record;
    uint32_t fault;
    uint64_t last_arrival_us;
    bool *is_held; /* by node */
};

static bool is_expected_to_hold(const struct fc_run *run, uint32_t node)
{
    return node < run->total && run->honest[node] && !run->left[node] &&
           fc_fleet_is_up(&run->fleet, node);
}

static bool has_spread(const struct fc_run *run, const struct fc_decision *decision)
{
    for (uint32_t node = 0; node < fc_fleet_count(&run->fleet); node++)
        if (is_expected_to_hold(run, node) && !decision->is_held[node])
            return false;
    return true;
}

void fc_decisions_update(struct fc_run *run)
{
    struct fc_decisions *decisions = &run->decisions;
    for (uint32_t i = decisions->count; i-- > 0;) {
        struct fc_decision *decision = &decisions->open[i];
        if (!has_spread(run, decision))
            continue;
        fc_results_decision_spread(run->results, decision->last_arrival_us, decision->fault);
        free(decision->is_held);
        *decision = decisions->open[--decisions->count];
    }
}

void fc_decisions_on_stored(void *ctx, uint32_t node)
{
    struct fc_run *run = ctx;
    bool has_arrived = false;
    if (run->decisions.count == 0 || !is_expected_to_hold(run, node))
        return;
    const struct fc_ledger *ledger = fc_replica_ledger(fc_world_replica(run->fleet.world, node));
    for (uint32_t i = 0; i < run->decisions.count; i++) {
        struct fc_decision *decision = &run->decisions.open[i];
        if (decision->is_held[node] || !fc_ledger_find(ledger, &decision->record))
            continue;
        decision->is_held[node] = true;
        decision->last_arrival_us = fc_run_now_us(run);
        has_arrived = true;
    }
    if (has_arrived)
        fc_decisions_update(run);
}

void fc_decisions_on_handed_in(void *ctx, uint32_t node, enum fc_record_type type,
                               const struct fc_hash *hash)
{
    struct fc_run *run = ctx;
    struct fc_decisions *decisions = &run->decisions;
    const bool is_decision = type == FC_RECORD_CERTIFICATE || type == FC_RECORD_REVOCATION ||
                             type == FC_RECORD_TAKEDOWN || type == FC_RECORD_CHARTER;
    if (!decisions->is_deciding || !is_decision)
        return;

    /* Without memory to follow it, the decision counts as one that has not spread. */
    fc_results_decision(run->results, decisions->fault);
    bool *is_held = calloc(run->total, sizeof *is_held);
    if (!is_held || !fc_list_room(decisions->open, decisions->count, decisions->cap)) {
        free(is_held);
        return;
    }
    /* Nodes that join later get the record when they catch up, and are not waited for. */
    for (uint32_t other = 0; other < run->total; other++)
        is_held[other] = fc_results_joined_us(run->results, other) == UINT64_MAX;
    decisions->open[decisions->count++] =
        (struct fc_decision){.record = *hash,
                             .fault = decisions->fault,
                             .last_arrival_us = fc_run_now_us(run),
                             .is_held = is_held};
    fc_decisions_on_stored(run, node);
}

void fc_decisions_finish(struct fc_decisions *decisions)
{
    for (uint32_t i = 0; i < decisions->count; i++)
        free(decisions->open[i].is_held);
    free(decisions->open);
}
