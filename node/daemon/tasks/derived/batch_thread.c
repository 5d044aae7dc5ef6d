#include "node/daemon/tasks/derived/batch_thread.h"

#include <sys/eventfd.h>
#include <unistd.h>

#include "node/os/clock.h"

static void *run_batches(void *arg)
{
    struct fc_batch_thread *thread = arg;
    for (;;) {
        if (sem_wait(&thread->go) != 0)
            continue;
        if (thread->stop)
            return nullptr;
        thread->until_us = fc_clock_mono_us() + thread->budget_us;
        thread->result = thread->compute(thread->ctx);
        thread->done = true;
        (void)eventfd_write(thread->done_fd, 1);
    }
}

static enum fc_err start(struct fc_batch_thread *thread)
{
    if (!thread->reader) {
        const enum fc_err err = fc_reader_open(thread->readers, &thread->reader);
        if (err != FC_OK)
            return err;
    }
    thread->stop = false;
    thread->done = false;
    thread->done_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (thread->done_fd < 0)
        return FC_E_IO;
    (void)sem_init(&thread->go, 0, 0); /* it fails only for other arguments */
    if (fc_thread_start(&thread->thread, thread->name, FC_THREAD_READER, run_batches, thread))
        return FC_OK;
    sem_destroy(&thread->go);
    close(thread->done_fd);
    return FC_E_NOMEM;
}

enum fc_err fc_batch_thread_begin(struct fc_batch_thread *thread, uint64_t budget_us)
{
    if (!thread->thread.started) {
        const enum fc_err err = start(thread);
        if (err != FC_OK)
            return err;
    }
    thread->budget_us = budget_us;
    thread->busy = true;
    sem_post(&thread->go);
    return FC_OK;
}

bool fc_batch_thread_should_stop(void *thread)
{
    const struct fc_batch_thread *self = thread;
    return self->stop || fc_clock_mono_us() >= self->until_us;
}

int fc_batch_thread_fd(const struct fc_batch_thread *thread)
{
    return thread->busy ? thread->done_fd : -1;
}

bool fc_batch_thread_collect(struct fc_batch_thread *thread, enum fc_err *result)
{
    eventfd_t count;
    if (!thread->busy || !thread->done || eventfd_read(thread->done_fd, &count) != 0)
        return false;
    thread->busy = false;
    thread->done = false;
    *result = thread->result;
    return true;
}

void fc_batch_thread_stop(struct fc_batch_thread *thread)
{
    if (!thread->thread.started)
        return;
    thread->stop = true;
    sem_post(&thread->go);
    fc_thread_join(&thread->thread);
    thread->busy = false;
    sem_destroy(&thread->go);
    close(thread->done_fd);
}

void fc_batch_thread_finish(struct fc_batch_thread *thread)
{
    fc_batch_thread_stop(thread);
    fc_reader_close(thread->reader);
    thread->reader = nullptr;
}
