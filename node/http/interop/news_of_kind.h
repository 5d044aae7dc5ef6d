/* Events of one type, or far ahead, found through the search index instead of by reading those on
 * the way. */
#ifndef FC_NODE_HTTP_INTEROP_NEWS_OF_KIND_H
#define FC_NODE_HTTP_INTEROP_NEWS_OF_KIND_H

#include "store/core/replica/news.h"

struct fc_news_search {
    struct fc_span type; /* of an event; empty: any */
    struct fc_news_mark after;
    uint64_t skip;
    bool far; /* reading on would take long; otherwise only a rare type is looked up */
};
/* Writes the marks of up to `max` events, in order. After any error, read the arrivals instead. */
FC_MUST_USE enum fc_err fc_news_of_kind(struct fc_replica *replica,
                                        const struct fc_news_search *search, size_t max,
                                        struct fc_news_mark *marks, size_t *count);
/* Like fc_replica_news, for the entry at one mark, if there is one. */
FC_MUST_USE enum fc_err fc_news_at(struct fc_replica *replica, const struct fc_news_mark *mark,
                                   enum fc_err (*each)(void *ctx, const struct fc_news *news),
                                   void *ctx);

#endif
