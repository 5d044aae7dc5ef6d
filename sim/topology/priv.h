/* The inside of topologies, for the files that make them up. */
#ifndef FC_SIM_TOPOLOGY_PRIV_H
#define FC_SIM_TOPOLOGY_PRIV_H

#include "net/wire/rng.h"
#include "sim/topology/topology.h"

/* Writes the fault's text (NULL: nowhere) and returns `err`. */
enum fc_err fc_topology_fail(struct fc_topology_fault *fault, enum fc_err err, const char *format,
                             ...) __attribute__((format(printf, 3, 4)));

/* A generator that follows from the seed and a label. */
struct fc_rng fc_topology_rng(uint64_t seed, const char *label);

/* settle.c: puts sites on the European map by the specification's countries, hubs first where it
 * asks for them, the others in random order. FC_E_ARG. */
FC_MUST_USE enum fc_err fc_topology_settle(const struct fc_topology_spec *spec, struct fc_rng *rng,
                                           struct fc_site *sites, struct fc_topology_fault *fault);

/* The latency of a distance, by the map's formula; at least 1. */
uint32_t fc_topology_distance_us(const struct fc_latency *latency, uint32_t distance_m);
/* By the map, at least 1. Both are placed. */
uint32_t fc_topology_map_us(const struct fc_latency *latency, const struct fc_site *a,
                            const struct fc_site *b);

/* Gives a latency to each edge that has FC_TOPOLOGY_NONE. FC_E_ARG: by the map, and not placed. */
FC_MUST_USE enum fc_err fc_topology_time(struct fc_topology *topology,
                                         const struct fc_latency *latency, struct fc_rng *rng,
                                         struct fc_topology_fault *fault);

/* By this comment, a reader knows an edge list that this program wrote. */
#define FC_EDGE_LIST_START "# The nodes in their order"

/* The writers, in file.c and graph.c. FC_E_ARG: the format cannot hold it; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_edge_list_write(const struct fc_topology *topology, struct fc_buf *out,
                                           struct fc_topology_fault *fault);
FC_MUST_USE enum fc_err fc_graphml_write(const struct fc_topology *topology, struct fc_buf *out,
                                         struct fc_topology_fault *fault);

#endif
