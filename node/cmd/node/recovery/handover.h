/* Handover, the end of `recover`. A recovery has no effect until another node has it, and peers
 * refuse this node if a thief has retired it with the old key. So the new key signs for the
 * nodes that stay, and all these records go to a peer, to a member's page, or into a file. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_HANDOVER_H
#define FC_NODE_CMD_NODE_RECOVERY_HANDOVER_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"

struct fc_handover {
    const struct fc_ledger *ledger; /* from before the recovery */
    const struct fc_certificate *recovery;
    struct fc_span record; /* the signed recovery, which this node has stored */
    const char *key_path;  /* of the new feed key */
    const char *key_name;  /* in keys/; NULL: it is elsewhere */
    bool withdrew;         /* the reading key, in a version that only a running node passes on */
    const char *const *via;
    uint32_t via_count;
    uint64_t wait_ms; /* for a peer's confirmation */
    bool strict; /* without one, fail even if this node is a member and will broadcast it later */
};

/* Prints the outcome. FC_EXIT_PARTLY: there are other nodes, and none is known to have it. */
enum fc_exit fc_handover_run(struct fc_cli *cli, const struct fc_handover *handover);

#endif
