/* Generated IRIs for datasets and services that a catalogue describes as blank nodes. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_GENERATED_IRIS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_GENERATED_IRIS_H

#include "store/rdf/graph/rdf.h"

#define FC_DCAT_UNNAMED "urn:fedcat:unnamed:"
enum { FC_DCAT_UNNAMED_BYTES = sizeof FC_DCAT_UNNAMED + 32 };
struct fc_dcat_generated { /* the generated IRIs, which are consecutive terms */
    fc_rdf_id first;
    uint32_t count;
};

/* Gives each listed or top-level blank dataset or service an IRI that is stable across imports,
 * derived from its dct:identifier, else its landing page, else all its statements; a value that
 * several of them share is not used. Nodes that belong to another entry need none. The graph is
 * sorted before and after; fc_dcat_listed_names (node/formats/dcat_import/listed.h) must have run.
 * May return FC_E_NOMEM or FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_dcat_generate_iris(struct fc_rdf *rdf,
                                              struct fc_dcat_generated *generated);

/* Writes FC_DCAT_UNNAMED followed by the first 16 bytes of the hash in hex. */
void fc_dcat_unnamed_iri(const struct fc_hash *hash, char out[FC_DCAT_UNNAMED_BYTES]);

/* An order-independent hash of the statements of a node and of its blank nodes. */
struct fc_hash fc_dcat_content_hash(const struct fc_rdf *rdf, fc_rdf_id node);

#endif
