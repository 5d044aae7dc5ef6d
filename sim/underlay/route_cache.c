/* Route cache, and the accounting of traffic on routes. To avoid a walk along the route for each
 * message, traffic is first added to a "pending" counter of its two sites. A "flush" later adds
 * those counters to the edges and borders along the routes.
 *
 * The counter is normally in the pair's cache entry, which is found through a hash map. For
 * adjacent sites there is a shortcut: the array `direct` parallels the topology's adjacency lists,
 * in which a site's neighbours are at `first[site]` up to `first[site + 1]`. */
#include <assert.h>
#include <stdlib.h>

#include "sim/underlay/internal.h"
#include "store/util/list.h"

enum {
    CACHED_PAIRS_MAX = 1 << 21, /* then the cache is flushed and starts again */
    CACHED_HOPS_MAX = 16,       /* longer paths are found again when they are needed */
    SCANNED_DEGREE = 32,        /* up to here, scanning a site's neighbours beats the hash map */
};

/* 0 if leaving `site` follows the edge from a to b, and 1 if from b to a. */
static uint32_t direction_from(const struct fc_edge *edge, uint32_t site)
{
    return edge->a == site ? 0 : 1;
}

/* Adds traffic to the edges and borders along a route that starts at `site`. `pending[0]` travelled
 * along the route, and `pending[1]` in the opposite direction. A site without a country is skipped:
 * the border is between the countries before and after it. */
static void flush_route(struct fc_underlay *underlay, uint32_t site, struct fc_route route,
                        const struct fc_volume pending[2])
{
    const struct fc_topology *topology = underlay->config.topology;
    uint32_t region = topology->sites[site].region;
    bool crosses = false;
    for (uint32_t i = 0; i < route.edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[route.edges[i]];
        struct fc_volume *directions = &underlay->edges[(size_t)2 * route.edges[i]];
        uint32_t forward = direction_from(edge, site);
        fc_volume_add(&directions[forward], pending[0]);
        fc_volume_add(&directions[1 - forward], pending[1]);

        site = fc_edge_other_end(edge, site);
        uint32_t next = topology->sites[site].region;
        if (fc_underlay_is_border(region, next)) {
            fc_volume_add(&fc_underlay_border(underlay, region, next)->crossing, pending[0]);
            fc_volume_add(&fc_underlay_border(underlay, next, region)->crossing, pending[1]);
            crosses = true;
        }
        if (next != FC_TOPOLOGY_NONE)
            region = next;
    }
    if (crosses)
        underlay->cross_border_bytes += pending[0].bytes + pending[1].bytes;
}

static void flush_pair(struct fc_underlay *underlay, struct fc_site_pair *pair)
{
    flush_route(underlay, pair->low, fc_underlay_route(underlay, pair), pair->pending);
    pair->pending[0] = pair->pending[1] = (struct fc_volume){};
}

/* Flushes the traffic from a site to its neighbours. The route is looked up, because the best route
 * between two neighbours need not be the edge that joins them. */
static void flush_direct(struct fc_underlay *underlay, uint32_t site)
{
    const struct fc_topology *topology = underlay->config.topology;
    for (uint64_t slot = topology->first[site]; slot < topology->first[site + 1]; slot++) {
        if (underlay->direct[slot].messages == 0)
            continue;
        uint32_t other = topology->neighbours[slot];
        uint32_t low = site < other ? site : other, high = site < other ? other : site;
        struct fc_volume pending[2] = {{0}};
        struct fc_route route;
        /* Routes start at the lower site, so traffic from the higher one has direction 1. */
        pending[site > other ? 1 : 0] = underlay->direct[slot];
        bool found = fc_routes_find(underlay->routes, low, high, &route);
        assert(found);
        flush_route(underlay, low, route, pending);
        underlay->direct[slot] = (struct fc_volume){};
    }
}

/* A node sends to all its neighbours in a burst, and `direct` keeps their counters side by side in
 * memory. The pair's cache entry is used instead during an outage, for a site with many neighbours,
 * and for sites that are not adjacent. */
struct fc_volume *fc_underlay_pending(struct fc_underlay *underlay, uint32_t from, uint32_t to)
{
    const struct fc_topology *topology = underlay->config.topology;
    uint64_t first = topology->first[from], end = topology->first[from + 1];
    if (!underlay->direct)
        underlay->direct = calloc(topology->first[topology->node_count], sizeof *underlay->direct);
    if (underlay->direct && underlay->outages == 0 && end - first <= SCANNED_DEGREE)
        for (uint64_t slot = first; slot < end; slot++)
            if (topology->neighbours[slot] == to)
                return &underlay->direct[slot];
    return &fc_underlay_pair(underlay, from, to)->pending[from > to ? 1 : 0];
}

void fc_underlay_flush(struct fc_underlay *underlay)
{
    for (uint32_t i = 0; underlay->direct && i < underlay->config.topology->node_count; i++)
        flush_direct(underlay, i);
    for (uint32_t i = 0; i < underlay->pair_count; i++)
        if (underlay->pairs[i].pending[0].messages + underlay->pairs[i].pending[1].messages > 0)
            flush_pair(underlay, &underlay->pairs[i]);
}

void fc_underlay_clear_pairs(struct fc_underlay *underlay)
{
    fc_underlay_flush(underlay);
    fc_hash_map_finish(&underlay->pair_index);
    underlay->pair_count = 0;
    fc_buf_clear(&underlay->paths);
}

/* Returns the slowest arc of a route that starts at `site`, or FC_TOPOLOGY_NONE if no edge has a
 * bandwidth limit. Among equally slow arcs the lowest number wins, so that routes over the same
 * edges share a queue. */
static uint32_t bottleneck_of(const struct fc_topology *topology, const struct fc_route *route,
                              uint32_t site)
{
    uint32_t bottleneck = FC_TOPOLOGY_NONE;
    uint64_t least_bps = UINT64_MAX;
    for (uint32_t i = 0; i < route->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[route->edges[i]];
        uint32_t arc = 2 * route->edges[i] + direction_from(edge, site);
        uint64_t bps = edge->bandwidth_bps;
        if (bps != 0 && (bps < least_bps || (bps == least_bps && arc < bottleneck))) {
            least_bps = bps;
            bottleneck = arc;
        }
        site = fc_edge_other_end(edge, site);
    }
    return bottleneck;
}

struct fc_site_pair *fc_underlay_pair(struct fc_underlay *underlay, uint32_t a, uint32_t b)
{
    const uint32_t ends[2] = {a < b ? a : b, a < b ? b : a};
    const uint32_t *known = fc_hash_map_get(&underlay->pair_index, fc_span(ends, sizeof ends));
    struct fc_route route;
    if (known)
        return &underlay->pairs[*known];

    if (underlay->pair_count == CACHED_PAIRS_MAX)
        fc_underlay_clear_pairs(underlay);
    bool added = fc_routes_find(underlay->routes, ends[0], ends[1], &route) &&
                 fc_list_room(underlay->pairs, underlay->pair_count, underlay->pair_cap) &&
                 fc_hash_map_add(&underlay->pair_index, fc_span(ends, sizeof ends),
                                 &underlay->pair_count, sizeof underlay->pair_count) == FC_OK;
    assert(added);

    underlay->pairs[underlay->pair_count] = (struct fc_site_pair){
        .low = ends[0],
        .high = ends[1],
        .latency_us = route.latency_us,
        .hops = route.edge_count,
        .path = (uint32_t)(underlay->paths.len / sizeof *route.edges),
        .bottleneck = bottleneck_of(underlay->config.topology, &route, ends[0])};
    fc_underlay_apply_changes(underlay, &route, &underlay->pairs[underlay->pair_count]);
    if (route.edge_count <= CACHED_HOPS_MAX)
        fc_buf_append(&underlay->paths, route.edges, route.edge_count * sizeof *route.edges);
    assert(!underlay->paths.failed);
    return &underlay->pairs[underlay->pair_count++];
}

struct fc_route fc_underlay_route(struct fc_underlay *underlay, const struct fc_site_pair *pair)
{
    struct fc_route route = {pair->latency_us, pair->hops, nullptr};
    if (pair->hops <= CACHED_HOPS_MAX) {
        route.edges = (const uint32_t *)(const void *)underlay->paths.data + pair->path;
        return route;
    }
    bool found = fc_routes_find(underlay->routes, pair->low, pair->high, &route);
    assert(found);
    return route;
}
