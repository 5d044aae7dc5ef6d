/* Measures the catch-up of full nodes: which deltas a node is missing when it starts, and how long
 * it takes to fetch them. Each catch-up is a row in `catch_ups`. A node's `catch_up` is the index
 * of its current row plus 1, or 0 if it is not catching up.
 *
 * A delta is "open" while some node still waits for it. Its `flight` then has two bitmaps over the
 * nodes: those that should get it (`wanted`) and those that `have` it. Closing the delta frees
 * them. Open deltas are listed in `results->open`, and also in a doubly linked list per feed, whose
 * newest element is `feed_open[feed]`.
 *
 * The nodes numbered below `config.seeded` start with the `preloaded` deltas, which stand for what
 * the feeds held before the run. */
#include <stdlib.h>
#include <string.h>

#include "sim/results/priv.h"

/* Reopens a closed delta, so that a newcomer can wait for it. All nodes are marked as having it,
 * and none as wanting it. The rest of its `flight` is not needed, because its latencies and hop
 * counts are final. Returns false when out of memory. */
static bool reopen(struct fc_results *results, uint32_t index)
{
    struct fc_result_delta *delta = &results->deltas[index];
    size_t bytes = results->words * sizeof(uint64_t);
    uint64_t *wanted = calloc(1, bytes), *have = malloc(bytes);
    if (!wanted || !have ||
        !fc_results_room(results, &results->open, &results->open_cap, results->open_count,
                         sizeof *results->open)) {
        free(wanted);
        free(have);
        results->failed = true;
        return false;
    }

    delta->flight.wanted = wanted;
    delta->flight.have = memset(have, 0xff, bytes);
    delta->reopened = true;
    delta->open_index = results->open_count;
    results->open[results->open_count++] = index;
    return true;
}

/* Makes a node that starts for the first time wait for the deltas that were published earlier. A
 * closed delta is reopened for this, unless the node was seeded with it, or its publisher has left
 * or is dishonest.
 *
 * Each feed's list of open deltas must stay in order of age. Instead of inserting the reopened
 * deltas, this function rebuilds every list as it visits all deltas, oldest first. */
static void add_backlog(struct fc_results *results, uint32_t node)
{
    uint64_t mask = UINT64_C(1) << node % 64;
    for (uint32_t i = 0; i < results->delta_count; i++) {
        struct fc_result_delta *delta = &results->deltas[i];
        uint32_t *newest = &results->feed_open[delta->feed];
        /* Start the feed's list afresh at its first delta, which has no `older` one. */
        if (delta->older == FC_RESULTS_NONE)
            *newest = FC_RESULTS_NONE;
        const bool was_seeded = delta->preloaded && node < results->config.seeded;
        const bool is_waived =
            results->nodes[delta->node].left || results->nodes[delta->node].dishonest;
        const bool is_closed = !delta->flight.have;
        if (is_closed && (was_seeded || is_waived))
            continue;
        if (is_closed && !reopen(results, i))
            continue;

        /* Append the delta to its feed's list. */
        delta->open_older = *newest;
        delta->open_newer = FC_RESULTS_NONE;
        if (*newest != FC_RESULTS_NONE)
            results->deltas[*newest].open_newer = i;
        *newest = i;

        /* The newcomer waits for the delta, unless it published the delta itself or started with
         * it. */
        if (delta->node == node || was_seeded)
            continue;
        delta->flight.wanted[node / 64] |= mask;
        delta->flight.have[node / 64] &= ~mask;
        delta->wanted++; /* this member counts the nodes that should get the delta */
    }
}

static uint64_t missing_record_bytes(const struct fc_results *results, uint32_t node)
{
    const struct fc_results_config *config = &results->config;
    return config->missing_record_bytes ? config->missing_record_bytes(config->ctx, node) : 0;
}

/* Call when a node has started; `first` is set for its first start. Adds a row if it lacks any
 * delta. */
void fc_catch_up_begin(struct fc_results *results, uint64_t at_us, uint32_t node, bool first)
{
    struct fc_result_node *state = &results->nodes[node];
    struct fc_result_catch_up row = {.node = node,
                                     .first = first,
                                     .published = results->delta_count,
                                     .at_us = at_us,
                                     .done_us = UINT64_MAX};
    if (results->config.no_catch_up || state->dishonest || state->left)
        return;
    if (first) {
        state->backlog = results->delta_count; /* the deltas below this number predate the node */
        add_backlog(results, node);
    }
    /* A seeded node's first start is part of the run's set-up, and is not measured as a
     * catch-up. */
    if (first && node < results->config.seeded)
        return;

    /* Count the open deltas that the node lacks. */
    for (uint32_t i = 0; i < results->open_count; i++) {
        const struct fc_result_delta *delta = &results->deltas[results->open[i]];
        if (fc_results_lacks(delta, node)) {
            row.missing++;
            row.missing_bytes += delta->fetched_bytes;
        }
    }

    /* Comparing stores is slow, and most restarts under churn have no use for the result. */
    if (first || row.missing > 0)
        row.record_bytes = missing_record_bytes(results, node);
    row.missing_bytes += row.record_bytes;
    if (first)
        fc_floor_on_join(results, at_us, row.record_bytes);

    if (row.missing == 0 || !fc_results_room(results, &results->catch_ups, &results->catch_up_cap,
                                             results->catch_up_count, sizeof row))
        return;
    row.pending = row.missing;
    results->catch_ups[results->catch_up_count++] = row;
    state->catch_up = results->catch_up_count;
}

/* Call when a node no longer waits for a delta. Only deltas published before its start are part of
 * its catch-up, which ends with the last of them. */
void fc_catch_up_advance(struct fc_results *results, uint64_t at_us, uint32_t node, uint32_t delta)
{
    struct fc_result_catch_up *row = fc_catch_up_of(results, node);
    /* Deltas are numbered in order of publication, and `published` is their count at the node's
     * start. */
    if (!row || delta >= row->published)
        return;
    row->pending--;
    if (row->pending > 0)
        return;
    row->done_us = at_us;
    results->nodes[node].catch_up = 0;
    results->nodes[node].are_records_counted = false;
}

/* Removes an open delta from the catch-up of every node that still waits for it. */
void fc_catch_up_waive(struct fc_results *results, uint64_t at_us, uint32_t delta)
{
    const struct fc_result_flight *flight = &results->deltas[delta].flight;
    for (uint32_t word = 0; word < results->words; word++)
        for (uint64_t bits = flight->wanted[word] & ~flight->have[word]; bits; bits &= bits - 1)
            fc_catch_up_advance(results, at_us, 64 * word + (uint32_t)__builtin_ctzll(bits), delta);
}

/* Fills in the catch-up measures. Only completed catch-ups that began after the warm-up
 * (`measure_us`) count. */
void fc_catch_up_summarize(const struct fc_results *results, struct fc_summary *summary)
{
    double *value = summary->value;
    uint64_t count = 0, sum_us = 0, max_us = 0, bytes = 0;
    for (uint32_t i = 0; i < results->catch_up_count; i++) {
        const struct fc_result_catch_up *row = &results->catch_ups[i];
        if (row->at_us < results->config.measure_us)
            continue;
        fc_warn(&summary->warnings, "catch-up-unfinished",
                fc_catch_up_of(results, row->node) == row,
                "a node was still catching up when the run ended, so the catch-up times are too "
                "low; catchups.csv lists it without a time");
        if (row->done_us == UINT64_MAX)
            continue;
        uint64_t took_us = row->done_us - row->at_us;
        count++;
        sum_us += took_us;
        if (took_us > max_us)
            max_us = took_us;
        bytes += row->received_bytes;
    }
    value[FC_MEASURE_CATCH_UPS] = (double)count;
    if (count == 0)
        return;
    value[FC_MEASURE_CATCH_UP_MEAN_US] = (double)sum_us / (double)count;
    value[FC_MEASURE_CATCH_UP_MAX_US] = (double)max_us;
    value[FC_MEASURE_CATCH_UP_BYTES] = (double)bytes / (double)count;
}
