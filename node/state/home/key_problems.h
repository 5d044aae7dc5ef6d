/* Finds the feed keys in a home that cannot sign. Takes no lock, so it never disturbs a signer. */
#ifndef FC_NODE_STATE_HOME_KEY_PROBLEMS_H
#define FC_NODE_STATE_HOME_KEY_PROBLEMS_H

#include "node/state/home/home.h"
#include "node/state/home/keyfile.h"
#include "store/core/replica/replica.h"

/* The numbers are sent over the control socket. */
enum fc_key_reason {
    FC_KEY_REASON_NONE,
    FC_KEY_REASON_UNREADABLE,
    FC_KEY_REASON_REPLACED,
    FC_KEY_REASON_CONTESTED,
    FC_KEY_REASON_NO_COUNTER,
    FC_KEY_REASON_COUNTER_BEHIND,
    FC_KEY_REASON_FEED_BEHIND,
    FC_KEY_REASON_SEALED,
    FC_KEY_REASON_IMPOSED,
    FC_KEY_REASON_MISSING,
};
enum { FC_KEY_REASON_COUNT = FC_KEY_REASON_MISSING + 1 };
/* The name in JSON and metrics, such as "no_counter". */
const char *fc_key_reason_name(enum fc_key_reason reason);
/* The cause and the remedy, for people. */
const char *fc_key_reason_text(enum fc_key_reason reason);

struct fc_key_problem {
    enum fc_key_reason reason;
    const char *key_name;       /* NAME in keys/feed-NAME.key */
    struct fc_hash participant; /* zero, with an empty name, if the key file is unreadable */
    struct fc_span name;
};
/* Calls `visit` for each such key, in order of name, and then for those that are gone. Skips keys
 * that no certificate names, those of revoked participants, and replaced keys whose successor is
 * here too. Errors: FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_key_problems_each(const struct fc_home *home, struct fc_replica *replica,
                                             void (*visit)(void *ctx,
                                                           const struct fc_key_problem *problem),
                                             void *ctx);

/* The public halves of a home's key files of one kind, for questions about many participants. */

struct fc_key_set {          /* all zero is empty */
    struct fc_keyfile *list; /* without secrets, ascending by key; free it */
    size_t count;
};
/* Skips files that cannot be read. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_key_set_load(const struct fc_home *home, enum fc_key_kind kind,
                                        struct fc_key_set *out);
const struct fc_keyfile *fc_key_set_find(const struct fc_key_set *set, const struct fc_key *key);

#endif
