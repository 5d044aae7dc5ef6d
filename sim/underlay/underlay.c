#include <assert.h>
#include <stdlib.h>

#include "sim/underlay/internal.h"
#include "store/util/list.h"

enum {
    GRAPH_SITE_LATENCY_US = 250,
    TREE_BYTES_MAX = 400000000, /* memory for cached shortest-path trees */
};

/* -- lifecycle -------------------------------------------------------------------------------- */

uint32_t fc_underlay_site_latency_us(const struct fc_topology *topology)
{
    if (!topology->whole)
        return GRAPH_SITE_LATENCY_US;
    if (topology->latency.kind != FC_LATENCY_MAP)
        return topology->latency.min_us;
    /* Latencies follow the map, so at distance 0 only the fixed delay per hop remains. */
    return topology->latency.hop_us > 0 ? topology->latency.hop_us : 1;
}

static bool allocate(struct fc_underlay *underlay)
{
    const struct fc_topology *topology = underlay->config.topology;
    size_t regions = topology->region_count;
    bool has_speeds = false;
    for (uint64_t i = 0; i < topology->edge_count; i++)
        has_speeds = has_speeds || topology->edges[i].bandwidth_bps != 0;
    if (has_speeds)
        underlay->free_ns = calloc(2 * topology->edge_count, sizeof *underlay->free_ns);
    /* One extra element in `edges` and `borders` avoids an allocation of size 0. */
    underlay->region_of = calloc(underlay->config.nodes, sizeof *underlay->region_of);
    underlay->edges = calloc(2 * topology->edge_count + 1, sizeof *underlay->edges);
    underlay->borders = calloc(regions * regions + 1, sizeof *underlay->borders);
    return (!has_speeds || underlay->free_ns) && underlay->region_of && underlay->edges &&
           underlay->borders;
}

enum fc_err fc_underlay_create(const struct fc_underlay_config *config, struct fc_underlay **out)
{
    struct fc_underlay *underlay = calloc(1, sizeof *underlay);
    *out = nullptr;
    if (!underlay)
        return FC_E_NOMEM;
    underlay->config = *config;
    if (config->site_latency_us == 0)
        underlay->config.site_latency_us = fc_underlay_site_latency_us(config->topology);
    if (!allocate(underlay) ||
        fc_routes_create(config->topology, TREE_BYTES_MAX, &underlay->routes) != FC_OK) {
        fc_underlay_destroy(underlay);
        return FC_E_NOMEM;
    }
    for (uint32_t i = 0; i < config->nodes; i++)
        fc_underlay_place(underlay, i, config->site_of[i]);
    *out = underlay;
    return FC_OK;
}

void fc_underlay_destroy(struct fc_underlay *underlay)
{
    if (!underlay)
        return;
    fc_routes_destroy(underlay->routes);
    fc_hash_map_finish(&underlay->pair_index);
    free(underlay->changes);
    free(underlay->region_of);
    free(underlay->pairs);
    fc_buf_finish(&underlay->paths);
    free(underlay->free_ns);
    free(underlay->direct);
    free(underlay->edges);
    free(underlay->borders);
    free(underlay->loads.peaks);
    free(underlay->loads.recorded_bytes);
    free(underlay->loads.rows);
    free(underlay);
}

const struct fc_routes *fc_underlay_routes(const struct fc_underlay *underlay)
{
    return underlay->routes;
}

uint32_t fc_underlay_site(const struct fc_underlay *underlay, uint32_t node)
{
    return underlay->config.site_of[node];
}

void fc_underlay_place(struct fc_underlay *underlay, uint32_t node, uint32_t site)
{
    underlay->config.site_of[node] = site;
    underlay->region_of[node] = underlay->config.topology->sites[site].region;
}

void fc_underlay_set_outage(struct fc_underlay *underlay, const struct fc_outage *outage, bool down)
{
    fc_underlay_clear_pairs(underlay);
    fc_routes_set_outage(underlay->routes, outage, down);
    if (down)
        underlay->outages++;
    else
        underlay->outages--;
}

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

/* -- queries ---------------------------------------------------------------------------------- */

bool fc_underlay_connected(const struct fc_underlay *underlay, uint32_t a, uint32_t b)
{
    if (underlay->outages == 0 && underlay->config.topology->whole)
        return true;
    uint32_t component = fc_routes_part(underlay->routes, underlay->config.site_of[a]);
    return component != FC_TOPOLOGY_NONE &&
           component == fc_routes_part(underlay->routes, underlay->config.site_of[b]);
}

static uint32_t latency_us(struct fc_underlay *underlay, uint32_t from, uint32_t to,
                           bool bypass_cache)
{
    const struct fc_underlay_config *config = &underlay->config;
    uint32_t from_site = config->site_of[from], to_site = config->site_of[to];
    if (!fc_underlay_connected(underlay, from, to))
        return FC_TOPOLOGY_NONE;
    if (from_site == to_site)
        return from == to ? 0 : config->site_latency_us;
    if (config->topology->whole)
        return fc_topology_latency_us(config->topology, from_site, to_site);
    if (bypass_cache && underlay->change_count == 0)
        return fc_routes_latency_us(underlay->routes, from_site, to_site);
    return fc_underlay_pair(underlay, from_site, to_site)->latency_us;
}

uint32_t fc_underlay_latency_us(struct fc_underlay *underlay, uint32_t from, uint32_t to)
{
    return latency_us(underlay, from, to, false);
}

uint32_t fc_underlay_scan_latency_us(struct fc_underlay *underlay, uint32_t from, uint32_t to)
{
    return latency_us(underlay, from, to, true);
}

/* Returns NULL if no changed edge can lie between the nodes. */
static const struct fc_site_pair *find_pair(struct fc_underlay *underlay, uint32_t a, uint32_t b)
{
    const uint32_t *site_of = underlay->config.site_of;
    if (underlay->change_count == 0 || site_of[a] == site_of[b] ||
        !fc_underlay_connected(underlay, a, b))
        return nullptr;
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

bool fc_underlay_has_speeds(const struct fc_underlay *underlay)
{
    return underlay->free_ns != nullptr;
}

uint64_t fc_underlay_transmit(struct fc_underlay *underlay, uint32_t from, uint32_t to,
                              uint64_t bytes, uint64_t now_us)
{
    uint32_t from_site = underlay->config.site_of[from], to_site = underlay->config.site_of[to];
    if (from_site == to_site || !fc_underlay_connected(underlay, from, to))
        return now_us;
    /* An arc is one direction of an edge: twice the edge's index, plus 0 or 1. The cached
     * bottleneck is for the direction from the lower site to the higher. */
    uint32_t arc = fc_underlay_pair(underlay, from_site, to_site)->bottleneck;
    if (arc == FC_TOPOLOGY_NONE)
        return now_us;

    if (from_site > to_site)
        arc ^= 1; /* the opposite direction of the same edge */
    uint64_t bps = underlay->config.topology->edges[arc / 2].bandwidth_bps;
    /* `*free_ns` is the time at which this direction of the edge becomes idle. The message waits
     * until then, and occupies the edge for its size divided by the bandwidth. */
    uint64_t *free_ns = &underlay->free_ns[arc];
    uint64_t microbits = bytes * 8000000; /* divided in two steps, so that nothing overflows */
    if (*free_ns < now_us * 1000)
        *free_ns = now_us * 1000;
    *free_ns += microbits / bps * 1000 + microbits % bps * 1000 / bps;
    return (*free_ns + 999) / 1000;
}

bool fc_underlay_find_transit(struct fc_underlay *underlay, const bool *flagged,
                              struct fc_transit *transit)
{
    for (uint32_t i = 0; i < underlay->pair_count; i++) {
        const struct fc_site_pair *pair = &underlay->pairs[i];
        if (flagged[pair->low] || flagged[pair->high])
            continue;
        struct fc_route route = fc_underlay_route(underlay, pair);
        uint32_t site = pair->low;
        for (uint32_t j = 0; j < route.edge_count && !flagged[site]; j++)
            site = fc_edge_other_end(&underlay->config.topology->edges[route.edges[j]], site);
        if (flagged[site]) {
            *transit = (struct fc_transit){pair->low, site, pair->high};
            return true;
        }
    }
    return false;
}
