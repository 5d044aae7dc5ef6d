/* Threads that pack or check the contents of puts, before it is their turn in the one that writes.
 * They stay while much comes; fc_replica_tidy sends them home. */
#ifndef FC_STORE_REPLICA_WORKERS_H
#define FC_STORE_REPLICA_WORKERS_H

#include "store/base/thread_pool.h"
#include "store/replica/priv.h"

enum { FC_WORKERS_JOBS_MIN = 64 }; /* fewer are done before anybody has woken up */

/* How each job of the crew begins. */
struct fc_workers_job {
    /* Touches nothing but the job, what it names and the thread's codec; returns how many bytes
     * came of it. */
    size_t (*work)(struct fc_workers_job *job, struct fc_codec *codec);
};

/* For so many jobs, all of which are taken before anybody else asks for it. NULL: do them one after
 * another, for they are few, there is no memory, or this replica is one of many in a simulation. */
struct fc_thread_pool *fc_workers_call(struct fc_replica *replica, size_t jobs);
void fc_workers_dismiss(struct fc_replica *replica);

#endif
