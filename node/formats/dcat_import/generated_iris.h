/* Generated IRIs for datasets and services that a catalogue describes as blank nodes. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_GENERATED_IRIS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_GENERATED_IRIS_H

#include "store/rdf/graph/rdf.h"

#define FC_DCAT_UNNAMED "urn:fedcat:unnamed:"
enum { FC_DCAT_UNNAMED_BYTES = sizeof FC_DCAT_UNNAMED + 32 };
/* The generated IRIs, which have consecutive term ids in the graph. */
struct fc_dcat_generated {
    fc_rdf_id first;
    uint32_t count;
};

/* Gives blank datasets and services IRIs that stay the same from one import to the next. A node
 * gets one if a catalogue lists it, or if nothing refers to it. Any other belongs to the entry that
 * refers to it, and needs none.
 *
 * The IRI is a hash of the node's dct:identifier, else of its landing page, else of all its
 * statements. An identifier or landing page that several nodes share is not used.
 *
 * The graph is sorted before and after. Call fc_dcat_listed_assign_iris (listed.h) first. May
 * return FC_E_NOMEM or FC_E_BOUND. */
enum fc_err fc_dcat_generate_iris(struct fc_rdf *rdf, struct fc_dcat_generated *generated);

/* Writes FC_DCAT_UNNAMED followed by the first 16 bytes of the hash in hex. */
void fc_dcat_unnamed_iri(const struct fc_hash *hash, char out[FC_DCAT_UNNAMED_BYTES]);

/* An order-independent hash of the statements of a node and of its blank nodes. */
struct fc_hash fc_dcat_content_hash(const struct fc_rdf *rdf, fc_rdf_id node);

#endif
