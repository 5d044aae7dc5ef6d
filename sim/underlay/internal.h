/* State of the underlay, the physical network under the simulated nodes. It is shared by
 * the files of this folder.
 *
 * A "site" is a vertex of the topology, and hosts any number of nodes. A "region" is a country, by
 * its index in the topology. An "arc" is an edge in one direction: its number is twice the edge's
 * index, plus 1 if it leads from b to a.
 *
 * Traffic is first counted as "pending" for its pair of sites. A "flush" later adds it to each edge
 * and border along the route. */
#ifndef FC_SIM_UNDERLAY_INTERNAL_H
#define FC_SIM_UNDERLAY_INTERNAL_H

#include "sim/underlay/loads.h"
#include "sim/underlay/underlay.h"
#include "store/util/hash_map.h"

struct fc_volume {
    uint64_t bytes, messages;
};

/* The cached route between two sites. Direction 0 is from the lower site to the higher. */
struct fc_site_pair {
    uint32_t low, high;
    uint32_t latency_us;          /* with changed edges */
    uint32_t jitter_us, loss_ppm; /* of changed edges */
    uint32_t hops;                /* the number of edges */
    /* The index of the route's first edge in the underlay's `paths`. It is unused for a long route,
     * whose edges are not cached. */
    uint32_t path;
    uint32_t bottleneck;         /* the slowest arc in direction 0, or FC_TOPOLOGY_NONE */
    struct fc_volume pending[2]; /* by direction: traffic that is not flushed yet */
};

struct fc_border {             /* from one country to another */
    struct fc_volume crossing; /* routed across this border */
    uint64_t end_to_end_bytes; /* from nodes in the one to nodes in the other, by any route */
};

struct fc_underlay {
    struct fc_underlay_config config;
    struct fc_routes *routes;
    uint32_t outages;               /* how many are in force */
    struct fc_edge_change *changes; /* in force, the oldest first */
    uint32_t change_count, change_cap;
    uint32_t *region_of;        /* of each node */
    struct fc_site_pair *pairs; /* the route cache */
    uint32_t pair_count, pair_cap;
    struct fc_buf paths;           /* edges of the short routes, as uint32_t */
    struct fc_hash_map pair_index; /* low and high -> index into pairs */
    /* Messages queue at the slowest arc of their route. For each arc, this holds when its queue
     * will be empty. It is NULL if no edge has a speed. */
    uint64_t *free_ns;

    /* Pending traffic between adjacent sites, indexed like topology->neighbours. Allocated on first
     * use. */
    struct fc_volume *direct;
    struct fc_volume *edges;            /* the flushed traffic, by arc */
    struct fc_border *borders;          /* a square matrix over regions; see fc_underlay_border */
    uint64_t bytes, cross_border_bytes; /* all traffic, and the part that crossed a border */
    uint64_t unlocated_bytes;           /* from or to a site without a country */
    uint64_t period_us;                 /* the time that the counts cover */
    struct fc_edge_loads loads;
};

/* Finds or adds the cache entry of two different, connected sites of a graph. It is valid until the
 * next call. */
struct fc_site_pair *fc_underlay_pair(struct fc_underlay *underlay, uint32_t a, uint32_t b);

/* Returns the counter that collects the traffic between two connected sites of a graph until the
 * next flush. */
struct fc_volume *fc_underlay_pending(struct fc_underlay *underlay, uint32_t from, uint32_t to);

/* Returns the pair's route, whose edges are valid until the next query. */
struct fc_route fc_underlay_route(struct fc_underlay *underlay, const struct fc_site_pair *pair);

/* Applies the changes in force to a new cache entry, which has this route. */
void fc_underlay_apply_changes(const struct fc_underlay *underlay, const struct fc_route *route,
                               struct fc_site_pair *pair);

/* Adds the pending traffic of all pairs to edges and borders. */
void fc_underlay_flush(struct fc_underlay *underlay);

/* Flushes and empties the cache. */
void fc_underlay_clear_pairs(struct fc_underlay *underlay);

static inline uint32_t fc_edge_other_end(const struct fc_edge *edge, uint32_t site)
{
    return edge->a == site ? edge->b : edge->a;
}

static inline void fc_volume_add(struct fc_volume *sum, struct fc_volume volume)
{
    sum->bytes += volume.bytes;
    sum->messages += volume.messages;
}

static inline struct fc_border *fc_underlay_border(const struct fc_underlay *underlay,
                                                   uint32_t from, uint32_t to)
{
    return &underlay->borders[(size_t)from * underlay->config.topology->region_count + to];
}

static inline bool fc_underlay_is_border(uint32_t from, uint32_t to)
{
    return from != to && from != FC_TOPOLOGY_NONE && to != FC_TOPOLOGY_NONE;
}

#endif
