/* Routing over the edges of a topology. Two sites use the edge between them if there is one, and
 * otherwise the path with the lowest latency. A route is the same in both directions. Edges and
 * sites can be taken down and brought back.
 *
 * Paths of equal latency are ranked by a hash of their edges. That spreads routes over them, as
 * equal-cost multipath routing does, and keeps a route unchanged by outages elsewhere.
 *
 * A route is found by bidirectional search. Once the searches from one site have cost as much as
 * its whole shortest-path tree, the tree is computed and kept, as far as a memory limit allows. */
#ifndef FC_SIM_ROUTE_H
#define FC_SIM_ROUTE_H

#include "sim/topology/topology.h"

struct fc_routes;

/* The topology is borrowed. `tree_bytes`: the memory for trees. FC_E_NOMEM. Running out of memory
 * later ends the program. */
enum fc_err fc_routes_create(const struct fc_topology *topology, uint64_t tree_bytes,
                             struct fc_routes **routes);
void fc_routes_destroy(struct fc_routes *routes); /* NULL is fine */

struct fc_route {
    uint32_t latency_us; /* one way */
    uint32_t edge_count;
    const uint32_t *edges; /* indexes into the topology's, in order; valid until the next call */
};
/* From the lower of two different sites of a graph to the higher. False: there is no route. */
bool fc_routes_find(struct fc_routes *routes, uint32_t low, uint32_t high, struct fc_route *route);
/* The latency of that route, for many destinations of one source: it computes the source's whole
 * tree. FC_TOPOLOGY_NONE: there is no route. */
uint32_t fc_routes_latency_us(struct fc_routes *routes, uint32_t from, uint32_t to);
/* The connected component of a site, as the number of its first site. FC_TOPOLOGY_NONE: the site
 * is down. Works on whole topologies too. */
uint32_t fc_routes_part(const struct fc_routes *routes, uint32_t site);
/* The index of the edge between two sites, up or down; FC_TOPOLOGY_NONE if there is none. */
uint32_t fc_routes_edge(const struct fc_routes *routes, uint32_t a, uint32_t b);

/* Sites and edges that fail together. */
struct fc_outage {
    uint32_t *sites, site_count;
    uint32_t *edges, edge_count;
};
/* Begins or ends an outage and discards all routes. Outages may overlap: a site or edge is back
 * when the last one that names it has ended. */
void fc_routes_set_outage(struct fc_routes *routes, const struct fc_outage *outage, bool down);

#endif
