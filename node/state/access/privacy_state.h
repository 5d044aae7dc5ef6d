/* What a node remembers about privacy, in HOME/privacy.json. The file is outside the store, so a
 * store that is lost, repaired or replaced by an older backup does not make the node public. */
#ifndef FC_NODE_STATE_ACCESS_PRIVACY_STATE_H
#define FC_NODE_STATE_ACCESS_PRIVACY_STATE_H

#include "node/state/config/config.h"
#include "node/state/home/home.h"
#include "store/core/rules/privacy.h"

struct fc_privacy_state {
    /* The last rule that turned privacy on and that this node obeyed. */
    struct fc_privacy_on last_on;
    /* The last settled charter under which the node was in sync and public. */
    struct fc_hash public_charter;
    bool awaiting_sync; /* the store is new, and may lack rules that its peers have */
    uint64_t epoch;     /* the epoch of that store's arrival log */
    /* For `fedcat status`: */
    bool rule_on;                   /* the governors' rule makes the federation private */
    enum fc_config_privacy setting; /* http.private in the configuration */
};

/* Returns false, with `out` all zero, if there is no file. If the file exists but cannot be read,
 * `out->awaiting_sync` is set. */
bool fc_privacy_state_load(const struct fc_home *home, struct fc_privacy_state *out);

/* The file is durable when this returns. Fails with FC_E_IO, FC_E_FULL or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_privacy_state_save(const struct fc_home *home,
                                              const struct fc_privacy_state *state);

/* Returns the part of the state that fc_privacy_rule needs. */
struct fc_privacy_memory fc_privacy_state_memory(const struct fc_privacy_state *state,
                                                 const struct fc_ledger *ledger);

/* Returns a static text for the log and `status` that says whether reading needs a sign-in, and
 * why. Returns NULL for an ordinary public node. */
const char *fc_privacy_state_text(const struct fc_privacy_state *state);

/* Whether reading needs a sign-in, or it is not known yet. */
bool fc_privacy_state_is_private(const struct fc_privacy_state *state);

/* Returns the reason why entries must not be pushed to a receiver that does not sign in, such as a
 * triple store, or NULL if they may be. `allow_private` is that receiver's setting in the
 * configuration. */
const char *fc_privacy_state_push_refusal(const struct fc_privacy_state *state, bool allow_private);

/* The privacy state that the event loop shares with the HTTP threads. */
struct fc_privacy_shared {
    _Atomic uint64_t public_version; /* as in struct fc_privacy_memory */
    _Atomic bool on_by_memory, waiting;
    struct fc_key node_key; /* constant */
};

#endif
