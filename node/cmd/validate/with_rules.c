/* Validates against the federation's rules. The input is divided into the entries that `publish` or
 * `import` would make of it, and each is judged as a node would judge it. */
#include "node/cmd/validate/internal.h"

#include <inttypes.h>

#include "node/cmd/validate/data.h"
#include "node/formats/convert/schema_org.h"
#include "node/formats/dcat_import/split.h"
#include "node/formats/input/diagnostics.h"
#include "store/core/record/part.h"
#include "store/model/document/statements.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/text_encoding.h"

struct part {
    char *key;
    struct fc_buf content;
};
struct judging {
    struct fc_judge *judge;
    const struct fc_validate_reading *reading;
    struct fc_validate_outcome *outcome;
    struct fc_validate_data *data;
    bool selected;      /* the data's lines are ready for lookups */
    struct part *parts; /* of the entry that comes next */
    size_t part_count;
};

static struct fc_violation copy_violation(struct fc_validate_outcome *outcome,
                                          const struct fc_violation *from)
{
    struct fc_violation to = *from;
    const char **texts[] = {&to.code,  &to.shape,   &to.path,       &to.property, &to.label,
                            &to.limit, &to.message, &to.expected,   &to.fix,      &to.focus,
                            &to.value, &to.problem, &to.focus_class};
    const char **allowed = fc_arena_take(&outcome->arena, (to.allowed_count + 1) * sizeof *allowed);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        *texts[i] = fc_validate_keep(outcome, *texts[i]);
    for (size_t i = 0; allowed && i < to.allowed_count; i++)
        allowed[i] = fc_validate_keep(outcome, from->allowed[i]);
    to.allowed = allowed;
    fc_validate_fail(outcome, allowed ? FC_OK : FC_E_NOMEM);
    return to;
}

/* Finds the line of a violation that was found in an entry's document, not in the input's graph. */

enum { LEVELS = 4, STEPS = 10000 }; /* of the search for a blank node */

struct search {
    const struct fc_rdf *rdf;
    const struct fc_violation *violation;
    fc_rdf_id property;
    unsigned steps;
};

/* The violation's value among the node's values of the property, which are counted. */
static fc_rdf_id find_value(const struct search *s, fc_rdf_id node, uint64_t *values)
{
    size_t count;
    const struct fc_rdf_triple *of = fc_rdf_of(s->rdf, node, &count);
    fc_rdf_id found = FC_RDF_NONE;
    *values = 0;
    for (size_t i = 0; i < count; i++) {
        if (of[i].p != s->property)
            continue;
        ++*values;
        if (s->violation->value &&
            fc_span_eq(fc_rdf_term(s->rdf, of[i].o).text, fc_span_str(s->violation->value)))
            found = of[i].o;
    }
    return found;
}

static bool has_focus_class(const struct search *s, fc_rdf_id node)
{
    const char *name = s->violation->focus_class;
    const fc_rdf_id type = fc_rdf_object(s->rdf, node, FC_RDF_TYPE);
    if (!name || type == FC_RDF_NONE)
        return !name && type == FC_RDF_NONE;
    const char *colon = strrchr(name, ':');
    const struct fc_span local = fc_span_str(colon ? colon + 1 : name);
    const struct fc_span iri = fc_rdf_term(s->rdf, type).text;
    return iri.len >= local.len &&
           fc_span_eq(fc_span(iri.data + iri.len - local.len, local.len), local);
}

static bool fits(const struct search *s, fc_rdf_id node)
{
    uint64_t values;
    if (fc_rdf_kind(s->rdf, node) != FC_RDF_BLANK || !has_focus_class(s, node))
        return false;
    const bool has_value = find_value(s, node, &values) != FC_RDF_NONE;
    if (strstr(s->violation->code, "_count"))
        return values == s->violation->found;
    return has_value || !s->violation->value;
}

static fc_rdf_id find_blank(struct search *s, fc_rdf_id node, unsigned level)
{
    size_t count;
    if (fits(s, node))
        return node;
    const struct fc_rdf_triple *of = fc_rdf_of(s->rdf, node, &count);
    fc_rdf_id found = FC_RDF_NONE;
    for (size_t i = 0; i < count && found == FC_RDF_NONE && level > 0 && s->steps++ < STEPS; i++)
        found = find_blank(s, of[i].o, level - 1);
    return found;
}

/* The graph is sorted and all its lines are selected. `entry` may be FC_RDF_NONE. A blank focus
 * node is taken to be the first one below the entry that fits the violation. */
static struct fc_rdf_location validate_locate(const struct fc_validate_data *data, fc_rdf_id entry,
                                              const struct fc_violation *violation)
{
    const struct fc_rdf *rdf = data->catalogue.rdf;
    struct search s = {rdf, violation, FC_RDF_NONE, 0};
    struct fc_rdf_triple triple = {FC_RDF_NONE, FC_RDF_NONE, FC_RDF_NONE};
    uint64_t values;
    s.property = violation->path ? fc_rdf_find_iri(rdf, violation->path) : FC_RDF_NONE;
    if (violation->focus)
        triple.s = fc_rdf_find_iri(rdf, violation->focus);
    for (unsigned levels = 1;
         !violation->focus && entry != FC_RDF_NONE && triple.s == FC_RDF_NONE && levels <= LEVELS;
         levels++)
        triple.s = find_blank(&s, entry, levels);
    if (triple.s == FC_RDF_NONE)
        triple.s = entry;
    else if (strcmp(violation->code, "min_count") != 0)
        triple = (struct fc_rdf_triple){triple.s, s.property, find_value(&s, triple.s, &values)};
    return fc_rdf_lines_find(&data->lines, triple);
}

/* `iri` is the entry's, or NULL; `line` is where its document begins, or 0. */
static void add_findings(struct judging *j, const struct fc_judgement *judgement, const char *iri,
                         unsigned line)
{
    struct fc_validate_outcome *outcome = j->outcome;
    struct fc_validate_entry entry;
    struct fc_buf class_name = {0};
    const fc_rdf_id node = iri ? fc_rdf_find_iri(j->data->catalogue.rdf, iri) : FC_RDF_NONE;
    if (!j->selected)
        fc_validate_fail(outcome, fc_rdf_lines_select(&j->data->lines, NULL));
    j->selected = true;
    fc_validate_fail(outcome, fc_validate_data_entry(j->data, node, NULL, &class_name, &entry));
    entry.iri = iri;
    entry.class_name = entry.class_name ? entry.class_name : judgement->kind;
    for (uint32_t i = 0; i < judgement->result_count && outcome->err == FC_OK; i++) {
        const struct fc_violation *violation = &judgement->results[i];
        struct fc_validate_finding finding = {
            .violation = copy_violation(outcome, violation),
            .entry = entry,
            .location = validate_locate(j->data, node, violation),
            .first = i == 0,
            .nested = !iri || !violation->focus || strcmp(violation->focus, iri) != 0,
        };
        if (!finding.location.file)
            finding.location = (struct fc_rdf_location){j->data->file, line, false};
        fc_validate_add(outcome, &finding);
    }
    fc_buf_finish(&class_name);
}

static void add_notices(struct judging *j, const struct fc_judgement *judgement, const char *name)
{
    const uint32_t omitted = judgement->violations + judgement->warnings - judgement->result_count;
    if (judgement->outcome == FC_JUDGED_NO_RULE)
        fc_validate_notice(j->outcome, FC_VALIDATE_NO_TARGET,
                           "%s: no rule applies to this entry (%s), so it was not checked", name,
                           judgement->kind);
    else if (judgement->outcome == FC_JUDGED_UNCHECKED)
        fc_validate_notice(j->outcome,
                           strcmp(judgement->reason, "unreadable") == 0 ? FC_VALIDATE_UNREADABLE
                                                                        : FC_VALIDATE_INCOMPLETE,
                           "%s: not checked: %s", name, judgement->detail);
    else
        j->outcome->checked++;
    if (omitted > 0)
        fc_validate_notice(j->outcome, FC_VALIDATE_UNCHECKED,
                           "%s: %" PRIu32 " more results are not shown", name, omitted);
}

/* Documents. */

/* The IRI of what a document is about, in the arena; NULL: it has none. */
static const char *subject_of(struct fc_span document, struct fc_arena *arena)
{
    static const struct fc_statements_options options = {0};
    struct fc_statements statements;
    if (fc_statements_read(document, &options, arena, &statements, NULL) != FC_OK)
        return NULL;
    return statements.subject_count > 0 && statements.subjects[0].node->id
               ? statements.subjects[0].node->id
               : statements.key;
}

static enum fc_err judge_document(void *ctx, const struct fc_validate_unit *unit)
{
    const struct judging *outer = ctx;
    struct fc_validate_data data = {.name = NULL};
    struct judging j = {.judge = outer->judge, .outcome = outer->outcome, .data = &data};
    const struct fc_judge_input input = {.content = unit->bytes};
    struct fc_judgement judgement;
    struct fc_arena arena = {0};
    char name[1024];
    fc_validate_credentials(unit, j.outcome);
    enum fc_err err = fc_judge_document(j.judge, &input, &judgement);
    if (err != FC_OK)
        return err;
    fc_rdf_format(name, sizeof name, "%s:%u", unit->file, unit->line);
    add_notices(&j, &judgement, name);
    if (judgement.result_count == 0)
        return FC_OK;
    /* The graph only serves to find lines, so what could be read is enough. */
    err = fc_validate_data_add(&data, outer->reading, unit);
    if (err != FC_E_NOMEM)
        err = fc_rdf_join_graphs(data.catalogue.rdf);
    if (err == FC_OK) {
        fc_rdf_sort(data.catalogue.rdf);
        add_findings(&j, &judgement, subject_of(unit->bytes, &arena), unit->line);
    }
    fc_arena_finish(&arena);
    fc_validate_data_finish(&data);
    return err;
}

static enum fc_err add_unreadable(void *ctx, const char *place, const char *text)
{
    const struct judging *j = ctx;
    fc_validate_notice(j->outcome, FC_VALIDATE_UNREADABLE, "%s: %s", place, text);
    return FC_OK;
}

/* Catalogues. */

static enum fc_err find_part(void *ctx, struct fc_span key, struct fc_buf *content)
{
    const struct judging *j = ctx;
    for (size_t i = 0; i < j->part_count; i++) {
        if (fc_span_eq(fc_span_str(j->parts[i].key), key)) {
            fc_buf_put(content, fc_buf_span(&j->parts[i].content));
            return fc_buf_check(content);
        }
    }
    return FC_E_MISSING;
}

static enum fc_err keep_part(struct judging *j, const char *key, struct fc_span content)
{
    if (!fc_list_room_of(j->parts, j->part_count))
        return FC_E_NOMEM;
    struct part *part = &j->parts[j->part_count++];
    *part = (struct part){.key = strdup(key)};
    fc_buf_put(&part->content, content);
    return part->key ? fc_buf_check(&part->content) : FC_E_NOMEM;
}

static void drop_parts(struct judging *j)
{
    for (size_t i = 0; i < j->part_count; i++) {
        free(j->parts[i].key);
        fc_buf_finish(&j->parts[i].content);
    }
    free(j->parts);
    j->parts = NULL;
    j->part_count = 0;
}

static enum fc_err judge_entry(void *ctx, const char *iri, struct fc_span document)
{
    struct judging *j = ctx;
    const struct fc_judge_input input = {document, fc_span_str(iri), find_part, j};
    struct fc_judgement judgement;
    if (fc_part_is(input.key))
        return keep_part(j, iri, document);
    enum fc_err err = fc_judge_document(j->judge, &input, &judgement);
    drop_parts(j);
    if (err != FC_OK)
        return err;
    add_notices(j, &judgement, iri);
    if (judgement.result_count > 0)
        add_findings(j, &judgement, iri, 0);
    return j->outcome->err;
}

static void add_split_fault(void *ctx, const char *name, const char *text)
{
    const struct judging *j = ctx;
    fc_validate_notice(j->outcome, FC_VALIDATE_INCOMPLETE, "%s: %s: %s", j->data->name, name, text);
}

static enum fc_err close_catalogue(struct fc_validate_data *data)
{
    enum fc_err err = fc_schema_org_to_dcat(&data->catalogue);
    return err == FC_OK ? fc_catalogue_close(&data->catalogue) : err;
}

static void judge_catalogue(struct judging *j)
{
    const struct fc_catalogue *catalogue = &j->data->catalogue;
    const struct fc_dcat_split split = {.ctx = j, .each = judge_entry, .fault = add_split_fault};
    char cause[400];
    fc_validate_data_notices(j->data, j->outcome);
    if (fc_dcat_count(catalogue->rdf) == 0)
        fc_validate_notice(j->outcome, FC_VALIDATE_UNREADABLE, "%s: %s", j->data->name,
                           fc_cause_no_entries(catalogue, cause, sizeof cause));
    fc_validate_fail(j->outcome, fc_dcat_split(catalogue->rdf, &split));
    drop_parts(j);
}

void fc_validate_with_rules(struct fc_judge *judge, struct fc_validate_data *data,
                            struct fc_validate_outcome *outcome)
{
    struct judging j = {.judge = judge, .outcome = outcome, .data = data};
    fc_validate_fail(outcome, close_catalogue(data));
    if (outcome->err == FC_OK)
        judge_catalogue(&j);
}

static bool is_json(const struct fc_validate_unit *unit)
{
    struct fc_buf held = {0};
    struct fc_span text;
    const bool json =
        fc_decode(unit->bytes, &held, &text) == FC_OK && fc_rdf_guess("", text) == FC_RDF_JSON_LD;
    fc_buf_finish(&held);
    return json;
}

/* JSON can be for either command. It is for `import` if it was converted or has a catalogue. */
static bool is_for_import(const struct fc_validate_data *data, const struct fc_validate_unit *unit)
{
    const struct fc_rdf *rdf = data->catalogue.rdf;
    return !is_json(unit) || data->catalogue.converted ||
           fc_rdf_find_iri(rdf, FC_DCAT "Catalog") != FC_RDF_NONE ||
           (memmem(unit->bytes.data, unit->bytes.len, "\"@graph\"", 8) &&
            fc_rdf_find_iri(rdf, FC_DCAT "Dataset") != FC_RDF_NONE);
}

void fc_validate_unit_with_rules(struct fc_judge *judge, const struct fc_validate_reading *reading,
                                 const struct fc_validate_unit *unit,
                                 struct fc_validate_outcome *outcome)
{
    struct fc_validate_data data = {.name = NULL};
    struct judging j = {.judge = judge, .reading = reading, .outcome = outcome};
    struct fc_validate_inputs inputs = {.ctx = &j, .each = judge_document, .fault = add_unreadable};
    if (unit->line > 0) {
        fc_validate_fail(outcome, judge_document(&j, unit));
        return;
    }
    const enum fc_err err = fc_validate_data_add(&data, reading, unit);
    if (err != FC_E_NOMEM && !is_for_import(&data, unit))
        fc_validate_fail(outcome, fc_validate_inputs_split(&inputs, unit));
    else if (fc_validate_data_read(&data, err, outcome))
        fc_validate_with_rules(judge, &data, outcome);
    fc_validate_data_finish(&data);
}
