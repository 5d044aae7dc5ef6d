/* Underlay: the physical network under the nodes of a run. It knows the site of each node and the
 * route between two nodes, applies outages and the speeds of edges, and counts the traffic on each
 * edge and border. docs/simulate/topologies.md describes the model.
 *
 * Routes are cached per pair of sites, together with the traffic sent over them. That traffic is
 * added to the edges of the route only before routes change and at the end of each interval, so a
 * message costs one hash lookup. Running out of memory after creation ends the program. */
#ifndef FC_SIM_UNDERLAY_H
#define FC_SIM_UNDERLAY_H

#include "sim/results/summary.h"
#include "sim/topology/route.h"

struct fc_underlay_config {
    const struct fc_topology *topology; /* borrowed */
    uint32_t *site_of; /* of each node; borrowed, and changed by fc_underlay_place */
    uint32_t nodes;
    uint32_t site_latency_us; /* between two nodes at one site; 0: fc_underlay_site_latency_us */
};

struct fc_underlay;

/* Creates an underlay, which the caller destroys. May fail with FC_E_NOMEM. */
enum fc_err fc_underlay_create(const struct fc_underlay_config *config,
                               struct fc_underlay **underlay);
void fc_underlay_destroy(struct fc_underlay *underlay); /* NULL is fine */

/* Returns the default latency between two nodes at the same site. If the topology connects all
 * sites directly (`whole`), this is what its latency model gives for a distance of 0. If it is a
 * graph with explicit edges, this is 250 us. */
uint32_t fc_underlay_site_latency_us(const struct fc_topology *topology);
const struct fc_routes *fc_underlay_routes(const struct fc_underlay *underlay);
uint32_t fc_underlay_site(const struct fc_underlay *underlay, uint32_t node);

/* Sets the site of a node that has no connections yet. */
void fc_underlay_place(struct fc_underlay *underlay, uint32_t node, uint32_t site);

/* -- routes between nodes --------------------------------------------------------------------- */

bool fc_underlay_connected(const struct fc_underlay *underlay, uint32_t a, uint32_t b);

/* The one-way latency between two nodes, or FC_TOPOLOGY_NONE if there is no route. */
uint32_t fc_underlay_latency_us(struct fc_underlay *underlay, uint32_t from, uint32_t to);

/* The same without filling the cache, for a caller that asks about all destinations of one node. */
uint32_t fc_underlay_scan_latency_us(struct fc_underlay *underlay, uint32_t from, uint32_t to);

/* Whether any edge has a speed. */
bool fc_underlay_has_speeds(const struct fc_underlay *underlay);

/* Queues a message at the slowest edge of its route. Returns when its last bit has passed that
 * edge, or `now_us` if no edge of the route has a speed. */
uint64_t fc_underlay_transmit(struct fc_underlay *underlay, uint32_t from, uint32_t to,
                              uint64_t bytes, uint64_t now_us);

/* Begins or ends an outage. Routes are recomputed. */
void fc_underlay_set_outage(struct fc_underlay *underlay, const struct fc_outage *outage,
                            bool down);

/* Edges whose quality changes for a time. Routes stay as they are, as with routing protocols whose
 * metrics are configured. Where changes overlap, the latest sets an edge's latency, and jitter and
 * loss add up. */
struct fc_edge_change {
    const uint32_t *edges; /* ascending; borrowed until the change ends, and identifies it */
    uint32_t edge_count;
    uint32_t latency_us; /* 0: as it was */
    uint32_t jitter_us, loss_ppm;
};
void fc_underlay_begin_change(struct fc_underlay *underlay, const struct fc_edge_change *change);
void fc_underlay_end_change(struct fc_underlay *underlay, const struct fc_edge_change *change);

/* The jitter and the loss that changed edges add to the route between two nodes. */
uint32_t fc_underlay_jitter_us(struct fc_underlay *underlay, uint32_t a, uint32_t b);
uint32_t fc_underlay_loss_ppm(struct fc_underlay *underlay, uint32_t a, uint32_t b);

/* The sites at the ends of a route, and one in between. */
struct fc_transit {
    uint32_t from, via, to;
};

/* Looks for a route in use whose two ends are not flagged, but which passes through a flagged site.
 * `flagged` is indexed by site. Returns true and fills `transit` if there is such a route. */
bool fc_underlay_find_transit(struct fc_underlay *underlay, const bool *flagged,
                              struct fc_transit *transit);

/* -- traffic ---------------------------------------------------------------------------------- */

/* Records the load of the edges in intervals of this length from now on. May fail with
 * FC_E_NOMEM. */
enum fc_err fc_underlay_record_loads(struct fc_underlay *underlay, uint64_t interval_us);

/* Counts a message on the current route. A message without a route is not counted. */
void fc_underlay_count(struct fc_underlay *underlay, uint64_t now_us, uint32_t from, uint32_t to,
                       uint64_t bytes);

/* Completes the counts, which cover `period_us`, and adds measures and warnings to a summary. */
void fc_underlay_summarize(struct fc_underlay *underlay, uint64_t period_us,
                           struct fc_summary *summary);

/* Writes edges.csv, edge_loads.csv and borders.csv, if they have rows. Call fc_underlay_summarize
 * first. May fail with FC_E_IO (see errno), FC_E_FULL or FC_E_NOMEM. */
enum fc_err fc_underlay_write(const struct fc_underlay *underlay, const char *dir);

#endif
