/* Governor key selection: the keys given with --key, or else the only one in keys/. */
#ifndef FC_NODE_GOVERNANCE_OWN_KEYS_H
#define FC_NODE_GOVERNANCE_OWN_KEYS_H

#include "node/governance/governance.h"
#include "node/governance/signing.h"

/* Public keys only: passphrase-protected keys are not unlocked until signing. */
struct fc_own_keys {
    const char *names[FC_GOVERNANCE_KEYS_MAX]; /* for fc_signing_open */
    struct fc_key keys[FC_GOVERNANCE_KEYS_MAX];
    uint32_t count;
    enum fc_key_choice choice; /* whether the keys were named with --key */
    char **found;              /* the names of all governor keys in keys/; owned */
    size_t found_count;
};

/* Selects the keys to sign with. If `count` is not 0, they are the keys in `names`.
 *
 * Otherwise keys/ is searched for a key that belongs to one of the charter's governors. Keys that
 * sign by running an external command are passed over. If several keys qualify, none is selected
 * and a note is printed.
 *
 * Prints any error. */
enum fc_exit fc_own_keys_find(struct fc_cli *cli, const char *const *names, uint32_t count,
                              const struct fc_charter *charter, struct fc_own_keys *out);
void fc_own_keys_finish(struct fc_own_keys *own);

#endif
