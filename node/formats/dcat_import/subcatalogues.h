/* Sub-catalogues, such as the sections of a portal or the catalogues of its members. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_SUBCATALOGUES_H
#define FC_NODE_FORMATS_DCAT_IMPORT_SUBCATALOGUES_H

#include "store/rdf/graph/rdf.h"
#include "store/util/err.h"

/* Turns each sub-catalogue with an IRI into an entry. Its resources get dcat:inCatalog instead of
 * being listed, so its description stays short however many there are. The graph is sorted before
 * and after; listed resources must already have classes and names
 * (node/formats/dcat_import/listed.h). May return FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_dcat_subcatalogues_to_entries(struct fc_rdf *rdf);

#endif
