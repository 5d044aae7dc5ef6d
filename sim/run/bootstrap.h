/* Newcomers with bootstrap lists: how the lists are drawn (bootstrap.c), how colluders attack the
 * newcomers (collude.c), and whether they are eclipsed (eclipse.c).
 *
 * A newcomer joins knowing only the peers on its list. Colluders are dishonest nodes that try to
 * hide the honest ones from it. The newcomer is "cut off" for as long as it knows nothing of the
 * honest nodes. It is "eclipsed" if it gets no current head of an honest feed within the scenario's
 * time limit.
 *
 * The initial nodes are those that the scenario starts with. Full nodes run the real core, while
 * light nodes only model the broadcast. */
#ifndef FC_SIM_RUN_BOOTSTRAP_H
#define FC_SIM_RUN_BOOTSTRAP_H

#include "sim/results/eclipse.h"
#include "sim/run/priv.h"

/* Candidates for bootstrap lists, in no order: the named peers, or else the initial nodes that are
 * up and can be dialled. */
struct fc_peer_pool {
    uint32_t *nodes;
    uint32_t count;
};

/* Whether a peer on a newcomer's list could have let it in. The times are FC_ECLIPSE_NEVER at
 * first. */
struct fc_listed_peer {
    bool was_available;  /* honest, running and within reach when the newcomer joined */
    uint64_t dialled_us; /* when the newcomer first dialled it */
    uint64_t reached_us; /* when a dial first arrived while the peer counted as honest */
};

struct fc_newcomer {
    struct fc_listed_peer *peers; /* in the order of the row's `peers` */
    /* A peer on the newcomer's list was dishonest or cut off. */
    bool exposed;
    bool informed;    /* it has been seen to know of the honest nodes */
    bool captured;    /* at the end, no path of honest links led to it */
    uint64_t down_us; /* when it first went down, or FC_ECLIPSE_NEVER */
    /* The heads that a full node still needs, out of the honest ones that existed when it joined.
     * This holds a version for each feed, or 0 if none is needed. It is NULL once the node has
     * all. */
    fc_version *wanted;
    uint32_t wanted_count; /* the feeds in `wanted` that are not 0 */
};

/* The run's state for all three jobs. The members are grouped: drawing lists, the newcomers, the
 * attack, and the times from which newcomers can be judged. */
struct fc_bootstrap_run {
    /* Only for drawing lists, so that runs of different protocols get the same lists. */
    struct fc_rng rng;
    struct fc_peer_pool pools[2]; /* dishonest, honest */
    uint32_t *pool_index;         /* each node's index in its pool, or FC_NUMBERS_NONE */
    uint32_t irregular_lists;     /* how many lists could not be drawn as the scenario says */

    uint32_t *newcomer_of; /* each node's index in `rows` and `newcomers`, or FC_NUMBERS_NONE */
    struct fc_eclipse_row *rows;   /* each newcomer's list and results */
    struct fc_newcomer *newcomers; /* each newcomer's other state */
    uint32_t count;                /* the length of both arrays */

    uint32_t *colluders; /* ascending */
    /* `next_recommended` cycles through the colluders as they are recommended to victims. */
    uint32_t colluder_count, next_recommended;
    uint32_t links; /* how many neighbours a newcomer keeps */
    /* The node that published the first honest head. FC_NUMBERS_NONE if none has yet, or all nodes
     * start with heads. */

    uint32_t first_publisher;
    /* A newcomer cannot get an honest head before another node has published one. Element 0 is when
     * `first_publisher` first published. Element 1 is when a second honest node did, which is the
     * time that applies to `first_publisher` itself. Both are 0 if the nodes start with heads. */
    uint64_t first_heads_us[2];
};

/* -- bootstrap.c ------------------------------------------------------------------------------ */

/* Sets run->bootstrap if the scenario has bootstrap lists or light nodes that join later; the other
 * functions do nothing without it. Call after the dishonest nodes are chosen. May fail with
 * FC_E_NOMEM. */
enum fc_err fc_bootstrap_begin(struct fc_run *run);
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

/* The network's observer of dials. `ctx` is the run. */
void fc_eclipse_dialled(void *ctx, uint32_t from, uint32_t to, bool has_arrived);

/* Call whenever a node accepts a head, including its own. */
void fc_eclipse_accepted(struct fc_run *run, uint32_t node, uint32_t feed, fc_version version);

/* Records when a newcomer got its first honest head. `ctx` is the run. */
void fc_eclipse_got_head(void *ctx, uint32_t node);

/* Whether the node is a newcomer that was exposed to dishonest peers and has not learned of the
 * honest nodes. That is an outcome to be measured, so the run's checks of convergence leave such a
 * node out. */
bool fc_eclipse_is_cut_off(struct fc_run *run, uint32_t node);

/* Call if the run did not converge. Marks as `captured` the newcomers to which no path of honest
 * links leads, and adds a warning. They then count as cut off too. Returns whether there are
 * any. */
bool fc_eclipse_find_captured(struct fc_run *run);

/* Judges each newcomer, and adds the measures and warnings. */
void fc_eclipse_conclude(struct fc_run *run, struct fc_summary *summary);

#endif
