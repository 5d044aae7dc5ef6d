/* The inside of topologies, for the files that make them up. */
#ifndef FC_SIM_TOPOLOGY_PRIV_H
#define FC_SIM_TOPOLOGY_PRIV_H

#include "net/wire/rng.h"
#include "sim/topology/topology.h"

/* settle.c: puts sites on the European map by the specification's countries, hubs first where it
 * asks for them, the others in random order. FC_E_ARG. */
enum fc_err fc_topology_settle(const struct fc_topology_spec *spec, struct fc_rng *rng,
                               struct fc_site *sites, struct fc_topology_fault *fault);
/* By the map, at least 1. Both are placed. */
uint32_t fc_topology_map_us(const struct fc_latency *latency, const struct fc_site *a,
                            const struct fc_site *b);

/* The writers, in file.c and graph.c. FC_E_ARG: the format cannot hold it; FC_E_NOMEM. */
enum fc_err fc_edge_list_write(const struct fc_topology *topology, struct fc_buf *out,
                               struct fc_topology_fault *fault);
enum fc_err fc_graphml_write(const struct fc_topology *topology, struct fc_buf *out,
                             struct fc_topology_fault *fault);

#endif
