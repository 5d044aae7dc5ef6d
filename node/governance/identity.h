/* Identity of a home: which participant its keys belong to, also when some are stored elsewhere. */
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

/* Finds the operator of a node. `ledger` may be NULL. `home` is that node's own, or else NULL. */
bool fc_identity_by_node(const struct fc_ledger *ledger, const struct fc_home *home,
                         const struct fc_key *node_key, struct fc_participant *out);

#endif
