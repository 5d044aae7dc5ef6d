/* Background syncer: a thread that syncs the store's file when commits pause, so that the next one
 * finds the disk idle, or when many are unsynced. A failed sync may have dropped its pages, and the
 * next sync would not report that, so the first error is sticky. Errors are errno values. */
#ifndef FC_STORE_KV_JOURNAL_SYNCER_H
#define FC_STORE_KV_JOURNAL_SYNCER_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>

#include "store/util/thread.h"

struct fc_syncer {
    int fd;
    struct fc_thread thread;
    pthread_mutex_t syncing; /* guards a sync and its result */
    pthread_mutex_t mutex;   /* guards the wait for `wake` */
    pthread_cond_t wake;
    atomic_bool stopping;
    atomic_int sticky_error; /* the errno of the first failed sync, or 0 */
    /* The numbers of the last commit written to the file, and of the last one that is on disk. */
    _Atomic uint64_t written, synced;
};

/* `fd` is the store's file, and is borrowed. The thread starts with the first commit. */
void fc_syncer_init(struct fc_syncer *syncer, int fd);

/* Stops the thread. Pending commits are not synced. */
void fc_syncer_finish(struct fc_syncer *syncer);

/* Syncs pending commits now. Returns 0 or the sticky error. */
int fc_syncer_catch_up(struct fc_syncer *syncer);

/* Records that commit `number` and all earlier ones were written to the file, and schedules a sync.
 * If the thread cannot be started, syncs at once. */
void fc_syncer_schedule(struct fc_syncer *syncer, uint64_t number);

/* Returns the number of the last commit that is on disk, or 0 before the first. */
uint64_t fc_syncer_last_synced(const struct fc_syncer *syncer);

/* Returns the sticky error, or 0. */
int fc_syncer_error(const struct fc_syncer *syncer);

#endif
