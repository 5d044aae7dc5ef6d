/* Helpers for code that builds a topology: the generators here, and the readers in sim/import. */
#ifndef FC_SIM_TOPOLOGY_CONSTRUCTION_H
#define FC_SIM_TOPOLOGY_CONSTRUCTION_H

#include "net/wire/rng.h"
#include "sim/topology/topology.h"

/* Formats a message into `error`, unless that is NULL, and returns `err`. */
enum fc_err fc_topology_fail(struct fc_topology_fault *error, enum fc_err err, const char *format,
                             ...) __attribute__((format(printf, 3, 4)));

/* Returns a random number generator that depends only on the seed and the label. */
struct fc_rng fc_topology_rng(uint64_t seed, const char *label);

/* Converts a distance to a latency with the formula of the map model. The result is at least 1. */
uint32_t fc_topology_distance_us(const struct fc_latency *latency, uint32_t distance_m);

/* Sets the latency of each edge whose latency is FC_TOPOLOGY_NONE. Returns FC_E_ARG if latencies
 * come from the map and a site has no coordinates. */
enum fc_err fc_topology_time(struct fc_topology *topology, const struct fc_latency *latency,
                             struct fc_rng *rng, struct fc_topology_fault *error);

/* The first line of the edge lists that this program writes, by which a reader recognises them. */
#define FC_EDGE_LIST_START "# The nodes in their order"

#endif
