#include "store/util/thread_pool.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/util/thread.h"

enum {
    THREADS_MAX = 32,
    JOBS_ALONE = 64, /* jobs submitted before the first worker starts */
};

struct place {
    void *job;
    size_t bytes; /* of its result */
    bool done;
};
struct worker {
    struct fc_thread_pool *pool;
    void *tools;
    struct fc_thread thread;
};
/* A ring of jobs: they are put at `putting`, started at `next` and taken at `taking`. The three
 * counters only grow. */
struct fc_thread_pool {
    struct fc_thread_pool_plan plan;
    void *tools; /* the caller's */
    struct worker workers[THREADS_MAX];
    uint32_t worker_count, workers_max;
    pthread_mutex_t lock; /* guards what follows */
    pthread_cond_t work, done;
    struct place ring[FC_THREAD_POOL_JOBS];
    uint64_t taking, next, putting;
    size_t bytes;  /* that wait to be taken */
    uint32_t idle; /* workers */
    bool awaited;  /* the caller waits for the job that is taken next */
    bool ending;
};

static struct place *place_of(struct fc_thread_pool *pool, uint64_t number)
{
    return &pool->ring[number % FC_THREAD_POOL_JOBS];
}

/* Called, and returns, with the lock held. */
static void do_next(struct fc_thread_pool *pool, void *tools)
{
    uint64_t number = pool->next++;
    struct place *place = place_of(pool, number);
    pthread_mutex_unlock(&pool->lock);
    size_t bytes = pool->plan.work(pool->plan.ctx, tools, place->job);
    pthread_mutex_lock(&pool->lock);
    place->bytes = bytes;
    place->done = true;
    pool->bytes += bytes;
    if (pool->awaited && number == pool->taking)
        pthread_cond_signal(&pool->done);
}

static void *work(void *arg)
{
    struct worker *worker = arg;
    struct fc_thread_pool *pool = worker->pool;
    pthread_mutex_lock(&pool->lock);
    while (!pool->ending) {
        if (pool->next < pool->putting && pool->bytes < pool->plan.bytes_max) {
            do_next(pool, worker->tools);
        } else {
            pool->idle++;
            pthread_cond_wait(&pool->work, &pool->lock);
            pool->idle--;
        }
    }
    pthread_mutex_unlock(&pool->lock);
    return NULL;
}

static bool equip(struct fc_thread_pool *pool, void **tools)
{
    *tools = pool->plan.equip ? pool->plan.equip(pool->plan.ctx) : NULL;
    return *tools || !pool->plan.equip;
}

static void put_away(struct fc_thread_pool *pool, void *tools)
{
    if (tools)
        pool->plan.put_away(pool->plan.ctx, tools);
}

bool fc_thread_pool_add_thread(struct fc_thread_pool *pool)
{
    if (pool->worker_count == pool->workers_max)
        return false;
    struct worker *worker = &pool->workers[pool->worker_count];
    worker->pool = pool;
    if (equip(pool, &worker->tools) &&
        fc_thread_start(&worker->thread, "compute", FC_THREAD_COMPUTE, work, worker)) {
        pool->worker_count++;
        return true;
    }
    put_away(pool, worker->tools);
    pool->workers_max = pool->worker_count; /* do not try again */
    return false;
}

enum fc_err fc_thread_pool_create(const struct fc_thread_pool_plan *plan,
                                  struct fc_thread_pool **out)
{
    long online = plan->threads ? (long)plan->threads : sysconf(_SC_NPROCESSORS_ONLN);
    struct fc_thread_pool *pool = calloc(1, sizeof *pool);
    *out = pool;
    if (!pool)
        return FC_E_NOMEM;
    pool->plan = *plan;
    pool->workers_max = online > 1 ? (uint32_t)online - 1 : 0;
    if (pool->workers_max > THREADS_MAX)
        pool->workers_max = THREADS_MAX;
    pthread_mutex_init(&pool->lock, NULL);
    pthread_cond_init(&pool->work, NULL);
    pthread_cond_init(&pool->done, NULL);
    if (equip(pool, &pool->tools))
        return FC_OK;
    fc_thread_pool_destroy(pool);
    *out = NULL;
    return FC_E_NOMEM;
}

void fc_thread_pool_destroy(struct fc_thread_pool *pool)
{
    if (!pool)
        return;
    pthread_mutex_lock(&pool->lock);
    pool->ending = true;
    pthread_cond_broadcast(&pool->work);
    pthread_mutex_unlock(&pool->lock);
    for (uint32_t i = 0; i < pool->worker_count; i++) {
        fc_thread_join(&pool->workers[i].thread);
        put_away(pool, pool->workers[i].tools);
    }
    put_away(pool, pool->tools);
    pthread_cond_destroy(&pool->work);
    pthread_cond_destroy(&pool->done);
    pthread_mutex_destroy(&pool->lock);
    free(pool);
}

/* Only the caller puts and takes. */
bool fc_thread_pool_full(const struct fc_thread_pool *pool)
{
    return pool->putting - pool->taking == FC_THREAD_POOL_JOBS;
}

void fc_thread_pool_put(struct fc_thread_pool *pool, void *job)
{
    assert(!fc_thread_pool_full(pool));
    pthread_mutex_lock(&pool->lock);
    *place_of(pool, pool->putting++) = (struct place){.job = job};
    if (pool->idle > 0)
        pthread_cond_signal(&pool->work);
    pthread_mutex_unlock(&pool->lock);
    if (pool->putting > JOBS_ALONE)
        fc_thread_pool_add_thread(pool);
}

/* The oldest job runs even above bytes_max: the caller runs it if no worker has started it. */
void *fc_thread_pool_take(struct fc_thread_pool *pool)
{
    struct place *place = place_of(pool, pool->taking);
    if (pool->taking == pool->putting)
        return NULL;
    pthread_mutex_lock(&pool->lock);
    while (!place->done) {
        if (pool->next == pool->taking ||
            (pool->next < pool->putting && pool->bytes < pool->plan.bytes_max)) {
            do_next(pool, pool->tools);
        } else {
            pool->awaited = true;
            pthread_cond_wait(&pool->done, &pool->lock);
            pool->awaited = false;
        }
    }
    bool room = pool->bytes >= pool->plan.bytes_max;
    pool->bytes -= place->bytes;
    pool->taking++;
    if (room && pool->idle > 0 && pool->bytes < pool->plan.bytes_max)
        pthread_cond_broadcast(&pool->work);
    pthread_mutex_unlock(&pool->lock);
    return place->job;
}

struct fc_thread_pool *fc_thread_pool_run_one(size_t (*run)(void *ctx, void *tools, void *job),
                                              void *job)
{
    const struct fc_thread_pool_plan plan = {.threads = 2, .bytes_max = SIZE_MAX, .work = run};
    struct fc_thread_pool *pool;
    if (fc_thread_pool_create(&plan, &pool) != FC_OK || !fc_thread_pool_add_thread(pool)) {
        fc_thread_pool_destroy(pool);
        return NULL;
    }
    fc_thread_pool_put(pool, job);
    return pool;
}
