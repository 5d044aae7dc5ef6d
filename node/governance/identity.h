/* Finds out which participant a key or a node belongs to. One of a participant's two keys is
 * enough, because the other may be stored outside the home. */
#ifndef FC_NODE_GOVERNANCE_IDENTITY_H
#define FC_NODE_GOVERNANCE_IDENTITY_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"

/* The public key in keys/KIND-NAME.key; zero if the file is missing or unreadable. */
struct fc_key fc_identity_key(const struct fc_home *home, const char *kind, const char *name);

/* Whether keys/KIND-NAME.key exists. */
bool fc_identity_has_key(const struct fc_home *home, const char *kind, const char *name);

/* Finds the participant whose certificate names either key; the recovery key takes precedence.
 * `ledger` may be NULL, and a key may be zero. */
bool fc_identity_by_keys(const struct fc_ledger *ledger, const struct fc_key *feed,
                         const struct fc_key *recovery, struct fc_participant *out);

/* Like fc_identity_by_keys, with the feed key and recovery key called `name` in keys/. */
bool fc_identity_by_name(const struct fc_ledger *ledger, const struct fc_home *home,
                         const char *name, struct fc_participant *out);

/* Finds the participant that operates the node with this key. Returns false if there is none, or if
 * `ledger` is NULL. Several members may claim one node key. If the node is the local one, pass its
 * `home`, which is used to choose between them; otherwise pass NULL. */
bool fc_identity_by_node(const struct fc_ledger *ledger, const struct fc_home *home,
                         const struct fc_key *node_key, struct fc_participant *out);

#endif
