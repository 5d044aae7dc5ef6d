/* Work for all cores that is wanted in order: jobs go in one after another, several threads do
 * them, and they come out as they went in. The caller does something else meanwhile, or helps.
 *
 * A few jobs are done by the caller alone. */
#ifndef FC_STORE_BASE_THREAD_POOL_H
#define FC_STORE_BASE_THREAD_POOL_H

#include "store/base/bytes.h"

enum { FC_THREAD_POOL_JOBS = 4096 }; /* within at a time */

struct fc_thread_pool_plan {
    void *ctx;
    uint32_t threads; /* at most, the caller's among them; 0: one for each online core */
    size_t bytes_max; /* about so much may wait to be taken */
    /* What a thread works with, and nobody else at the time. NULL: out of memory. */
    void *(*equip)(void *ctx);
    void (*put_away)(void *ctx, void *tools);
    /* Does a job, and returns how many bytes what came of it takes. */
    size_t (*work)(void *ctx, void *tools, void *job);
};
struct fc_thread_pool;
FC_MUST_USE enum fc_err fc_thread_pool_create(const struct fc_thread_pool_plan *plan,
                                              struct fc_thread_pool **crew);
/* Waits for jobs that are being done; those that were not taken are the caller's to free. NULL is
 * fine. */
void fc_thread_pool_destroy(struct fc_thread_pool *crew);

bool fc_thread_pool_full(const struct fc_thread_pool *crew); /* take one before the next is put */
void fc_thread_pool_put(struct fc_thread_pool *crew, void *job);
/* The job that was put first among those within, done. NULL: there is none. */
void *fc_thread_pool_take(struct fc_thread_pool *crew);

#endif
