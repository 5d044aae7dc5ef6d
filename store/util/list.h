/* Growable arrays. The owner keeps three members: the items, their count and the capacity. The
 * macros below take those members and evaluate them more than once. */
#ifndef FC_STORE_UTIL_LIST_H
#define FC_STORE_UTIL_LIST_H

#include <stdlib.h>
#include <string.h>

/* Reserves space for one more item. False: out of memory, and the array is unchanged. */
#define fc_list_room(list, count, cap)                                                             \
    ((count) < (cap) || ((cap) = fc_list_double(&(list), sizeof *(list), (cap))) > (count))

/* The same for an array that starts empty and grows one item at a time: its capacity is derived
 * from its count. */
#define fc_list_room_of(list, count)                                                               \
    (((count) & ((count) - 1)) != 0 || fc_list_double(&(list), sizeof *(list), (count)) > (count))

/* `list` points to the pointer to the items. Returns the new capacity, or `cap` when out of memory.
 */
static inline size_t fc_list_double(void *list, size_t item_bytes, size_t cap)
{
    void *items;
    size_t larger = cap ? 2 * cap : 4;
    memcpy(&items, list, sizeof items);
    items = realloc(items, larger * item_bytes);
    if (!items)
        return cap;
    memcpy(list, &items, sizeof items);
    return larger;
}

#endif
