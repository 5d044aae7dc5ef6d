/* An in-memory hash index of the pending documents. A new document is "pending", or unmerged, until
 * it is merged into the search index's bitmaps. Until then it has one row that lists all its items.
 * An item is a word or value, with a tag that names its field or facet.
 *
 * A search can look up thousands of words, in all languages. This index saves scanning all pending
 * rows for each of them. */
#ifndef FC_STORE_SEARCH_READ_UNMERGED_H
#define FC_STORE_SEARCH_READ_UNMERGED_H

#include "store/search/read/search_run.h"

struct fc_unmerged_items;
void fc_unmerged_items_destroy(struct fc_unmerged_items *items); /* NULL is fine */

/* Returns the index of run->pending, which is cached for the commit being searched, or NULL if out
 * of memory. */
const struct fc_unmerged_items *fc_unmerged_get(struct fc_search_run *run);

/* Whether a pending document has the word, in any text field ("tier") and in any replica ("part")
 * of the search. */
bool fc_unmerged_has_word(struct fc_search_run *run, struct fc_span word);

/* Adds the documents of run->pending that have an item. */
void fc_unmerged_find(const struct fc_search_run *run, const struct fc_unmerged_items *items,
                      uint8_t tag, struct fc_span item, struct fc_docs *docs);

#endif
