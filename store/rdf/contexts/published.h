/* Contexts of JSON-LD that others published and documents name, held in the program, so that
 * nothing is fetched: published.table, which write-tables makes from the definitions. */
#ifndef FC_STORE_RDF_CONTEXTS_PUBLISHED_H
#define FC_STORE_RDF_CONTEXTS_PUBLISHED_H

#include "store/base/bytes.h"

/* Appends the context at an address, as a document of JSON-LD. `exact`: only one that says word for
 * word what is published there, as signatures need it. FC_E_MISSING: it is not held; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_context_published(struct fc_span address, bool exact,
                                             struct fc_buf *out);

#endif
