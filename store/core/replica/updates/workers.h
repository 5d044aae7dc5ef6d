/* Worker threads that compress or check documents before the writer needs them. The threads start
 * on first use, and run until the replica's background work (fc_replica_tidy) stops them. */
#ifndef FC_STORE_CORE_REPLICA_UPDATES_WORKERS_H
#define FC_STORE_CORE_REPLICA_UPDATES_WORKERS_H

#include "store/core/replica/priv.h"
#include "store/util/thread_pool.h"

enum { FC_WORKERS_JOBS_MIN = 64 }; /* fewer jobs finish before a worker would wake up */

/* The common header of every job. */
struct fc_workers_job {
    /* Touches only the job, its inputs and the thread's codec; returns the size of the result in
     * bytes. */
    size_t (*work)(struct fc_workers_job *job, struct fc_codec *codec);
};

/* Returns the replica's thread pool for this many jobs. Collect all their results before calling it
 * again. Returns NULL if they should run sequentially: they are few, memory is short, or the
 * replica is simulated. */
struct fc_thread_pool *fc_workers_call(struct fc_replica *replica, size_t jobs);

#endif
