/* Key ranges, from which key_order.c builds its two orders of entries. A range is a run of
 * consecutive rows of one feed in the store, and an order is a sorted list of ranges.
 * - The order by key hash has one range of index rows for each feed.
 * - The order by time has one range for each arrival, that is, each group of a feed's versions that
 *   this node received together. Its rows are in FC_TABLE_BYVER, which lists entries by version.
 *
 * key_order.c calls the two functions below when scanning the rows would take too long. They use
 * cached sort keys (key_columns.h) instead. Both return the store's errors, or FC_E_NOMEM. */
#ifndef FC_STORE_SEARCH_READ_KEY_RANGES_H
#define FC_STORE_SEARCH_READ_KEY_RANGES_H

#include "store/search/read/search_run.h"

/* An entry's position in an order. Numbers are big-endian, so positions sort with memcmp. Time and
 * version are 0 in the order by key hash. */
struct fc_key_position {
    uint8_t time[8], participant[32], version[8], key_hash[32];
};

struct fc_key_range {
    /* inclusive; only `first` has the time and the participant */
    struct fc_key_position first, last;
    uint32_t generation; /* identifies the stored copy of the feed */
    fc_version head;     /* the feed's current version */
    uint32_t rank;       /* its position among all ranges, once they are sorted */
    bool kept;           /* a filter selects it, and may have narrowed its key hashes */
};

struct fc_key_ranges {
    struct fc_search_run *run;
    const struct fc_docs *docs; /* the set that is paged or filtered */
    bool by_time;
    uint32_t few; /* the most entries to look up singly; see FC_KEY_ORDER_FEW */
    /* The ranges of the feeds that have any of `docs`. Each feed's ranges are together, the oldest
     * first. */
    struct fc_key_range *list;
    size_t count, cap;
};

/* Adds a page of documents to `out`: the `count` that follow the first `start` in ascending order.
 * Cached keys are truncated and may tie, so neighbours that tie with either end of the page are
 * added too. The caller must sort `out` by the full keys, and skip the first `*before`. */
enum fc_err fc_key_ranges_select(const struct fc_key_ranges *ranges, uint64_t start, size_t count,
                                 struct fc_docs *out, uint64_t *before);

/* Adds to `out` the documents in the kept ranges. */
enum fc_err fc_key_ranges_filter(const struct fc_key_ranges *ranges, struct fc_docs *out);

#endif
