/* PURGED rows that hold a removed entry and its content instead of its terms. The terms are needed
 * only when the document is purged, so a catch-up need not wait for their analysis. */
#ifndef FC_STORE_INDEX_POSTINGS_PURGE_ROWS_H
#define FC_STORE_INDEX_POSTINGS_PURGE_ROWS_H

#include "store/index/postings/priv.h"

/* Whether such a row may be written. They are few and small, because one thread analyses them. */
bool fc_purge_row_fits(const struct fc_index *index, const struct fc_entry *old);
/* [w] As fc_index_purge_later. `scratch` is overwritten. */
FC_MUST_USE enum fc_err fc_purge_row_put(struct fc_index *index, uint32_t generation, uint32_t doc,
                                         const struct fc_entry *old, struct fc_span frame,
                                         struct fc_buf *scratch);
/* Turns a PURGED row of either form into terms, valid until the index's analyser is used again.
 * FC_E_CORRUPT, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_purge_row_terms(struct fc_index *index, struct fc_span *row);

#endif
