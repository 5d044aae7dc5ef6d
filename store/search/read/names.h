/* Document names: lookup and sorting. */
#ifndef FC_STORE_SEARCH_READ_NAMES_H
#define FC_STORE_SEARCH_READ_NAMES_H

#include "store/model/document/collation.h"
#include "store/search/read/search_run.h"

/* Gets a document's name for sorting, borrowed from the store and empty if it has none. Returns
 * FC_E_MISSING if the document was deleted. */
FC_MUST_USE enum fc_err fc_run_written_name(struct fc_search_run *run, uint32_t doc,
                                            struct fc_span *name);

/* Adds the documents whose indexed name, which is the first FC_INDEX_NAME_BYTES of the folded name,
 * equals `name`: up to `max` merged ones in each part, and all pending ones. */
FC_MUST_USE enum fc_err fc_run_begin_so(struct fc_search_run *run, struct fc_span name,
                                        uint32_t max, struct fc_docs *docs);

/* Sorts a set of documents by name, older first on ties; the caller frees the result. */
FC_MUST_USE enum fc_err fc_run_sort_names(struct fc_search_run *run,
                                          const struct fc_collation *collation,
                                          const struct fc_docs *set, uint32_t **docs,
                                          size_t *count);

/* Finds by binary search how many of the sorted `docs` come before the document `doc` with this
 * name, which need not be among them. */
FC_MUST_USE enum fc_err fc_run_rank_by_name(struct fc_search_run *run,
                                            const struct fc_collation *collation,
                                            const uint32_t *docs, size_t count, struct fc_span name,
                                            uint32_t doc, size_t *before);

#endif
