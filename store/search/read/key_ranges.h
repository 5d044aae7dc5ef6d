/* The parts of store/search/read/key_order.h. An order is a list of key ranges: of the index's rows
 * by key hash, one range for each feed, or of the replica's rows by version, one range for each
 * arrival. Where walking them would take too long, the functions here use cached sort keys. */
#ifndef FC_STORE_SEARCH_READ_KEY_RANGES_H
#define FC_STORE_SEARCH_READ_KEY_RANGES_H

#include "store/search/read/run.h"

struct fc_key_position { /* sorts as bytes */
    uint8_t time[8], participant[32], version[8], key_hash[32];
};
struct fc_key_range {
    struct fc_key_position first, last;
    uint32_t generation;
    fc_version head; /* of the feed */
    uint32_t rank;   /* among the ranges, once they are sorted */
    bool kept;       /* by a filter, which may have narrowed its key hashes */
};
struct fc_key_ranges {
    struct fc_run *run;
    const struct fc_docs *docs;
    bool by_time;
    uint32_t few;
    struct fc_key_range *list; /* feed by feed, oldest first; of feeds that have any of `docs` */
    size_t count, cap;
};

/* Both return store errors and FC_E_NOMEM. */
/* Adds to `out` the `count` documents from rank `start` on, and any neighbours that the cache
 * cannot tell from them. `*before` gets the number of added documents that precede `start`. */
FC_MUST_USE enum fc_err fc_key_ranges_select(const struct fc_key_ranges *ranges, uint64_t start,
                                             size_t count, struct fc_docs *out, uint64_t *before);
/* Adds to `out` the documents in the kept ranges. */
FC_MUST_USE enum fc_err fc_key_ranges_filter(const struct fc_key_ranges *ranges,
                                             struct fc_docs *out);

#endif
