/* Syncs the store's own file behind the journal's back, on a thread of its own: when no commit has
 * come for a moment, so that the next does not find the disk busy, or when many wait.
 *
 * A sync that failed may have dropped what it was to write, and the next would not say so: the
 * first failure stays. Errors are those of errno. */
#ifndef FC_STORE_KV_JOURNAL_SYNCER_H
#define FC_STORE_KV_JOURNAL_SYNCER_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

struct fc_syncer {
    int fd;
    pthread_t thread;
    bool running;
    pthread_mutex_t syncing; /* held for as long as a sync takes */
    pthread_mutex_t mutex;   /* for `wake` */
    pthread_cond_t wake;
    atomic_bool ending;
    atomic_int failure;
    _Atomic uint64_t written, synced; /* numbers of commits */
};

void fc_syncer_init(struct fc_syncer *syncer, int fd);
void fc_syncer_finish(struct fc_syncer *syncer); /* what waits is not synced */

/* All of this commit, and of those before, has been written to the file. */
void fc_syncer_written(struct fc_syncer *syncer, uint64_t number);
/* The last of those that is on the disk, 0 before the first. */
uint64_t fc_syncer_synced(const struct fc_syncer *syncer);
int fc_syncer_failure(const struct fc_syncer *syncer);
/* Syncs what waits, now. */
int fc_syncer_catch_up(struct fc_syncer *syncer);

#endif
