/* A catalogue put together from its pages, as people save and portals send them. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_CATALOGUE_H
#define FC_NODE_FORMATS_DCAT_IMPORT_CATALOGUE_H

#include "node/formats/dcat_import/pages.h"
#include "store/rdf/contexts/contexts.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"

struct fc_catalogue {            /* all zero is empty */
    struct fc_contexts contexts; /* set before the first page is added */
    bool strict; /* so is this: a page of which anything would be mended or left out is refused */
    struct fc_rdf *rdf;
    struct fc_rdf_diagnostics odds; /* values that were mended or left out */
    struct fc_dcat_pages pages;
};
/* Adds a page. `syntax` 0: as its name or its beginning say; FC_E_ARG where neither does. `name`
 * and `base`, which may be NULL, are borrowed until the catalogue ends. Otherwise as fc_rdf_read.
 */
FC_MUST_USE enum fc_err fc_catalogue_add(struct fc_catalogue *catalogue, const char *name,
                                         enum fc_rdf_syntax syntax, struct fc_span bytes,
                                         const char *base, struct fc_rdf_fault *fault);
/* All pages are there: the graph is made ready for node/ingest/import/harvest.h. FC_E_BOUND,
 * FC_E_NOMEM.
 */
FC_MUST_USE enum fc_err fc_catalogue_close(struct fc_catalogue *catalogue);
/* A context was not to be had: what is not in the catalogue may only not have been understood. */
bool fc_catalogue_lacks_context(const struct fc_catalogue *catalogue);
void fc_catalogue_finish(struct fc_catalogue *catalogue);

#endif
