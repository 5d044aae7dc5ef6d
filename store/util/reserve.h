/* Grows an array by several items at once. To append single items, see list.h. */
#ifndef FC_STORE_UTIL_RESERVE_H
#define FC_STORE_UTIL_RESERVE_H

#include <stdlib.h>
#include <string.h>

/* Doubles the capacity, starting at `first`, until it holds `needed` items. False: out of memory,
 * and the array is unchanged. Arguments are evaluated more than once. */
#define fc_reserve(list, cap, needed, first)                                                       \
    ((needed) <= (cap) ||                                                                          \
     ((cap) = fc_reserve_grow(&(list), sizeof *(list), (cap), (needed), (first))) >= (needed))

/* `list` points to the pointer to the items. Returns the new capacity, or `cap` on failure. */
static inline size_t fc_reserve_grow(void *list, size_t item_bytes, size_t cap, size_t needed,
                                     size_t first)
{
    void *items;
    size_t larger = cap ? cap : first;
    while (larger < needed)
        larger *= 2;
    memcpy(&items, list, sizeof items);
    items = realloc(items, larger * item_bytes);
    if (!items)
        return cap;
    memcpy(list, &items, sizeof items);
    return larger;
}

#endif
