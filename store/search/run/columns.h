/* Reads columns, for range filters and orders.
 *
 * A column holds one 32-bit number for each document, or 0 if it has no value. It is stored in rows
 * of FC_COLUMN_PAGE consecutive documents, called pages. Documents that are not merged yet
 * (`run->pending`) are in no page, and carry their values themselves. */
#ifndef FC_STORE_SEARCH_RUN_COLUMNS_H
#define FC_STORE_SEARCH_RUN_COLUMNS_H

#include "store/index/postings/column_pages.h"
#include "store/search/read/search_run.h"

/* Advances `*page` to the first page that has any of the documents. Returns false if there is none.
 */
bool fc_column_next_page(const struct fc_docs *docs, uint32_t *page);

/* Decodes a page into four big-endian bytes per document. `*values` is NULL if the row is empty. */
FC_MUST_USE enum fc_err fc_column_read_page(struct fc_search_run *part, enum fc_column column,
                                            uint32_t page, struct fc_span *row,
                                            uint8_t scratch[FC_COLUMN_PAGE_BYTES],
                                            const uint8_t **values);

uint32_t fc_column_pending_value(const struct fc_unmerged *pending, enum fc_column column);

#endif
