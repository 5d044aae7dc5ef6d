/* Key ranges, from which key_order.c builds its orders. The order by key hash has one range of
 * index rows for each feed. The order by time has one range of FC_TABLE_BYVER rows for each
 * arrival. Where walking them would take too long, the functions here use cached sort keys
 * (key_columns.h). Both return the store's errors, or FC_E_NOMEM. */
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
    uint32_t generation;
    fc_version head; /* of the feed */
    uint32_t rank;   /* among the ranges, once they are sorted */
    bool kept;       /* a filter selects it, and may have narrowed its key hashes */
};

struct fc_key_ranges {
    struct fc_search_run *run;
    const struct fc_docs *docs; /* the set that is paged or filtered */
    bool by_time;
    uint32_t few; /* see FC_KEY_ORDER_FEW */
    /* For the feeds that have any of `docs`: feed by feed, oldest first. */
    struct fc_key_range *list;
    size_t count, cap;
};

/* Adds to `out` the `count` documents from rank `start` on, and any neighbours whose cached keys
 * tie with theirs. `*before` gets the number of added documents that precede `start`. */
FC_MUST_USE enum fc_err fc_key_ranges_select(const struct fc_key_ranges *ranges, uint64_t start,
                                             size_t count, struct fc_docs *out, uint64_t *before);

/* Adds to `out` the documents in the kept ranges. */
FC_MUST_USE enum fc_err fc_key_ranges_filter(const struct fc_key_ranges *ranges,
                                             struct fc_docs *out);

#endif
