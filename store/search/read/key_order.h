/* Pages and ranges of a set of documents, in the two orders that the store's keys have: by
 * participant and key hash, and by the time when this node received an entry's last change
 * (store/core/replica/news.h).
 *
 * `matches` is any open set of matches; it provides access to the index. All functions return the
 * store's errors, or FC_E_NOMEM. */
#ifndef FC_STORE_SEARCH_READ_KEY_ORDER_H
#define FC_STORE_SEARCH_READ_KEY_ORDER_H

#include "store/core/replica/news.h"
#include "store/index/postings/docs.h"
#include "store/search/read/matches.h"

/* The value for `few`, except in tests. Up to this many documents are simply read and sorted. It
 * also limits how far the store is walked before cached sort keys are used instead
 * (store/search/read/key_columns.h). */
enum { FC_KEY_ORDER_FEW = 4096 };

struct fc_key_order {
    bool by_time; /* then by participant, version and key hash */
    bool descending;
    uint32_t few;
    bool by_arrival; /* with `by_time`: by the arrival's index, as fc_replica_news lists them */
};

/* Writes to `page` the `count` documents of `docs` from rank `start` on, which must exist. */
FC_MUST_USE enum fc_err fc_key_order_page(const struct fc_query_matches *matches,
                                          const struct fc_docs *docs, struct fc_key_order order,
                                          uint64_t start, size_t count,
                                          struct fc_query_document *page);

/* Narrows `docs` to those received from `low_ms` to `high_ms`, both included. */
FC_MUST_USE enum fc_err fc_key_order_keep_times(const struct fc_query_matches *matches,
                                                int64_t low_ms, int64_t high_ms, uint32_t few,
                                                struct fc_docs *docs);

/* The same for a copy of the open matches, which the caller destroys, also on error. */
FC_MUST_USE enum fc_err fc_key_order_matches_within(const struct fc_query_matches *matches,
                                                    int64_t low_ms, int64_t high_ms,
                                                    struct fc_docs **docs);

/* Narrows `docs` to those that fc_replica_news lists after a mark. */
FC_MUST_USE enum fc_err fc_key_order_keep_after(const struct fc_query_matches *matches,
                                                const struct fc_news_mark *after, uint32_t few,
                                                struct fc_docs *docs);

struct fc_short_key { /* the first bytes of an entry's participant and key hash */
    uint8_t participant[6], key_hash[8];
};

/* Narrows `docs` to those from `low` to `high`, both included. */
FC_MUST_USE enum fc_err fc_key_order_keep_keys(const struct fc_query_matches *matches,
                                               struct fc_short_key low, struct fc_short_key high,
                                               uint32_t few, struct fc_docs *docs);

/* When this node received the last change of an entry. */
FC_MUST_USE enum fc_err fc_key_order_time(struct fc_replica *replica,
                                          const struct fc_hash *participant, fc_version version,
                                          uint64_t *time_ms);

#endif
