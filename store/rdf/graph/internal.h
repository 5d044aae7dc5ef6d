/* What a graph consists of, for store/rdf/graph/rdf.c, which fills it, and store/rdf/graph/order.c,
 * which sorts it and looks things up. */
#ifndef FC_STORE_RDF_GRAPH_INTERNAL_H
#define FC_STORE_RDF_GRAPH_INTERNAL_H

#include "store/rdf/graph/terms.h"

struct fc_rdf {
    struct fc_rdf_terms terms;
    struct fc_rdf_triple *triples;
    size_t triple_count, triple_cap;
    struct fc_rdf_quad *named; /* those in graphs that have names */
    size_t named_count, named_cap;
    uint32_t documents; /* that were read into it */
    /* Of a large graph that is sorted: where the statements of each few subjects begin. */
    size_t *starts, start_count;
    size_t placed; /* how many statements there were then; 0: it is not known where any is */
};

#endif
