#include "store/kv/journal/syncer.h"

#include <errno.h>
#include <pthread.h>
#include <stdint.h>
#include <time.h>
#include <unistd.h>

#include "store/util/thread.h"

enum { IDLE_PAUSE_NS = 3 * 1000 * 1000, BACKLOG_COMMITS = 16 };

void fc_syncer_init(struct fc_syncer *syncer, int fd)
{
    *syncer = (struct fc_syncer){.fd = fd,
                                 .syncing = PTHREAD_MUTEX_INITIALIZER,
                                 .mutex = PTHREAD_MUTEX_INITIALIZER,
                                 .wake = PTHREAD_COND_INITIALIZER};
}

static void wake(struct fc_syncer *syncer)
{
    pthread_mutex_lock(&syncer->mutex);
    pthread_cond_signal(&syncer->wake);
    pthread_mutex_unlock(&syncer->mutex);
}

void fc_syncer_finish(struct fc_syncer *syncer)
{
    syncer->stopping = true;
    wake(syncer);
    fc_thread_join(&syncer->thread);
    pthread_cond_destroy(&syncer->wake);
    pthread_mutex_destroy(&syncer->mutex);
    pthread_mutex_destroy(&syncer->syncing);
}

static bool has_work(const struct fc_syncer *syncer)
{
    return syncer->synced < syncer->written && !syncer->sticky_error;
}

int fc_syncer_catch_up(struct fc_syncer *syncer)
{
    pthread_mutex_lock(&syncer->syncing);
    if (has_work(syncer)) {
        uint64_t written = syncer->written;
        if (fdatasync(syncer->fd) == 0)
            syncer->synced = written;
        else
            syncer->sticky_error = errno;
    }
    pthread_mutex_unlock(&syncer->syncing);
    return syncer->sticky_error;
}

/* False when the thread should exit. */
static bool await_work(struct fc_syncer *syncer)
{
    pthread_mutex_lock(&syncer->mutex);
    while (!syncer->stopping && !has_work(syncer))
        pthread_cond_wait(&syncer->wake, &syncer->mutex);
    pthread_mutex_unlock(&syncer->mutex);
    return !syncer->stopping;
}

/* Syncs at once if there is a backlog, and otherwise after a pause without new commits. */
static void *run_syncer(void *arg)
{
    const struct timespec pause = {.tv_nsec = IDLE_PAUSE_NS};
    struct fc_syncer *syncer = arg;
    while (await_work(syncer)) {
        uint64_t written_before = syncer->written;
        bool is_backlogged = written_before >= syncer->synced + BACKLOG_COMMITS;
        if (!is_backlogged)
            nanosleep(&pause, nullptr);
        if (!syncer->stopping && (is_backlogged || syncer->written == written_before))
            (void)fc_syncer_catch_up(syncer);
    }
    return nullptr;
}

void fc_syncer_schedule(struct fc_syncer *syncer, uint64_t number)
{
    /* If no sync is outstanding, everything before this commit is on disk: any commits since the
     * last call bypassed the journal, and the store synced them itself. */
    if (syncer->synced == syncer->written)
        syncer->synced = number - 1;
    syncer->written = number;
    if (syncer->thread.started ||
        fc_thread_start(&syncer->thread, "journal-sync", FC_THREAD_STORAGE, run_syncer, syncer))
        wake(syncer);
    else
        (void)fc_syncer_catch_up(syncer);
}

uint64_t fc_syncer_last_synced(const struct fc_syncer *syncer)
{
    return syncer->synced;
}

int fc_syncer_error(const struct fc_syncer *syncer)
{
    return syncer->sticky_error;
}
