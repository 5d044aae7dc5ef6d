/* Listed resources: the objects of a catalogue's dcat:dataset, dcat:service and dcat:resource,
 * whether or not the file describes them. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_LISTED_H
#define FC_NODE_FORMATS_DCAT_IMPORT_LISTED_H

#include "store/rdf/graph/rdf.h"

/* Term ids of the listing properties, for a fast test while scanning all statements. */
struct fc_dcat_lists {
    fc_rdf_id dataset, service, resource; /* FC_RDF_NONE: not used in the graph */
};

struct fc_dcat_lists fc_dcat_lists_in(const struct fc_rdf *rdf);

/* Whether a statement lists a resource in a catalogue. */
static inline bool fc_dcat_lists(const struct fc_dcat_lists *lists,
                                 const struct fc_rdf_triple *triple)
{
    return triple->p == lists->dataset || triple->p == lists->service ||
           triple->p == lists->resource;
}

/* Whether a node becomes an entry when it is imported: a dataset, data service, series, other
 * dcat:Resource or sub-catalogue. */
bool fc_dcat_is_entry(const struct fc_rdf *rdf, fc_rdf_id id);

/* The class IRI that this statement implies for its object; NULL if it is not a listing statement.
 */
const char *fc_dcat_listed_implied_class(const struct fc_rdf *rdf,
                                         const struct fc_rdf_triple *triple);

/* Adds the classes that listing implies. A node listed as a dataset or service is one, even if its
 * description omits the class. A node that is listed otherwise, or has dcat:inCatalog, is a
 * resource, such as a tool or guide with a publisher-defined class. The graph is sorted before and
 * after. May return FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_dcat_listed_classes(struct fc_rdf *rdf);

/* Names each listed blank node after its dct:identifier, if that is an IRI that no other node has.
 * The graph is sorted before and after. May return FC_E_NOMEM or FC_E_BOUND. */
enum fc_err fc_dcat_listed_assign_iris(struct fc_rdf *rdf);

/* Calls back once, in order, for each IRI that is listed but not described. May return
 * FC_E_NOMEM. */
enum fc_err fc_dcat_listed_each_undescribed(const struct fc_rdf *rdf,
                                            void (*each)(void *ctx, const char *iri), void *ctx);

#endif
