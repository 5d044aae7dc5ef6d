/* The governors' keys that a command signs with: those that are named, else the one that is there.
 */
#ifndef FC_NODE_CMD_QUORUM_OWN_KEYS_H
#define FC_NODE_CMD_QUORUM_OWN_KEYS_H

#include "node/cmd/quorum/governance.h"

/* Public halves: sealed keys are opened when it comes to signing. */
struct fc_own_keys {
    const char *names[FC_GOVERNANCE_KEYS_MAX]; /* for fc_signing_open */
    struct fc_key keys[FC_GOVERNANCE_KEYS_MAX];
    uint32_t count;
    char **found; /* in keys/ */
    size_t found_count;
};
/* Of the keys in keys/ those of governors in the charter count; of several none is taken, which is
 * said. Prints a failure. */
enum fc_exit fc_own_keys_find(struct fc_cli *cli, const char *const *names, uint32_t count,
                              const struct fc_charter *charter, struct fc_own_keys *out);
void fc_own_keys_finish(struct fc_own_keys *own);

#endif
