/* Growable arrays. The owner keeps three members: the items, their count and the capacity. The
 * macros below take those members and evaluate them more than once. */
#ifndef FC_STORE_UTIL_LIST_H
#define FC_STORE_UTIL_LIST_H

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Reserves space for one more item. Evaluates to false if memory runs out, and then leaves the
 * array unchanged. */
#define fc_list_room(list, count, cap)                                                             \
    ((count) < (cap) || ((cap) = fc_list_double(&(list), sizeof *(list), (cap))) > (count))

/* Reserves space for one more item in an array that stores no capacity. The array must start empty
 * and grow one item at a time: it is reallocated whenever `count` is 0 or a power of two. */
#define fc_list_room_of(list, count)                                                               \
    (((count) & ((count) - 1)) != 0 || fc_list_double(&(list), sizeof *(list), (count)) > (count))

/* Reserves space for `needed` items in total: the capacity doubles, starting at `first`. Evaluates
 * to false if memory runs out. */
#define fc_reserve(list, cap, needed, first)                                                       \
    ((needed) <= (cap) ||                                                                          \
     ((cap) = fc_list_grow(&(list), sizeof *(list), (cap), (needed), (first))) >= (needed))

/* Helper of the macros above: doubles the capacity, starting at 4 items. */
#define fc_list_double(list, item_bytes, cap)                                                      \
    fc_list_grow(list, item_bytes, cap, (size_t)(cap) + 1, 4)

/* Reallocates the array for at least `needed` items. `list` is the address of the pointer to the
 * items, which may have any type and is therefore accessed with memcpy. Returns the new capacity,
 * or `cap` on failure. */
static inline size_t fc_list_grow(void *list, size_t item_bytes, size_t cap, size_t needed,
                                  size_t first)
{
    void *items;
    size_t new_cap = cap ? cap : first;
    while (new_cap < needed)
        new_cap *= 2;
    if (new_cap > PTRDIFF_MAX / item_bytes)
        return cap;

    memcpy(&items, list, sizeof items);
    void *grown = realloc(items, new_cap * item_bytes);
    if (!grown)
        return cap;
    memcpy(list, &grown, sizeof grown);
    return new_cap;
}

#endif
