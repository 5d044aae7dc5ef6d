/* Binary search, and comparison functions for qsort and bsearch. */
#ifndef FC_STORE_UTIL_SORTED_H
#define FC_STORE_UTIL_SORTED_H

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

#endif
