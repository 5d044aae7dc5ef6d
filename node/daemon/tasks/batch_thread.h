/* A thread that computes one batch at a time from a reader of its own, for the event loop to store.
 * While it is busy, the batch is the thread's. */
#ifndef FC_NODE_DAEMON_TASKS_BATCH_THREAD_H
#define FC_NODE_DAEMON_TASKS_BATCH_THREAD_H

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
    bool busy;
    /* Private: */
    struct fc_thread thread;
    sem_t go;
    int done_fd;
    atomic_bool stop, done;
    enum fc_err result;
    uint64_t budget_us, until_us;
};

/* Starts a batch, and the thread if necessary. May fail with FC_E_IO or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_batch_thread_begin(struct fc_batch_thread *thread, uint64_t budget_us);

/* For `compute`: whether to end the batch. `thread` is a struct fc_batch_thread. */
bool fc_batch_thread_should_stop(void *thread);

/* Returns a descriptor that becomes readable when the batch is computed, or -1 if none is under
 * way. */
int fc_batch_thread_fd(const struct fc_batch_thread *thread);

/* True, with what `compute` returned, if the batch has been computed. */
bool fc_batch_thread_collect(struct fc_batch_thread *thread, enum fc_err *result);

/* Ends the thread, if there is one, and drops its batch. Its reader stays open. */
void fc_batch_thread_stop(struct fc_batch_thread *thread);

/* The same, and closes the reader. It can be used again. */
void fc_batch_thread_finish(struct fc_batch_thread *thread);

#endif
