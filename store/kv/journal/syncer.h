/* Background syncer: a thread that syncs the store's file when commits pause, so that the next one
 * finds the disk idle, or when many are unsynced.
 *
 * A failed sync may have dropped its pages, and the next sync would not report that, so the first
 * error is sticky. Errors come from errno. */
#ifndef FC_STORE_KV_JOURNAL_SYNCER_H
#define FC_STORE_KV_JOURNAL_SYNCER_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "store/util/thread.h"

struct fc_syncer {
    int fd;
    struct fc_thread thread;
    pthread_mutex_t syncing; /* guards a sync and its result */
    pthread_mutex_t mutex;   /* guards the wait for `wake` */
    pthread_cond_t wake;
    atomic_bool ending;
    atomic_int failure;
    _Atomic uint64_t written, synced; /* numbers of commits */
};

void fc_syncer_init(struct fc_syncer *syncer, int fd);
void fc_syncer_finish(struct fc_syncer *syncer); /* pending commits are not synced */

/* Records that this commit and all earlier ones were written to the file. */
void fc_syncer_written(struct fc_syncer *syncer, uint64_t number);
/* The last of those that is on disk; 0 before the first. */
uint64_t fc_syncer_synced(const struct fc_syncer *syncer);
int fc_syncer_failure(const struct fc_syncer *syncer);
/* Syncs pending commits now. */
int fc_syncer_catch_up(struct fc_syncer *syncer);

#endif
