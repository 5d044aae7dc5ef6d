#include "sim/topology/route.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define NONE FC_TOPOLOGY_NONE

struct label {           /* of a site, in a search */
    uint32_t latency_us; /* from the source; NONE: not reached */
    uint32_t edge;       /* the last one on the path from the source */
};

/* State of Dijkstra's algorithm. */
struct search {
    struct label *labels;
    uint32_t *reached, reached_count; /* the labels to reset */
    uint64_t *heap, heap_count;       /* latency << 32 | site */
    uint64_t scanned;                 /* edges so far */
};

struct fc_routes {
    const struct fc_topology *topology;
    uint32_t *slot_edge;             /* the edge of each entry of topology->neighbours */
    uint32_t *site_down, *edge_down; /* number of outages */
    uint32_t *part;
    struct label **trees; /* of each site, or NULL; NULL itself if trees are not kept */
    struct search forward, backward;
    uint32_t forward_tree; /* the source whose whole tree `forward` holds, or NONE */
    uint32_t *path;
};

/* -- Dijkstra's algorithm --------------------------------------------------------------------- */

static bool search_init(struct search *search, const struct fc_topology *topology)
{
    search->labels = malloc(topology->node_count * sizeof *search->labels);
    search->reached = malloc(topology->node_count * sizeof *search->reached);
    search->heap = malloc((topology->edge_count + 1) * sizeof *search->heap);
    if (search->labels)
        memset(search->labels, 0xff, topology->node_count * sizeof *search->labels);
    return search->labels && search->reached && search->heap;
}

static void search_finish(struct search *search)
{
    free(search->labels);
    free(search->reached);
    free(search->heap);
}

static void push(struct search *search, uint64_t item)
{
    uint64_t at = search->heap_count++;
    for (; at > 0 && search->heap[(at - 1) / 2] > item; at = (at - 1) / 2)
        search->heap[at] = search->heap[(at - 1) / 2];
    search->heap[at] = item;
}

static uint64_t pop(struct search *search)
{
    uint64_t *heap = search->heap, least = heap[0], last = heap[--search->heap_count], at = 0;
    for (uint64_t child = 1; child < search->heap_count; child = 2 * at + 1) {
        if (child + 1 < search->heap_count && heap[child + 1] < heap[child])
            child++;
        if (heap[child] >= last)
            break;
        heap[at] = heap[child];
        at = child;
    }
    heap[at] = last;
    return least;
}

static void reach(struct search *search, uint32_t site, struct label label)
{
    if (search->labels[site].latency_us == NONE)
        search->reached[search->reached_count++] = site;
    search->labels[site] = label;
    push(search, (uint64_t)label.latency_us << 32 | site);
}

static void search_start(struct search *search, uint32_t source)
{
    while (search->reached_count > 0)
        search->labels[search->reached[--search->reached_count]].latency_us = NONE;
    search->heap_count = search->scanned = 0;
    reach(search, source, (struct label){0, NONE});
}

/* Very long paths saturate, so that they are not mistaken for no path. */
static uint32_t saturate(uint64_t latency_us)
{
    return latency_us < NONE ? (uint32_t)latency_us : NONE - 1;
}

struct meeting { /* the best site so far at which two searches meet */
    const struct search *other;
    uint64_t latency_us;
    uint32_t site;
};

/* Settles the nearest site. `meeting` is NULL in a search from one side. */
static void search_step(const struct fc_routes *routes, struct search *search,
                        struct meeting *meeting)
{
    const struct fc_topology *topology = routes->topology;
    uint64_t item = pop(search);
    uint32_t site = (uint32_t)item;
    if (search->labels[site].latency_us < item >> 32)
        return; /* a shorter path was found after this entry was pushed */
    search->scanned += topology->first[site + 1] - topology->first[site];
    for (uint64_t i = topology->first[site]; i < topology->first[site + 1]; i++) {
        uint32_t next = topology->neighbours[i], edge = routes->slot_edge[i];
        uint32_t latency_us = saturate((item >> 32) + topology->neighbour_us[i]);
        if (latency_us >= search->labels[next].latency_us || routes->edge_down[edge] ||
            routes->site_down[next])
            continue;
        reach(search, next, (struct label){latency_us, edge});
        uint64_t rest_us = meeting ? meeting->other->labels[next].latency_us : NONE;
        if (rest_us != NONE && latency_us + rest_us < meeting->latency_us) {
            meeting->latency_us = latency_us + rest_us;
            meeting->site = next;
        }
    }
}

static const struct label *tree_of(struct fc_routes *routes, uint32_t source)
{
    size_t bytes = routes->topology->node_count * sizeof(struct label);
    if (routes->trees && routes->trees[source])
        return routes->trees[source];
    if (routes->forward_tree != source) {
        search_start(&routes->forward, source);
        while (routes->forward.heap_count > 0)
            search_step(routes, &routes->forward, NULL);
        routes->forward_tree = source;
    }
    if (routes->trees) {
        routes->trees[source] = malloc(bytes);
        assert(routes->trees[source]);
        memcpy(routes->trees[source], routes->forward.labels, bytes);
    }
    return routes->forward.labels;
}

/* The edges that a search will have scanned after its next step. */
static uint64_t cost_after_step(const struct fc_routes *routes, const struct search *search)
{
    const uint64_t *first = &routes->topology->first[(uint32_t)search->heap[0]];
    return search->scanned + first[1] - first[0];
}

/* Bidirectional search between two connected sites. Returns a site on the shortest path. The
 * cheaper side advances, which postpones the hubs of a scale-free graph. */
static uint32_t meet(struct fc_routes *routes, uint32_t from, uint32_t to)
{
    struct search *forward = &routes->forward, *backward = &routes->backward;
    struct meeting meeting = {.latency_us = UINT64_MAX, .site = NONE};
    routes->forward_tree = NONE;
    search_start(forward, from);
    search_start(backward, to);
    while (forward->heap_count > 0 && backward->heap_count > 0 &&
           (forward->heap[0] >> 32) + (backward->heap[0] >> 32) < meeting.latency_us) {
        bool ahead = cost_after_step(routes, forward) <= cost_after_step(routes, backward);
        meeting.other = ahead ? backward : forward;
        search_step(routes, ahead ? forward : backward, &meeting);
    }
    assert(meeting.site != NONE);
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
    uint64_t low = topology->first[a], high = topology->first[a + 1];
    while (low < high) {
        uint64_t middle = low + (high - low) / 2;
        if (topology->neighbours[middle] == b)
            return routes->slot_edge[middle];
        if (topology->neighbours[middle] < b)
            low = middle + 1;
        else
            high = middle;
    }
    return NONE;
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
static uint32_t trace_back(struct fc_routes *routes, const struct label *labels, uint32_t site,
                           uint32_t length)
{
    while (labels[site].edge != NONE) {
        const struct fc_edge *edge = &routes->topology->edges[labels[site].edge];
        routes->path[length++] = labels[site].edge;
        site = edge->a == site ? edge->b : edge->a;
    }
    return length;
}

static uint32_t path_by_search(struct fc_routes *routes, uint32_t low, uint32_t high)
{
    uint32_t middle = meet(routes, low, high);
    uint32_t length = trace_back(routes, routes->forward.labels, middle, 0);
    for (uint32_t i = 0; i < length / 2; i++) {
        uint32_t edge = routes->path[i];
        routes->path[i] = routes->path[length - 1 - i];
        routes->path[length - 1 - i] = edge;
    }
    return trace_back(routes, routes->backward.labels, middle, length);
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
        length = routes->trees ? trace_back(routes, tree_of(routes, high), low, 0)
                               : path_by_search(routes, low, high);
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
    return edge != NONE ? routes->topology->edges[edge].latency_us
                        : tree_of(routes, from)[to].latency_us;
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
    for (uint32_t i = 0; routes->trees && i < routes->topology->node_count; i++) {
        free(routes->trees[i]);
        routes->trees[i] = NULL;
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

static bool prepare_graph(struct fc_routes *routes, uint32_t sources)
{
    const struct fc_topology *topology = routes->topology;
    uint64_t tree_bytes = (uint64_t)sources * topology->node_count * sizeof(struct label);
    routes->slot_edge = malloc((2 * topology->edge_count + 1) * sizeof *routes->slot_edge);
    routes->edge_down = calloc(topology->edge_count + 1, sizeof *routes->edge_down);
    routes->path = malloc((size_t)2 * topology->node_count * sizeof *routes->path);
    if (!routes->slot_edge || !routes->edge_down || !routes->path ||
        !search_init(&routes->forward, topology))
        return false;
    index_edges(routes);
    if (tree_bytes > FC_ROUTES_TREE_BYTES_MAX)
        return search_init(&routes->backward, topology);
    routes->trees = calloc(topology->node_count, sizeof(struct label *));
    return routes->trees != NULL;
}

enum fc_err fc_routes_create(const struct fc_topology *topology, uint32_t sources,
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
        (!topology->whole && !prepare_graph(routes, sources))) {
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
    free(routes->trees);
    free(routes->slot_edge);
    free(routes->site_down);
    free(routes->edge_down);
    free(routes->part);
    free(routes->path);
    free(routes);
}
