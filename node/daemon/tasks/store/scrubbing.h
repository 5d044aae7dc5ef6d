/* Scrubbing erases the remains of deleted content from the store's files, by copying the live rows
 * into a new file (store/maintenance/scrub.h). This module runs such a pass on request without
 * blocking the node: it checks the store's pages on another thread, and then does one short step
 * per turn of the event loop. The requester polls for the result with a ticket. */
#ifndef FC_NODE_DAEMON_TASKS_STORE_SCRUBBING_H
#define FC_NODE_DAEMON_TASKS_STORE_SCRUBBING_H

#include "node/os/call_queue.h"
#include "node/state/config/log.h"
#include "store/maintenance/scrub.h"

struct fc_scrubbing { /* set the first two members, and zero the others */
    struct fc_replica *replica;
    const struct fc_log *log;
    const char *name; /* for the log; NULL: "the store" */
    /* Optional. Called before a pass to drop derived copies of what was removed before this
     * request. Returns FC_E_AGAIN while some remain. */
    enum fc_err (*drop_copies)(void *ctx, uint64_t request);
    void *ctx;
    /* the number of requests so far, which identifies the latest to `drop_copies` */
    uint64_t requests;
    /* Passes are numbered from 1, and a ticket is the number of a pass. These are the last that was
     * requested, started and finished. */
    uint64_t wanted, started, finished;
    uint64_t succeeded;              /* the last pass that succeeded */
    enum fc_err failure;             /* the error of the last pass that failed */
    struct fc_scrub *pass;           /* NULL: none is running */
    uint64_t started_us, next_us;    /* when that pass began, and when its next step is due */
    bool checking;                   /* `check_result` has not been read yet */
    struct fc_background_call check; /* the check of the store's pages, on another thread */
    enum fc_err check_result;
};

void fc_scrubbing_finish(struct fc_scrubbing *scrubbing); /* abandons a running pass */

/* Asks for everything that has been removed so far to be erased, and returns a ticket (never 0).
 * Costs nothing if nothing was removed. */
uint64_t fc_scrubbing_request(struct fc_scrubbing *scrubbing);

/* Returns FC_OK once the content is erased, FC_E_AGAIN until then, and FC_E_MISSING for an unknown
 * ticket. Any other error (see fc_scrub_error_text) means that the pass failed; that was logged,
 * and it is not repeated without a new request. */
enum fc_err fc_scrubbing_result(const struct fc_scrubbing *scrubbing, uint64_t ticket);

/* Call this when the store has refused a write. It fails all open requests with `err`, and frees
 * the disk space of the partly written new file. */
void fc_scrubbing_fail(struct fc_scrubbing *scrubbing, enum fc_err err);

/* When the next step is due; UINT64_MAX: there is nothing to do. */
uint64_t fc_scrubbing_due_us(const struct fc_scrubbing *scrubbing);

/* Runs a step if one is due. `long_reader`: a backup or a verification is running. */
void fc_scrubbing_run(struct fc_scrubbing *scrubbing, uint64_t now_us, bool long_reader);

#endif
