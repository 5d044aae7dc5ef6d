#include "node/http/interop/scanner.h"

#include <pthread.h>
#include <stdlib.h>
#include <time.h>

#include "node/os/clock.h"
#include "store/util/thread.h"

enum {
    SLICE_US = 25 * 1000,
    PAUSE_NS = 500 * 1000, /* between slices, so that others get the locks which a task takes */
};

struct fc_scanner {
    struct fc_readers *readers;
    pthread_mutex_t mutex; /* guards `thread` to `turn`, and the tasks' state */
    pthread_cond_t added;
    struct fc_thread thread;
    bool stopping;
    /* The unfinished tasks. A free slot is NULL. */
    struct fc_scanner_task *tasks[FC_SCANNER_TASKS_MAX];
    struct fc_scanner_task *running;
    uint64_t turn; /* time slices so far */

    /* Only the scanner's thread uses these. */
    struct fc_reader *reader;
    struct fc_scanner_cache cache;
};

enum fc_err fc_scanner_create(struct fc_readers *readers, struct fc_scanner **out)
{
    struct fc_scanner *scanner = malloc(sizeof *scanner);
    *out = scanner;
    if (!scanner)
        return FC_E_NOMEM;
    *scanner = (struct fc_scanner){
        .readers = readers, .mutex = PTHREAD_MUTEX_INITIALIZER, .added = PTHREAD_COND_INITIALIZER};
    return FC_OK;
}

void fc_scanner_destroy(struct fc_scanner *scanner)
{
    if (!scanner)
        return;
    pthread_mutex_lock(&scanner->mutex);
    scanner->stopping = true;
    pthread_cond_signal(&scanner->added);
    pthread_mutex_unlock(&scanner->mutex);
    fc_thread_join(&scanner->thread);

    for (size_t i = 0; i < FC_SCANNER_TASKS_MAX; i++)
        if (scanner->tasks[i])
            scanner->tasks[i]->destroy(scanner->tasks[i]);
    if (scanner->cache.data)
        scanner->cache.destroy(scanner->cache.data);
    fc_reader_close(scanner->reader);
    pthread_cond_destroy(&scanner->added);
    pthread_mutex_destroy(&scanner->mutex);
    free(scanner);
}

/* -- the thread -------------------------------------------------------------------------------- */

/* Tasks that a request waits for come first, and then those that have waited longest. */
static bool runs_before(const struct fc_scanner_task *a, const struct fc_scanner_task *b)
{
    if (a->released != b->released)
        return !a->released;
    return a->turn < b->turn;
}

/* Returns the slot of the task to run next, or NULL if there is none. */
static struct fc_scanner_task **next_task(struct fc_scanner *scanner)
{
    struct fc_scanner_task **best = nullptr;
    for (size_t i = 0; i < FC_SCANNER_TASKS_MAX; i++) {
        const struct fc_scanner_task *task = scanner->tasks[i];
        if (task && (!best || runs_before(task, *best)))
            best = &scanner->tasks[i];
    }
    return best;
}

static enum fc_err run_slice(struct fc_scanner *scanner, struct fc_scanner_task *task)
{
    struct fc_replica *replica;
    enum fc_err err = scanner->reader ? FC_OK : fc_reader_open(scanner->readers, &scanner->reader);
    if (err == FC_OK)
        err = fc_reader_begin(scanner->reader, &replica);
    if (err == FC_OK) {
        err = task->step(task, replica, &scanner->cache, fc_clock_mono_us() + SLICE_US);
        fc_reader_end(scanner->reader);
    }
    if (err == FC_E_AGAIN)
        nanosleep(&(struct timespec){.tv_nsec = PAUSE_NS}, nullptr);
    return err;
}

static void *run_tasks(void *argument)
{
    struct fc_scanner *scanner = argument;
    pthread_mutex_lock(&scanner->mutex);
    while (!scanner->stopping) {
        struct fc_scanner_task **slot = next_task(scanner);
        if (!slot) {
            pthread_cond_wait(&scanner->added, &scanner->mutex);
            continue;
        }
        struct fc_scanner_task *task = *slot;
        scanner->running = task;
        task->turn = ++scanner->turn;
        pthread_mutex_unlock(&scanner->mutex);

        enum fc_err err = run_slice(scanner, task);

        pthread_mutex_lock(&scanner->mutex);
        scanner->running = nullptr;
        task->err = err;
        if (err != FC_E_AGAIN) {
            *slot = nullptr;
            if (task->released)
                task->destroy(task);
        }
    }
    pthread_mutex_unlock(&scanner->mutex);
    return nullptr;
}

static bool ensure_thread_started(struct fc_scanner *scanner)
{
    return scanner->thread.started ||
           fc_thread_start(&scanner->thread, "scanner", FC_THREAD_READER, run_tasks, scanner);
}

/* -- tasks ------------------------------------------------------------------------------------- */

/* Returns a free slot, or else that of a released task, which is destroyed. Returns NULL if there
 * is neither. */
static struct fc_scanner_task **claim_slot(struct fc_scanner *scanner)
{
    struct fc_scanner_task **released = nullptr;
    for (size_t i = 0; i < FC_SCANNER_TASKS_MAX; i++) {
        const struct fc_scanner_task *task = scanner->tasks[i];
        if (!task)
            return &scanner->tasks[i];
        if (task->released && task != scanner->running)
            released = &scanner->tasks[i];
    }
    if (released)
        (*released)->destroy(*released);
    return released;
}

enum fc_err fc_scanner_add(struct fc_scanner *scanner, struct fc_scanner_task *task)
{
    *task = (struct fc_scanner_task){
        .step = task->step, .destroy = task->destroy, .scanner = scanner, .err = FC_E_AGAIN};
    pthread_mutex_lock(&scanner->mutex);
    bool started = ensure_thread_started(scanner);
    struct fc_scanner_task **slot = started ? claim_slot(scanner) : nullptr;
    if (slot) {
        *slot = task;
        pthread_cond_signal(&scanner->added);
    }
    pthread_mutex_unlock(&scanner->mutex);
    if (slot)
        return FC_OK;
    task->destroy(task);
    return started ? FC_E_AGAIN : FC_E_NOMEM;
}

struct callback_task {
    struct fc_scanner_task task;
    fc_scanner_step *step;
    void *ctx;
};

static enum fc_err step_callback_task(struct fc_scanner_task *task, struct fc_replica *replica,
                                      struct fc_scanner_cache *cache, uint64_t until_us)
{
    const struct callback_task *callback = (struct callback_task *)task;
    (void)cache;
    return callback->step(callback->ctx, replica, until_us);
}

static void destroy_callback_task(struct fc_scanner_task *task)
{
    free(task);
}

enum fc_err fc_scanner_start(struct fc_scanner *scanner, fc_scanner_step *step, void *ctx,
                             struct fc_scanner_task **task)
{
    struct callback_task *callback = malloc(sizeof *callback);
    *task = nullptr;
    if (!callback)
        return FC_E_NOMEM;
    *callback = (struct callback_task){
        {.step = step_callback_task, .destroy = destroy_callback_task}, step, ctx};
    enum fc_err err = fc_scanner_add(scanner, &callback->task);
    *task = err == FC_OK ? &callback->task : nullptr;
    return err;
}

enum fc_err fc_scanner_result(struct fc_scanner_task *task)
{
    pthread_mutex_lock(&task->scanner->mutex);
    enum fc_err err = task->err;
    pthread_mutex_unlock(&task->scanner->mutex);
    return err;
}

void fc_scanner_release(struct fc_scanner_task *task)
{
    if (!task)
        return;
    struct fc_scanner *scanner = task->scanner;
    pthread_mutex_lock(&scanner->mutex);
    task->released = true;
    bool finished = task->err != FC_E_AGAIN;
    pthread_mutex_unlock(&scanner->mutex);
    if (finished)
        task->destroy(task);
}
