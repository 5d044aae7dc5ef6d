/* Graph internals, shared by store/rdf/graph/rdf.c (insertion) and store/rdf/graph/sort.c (sorting
 * and lookup). */
#ifndef FC_STORE_RDF_GRAPH_INTERNAL_H
#define FC_STORE_RDF_GRAPH_INTERNAL_H

#include "store/rdf/graph/terms.h"

struct fc_rdf {
    struct fc_rdf_terms terms;
    struct fc_rdf_triple *triples;
    size_t triple_count, triple_cap;
    struct fc_rdf_quad *named; /* statements in named graphs */
    size_t named_count, named_cap;
    uint32_t documents; /* the number read into it */
    /* Subject index of a large sorted graph: the first statement of each group of subjects. */
    size_t *starts, start_count;
    size_t placed; /* the statement count when it was built; 0: no index */
};

#endif
