#include "store/util/thread_pool.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/util/thread.h"

enum {
    THREADS_MAX = 32,
    JOBS_BEFORE_WORKERS = 64, /* jobs submitted before the first worker starts */
};

struct slot {
    void *job;
    size_t bytes; /* of its result */
    bool done;
};

struct worker {
    struct fc_thread_pool *pool;
    void *thread_state;
    struct fc_thread thread;
};

/* Jobs are numbered in submission order and kept in a ring. The three counters only grow, and
 * next_to_take <= next_to_run <= next_to_put. */
struct fc_thread_pool {
    struct fc_thread_pool_plan plan;
    void *thread_state; /* the caller's */
    struct worker workers[THREADS_MAX];
    uint32_t worker_count, workers_max;
    pthread_mutex_t lock; /* guards what follows */
    pthread_cond_t job_available, job_done;
    struct slot ring[FC_THREAD_POOL_JOBS];
    uint64_t next_to_take, next_to_run, next_to_put;
    size_t bytes; /* of the results that wait to be taken */
    uint32_t idle_workers;
    bool caller_waiting; /* the caller waits for the job that is taken next */
    bool stopping;
};

static struct slot *slot_of(struct fc_thread_pool *pool, uint64_t number)
{
    return &pool->ring[number % FC_THREAD_POOL_JOBS];
}

/* Whether a job is queued, and the results that wait to be taken are below their limit. */
static bool may_start_job(const struct fc_thread_pool *pool)
{
    return pool->next_to_run < pool->next_to_put && pool->bytes < pool->plan.bytes_max;
}

/* The caller holds the lock, which is released while the job runs. */
static void run_next_job(struct fc_thread_pool *pool, void *thread_state)
{
    uint64_t number = pool->next_to_run++;
    struct slot *slot = slot_of(pool, number);
    pthread_mutex_unlock(&pool->lock);
    size_t bytes = pool->plan.work(pool->plan.ctx, thread_state, slot->job);
    pthread_mutex_lock(&pool->lock);
    slot->bytes = bytes;
    slot->done = true;
    pool->bytes += bytes;
    if (pool->caller_waiting && number == pool->next_to_take)
        pthread_cond_signal(&pool->job_done);
}

static void *worker_main(void *arg)
{
    struct worker *worker = arg;
    struct fc_thread_pool *pool = worker->pool;
    pthread_mutex_lock(&pool->lock);
    while (!pool->stopping) {
        if (may_start_job(pool)) {
            run_next_job(pool, worker->thread_state);
        } else {
            pool->idle_workers++;
            pthread_cond_wait(&pool->job_available, &pool->lock);
            pool->idle_workers--;
        }
    }
    pthread_mutex_unlock(&pool->lock);
    return nullptr;
}

/* Creates a thread's private state with the plan's callback, if it has one. Returns false if memory
 * runs out. */
static bool create_thread_state(struct fc_thread_pool *pool, void **thread_state)
{
    *thread_state = nullptr;
    if (!pool->plan.equip)
        return true;
    *thread_state = pool->plan.equip(pool->plan.ctx);
    return *thread_state != nullptr;
}

static void destroy_thread_state(struct fc_thread_pool *pool, void *thread_state)
{
    if (thread_state)
        pool->plan.put_away(pool->plan.ctx, thread_state);
}

bool fc_thread_pool_add_thread(struct fc_thread_pool *pool)
{
    if (pool->worker_count == pool->workers_max)
        return false;
    struct worker *worker = &pool->workers[pool->worker_count];
    worker->pool = pool;
    if (create_thread_state(pool, &worker->thread_state) &&
        fc_thread_start(&worker->thread, "compute", FC_THREAD_COMPUTE, worker_main, worker)) {
        pool->worker_count++;
        return true;
    }
    destroy_thread_state(pool, worker->thread_state);
    pool->workers_max = pool->worker_count; /* do not try again */
    return false;
}

enum fc_err fc_thread_pool_create(const struct fc_thread_pool_plan *plan,
                                  struct fc_thread_pool **out)
{
    long threads = plan->threads ? (long)plan->threads : sysconf(_SC_NPROCESSORS_ONLN);
    struct fc_thread_pool *pool = calloc(1, sizeof *pool);
    *out = pool;
    if (!pool)
        return FC_E_NOMEM;

    pool->plan = *plan;
    pool->workers_max = threads > 1 ? (uint32_t)threads - 1 : 0;
    if (pool->workers_max > THREADS_MAX)
        pool->workers_max = THREADS_MAX;
    pthread_mutex_init(&pool->lock, nullptr);
    pthread_cond_init(&pool->job_available, nullptr);
    pthread_cond_init(&pool->job_done, nullptr);

    if (create_thread_state(pool, &pool->thread_state))
        return FC_OK;
    fc_thread_pool_destroy(pool);
    *out = nullptr;
    return FC_E_NOMEM;
}

void fc_thread_pool_destroy(struct fc_thread_pool *pool)
{
    if (!pool)
        return;
    pthread_mutex_lock(&pool->lock);
    pool->stopping = true;
    pthread_cond_broadcast(&pool->job_available);
    pthread_mutex_unlock(&pool->lock);

    for (uint32_t i = 0; i < pool->worker_count; i++) {
        fc_thread_join(&pool->workers[i].thread);
        destroy_thread_state(pool, pool->workers[i].thread_state);
    }
    destroy_thread_state(pool, pool->thread_state);
    pthread_cond_destroy(&pool->job_available);
    pthread_cond_destroy(&pool->job_done);
    pthread_mutex_destroy(&pool->lock);
    free(pool);
}

/* Needs no lock, because only the calling thread changes these two counters. */
bool fc_thread_pool_full(const struct fc_thread_pool *pool)
{
    return pool->next_to_put - pool->next_to_take == FC_THREAD_POOL_JOBS;
}

void fc_thread_pool_put(struct fc_thread_pool *pool, void *job)
{
    assert(!fc_thread_pool_full(pool));
    pthread_mutex_lock(&pool->lock);
    *slot_of(pool, pool->next_to_put++) = (struct slot){.job = job};
    if (pool->idle_workers > 0)
        pthread_cond_signal(&pool->job_available);
    pthread_mutex_unlock(&pool->lock);
    if (pool->next_to_put > JOBS_BEFORE_WORKERS)
        fc_thread_pool_add_thread(pool);
}

/* The oldest job runs even above bytes_max: the caller runs it if no worker has started it. */
void *fc_thread_pool_take(struct fc_thread_pool *pool)
{
    struct slot *slot = slot_of(pool, pool->next_to_take);
    if (pool->next_to_take == pool->next_to_put)
        return nullptr;

    pthread_mutex_lock(&pool->lock);
    while (!slot->done) {
        if (pool->next_to_run == pool->next_to_take || may_start_job(pool)) {
            run_next_job(pool, pool->thread_state);
        } else {
            pool->caller_waiting = true;
            pthread_cond_wait(&pool->job_done, &pool->lock);
            pool->caller_waiting = false;
        }
    }

    bool was_throttled = pool->bytes >= pool->plan.bytes_max;
    pool->bytes -= slot->bytes;
    pool->next_to_take++;
    if (was_throttled && pool->idle_workers > 0 && pool->bytes < pool->plan.bytes_max)
        pthread_cond_broadcast(&pool->job_available);
    pthread_mutex_unlock(&pool->lock);
    return slot->job;
}

struct fc_thread_pool *fc_thread_pool_run_one(size_t (*run)(void *ctx, void *thread_state,
                                                            void *job),
                                              void *job)
{
    const struct fc_thread_pool_plan plan = {.threads = 2, .bytes_max = SIZE_MAX, .work = run};
    struct fc_thread_pool *pool;
    if (fc_thread_pool_create(&plan, &pool) != FC_OK || !fc_thread_pool_add_thread(pool)) {
        fc_thread_pool_destroy(pool);
        return nullptr;
    }
    fc_thread_pool_put(pool, job);
    return pool;
}
