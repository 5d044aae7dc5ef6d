/* Built-in copies of well-known JSON-LD contexts, so that none has to be fetched. They are stored
 * in published.table, which write-tables generates from the definitions. */
#ifndef FC_STORE_RDF_CONTEXTS_BUILT_IN_H
#define FC_STORE_RDF_CONTEXTS_BUILT_IN_H

#include "store/util/bytes.h"

/* Appends the context for a URL as a JSON-LD document. Some built-in contexts only approximate the
 * published ones; `exact_only` excludes them. Returns FC_E_MISSING if the context is not built in,
 * or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_contexts_find_built_in(struct fc_span url, bool exact_only,
                                                  struct fc_buf *out);

#endif
