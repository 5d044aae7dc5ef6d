/* Extends each scrubbing pass of the store (scrubbing.h) to the private views. A private view is a
 * separate store with the decrypted restricted offers that one reading key opens, so it too holds
 * remains of deleted content.
 *
 * Once the main store's pass has succeeded, the views are visited in the order of their names. Each
 * must first catch up with the deletions, and then gets a scrubbing pass of its own. */
#ifndef FC_NODE_DAEMON_TASKS_VIEW_SCRUBBING_H
#define FC_NODE_DAEMON_TASKS_VIEW_SCRUBBING_H

#include "node/daemon/tasks/scrubbing.h"
#include "node/state/restricted/private_views.h"

struct fc_view_scrubbing { /* set the first two members, and zero the others */
    struct fc_scrubbing *store;
    struct fc_private_views *views;
    /* The store's tickets for which a pass over the views was last wanted, started, finished and
     * successful. */
    uint64_t wanted, started, finished, succeeded;
    enum fc_err failure; /* of the last pass that failed */
    /* The feed watch numbers the states of the main store in rounds. `round` is the one in which
     * this pass began, which each view must have reached before it is scrubbed. */
    uint64_t round, next_us;
    char last[FC_READING_KEY_NAME_BYTES]; /* the view that was done last */
    struct fc_private_view *view;         /* that is being scrubbed, or NULL */
    struct fc_scrubbing pass;
};

void fc_view_scrubbing_finish(struct fc_view_scrubbing *scrubbing);

/* `scrub` in struct fc_service: as fc_scrubbing_result, but done only when the views are. A ticket
 * of 0 makes a new request. */
FC_MUST_USE enum fc_err fc_view_scrubbing_answer(void *scrubbing, uint64_t *ticket);

/* When the next step is due; UINT64_MAX if there is nothing to do. */
uint64_t fc_view_scrubbing_due_us(const struct fc_view_scrubbing *scrubbing);
void fc_view_scrubbing_run(struct fc_view_scrubbing *scrubbing, uint64_t now_us);

#endif
