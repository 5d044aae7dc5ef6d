/* A set of items of one size, such as keys or hashes, kept in a buffer in the order of memcmp. */
#ifndef FC_STORE_UTIL_SORTED_SET_H
#define FC_STORE_UTIL_SORTED_SET_H

#include "store/util/bytes.h"

bool fc_sorted_set_has(const struct fc_buf *set, const void *item, size_t size);

/* Adds the item, and returns whether it is new. If memory runs out, the buffer is marked as
 * failed. */
bool fc_sorted_set_add(struct fc_buf *set, const void *item, size_t size);

/* Does nothing if the item is not there. */
void fc_sorted_set_remove(struct fc_buf *set, const void *item, size_t size);

#endif
