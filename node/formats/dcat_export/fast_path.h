/* Fast path for exporting the documents that an import wrote (node/formats/dcat_import/split.h).
 * Their context and layout are fixed, so they need no JSON-LD processor. The "fedcat export" rows
 * of tests/bench/imports measure it, and test_written_random.c compares it with the processor. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_FAST_PATH_H
#define FC_NODE_FORMATS_DCAT_EXPORT_FAST_PATH_H

#include "store/rdf/graph/rdf.h"

/* Tries to parse the document of the entry `key` into the empty graph `rdf`.
 *
 * On success, `*read` is true. The graph is then sorted, and has the same statements in the same
 * order as the general parser (store/rdf/parse/read.h) would give. The document is also certain to
 * count as DCAT for store/model/description/document.h.
 *
 * If the document has another layout or is unusually large, `*read` is false and the graph stays
 * empty. The only error is FC_E_NOMEM. */
enum fc_err fc_dcat_written_read(struct fc_rdf *rdf, struct fc_span key, struct fc_span document,
                                 bool *read);

/* Whether a property, in any vocabulary, marks its subject as a credential or presentation. */
bool fc_dcat_is_credential_property(struct fc_span name);

#endif
