/* Newcomers with bootstrap lists: how the lists are drawn (bootstrap.c), how colluders attack the
 * newcomers (collude.c), and whether they are eclipsed (eclipse.c).
 *
 * A newcomer joins knowing only the peers on its list. Colluders are dishonest nodes that try to
 * hide the honest ones from it. It is "eclipsed" if it gets no current head of an honest feed
 * within the scenario's time limit, and "cut off" for as long as they keep it from the honest
 * nodes. */
#ifndef FC_SIM_RUN_BOOTSTRAP_H
#define FC_SIM_RUN_BOOTSTRAP_H

#include "sim/results/eclipse.h"
#include "sim/run/priv.h"

struct fc_peer_pool { /* initial nodes that are up and can be dialled, in no order */
    uint32_t *nodes;
    uint32_t count;
};

struct fc_newcomer {
    bool exposed;     /* a listed peer was dishonest or cut off */
    bool informed;    /* it is known to have the honest nodes' registry records */
    bool captured;    /* at the end, no path of honest links led to it */
    uint64_t down_us; /* when it first went down, or FC_ECLIPSE_NEVER */
    /* For a full node: by feed, the version of the honest head that it still needs, or 0. NULL once
     * it has all. */
    fc_version *wanted;
    uint32_t wanted_count; /* the feeds in `wanted` that are not 0 */
};

struct fc_bootstrap_run {
    struct fc_rng rng;            /* separate, so that protocols are compared on the same lists */
    struct fc_peer_pool pools[2]; /* dishonest, honest */
    uint32_t *pool_index;         /* each node's index in its pool, or FC_NUMBERS_NONE */
    uint32_t irregular_lists;     /* how many lists could not be drawn as the scenario says */

    uint32_t *newcomer_of; /* each node's index in `rows` and `newcomers`, or FC_NUMBERS_NONE */
    struct fc_eclipse_row *rows;
    struct fc_newcomer *newcomers;
    uint32_t count;

    uint32_t *colluders; /* ascending */
    uint32_t colluder_count, next_recommended;
    uint32_t links; /* how many neighbours a newcomer keeps */
    /* The node that published the first honest head. FC_NUMBERS_NONE if none has yet, or all nodes
     * start with heads. */
    uint32_t first_publisher;
    /* When `first_publisher` first published, and when any other honest node first did. The second
     * time applies to `first_publisher` itself, whose own head does not count for it. */
    uint64_t first_heads_us[2];
};

/* -- bootstrap.c ------------------------------------------------------------------------------ */

/* Sets run->bootstrap if the scenario has bootstrap lists or light nodes that join later; the other
 * functions do nothing without it. Call after the dishonest nodes are chosen. May fail with
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_bootstrap_begin(struct fc_run *run);
void fc_bootstrap_finish(struct fc_run *run);

/* Call whenever a node starts or stops. */
void fc_bootstrap_life(struct fc_run *run, uint32_t node, bool up);

/* Before the first start of a node: gives it a list if it is an honest newcomer. */
void fc_bootstrap_assign(struct fc_run *run, uint32_t node);

/* -- collude.c -------------------------------------------------------------------------------- */

/* Whether `colluder` attacks `node`, which it does if the node is a newcomer that joined after the
 * attack began. */
bool fc_collude_is_victim(const struct fc_run *run, uint32_t colluder, uint32_t node);

/* Call right before each start of a node: gives a colluder the attacker's view. */
void fc_collude_prepare(struct fc_run *run, uint32_t node);

/* Censors a message between a colluding full node and its victim. Returns false to drop it. */
bool fc_collude_tamper(struct fc_run *run, uint32_t from, uint32_t to, struct fc_buf *message);

/* -- eclipse.c -------------------------------------------------------------------------------- */

/* Begins to watch the newcomer at this index of `rows`, once its list has been drawn. */
void fc_eclipse_watch(struct fc_run *run, uint32_t index);

/* Call whenever a node accepts a head, including its own. */
void fc_eclipse_accepted(struct fc_run *run, uint32_t node, uint32_t feed, fc_version version);

/* Records when a newcomer got its first honest head. `ctx` is the run. */
void fc_eclipse_got_head(void *ctx, uint32_t node);

/* Whether the node is a newcomer that was exposed to dishonest peers and has not learned of the
 * honest nodes. This is a result of the run, so the invariants do not apply to it. */
bool fc_eclipse_is_cut_off(struct fc_run *run, uint32_t node);

/* For a run that did not converge: makes newcomers whose links colluders took over later count as
 * cut off too, with a warning. Returns whether there are any. */
bool fc_eclipse_find_captured(struct fc_run *run);

/* Judges each newcomer, and adds the measures and warnings. */
void fc_eclipse_conclude(struct fc_run *run, struct fc_summary *summary);

#endif
