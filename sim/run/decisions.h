/* Measures how long governors' decisions take to spread. A decision is a certificate, revocation,
 * takedown or charter that a fault submits as it begins. It has spread when every running, honest
 * member's node holds the record. */
#ifndef FC_SIM_RUN_DECISIONS_H
#define FC_SIM_RUN_DECISIONS_H

#include "store/core/record/record.h"

struct fc_run;

struct fc_decisions { /* all zero at first */
    bool is_deciding; /* records that are submitted now belong to `fault` */
    uint32_t fault;   /* its number in the results */
    struct fc_decision *open;
    uint32_t count, cap;
};

/* Callbacks of struct fc_world_observer; `ctx` is the run. */
void fc_decisions_on_handed_in(void *ctx, uint32_t node, enum fc_record_type type,
                               const struct fc_hash *hash);
void fc_decisions_on_stored(void *ctx, uint32_t node);

/* Reports the decisions that no node waits for any longer, because those nodes have gone. */
void fc_decisions_update(struct fc_run *run);
void fc_decisions_finish(struct fc_decisions *decisions);

#endif
