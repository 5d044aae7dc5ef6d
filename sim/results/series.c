/* The time series of a run, which is divided into intervals of equal length. At the end of each,
 * this records which nodes are behind.
 *
 * Each delta's `flight` has two bitmaps over the nodes: those that should get it (`wanted`), and
 * those that `have` it. A delta is "open" while some node still waits for it, and `results->open`
 * lists the open ones. The bitmap `up_honest` has the honest nodes that are running. All these
 * bitmaps are `results->words` words long. */
#include <stdlib.h>
#include <string.h>

#include "sim/results/priv.h"

/* Makes space for one more zeroed element; `array` is the address of the array's pointer. When out
 * of memory, marks the results as failed and returns false. */
bool fc_results_room(struct fc_results *results, void *array, uint32_t *cap, uint32_t count,
                     size_t size)
{
    void *items;
    if (count < *cap)
        return true;
    uint32_t new_cap = *cap ? *cap * 2 : 64;
    memcpy(&items, array, sizeof items);
    void *grown = realloc(items, (size_t)new_cap * size);
    if (!grown) {
        results->failed = true;
        return false;
    }
    memset((char *)grown + (size_t)*cap * size, 0, (size_t)(new_cap - *cap) * size);
    memcpy(array, &grown, sizeof grown);
    *cap = new_cap;
    return true;
}

/* Counts the running, honest nodes that still wait for a delta. A closed delta has no bitmaps. */
uint32_t fc_results_missing(const struct fc_results *results, const struct fc_result_delta *delta)
{
    uint32_t count = 0;
    for (uint32_t i = 0; delta->flight.have && i < results->words; i++)
        count += (uint32_t)__builtin_popcountll(delta->flight.wanted[i] & ~delta->flight.have[i] &
                                                results->up_honest[i]);
    return count;
}

uint32_t fc_results_next_waiting(const struct fc_results *results,
                                 const struct fc_result_delta *delta, uint32_t from)
{
    uint64_t mask = UINT64_MAX << (from % 64); /* leaves out the earlier nodes of the first word */
    for (uint32_t word = from / 64; word < results->words; word++) {
        const uint64_t waiting =
            delta->flight.wanted[word] & ~delta->flight.have[word] & results->up_honest[word];
        if ((waiting & mask) != 0)
            return (64 * word) + (uint32_t)__builtin_ctzll(waiting & mask);
        mask = UINT64_MAX;
    }
    return FC_RESULTS_NONE;
}

/* Logs a node's state (up, down or behind) in the current interval, if it has changed. */
static void record_state(struct fc_results *results, uint32_t node, uint8_t state)
{
    struct fc_result_node *entry = &results->nodes[node];
    if (entry->state == state)
        return;
    entry->state = state;
    if (results->change_count >= FC_CHANGES_MAX) {
        results->overflows.changes++;
        return;
    }
    if (!fc_results_room(results, &results->changes, &results->change_cap, results->change_count,
                         sizeof *results->changes))
        return;
    results->changes[results->change_count++] =
        (struct fc_result_change){results->interval_now, node, state};
}

/* Takes the sample at the end of an interval. A node is "behind" if it lacks a delta that is at
 * least `behind_us` old. `missing_pairs` counts all such pairs of a node and a delta. */
static void sample_interval(struct fc_results *results, uint64_t at_us)
{
    uint64_t *behind = results->scratch;
    struct fc_result_interval *interval = &results->intervals[results->interval_now];
    fc_freshness_sample(results, at_us);

    memset(behind, 0, results->words * sizeof *behind);
    interval->missing_pairs = 0;
    for (uint32_t i = 0; i < results->open_count; i++) {
        const struct fc_result_delta *delta = &results->deltas[results->open[i]];
        uint32_t missing = 0;
        if (delta->at_us + results->config.behind_us > at_us)
            continue;
        for (uint32_t w = 0; w < results->words; w++) {
            uint64_t missing_bits =
                delta->flight.wanted[w] & ~delta->flight.have[w] & results->up_honest[w];
            behind[w] |= missing_bits;
            missing += (uint32_t)__builtin_popcountll(missing_bits);
        }
        interval->missing_pairs += missing;
    }

    interval->up = results->up_count;
    interval->behind = 0;
    for (uint32_t node = 0; node < results->config.nodes; node++) {
        if ((behind[node / 64] >> (node % 64)) & 1) {
            interval->behind++;
            record_state(results, node, FC_STATE_BEHIND);
        } else {
            record_state(results, node, results->nodes[node].up ? FC_STATE_UP : FC_STATE_DOWN);
        }
    }
}

uint64_t fc_results_interval_us(const struct fc_results *results)
{
    return results->config.interval_us;
}

/* Advances the clock, and samples each interval that has ended by then. */
void fc_results_clock(struct fc_results *results, uint64_t at_us)
{
    uint64_t interval = at_us / results->config.interval_us;
    if (at_us > results->end_us)
        results->end_us = at_us;
    if (interval >= FC_RESULTS_INTERVALS_MAX)
        interval = FC_RESULTS_INTERVALS_MAX - 1;
    while (results->interval_now < interval) {
        if (!fc_results_room(results, &results->intervals, &results->interval_cap,
                             results->interval_now, sizeof *results->intervals))
            return;
        sample_interval(results, (results->interval_now + 1) * results->config.interval_us);
        results->interval_count = ++results->interval_now;
    }
}

/* Advances the clock to the end of the run, and samples the last, partial interval too. */
void fc_results_clock_end(struct fc_results *results, uint64_t at_us)
{
    fc_results_clock(results, at_us);
    if (fc_results_room(results, &results->intervals, &results->interval_cap, results->interval_now,
                        sizeof *results->intervals)) {
        sample_interval(results, at_us);
        results->interval_count = results->interval_now + 1;
    }
}

bool fc_results_is_converged(const struct fc_results *results)
{
    for (uint32_t i = 0; i < results->open_count; i++)
        if (fc_results_missing(results, &results->deltas[results->open[i]]) > 0)
            return false;
    return true;
}
