/* Validates a data graph against the SHACL shapes that the user named. The results are grouped by
 * the entry that their focus node belongs to (owners.h), and sorted by source line. For a large
 * graph, the focus nodes are divided into slices that are validated in parallel. */
#include <stdlib.h>

#include "node/cmd/validate/internal.h"
#include "node/cmd/validate/owners.h"
#include "node/formats/convert/schema_org.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/rdf/shacl/form_fields.h"
#include "store/rdf/shacl/report/phrases.h"
#include "store/util/os/spill.h"
#include "store/util/thread_pool.h"

enum {
    CLASSES_NAMED = 4, /* how many classes a message lists as examples */
    /* A graph with at least this many statements is validated in slices. */
    LARGE_GRAPH = 50000,
    /* The validator's limits apply to each slice. The number of slices is therefore fixed, so that
     * the result does not depend on the number of cores. */
    SLICES = 8,
};

struct located_result { /* a result with its position in the report */
    const struct fc_shacl_result *result;
    fc_rdf_id entry;
    struct fc_rdf_location location;
    size_t index; /* its original position, which keeps the sort stable */
};

static int compare_locations(const void *a, const void *b)
{
    const struct located_result *left = a, *right = b;
    if (left->entry != right->entry)
        return left->entry < right->entry ? -1 : 1;
    if (left->location.line != right->location.line)
        return left->location.line < right->location.line ? -1 : 1;
    return (left->index > right->index) - (left->index < right->index);
}

/* Finds the source line of a result, normally that of the offending value. If the value is missing
 * (sh:minCount) or the path is not a single property, it is the line of the focus node. If the
 * focus node has no statements of its own, it is the line of its entry. */
static struct fc_rdf_location locate(const struct fc_validate_data *data,
                                     const struct fc_shacl_result *result, fc_rdf_id entry)
{
    struct fc_rdf_triple triple = {result->focus_id, FC_RDF_NONE, result->value_id};
    const enum fc_shacl_component component = result->constraint->component;
    if (result->path && result->path->kind == FC_SHACL_PATH_PREDICATE &&
        component != FC_SHACL_MIN_COUNT)
        triple.p = fc_rdf_find(data->catalogue.rdf, &result->path->predicate);
    struct fc_rdf_location location = fc_rdf_lines_find(&data->lines, triple);
    if (!location.file)
        location = fc_rdf_lines_find(&data->lines,
                                     (struct fc_rdf_triple){entry, FC_RDF_NONE, FC_RDF_NONE});
    if (!location.file)
        location.file = data->file;
    return location;
}

static void set_bit(uint8_t *bits, fc_rdf_id id)
{
    if (id != FC_RDF_NONE)
        bits[id / 8] |= (uint8_t)(1u << (id % 8));
}

/* Finds each result's entry and line, and sorts by them. */
static enum fc_err locate_results(struct fc_validate_data *data, struct located_result *list,
                                  size_t count)
{
    struct fc_validate_owners owners;
    enum fc_err err = fc_validate_owners_find(data->catalogue.rdf, &owners);
    /* A bitmap, by term id, of the nodes whose lines will be looked up. */
    uint8_t *subjects = err == FC_OK ? calloc(owners.count / 8 + 1, 1) : nullptr;
    for (size_t i = 0; i < count && subjects; i++) {
        const fc_rdf_id focus = list[i].result->focus_id;
        const bool owned = focus != FC_RDF_NONE && owners.of[focus] != FC_RDF_NONE;
        list[i].entry = owned ? owners.of[focus] : focus;
        set_bit(subjects, focus);
        set_bit(subjects, list[i].entry);
    }
    fc_validate_owners_finish(&owners);

    err = subjects ? fc_rdf_lines_select(&data->lines, subjects) : FC_E_NOMEM;
    free(subjects);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        list[i].location = locate(data, list[i].result, list[i].entry);
    qsort(list, count, sizeof *list, compare_locations);
    return err;
}

static void add_findings(const struct fc_validate_shapes *shapes, struct fc_validate_data *data,
                         const struct located_result *list, size_t count,
                         struct fc_validate_outcome *outcome)
{
    struct fc_buf class_name = {};
    struct fc_validate_entry entry = {};
    for (size_t i = 0; i < count && outcome->err == FC_OK; i++) {
        const struct fc_shacl_result *result = list[i].result;
        struct fc_validate_finding finding = {.location = list[i].location,
                                              .first = i == 0 || list[i].entry != list[i - 1].entry,
                                              .nested = list[i].entry != result->focus_id ||
                                                        list[i].entry == FC_RDF_NONE};
        if (finding.first)
            fc_validate_record_error(outcome, fc_validate_data_describe_entry(data, list[i].entry,
                                                                              shapes->names,
                                                                              &class_name, &entry));
        finding.entry = entry;
        fc_validate_record_error(outcome,
                                 fc_violation_describe(result, data->catalogue.rdf, shapes->names,
                                                       &outcome->arena, &finding.violation));
        if (shapes->turtle)
            finding.turtle = fc_validate_turtle_result(result, outcome);
        fc_validate_add_finding(outcome, &finding);
    }
    fc_buf_finish(&class_name);
}

/* Merges the results of all slices' reports, sorts them by entry and line, and adds them to the
 * outcome as findings. */
static void report_results(const struct fc_validate_shapes *shapes, struct fc_validate_data *data,
                           const struct fc_shacl_report *reports, size_t report_count,
                           struct fc_validate_outcome *outcome)
{
    size_t count = 0, filled = 0;
    for (size_t i = 0; i < report_count; i++)
        count += reports[i].result_count;
    if (count == 0)
        return;
    struct located_result *list = fc_spill_alloc(count * sizeof *list);
    for (size_t i = 0; i < report_count && list; i++)
        for (size_t k = 0; k < reports[i].result_count; k++, filled++)
            list[filled] =
                (struct located_result){.result = &reports[i].results[k], .index = filled};
    fc_validate_record_error(outcome, list ? locate_results(data, list, count) : FC_E_NOMEM);
    if (list)
        add_findings(shapes, data, list, count, outcome);
    fc_spill_free(list, count * sizeof *list);
}

/* Collects the first distinct classes of the data. */
static size_t find_classes(const struct fc_rdf *rdf, fc_rdf_id classes[CLASSES_NAMED])
{
    size_t count, found = 0;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    const fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    for (size_t i = 0; i < count && found < CLASSES_NAMED; i++) {
        size_t k = 0;
        while (k < found && classes[k] != all[i].o)
            k++;
        if (all[i].p == type && k == found)
            classes[found++] = all[i].o;
    }
    return found;
}

static const char *local_name(const char *iri)
{
    const char *hash = strrchr(iri, '#'), *slash = strrchr(iri, '/');
    if (hash)
        return hash + 1;
    return slash ? slash + 1 : iri;
}

/* Appends a hint on which classes the shapes target. `classes` has `found` of the data's classes.
 * If one of them differs from a target class only in its namespace, the hint names that target.
 * Otherwise it names a sample of the targets. */
static void put_targets(struct fc_violation_phrase *phrase, const struct fc_shacl_shapes *shapes,
                        const struct fc_rdf *rdf, const fc_rdf_id *classes, size_t found)
{
    size_t count;
    const char *const *targets = fc_shacl_target_classes(shapes, &count);
    for (size_t i = 0; i < found; i++) {
        const char *data_class = (const char *)fc_rdf_term(rdf, classes[i]).text.data;
        for (size_t k = 0; k < count; k++) {
            if (strcmp(local_name(data_class), local_name(targets[k])) != 0)
                continue;
            fc_phrase_add(phrase, "; the shapes expect another namespace, as in <");
            fc_phrase_plain(phrase, fc_rdf_iri(targets[k]).text, SIZE_MAX);
            fc_phrase_add(phrase, ">");
            return;
        }
    }

    /* Pick the sample at even intervals. */
    const size_t named = count < CLASSES_NAMED ? count : CLASSES_NAMED;
    for (size_t i = 0; i < named; i++) {
        const struct fc_rdf_term term = fc_rdf_iri(targets[i * count / named]);
        fc_phrase_add(phrase, i > 0 ? ", " : "; the shapes are for classes such as ");
        fc_phrase_term(phrase, &term);
    }
}

/* Reports that no shape applies to the data. The message names the data's classes and those that
 * the shapes target, because the usual cause is a different namespace or version. */
static void report_no_target(const struct fc_validate_shapes *shapes,
                             const struct fc_validate_data *data,
                             struct fc_validate_outcome *outcome)
{
    struct fc_violation_phrase phrase = {.names = shapes->names};
    fc_rdf_id classes[CLASSES_NAMED];
    const size_t found = find_classes(data->catalogue.rdf, classes);
    fc_phrase_add(&phrase, found > 0 ? "It has " : "Nothing in it has a class");
    for (size_t i = 0; i < found; i++) {
        const struct fc_rdf_term term = fc_rdf_term(data->catalogue.rdf, classes[i]);
        fc_phrase_add(&phrase, i > 0 ? ", " : "");
        fc_phrase_term(&phrase, &term);
    }
    put_targets(&phrase, shapes->shapes, data->catalogue.rdf, classes, found);
    fc_validate_record_error(outcome, fc_buf_check(&phrase.text));
    /* If a JSON-LD context is missing, that is the likely cause, and the input counts as
     * unreadable. */
    fc_validate_notice(outcome,
                       fc_catalogue_lacks_context(&data->catalogue) ? FC_VALIDATE_UNREADABLE
                                                                    : FC_VALIDATE_NO_TARGET,
                       "%s: no shape applies to anything in it, so nothing was checked. %.*s",
                       data->name, (int)phrase.text.len,
                       phrase.text.data ? (const char *)phrase.text.data : "");
    fc_buf_finish(&phrase.text);
}

/* Whether the shapes target dcat:Dataset but not schema.org's Dataset. If so, any schema.org
 * datasets in the data must first be converted to DCAT. */
static bool targets_only_dcat_datasets(const struct fc_shacl_shapes *shapes)
{
    size_t count;
    const char *const *targets = fc_shacl_target_classes(shapes, &count);
    bool dcat = false;
    for (size_t i = 0; i < count; i++) {
        if (strstr(targets[i], "://schema.org/Dataset"))
            return false;
        dcat = dcat || strcmp(targets[i], FC_DCAT "Dataset") == 0;
    }
    return dcat;
}

static enum fc_err prepare_graph(const struct fc_validate_shapes *shapes,
                                 struct fc_validate_data *data)
{
    enum fc_err err = FC_OK;
    if (targets_only_dcat_datasets(shapes->shapes))
        err = fc_schema_org_to_dcat(&data->catalogue);
    if (err == FC_OK)
        err = fc_rdf_join_graphs(data->catalogue.rdf);
    if (err == FC_OK)
        fc_rdf_sort(data->catalogue.rdf);
    return err;
}

/* Adds the findings and totals of `count` reports, one for each slice, to the outcome. Adds a
 * notice if the validator hit a limit, if no shape applied, or if one was partly ignored. */
static void report_all(const struct fc_validate_shapes *shapes, struct fc_validate_data *data,
                       const struct fc_shacl_report *reports, size_t count,
                       struct fc_validate_outcome *outcome)
{
    uint64_t checked = 0, unchecked = 0;
    const char *limit = nullptr;
    for (size_t i = 0; i < count; i++) {
        checked += reports[i].focus_count;
        unchecked += reports[i].unchecked;
        if (!limit && reports[i].outcome == FC_SHACL_INCOMPLETE)
            limit = reports[i].limit;
    }
    outcome->checked += checked;
    report_results(shapes, data, reports, count, outcome);
    if (limit)
        fc_validate_notice(outcome, FC_VALIDATE_INCOMPLETE,
                           "%s: validation stopped at a limit, so there may be more violations: %s",
                           data->name, limit);
    else if (checked == 0)
        report_no_target(shapes, data, outcome);
    else if (unchecked > 0)
        fc_validate_notice(outcome, FC_VALIDATE_INCOMPLETE,
                           "%s: constraints that apply to it could not be checked: correct them, "
                           "or remove them from the shapes",
                           data->name);
}

/* Each slice of the focus nodes has a validator of its own, which holds its report. */
struct slices {
    const struct fc_rdf *rdf;
    struct fc_shacl_validator *validators[SLICES];
    struct fc_shacl_report reports[SLICES];
    enum fc_err errors[SLICES];
};

static size_t validate_slice(void *ctx, void *tools, void *job)
{
    struct slices *slices = ctx;
    /* The job is a pointer to the slice's report, which gives its index. */
    const uint32_t i = (uint32_t)((struct fc_shacl_report *)job - slices->reports);
    const struct fc_shacl_options options = {.part = i, .parts = SLICES};
    (void)tools;
    slices->errors[i] =
        fc_shacl_validate(slices->validators[i], slices->rdf, &options, &slices->reports[i]);
    return 0;
}

static void validate_large(const struct fc_validate_shapes *shapes, struct fc_validate_data *data,
                           struct fc_validate_outcome *outcome)
{
    struct slices slices = {.rdf = data->catalogue.rdf};
    /* The jobs report a size of 0, so `bytes_max` never pauses a worker. */
    const struct fc_thread_pool_plan plan = {
        .ctx = &slices, .bytes_max = 1, .work = validate_slice};
    struct fc_thread_pool *pool = nullptr;
    for (size_t i = 0; i < SLICES; i++)
        fc_validate_record_error(outcome,
                                 fc_shacl_validator_create(shapes->shapes, &slices.validators[i]));
    fc_validate_record_error(outcome, fc_thread_pool_create(&plan, &pool));

    for (size_t i = 0; i < SLICES && outcome->err == FC_OK; i++) {
        fc_thread_pool_put(pool, &slices.reports[i]);
        (void)fc_thread_pool_add_thread(pool);
    }
    /* Wait for all slices. */
    while (pool && fc_thread_pool_take(pool))
        continue;
    fc_thread_pool_destroy(pool);

    for (size_t i = 0; i < SLICES; i++)
        fc_validate_record_error(outcome, slices.errors[i]);
    if (outcome->err == FC_OK)
        report_all(shapes, data, slices.reports, SLICES, outcome);
    for (size_t i = 0; i < SLICES; i++)
        fc_shacl_validator_destroy(slices.validators[i]);
}

void fc_validate_with_shapes(const struct fc_validate_shapes *shapes,
                             struct fc_shacl_validator *validator, struct fc_validate_data *data,
                             struct fc_validate_outcome *outcome)
{
    struct fc_shacl_report report = {};
    size_t statements;
    fc_validate_record_error(outcome, prepare_graph(shapes, data));
    fc_validate_data_add_notices(data, outcome);
    if (outcome->err != FC_OK)
        return;
    (void)fc_rdf_all(data->catalogue.rdf, &statements);
    if (statements >= LARGE_GRAPH) {
        validate_large(shapes, data, outcome);
        return;
    }
    outcome->err = fc_shacl_validate(validator, data->catalogue.rdf, nullptr, &report);
    if (outcome->err == FC_OK)
        report_all(shapes, data, &report, 1, outcome);
}
