/* The part of `fedcat status` that explains why a node has no peers: a revocation, unreachable
 * bootstrap peers or failed DNS seeds. */
#ifndef FC_NODE_CMD_NODE_STATUS_BOOTSTRAP_H
#define FC_NODE_CMD_NODE_STATUS_BOOTSTRAP_H

#include "node/control/cli/client.h"

struct fc_status_bootstrap {
    struct fc_json_value *answer; /* to BOOTSTRAP_REPORT, or NULL; the caller frees it */
    bool retired;                 /* the node was retired with its operator's feed key */
};

/* `status` is the answer to STATUS. */
struct fc_status_bootstrap fc_status_bootstrap_fetch(struct fc_client *client,
                                                     const struct fc_json_value *status);

/* Prints the revocation or retirement, if any. */
void fc_status_revocation_print(const struct fc_status_bootstrap *bootstrap);

/* Adds the members "revocation", "retired" and "bootstrap" to an open object. */
void fc_status_bootstrap_json(struct fc_json *json, struct fc_client *client,
                              const struct fc_json_value *status);

/* Prints the report's problem and failed seeds, if any. Returns true if no peer could be reached,
 * in which case the node cannot know whether it has been admitted. */
bool fc_status_bootstrap_print(const struct fc_status_bootstrap *bootstrap);

#endif
