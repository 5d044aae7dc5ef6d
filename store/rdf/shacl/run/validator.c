/* Drives a validation: selects the focus nodes, evaluates each against the shapes that target it,
 * and then adds details to the results. A "task" is one focus node with one such shape. A result's
 * "details" are the nested results that explain why its value fails another shape. Work is counted
 * in steps, and the run stops when its budget of steps is spent. */
#include "store/rdf/shacl/validator.h"

#include <stdlib.h>

#include "store/rdf/shacl/run/internal.h"
#include "store/rdf/shacl/run/run.h"
#include "store/rdf/shacl/run/tasks.h"

enum {
    /* Details may take DETAIL_STEPS, plus a multiple of the steps that the validation took. */
    DETAIL_STEPS = 100 * 1000,
    DETAIL_STEPS_FACTOR = 8,
    REUSED_MEMO_SLOTS = 1024, /* a larger table is freed: clearing it would slow small graphs */
};

struct fc_shacl_validator {
    struct fc_shacl_run run;
    struct fc_shacl_evaluator evaluator;
    struct fc_shacl_tasks tasks;
    struct fc_shacl_results results, details; /* `details` is scratch space for add_details */
};

enum fc_err fc_shacl_validator_create(const struct fc_shacl_shapes *shapes,
                                      struct fc_shacl_validator **out)
{
    struct fc_shacl_validator *validator = calloc(1, sizeof *validator);
    *out = nullptr;
    if (!validator)
        return FC_E_NOMEM;

    struct fc_shacl_run *run = &validator->run;
    validator->evaluator.run = run;
    run->shapes = shapes;
    run->bindings = calloc((size_t)fc_rdf_term_count(shapes->graph) + 1, sizeof *run->bindings);
    run->regexes = calloc(shapes->regex_count + 1, sizeof *run->regexes);
    run->regex_count = run->regexes ? shapes->regex_count : 0;
    if (!run->bindings || !run->regexes) {
        fc_shacl_validator_destroy(validator);
        return FC_E_NOMEM;
    }
    *out = validator;
    return FC_OK;
}

void fc_shacl_validator_destroy(struct fc_shacl_validator *validator)
{
    if (!validator)
        return;
    struct fc_shacl_run *run = &validator->run;
    for (size_t i = 0; i < run->regex_count; i++)
        fc_regex_destroy(run->regexes[i]);
    free(run->regexes);
    free(run->bindings);
    free(run->stack.items);
    free(run->memos);
    fc_hash_table_finish(&run->memo_table);
    fc_arena_finish(&run->arena);
    fc_shacl_graph_finish(&run->data);
    free(validator->evaluator.dependents.items);
    free(validator->tasks.items);
    free(validator->tasks.class_shapes.items);
    free(validator->results.items);
    free(validator->results.values.items);
    free(validator->details.items);
    free(validator->details.values.items);
    free(validator);
}

static void clear_results(struct fc_shacl_results *results, size_t count_max)
{
    results->count = results->values.count = 0;
    results->count_max = count_max;
    memset(results->counts, 0, sizeof results->counts);
}

static enum fc_err reset_run(struct fc_shacl_validator *validator, const struct fc_rdf *data)
{
    struct fc_shacl_run *run = &validator->run;
    const struct fc_shacl_graph *background = &run->shapes->background;
    run->background = background->rdf && background->rdf != data ? background : nullptr;
    run->serial++;
    run->unchecked = run->shapes->unchecked_targets;
    run->stopped = run->out_of_memory = false;
    run->limit = nullptr;
    run->stack.count = run->memo_count = validator->evaluator.dependents.count = 0;
    if (run->memo_table.cap > REUSED_MEMO_SLOTS)
        fc_hash_table_finish(&run->memo_table);
    fc_hash_table_clear(&run->memo_table);
    fc_arena_clear(&run->arena);
    return fc_shacl_graph_index(&run->data, data);
}

/* Threads can share a validation by dividing the tasks into `parts` slices of about equal size.
 * Returns the index of the first task of slice number `part`. The tasks of one focus node stay in
 * one slice. */
static size_t slice_start(const struct fc_shacl_tasks *tasks, uint64_t part, uint32_t parts)
{
    size_t at = part < parts ? tasks->count * part / parts : tasks->count;
    while (at > 0 && at < tasks->count && tasks->items[at].focus == tasks->items[at - 1].focus)
        at++;
    return at;
}

static void run_tasks(struct fc_shacl_validator *validator, uint32_t part, uint32_t parts,
                      struct fc_shacl_report *report)
{
    struct fc_shacl_run *run = &validator->run;
    const struct fc_shacl_tasks *tasks = &validator->tasks;
    fc_shacl_find_tasks(run, &validator->tasks);
    size_t end = slice_start(tasks, (uint64_t)part + 1, parts);
    for (size_t i = slice_start(tasks, part, parts); i < end; i++) {
        const struct fc_shacl_task *task = &tasks->items[i];
        if (i == 0 || task->focus != tasks->items[i - 1].focus)
            report->focus_count++;
        if (!run->stopped) {
            fc_shacl_evaluate(&validator->evaluator, &run->shapes->list[task->shape], task->focus,
                              &validator->results);
        }
        if (run->stopped && !report->limit_shape)
            report->limit_shape = &run->shapes->list[task->shape];
    }
}

/* Whether a result can be explained by the failures of its constraint's shapes. For sh:xone, that
 * is so only if none of the shapes matched; `found` is the number that did. */
static bool has_details(const struct fc_shacl_result *result)
{
    enum fc_shacl_component component = result->constraint->component;
    return component == FC_SHACL_NODE || component == FC_SHACL_AND || component == FC_SHACL_OR ||
           (component == FC_SHACL_XONE && result->found == 0);
}

static void *copy_to_arena(struct fc_shacl_run *run, const void *items, size_t bytes)
{
    void *copy = fc_arena_alloc(&run->arena, bytes);
    fc_shacl_run_check_alloc(run, copy != nullptr);
    return copy ? memcpy(copy, items, bytes) : nullptr;
}

/* Explains a result by validating its value against each of the constraint's shapes, recursively.
 * `*details_left` is how many more details the top-level result may have. */
static void add_details(struct fc_shacl_validator *validator, struct fc_shacl_result *result,
                        fc_shacl_node value, unsigned level, size_t *details_left)
{
    struct fc_shacl_run *run = &validator->run;
    struct fc_shacl_results *found = &validator->details;
    const struct fc_shacl_constraint *constraint = result->constraint;
    if (!has_details(result) || level >= FC_SHACL_DETAIL_LEVELS)
        return;

    clear_results(found, *details_left);
    for (size_t i = 0; i < constraint->shape_count && found->count < *details_left && !run->stopped;
         i++) {
        size_t first = found->count;
        fc_shacl_evaluate(&validator->evaluator, constraint->shapes[i], value, found);
        for (size_t k = first; k < found->count; k++)
            found->items[k].member = (uint32_t)i;
    }
    size_t count = run->stopped ? 0 : found->count;
    if (count == 0)
        return;

    /* Copy them, because the recursion reuses `found`. */
    struct fc_shacl_result *details = copy_to_arena(run, found->items, count * sizeof *details);
    const fc_shacl_node *values = copy_to_arena(run, found->values.items, count * sizeof *values);
    *details_left -= count;
    result->details = details;
    result->detail_count = count;
    for (size_t i = 0; details && values && i < count; i++)
        add_details(validator, &details[i], values[i], level + 1, details_left);
}

/* Details come last and have their own budget, so that they never change the outcome. */
static void add_all_details(struct fc_shacl_validator *validator, uint64_t work)
{
    struct fc_shacl_results *results = &validator->results;
    validator->run.steps_left = DETAIL_STEPS + DETAIL_STEPS_FACTOR * work;
    for (size_t i = 0; i < results->count && !validator->run.stopped; i++) {
        size_t details_left = FC_SHACL_DETAILS_KEPT;
        add_details(validator, &results->items[i], results->values.items[i], 0, &details_left);
    }
}

enum fc_err fc_shacl_validate(struct fc_shacl_validator *validator, const struct fc_rdf *data,
                              const struct fc_shacl_options *given, struct fc_shacl_report *report)
{
    struct fc_shacl_run *run = &validator->run;
    struct fc_shacl_results *results = &validator->results;
    struct fc_shacl_options options = given ? *given : (struct fc_shacl_options){};
    *report = (struct fc_shacl_report){.outcome = FC_SHACL_INCOMPLETE, .limit = "out of memory"};
    if (reset_run(validator, data) != FC_OK)
        return FC_E_NOMEM;

    if (options.work_max == 0)
        options.work_max = FC_SHACL_STEPS_MAX + FC_SHACL_STATEMENT_STEPS_MAX * run->data.all.count;
    run->steps_left = options.work_max;
    clear_results(results, options.results_max > 0 ? options.results_max : SIZE_MAX);
    run_tasks(validator, options.part, options.parts > 0 ? options.parts : 1, report);

    /* Take these first, since adding details changes them. */
    const char *limit = run->limit;
    report->work = options.work_max - run->steps_left;
    report->unchecked = run->unchecked;
    if (!options.no_details)
        add_all_details(validator, report->work);
    if (run->out_of_memory)
        return FC_E_NOMEM;

    report->limit = limit;
    report->results = results->items;
    report->result_count = results->count;
    memcpy(report->counts, results->counts, sizeof report->counts);
    if (!limit)
        report->outcome = results->count > 0 ? FC_SHACL_FAILS : FC_SHACL_CONFORMS;
    return FC_OK;
}
