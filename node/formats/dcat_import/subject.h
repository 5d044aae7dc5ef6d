/* Subject detection for imported documents, from their statements and without parsing them. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_SUBJECT_H
#define FC_NODE_FORMATS_DCAT_IMPORT_SUBJECT_H

#include "store/rdf/graph/rdf.h"

#define FC_DCAT_DOCUMENT_TYPE "application/ld+json"

/* Whether the document reader (store/model/description/document.h) is certain to identify a
 * document with these statements by this dataset's or data service's IRI and type. False: the
 * document must be parsed to find out. */
bool fc_dcat_is_subject(const struct fc_rdf *rdf, fc_rdf_id entry);

#endif
