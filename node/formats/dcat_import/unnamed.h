/* Generated IRIs for datasets and services that a catalogue describes as blank nodes. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_UNNAMED_H
#define FC_NODE_FORMATS_DCAT_IMPORT_UNNAMED_H

#include "store/rdf/graph/rdf.h"

/* Gives each listed or top-level blank dataset or service an IRI that is stable across imports,
 * derived from its dct:identifier, else its landing page, else all its statements. Nodes that
 * belong to another entry need none. The graph is sorted before and after; fc_dcat_listed_names
 * (node/formats/dcat_import/listed.h) must have run. FC_E_NOMEM, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_dcat_unnamed(struct fc_rdf *rdf);

#endif
