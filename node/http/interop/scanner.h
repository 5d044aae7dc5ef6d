/* Background scanner: one thread that does the long reads which requests wait for, so that they
 * occupy no HTTP thread and, however many there are, at most one core. The thread starts with the
 * first task. Thread-safe. */
#ifndef FC_NODE_HTTP_INTEROP_SCANNER_H
#define FC_NODE_HTTP_INTEROP_SCANNER_H

#include "store/core/replica/reader.h"

enum { FC_SCANNER_TASKS_MAX = 32 };

struct fc_scanner_cache { /* belongs to the thread, and outlives its tasks */
    void *data;
    void (*destroy)(void *data);
};
struct fc_scanner_task {
    /* Works until the monotonic time `until_us`, on the latest commit. FC_E_AGAIN: call again. */
    enum fc_err (*step)(struct fc_scanner_task *task, struct fc_replica *replica,
                        struct fc_scanner_cache *cache, uint64_t until_us);
    void (*destroy)(struct fc_scanner_task *task);

    /* private */
    struct fc_scanner *scanner;
    enum fc_err err;
    bool released;
    uint64_t turn;
};

struct fc_scanner;
FC_MUST_USE enum fc_err fc_scanner_create(struct fc_readers *readers, struct fc_scanner **scanner);
void fc_scanner_destroy(struct fc_scanner *scanner); /* NULL is fine; release all tasks first */

/* Tasks take turns. On an error the task is destroyed. FC_E_AGAIN: too many; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_scanner_add(struct fc_scanner *scanner, struct fc_scanner_task *task);
/* The same for a task that needs no cache and owns nothing. `*task` is NULL on an error. */
typedef enum fc_err fc_scanner_step(void *ctx, struct fc_replica *replica, uint64_t until_us);
FC_MUST_USE enum fc_err fc_scanner_start(struct fc_scanner *scanner, fc_scanner_step *step,
                                         void *ctx, struct fc_scanner_task **task);
/* FC_E_AGAIN: not finished. Anything else is its result, and the caller may read the task. */
FC_MUST_USE enum fc_err fc_scanner_result(struct fc_scanner_task *task);
/* Destroys a finished task. An unfinished one goes on filling the cache for a retry, while nobody
 * waits for another and its place is not needed. NULL is fine. */
void fc_scanner_release(struct fc_scanner_task *task);

#endif
