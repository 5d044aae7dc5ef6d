/* Finds the feed keys in a home that cannot sign. Takes no lock, so it never disturbs a signer. */
#ifndef FC_NODE_STATE_HOME_KEY_PROBLEMS_H
#define FC_NODE_STATE_HOME_KEY_PROBLEMS_H

#include "node/state/home/home.h"
#include "node/state/home/keyfile.h"
#include "store/core/replica/replica.h"

/* Why a key cannot sign. */
enum fc_key_reason {
    FC_KEY_REASON_NONE,
    FC_KEY_REASON_UNREADABLE, /* the key file cannot be read */
    FC_KEY_REASON_REPLACED,   /* the participant now has another key, which is not here */
    FC_KEY_REASON_CONTESTED,  /* the key signed two versions with the same number */
    FC_KEY_REASON_NO_COUNTER, /* its counter, which records what it last signed, is unreadable */
    FC_KEY_REASON_COUNTER_BEHIND, /* the feed has a head that was not signed here */
    FC_KEY_REASON_FEED_BEHIND,    /* the store lacks heads that the key has signed */
    FC_KEY_REASON_SEALED,         /* the key needs a passphrase */
    FC_KEY_REASON_IMPOSED,        /* the governors gave the feed to another key (foreign_heads.h) */
    FC_KEY_REASON_MISSING,        /* the key has signed here, but its file is gone */
    FC_KEY_REASON_EXHAUSTED,      /* a certificate has used up the feed's numbers */
};

enum { FC_KEY_REASON_COUNT = FC_KEY_REASON_EXHAUSTED + 1 };

/* The name in JSON and metrics, such as "no_counter". */
const char *fc_key_reason_name(enum fc_key_reason reason);

/* The cause alone, for people. */
const char *fc_key_reason_cause(enum fc_key_reason reason);

/* The cause and the remedy, for people. */
const char *fc_key_reason_text(enum fc_key_reason reason);

/* The same, with the certificate's hash if the reason concerns one. Returns `out`. */
enum { FC_KEY_PROBLEM_TEXT_BYTES = 320 };
const char *fc_key_problem_text(enum fc_key_reason reason, const struct fc_hash *certificate,
                                char out[FC_KEY_PROBLEM_TEXT_BYTES]);

struct fc_key_problem {
    enum fc_key_reason reason;
    const char *key_name;       /* NAME in keys/feed-NAME.key */
    struct fc_hash participant; /* zero, with an empty name, if the key file is unreadable */
    struct fc_span name;        /* the participant's name */
    struct fc_hash certificate; /* the one in force; set only for FC_KEY_REASON_EXHAUSTED */
};

/* Calls `visit` for each key that cannot sign, in order of name, and then for keys whose files are
 * gone. `problem` is valid only during the call. Skips keys that no certificate names, those of
 * revoked participants, and replaced keys whose successor is here too. Fails only with
 * FC_E_NOMEM. */
enum fc_err fc_key_problems_each(const struct fc_home *home, struct fc_replica *replica,
                                 void (*visit)(void *ctx, const struct fc_key_problem *problem),
                                 void *ctx);

#endif
