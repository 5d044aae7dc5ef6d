#include "node/daemon/tasks/derived/validation.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/daemon/tasks/derived/batch_thread.h"
#include "store/derived/rules/verdict_batch.h"

enum {
    BATCH_US = 250 * 1000, /* of validation, between two commits */
    PAUSE_US = 100 * 1000, /* when all is done, so that single changes share a commit */
    /* between batches while the change counters stay the same: they miss some changes, such as
     * pinning a charter */
    RECHECK_US = 10 * 1000 * 1000,
    RETRY_US = 1000 * 1000,
    RETRY_FAILED_US = 30 * 1000 * 1000,
};

struct fc_judging {
    struct fc_replica *replica;
    const struct fc_log *log;
    bool has_rules;
    bool has_changes;    /* there may be entries to validate */
    bool summary_due;    /* log the totals once all entries are validated */
    enum fc_err failure; /* the last that was logged */
    uint64_t next_us;    /* earliest time of the next batch */
    uint64_t recheck_us; /* when to check again even without changes */
    struct fc_batch_thread thread;
    /* These belong to the thread while it is busy. */
    struct fc_entry_validator entry_validator;
    struct fc_verdict_batch batch;
    struct fc_error error;
};

static enum fc_err validate_batch(void *ctx)
{
    struct fc_judging *validator = ctx;
    validator->entry_validator.reader = validator->thread.reader;
    validator->error.text[0] = '\0';
    return fc_verdict_batch_validate(&validator->batch, &validator->entry_validator,
                                     fc_batch_thread_should_stop, &validator->thread,
                                     &validator->error);
}

static void stop_thread(struct fc_judging *validator)
{
    if (!validator->thread.reader)
        return;
    fc_batch_thread_stop(&validator->thread);
    fc_entry_validator_finish(&validator->entry_validator);
    fc_verdict_batch_finish(&validator->batch);
    fc_batch_thread_finish(&validator->thread);
}

enum fc_err fc_judging_create(struct fc_replica *replica, struct fc_readers *readers,
                              const struct fc_log *log, struct fc_judging **out)
{
    struct fc_judging *validator = calloc(1, sizeof *validator);
    *out = validator;
    if (!validator)
        return FC_E_NOMEM;
    validator->replica = replica;
    validator->log = log;
    validator->thread = (struct fc_batch_thread){
        .name = "validation", .readers = readers, .compute = validate_batch, .ctx = validator};
    return FC_OK;
}

void fc_judging_destroy(struct fc_judging *validator)
{
    if (!validator)
        return;
    stop_thread(validator);
    free(validator);
}

int fc_judging_fd(const struct fc_judging *validator)
{
    return fc_batch_thread_fd(&validator->thread);
}

uint64_t fc_judging_due_us(const struct fc_judging *validator)
{
    if (!validator->has_rules || validator->thread.busy)
        return UINT64_MAX;
    return validator->has_changes ? validator->next_us : validator->recheck_us;
}

/* Schedules a retry, and logs a lasting failure once. Three errors are transient: the rules are
 * still arriving (FC_E_AGAIN), they were withdrawn meanwhile (FC_E_MISSING), or the store's memory
 * map was too small (FC_E_MAP_FULL). */
static void handle_failure(struct fc_judging *validator, enum fc_err err, uint64_t now_us)
{
    bool is_transient = err == FC_E_AGAIN || err == FC_E_MISSING || err == FC_E_MAP_FULL;
    /* fc_judging_due_us uses `next_us` if `has_changes` is set, and otherwise `recheck_us`. So a
     * transient error is retried soon, and a lasting one later. */
    validator->has_changes = is_transient;
    validator->next_us = now_us + RETRY_US;
    validator->recheck_us = now_us + RETRY_FAILED_US;
    if (is_transient || err == validator->failure)
        return;
    validator->failure = err;
    fc_log_condition(validator->log, FC_LOG_ERROR, FC_CONDITION_TASK_FAILING, "validation",
                     "cannot check entries against the federation's rules: %s; they stay pending",
                     validator->error.text[0] ? validator->error.text : fc_err_text(err));
}

static void clear_failure(struct fc_judging *validator)
{
    if (validator->failure != FC_OK)
        fc_board_withdraw(validator->log->board, FC_CONDITION_TASK_FAILING, "validation");
    validator->failure = FC_OK;
}

static void log_summary(struct fc_judging *validator)
{
    struct fc_verdict_counts counts;
    validator->summary_due = false;
    if (fc_verdict_count(validator->replica, &counts) == FC_OK)
        fc_log_say(validator->log, FC_LOG_INFO,
                   "applied the federation's rules: %" PRIu64 " entries conform, %" PRIu64
                   " do not",
                   counts.entries[FC_VERDICT_YES], counts.entries[FC_VERDICT_NO]);
}

static void store_batch(struct fc_judging *validator, enum fc_err err, uint64_t now_us)
{
    struct fc_verdict_batch *batch = &validator->batch;
    if (err == FC_OK)
        err = fc_verdict_batch_store(batch, validator->replica);
    if (err != FC_OK) {
        handle_failure(validator, err, now_us);
        return;
    }
    clear_failure(validator);
    validator->has_changes = batch->more;
    validator->next_us = batch->more ? now_us : now_us + PAUSE_US;
    validator->recheck_us = now_us + RECHECK_US;
    /* `outdated` means that the rules have changed, so that all entries are being validated
     * again. */
    validator->summary_due = validator->summary_due || batch->outdated;
    if (validator->summary_due && !batch->more)
        log_summary(validator);
}

void fc_judging_run(struct fc_judging *validator, uint64_t now_us)
{
    struct fc_verdict_mark mark;
    enum fc_err err;
    if (fc_batch_thread_collect(&validator->thread, &err))
        store_batch(validator, err, now_us);
    if (validator->thread.busy)
        return;
    /* The mark is a set of counters that change when there may be something new to validate. */
    validator->has_rules = fc_verdict_mark(validator->replica, &mark);
    if (!validator->has_rules) {
        stop_thread(validator);
        clear_failure(validator);
        return;
    }
    validator->has_changes =
        validator->has_changes || !fc_verdict_mark_eq(&mark, &validator->batch.mark);
    if (now_us < fc_judging_due_us(validator))
        return;
    validator->batch.mark = mark;
    err = fc_batch_thread_begin(&validator->thread, BATCH_US);
    if (err != FC_OK)
        handle_failure(validator, err, now_us);
}
