/* Fast path for exporting the documents that an import wrote (node/formats/dcat_import/split.h).
 * Their context and layout are fixed, so they need no JSON-LD processor. The "fedcat export" rows
 * of tests/bench/imports measure it. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_WRITTEN_H
#define FC_NODE_FORMATS_DCAT_EXPORT_WRITTEN_H

#include "store/rdf/graph/rdf.h"

/* Reads what is said of an entry into an empty graph, which is what store/rdf/parse/read.h would
 * read, in the same order, and sorted. `*read` false: the document is written in another way, or
 * larger than most; the graph is empty then. Whoever reads what such a document says of itself
 * (store/document/document.h) finds no fault, and takes it for DCAT. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_written_read(struct fc_rdf *rdf, struct fc_span key,
                                             struct fc_span document, bool *read);
/* Whether a property, in any vocabulary, marks its subject as a credential or presentation. */
bool fc_dcat_is_credential_property(struct fc_span name);

#endif
