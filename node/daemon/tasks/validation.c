#include "node/daemon/tasks/validation.h"

#include <inttypes.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "node/os/clock.h"
#include "store/derived/rules/batch.h"
#include "store/util/thread.h"

enum {
    BATCH_US = 250 * 1000,      /* of judging, between two commits */
    PAUSE_US = 100 * 1000,      /* when all is judged, so that single changes share a commit */
    LOOK_US = 10 * 1000 * 1000, /* some changes, such as a pinned charter, leave no mark */
    RETRY_US = 1000 * 1000,
    RETRY_FAILED_US = 30 * 1000 * 1000,
};

struct fc_judging {
    struct fc_replica *replica;
    struct fc_readers *readers;
    const struct fc_log *log;
    bool has_rules, busy;
    bool news;           /* there may be entries to judge */
    bool announces;      /* the log is told when all entries are judged */
    enum fc_err failure; /* the last that was logged */
    uint64_t next_us;    /* earliest time of the next batch */
    uint64_t look_us;    /* when to check again even without news */
    struct fc_thread thread;
    sem_t go;
    int done_fd;
    atomic_bool stop, done;
    /* The thread's while `busy`: */
    struct fc_assessor assessor;
    struct fc_verdict_batch batch;
    struct fc_error fault;
    enum fc_err err;
    uint64_t until_us;
};

/* -- the thread -------------------------------------------------------------------------------- */

static bool has_enough(void *ctx)
{
    const struct fc_judging *judging = ctx;
    return judging->stop || fc_clock_mono_us() >= judging->until_us;
}

static void *work(void *arg)
{
    struct fc_judging *judging = arg;
    for (;;) {
        if (sem_wait(&judging->go) != 0)
            continue;
        if (judging->stop)
            return NULL;
        judging->until_us = fc_clock_mono_us() + BATCH_US;
        judging->fault.text[0] = '\0';
        judging->err = fc_verdict_batch_judge(&judging->batch, &judging->assessor, has_enough,
                                              judging, &judging->fault);
        judging->done = true;
        (void)eventfd_write(judging->done_fd, 1);
    }
}

static void release(struct fc_judging *judging)
{
    fc_assessor_finish(&judging->assessor);
    fc_reader_close(judging->assessor.reader);
    judging->assessor.reader = NULL;
    fc_verdict_batch_finish(&judging->batch);
    if (judging->done_fd >= 0)
        close(judging->done_fd);
    judging->done_fd = -1;
}

static enum fc_err start_thread(struct fc_judging *judging)
{
    judging->stop = false;
    judging->done = false;
    judging->done_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    enum fc_err err = judging->done_fd >= 0
                          ? fc_reader_open(judging->readers, &judging->assessor.reader)
                          : FC_E_IO;
    if (err == FC_OK &&
        fc_thread_start(&judging->thread, "validation", FC_THREAD_READER, work, judging))
        return FC_OK;
    release(judging);
    return err == FC_OK ? FC_E_NOMEM : err;
}

static void stop_thread(struct fc_judging *judging)
{
    if (!judging->thread.started)
        return;
    judging->stop = true;
    sem_post(&judging->go);
    fc_thread_join(&judging->thread);
    judging->busy = false;
    release(judging);
}

/* -- the event loop ---------------------------------------------------------------------------- */

enum fc_err fc_judging_create(struct fc_replica *replica, struct fc_readers *readers,
                              const struct fc_log *log, struct fc_judging **out)
{
    struct fc_judging *judging = calloc(1, sizeof *judging);
    *out = NULL;
    if (!judging || sem_init(&judging->go, 0, 0) != 0) {
        free(judging);
        return FC_E_NOMEM;
    }
    judging->replica = replica;
    judging->readers = readers;
    judging->log = log;
    judging->done_fd = -1;
    *out = judging;
    return FC_OK;
}

void fc_judging_destroy(struct fc_judging *judging)
{
    if (!judging)
        return;
    stop_thread(judging);
    sem_destroy(&judging->go);
    free(judging);
}

int fc_judging_fd(const struct fc_judging *judging)
{
    return judging->busy ? judging->done_fd : -1;
}

uint64_t fc_judging_due_us(const struct fc_judging *judging)
{
    if (!judging->has_rules || judging->busy)
        return UINT64_MAX;
    return judging->news ? judging->next_us : judging->look_us;
}

/* FC_E_AGAIN: the rules are still arriving. FC_E_MISSING: they were withdrawn meanwhile. */
static void note_failure(struct fc_judging *judging, enum fc_err err, uint64_t now_us)
{
    bool passing = err == FC_E_AGAIN || err == FC_E_MISSING || err == FC_E_MAP_FULL;
    judging->news = passing;
    judging->next_us = now_us + RETRY_US;
    judging->look_us = now_us + RETRY_FAILED_US;
    if (passing || err == judging->failure)
        return;
    judging->failure = err;
    fc_log_say(judging->log, FC_LOG_ERROR,
               "cannot check entries against the federation's rules: %s; they stay pending",
               judging->fault.text[0] ? judging->fault.text : fc_err_text(err));
}

static void announce(struct fc_judging *judging)
{
    struct fc_verdict_counts counts;
    judging->announces = false;
    if (fc_verdict_count(judging->replica, &counts) == FC_OK)
        fc_log_say(judging->log, FC_LOG_INFO,
                   "applied the federation's rules: %" PRIu64 " entries conform, %" PRIu64
                   " do not",
                   counts.entries[FC_VERDICT_YES], counts.entries[FC_VERDICT_NO]);
}

static void collect(struct fc_judging *judging, uint64_t now_us)
{
    struct fc_verdict_batch *batch = &judging->batch;
    judging->busy = false;
    judging->done = false;
    enum fc_err err = judging->err;
    if (err == FC_OK)
        err = fc_verdict_batch_store(batch, judging->replica);
    if (err != FC_OK) {
        note_failure(judging, err, now_us);
        return;
    }
    judging->failure = FC_OK;
    judging->news = batch->more;
    judging->next_us = batch->more ? now_us : now_us + PAUSE_US;
    judging->look_us = now_us + LOOK_US;
    judging->announces = judging->announces || batch->outdated;
    if (judging->announces && !batch->more)
        announce(judging);
}

void fc_judging_run(struct fc_judging *judging, uint64_t now_us)
{
    struct fc_verdict_mark mark;
    eventfd_t count;
    if (judging->busy && eventfd_read(judging->done_fd, &count) == 0 && judging->done)
        collect(judging, now_us);
    if (judging->busy)
        return;
    judging->has_rules = fc_verdict_mark(judging->replica, &mark);
    if (!judging->has_rules) {
        stop_thread(judging);
        return;
    }
    judging->news = judging->news || !fc_verdict_mark_eq(&mark, &judging->batch.mark);
    if (now_us < fc_judging_due_us(judging))
        return;
    enum fc_err err = judging->thread.started ? FC_OK : start_thread(judging);
    judging->batch.mark = mark;
    if (err != FC_OK) {
        note_failure(judging, err, now_us);
        return;
    }
    judging->busy = true;
    sem_post(&judging->go);
}
