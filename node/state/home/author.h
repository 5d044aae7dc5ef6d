/* Signing a feed's next delta with a key that lies here, under its counter. */
#ifndef FC_NODE_STATE_HOME_AUTHOR_H
#define FC_NODE_STATE_HOME_AUTHOR_H

#include "node/state/home/counter.h"
#include "node/state/home/home.h"
#include "node/state/home/keyfile.h"
#include "store/core/replica/replica.h"

/* A feed key, opened with its counter. */
struct fc_author_key {
    struct fc_keyfile key;
    struct fc_counter *counter;
};
/* In which files keys were seen, so that a node which hosts many does not read all of them for each
 * delta. What is there now counts. All zero: none was seen. */
struct fc_author_places {
    struct fc_author_place *list;
    size_t count, cap;
};
void fc_author_places_finish(struct fc_author_places *places);

/* The unsealed feed key in `home` whose public half is `feed_key`. FC_E_MISSING none is here,
 * FC_E_PASSPHRASE it is sealed, and errors of fc_keyfile_open and fc_counter_open. `places` may be
 * NULL, and `stored`, which is for fc_counter_open_after. */
enum fc_err fc_author_key_find(const struct fc_home *home,
                               struct fc_author_places *places,
                               const struct fc_key *feed_key,
                               const struct fc_hash *stored, struct fc_author_key *out);
void fc_author_key_finish(struct fc_author_key *key);

/* Whether a key here signed what the replica does not hold. True also where that cannot be told. */
bool fc_author_is_ahead(const struct fc_home *home, struct fc_replica *replica);

/* Calls `visit` for each feed that cannot be signed because its key here has signed versions that
 * the replica lacks. One missing version does not count while the counter has a copy of it. */
struct fc_feed_behind {
    struct fc_hash participant;
    fc_version stored, last_signed;
};
enum fc_err fc_author_each_behind(
    const struct fc_home *home, struct fc_replica *replica,
    void (*visit)(void *ctx, const struct fc_feed_behind *feed), void *ctx);

/* Makes, signs and applies the next delta; `author`'s sign and ctx are set here. `*ops` is how many
 * operations it holds. Errors of fc_replica_author and the counter.
 *
 * [w] What was signed last and is not in the store comes first, in a transaction that ends here:
 * another begins, so nothing may have been written in this one before. */
enum fc_err fc_author_sign(struct fc_replica *replica, struct fc_author *author,
                           struct fc_author_key *key, fc_version *version,
                           uint32_t *ops);
/* [w] Only that first step, for a caller whose operations depend on the feed's entries. */
enum fc_err fc_author_resume(struct fc_replica *replica,
                             const struct fc_hash *participant,
                             const struct fc_author_key *key, uint64_t now_ms);
/* A head's body, prepared by any node, checked against the counter and signed: appends the signed
 * head record, which may leave then. */
enum fc_err fc_author_sign_head(struct fc_author_key *key, struct fc_span head_body,
                                struct fc_span ops, const struct fc_content *contents,
                                uint32_t count, struct fc_buf *record);

#endif
