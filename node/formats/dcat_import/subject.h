/* What a document of an import is about, told from its statements. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_SUBJECT_H
#define FC_NODE_FORMATS_DCAT_IMPORT_SUBJECT_H

#include "store/rdf/graph/rdf.h"

#define FC_DCAT_DOCUMENT_TYPE "application/ld+json"

/* Whether a document that says this of a dataset or data service will be known by its IRI, and be
 * of that type, to whoever reads it (store/document/document.h). False: it has to be read for that.
 */
bool fc_dcat_is_subject(const struct fc_rdf *rdf, fc_rdf_id entry);

#endif
