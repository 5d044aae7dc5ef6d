/* Names of documents as they are written, and documents in their order. */
#ifndef FC_STORE_SEARCH_READ_NAMES_H
#define FC_STORE_SEARCH_READ_NAMES_H

#include "store/document/collation.h"
#include "store/search/read/run.h"

/* Borrowed from the store; of a document that has none, empty. FC_E_MISSING: it is gone. */
FC_MUST_USE enum fc_err fc_run_written_name(struct fc_run *run, uint32_t doc, struct fc_span *name);

/* Adds documents whose name is this, folded, as far as the index has it; `max` of them, and those
 * whose rows wait. */
FC_MUST_USE enum fc_err fc_run_begin_so(struct fc_run *run, struct fc_span name, uint32_t max,
                                        struct fc_docs *docs);

/* The documents of a set by name, of equal names the older first; the caller's to free. */
FC_MUST_USE enum fc_err fc_run_sort_names(struct fc_run *run, const struct fc_collation *collation,
                                          const struct fc_docs *set, uint32_t **docs,
                                          size_t *count);
/* How many of documents in that order come before one with a name, which need not be among them. */
FC_MUST_USE enum fc_err fc_run_place_by_name(struct fc_run *run,
                                             const struct fc_collation *collation,
                                             const uint32_t *docs, size_t count,
                                             struct fc_span name, uint32_t doc, size_t *before);

#endif
