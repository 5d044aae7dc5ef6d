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

/* Calls that are cancelled together. A zeroed group is open. */
struct fc_call_group {
    bool is_closed;
};

/* One call of `run(arg)`. The caller owns it. A zeroed call counts as done. */
struct fc_background_call {
    const struct fc_call_kind *kind;
    void (*run)(void *arg);
    void *arg;
    /* An optional completion callback. It is called after `run`, or instead of it if the call is
     * cancelled, and may free the call. Nobody may wait for a call that has this callback. */
    void (*then)(struct fc_background_call *call);
    struct fc_call_group *group; /* or NULL */
    /* Set by the queue: */
    bool is_pending, has_run;
    struct fc_background_call *next;
};

/* Queues the call, and borrows it until it is done. Returns FC_E_AGAIN if too many calls of its
 * kind are waiting, FC_E_CLOSED if its group is closed, and FC_E_NOMEM if there is no thread for
 * it. */
enum fc_err fc_call_submit(struct fc_background_call *call);

/* Fills in and submits `call`, which must not be pending. If it cannot be submitted, it runs at
 * once in this thread. */
void fc_call_start(struct fc_background_call *call, const struct fc_call_kind *kind,
                   void (*run)(void *arg), void *arg);
bool fc_call_is_done(const struct fc_background_call *call);
void fc_call_wait(const struct fc_background_call *call);

/* Cancels the group's calls that wait, waits for those that run, and refuses new ones. */
void fc_call_group_close(struct fc_call_group *group);

#endif
