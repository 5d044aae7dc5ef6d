/* Graph algorithms and GraphML; igraph underneath, under one lock, with its generator and handlers
 * put back afterwards. Random graphs follow from the generator that is handed in, by whole numbers
 * and operations IEEE 754 fixes, so that every machine makes the same. */
#ifndef FC_SIM_GRAPH_H
#define FC_SIM_GRAPH_H

#include "net/wire/rng.h"
#include "sim/topology/topology.h"

/* A simple undirected graph: edges a < b, ascending, no latency yet. */
struct fc_graph {
    uint32_t node_count;
    uint64_t edge_count;
    struct fc_edge *edges; /* owned: free() */
};
/* Ring, torus (spec->rows set), star, erdos-renyi by probability, regular, barabasi-albert or
 * watts-strogatz; parameters have been checked. FC_E_NOMEM; FC_E_ARG: igraph refused. */
enum fc_err fc_graph_make(const struct fc_topology_spec *spec, struct fc_rng *rng,
                          struct fc_graph *out, struct fc_topology_fault *fault);
/* How many parts there are, and which nodes are in the largest (the first of equals): one flag a
 * node, freed with free(). FC_E_NOMEM. */
enum fc_err fc_graph_parts(uint32_t node_count, const struct fc_edge *edges,
                           uint64_t edge_count, uint32_t *parts, bool **in_largest,
                           uint32_t *largest);
/* Fills in parts, clustering and paths of a topology that is not whole. FC_E_NOMEM. */
enum fc_err fc_graph_measure(const struct fc_topology *topology, uint32_t sources_max,
                             struct fc_topology_shape *shape);

/* -- graphs with attributes, GraphML and GML -------------------------------------------------- */

enum fc_graph_element {
    FC_GRAPH_ITSELF, /* has the one index 0 */
    FC_GRAPH_NODES,
    FC_GRAPH_EDGES,
};
/* One attribute of the graph, a node or an edge. Its strings last for one call. */
struct fc_graph_value {
    enum fc_graph_element element;
    const char *name;
    uint32_t index;
    const char *text; /* NULL: it is a number; empty: this element has no value */
    double number;    /* NAN: this element has no value. The graph's own booleans are 0 or 1. */
    bool unsupported; /* of another type, such as a node's boolean */
};
/* Called in this order, with the values of one attribute in a row from index 0. They run under
 * igraph's lock, and may call nothing in this header. */
struct fc_graph_reader {
    void *ctx;
    void (*nodes)(void *ctx, uint64_t count, bool directed);
    void (*edge)(void *ctx, uint32_t from, uint32_t to);
    void (*value)(void *ctx, const struct fc_graph_value *value);
};
/* Reads the first graph of a GraphML or GML text, which is not empty. FC_E_FORMAT, with "Line 5:
 * what" where XML is broken; FC_E_NOMEM. */
enum fc_err fc_graph_read(struct fc_span text, bool gml,
                          const struct fc_graph_reader *reader,
                          struct fc_topology_fault *fault);

#endif
