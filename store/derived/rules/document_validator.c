#include "store/derived/rules/document_validator.h"

#include <stdio.h>
#include <stdlib.h>

#include "store/core/record/part.h"
#include "store/core/record/record.h"
#include "store/derived/rules/data_graph.h"
#include "store/derived/rules/profile.h"
#include "store/model/description/describer.h"
#include "store/model/document/isolated_reader.h"
#include "store/model/document/statements.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/hash_map.h"
#include "store/util/text.h"

enum { DETAIL_BYTES = 512, QUOTED_BYTES = 300 };

struct fc_document_validator {
    struct fc_ruleset *rules;
    struct fc_isolated_reader reader; /* parses with only the rule set's and built-in contexts */
    struct fc_shacl_validator *shacl_by_kind[FC_RULESET_KINDS]; /* made when first needed */
    struct fc_rdf *graph;
    struct fc_arena scratch; /* the statements of one document or part */
    struct fc_arena results;
    char detail[DETAIL_BYTES];
};

/* The validation of one entry. `out->outcome` is 0 while the result is open. Any step may set it,
 * for example if the entry is unreadable, and the remaining steps are then skipped. */
struct validation {
    struct fc_document_validator *validator;
    const struct fc_judge_input *input;
    struct fc_conformance *out;
    unsigned kind;            /* the entry's kind, from fc_ruleset_kind_index */
    struct fc_hash_map parts; /* the key hashes of the parts that were read */
    struct fc_buf content;    /* the content of the current part */
    uint64_t bytes;           /* the total size of the parts */
};

const char *fc_conformance_outcome_name(enum fc_conformance_outcome outcome)
{
    static const char *const names[] = {"", "conforms", "violates", "no_rule", "unchecked"};
    return names[outcome];
}

static enum fc_err load_context(void *rules, struct fc_span url, struct fc_buf *text)
{
    return fc_ruleset_context(rules, url, text);
}

enum fc_err fc_document_validator_create(struct fc_ruleset *rules,
                                         struct fc_document_validator **out)
{
    struct fc_document_validator *validator = calloc(1, sizeof *validator);
    enum fc_err err = validator ? fc_rdf_create(&validator->graph) : FC_E_NOMEM;
    *out = nullptr;
    if (err != FC_OK) {
        free(validator);
        return err;
    }
    validator->rules = fc_ruleset_retain(rules);
    validator->reader = (struct fc_isolated_reader){.load = load_context, .ctx = rules};
    *out = validator;
    return FC_OK;
}

void fc_document_validator_destroy(struct fc_document_validator *validator)
{
    if (!validator)
        return;
    for (unsigned kind = 0; kind < FC_RULESET_KINDS; kind++)
        fc_shacl_validator_destroy(validator->shacl_by_kind[kind]);
    fc_isolated_reader_finish(&validator->reader);
    fc_rdf_destroy(validator->graph);
    fc_arena_finish(&validator->scratch);
    fc_arena_finish(&validator->results);
    fc_ruleset_release(validator->rules);
    free(validator);
}

/* Ends the validation as unchecked. The detail is `prefix`, the start of `quoted`, and `suffix`. */
static void set_unchecked(struct validation *run, const char *reason, const char *prefix,
                          struct fc_span quoted, const char *suffix)
{
    (void)snprintf(run->validator->detail, sizeof run->validator->detail, "%s%.*s%s", prefix,
                   (int)fc_utf8_fit(quoted, QUOTED_BYTES), (const char *)quoted.data, suffix);
    run->out->outcome = FC_CONFORMANCE_UNCHECKED;
    run->out->reason = reason;
    run->out->detail = run->validator->detail;
}

static void set_limit_exceeded(struct validation *run)
{
    set_unchecked(run, "limit", "the entry is too large or too complex to be checked",
                  fc_span_str(""), "");
}

static enum fc_err read_statements(struct validation *run, struct fc_span content,
                                   struct fc_statements *statements)
{
    struct fc_document_validator *validator = run->validator;
    struct fc_error error;
    char position[64] = "";
    fc_arena_clear(&validator->scratch);
    enum fc_err err = fc_isolated_reader_read(&validator->reader, content, &validator->scratch,
                                              statements, &error);
    if (err == FC_OK || err == FC_E_NOMEM)
        return err;

    if (error.line > 0)
        (void)snprintf(position, sizeof position, "line %u, column %u: ", error.line, error.column);
    if (err == FC_E_BOUND)
        set_limit_exceeded(run);
    else
        set_unchecked(run, "unreadable", position,
                      fc_span_str(error.text[0] ? error.text : fc_err_text(err)), "");
    return FC_OK;
}

/* Determines the entry's kind, and ends the validation if no shapes can apply to it. */
static enum fc_err find_kind(struct validation *run, const struct fc_statements *statements)
{
    struct fc_description about = {};
    struct fc_describer describer = {
        .arena = &run->validator->scratch, .statements = statements, .result = &about};
    fc_desc_map_nodes(&describer);
    if (describer.failed)
        return FC_E_NOMEM;
    fc_describe_kind(&describer);
    const int kind = fc_ruleset_kind_index(fc_span_str(about.kind));
    run->kind = (unsigned)(kind >= 0 ? kind : fc_ruleset_kind_index(fc_span_str("other")));
    run->out->kind = fc_ruleset_kind_name(run->kind);

    /* With an unknown context, the kinds "other" and "credential" may only mean that the class was
     * not understood, so the entry could be of any kind. */
    const bool is_uncertain =
        statements->unknown_context_count > 0 &&
        (strcmp(run->out->kind, "other") == 0 || strcmp(run->out->kind, "credential") == 0);
    const unsigned possible = is_uncertain ? FC_RULESET_EVERY_KIND : 1U << run->kind;
    if (!(fc_ruleset_kinds(run->validator->rules) & possible))
        run->out->outcome = FC_CONFORMANCE_NO_RULE;
    return FC_OK;
}

static enum fc_err add_statements(struct validation *run, const struct fc_statements *statements)
{
    if (statements->unknown_context_count > 0) {
        set_unchecked(
            run, "unknown_context", "the context ", fc_span_str(statements->unknown_contexts[0]),
            " is not in the rules: embed it in the document, or ask the governors to add it");
        return FC_OK;
    }
    /* The number of parts read so far tells the documents' blank nodes apart. */
    enum fc_err err = fc_data_graph_add(run->validator->graph, statements,
                                        (uint32_t)run->parts.table.count, &run->validator->scratch);
    if (err == FC_E_BOUND)
        set_limit_exceeded(run);
    return err == FC_E_BOUND ? FC_OK : err;
}

/* Adds one part's statements to the graph, unless they are there already. */
static enum fc_err add_part(void *ctx, struct fc_span key)
{
    struct validation *run = ctx;
    struct fc_statements statements;
    const struct fc_hash hash = fc_key_hash(key);
    if (run->out->outcome || fc_hash_map_get(&run->parts, fc_span(hash.b, sizeof hash.b)))
        return FC_OK;

    fc_buf_clear(&run->content);
    enum fc_err err = fc_hash_map_add(&run->parts, fc_span(hash.b, sizeof hash.b), "", 0);
    if (err == FC_OK)
        err = run->input->part(run->input->ctx, key, &run->content);
    if (err == FC_E_MISSING || err == FC_E_WITHHELD) {
        set_unchecked(run, "missing_part", "the part ", key, " is not available");
        return FC_OK;
    }

    run->bytes += run->content.len;
    if (err == FC_OK && run->bytes > FC_JUDGE_PART_BYTES_MAX)
        set_limit_exceeded(run);
    else if (err == FC_OK)
        err = read_statements(run, fc_buf_span(&run->content), &statements);
    if (err == FC_OK && !run->out->outcome)
        return add_statements(run, &statements);
    return err;
}

/* Whether a term is the key of one of this entry's parts. fc_part_whole gives the main entry's
 * key. */
static bool names_part(const struct validation *run, fc_rdf_id id)
{
    const struct fc_rdf_term term = fc_rdf_term(run->validator->graph, id);
    return term.kind == FC_RDF_IRI && fc_span_eq(fc_part_whole(term.text), run->input->key);
}

/* Filters out the statements that link an entry to its parts. They were added when the dataset was
 * split, so the publisher's data is validated without them. */
static bool is_not_part_link(void *ctx, const struct fc_rdf_triple *triple)
{
    return !names_part(ctx, triple->s) && !names_part(ctx, triple->o);
}

/* Builds the data graph from the entry and from each part that it refers to. */
static enum fc_err build_graph(struct validation *run)
{
    struct fc_statements statements;
    enum fc_err err = read_statements(run, run->input->content, &statements);
    if (err == FC_OK && !run->out->outcome)
        err = find_kind(run, &statements);
    if (err == FC_OK && !run->out->outcome)
        err = fc_rdf_empty(run->validator->graph);
    if (err == FC_OK && !run->out->outcome)
        err = add_statements(run, &statements);
    if (err == FC_OK && !run->out->outcome && run->input->part && run->input->key.len > 0)
        err = fc_part_each_reference(run->input->key, run->input->content, add_part, run);
    if (err == FC_OK && !run->out->outcome && run->parts.table.count > 0)
        fc_rdf_filter(run->validator->graph, is_not_part_link, run);
    return err;
}

/* Counts the results and describes the first ones, in order of severity. */
static enum fc_err collect_results(struct validation *run, const struct fc_ruleset_profile *profile,
                                   const struct fc_shacl_report *report)
{
    struct fc_document_validator *validator = run->validator;
    struct fc_conformance *out = run->out;
    const size_t capacity =
        report->result_count < FC_JUDGE_RESULTS_MAX ? report->result_count : FC_JUDGE_RESULTS_MAX;
    struct fc_violation *results =
        fc_arena_alloc(&validator->results, (capacity + 1) * sizeof *results);
    enum fc_err err = results ? FC_OK : FC_E_NOMEM;
    out->results = results;

    for (enum fc_shacl_severity level = FC_SHACL_VIOLATION; level <= FC_SHACL_INFO; level++) {
        for (size_t i = 0; i < report->result_count && err == FC_OK; i++) {
            const struct fc_shacl_result *result = &report->results[i];
            if (result->shape->severity != level)
                continue;
            if (fc_ruleset_profile_is_external(profile, validator->graph, result)) {
                out->external++;
                continue;
            }
            if (level == FC_SHACL_VIOLATION)
                out->violations++;
            else
                out->warnings++;
            if (out->result_count < capacity)
                err = fc_violation_describe(result, validator->graph, &profile->names,
                                            &validator->results, &results[out->result_count++]);
        }
    }
    return err;
}

static enum fc_err apply_shapes(struct validation *run)
{
    struct fc_document_validator *validator = run->validator;
    const struct fc_ruleset_profile *profile = fc_ruleset_profile(validator->rules, run->kind);
    struct fc_shacl_validator **shacl = &validator->shacl_by_kind[run->kind];
    struct fc_shacl_report report;
    enum fc_err err = *shacl ? FC_OK : fc_shacl_validator_create(profile->shapes, shacl);
    fc_rdf_sort(validator->graph);
    if (err == FC_OK)
        err = fc_shacl_validate(*shacl, validator->graph, nullptr, &report);
    if (err == FC_OK)
        err = collect_results(run, profile, &report);
    if (err != FC_OK)
        return err;

    /* A violation is certain even if validation stopped at a limit. Without focus nodes, no shape's
     * target matched anything. */
    if (run->out->violations > 0)
        run->out->outcome = FC_CONFORMANCE_VIOLATES;
    else if (report.outcome == FC_SHACL_INCOMPLETE)
        set_limit_exceeded(run);
    else
        run->out->outcome =
            report.focus_count > 0 ? FC_CONFORMANCE_CONFORMS : FC_CONFORMANCE_NO_RULE;
    return FC_OK;
}

enum fc_err fc_document_validator_run(struct fc_document_validator *validator,
                                      const struct fc_judge_input *input,
                                      struct fc_conformance *out)
{
    struct validation run = {.validator = validator, .input = input, .out = out};
    *out = (struct fc_conformance){.kind = "", .reason = "", .detail = ""};
    fc_arena_clear(&validator->results);
    enum fc_err err = build_graph(&run);
    if (err == FC_OK && !out->outcome)
        err = apply_shapes(&run);
    fc_hash_map_finish(&run.parts);
    fc_buf_finish(&run.content);
    return err;
}

static void text_or_null(struct fc_json *json, const char *key, const char *text)
{
    fc_json_text(json, key, text && text[0] ? text : nullptr);
}

void fc_conformance_json(struct fc_json *json, const struct fc_conformance *result)
{
    fc_json_text(json, "verdict", fc_conformance_outcome_name(result->outcome));
    text_or_null(json, "kind", result->kind);
    text_or_null(json, "reason", result->reason);
    text_or_null(json, "detail", result->detail);
    fc_json_uint(json, "violations", result->violations);
    fc_json_uint(json, "warnings", result->warnings);
    fc_json_uint(json, "external", result->external);
    fc_json_array(json, "results");
    for (uint32_t i = 0; i < result->result_count; i++)
        fc_violation_json(json, nullptr, &result->results[i]);
    fc_json_end(json);
}

bool fc_conformance_fails(const struct fc_conformance *result)
{
    return result->outcome == FC_CONFORMANCE_VIOLATES ||
           result->outcome == FC_CONFORMANCE_UNCHECKED;
}
