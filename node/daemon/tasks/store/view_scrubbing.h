/* Extends each scrubbing pass of the store (scrubbing.h) to the private views. A private view is a
 * separate store with the decrypted restricted offers that one reading key opens, so it too holds
 * remains of deleted content.
 *
 * Once the main store's pass has succeeded, the views are visited in the order of their names. Each
 * must first catch up with the deletions, and then gets a scrubbing pass of its own. */
#ifndef FC_NODE_DAEMON_TASKS_STORE_VIEW_SCRUBBING_H
#define FC_NODE_DAEMON_TASKS_STORE_VIEW_SCRUBBING_H

#include "node/daemon/tasks/store/scrubbing.h"
#include "node/state/restricted/private_views.h"

struct fc_view_scrubbing {      /* set the first two members, and zero the others */
    struct fc_scrubbing *store; /* scrubs the main store */
    struct fc_private_views *views;
    /* A ticket is the number of a pass over the main store, and the pass over the views that
     * follows it has the same number. These are the last passes over the views that were requested,
     * started, finished and successful. */
    uint64_t wanted, started, finished, succeeded;
    enum fc_err failure; /* of the last pass that failed */
    /* The views follow the main store in numbered rounds of updates (`views->watch`). `round` is
     * the round in which this pass began; a view that has reached it has applied all earlier
     * deletions. `next_us` is when to check again on a view that has not. */
    uint64_t round, next_us;
    char last[FC_READING_KEY_NAME_BYTES]; /* the name of the last view that was scrubbed */
    struct fc_private_view *view;         /* that is being scrubbed, or NULL */
    struct fc_scrubbing pass;             /* the scrubbing of that view */
};

void fc_view_scrubbing_finish(struct fc_view_scrubbing *scrubbing);

/* Requests or polls an erasure; this is the `scrub` callback of struct fc_service. If `*ticket` is
 * 0, it makes a new request and stores its ticket there. The results are those of
 * fc_scrubbing_result, but FC_OK comes only when the views are scrubbed too. `scrubbing` is a
 * struct fc_view_scrubbing. */
enum fc_err fc_view_scrubbing_answer(void *scrubbing, uint64_t *ticket);

/* When the next step is due; UINT64_MAX if there is nothing to do. */
uint64_t fc_view_scrubbing_due_us(const struct fc_view_scrubbing *scrubbing);
void fc_view_scrubbing_run(struct fc_view_scrubbing *scrubbing, uint64_t now_us);

#endif
