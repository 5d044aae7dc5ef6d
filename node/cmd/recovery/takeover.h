/* Takeover: this node catches up and then becomes the only one that signs for some participants,
 * by recovering their feeds with new keys. It is all of `takeover`, and the end of `restore`. */
#ifndef FC_NODE_CMD_RECOVERY_TAKEOVER_H
#define FC_NODE_CMD_RECOVERY_TAKEOVER_H

#include "node/cmd/recovery/owners.h"

struct fc_takeover {
    struct fc_owners *owners;
    uint64_t wait_ms;
    bool caught_up;                        /* the operator says so: no peer is needed */
    const struct fc_json_value *inventory; /* or NULL */
    bool no_peer; /* result: no peer was reached, so nothing was recovered; the caller explains */
};

/* Prints the outcome or the error. A feed that an earlier run has taken over is left as it is. */
enum fc_exit fc_takeover_run(struct fc_cli *cli, struct fc_takeover *takeover);

#endif
