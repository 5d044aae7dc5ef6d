/* Document names: lookup and sorting. */
#ifndef FC_STORE_SEARCH_READ_NAMES_H
#define FC_STORE_SEARCH_READ_NAMES_H

#include "store/model/document/collation.h"
#include "store/search/read/search_run.h"

/* Gets a document's name for sorting, borrowed from the store and empty if it has none. Returns
 * FC_E_MISSING if the document was deleted. */
FC_MUST_USE enum fc_err fc_run_written_name(struct fc_search_run *run, uint32_t doc,
                                            struct fc_span *name);

/* Looks up documents by name, and adds them to `docs`. `name` must be in the index's form: folded
 * (in lower case and without accents), and cut to FC_INDEX_NAME_BYTES. From each replica of the
 * search, at most `max` documents are added. New documents that are not yet merged into the index's
 * main rows do not count towards that limit. */
FC_MUST_USE enum fc_err fc_run_begin_so(struct fc_search_run *run, struct fc_span name,
                                        uint32_t max, struct fc_docs *docs);

/* Sorts a set of documents by name, older first on ties; the caller frees the result. */
FC_MUST_USE enum fc_err fc_run_sort_names(struct fc_search_run *run,
                                          const struct fc_collation *collation,
                                          const struct fc_docs *set, uint32_t **docs,
                                          size_t *count);

/* Sets `*before` to the number of `docs` that sort before a document with this `name` and the
 * number `doc`. That document need not be among them. `docs` must be sorted as by
 * fc_run_sort_names. */
FC_MUST_USE enum fc_err fc_run_rank_by_name(struct fc_search_run *run,
                                            const struct fc_collation *collation,
                                            const uint32_t *docs, size_t count, struct fc_span name,
                                            uint32_t doc, size_t *before);

#endif
