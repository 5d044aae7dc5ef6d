/* Catalogues within a catalogue: the sections of a portal, those of its members. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_SUBCATALOGUES_H
#define FC_NODE_FORMATS_DCAT_IMPORT_SUBCATALOGUES_H

#include "store/rdf/graph/rdf.h"

/* Makes an entry of each that has an IRI: what it lists says itself that it is there
 * (dcat:inCatalog), so that its own description is short, however much that is. The graph is
 * sorted, and is so again; classes and names of what is listed are known
 * (node/formats/dcat_import/listed.h). FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_subcatalogues(struct fc_rdf *rdf);

#endif
