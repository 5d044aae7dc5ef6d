#include "node/os/call_queue.h"

#include <stdlib.h>

/* Workers never end, so none runs a library's thread destructors while the process exits. */
struct worker {
    struct fc_background_call *call; /* NULL: it is idle */
    const struct fc_call_kind *kind; /* copies, because `then` may free the call */
    const struct fc_call_group *group;
    pthread_cond_t assigned;
    struct worker *next;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* guards both lists, calls and groups */
static pthread_cond_t finished = PTHREAD_COND_INITIALIZER;
static struct worker *workers;
static struct fc_background_call *waiting; /* oldest first */

static void assign(struct worker *worker, struct fc_background_call *call)
{
    worker->call = call;
    worker->kind = call ? call->kind : nullptr;
    worker->group = call ? call->group : nullptr;
}

/* Removes the oldest waiting call of this kind or, with `kind` NULL, of this group. */
static struct fc_background_call *dequeue_waiting(const struct fc_call_kind *kind,
                                                  const struct fc_call_group *group)
{
    struct fc_background_call **link = &waiting;
    while (*link && (kind ? (*link)->kind != kind : (*link)->group != group))
        link = &(*link)->next;
    struct fc_background_call *call = *link;
    if (call)
        *link = call->next;
    return call;
}

/* Runs the call, or cancels it if `should_run` is false, and wakes the threads that wait for it.
 * The caller holds the lock, which is released during the callbacks. `then` may free the call, so a
 * call with that callback is not touched afterwards. */
static void complete_call(struct fc_background_call *call, bool should_run)
{
    const bool is_awaited = !call->then;
    call->has_run = should_run;
    pthread_mutex_unlock(&lock);
    if (should_run) {
        fc_thread_set_role(call->kind->name, call->kind->role);
        call->run(call->arg);
    }
    if (!is_awaited)
        call->then(call);
    pthread_mutex_lock(&lock);
    if (is_awaited)
        call->is_pending = false;
    pthread_cond_broadcast(&finished);
}

static void *worker_main(void *arg)
{
    struct worker *worker = arg;
    pthread_mutex_lock(&lock);
    for (;;) {
        while (!worker->call)
            pthread_cond_wait(&worker->assigned, &lock);
        complete_call(worker->call, true);
        /* Calls wait only for their own kind, so this worker takes the next one of that kind. */
        assign(worker, dequeue_waiting(worker->kind, nullptr));
    }
    return nullptr;
}

/* Returns an idle worker, starting a new one if there is none. Returns NULL if that fails. */
static struct worker *find_or_start_worker(void)
{
    struct worker *worker = workers;
    while (worker && worker->kind)
        worker = worker->next;
    if (worker)
        return worker;

    worker = malloc(sizeof *worker);
    if (!worker)
        return nullptr;
    *worker = (struct worker){.assigned = PTHREAD_COND_INITIALIZER, .next = workers};
    if (!fc_thread_start(nullptr, "call-queue", FC_THREAD_BLOCKING, worker_main, worker)) {
        free(worker);
        return nullptr;
    }
    workers = worker;
    return worker;
}

static enum fc_err submit_locked(struct fc_background_call *call)
{
    const struct fc_call_kind *kind = call->kind;
    unsigned running = 0, ahead = 0;
    if (call->group && call->group->is_closed)
        return FC_E_CLOSED;

    for (const struct worker *worker = workers; worker; worker = worker->next)
        if (worker->kind == kind)
            running++;
    struct worker *worker = nullptr;
    if (kind->running_max == 0 || running < kind->running_max)
        worker = find_or_start_worker();
    if (worker) {
        assign(worker, call);
        pthread_cond_signal(&worker->assigned);
        return FC_OK;
    }

    /* A call can only wait behind a running call of its kind, and only if the kind has a limit. */
    if (running == 0 || kind->running_max == 0)
        return FC_E_NOMEM;
    struct fc_background_call **link = &waiting;
    for (; *link; link = &(*link)->next)
        if ((*link)->kind == kind)
            ahead++;
    if (kind->waiting_max > 0 && ahead == kind->waiting_max)
        return FC_E_AGAIN;
    *link = call;
    return FC_OK;
}

enum fc_err fc_call_submit(struct fc_background_call *call)
{
    pthread_mutex_lock(&lock);
    call->next = nullptr;
    call->has_run = false;
    const enum fc_err err = submit_locked(call);
    call->is_pending = err == FC_OK;
    pthread_mutex_unlock(&lock);
    return err;
}

void fc_call_start(struct fc_background_call *call, const struct fc_call_kind *kind,
                   void (*run)(void *arg), void *arg)
{
    *call = (struct fc_background_call){.kind = kind, .run = run, .arg = arg};
    if (fc_call_submit(call) != FC_OK)
        run(arg);
}

bool fc_call_is_done(const struct fc_background_call *call)
{
    pthread_mutex_lock(&lock);
    const bool is_done = !call->is_pending;
    pthread_mutex_unlock(&lock);
    return is_done;
}

void fc_call_wait(const struct fc_background_call *call)
{
    pthread_mutex_lock(&lock);
    while (call->is_pending)
        pthread_cond_wait(&finished, &lock);
    pthread_mutex_unlock(&lock);
}

static bool has_running_call(const struct fc_call_group *group)
{
    const struct worker *worker = workers;
    while (worker && worker->group != group)
        worker = worker->next;
    return worker != nullptr;
}

void fc_call_group_close(struct fc_call_group *group)
{
    pthread_mutex_lock(&lock);
    group->is_closed = true;
    for (struct fc_background_call *call; (call = dequeue_waiting(nullptr, group));)
        complete_call(call, false);
    while (has_running_call(group))
        pthread_cond_wait(&finished, &lock);
    pthread_mutex_unlock(&lock);
}
