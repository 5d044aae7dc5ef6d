/* Validates against the federation's rules. The input is divided into the entries that would be
 * made of it, and each is validated as a node would do it, with a struct fc_document_validator.
 *
 * There are two kinds of input. A JSON document or JWT, as `publish` reads it, is one entry as it
 * stands. A catalogue, as `import` reads it, is parsed into an RDF graph and then split into
 * entries. The validator's results have no line numbers, so in both cases the input's graph is used
 * to find them (locate.h). */
#include "node/cmd/validate/internal.h"

#include <inttypes.h>

#include "node/cmd/validate/data.h"
#include "node/cmd/validate/locate.h"
#include "node/formats/convert/schema_org.h"
#include "node/formats/dcat_import/split.h"
#include "node/formats/input/no_entries.h"
#include "store/core/record/part.h"
#include "store/model/document/statements.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/text_encoding.h"

/* A dataset that is too large for one entry continues in further entries, its "parts". The splitter
 * emits them before the main entry, so they are saved until that arrives. */
struct part {
    char *key;
    struct fc_buf content;
};

/* The state of validating one document or catalogue. */
struct rule_check {
    struct fc_document_validator *validator;
    const struct fc_validate_read_options *reading;
    struct fc_validate_outcome *outcome;
    struct fc_validate_data *data; /* the input's graph, in which source lines are looked up */
    bool lines_indexed;            /* the data's lines are ready for lookups */
    struct part *parts;            /* of the entry that comes next */
    size_t part_count;
};

/* Copies a violation and all its strings into the outcome's arena. */
static struct fc_violation copy_violation(struct fc_validate_outcome *outcome,
                                          const struct fc_violation *from)
{
    struct fc_violation to = *from;
    const char **texts[] = {&to.code,  &to.shape,   &to.path,       &to.property, &to.label,
                            &to.limit, &to.message, &to.expected,   &to.fix,      &to.focus,
                            &to.value, &to.problem, &to.focus_class};
    const char **allowed =
        fc_arena_alloc(&outcome->arena, (to.allowed_count + 1) * sizeof *allowed);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        *texts[i] = fc_validate_copy_text(outcome, *texts[i]);
    for (size_t i = 0; allowed && i < to.allowed_count; i++)
        allowed[i] = fc_validate_copy_text(outcome, from->allowed[i]);
    to.allowed = allowed;
    fc_validate_record_error(outcome, allowed ? FC_OK : FC_E_NOMEM);
    return to;
}

/* Adds a finding, with its source line, for each of the validator's results for one entry. `iri` is
 * the entry's IRI, or NULL. `line` is where its document begins, or 0; it is used for results that
 * cannot be located more exactly. */
static void add_findings(struct rule_check *check, const struct fc_conformance *conformance,
                         const char *iri, unsigned line)
{
    struct fc_validate_outcome *outcome = check->outcome;
    struct fc_validate_entry entry;
    struct fc_buf class_name = {};
    const fc_rdf_id node = iri ? fc_rdf_find_iri(check->data->catalogue.rdf, iri) : FC_RDF_NONE;
    if (!check->lines_indexed)
        fc_validate_record_error(outcome, fc_rdf_lines_select(&check->data->lines, nullptr));
    check->lines_indexed = true;
    fc_validate_record_error(
        outcome, fc_validate_data_describe_entry(check->data, node, nullptr, &class_name, &entry));
    entry.iri = iri;
    if (!entry.class_name)
        entry.class_name = conformance->kind;

    for (uint32_t i = 0; i < conformance->result_count && outcome->err == FC_OK; i++) {
        const struct fc_violation *violation = &conformance->results[i];
        struct fc_validate_finding finding = {
            .violation = copy_violation(outcome, violation),
            .entry = entry,
            .location = fc_validate_locate(check->data, node, violation),
            .first = i == 0,
            .nested = !iri || !violation->focus || strcmp(violation->focus, iri) != 0,
        };
        if (!finding.location.file)
            finding.location = (struct fc_rdf_location){check->data->file, line, false};
        fc_validate_add_finding(outcome, &finding);
    }
    fc_buf_finish(&class_name);
}

/* Counts the entry `name` as checked, or adds a notice that says why it was not. Another notice
 * says how many results the validator counted but did not return. */
static void add_notices(struct rule_check *check, const struct fc_conformance *conformance,
                        const char *name)
{
    const uint32_t omitted =
        conformance->violations + conformance->warnings - conformance->result_count;
    if (conformance->outcome == FC_CONFORMANCE_NO_RULE)
        fc_validate_notice(check->outcome, FC_VALIDATE_NO_TARGET,
                           "%s: no rule applies to this entry (%s), so it was not checked", name,
                           conformance->kind);
    else if (conformance->outcome == FC_CONFORMANCE_UNCHECKED)
        fc_validate_notice(check->outcome,
                           strcmp(conformance->reason, "unreadable") == 0 ? FC_VALIDATE_UNREADABLE
                                                                          : FC_VALIDATE_INCOMPLETE,
                           "%s: not checked: %s", name, conformance->detail);
    else
        check->outcome->checked++;
    if (omitted > 0)
        fc_validate_notice(check->outcome, FC_VALIDATE_UNCHECKED,
                           "%s: %" PRIu32 " more results are not shown", name, omitted);
}

/* -- documents --------------------------------------------------------------------------------- */

/* Returns the IRI of the first thing that a document describes or, failing that, the key under
 * which it would be published. The string is in the arena. Returns NULL if there is neither. */
static const char *subject_of(struct fc_span document, struct fc_arena *arena)
{
    static const struct fc_statements_options options = {};
    struct fc_statements statements;
    if (fc_statements_read(document, &options, arena, &statements, nullptr) != FC_OK)
        return nullptr;
    return statements.subject_count > 0 && statements.subjects[0].node->id
               ? statements.subjects[0].node->id
               : statements.key;
}

/* Validates a document that is one entry. It is parsed into a graph only if there are results to
 * locate. */
static enum fc_err validate_document(void *ctx, const struct fc_validate_unit *unit)
{
    /* `outer` has the validator, options and outcome of the whole unit. This document gets a check
     * of its own, because it has its own graph. */
    const struct rule_check *outer = ctx;
    struct fc_validate_data data = {.name = nullptr};
    struct rule_check check = {
        .validator = outer->validator, .outcome = outer->outcome, .data = &data};
    const struct fc_judge_input input = {.content = unit->bytes};
    struct fc_conformance conformance;
    struct fc_arena arena = {};
    char name[1024];
    fc_validate_credentials(unit, check.outcome);
    enum fc_err err = fc_document_validator_run(check.validator, &input, &conformance);
    if (err != FC_OK)
        return err;
    fc_rdf_snprintf(name, sizeof name, "%s:%u", unit->file, unit->line);
    add_notices(&check, &conformance, name);
    if (conformance.result_count == 0)
        return FC_OK;

    /* The graph only serves to find lines, so what could be read is enough. */
    err = fc_validate_data_add(&data, outer->reading, unit);
    if (err != FC_E_NOMEM)
        err = fc_rdf_join_graphs(data.catalogue.rdf);
    if (err == FC_OK) {
        fc_rdf_sort(data.catalogue.rdf);
        add_findings(&check, &conformance, subject_of(unit->bytes, &arena), unit->line);
    }
    fc_arena_finish(&arena);
    fc_validate_data_finish(&data);
    return err;
}

static enum fc_err add_unreadable(void *ctx, const char *place, const char *text)
{
    const struct rule_check *check = ctx;
    fc_validate_notice(check->outcome, FC_VALIDATE_UNREADABLE, "%s: %s", place, text);
    return FC_OK;
}

/* -- catalogues -------------------------------------------------------------------------------- */

/* The validator calls this to read a saved part of the dataset that it is checking. */
static enum fc_err find_part(void *ctx, struct fc_span key, struct fc_buf *content)
{
    const struct rule_check *check = ctx;
    for (size_t i = 0; i < check->part_count; i++) {
        if (fc_span_eq(fc_span_str(check->parts[i].key), key)) {
            fc_buf_put(content, fc_buf_span(&check->parts[i].content));
            return fc_buf_check(content);
        }
    }
    return FC_E_MISSING;
}

static enum fc_err save_part(struct rule_check *check, const char *key, struct fc_span content)
{
    if (!fc_list_room_of(check->parts, check->part_count))
        return FC_E_NOMEM;
    struct part *part = &check->parts[check->part_count++];
    *part = (struct part){.key = strdup(key)};
    fc_buf_put(&part->content, content);
    if (!part->key)
        return FC_E_NOMEM;
    return fc_buf_check(&part->content);
}

static void drop_parts(struct rule_check *check)
{
    for (size_t i = 0; i < check->part_count; i++) {
        free(check->parts[i].key);
        fc_buf_finish(&check->parts[i].content);
    }
    free(check->parts);
    check->parts = nullptr;
    check->part_count = 0;
}

/* Called for each entry that a catalogue is split into. */
static enum fc_err validate_entry(void *ctx, const char *iri, struct fc_span document)
{
    struct rule_check *check = ctx;
    const struct fc_judge_input input = {document, fc_span_str(iri), find_part, check};
    struct fc_conformance conformance;
    if (fc_part_is(input.key))
        return save_part(check, iri, document);
    enum fc_err err = fc_document_validator_run(check->validator, &input, &conformance);
    drop_parts(check);
    if (err != FC_OK)
        return err;
    add_notices(check, &conformance, iri);
    if (conformance.result_count > 0)
        add_findings(check, &conformance, iri, 0);
    return check->outcome->err;
}

static void add_split_fault(void *ctx, const char *name, const char *text)
{
    const struct rule_check *check = ctx;
    fc_validate_notice(check->outcome, FC_VALIDATE_INCOMPLETE, "%s: %s: %s", check->data->name,
                       name, text);
}

/* Converts schema.org datasets to DCAT and finalises the graph, as `import` does. */
static enum fc_err close_catalogue(struct fc_validate_data *data)
{
    enum fc_err err = fc_schema_org_to_dcat(&data->catalogue);
    if (err != FC_OK)
        return err;
    return fc_catalogue_close(&data->catalogue);
}

static void validate_catalogue(struct rule_check *check)
{
    const struct fc_catalogue *catalogue = &check->data->catalogue;
    const struct fc_dcat_split split = {
        .ctx = check, .each = validate_entry, .fault = add_split_fault};
    char cause[400];
    fc_validate_data_add_notices(check->data, check->outcome);
    if (fc_dcat_count(catalogue->rdf) == 0)
        fc_validate_notice(check->outcome, FC_VALIDATE_UNREADABLE, "%s: %s", check->data->name,
                           fc_no_entries_explain(catalogue, cause, sizeof cause));
    fc_validate_record_error(check->outcome, fc_dcat_split(catalogue->rdf, &split));
    drop_parts(check);
}

void fc_validate_with_rules(struct fc_document_validator *validator, struct fc_validate_data *data,
                            struct fc_validate_outcome *outcome)
{
    struct rule_check check = {.validator = validator, .outcome = outcome, .data = data};
    fc_validate_record_error(outcome, close_catalogue(data));
    if (outcome->err == FC_OK)
        validate_catalogue(&check);
}

static bool is_json(const struct fc_validate_unit *unit)
{
    struct fc_buf decoded = {};
    struct fc_span text;
    const bool json = fc_decode(unit->bytes, &decoded, &text) == FC_OK &&
                      fc_rdf_guess("", text) == FC_RDF_JSON_LD;
    fc_buf_finish(&decoded);
    return json;
}

/* Whether a file is a catalogue for `import`, rather than documents for `publish`. A file that is
 * not JSON is always a catalogue. A JSON file is one if it had to be converted from a format other
 * than RDF, if it has a dcat:Catalog, or if it has both datasets and an "@graph". */
static bool is_for_import(const struct fc_validate_data *data, const struct fc_validate_unit *unit)
{
    const struct fc_rdf *rdf = data->catalogue.rdf;
    return !is_json(unit) || data->catalogue.converted ||
           fc_rdf_find_iri(rdf, FC_DCAT "Catalog") != FC_RDF_NONE ||
           (memmem(unit->bytes.data, unit->bytes.len, "\"@graph\"", 8) &&
            fc_rdf_find_iri(rdf, FC_DCAT "Dataset") != FC_RDF_NONE);
}

void fc_validate_unit_with_rules(struct fc_document_validator *validator,
                                 const struct fc_validate_read_options *reading,
                                 const struct fc_validate_unit *unit,
                                 struct fc_validate_outcome *outcome)
{
    struct fc_validate_data data = {.name = nullptr};
    struct rule_check check = {.validator = validator, .reading = reading, .outcome = outcome};
    struct fc_validate_inputs inputs = {
        .ctx = &check, .each = validate_document, .on_unreadable = add_unreadable};
    /* A unit with a line is a single document. A whole file is parsed first, to see what it
     * holds. */
    if (unit->line > 0) {
        fc_validate_record_error(outcome, validate_document(&check, unit));
        return;
    }
    const enum fc_err err = fc_validate_data_add(&data, reading, unit);
    /* A parse error matters only for a catalogue. A file of documents is split and read again, and
     * each document then reports its own errors. */
    if (err != FC_E_NOMEM && !is_for_import(&data, unit))
        fc_validate_record_error(outcome, fc_validate_inputs_split(&inputs, unit));
    else if (fc_validate_data_check(&data, err, outcome))
        fc_validate_with_rules(validator, &data, outcome);
    fc_validate_data_finish(&data);
}
