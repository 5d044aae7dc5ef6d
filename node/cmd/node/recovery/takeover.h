/* In a takeover, this node catches up with its peers, and then gives some participants new feed
 * keys, so that only this node can sign for them. `fedcat takeover` does just this, and `fedcat
 * restore --recovery` does it as its last step. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_TAKEOVER_H
#define FC_NODE_CMD_NODE_RECOVERY_TAKEOVER_H

#include "node/cmd/node/recovery/key_owners.h"

struct fc_takeover {
    struct fc_owners *owners; /* the participants, with their recovery keys */
    uint64_t wait_ms;         /* how long to wait for nodes that do not answer */
    bool caught_up;           /* --caught-up: do not ask any peer */
    /* The restored backup's list of the old node's keys and tokens, or NULL. */
    const struct fc_json_value *inventory;
    bool stolen; /* --stolen: the old machine's keys are compromised */
    /* A key that an earlier takeover created here is replaced too, even if it can still sign. */
    bool replaces_every_key;
    bool stays_on_this_node; /* the feeds were signed here before, so no old machine is replaced */
    bool has_no_peers;       /* the federation has no other node, so this one holds every version */
    /* Results: nothing was recovered because too few nodes answered (`too_few`), or none did
     * (`no_peer`). The caller prints the explanation. */
    bool too_few, no_peer;
};

#define FC_TAKEOVER_TOO_FEW                                                                        \
    "too few nodes have answered. Run this command again when more are back, or add --caught-up "  \
    "to go on regardless; versions that only they hold are then lost everywhere"

/* Options of the commands that can take over. `options` is the member of their `struct input` that
 * holds the values. */
/* clang-format off */
#define FC_TAKEOVER_OPTIONS(options) \
    {"stolen", 0, nullptr, \
     "The old machine was stolen: also withdraw the reading keys, and replace them", \
     FC_FLAG(options.stolen)}, \
    {"wait", 0, "DURATION", "Wait this long for nodes that do not answer (default: 2m)", \
     FC_DURATION(options.wait_ms)}, \
    {"caught-up", 0, nullptr, \
     "Do not ask other nodes for newer versions; any that they hold are lost", \
     FC_FLAG(options.caught_up)}
/* clang-format on */

/* Runs the takeover, and prints the outcome or the error. A feed that an earlier run has taken over
 * keeps its key. */
enum fc_exit fc_takeover_run(struct fc_cli *cli, struct fc_takeover *takeover);

/* The same on a node that no restore has just set up. It also says why nothing was taken over. */
enum fc_exit fc_takeover_on_existing_node(struct fc_cli *cli, struct fc_takeover *takeover);

#endif
