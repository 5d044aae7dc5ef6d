#include "sim/topology/route.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/sorted.h"

#define NONE FC_TOPOLOGY_NONE

/* A path's cost is its latency in the upper 32 bits plus the sum of its edges' tie-breakers. */
#define UNREACHED UINT64_MAX

struct entry {
    uint64_t cost;
    uint32_t site;
};

/* State of Dijkstra's algorithm. */
struct search {
    uint64_t *cost;                   /* of each site */
    uint32_t *via;                    /* of each site: the last edge of its path */
    uint32_t *reached, reached_count; /* the costs to reset */
    struct entry *heap;
    uint64_t heap_count;
    uint64_t scanned; /* edges so far */
};

struct source {
    uint32_t *tree;   /* `via` of each site, then its latency; or NULL */
    uint64_t scanned; /* edges, by searches from this site */
};

struct fc_routes {
    const struct fc_topology *topology;
    uint32_t *slot_edge;             /* the edge of each entry of topology->neighbours */
    uint32_t *site_down, *edge_down; /* number of outages */
    uint32_t *part;
    struct source *sources;
    uint64_t tree_count, tree_count_max;
    uint32_t tie_range; /* small enough that no path's sum reaches a microsecond */
    struct search forward, backward;
    uint32_t forward_tree; /* the source whose whole tree `forward` holds, or NONE */
    uint32_t *path;
};

/* -- Dijkstra's algorithm --------------------------------------------------------------------- */

static bool search_init(struct search *search, const struct fc_topology *topology)
{
    search->cost = malloc(topology->node_count * sizeof *search->cost);
    search->via = calloc(topology->node_count, sizeof *search->via);
    search->reached = malloc(topology->node_count * sizeof *search->reached);
    search->heap = malloc((topology->edge_count + 1) * sizeof *search->heap);
    if (search->cost)
        memset(search->cost, 0xff, topology->node_count * sizeof *search->cost);
    return search->cost && search->via && search->reached && search->heap;
}

static void search_finish(struct search *search)
{
    free(search->cost);
    free(search->via);
    free(search->reached);
    free(search->heap);
}

static void push(struct search *search, struct entry entry)
{
    uint64_t at = search->heap_count++;
    for (; at > 0 && search->heap[(at - 1) / 2].cost > entry.cost; at = (at - 1) / 2)
        search->heap[at] = search->heap[(at - 1) / 2];
    search->heap[at] = entry;
}

static struct entry pop(struct search *search)
{
    struct entry *heap = search->heap, least = heap[0], last = heap[--search->heap_count];
    uint64_t at = 0;
    for (uint64_t child = 1; child < search->heap_count; child = 2 * at + 1) {
        child += child + 1 < search->heap_count && heap[child + 1].cost < heap[child].cost;
        if (heap[child].cost >= last.cost)
            break;
        heap[at] = heap[child];
        at = child;
    }
    heap[at] = last;
    return least;
}

static void reach(struct search *search, uint32_t site, uint64_t cost, uint32_t via)
{
    if (search->cost[site] == UNREACHED)
        search->reached[search->reached_count++] = site;
    search->cost[site] = cost;
    search->via[site] = via;
    push(search, (struct entry){cost, site});
}

static void search_start(struct search *search, uint32_t source)
{
    while (search->reached_count > 0)
        search->cost[search->reached[--search->reached_count]] = UNREACHED;
    search->heap_count = search->scanned = 0;
    reach(search, source, 0, NONE);
}

/* Very long paths saturate, so that they are not mistaken for no path. */
static uint64_t add_costs(uint64_t a, uint64_t b)
{
    return b < UNREACHED - a ? a + b : UNREACHED - 1;
}

static uint32_t saturate(uint64_t latency_us)
{
    return latency_us < NONE ? (uint32_t)latency_us : NONE - 1;
}

static uint64_t tie_breaker(const struct fc_routes *routes, uint32_t edge)
{
    uint64_t hash = (edge + UINT64_C(1)) * UINT64_C(0x9e3779b97f4a7c15);
    hash = (hash ^ hash >> 32) * UINT64_C(0xd6e8feb86659fd93);
    return (hash >> 32) * routes->tie_range >> 32;
}

struct meeting { /* the best site so far at which two searches meet */
    const struct search *other;
    uint64_t cost;
    uint32_t site;
};

/* Settles the nearest site. `meeting` is NULL in a search from one side. */
static void search_step(const struct fc_routes *routes, struct search *search,
                        struct meeting *meeting)
{
    const struct fc_topology *topology = routes->topology;
    struct entry at = pop(search);
    if (search->cost[at.site] < at.cost)
        return; /* a shorter path was found after this entry was pushed */
    search->scanned += topology->first[at.site + 1] - topology->first[at.site];
    for (uint64_t i = topology->first[at.site]; i < topology->first[at.site + 1]; i++) {
        uint32_t next = topology->neighbours[i], edge = routes->slot_edge[i];
        uint64_t cost = add_costs(at.cost, (uint64_t)topology->neighbour_us[i] << 32 |
                                               tie_breaker(routes, edge));
        if (cost >= search->cost[next] || routes->edge_down[edge] || routes->site_down[next])
            continue;
        reach(search, next, cost, edge);
        uint64_t rest = meeting ? meeting->other->cost[next] : UNREACHED;
        if (rest != UNREACHED && add_costs(cost, rest) < meeting->cost) {
            meeting->cost = add_costs(cost, rest);
            meeting->site = next;
        }
    }
}

/* Leaves the whole tree of a site in `forward`, and keeps a copy if the limit allows. */
static void compute_tree(struct fc_routes *routes, uint32_t source)
{
    uint32_t count = routes->topology->node_count;
    search_start(&routes->forward, source);
    while (routes->forward.heap_count > 0)
        search_step(routes, &routes->forward, NULL);
    routes->forward_tree = source;
    if (routes->tree_count == routes->tree_count_max)
        return;
    uint32_t *tree = malloc(2 * sizeof *tree * count);
    assert(tree);
    memcpy(tree, routes->forward.via, count * sizeof *tree);
    for (uint32_t i = 0; i < count; i++)
        tree[count + i] = saturate(routes->forward.cost[i] >> 32);
    routes->sources[source].tree = tree;
    routes->tree_count++;
}

/* The edges that a search will have scanned after its next step. */
static uint64_t work_after_step(const struct fc_routes *routes, const struct search *search)
{
    const uint64_t *first = &routes->topology->first[search->heap[0].site];
    return search->scanned + first[1] - first[0];
}

/* Bidirectional search between two connected sites. Returns a site on the shortest path. The side
 * with less work advances, which postpones the hubs of a scale-free graph. */
static uint32_t meet(struct fc_routes *routes, uint32_t from, uint32_t to)
{
    struct search *forward = &routes->forward, *backward = &routes->backward;
    struct meeting meeting = {.cost = UNREACHED, .site = NONE};
    routes->forward_tree = NONE;
    search_start(forward, from);
    search_start(backward, to);
    while (forward->heap_count > 0 && backward->heap_count > 0 &&
           add_costs(forward->heap[0].cost, backward->heap[0].cost) < meeting.cost) {
        bool ahead = work_after_step(routes, forward) <= work_after_step(routes, backward);
        meeting.other = ahead ? backward : forward;
        search_step(routes, ahead ? forward : backward, &meeting);
    }
    assert(meeting.site != NONE);
    routes->sources[from].scanned += forward->scanned + backward->scanned;
    routes->sources[to].scanned += forward->scanned + backward->scanned;
    return meeting.site;
}

/* -- queries ---------------------------------------------------------------------------------- */

uint32_t fc_routes_part(const struct fc_routes *routes, uint32_t site)
{
    return routes->part[site];
}

uint32_t fc_routes_edge(const struct fc_routes *routes, uint32_t a, uint32_t b)
{
    const struct fc_topology *topology = routes->topology;
    if (topology->whole)
        return NONE;
    uint64_t first = topology->first[a], end = topology->first[a + 1];
    uint64_t at = first + fc_lower_bound(i, end - first, topology->neighbours[first + i] < b);
    return at < end && topology->neighbours[at] == b ? routes->slot_edge[at] : NONE;
}

static bool are_connected(const struct fc_routes *routes, uint32_t a, uint32_t b)
{
    return routes->part[a] != NONE && routes->part[a] == routes->part[b];
}

static uint32_t direct_edge(const struct fc_routes *routes, uint32_t a, uint32_t b)
{
    uint32_t edge = fc_routes_edge(routes, a, b);
    return edge != NONE && !routes->edge_down[edge] ? edge : NONE;
}

/* Appends the edges from `site` back to the source of a search. Returns the new length. */
static uint32_t trace_back(struct fc_routes *routes, const uint32_t *via, uint32_t site,
                           uint32_t length)
{
    while (via[site] != NONE) {
        const struct fc_edge *edge = &routes->topology->edges[via[site]];
        routes->path[length++] = via[site];
        site = edge->a == site ? edge->b : edge->a;
    }
    return length;
}

/* The path from the source of a search to `site`. Returns its length. */
static uint32_t trace_forward(struct fc_routes *routes, const uint32_t *via, uint32_t site)
{
    uint32_t length = trace_back(routes, via, site, 0);
    for (uint32_t i = 0; i < length / 2; i++) {
        uint32_t edge = routes->path[i];
        routes->path[i] = routes->path[length - 1 - i];
        routes->path[length - 1 - i] = edge;
    }
    return length;
}

static uint32_t shortest_path(struct fc_routes *routes, uint32_t from, uint32_t to)
{
    const struct source *here = &routes->sources[from], *there = &routes->sources[to];
    uint32_t busier = here->scanned >= there->scanned ? from : to;
    if (!here->tree && !there->tree && routes->tree_count < routes->tree_count_max &&
        routes->sources[busier].scanned >= 2 * routes->topology->edge_count)
        compute_tree(routes, busier);
    if (there->tree)
        return trace_back(routes, there->tree, from, 0);
    if (here->tree)
        return trace_forward(routes, here->tree, to);
    uint32_t middle = meet(routes, from, to);
    return trace_back(routes, routes->backward.via, middle,
                      trace_forward(routes, routes->forward.via, middle));
}

bool fc_routes_find(struct fc_routes *routes, uint32_t low, uint32_t high, struct fc_route *route)
{
    uint32_t length = 1;
    uint64_t latency_us = 0;
    assert(low < high && !routes->topology->whole);
    if (!are_connected(routes, low, high))
        return false;
    routes->path[0] = direct_edge(routes, low, high);
    if (routes->path[0] == NONE)
        length = shortest_path(routes, low, high);
    for (uint32_t i = 0; i < length; i++)
        latency_us += routes->topology->edges[routes->path[i]].latency_us;
    *route = (struct fc_route){saturate(latency_us), length, routes->path};
    return true;
}

uint32_t fc_routes_latency_us(struct fc_routes *routes, uint32_t from, uint32_t to)
{
    if (!are_connected(routes, from, to))
        return NONE;
    uint32_t edge = direct_edge(routes, from, to);
    if (edge != NONE)
        return routes->topology->edges[edge].latency_us;
    const struct source *source = &routes->sources[from];
    if (!source->tree && routes->forward_tree != from)
        compute_tree(routes, from);
    return source->tree ? source->tree[routes->topology->node_count + to]
                        : saturate(routes->forward.cost[to] >> 32);
}

/* -- outages ---------------------------------------------------------------------------------- */

/* Breadth-first search from the first site of a component. */
static void mark_part(struct fc_routes *routes, uint32_t first)
{
    const struct fc_topology *topology = routes->topology;
    uint32_t *queue = routes->path, count = 0;
    queue[count++] = routes->part[first] = first;
    for (uint32_t at = 0; at < count; at++)
        for (uint64_t i = topology->first[queue[at]]; i < topology->first[queue[at] + 1]; i++) {
            uint32_t next = topology->neighbours[i];
            if (routes->part[next] != NONE || routes->site_down[next] ||
                routes->edge_down[routes->slot_edge[i]])
                continue;
            routes->part[next] = first;
            queue[count++] = next;
        }
}

static void find_parts(struct fc_routes *routes)
{
    const struct fc_topology *topology = routes->topology;
    uint32_t first = NONE;
    memset(routes->part, 0xff, topology->node_count * sizeof *routes->part);
    for (uint32_t i = 0; i < topology->node_count; i++) {
        if (routes->site_down[i] || routes->part[i] != NONE)
            continue;
        first = first == NONE ? i : first;
        if (topology->whole)
            routes->part[i] = first;
        else
            mark_part(routes, i);
    }
}

static void drop_trees(struct fc_routes *routes)
{
    routes->forward_tree = NONE;
    routes->tree_count = 0;
    for (uint32_t i = 0; routes->sources && i < routes->topology->node_count; i++) {
        free(routes->sources[i].tree);
        routes->sources[i] = (struct source){0};
    }
}

static void count_outage(uint32_t *counts, const uint32_t *list, uint32_t length, bool down)
{
    for (uint32_t i = 0; i < length; i++) {
        assert(down || counts[list[i]] > 0);
        counts[list[i]] = down ? counts[list[i]] + 1 : counts[list[i]] - 1;
    }
}

void fc_routes_set_outage(struct fc_routes *routes, const struct fc_outage *outage, bool down)
{
    count_outage(routes->site_down, outage->sites, outage->site_count, down);
    count_outage(routes->edge_down, outage->edges, outage->edge_count, down);
    drop_trees(routes);
    find_parts(routes);
}

/* -- lifecycle -------------------------------------------------------------------------------- */

/* Edges ascend by (a, b), so they reach each site in the order of its neighbours. */
static void index_edges(struct fc_routes *routes)
{
    const struct fc_topology *topology = routes->topology;
    uint32_t *filled = routes->path;
    memset(filled, 0, topology->node_count * sizeof *filled);
    for (uint32_t i = 0; i < topology->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[i];
        routes->slot_edge[topology->first[edge->a] + filled[edge->a]++] = i;
        routes->slot_edge[topology->first[edge->b] + filled[edge->b]++] = i;
    }
}

static bool prepare_graph(struct fc_routes *routes, uint64_t tree_bytes)
{
    const struct fc_topology *topology = routes->topology;
    routes->tree_count_max = tree_bytes / (2 * sizeof(uint32_t) * topology->node_count);
    routes->tie_range = UINT32_MAX / topology->node_count;
    routes->slot_edge = malloc((2 * topology->edge_count + 1) * sizeof *routes->slot_edge);
    routes->edge_down = calloc(topology->edge_count + 1, sizeof *routes->edge_down);
    routes->sources = calloc(topology->node_count, sizeof *routes->sources);
    routes->path = malloc(2 * sizeof *routes->path * topology->node_count);
    if (!routes->slot_edge || !routes->edge_down || !routes->sources || !routes->path)
        return false;
    index_edges(routes);
    return search_init(&routes->forward, topology) && search_init(&routes->backward, topology);
}

enum fc_err fc_routes_create(const struct fc_topology *topology, uint64_t tree_bytes,
                             struct fc_routes **out)
{
    struct fc_routes *routes = calloc(1, sizeof *routes);
    *out = NULL;
    if (!routes)
        return FC_E_NOMEM;
    routes->topology = topology;
    routes->forward_tree = NONE;
    routes->site_down = calloc(topology->node_count, sizeof *routes->site_down);
    routes->part = malloc(topology->node_count * sizeof *routes->part);
    if (!routes->site_down || !routes->part ||
        (!topology->whole && !prepare_graph(routes, tree_bytes))) {
        fc_routes_destroy(routes);
        return FC_E_NOMEM;
    }
    find_parts(routes);
    *out = routes;
    return FC_OK;
}

void fc_routes_destroy(struct fc_routes *routes)
{
    if (!routes)
        return;
    drop_trees(routes);
    search_finish(&routes->forward);
    search_finish(&routes->backward);
    free(routes->sources);
    free(routes->slot_edge);
    free(routes->site_down);
    free(routes->edge_down);
    free(routes->part);
    free(routes->path);
    free(routes);
}
