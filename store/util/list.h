/* Growable arrays. The owner keeps three members: the items, their count and the capacity. The
 * macros below take those members and evaluate them more than once. */
#ifndef FC_STORE_UTIL_LIST_H
#define FC_STORE_UTIL_LIST_H

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Reserves space for one more item. False: out of memory, and the array is unchanged. */
#define fc_list_room(list, count, cap)                                                             \
    ((count) < (cap) || ((cap) = fc_list_double(&(list), sizeof *(list), (cap))) > (count))

/* The same for an array that starts empty and grows one item at a time: its capacity is derived
 * from its count. */
#define fc_list_room_of(list, count)                                                               \
    (((count) & ((count) - 1)) != 0 || fc_list_double(&(list), sizeof *(list), (count)) > (count))

/* Reserves space for `needed` items: the capacity doubles, starting at `first`. */
#define fc_reserve(list, cap, needed, first)                                                       \
    ((needed) <= (cap) ||                                                                          \
     ((cap) = fc_list_grow(&(list), sizeof *(list), (cap), (needed), (first))) >= (needed))

#define fc_list_double(list, item_bytes, cap)                                                      \
    fc_list_grow(list, item_bytes, cap, (size_t)(cap) + 1, 4)

/* `list` points to the pointer to the items. Returns the new capacity, or `cap` on failure. */
static inline size_t fc_list_grow(void *list, size_t item_bytes, size_t cap, size_t needed,
                                  size_t first)
{
    void *items;
    size_t larger = cap ? cap : first;
    while (larger < needed)
        larger *= 2;
    memcpy(&items, list, sizeof items);
    items = larger <= PTRDIFF_MAX / item_bytes ? realloc(items, larger * item_bytes) : NULL;
    if (!items)
        return cap;
    memcpy(list, &items, sizeof items);
    return larger;
}

#endif
