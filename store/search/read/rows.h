/* Access to the index's encoded lists of documents (postings), for code that decodes them
 * itself. */
#ifndef FC_STORE_SEARCH_READ_ROWS_H
#define FC_STORE_SEARCH_READ_ROWS_H

#include "store/search/read/search_run.h"

/* Gets the rows that list the documents which have `item`, within one chunk of 65,536 document
 * numbers. `item` is a word or a facet's value, and `tag` says which field or facet. rows[0] is the
 * main row. A large row may have a small "tail" row with its latest additions, which is rows[1].
 * `*count` is how many of the two exist. Both are borrowed from the store. */
enum fc_err fc_rows_of_item(struct fc_search_run *run, uint8_t tag, uint32_t chunk,
                            struct fc_span item, struct fc_span rows[2], size_t *count);

#endif
