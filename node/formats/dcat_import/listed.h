/* What a catalogue lists (dcat:dataset, dcat:service, dcat:resource), beside what the file says of
 * it. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_LISTED_H
#define FC_NODE_FORMATS_DCAT_IMPORT_LISTED_H

#include "store/rdf/graph/rdf.h"

/* The properties that list something, under their numbers in a graph: few of its statements have
 * one, and whoever goes through all of them sees so at once. */
struct fc_dcat_lists {
    fc_rdf_id dataset, service, resource; /* FC_RDF_NONE: no statement has it */
};
struct fc_dcat_lists fc_dcat_lists_in(const struct fc_rdf *rdf);
static inline bool fc_dcat_lists(const struct fc_dcat_lists *lists,
                                 const struct fc_rdf_triple *triple)
{
    return triple->p == lists->dataset || triple->p == lists->service ||
           triple->p == lists->resource;
}

/* Whether a node is of a class that entries have. */
bool fc_dcat_is_entry(const struct fc_rdf *rdf, fc_rdf_id id);

/* The class that the object of this statement has by being listed, in full; NULL: it lists nothing.
 */
const char *fc_dcat_listed_as(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple);
/* What is listed as a dataset or a service is one, whether or not its own description says so; and
 * what is listed otherwise, or says that it is in a catalogue (dcat:inCatalog), is a resource: a
 * tool or a guide of a class of its publisher's. Adds the class to such nodes. The graph is sorted,
 * and is so again. FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_listed_classes(struct fc_rdf *rdf);
/* What is listed without an IRI is known by its dct:identifier, where that is one that no other
 * node has. The graph is sorted, and is so again. FC_E_NOMEM, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_dcat_listed_names(struct fc_rdf *rdf);
/* Gives each IRI that is listed and of which the graph says nothing, in order and once. FC_E_NOMEM.
 */
FC_MUST_USE enum fc_err fc_dcat_listed_bare(const struct fc_rdf *rdf,
                                            void (*each)(void *ctx, const char *iri), void *ctx);

#endif
