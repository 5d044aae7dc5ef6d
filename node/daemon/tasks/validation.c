#include "node/daemon/tasks/validation.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/daemon/tasks/batch_thread.h"
#include "store/derived/rules/batch.h"

enum {
    BATCH_US = 250 * 1000,      /* of judging, between two commits */
    PAUSE_US = 100 * 1000,      /* when all is judged, so that single changes share a commit */
    LOOK_US = 10 * 1000 * 1000, /* some changes, such as a pinned charter, leave no mark */
    RETRY_US = 1000 * 1000,
    RETRY_FAILED_US = 30 * 1000 * 1000,
};

struct fc_judging {
    struct fc_replica *replica;
    const struct fc_log *log;
    bool has_rules;
    bool news;           /* there may be entries to judge */
    bool announces;      /* the log is told when all entries are judged */
    enum fc_err failure; /* the last that was logged */
    uint64_t next_us;    /* earliest time of the next batch */
    uint64_t look_us;    /* when to check again even without news */
    struct fc_batch_thread thread;
    /* The thread's while it is busy: */
    struct fc_assessor assessor;
    struct fc_verdict_batch batch;
    struct fc_error fault;
};

static enum fc_err judge_batch(void *ctx)
{
    struct fc_judging *judging = ctx;
    judging->assessor.reader = judging->thread.reader;
    judging->fault.text[0] = '\0';
    return fc_verdict_batch_judge(&judging->batch, &judging->assessor, fc_batch_thread_has_enough,
                                  &judging->thread, &judging->fault);
}

static void stop_thread(struct fc_judging *judging)
{
    if (!judging->thread.reader)
        return;
    fc_batch_thread_stop(&judging->thread);
    fc_assessor_finish(&judging->assessor);
    fc_verdict_batch_finish(&judging->batch);
    fc_batch_thread_finish(&judging->thread);
}

enum fc_err fc_judging_create(struct fc_replica *replica, struct fc_readers *readers,
                              const struct fc_log *log, struct fc_judging **out)
{
    struct fc_judging *judging = calloc(1, sizeof *judging);
    *out = judging;
    if (!judging)
        return FC_E_NOMEM;
    judging->replica = replica;
    judging->log = log;
    judging->thread = (struct fc_batch_thread){
        .name = "validation", .readers = readers, .compute = judge_batch, .ctx = judging};
    return FC_OK;
}

void fc_judging_destroy(struct fc_judging *judging)
{
    if (!judging)
        return;
    stop_thread(judging);
    free(judging);
}

int fc_judging_fd(const struct fc_judging *judging)
{
    return fc_batch_thread_fd(&judging->thread);
}

uint64_t fc_judging_due_us(const struct fc_judging *judging)
{
    if (!judging->has_rules || judging->thread.busy)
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
    fc_log_condition(judging->log, FC_LOG_ERROR, FC_CONDITION_TASK_FAILING, "validation",
                     "cannot check entries against the federation's rules: %s; they stay pending",
                     judging->fault.text[0] ? judging->fault.text : fc_err_text(err));
}

static void end_failure(struct fc_judging *judging)
{
    if (judging->failure != FC_OK)
        fc_board_withdraw(judging->log->board, FC_CONDITION_TASK_FAILING, "validation");
    judging->failure = FC_OK;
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

static void collect(struct fc_judging *judging, enum fc_err err, uint64_t now_us)
{
    struct fc_verdict_batch *batch = &judging->batch;
    if (err == FC_OK)
        err = fc_verdict_batch_store(batch, judging->replica);
    if (err != FC_OK) {
        note_failure(judging, err, now_us);
        return;
    }
    end_failure(judging);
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
    enum fc_err err;
    if (fc_batch_thread_collect(&judging->thread, &err))
        collect(judging, err, now_us);
    if (judging->thread.busy)
        return;
    judging->has_rules = fc_verdict_mark(judging->replica, &mark);
    if (!judging->has_rules) {
        stop_thread(judging);
        end_failure(judging);
        return;
    }
    judging->news = judging->news || !fc_verdict_mark_eq(&mark, &judging->batch.mark);
    if (now_us < fc_judging_due_us(judging))
        return;
    judging->batch.mark = mark;
    err = fc_batch_thread_begin(&judging->thread, BATCH_US);
    if (err != FC_OK)
        note_failure(judging, err, now_us);
}
