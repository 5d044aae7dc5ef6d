/* What changed edges do to a route. It is computed once, when the route enters the cache. */
#include "sim/underlay/internal.h"
#include "store/util/sorted.h"

enum { ALL_PPM = 1000000 };

static bool affects(const struct fc_edge_change *change, uint32_t edge)
{
    const size_t at = fc_lower_bound(i, change->edge_count, change->edges[i] < edge);
    return at < change->edge_count && change->edges[at] == edge;
}

static uint32_t capped(uint64_t time_us)
{
    return time_us < FC_TOPOLOGY_NONE ? (uint32_t)time_us : FC_TOPOLOGY_NONE - 1;
}

void fc_underlay_apply_changes(const struct fc_underlay *underlay, const struct fc_route *route,
                               struct fc_site_pair *pair)
{
    uint64_t latency_us = route->latency_us, jitter_us = 0, arriving_ppm = ALL_PPM;
    for (uint32_t hop = 0; underlay->change_count > 0 && hop < route->edge_count; hop++) {
        const uint32_t usual_us = underlay->config.topology->edges[route->edges[hop]].latency_us;
        uint32_t edge_us = usual_us;
        for (uint32_t i = 0; i < underlay->change_count; i++) {
            const struct fc_edge_change *change = &underlay->changes[i];
            if (!affects(change, route->edges[hop]))
                continue;
            if (change->latency_us != 0)
                edge_us = change->latency_us;
            jitter_us += change->jitter_us;
            arriving_ppm = arriving_ppm * (ALL_PPM - change->loss_ppm) / ALL_PPM;
        }
        latency_us = latency_us + edge_us - usual_us;
    }
    pair->latency_us = capped(latency_us);
    pair->jitter_us = capped(jitter_us);
    pair->loss_ppm = (uint32_t)(ALL_PPM - arriving_ppm);
}
