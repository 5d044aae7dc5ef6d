/* What a node remembers about privacy, in HOME/privacy.json. The file is outside the store, so a
 * store that is lost, repaired or replaced by an older backup does not make the node public. */
#ifndef FC_NODE_STATE_ACCESS_PRIVACY_STATE_H
#define FC_NODE_STATE_ACCESS_PRIVACY_STATE_H

#include "node/state/config/config.h"
#include "node/state/home/home.h"
#include "store/core/rules/privacy.h"

struct fc_privacy_state {
    struct fc_privacy_on last_on;  /* that it obeyed */
    struct fc_hash public_charter; /* the last settled one under which it was in sync and public */
    bool waiting;                  /* the store is new, and may lack rules that its peers have */
    uint64_t epoch;                /* of that store's arrival log */
    /* For `fedcat status`: */
    bool rule_on;
    enum fc_config_privacy setting;
};

/* False: there is no file, and `out` is all zero. A file that cannot be read gives `waiting`. */
bool fc_privacy_state_load(const struct fc_home *home, struct fc_privacy_state *out);
/* Durable when it returns. FC_E_IO, FC_E_FULL, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_privacy_state_save(const struct fc_home *home,
                                              const struct fc_privacy_state *state);
/* What fc_privacy_rule needs of the state. */
struct fc_privacy_memory fc_privacy_state_memory(const struct fc_privacy_state *state,
                                                 const struct fc_ledger *ledger);
/* Whether reading needs a sign-in, and why, for the log and `status`. NULL: an ordinary public
 * node.
 */
const char *fc_privacy_state_text(const struct fc_privacy_state *state);
/* Whether reading needs a sign-in, or it is not known yet. */
bool fc_privacy_state_is_private(const struct fc_privacy_state *state);
/* Why entries must not be pushed to a receiver that does not sign in, such as a triple store; NULL:
 * they may be. `consent` is that receiver's `allow_private` in the configuration. */
const char *fc_privacy_state_push_refusal(const struct fc_privacy_state *state, bool consent);

/* What the event loop tells the HTTP threads. */
struct fc_privacy_shared {
    _Atomic uint64_t public_version;
    _Atomic bool on_by_memory, waiting;
    struct fc_key node_key; /* constant */
};

#endif
