/* An index over a sorted RDF graph (fc_rdf_sort), for SHACL. It finds statements by subject and, on
 * request, by object. */
#ifndef FC_STORE_RDF_SHACL_GRAPH_H
#define FC_STORE_RDF_SHACL_GRAPH_H

#include "store/rdf/graph/rdf.h"

#define FC_SHACL_RDFS "http://www.w3.org/2000/01/rdf-schema#"

/* Consecutive statements, borrowed from the graph or its index. */
struct fc_shacl_range {
    const struct fc_rdf_triple *triples;
    size_t count;
};

struct fc_shacl_graph { /* all zero is empty */
    const struct fc_rdf *rdf;
    struct fc_shacl_range all;
    uint32_t term_count;
    fc_rdf_id type, subclass_of; /* rdf:type and rdfs:subClassOf; FC_RDF_NONE if absent */
    size_t *starts, starts_cap;  /* by subject id: the position of its first statement in `all` */
    /* A copy of the statements, sorted by object and predicate. It is NULL until the index by
     * object is built. */
    struct fc_rdf_triple *by_object;
    size_t *object_starts; /* by object id: the position of its first statement in `by_object` */
};

/* Indexes `rdf`, which it borrows, reusing the memory of an earlier index. Can fail with
 * FC_E_NOMEM. */
enum fc_err fc_shacl_graph_index(struct fc_shacl_graph *graph, const struct fc_rdf *rdf);

/* Adds the index by object unless it exists. Can fail with FC_E_NOMEM. */
enum fc_err fc_shacl_graph_index_objects(struct fc_shacl_graph *graph);
void fc_shacl_graph_finish(struct fc_shacl_graph *graph);

/* These return the statements with the given subject `s`, predicate `p` or object `o`. The range is
 * empty if an argument is FC_RDF_NONE. fc_shacl_graph_incoming needs the index by object. */
struct fc_shacl_range fc_shacl_graph_about(const struct fc_shacl_graph *graph, fc_rdf_id s);
struct fc_shacl_range fc_shacl_graph_outgoing(const struct fc_shacl_graph *graph, fc_rdf_id s,
                                              fc_rdf_id p);
struct fc_shacl_range fc_shacl_graph_incoming(const struct fc_shacl_graph *graph, fc_rdf_id o,
                                              fc_rdf_id p);

/* Lists the class `start`, followed by all its direct and indirect superclasses. If `subclasses` is
 * true, lists its subclasses instead, which needs the index by object. The list is empty if `start`
 * is FC_RDF_NONE. The caller frees the array. Can fail with FC_E_NOMEM. */
enum fc_err fc_shacl_graph_classes(const struct fc_shacl_graph *graph, fc_rdf_id start,
                                   bool subclasses, fc_rdf_id **classes, size_t *count);

#endif
