/* Datasets and services that a catalogue gives no IRI. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_UNNAMED_H
#define FC_NODE_FORMATS_DCAT_IMPORT_UNNAMED_H

#include "store/rdf/graph/rdf.h"

/* Gives each that a catalogue lists, or that stands by itself, a name by which it is known again
 * the next time: of its dct:identifier, else of its landing page, else of all that it says. What
 * belongs to another entry needs none. The graph is sorted, and is so again; what has a name of its
 * own (node/formats/dcat_import/listed.h) has it already. FC_E_NOMEM, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_dcat_unnamed(struct fc_rdf *rdf);

#endif
