/* What rows that wait to be merged say, found without reading them all: a search asks for thousands
 * of words, in all languages. */
#ifndef FC_STORE_SEARCH_READ_UNMERGED_H
#define FC_STORE_SEARCH_READ_UNMERGED_H

#include "store/search/read/run.h"

struct fc_unmerged_items;
void fc_unmerged_items_destroy(struct fc_unmerged_items *items); /* NULL is fine */
/* The items of run->pending, kept for the commit that is searched. NULL without memory. */
const struct fc_unmerged_items *fc_run_unmerged(struct fc_run *run);
/* Whether any of them has a word, in whatever text. */
bool fc_run_waits(struct fc_run *run, struct fc_span word);
/* Adds the documents of run->pending that say an item. */
void fc_unmerged_find(const struct fc_run *run, const struct fc_unmerged_items *items, uint8_t tag,
                      struct fc_span item, struct fc_docs *docs);

#endif
