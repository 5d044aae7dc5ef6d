/* Document names: lookup and sorting. */
#ifndef FC_STORE_SEARCH_READ_NAMES_H
#define FC_STORE_SEARCH_READ_NAMES_H

#include "store/model/document/collation.h"
#include "store/search/read/search_run.h"

/* Borrowed from the store; empty if the document has no name. FC_E_MISSING: it was deleted. */
FC_MUST_USE enum fc_err fc_run_written_name(struct fc_search_run *run, uint32_t doc,
                                            struct fc_span *name);

/* Adds up to `max` documents whose indexed name prefix matches this folded name, plus those in
 * pending rows. */
FC_MUST_USE enum fc_err fc_run_begin_so(struct fc_search_run *run, struct fc_span name,
                                        uint32_t max, struct fc_docs *docs);

/* Sorts a set of documents by name, older first on ties; the caller frees the result. */
FC_MUST_USE enum fc_err fc_run_sort_names(struct fc_search_run *run,
                                          const struct fc_collation *collation,
                                          const struct fc_docs *set, uint32_t **docs,
                                          size_t *count);
/* The number of sorted documents before one with this name, which need not be among them. */
FC_MUST_USE enum fc_err fc_run_place_by_name(struct fc_search_run *run,
                                             const struct fc_collation *collation,
                                             const uint32_t *docs, size_t count,
                                             struct fc_span name, uint32_t doc, size_t *before);

#endif
