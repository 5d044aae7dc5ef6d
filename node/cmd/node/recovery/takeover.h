/* Takeover: this node catches up and then becomes the only one that signs for some participants,
 * by recovering their feeds with new keys. It is all of `takeover`, and the end of `restore`. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_TAKEOVER_H
#define FC_NODE_CMD_NODE_RECOVERY_TAKEOVER_H

#include "node/cmd/node/recovery/key_owners.h"

struct fc_takeover {
    struct fc_owners *owners;
    uint64_t wait_ms;
    bool caught_up;                        /* --caught-up: do not ask any peer */
    const struct fc_json_value *inventory; /* or NULL */
    bool stolen;                           /* --stolen: the old machine's keys are compromised */
    /* Set if nothing was recovered because too few nodes answered, or none. The caller prints the
     * explanation. */
    bool too_few, no_peer;
};

#define FC_TAKEOVER_TOO_FEW                                                                        \
    "too few nodes have answered. Run this command again when more are back, or add --caught-up "  \
    "to go on regardless; versions that only they hold are then lost everywhere"

/* Options of both commands, whose `struct input` has these members. */
#define FC_TAKEOVER_OPTIONS                                                                        \
    {"stolen", 0, NULL,                                                                            \
     "The old machine was stolen: also withdraw the reading keys, and replace them",               \
     FC_FLAG(stolen)},                                                                             \
        {"wait", 0, "DURATION", "Wait this long for nodes that do not answer (default: 2m)",       \
         FC_DURATION(wait_ms)},                                                                    \
    {                                                                                              \
        "caught-up", 0, NULL, "Do not ask other nodes: newer versions that they hold are lost",    \
            FC_FLAG(caught_up)                                                                     \
    }

/* Prints the outcome or the error. A feed that an earlier run has taken over is left as it is. */
enum fc_exit fc_takeover_run(struct fc_cli *cli, struct fc_takeover *takeover);

#endif
