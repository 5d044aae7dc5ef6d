#include "store/base/thread_pool.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    THREADS_MAX = 32,
    JOBS_ALONE = 64, /* that the caller does before others are called */
};

struct place {
    void *job;
    size_t bytes; /* of what came of it */
    bool done;
};
struct worker {
    struct fc_thread_pool *crew;
    void *tools;
    pthread_t thread;
};
/* Jobs are put at `putting`, begun from `next` on, and taken at `taking`; numbers only grow, and
 * find their place in the ring. */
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

static struct place *place_of(struct fc_thread_pool *crew, uint64_t number)
{
    return &crew->ring[number % FC_THREAD_POOL_JOBS];
}

/* Called, and returns, with the lock held. */
static void do_next(struct fc_thread_pool *crew, void *tools)
{
    uint64_t number = crew->next++;
    struct place *place = place_of(crew, number);
    pthread_mutex_unlock(&crew->lock);
    size_t bytes = crew->plan.work(crew->plan.ctx, tools, place->job);
    pthread_mutex_lock(&crew->lock);
    place->bytes = bytes;
    place->done = true;
    crew->bytes += bytes;
    if (crew->awaited && number == crew->taking)
        pthread_cond_signal(&crew->done);
}

static void *work(void *arg)
{
    struct worker *worker = arg;
    struct fc_thread_pool *crew = worker->crew;
    pthread_mutex_lock(&crew->lock);
    while (!crew->ending) {
        if (crew->next < crew->putting && crew->bytes < crew->plan.bytes_max) {
            do_next(crew, worker->tools);
        } else {
            crew->idle++;
            pthread_cond_wait(&crew->work, &crew->lock);
            crew->idle--;
        }
    }
    pthread_mutex_unlock(&crew->lock);
    return NULL;
}

/* One more, if there can be one: with fewer it takes longer. */
static void hire(struct fc_thread_pool *crew)
{
    struct worker *worker = &crew->workers[crew->worker_count];
    *worker = (struct worker){.crew = crew, .tools = crew->plan.equip(crew->plan.ctx)};
    if (worker->tools && pthread_create(&worker->thread, NULL, work, worker) == 0) {
        crew->worker_count++;
        return;
    }
    if (worker->tools)
        crew->plan.put_away(crew->plan.ctx, worker->tools);
    crew->workers_max = crew->worker_count; /* nor is it tried again */
}

enum fc_err fc_thread_pool_create(const struct fc_thread_pool_plan *plan,
                                  struct fc_thread_pool **out)
{
    long online = plan->threads ? (long)plan->threads : sysconf(_SC_NPROCESSORS_ONLN);
    struct fc_thread_pool *crew = calloc(1, sizeof *crew);
    *out = crew;
    if (!crew)
        return FC_E_NOMEM;
    crew->plan = *plan;
    crew->workers_max = online > 1 ? (uint32_t)online - 1 : 0;
    if (crew->workers_max > THREADS_MAX)
        crew->workers_max = THREADS_MAX;
    pthread_mutex_init(&crew->lock, NULL);
    pthread_cond_init(&crew->work, NULL);
    pthread_cond_init(&crew->done, NULL);
    crew->tools = plan->equip(plan->ctx);
    if (crew->tools)
        return FC_OK;
    fc_thread_pool_destroy(crew);
    *out = NULL;
    return FC_E_NOMEM;
}

void fc_thread_pool_destroy(struct fc_thread_pool *crew)
{
    if (!crew)
        return;
    pthread_mutex_lock(&crew->lock);
    crew->ending = true;
    pthread_cond_broadcast(&crew->work);
    pthread_mutex_unlock(&crew->lock);
    for (uint32_t i = 0; i < crew->worker_count; i++) {
        pthread_join(crew->workers[i].thread, NULL);
        crew->plan.put_away(crew->plan.ctx, crew->workers[i].tools);
    }
    if (crew->tools)
        crew->plan.put_away(crew->plan.ctx, crew->tools);
    pthread_cond_destroy(&crew->work);
    pthread_cond_destroy(&crew->done);
    pthread_mutex_destroy(&crew->lock);
    free(crew);
}

/* Only the caller puts and takes. */
bool fc_thread_pool_full(const struct fc_thread_pool *crew)
{
    return crew->putting - crew->taking == FC_THREAD_POOL_JOBS;
}

void fc_thread_pool_put(struct fc_thread_pool *crew, void *job)
{
    assert(!fc_thread_pool_full(crew));
    pthread_mutex_lock(&crew->lock);
    *place_of(crew, crew->putting++) = (struct place){.job = job};
    if (crew->idle > 0)
        pthread_cond_signal(&crew->work);
    bool more = crew->putting > JOBS_ALONE && crew->worker_count < crew->workers_max;
    pthread_mutex_unlock(&crew->lock);
    if (more)
        hire(crew);
}

/* Whatever waits already, what is taken next is made: the caller does it if nobody else has begun.
 */
void *fc_thread_pool_take(struct fc_thread_pool *crew)
{
    struct place *place = place_of(crew, crew->taking);
    if (crew->taking == crew->putting)
        return NULL;
    pthread_mutex_lock(&crew->lock);
    while (!place->done) {
        if (crew->next == crew->taking ||
            (crew->next < crew->putting && crew->bytes < crew->plan.bytes_max)) {
            do_next(crew, crew->tools);
        } else {
            crew->awaited = true;
            pthread_cond_wait(&crew->done, &crew->lock);
            crew->awaited = false;
        }
    }
    bool room = crew->bytes >= crew->plan.bytes_max;
    crew->bytes -= place->bytes;
    crew->taking++;
    if (room && crew->idle > 0 && crew->bytes < crew->plan.bytes_max)
        pthread_cond_broadcast(&crew->work);
    pthread_mutex_unlock(&crew->lock);
    return place->job;
}
