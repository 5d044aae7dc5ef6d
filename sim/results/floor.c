#include "sim/results/floor.h"

#include "sim/results/priv.h"

void fc_results_supersede(struct fc_results *results, uint32_t delta, uint64_t bytes)
{
    if (delta < results->delta_count)
        results->deltas[delta].fetched_bytes -= bytes;
}

/* Whether a catch-up of the node is part of the measured traffic. One that began earlier is left
 * out as a whole, because it is not known how much of it had been sent by then. */
static bool is_catch_up_measured(const struct fc_results *results, uint32_t node)
{
    const struct fc_result_catch_up *catch_up = fc_catch_up_of(results, node);
    return !catch_up || catch_up->at_us >= results->config.measure_us;
}

uint64_t fc_floor_on_delivery(struct fc_results *results, uint64_t at_us,
                              const struct fc_result_delta *delta, uint32_t node)
{
    uint64_t bytes = delta->fetched_bytes;
    bool is_measured = delta->measured;
    if (delta->flight.pushed && fc_bitmap_has(delta->flight.pushed, node))
        bytes = delta->packed_bytes;
    else if (at_us >= results->config.measure_us && is_catch_up_measured(results, node))
        is_measured = true;

    if (is_measured) {
        results->floor.bytes += bytes;
        results->floor.delivered_bytes += bytes;
    }
    return bytes;
}

void fc_floor_on_join(struct fc_results *results, uint64_t at_us, uint64_t record_bytes)
{
    if (at_us >= results->config.measure_us)
        results->floor.bytes += record_bytes;
}

void fc_floor_add_missing(struct fc_results *results, const struct fc_result_delta *delta)
{
    for (uint32_t node = fc_results_next_waiting(results, delta, 0); node != FC_RESULTS_NONE;
         node = fc_results_next_waiting(results, delta, node + 1)) {
        const bool could_fetch = !results->config.no_catch_up;
        if (delta->measured || (could_fetch && is_catch_up_measured(results, node)))
            results->floor.bytes += delta->fetched_bytes;
    }
}
