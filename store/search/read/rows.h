/* Access to packed postings rows, for code that decodes them itself. */
#ifndef FC_STORE_SEARCH_READ_ROWS_H
#define FC_STORE_SEARCH_READ_ROWS_H

#include "store/search/read/search_run.h"

/* Gets an item's row in one chunk and that row's tail, both borrowed from the store. `*count` is
 * how many of the two exist. */
FC_MUST_USE enum fc_err fc_rows_of_item(struct fc_search_run *run, uint8_t tag, uint32_t chunk,
                                        struct fc_span item, struct fc_span rows[2], size_t *count);

#endif
