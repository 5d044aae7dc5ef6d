/* A provider's own restricted offers and groups, for the routes that write and edit them.
 *
 * A restricted offer has two entry keys: its real one, and the one under which its encrypted form
 * is stored in the feed. These functions decrypt offers with the participant's reading key, so
 * their results may be shown only to a caller who may read that participant's restricted offers. */
#ifndef FC_NODE_HTTP_V1_OWN_OFFERS_H
#define FC_NODE_HTTP_V1_OWN_OFFERS_H

#include "node/control/rpc/groups/own_offer.h"
#include "node/http/server/write.h"

/* A handle on a participant's feed. It owns nothing, and is valid until the handler returns. */
struct fc_own_feed {
    struct fc_replica *replica;
    const struct fc_home *home;
    uint64_t now_ms;
    struct fc_hash participant;
    bool readable; /* the caller may read the participant's restricted offers */
};

/* Returns false if the replica is unavailable; an error response has then been sent. */
bool fc_own_feed_open(struct fc_http_call *call, const struct fc_hash *participant,
                      struct fc_own_feed *feed);

/* Finds a restricted offer by the hash of its real key, not the one that it is stored under.
 * `offer` points into `storage`. Returns FC_E_MISSING if there is none or the node lacks the
 * reading key, or the store's errors. */
enum fc_err fc_own_feed_offer(const struct fc_own_feed *feed, const struct fc_hash *key_hash,
                              struct fc_buf *storage, struct fc_own_offer *offer);

/* Finds a public entry, or else a restricted offer if the caller may read it. Only the latter has a
 * group. `found` points into `storage`. */
enum fc_err fc_own_feed_entry(const struct fc_own_feed *feed, const struct fc_hash *key_hash,
                              struct fc_buf *storage, struct fc_own_offer *found);

/* Visits the restricted offers, without their documents. It starts after the stored key hash
 * `after`, or at the beginning if that is NULL. An error from `each` stops it and is returned. */
enum fc_err fc_own_feed_offers(const struct fc_own_feed *feed, const struct fc_hash *after,
                               fc_own_offer_visit *each, void *ctx);

/* Reads the next page of an export of the restricted offers, and advances the cursor in `export`.
 * The page is returned in `export`, and points into `storage`. Returns FC_E_MISSING if the node
 * lacks the reading key. */
enum fc_err fc_own_feed_export(const struct fc_own_feed *feed, struct fc_own_export *export,
                               struct fc_buf *storage);

/* Visits the names of the participant's groups. The first is "members", the built-in group of all
 * current members. */
enum fc_err fc_own_feed_groups(const struct fc_own_feed *feed,
                               void (*each)(void *ctx, struct fc_span name), void *ctx);

#endif
