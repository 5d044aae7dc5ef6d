#include "node/http/limits/jobs.h"

#include <pthread.h>
#include <stdlib.h>

struct fc_http_jobs {
    void (*wake)(void *link);
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    pthread_t threads[FC_HTTP_JOB_THREADS];
    unsigned thread_count, idle, waiting;
    struct fc_http_job *first, *last;
    bool ended;
};

static void *run(void *argument)
{
    struct fc_http_jobs *jobs = argument;
    pthread_mutex_lock(&jobs->mutex);
    while (jobs->first || !jobs->ended) {
        struct fc_http_job *job = jobs->first;
        if (!job) {
            jobs->idle++;
            pthread_cond_wait(&jobs->changed, &jobs->mutex);
            jobs->idle--;
            continue;
        }
        jobs->first = job->next;
        jobs->waiting--;
        job->done = !jobs->ended;
        pthread_mutex_unlock(&jobs->mutex);
        if (job->done)
            job->work(job->argument);
        jobs->wake(job->link);
        pthread_mutex_lock(&jobs->mutex);
    }
    pthread_mutex_unlock(&jobs->mutex);
    return NULL;
}

enum fc_err fc_http_jobs_create(void (*wake)(void *link), struct fc_http_jobs **out)
{
    struct fc_http_jobs *jobs = *out = calloc(1, sizeof *jobs);
    if (!jobs)
        return FC_E_NOMEM;
    jobs->wake = wake;
    pthread_mutex_init(&jobs->mutex, NULL);
    pthread_cond_init(&jobs->changed, NULL);
    return FC_OK;
}

void fc_http_jobs_destroy(struct fc_http_jobs *jobs)
{
    if (!jobs)
        return;
    fc_http_jobs_end(jobs);
    pthread_cond_destroy(&jobs->changed);
    pthread_mutex_destroy(&jobs->mutex);
    free(jobs);
}

static enum fc_err add_locked(struct fc_http_jobs *jobs, struct fc_http_job *job)
{
    if (jobs->ended)
        return FC_E_CLOSED;
    if (jobs->waiting == FC_HTTP_JOBS_MAX)
        return FC_E_AGAIN;
    if (jobs->idle <= jobs->waiting && jobs->thread_count < FC_HTTP_JOB_THREADS &&
        pthread_create(&jobs->threads[jobs->thread_count], NULL, run, jobs) == 0)
        jobs->thread_count++;
    if (jobs->thread_count == 0)
        return FC_E_NOMEM;
    *(jobs->first ? &jobs->last->next : &jobs->first) = job;
    jobs->last = job;
    jobs->waiting++;
    pthread_cond_signal(&jobs->changed);
    return FC_OK;
}

enum fc_err fc_http_jobs_add(struct fc_http_jobs *jobs, struct fc_http_job *job)
{
    job->done = false;
    job->next = NULL;
    pthread_mutex_lock(&jobs->mutex);
    enum fc_err err = add_locked(jobs, job);
    pthread_mutex_unlock(&jobs->mutex);
    return err;
}

void fc_http_jobs_end(struct fc_http_jobs *jobs)
{
    pthread_mutex_lock(&jobs->mutex);
    unsigned count = jobs->thread_count;
    jobs->thread_count = 0;
    jobs->ended = true;
    pthread_cond_broadcast(&jobs->changed);
    pthread_mutex_unlock(&jobs->mutex);
    for (unsigned i = 0; i < count; i++)
        pthread_join(jobs->threads[i], NULL);
}
