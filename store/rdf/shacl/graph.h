/* Index over a sorted graph: statements by subject and, on request, by object. */
#ifndef FC_STORE_RDF_SHACL_GRAPH_H
#define FC_STORE_RDF_SHACL_GRAPH_H

#include "store/rdf/graph/rdf.h"

#define FC_SHACL_RDFS "http://www.w3.org/2000/01/rdf-schema#"

struct fc_shacl_range {
    const struct fc_rdf_triple *at;
    size_t count;
};
struct fc_shacl_graph { /* all zero is empty */
    const struct fc_rdf *rdf;
    struct fc_shacl_range all;
    uint32_t terms;
    fc_rdf_id type, subclass_of;     /* rdf:type and rdfs:subClassOf; FC_RDF_NONE if absent */
    size_t *starts, starts_cap;      /* each subject's first statement */
    struct fc_rdf_triple *by_object; /* NULL until fc_shacl_graph_invert */
    size_t *object_starts;
};

/* Indexes `rdf`, reusing the memory of an earlier index. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_shacl_graph_index(struct fc_shacl_graph *graph,
                                             const struct fc_rdf *rdf);
/* Adds the index by object unless it exists. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_shacl_graph_invert(struct fc_shacl_graph *graph);
void fc_shacl_graph_finish(struct fc_shacl_graph *graph);

/* These return an empty range if an argument is FC_RDF_NONE. */
struct fc_shacl_range fc_shacl_graph_about(const struct fc_shacl_graph *graph, fc_rdf_id s);
struct fc_shacl_range fc_shacl_graph_from(const struct fc_shacl_graph *graph, fc_rdf_id s,
                                          fc_rdf_id p);
struct fc_shacl_range fc_shacl_graph_to(const struct fc_shacl_graph *graph, fc_rdf_id o,
                                        fc_rdf_id p);

/* A class followed by all its subclasses (`down`; needs the index by object) or superclasses.
 * free() the array. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_shacl_graph_classes(const struct fc_shacl_graph *graph, fc_rdf_id start,
                                               bool down, fc_rdf_id **classes, size_t *count);

#endif
