/* Erasure pass: removes deleted and taken-down text from every file in a node's home.
 *
 * A step that fails reports what it left, and does not stop the others. Every step can be
 * interrupted and repeated. A pass blocks for as long as it takes, so a running node starts
 * `fedcat erase` as a child process, on the schedule in node/state/erasure/erasure.h. */
#ifndef FC_NODE_ERASURE_PASS_H
#define FC_NODE_ERASURE_PASS_H

#include "node/control/cli/client.h"

/* One line of a pass's report. */
struct fc_erasure_item {
    char *path; /* relative to the home */
    char *text; /* what was done, or why not and what to do */
    bool erased;
};

struct fc_erasure_pass {
    struct fc_cli *cli;       /* borrowed, for its home and error texts; a pass prints nothing */
    struct fc_client *client; /* borrowed */
    int lock_fd;              /* of HOME/erasure.lock, or -1 */
    uint64_t now_ms;          /* when the pass began */
    /* A store that was replaced is set aside in the home under another name. Those set aside after
     * this time are left for a later pass. */
    uint64_t keep_after_ms;
    bool keeps_expired;            /* the clock is unconfirmed, so nothing counts as expired */
    bool feed_behind;              /* a key here has signed a version that the store lacks */
    bool out_of_memory;            /* the report is incomplete */
    struct fc_erasure_item *items; /* the report, which the pass owns */
    size_t count, cap;
};

/* Takes the lock that allows one pass at a time. It waits for a pass that is already running
 * instead of relying on it, because that one may have begun before the latest deletion. Returns
 * the errors of the lock file. Call fc_erasure_pass_finish in either case. */
enum fc_err fc_erasure_pass_init(struct fc_erasure_pass *pass, struct fc_cli *cli,
                                 struct fc_client *client);

/* Runs all steps, records the outcome in the schedule and releases the lock. Failures become items
 * of the report. A `scheduled` pass keeps stores that were set aside recently. While the node's
 * signing gate is closed, it also keeps whatever it would delete only because of its age. */
void fc_erasure_pass_run(struct fc_erasure_pass *pass, bool scheduled);

void fc_erasure_pass_finish(struct fc_erasure_pass *pass);

#endif
