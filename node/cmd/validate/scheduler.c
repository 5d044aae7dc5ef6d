#include "node/cmd/validate/scheduler.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/cmd/validate/internal.h"
#include "node/cmd/validate/report.h"
#include "node/formats/input/archive.h"
#include "store/util/thread_pool.h"

enum {
    /* Larger units, and archives, are validated on the calling thread. */
    SMALL_BYTES = 256 * 1024,
    /* The limit on the input held by jobs that are not yet reported. Their findings have a separate
     * limit of the same size. */
    WAITING_BYTES = 8 * 1024 * 1024,
};

/* One thread's validator, for shapes or for the federation's rules. Exactly one member is set. */
struct validators {
    struct fc_shacl_validator *shape_validator;
    struct fc_document_validator *rule_validator;
};

struct job {
    struct fc_validate_unit unit; /* its file and bytes follow the struct */
    struct fc_validate_outcome outcome;
};

struct scheduler {
    const struct fc_validate_plan *plan;
    struct fc_validate_report *report;
    struct fc_thread_pool *pool;
    struct validators *validators;  /* those of the calling thread */
    size_t waiting_bytes;           /* the input held by jobs that are not yet reported */
    uint64_t units;                 /* counts the units, to number them */
    struct fc_validate_data merged; /* with --merge, the graph of all inputs */
    bool merge_failed;
};

static void destroy_validators(void *ctx, void *arg)
{
    struct validators *validators = arg;
    (void)ctx;
    if (!validators)
        return;
    fc_shacl_validator_destroy(validators->shape_validator);
    fc_document_validator_destroy(validators->rule_validator);
    free(validators);
}

static void *create_validators(void *ctx)
{
    const struct fc_validate_plan *plan = ((const struct scheduler *)ctx)->plan;
    struct validators *validators = calloc(1, sizeof *validators);
    if (!validators)
        return nullptr;
    enum fc_err err;
    if (plan->rules)
        err = fc_document_validator_create(plan->rules, &validators->rule_validator);
    else
        err = fc_shacl_validator_create(plan->shapes.shapes, &validators->shape_validator);
    if (err == FC_OK)
        return validators;
    destroy_validators(ctx, validators);
    return nullptr;
}

static void validate_unit(const struct fc_validate_plan *plan, const struct validators *validators,
                          const struct fc_validate_unit *unit, struct fc_validate_outcome *outcome)
{
    struct fc_validate_data data = {.name = nullptr};
    if (plan->rules) {
        fc_validate_unit_with_rules(validators->rule_validator, &plan->reading, unit, outcome);
        return;
    }
    fc_validate_credentials(unit, outcome);
    if (fc_validate_data_check(&data, fc_validate_data_add(&data, &plan->reading, unit), outcome))
        fc_validate_with_shapes(&plan->shapes, validators->shape_validator, &data, outcome);
    fc_validate_data_finish(&data);
}

/* Runs on a pool thread. Returns the bytes that the job's findings hold. */
static size_t run_job(void *ctx, void *validators, void *arg)
{
    struct job *job = arg;
    validate_unit(((const struct scheduler *)ctx)->plan, validators, &job->unit, &job->outcome);
    return job->outcome.arena.total_bytes;
}

/* Waits for the oldest jobs, in order, and prints their results. With `all`, it does so for every
 * job. Otherwise it stops as soon as there is room for another job. */
static enum fc_err report_finished_jobs(struct scheduler *scheduler, bool all)
{
    enum fc_err err = FC_OK;
    while (all || fc_thread_pool_full(scheduler->pool) ||
           scheduler->waiting_bytes > WAITING_BYTES) {
        struct job *job = fc_thread_pool_take(scheduler->pool);
        if (!job)
            break;
        scheduler->waiting_bytes -= job->unit.bytes.len;
        err = fc_validate_report_add_outcome(scheduler->report, &job->outcome);
        free(job);
    }
    return err;
}

/* An outcome whose findings go straight to the report. */
static struct fc_validate_outcome direct_outcome(struct scheduler *scheduler)
{
    return (struct fc_validate_outcome){.direct = fc_validate_report_finding,
                                        .ctx = scheduler->report,
                                        .number = ++scheduler->units};
}

/* Reports all earlier jobs, to keep the order, and then validates the unit. With --merge, it only
 * adds the unit to the common graph. */
static enum fc_err validate_on_this_thread(struct scheduler *scheduler,
                                           const struct fc_validate_unit *unit)
{
    enum fc_err err = report_finished_jobs(scheduler, true);
    struct fc_validate_outcome outcome = direct_outcome(scheduler);
    if (err != FC_OK)
        return err;
    if (scheduler->plan->merge) {
        fc_validate_credentials(unit, &outcome);
        err = fc_validate_data_add(&scheduler->merged, &scheduler->plan->reading, unit);
        if (!fc_validate_data_check(&scheduler->merged, err, &outcome))
            scheduler->merge_failed = true;
    } else {
        validate_unit(scheduler->plan, scheduler->validators, unit, &outcome);
    }
    return fc_validate_report_add_outcome(scheduler->report, &outcome);
}

static enum fc_err schedule_unit(void *ctx, const struct fc_validate_unit *unit)
{
    struct scheduler *scheduler = ctx;
    if (scheduler->plan->merge || unit->bytes.len > SMALL_BYTES || fc_archive_detect(unit->bytes))
        return validate_on_this_thread(scheduler, unit);
    const size_t name_size = strlen(unit->file) + 1;
    enum fc_err err = report_finished_jobs(scheduler, false);
    if (err != FC_OK)
        return err;

    /* The unit is only borrowed, so its file name and bytes are copied in behind the job. */
    struct job *job = calloc(1, sizeof *job + name_size + unit->bytes.len);
    if (!job)
        return FC_E_NOMEM;
    char *name = memcpy(job + 1, unit->file, name_size);
    if (unit->bytes.len > 0)
        memcpy(name + name_size, unit->bytes.data, unit->bytes.len);
    job->unit =
        (struct fc_validate_unit){name, fc_span(name + name_size, unit->bytes.len), unit->line};
    job->outcome.number = ++scheduler->units;
    scheduler->waiting_bytes += unit->bytes.len;
    fc_thread_pool_put(scheduler->pool, job);
    return FC_OK;
}

static enum fc_err report_unreadable(void *ctx, const char *place, const char *text)
{
    struct scheduler *scheduler = ctx;
    struct fc_validate_outcome outcome = {};
    fc_validate_notice(&outcome, FC_VALIDATE_UNREADABLE, "%s: %s", place, text);
    fc_validate_record_error(&outcome, report_finished_jobs(scheduler, true));
    return fc_validate_report_add_outcome(scheduler->report, &outcome);
}

/* Validates the graph of --merge. That graph has no name unless a unit was added to it. */
static enum fc_err validate_merged(struct scheduler *scheduler)
{
    struct fc_validate_outcome outcome = direct_outcome(scheduler);
    if (!scheduler->merged.name || scheduler->merge_failed)
        return FC_OK;
    if (scheduler->plan->rules)
        fc_validate_with_rules(scheduler->validators->rule_validator, &scheduler->merged, &outcome);
    else
        fc_validate_with_shapes(&scheduler->plan->shapes, scheduler->validators->shape_validator,
                                &scheduler->merged, &outcome);
    return fc_validate_report_add_outcome(scheduler->report, &outcome);
}

enum fc_exit fc_validate_run(const struct fc_validate_plan *plan, struct fc_validate_report *report)
{
    struct scheduler scheduler = {.plan = plan, .report = report};
    /* The pool calls `equip` and `put_away` to create and destroy each thread's validators. */
    const struct fc_thread_pool_plan pool = {.ctx = &scheduler,
                                             .bytes_max = WAITING_BYTES,
                                             .equip = create_validators,
                                             .put_away = destroy_validators,
                                             .work = run_job};
    struct fc_validate_inputs inputs = {.ctx = &scheduler,
                                        .detect = !plan->reading.format.syntax &&
                                                  !plan->reading.format.converter,
                                        .each = schedule_unit,
                                        .on_unreadable = report_unreadable};

    scheduler.validators = create_validators(&scheduler);
    enum fc_err err = FC_E_NOMEM;
    if (scheduler.validators)
        err = fc_thread_pool_create(&pool, &scheduler.pool);
    for (size_t i = 0; i < plan->path_count && err == FC_OK; i++)
        err = fc_validate_inputs_read(&inputs, plan->paths[i]);
    if (scheduler.pool) {
        const enum fc_err report_err = report_finished_jobs(&scheduler, true);
        if (err == FC_OK)
            err = report_err;
    }
    if (err == FC_OK)
        err = validate_merged(&scheduler);

    fc_validate_data_finish(&scheduler.merged);
    fc_thread_pool_destroy(scheduler.pool);
    destroy_validators(&scheduler, scheduler.validators);
    if (err != FC_OK)
        return fc_cli_fail(report->cli, err, "validation stopped");
    if (inputs.skipped > 0)
        fc_cli_note(report->cli, "files skipped in folders because of their extension: %" PRIu64,
                    inputs.skipped);
    return fc_validate_report_end(report, inputs.files);
}
