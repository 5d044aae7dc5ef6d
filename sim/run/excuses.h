/* Exceptions to the invariants of signing.h. A signing gate knows only what its peers tell it, so:
 * - A future date is excused if half of the node's linked peers have shared its clock's error, or
 *   if it knows of no other node.
 * - A fork after a rollback is excused if, before its gate opened, the node met a peer that was
 *   dishonest or lacked the lost heads too. */
#ifndef FC_SIM_RUN_EXCUSES_H
#define FC_SIM_RUN_EXCUSES_H

#include "sim/world/world.h"

struct fc_run;

/* Of the node and the feed with one number. */
struct fc_excuses {
    bool is_misled;    /* the node, about its clock, since that went ahead */
    bool is_far_ahead; /* the node has dated a head later than a run can wait for */
    bool was_rolled_back, may_fork, has_forked;
    fc_version restored; /* the feed's counter after the last rollback */
};

/* The world's observer `gate_evidence`; `ctx` is the run. */
void fc_excuses_note_evidence(void *ctx, uint32_t node);

/* Call it once the feed's counter has been restored. */
void fc_excuses_note_rollback(struct fc_run *run, uint32_t feed);

enum fc_fork_cause { FC_FORK_NO_ROLLBACK, FC_FORK_EXCUSED, FC_FORK_UNEXCUSED };

/* Call it when an honest owner has signed a second head at one version. */
enum fc_fork_cause fc_excuses_note_fork(struct fc_run *run, uint32_t feed);

/* Whether the participant's feed need not converge. That is so in two cases:
 * - It was forked after a rollback. Nodes find no evidence of a fork if the longer branch has the
 *   earlier date.
 * - Its node has dated a head so far ahead that the run does not wait for that date. */
bool fc_excuses_may_diverge(const struct fc_run *run, const struct fc_hash *participant);

/* Whether any node has dated a head later than the run waits for. Its peers are offered a head that
 * they cannot take, so they rightly do not report that they are in sync. */
bool fc_excuses_has_far_head(const struct fc_run *run);

#endif
