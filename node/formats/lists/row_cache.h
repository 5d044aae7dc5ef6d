/* The documents that a list's rows gave the last time, by the rows' fingerprints. A row that has
 * not changed then need not be read again. A lost or damaged file only makes the next run slower.
 */
#ifndef FC_NODE_FORMATS_LISTS_ROW_CACHE_H
#define FC_NODE_FORMATS_LISTS_ROW_CACHE_H

#include "store/util/crypto.h"

struct fc_row_cache;

/* Loads the file, if there is a sound one. Returns NULL if memory runs out. */
struct fc_row_cache *fc_row_cache_open(const char *path);

/* With `saves`, replaces the file by the rows that were found or added. NULL is fine. */
void fc_row_cache_close(struct fc_row_cache *cache, bool saves);

/* Returns the row's document, which is valid until the next call, or an empty span. */
struct fc_span fc_row_cache_find(struct fc_row_cache *cache, const struct fc_hash *fingerprint);

void fc_row_cache_add(struct fc_row_cache *cache, const struct fc_hash *fingerprint,
                      struct fc_span document);

#endif
