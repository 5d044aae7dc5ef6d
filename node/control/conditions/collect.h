/* Finds out which conditions of node/state/conditions/table.h hold. */
#ifndef FC_NODE_CONTROL_CONDITIONS_COLLECT_H
#define FC_NODE_CONTROL_CONDITIONS_COLLECT_H

#include "node/control/rpc/node_status.h"
#include "node/control/rpc/service.h"
#include "node/state/conditions/board.h"

struct fc_condition_inputs {
    const struct fc_home *home;
    struct fc_replica *replica; /* the event loop's, or a reader's */
    /* the conditions that the daemon's tasks have raised; NULL if the node is stopped */
    struct fc_board *board;
    const struct fc_node_status *status;
};

/* Runs all checks and adds the conditions that hold to `out`. A check that fails is reported as
 * FC_CONDITION_TASK_FAILING, and the others still run. On a running node, the conditions that it
 * could not check stay as they were. */
void fc_conditions_collect(const struct fc_condition_inputs *inputs, struct fc_conditions *out);

/* Like fc_conditions_collect, but gets the status from the service. Returns the store's errors. */
enum fc_err fc_conditions_of_service(struct fc_service *service, uint64_t now_ms,
                                     struct fc_conditions *out);

#endif
