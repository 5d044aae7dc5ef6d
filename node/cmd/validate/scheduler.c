#include "node/cmd/validate/scheduler.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/cmd/validate/with_rules.h"
#include "node/formats/input/packed.h"
#include "store/util/thread_pool.h"

enum {
    SMALL_BYTES = 256 * 1024,
    WAITING_BYTES = 8 * 1024 * 1024, /* of inputs, and again of their findings */
};

struct tools { /* of one thread; one of them is set */
    struct fc_shacl_validator *validator;
    struct fc_judge *judge;
};
struct job {
    struct fc_validate_unit unit; /* its file and bytes follow the struct */
    struct fc_validate_outcome outcome;
};
struct scheduler {
    const struct fc_validate_plan *plan;
    struct fc_validate_report *report;
    struct fc_thread_pool *pool;
    struct tools *tools; /* for large units */
    size_t waiting_bytes;
    uint64_t units;
    struct fc_validate_data merged;
    bool merge_failed;
};

static void put_away(void *ctx, void *memory)
{
    struct tools *tools = memory;
    (void)ctx;
    if (!tools)
        return;
    fc_shacl_validator_destroy(tools->validator);
    fc_judge_destroy(tools->judge);
    free(tools);
}

static void *equip(void *ctx)
{
    const struct fc_validate_plan *plan = ((const struct scheduler *)ctx)->plan;
    struct tools *tools = calloc(1, sizeof *tools);
    if (tools &&
        (plan->rules ? fc_judge_create(plan->rules, &tools->judge)
                     : fc_shacl_validator_create(plan->shapes.shapes, &tools->validator)) == FC_OK)
        return tools;
    put_away(ctx, tools);
    return NULL;
}

static void validate_unit(const struct fc_validate_plan *plan, const struct tools *tools,
                          const struct fc_validate_unit *unit, struct fc_validate_outcome *outcome)
{
    struct fc_validate_data data = {.name = NULL};
    if (plan->rules) {
        fc_validate_unit_with_rules(tools->judge, &plan->reading, unit, outcome);
        return;
    }
    fc_validate_credentials(unit, outcome);
    if (fc_validate_data_read(&data, fc_validate_data_add(&data, &plan->reading, unit), outcome))
        fc_validate_with_shapes(&plan->shapes, tools->validator, &data, outcome);
    fc_validate_data_finish(&data);
}

static size_t work(void *ctx, void *tools, void *memory)
{
    struct job *job = memory;
    validate_unit(((const struct scheduler *)ctx)->plan, tools, &job->unit, &job->outcome);
    return job->outcome.arena.held;
}

/* Reports the oldest jobs: all of them, or until there is room for another. */
static enum fc_err collect(struct scheduler *s, bool all)
{
    enum fc_err err = FC_OK;
    while (all || fc_thread_pool_full(s->pool) || s->waiting_bytes > WAITING_BYTES) {
        struct job *job = fc_thread_pool_take(s->pool);
        if (!job)
            break;
        s->waiting_bytes -= job->unit.bytes.len;
        err = fc_validate_report_take(s->report, &job->outcome);
        free(job);
    }
    return err;
}

static struct fc_validate_outcome direct_outcome(struct scheduler *s)
{
    return (struct fc_validate_outcome){
        .direct = fc_validate_report_finding, .ctx = s->report, .number = ++s->units};
}

static enum fc_err run_here(struct scheduler *s, const struct fc_validate_unit *unit)
{
    enum fc_err err = collect(s, true);
    struct fc_validate_outcome outcome = direct_outcome(s);
    if (err != FC_OK)
        return err;
    if (s->plan->merge) {
        fc_validate_credentials(unit, &outcome);
        err = fc_validate_data_add(&s->merged, &s->plan->reading, unit);
        s->merge_failed = !fc_validate_data_read(&s->merged, err, &outcome) || s->merge_failed;
    } else {
        validate_unit(s->plan, s->tools, unit, &outcome);
    }
    return fc_validate_report_take(s->report, &outcome);
}

static enum fc_err take_unit(void *ctx, const struct fc_validate_unit *unit)
{
    struct scheduler *s = ctx;
    if (s->plan->merge || unit->bytes.len > SMALL_BYTES || fc_packed_is(unit->bytes))
        return run_here(s, unit);
    const size_t name_size = strlen(unit->file) + 1;
    enum fc_err err = collect(s, false);
    struct job *job = err == FC_OK ? calloc(1, sizeof *job + name_size + unit->bytes.len) : NULL;
    if (!job)
        return err == FC_OK ? FC_E_NOMEM : err;
    char *name = memcpy(job + 1, unit->file, name_size);
    if (unit->bytes.len > 0)
        memcpy(name + name_size, unit->bytes.data, unit->bytes.len);
    job->unit =
        (struct fc_validate_unit){name, fc_span(name + name_size, unit->bytes.len), unit->line};
    job->outcome.number = ++s->units;
    s->waiting_bytes += unit->bytes.len;
    fc_thread_pool_put(s->pool, job);
    return FC_OK;
}

static enum fc_err take_fault(void *ctx, const char *place, const char *text)
{
    struct scheduler *s = ctx;
    struct fc_validate_outcome outcome = {0};
    fc_validate_notice(&outcome, FC_VALIDATE_UNREADABLE, "%s: %s", place, text);
    fc_validate_fail(&outcome, collect(s, true));
    return fc_validate_report_take(s->report, &outcome);
}

static enum fc_err validate_merged(struct scheduler *s)
{
    struct fc_validate_outcome outcome = direct_outcome(s);
    if (!s->merged.name || s->merge_failed)
        return FC_OK;
    if (s->plan->rules)
        fc_validate_with_rules(s->tools->judge, &s->merged, &outcome);
    else
        fc_validate_with_shapes(&s->plan->shapes, s->tools->validator, &s->merged, &outcome);
    return fc_validate_report_take(s->report, &outcome);
}

enum fc_exit fc_validate_run(const struct fc_validate_plan *plan, struct fc_validate_report *report)
{
    struct scheduler s = {.plan = plan, .report = report};
    const struct fc_thread_pool_plan pool = {
        .ctx = &s, .bytes_max = WAITING_BYTES, .equip = equip, .put_away = put_away, .work = work};
    struct fc_validate_inputs inputs = {.ctx = &s,
                                        .detect = !plan->reading.format.syntax &&
                                                  !plan->reading.format.converter,
                                        .each = take_unit,
                                        .fault = take_fault};
    s.tools = equip(&s);
    enum fc_err err = s.tools ? fc_thread_pool_create(&pool, &s.pool) : FC_E_NOMEM;
    for (size_t i = 0; i < plan->path_count && err == FC_OK; i++)
        err = fc_validate_inputs_read(&inputs, plan->paths[i]);
    const enum fc_err collected = s.pool ? collect(&s, true) : FC_OK;
    err = err == FC_OK ? collected : err;
    if (err == FC_OK)
        err = validate_merged(&s);
    fc_validate_data_finish(&s.merged);
    fc_thread_pool_destroy(s.pool);
    put_away(&s, s.tools);
    if (err != FC_OK)
        return fc_cli_fail(report->cli, err, "validation stopped");
    if (inputs.skipped > 0)
        fc_cli_note(report->cli, "files skipped in folders because of their extension: %" PRIu64,
                    inputs.skipped);
    return fc_validate_report_end(report, inputs.files);
}
