/* What a node remembers about whether reading its catalogue needs a sign-in.
 *
 * The governors make a federation private or public by signing an "on" or "off" rule, which nodes
 * keep in their stores. An operator can override the rule with the setting http.private. If the
 * store were lost, repaired or replaced by an older backup, an "on" rule could vanish, and the node
 * would become public. To prevent that, this state is saved outside the store, in
 * HOME/privacy.json. */
#ifndef FC_NODE_STATE_ACCESS_PRIVACY_STATE_H
#define FC_NODE_STATE_ACCESS_PRIVACY_STATE_H

#include "node/state/config/config.h"
#include "node/state/home/home.h"
#include "store/core/rules/privacy.h"

struct fc_privacy_state {
    /* The latest "on" rule that this node has obeyed. */
    struct fc_privacy_on last_on;
    /* The hash of the last settled charter under which the node was in sync and found the
     * federation public, or zero. An "on" rule of an earlier charter must have arrived after that
     * finding, so the node ignores the rule unless it is in force. */
    struct fc_hash public_charter;
    /* The store is new or restored, so it may lack rules that peers have. Until it has synced, the
     * federation is treated as private. */
    bool awaiting_sync;
    /* Identifies the store that this state was saved for. A store draws this random number when it
     * is created, restored or repaired, so a mismatch shows that it may have been replaced. */
    uint64_t store_epoch;
    /* Whether the governors' rule makes the federation private. This and `setting` are saved so
     * that `fedcat status` can show them. */
    bool rule_on;                   /* the governors' rule makes the federation private */
    enum fc_config_privacy setting; /* http.private in the configuration */
};

/* Reads the file. Returns false, with `out` all zero, if there is none. If the file exists but
 * cannot be read, `out->awaiting_sync` is set, which errs on the side of privacy. */
bool fc_privacy_state_load(const struct fc_home *home, struct fc_privacy_state *out);

/* The file is durable when this returns. Fails with FC_E_IO, FC_E_FULL or FC_E_NOMEM. */
enum fc_err fc_privacy_state_save(const struct fc_home *home, const struct fc_privacy_state *state);

/* Converts `last_on` and `public_charter` into the input of fc_privacy_rule, the function that
 * decides whether the federation is private. */
struct fc_privacy_memory fc_privacy_state_memory(const struct fc_privacy_state *state,
                                                 const struct fc_ledger *ledger);

/* Returns what this node has saved in its home about the privacy rule. A node saves the rule so
 * that it stays private even if the rule's record drops out of the ledger. */
struct fc_privacy_memory fc_privacy_memory_of_home(const struct fc_home *home,
                                                   const struct fc_ledger *ledger);

/* Returns the privacy rule in force, from the ledger and the node's saved state. */
struct fc_privacy_rule fc_privacy_rule_of_home(const struct fc_home *home,
                                               const struct fc_ledger *ledger);

/* Returns a static text for the log and `status` that says whether reading needs a sign-in, and
 * why. Returns NULL for an ordinary public node. */
const char *fc_privacy_state_text(const struct fc_privacy_state *state);

/* Returns true if reading needs a sign-in, and also while the governors' rule applies but is not
 * known yet. */
bool fc_privacy_state_is_private(const struct fc_privacy_state *state);

/* Returns the reason why entries must not be pushed to a receiver that does not sign in, such as a
 * triple store, or NULL if they may be. `allow_private` is that receiver's setting in the
 * configuration. */
const char *fc_privacy_state_push_refusal(const struct fc_privacy_state *state, bool allow_private);

/* The privacy state that the event loop shares with the HTTP threads. */
struct fc_privacy_shared {
    _Atomic uint64_t public_version; /* the version of `public_charter`, or 0 */
    /* `on_by_memory` says that the federation is private only because of a remembered rule, which
     * the store has lost. `waiting` is a copy of the state's `awaiting_sync`. */
    _Atomic bool on_by_memory, waiting;
    struct fc_key node_key; /* this node's public key, which never changes */
};

#endif
