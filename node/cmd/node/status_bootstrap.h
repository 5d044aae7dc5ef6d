/* The part of `fedcat status` that explains why a node has no peers: a revocation, unreachable
 * bootstrap peers or failed DNS seeds. */
#ifndef FC_NODE_CMD_NODE_STATUS_BOOTSTRAP_H
#define FC_NODE_CMD_NODE_STATUS_BOOTSTRAP_H

#include "node/control/cli/client.h"

struct fc_status_bootstrap {
    /* The node's JSON report on its attempts to reach its first peers. It is empty if the node is
     * stopped. */
    struct fc_buf report;
    enum fc_revocation_mode revoked; /* of this node's operator; 0: not revoked */
    struct fc_hash participant;      /* the revoked operator */
    struct fc_buf reason;            /* the governors' reason for the revocation */
    bool retired;                    /* the node was retired with its operator's feed key */
};

/* Asks the node for its report, which is empty if the call fails. Release it with
 * fc_status_bootstrap_finish. */
void fc_status_bootstrap_fetch(struct fc_client *client, struct fc_status_bootstrap *out);
void fc_status_bootstrap_finish(struct fc_status_bootstrap *bootstrap);

/* Prints the revocation or retirement, if any. */
void fc_status_revocation_print(const struct fc_status_bootstrap *bootstrap);

/* Adds the members "revocation", "retired" and "bootstrap" to an open object. */
void fc_status_bootstrap_json(struct fc_json *json, const struct fc_status_bootstrap *bootstrap);

/* Prints the report's problem and failed seeds, if any. Returns true if no peer could be reached,
 * in which case the node cannot know whether it has been admitted. */
bool fc_status_bootstrap_print(struct fc_span report);

#endif
