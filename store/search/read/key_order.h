/* Pages and filters a set of documents (indexed entries) in one of two orders:
 * - by key: by participant, then by the hash of the entry's key;
 * - by time: by when this node received the entry's last change, then by participant, version and
 *   key hash.
 *
 * An "arrival" is this node's receipt of a feed's head. Arrivals are numbered consecutively
 * (store/core/replica/news.h).
 *
 * Unless a function says otherwise, `matches` only provides access to the index, and `docs` is the
 * set to work on. All functions return the store's errors, or FC_E_NOMEM. */
#ifndef FC_STORE_SEARCH_READ_KEY_ORDER_H
#define FC_STORE_SEARCH_READ_KEY_ORDER_H

#include "store/core/replica/news.h"
#include "store/index/postings/docs.h"
#include "store/search/read/matches.h"

/* The value to pass as `few`; only tests use another. A set of up to `few` documents is simply read
 * and sorted. `few` also limits how many of the store's rows are scanned before cached sort keys
 * (key_columns.h) are used instead. */
enum { FC_KEY_ORDER_FEW = 4096 };

struct fc_key_order {
    bool by_time; /* if false, the order is by key */
    bool descending;
    uint32_t few; /* see FC_KEY_ORDER_FEW */
    /* With `by_time`: use the arrival's number instead of its time. That gives the order of
     * fc_replica_news. */
    bool by_arrival;
};

/* Sorts `docs`, skips the first `start`, and writes the next `count` to `page`. The set must have
 * at least `start + count` documents. */
enum fc_err fc_key_order_page(const struct fc_query_matches *matches, const struct fc_docs *docs,
                              struct fc_key_order order, uint64_t start, size_t count,
                              struct fc_query_document *page);

/* Narrows `docs` to those received from `low_ms` to `high_ms`, both included. */
enum fc_err fc_key_order_keep_times(const struct fc_query_matches *matches, int64_t low_ms,
                                    int64_t high_ms, uint32_t few, struct fc_docs *docs);

/* Sets `*docs` to a new set with those of `matches` that were received from `low_ms` to `high_ms`.
 * The caller destroys it, also on error. */
enum fc_err fc_key_order_matches_within(const struct fc_query_matches *matches, int64_t low_ms,
                                        int64_t high_ms, struct fc_docs **docs);

/* Narrows `docs` to those that follow the position `after` in the order by arrival. */
enum fc_err fc_key_order_keep_after(const struct fc_query_matches *matches,
                                    const struct fc_news_mark *after, uint32_t few,
                                    struct fc_docs *docs);

struct fc_short_key { /* the first bytes of an entry's participant and key hash */
    uint8_t participant[6], key_hash[8];
};

/* Narrows `docs` to those from `low` to `high` in the order by key, both included. */
enum fc_err fc_key_order_keep_keys(const struct fc_query_matches *matches, struct fc_short_key low,
                                   struct fc_short_key high, uint32_t few, struct fc_docs *docs);

/* When this node received the last change of an entry. */
enum fc_err fc_key_order_time(struct fc_replica *replica, const struct fc_hash *participant,
                              fc_version version, uint64_t *time_ms);

#endif
