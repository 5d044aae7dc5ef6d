#include "net/transport/verify_pool.h"

#include <pthread.h>
#include <stdlib.h>

#include "store/util/thread_pool.h"

enum { INLINE_MAX = 3 }; /* waking a thread costs about as much as one signature */

struct fc_verify_pool {
    pthread_mutex_t callers; /* guards `threads`, which serves one caller at a time */
    struct fc_thread_pool *threads;
};

static size_t verify_one(void *ctx, void *tools, void *data)
{
    struct fc_verify_job *job = data;
    (void)ctx;
    (void)tools;
    job->valid = fc_verify(&job->key, &job->hash, &job->sig);
    return 0;
}

static void pool_verify(void *ctx, struct fc_verify_job *jobs, size_t count)
{
    struct fc_verify_pool *pool = ctx;
    if (count <= INLINE_MAX) {
        for (size_t i = 0; i < count; i++)
            verify_one(NULL, NULL, &jobs[i]);
        return;
    }
    pthread_mutex_lock(&pool->callers);
    size_t put = 0;
    do {
        while (put < count && !fc_thread_pool_full(pool->threads))
            fc_thread_pool_put(pool->threads, &jobs[put++]);
    } while (fc_thread_pool_take(pool->threads));
    pthread_mutex_unlock(&pool->callers);
}

enum fc_err fc_verify_pool_create(uint32_t threads, struct fc_verify_pool **pool)
{
    const struct fc_thread_pool_plan plan = {
        .threads = threads, .bytes_max = SIZE_MAX, .work = verify_one};
    struct fc_verify_pool *made = calloc(1, sizeof *made);
    if (!made || fc_thread_pool_create(&plan, &made->threads) != FC_OK) {
        free(made);
        return FC_E_NOMEM;
    }
    /* Start them now, so that they do not inherit the priority of a later caller. */
    while (fc_thread_pool_add_thread(made->threads))
        continue;
    pthread_mutex_init(&made->callers, NULL);
    *pool = made;
    return FC_OK;
}

void fc_verify_pool_destroy(struct fc_verify_pool *pool)
{
    if (!pool)
        return;
    fc_thread_pool_destroy(pool->threads);
    pthread_mutex_destroy(&pool->callers);
    free(pool);
}

struct fc_verifier fc_verify_pool_verifier(struct fc_verify_pool *pool)
{
    return (struct fc_verifier){pool, pool_verify};
}
