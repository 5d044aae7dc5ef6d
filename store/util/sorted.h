/* Binary search, sorting without duplicates, and comparison functions for qsort and bsearch. */
#ifndef FC_STORE_UTIL_SORTED_H
#define FC_STORE_UTIL_SORTED_H

#include <stdlib.h>

#include "store/util/crypto.h"

/* The first index `i` in [0, count) for which the expression `is_before` is false, or `count`. The
 * expression must be true for a leading range of indexes and false for the rest:
 *
 *     size_t at = fc_lower_bound(i, count, strcmp(names[i], wanted) < 0); */
#define fc_lower_bound(i, count, is_before)                                                        \
    __extension__({                                                                                \
        size_t low_ = 0, high_ = (count);                                                          \
        while (low_ < high_) {                                                                     \
            size_t i = low_ + ((high_ - low_) / 2); /* NOLINT(bugprone-macro-parentheses) */       \
            if (is_before) {                                                                       \
                low_ = (i) + 1;                                                                    \
            } else {                                                                               \
                high_ = (i);                                                                       \
            }                                                                                      \
        }                                                                                          \
        low_;                                                                                      \
    })

/* Sorts like qsort, keeps one of each run of equal items, and returns how many are left. `list` may
 * be NULL if `count` is 0. */
static inline size_t fc_sort_unique(void *list, size_t count, size_t item_bytes,
                                    int (*compare)(const void *, const void *))
{
    uint8_t *items = list;
    size_t last = 0;
    if (count < 2)
        return count;
    qsort(list, count, item_bytes, compare);
    for (size_t i = 1; i < count; i++) {
        const uint8_t *item = items + (i * item_bytes);
        if (compare(items + (last * item_bytes), item) == 0)
            continue;
        last++;
        if (last != i)
            memcpy(items + (last * item_bytes), item, item_bytes);
    }
    return last + 1;
}

static inline int fc_compare_u32(const void *a, const void *b)
{
    uint32_t left = *(const uint32_t *)a, right = *(const uint32_t *)b;
    return (left > right) - (left < right);
}

static inline int fc_compare_spans(const void *a, const void *b)
{
    return fc_span_cmp(*(const struct fc_span *)a, *(const struct fc_span *)b);
}

static inline int fc_compare_hashes(const void *a, const void *b)
{
    return fc_hash_cmp(a, b);
}

static inline int fc_compare_keys(const void *a, const void *b)
{
    return fc_key_cmp(a, b);
}

static inline int fc_compare_strings(const void *a, const void *b) /* items are pointers */
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

#endif
