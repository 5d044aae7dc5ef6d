/* Thread pool that returns jobs in submission order. The caller submits ("puts") jobs and collects
 * ("takes") the finished ones; only one thread at a time may do so. While it waits for a job, the
 * caller's thread runs jobs too. Worker threads start only once there are many jobs. */
#ifndef FC_STORE_UTIL_THREAD_POOL_H
#define FC_STORE_UTIL_THREAD_POOL_H

#include "store/util/bytes.h"

enum { FC_THREAD_POOL_JOBS = 4096 }; /* the most jobs that can be put and not yet taken */

struct fc_thread_pool_plan {
    void *ctx;        /* passed to the callbacks */
    uint32_t threads; /* the most threads, including the caller's; 0 means one per online core */
    /* Workers pause while the results that wait to be taken add up to this many bytes. */
    size_t bytes_max;
    /* Two optional callbacks for each thread's private state. `equip` creates a state, or returns
     * NULL if out of memory, and `put_away` frees it. The first state is created for the caller's
     * thread. */
    void *(*equip)(void *ctx);
    void (*put_away)(void *ctx, void *thread_state);
    /* Runs a job and returns the size of its result in bytes. */
    size_t (*work)(void *ctx, void *thread_state, void *job);
};

struct fc_thread_pool;

/* Creates a pool with a copy of `plan`. Can fail with FC_E_NOMEM. */
enum fc_err fc_thread_pool_create(const struct fc_thread_pool_plan *plan,
                                  struct fc_thread_pool **pool);

/* Waits for running jobs and frees the pool. The caller frees the jobs that it did not take.
 * Accepts NULL. */
void fc_thread_pool_destroy(struct fc_thread_pool *pool);

/* Starts one more worker now, for jobs so large that the pool would start it too late. Returns
 * false if all workers are running or no more can be started; the jobs then only take longer. */
bool fc_thread_pool_add_thread(struct fc_thread_pool *pool);

/* Whether a job must be taken before the next one can be put. */
bool fc_thread_pool_full(const struct fc_thread_pool *pool);

/* Queues a job, which the pool borrows until it is taken. */
void fc_thread_pool_put(struct fc_thread_pool *pool, void *job);

/* Waits for the oldest job to finish and returns it. Returns NULL if the pool is empty. */
void *fc_thread_pool_take(struct fc_thread_pool *pool);

/* Runs one job in the background, in a new pool with one worker. The caller later takes the job and
 * destroys the pool. Returns NULL if the worker cannot be started; the caller must then run the job
 * itself. */
struct fc_thread_pool *fc_thread_pool_run_one(size_t (*run)(void *ctx, void *thread_state,
                                                            void *job),
                                              void *job);

#endif
