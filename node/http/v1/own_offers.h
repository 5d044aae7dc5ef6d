/* A provider's own restricted offers and groups, for the routes that write and edit them. What
 * these functions return may be shown only to a caller who reads as that participant. */
#ifndef FC_NODE_HTTP_V1_OWN_OFFERS_H
#define FC_NODE_HTTP_V1_OWN_OFFERS_H

#include "node/control/rpc/groups/own_offer.h"
#include "node/http/server/write.h"

struct fc_own_feed { /* valid during one handler */
    struct fc_replica *replica;
    const struct fc_home *home;
    uint64_t now_ms;
    struct fc_hash participant;
    bool readable; /* the caller reads as the participant */
};
/* False: answered. */
bool fc_own_feed_open(struct fc_http_call *call, const struct fc_hash *participant,
                      struct fc_own_feed *feed);
/* Finds an offer by the hash of its real key; `offer` borrows from `hold`. FC_E_MISSING, also if
 * the node lacks the reading key; errors of the store. */
FC_MUST_USE enum fc_err fc_own_feed_offer(const struct fc_own_feed *feed,
                                          const struct fc_hash *key_hash, struct fc_buf *hold,
                                          struct fc_own_offer *offer);
/* A public entry, or else a restricted offer if the caller may read it. Only the latter has a
 * group.
 */
FC_MUST_USE enum fc_err fc_own_feed_entry(const struct fc_own_feed *feed,
                                          const struct fc_hash *key_hash, struct fc_buf *hold,
                                          struct fc_own_offer *found);
/* Visits the offers that are stored after `after` (NULL: all), without their documents. An error of
 * `each` stops it and is returned. */
FC_MUST_USE enum fc_err fc_own_feed_offers(const struct fc_own_feed *feed,
                                           const struct fc_hash *after, fc_own_offer_visit *each,
                                           void *ctx);
/* Reads the next page; `export` borrows from `hold`. FC_E_MISSING: the node lacks the reading key.
 */
FC_MUST_USE enum fc_err fc_own_feed_export(const struct fc_own_feed *feed,
                                           struct fc_own_export *export, struct fc_buf *hold);
/* Visits the names of the groups, the built-in one first. */
FC_MUST_USE enum fc_err fc_own_feed_groups(const struct fc_own_feed *feed,
                                           void (*each)(void *ctx, struct fc_span name), void *ctx);

#endif
