#include "sim/results/recovery.h"

#include "sim/results/priv.h"
#include "store/util/list.h"

/* Divides the traffic since the last call among the active recoveries. */
static void share_traffic(struct fc_recoveries *recoveries)
{
    int64_t left = recoveries->unshared_bytes;
    for (uint32_t i = recoveries->first_active; i < recoveries->count; i++) {
        const int64_t share = left / (int64_t)(recoveries->count - i);
        recoveries->list[i].traffic_share += share;
        left -= share;
    }
    recoveries->unshared_bytes = 0;
}

static void drop_finished(struct fc_recoveries *recoveries, uint64_t at_us)
{
    while (recoveries->first_active < recoveries->count &&
           recoveries->list[recoveries->first_active].pending == 0)
        recoveries->list[recoveries->first_active++].done_us = at_us;
}

static void count_missing(const struct fc_results *results, const struct fc_result_delta *delta,
                          struct fc_recovery *recovery)
{
    for (uint32_t node = fc_results_next_waiting(results, delta, 0); node != FC_RESULTS_NONE;
         node = fc_results_next_waiting(results, delta, node + 1)) {
        recovery->pending++;
        if (delta->at_us >= results->nodes[node].missing_counted_us)
            recovery->missing_bytes += delta->fetched_bytes;
    }
}

/* Counts the records that a node lacks if it has just started to catch up. Later, it is not known
 * how many of them have arrived. A node that restarts before it has caught up counts once. */
static void count_missing_records(struct fc_results *results, uint32_t node,
                                  struct fc_recovery *recovery)
{
    const struct fc_result_catch_up *catch_up = fc_catch_up_of(results, node);
    if (!catch_up || catch_up->at_us != recovery->begin_us ||
        results->nodes[node].are_records_counted)
        return;
    recovery->missing_bytes += catch_up->record_bytes;
    results->nodes[node].are_records_counted = true;
}

uint32_t fc_recovery_begin(struct fc_results *results, uint64_t at_us)
{
    struct fc_recoveries *recoveries = &results->recoveries;
    struct fc_recovery recovery = {.begin_us = at_us, .last_start = results->start_count};
    if (!fc_list_room(recoveries->list, recoveries->count, recoveries->cap)) {
        results->failed = true;
        return FC_RESULTS_NONE;
    }

    for (uint32_t i = 0; i < results->open_count; i++) {
        const struct fc_result_delta *delta = &results->deltas[results->open[i]];
        if (delta->at_us < at_us)
            count_missing(results, delta, &recovery);
    }
    for (uint32_t node = 0; node < results->config.nodes; node++) {
        count_missing_records(results, node, &recovery);
        if (results->nodes[node].up)
            results->nodes[node].missing_counted_us = at_us;
    }

    share_traffic(recoveries);
    recoveries->list[recoveries->count++] = recovery;
    drop_finished(recoveries, at_us);
    return recoveries->count - 1;
}

/* For a node that lacks the delta. If a recovery waits for the pair, so do all later ones. */
static bool waits_for(const struct fc_results *results, const struct fc_recovery *recovery,
                      const struct fc_result_delta *delta, uint32_t node)
{
    return fc_results_is_running(results, node) && delta->at_us < recovery->begin_us &&
           results->nodes[node].start_number <= recovery->last_start;
}

/* Crosses the pair off in each recovery that waits for it. Returns false if none does. */
static bool cross_off(struct fc_results *results, uint64_t at_us,
                      const struct fc_result_delta *delta, uint32_t node)
{
    struct fc_recoveries *recoveries = &results->recoveries;
    uint32_t first = recoveries->count;
    while (first > recoveries->first_active &&
           waits_for(results, &recoveries->list[first - 1], delta, node))
        first--;
    if (first == recoveries->count)
        return false;

    share_traffic(recoveries);
    for (uint32_t i = first; i < recoveries->count; i++) {
        struct fc_recovery *recovery = &recoveries->list[i];
        recovery->pending--;
        recovery->bytes = 0;
        if (recovery->traffic_share > 0)
            recovery->bytes = (uint64_t)recovery->traffic_share;
    }
    drop_finished(recoveries, at_us);
    return true;
}

static bool is_any_active(const struct fc_results *results)
{
    return results->recoveries.first_active < results->recoveries.count;
}

void fc_recovery_on_delivery(struct fc_results *results, uint64_t at_us,
                             const struct fc_result_delta *delta, uint32_t node, uint64_t bytes)
{
    if (is_any_active(results) && !cross_off(results, at_us, delta, node))
        results->recoveries.unshared_bytes -= (int64_t)bytes;
}

void fc_recovery_excuse_node(struct fc_results *results, uint64_t at_us, uint32_t node)
{
    for (uint32_t i = 0; i < results->open_count && is_any_active(results); i++) {
        const struct fc_result_delta *delta = &results->deltas[results->open[i]];
        if (fc_results_lacks(delta, node))
            cross_off(results, at_us, delta, node);
    }
}

void fc_recovery_excuse_delta(struct fc_results *results, uint64_t at_us,
                              const struct fc_result_delta *delta)
{
    for (uint32_t node = fc_results_next_waiting(results, delta, 0); node != FC_RESULTS_NONE;
         node = fc_results_next_waiting(results, delta, node + 1))
        cross_off(results, at_us, delta, node);
}

void fc_recovery_summarize(const struct fc_results *results, double *value)
{
    uint64_t ended = 0, slowest_us = 0, bytes = 0, missing_bytes = 0;
    bool have_all_finished = true;
    for (uint32_t i = 0; i < results->recoveries.count; i++) {
        const struct fc_recovery *recovery = &results->recoveries.list[i];
        if (recovery->begin_us < results->config.measure_us)
            continue;
        ended++;
        bytes += recovery->bytes;
        missing_bytes += recovery->missing_bytes;
        if (recovery->pending > 0)
            have_all_finished = false;
        else if (recovery->done_us - recovery->begin_us > slowest_us)
            slowest_us = recovery->done_us - recovery->begin_us;
    }

    value[FC_MEASURE_FAULTS] = (double)ended;
    if (ended == 0)
        return;
    value[FC_MEASURE_HEAL_BYTES] = (double)bytes;
    value[FC_MEASURE_HEAL_MISSING] = (double)missing_bytes;
    if (have_all_finished)
        value[FC_MEASURE_CONVERGE_MAX_US] = (double)slowest_us;
    if (have_all_finished && missing_bytes > 0)
        value[FC_MEASURE_HEAL_RATIO] = (double)bytes / (double)missing_bytes;
}
