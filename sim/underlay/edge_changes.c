/* Edges whose latency, jitter or loss changes for a time. The effect on a route is computed once,
 * when the route enters the cache. */
#include <assert.h>

#include "sim/underlay/internal.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { ALL_PPM = 1000000 };

void fc_underlay_begin_change(struct fc_underlay *underlay, const struct fc_edge_change *change)
{
    const bool has_space =
        fc_list_room(underlay->changes, underlay->change_count, underlay->change_cap);
    assert(has_space);
    fc_underlay_clear_pairs(underlay);
    underlay->changes[underlay->change_count++] = *change;
}

void fc_underlay_end_change(struct fc_underlay *underlay, const struct fc_edge_change *change)
{
    uint32_t kept = 0;
    fc_underlay_clear_pairs(underlay);
    for (uint32_t i = 0; i < underlay->change_count; i++)
        if (underlay->changes[i].edges != change->edges)
            underlay->changes[kept++] = underlay->changes[i];
    underlay->change_count = kept;
}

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

/* Returns NULL if no changed edge can lie between the nodes. */
static const struct fc_site_pair *find_pair(struct fc_underlay *underlay, uint32_t a, uint32_t b)
{
    const uint32_t *site_of = underlay->config.site_of;
    if (underlay->change_count == 0 || site_of[a] == site_of[b] ||
        !fc_underlay_connected(underlay, a, b))
        return NULL;
    return fc_underlay_pair(underlay, site_of[a], site_of[b]);
}

uint32_t fc_underlay_jitter_us(struct fc_underlay *underlay, uint32_t a, uint32_t b)
{
    const struct fc_site_pair *pair = find_pair(underlay, a, b);
    return pair ? pair->jitter_us : 0;
}

uint32_t fc_underlay_loss_ppm(struct fc_underlay *underlay, uint32_t a, uint32_t b)
{
    const struct fc_site_pair *pair = find_pair(underlay, a, b);
    return pair ? pair->loss_ppm : 0;
}
