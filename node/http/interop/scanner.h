/* Background scanner: one thread that does the long reads which requests wait for, so that they
 * occupy no HTTP thread and, however many there are, at most one core. The thread starts with the
 * first task. Thread-safe. */
#ifndef FC_NODE_HTTP_INTEROP_SCANNER_H
#define FC_NODE_HTTP_INTEROP_SCANNER_H

#include "store/core/replica/reader.h"

enum { FC_SCANNER_TASKS_MAX = 32 };

/* Data that tasks may share and that outlives them. Only the scanner's thread uses it, and it is
 * destroyed with the scanner. */
struct fc_scanner_cache {
    void *data;
    void (*destroy)(void *data);
};

/* A piece of work that the scanner runs in short time slices. Embed this in a struct with the
 * task's own state, and set `step` and `destroy`. */
struct fc_scanner_task {
    /* Works on the latest commit until the monotonic time `until_us`. Returns FC_E_AGAIN to be
     * called again, or else the task's result. */
    enum fc_err (*step)(struct fc_scanner_task *task, struct fc_replica *replica,
                        struct fc_scanner_cache *cache, uint64_t until_us);
    void (*destroy)(struct fc_scanner_task *task);

    /* The rest is private to the scanner. */
    struct fc_scanner *scanner;
    enum fc_err err; /* FC_E_AGAIN until the task has finished */
    bool released;   /* no request waits for it any more */
    uint64_t turn;   /* the number of its last time slice */
};

struct fc_scanner;

/* `readers` must outlive the scanner. Returns FC_E_NOMEM on failure. */
enum fc_err fc_scanner_create(struct fc_readers *readers, struct fc_scanner **scanner);
void fc_scanner_destroy(struct fc_scanner *scanner); /* NULL is fine; release all tasks first */

/* Queues a task, which takes turns with the others. The caller must release it later. On an error
 * the task is destroyed: FC_E_AGAIN if there are too many, or FC_E_NOMEM. */
enum fc_err fc_scanner_add(struct fc_scanner *scanner, struct fc_scanner_task *task);
/* The callback of fc_scanner_start. It works like the `step` of a task. */
typedef enum fc_err fc_scanner_step(void *ctx, struct fc_replica *replica, uint64_t until_us);

/* Creates and queues a task that needs no cache and owns nothing. `ctx` must stay valid even after
 * the task is released. On an error of fc_scanner_add, `*task` is NULL. */
enum fc_err fc_scanner_start(struct fc_scanner *scanner, fc_scanner_step *step, void *ctx,
                             struct fc_scanner_task **task);

/* Returns FC_E_AGAIN while the task is unfinished. Anything else is its result, and the caller may
 * then read the task's state. */
enum fc_err fc_scanner_result(struct fc_scanner_task *task);

/* Gives up a task; accepts NULL. A finished task is destroyed. An unfinished one continues at low
 * priority, to fill the cache for a retry, until it finishes or its slot is needed. */
void fc_scanner_release(struct fc_scanner_task *task);

#endif
