/* Built-in copies of well-known JSON-LD contexts, so that none has to be fetched. They are stored
 * in published.table, which write-tables generates from the definitions. */
#ifndef FC_STORE_RDF_CONTEXTS_BUILT_IN_H
#define FC_STORE_RDF_CONTEXTS_BUILT_IN_H

#include "store/util/bytes.h"

/* Appends the context for a URL as a JSON-LD document. `exact`: only if it is an exact copy of
 * the published one, not an approximation. FC_E_MISSING: not built in; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_context_published(struct fc_span address, bool exact,
                                             struct fc_buf *out);

#endif
