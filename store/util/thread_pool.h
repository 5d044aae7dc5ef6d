/* Thread pool that returns jobs in submission order. One thread at a time puts and takes jobs, and
 * runs jobs itself while it waits. Worker threads start only once there are many jobs. */
#ifndef FC_STORE_UTIL_THREAD_POOL_H
#define FC_STORE_UTIL_THREAD_POOL_H

#include "store/util/bytes.h"

enum { FC_THREAD_POOL_JOBS = 4096 }; /* put and not yet taken, at most */

struct fc_thread_pool_plan {
    void *ctx;
    uint32_t threads; /* at most, including the caller's; 0: one for each online core */
    size_t bytes_max; /* workers pause while results of this size wait to be taken */
    /* Optional: create and free the private state ("tools") of one thread. The first call of equip
     * is for the caller's thread. It returns NULL when out of memory. */
    void *(*equip)(void *ctx);
    void (*put_away)(void *ctx, void *tools);
    /* Runs a job and returns the size of its result in bytes. */
    size_t (*work)(void *ctx, void *tools, void *job);
};
struct fc_thread_pool;
FC_MUST_USE enum fc_err fc_thread_pool_create(const struct fc_thread_pool_plan *plan,
                                              struct fc_thread_pool **pool);
/* Waits for running jobs. The caller frees the jobs that it did not take. NULL is fine. */
void fc_thread_pool_destroy(struct fc_thread_pool *pool);
/* Starts one more worker now, for jobs so large that the pool would start it too late. False: all
 * are running or no more can be started, which only costs time. */
bool fc_thread_pool_add_thread(struct fc_thread_pool *pool);

bool fc_thread_pool_full(const struct fc_thread_pool *pool); /* if so, take before the next put */
void fc_thread_pool_put(struct fc_thread_pool *pool, void *job);
/* Waits for the oldest job and returns it. NULL: the pool is empty. */
void *fc_thread_pool_take(struct fc_thread_pool *pool);

/* A new pool whose one worker runs this job beside the caller, who then takes it and destroys the
 * pool. NULL: the caller must run the job itself. */
struct fc_thread_pool *fc_thread_pool_run_one(size_t (*run)(void *ctx, void *tools, void *job),
                                              void *job);

#endif
