/* The process's queue for calls that block or take long. It adds a thread whenever none is idle, so
 * a call waits only for calls of its own kind, and only if that kind has a limit. */
#ifndef FC_NODE_OS_CALL_QUEUE_H
#define FC_NODE_OS_CALL_QUEUE_H

#include "store/util/bytes.h"
#include "store/util/thread.h"

struct fc_call_kind {
    const char *name; /* of the thread while it runs the call */
    enum fc_thread_role role;
    unsigned running_max, waiting_max; /* 0: no limit */
};

struct fc_call_group { /* calls that are cancelled together; all zero is open */
    bool is_closed;
};

struct fc_background_call { /* all zero: done */
    const struct fc_call_kind *kind;
    void (*run)(void *arg);
    void *arg;
    /* Optional. Called last, also for a cancelled call, and may free the call. Nobody may wait for
     * a call that has it. */
    void (*then)(struct fc_background_call *call);
    struct fc_call_group *group; /* or NULL */
    /* Set by the queue: */
    bool is_pending, has_run;
    struct fc_background_call *next;
};

/* Borrows the call until it is done. FC_E_AGAIN: too many wait. FC_E_CLOSED: its group is closed.
 * FC_E_NOMEM: there is no thread for it. */
FC_MUST_USE enum fc_err fc_call_submit(struct fc_background_call *call);
/* Submits a call that is done, or runs it at once if that fails. */
void fc_call_start(struct fc_background_call *call, const struct fc_call_kind *kind,
                   void (*run)(void *arg), void *arg);
bool fc_call_is_done(const struct fc_background_call *call);
void fc_call_wait(const struct fc_background_call *call);
/* Cancels the group's calls that wait, waits for those that run, and refuses new ones. */
void fc_call_group_close(struct fc_call_group *group);

#endif
