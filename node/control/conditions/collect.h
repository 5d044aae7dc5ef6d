/* Finds out which conditions of node/state/conditions/table.h hold. */
#ifndef FC_NODE_CONTROL_CONDITIONS_COLLECT_H
#define FC_NODE_CONTROL_CONDITIONS_COLLECT_H

#include "node/control/rpc/message.h"
#include "node/control/rpc/service.h"
#include "node/state/conditions/board.h"

struct fc_condition_inputs {
    const struct fc_home *home;
    struct fc_replica *replica;             /* the event loop's, or a reader's */
    struct fc_board *board;                 /* NULL: the node is stopped */
    const struct fc_message_status *status; /* from FC_VERB_HEALTH */
};

/* Adds them to `out`. A check that fails counts as FC_CONDITION_TASK_FAILING, so that it hides
 * neither itself nor the others. */
void fc_conditions_collect(const struct fc_condition_inputs *inputs, struct fc_conditions *out);
/* The same, with the status that the service gives. Errors of FC_VERB_HEALTH. */
FC_MUST_USE enum fc_err fc_conditions_of_service(struct fc_service *service, uint64_t now_ms,
                                                 struct fc_conditions *out);

#endif
