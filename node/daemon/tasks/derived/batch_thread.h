/* A thread that does read-only work for the event loop, one batch at a time. The loop calls
 * fc_batch_thread_begin, the thread runs `compute` with its own reader of the replica, and the loop
 * then calls fc_batch_thread_collect and stores the results. In between, the loop must not touch
 * the data that `compute` uses. */
#ifndef FC_NODE_DAEMON_TASKS_DERIVED_BATCH_THREAD_H
#define FC_NODE_DAEMON_TASKS_DERIVED_BATCH_THREAD_H

#include <semaphore.h>
#include <stdatomic.h>

#include "store/core/replica/reader.h"
#include "store/util/thread.h"

struct fc_batch_thread { /* set the first four members, and zero the others */
    const char *name;
    struct fc_readers *readers;
    enum fc_err (*compute)(void *ctx);
    void *ctx;
    struct fc_reader *reader; /* NULL until the first batch */
    bool busy;                /* a batch has begun and has not been collected yet */
    /* Private: */
    struct fc_thread thread;
    sem_t go;    /* posted to start a batch or to stop the thread */
    int done_fd; /* an eventfd that is signalled when `compute` has returned */
    atomic_bool stop, done;
    enum fc_err result;
    uint64_t budget_us, until_us; /* how long the batch may take, and its deadline */
};

/* Starts a batch, and the thread if necessary. May fail with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_batch_thread_begin(struct fc_batch_thread *thread, uint64_t budget_us);

/* `compute` polls this function, and returns when it is true: the time is used up, or the thread is
 * being stopped. `thread` is a struct fc_batch_thread. */
bool fc_batch_thread_should_stop(void *thread);

/* Returns a descriptor that becomes readable when the batch is computed, or -1 if none is under
 * way. */
int fc_batch_thread_fd(const struct fc_batch_thread *thread);

/* Returns false if no batch is finished. Otherwise sets `*result` to what `compute` returned, and
 * clears `busy`. */
bool fc_batch_thread_collect(struct fc_batch_thread *thread, enum fc_err *result);

/* Ends the thread, if there is one, and drops its batch. Its reader stays open. */
void fc_batch_thread_stop(struct fc_batch_thread *thread);

/* The same, and closes the reader. It can be used again. */
void fc_batch_thread_finish(struct fc_batch_thread *thread);

#endif
