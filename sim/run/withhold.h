/* The withholding attack: dishonest nodes pass nothing on, and say that there is nothing. A group
 * may aim at some nodes, its victims, and at some feeds. */
#ifndef FC_SIM_RUN_WITHHOLD_H
#define FC_SIM_RUN_WITHHOLD_H

#include "sim/topology/topology.h"
#include "store/util/hash_map.h"

struct fc_run;

struct fc_withholding {            /* of one group; all zero at first */
    bool *victims;                 /* by node; NULL: all */
    bool *hidden;                  /* by feed; NULL: all */
    struct fc_hash_map hidden_ids; /* the same feeds, as announcements name them */
    struct fc_buf stagings;        /* the findings that are due, the earliest first */
};

/* Chooses a group's victims and feeds. FC_E_ARG, which sets `why`; FC_E_NOMEM. */
enum fc_err fc_withhold_begin(struct fc_run *run, uint32_t group, struct fc_topology_fault *why);
void fc_withhold_finish(struct fc_withholding *withholding);

/* In these, `liar` is a node that withholds. */
bool fc_withhold_is_victim(const struct fc_run *run, uint32_t liar, uint32_t node);
bool fc_withhold_is_total(const struct fc_run *run, uint32_t liar); /* it aims at no feed */
bool fc_withhold_stalls(const struct fc_run *run, uint32_t liar);
bool fc_withhold_hides(const struct fc_run *run, uint32_t liar, uint32_t feed);
/* Edits a full node's message. Returns false to drop it. */
bool fc_withhold_tamper(struct fc_run *run, uint32_t liar, uint32_t to, struct fc_buf *bytes);

/* Stages the group's next finding, on FC_ACTION_STAGE. */
void fc_withhold_stage(struct fc_run *run, uint32_t group);

#endif
