#include "store/derived/rules/validate_document.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/core/record/entry.h"
#include "store/core/record/part.h"
#include "store/derived/rules/profile.h"
#include "store/model/description/describer.h"
#include "store/model/document/isolated_reader.h"
#include "store/model/document/statements.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/rdf/jsonld/number.h"
#include "store/util/hash_map.h"
#include "store/util/text.h"

enum { DETAIL_BYTES = 512, QUOTED_BYTES = 300 };

struct fc_judge {
    struct fc_ruleset *rules;
    struct fc_isolated_reader reader;
    struct fc_shacl_validator *validators[FC_RULESET_KINDS]; /* made when first needed */
    struct fc_rdf *graph;
    struct fc_arena scratch; /* the statements of one document or part */
    struct fc_arena results;
    char detail[DETAIL_BYTES];
};

/* The judging of one entry. It goes on while the outcome is 0. */
struct hearing {
    struct fc_judge *judge;
    const struct fc_judge_input *input;
    struct fc_judgement *out;
    unsigned kind;
    struct fc_hash_map parts; /* the hashes of the keys that were read */
    struct fc_buf content;
    uint64_t bytes; /* of the parts */
};

const char *fc_judged_name(enum fc_judged outcome)
{
    static const char *const names[] = {"", "conforms", "violates", "no_rule", "unchecked"};
    return names[outcome];
}

static enum fc_err load_context(void *rules, struct fc_span url, struct fc_buf *text)
{
    return fc_ruleset_context(rules, url, text);
}

enum fc_err fc_judge_create(struct fc_ruleset *rules, struct fc_judge **out)
{
    struct fc_judge *judge = calloc(1, sizeof *judge);
    enum fc_err err = judge ? fc_rdf_create(&judge->graph) : FC_E_NOMEM;
    *out = NULL;
    if (err != FC_OK) {
        free(judge);
        return err;
    }
    judge->rules = fc_ruleset_retain(rules);
    judge->reader = (struct fc_isolated_reader){.load = load_context, .ctx = rules};
    *out = judge;
    return FC_OK;
}

void fc_judge_destroy(struct fc_judge *judge)
{
    if (!judge)
        return;
    for (unsigned kind = 0; kind < FC_RULESET_KINDS; kind++)
        fc_shacl_validator_destroy(judge->validators[kind]);
    fc_isolated_reader_finish(&judge->reader);
    fc_rdf_destroy(judge->graph);
    fc_arena_finish(&judge->scratch);
    fc_arena_finish(&judge->results);
    fc_ruleset_release(judge->rules);
    free(judge);
}

static void give_up(struct hearing *h, const char *reason, const char *before,
                    struct fc_span quoted, const char *after)
{
    (void)snprintf(h->judge->detail, sizeof h->judge->detail, "%s%.*s%s", before,
                   (int)fc_utf8_fit(quoted, QUOTED_BYTES), (const char *)quoted.data, after);
    h->out->outcome = FC_JUDGED_UNCHECKED;
    h->out->reason = reason;
    h->out->detail = h->judge->detail;
}

static void exceed_limit(struct hearing *h)
{
    give_up(h, "limit", "the entry is too large or too complex to be checked", fc_span_str(""), "");
}

static enum fc_err read_statements(struct hearing *h, struct fc_span content,
                                   struct fc_statements *statements)
{
    struct fc_judge *judge = h->judge;
    struct fc_error fault;
    char place[64] = "";
    fc_arena_clear(&judge->scratch);
    enum fc_err err =
        fc_isolated_reader_read(&judge->reader, content, &judge->scratch, statements, &fault);
    if (err == FC_OK || err == FC_E_NOMEM)
        return err;
    if (fault.line > 0)
        (void)snprintf(place, sizeof place, "line %u, column %u: ", fault.line, fault.column);
    if (err == FC_E_BOUND)
        exceed_limit(h);
    else
        give_up(h, "unreadable", place, fc_span_str(fault.text[0] ? fault.text : fc_err_text(err)),
                "");
    return FC_OK;
}

static enum fc_err find_kind(struct hearing *h, const struct fc_statements *statements)
{
    struct fc_description about = {0};
    struct fc_describer d = {
        .arena = &h->judge->scratch, .statements = statements, .about = &about};
    fc_desc_map_nodes(&d);
    if (d.failed)
        return FC_E_NOMEM;
    fc_describe_kind(&d);
    const int kind = fc_ruleset_kind_index(fc_span_str(about.kind));
    h->kind = (unsigned)(kind >= 0 ? kind : fc_ruleset_kind_index(fc_span_str("other")));
    h->out->kind = fc_ruleset_kind_name(h->kind);
    /* With an unknown context, these two may only mean that the class was not understood. */
    const bool vague =
        statements->unknown_context_count > 0 &&
        (strcmp(h->out->kind, "other") == 0 || strcmp(h->out->kind, "credential") == 0);
    const unsigned possible = vague ? FC_RULESET_EVERY_KIND : 1U << h->kind;
    if (!(fc_ruleset_kinds(h->judge->rules) & possible))
        h->out->outcome = FC_JUDGED_NO_RULE;
    return FC_OK;
}

/* Turns the statements of an entry into the data graph that shapes are applied to. */

struct converter {
    struct fc_rdf *graph;
    uint32_t document;
    uint32_t blanks;                   /* numbers in use, for the cells of lists */
    const struct fc_stmt_node **queue; /* nodes whose statements are to be added */
    uint32_t queued;
    bool *seen; /* by node number */
    enum fc_err err;
};

/* Returns FC_RDF_NONE for a malformed term, whose statement is then dropped. */
static fc_rdf_id intern(struct converter *c, struct fc_rdf_term term)
{
    fc_rdf_id id = FC_RDF_NONE;
    enum fc_err err = c->err == FC_OK ? fc_rdf_intern(c->graph, &term, &id) : c->err;
    c->err = err == FC_E_FORMAT ? FC_OK : err;
    return err == FC_OK ? id : FC_RDF_NONE;
}

static fc_rdf_id iri(struct converter *c, const char *text)
{
    return text ? intern(c, fc_rdf_iri(text)) : FC_RDF_NONE;
}

static fc_rdf_id blank(struct converter *c, uint32_t number)
{
    char label[32];
    (void)snprintf(label, sizeof label, "d%" PRIu32 "n%" PRIu32, c->document, number);
    return intern(c, fc_rdf_blank(label));
}

static void add(struct converter *c, fc_rdf_id s, fc_rdf_id p, fc_rdf_id o)
{
    if (c->err == FC_OK && s != FC_RDF_NONE && p != FC_RDF_NONE && o != FC_RDF_NONE)
        c->err = fc_rdf_add_ids(c->graph, s, p, o);
}

/* There is no base IRI, so a node with a relative id is a blank node. */
static fc_rdf_id node_term(struct converter *c, const struct fc_stmt_node *node)
{
    const fc_rdf_id id = iri(c, node->id);
    return id != FC_RDF_NONE ? id : blank(c, node->number);
}

static void enqueue(struct converter *c, const struct fc_stmt_node *node)
{
    if (!c->seen[node->number])
        c->queue[c->queued++] = node;
    c->seen[node->number] = true;
}

static fc_rdf_id literal(struct converter *c, const struct fc_stmt_value *value)
{
    char number[FC_LD_NUMBER_BYTES];
    const char *text = value->text, *datatype = value->datatype, *native = "";
    if (value->kind == FC_STMT_NUMBER) {
        native = fc_ld_number(fc_span_str(text), datatype && strcmp(datatype, FC_XSD "double") == 0,
                              number);
        text = number;
    } else if (value->kind != FC_STMT_STRING) {
        native = value->kind == FC_STMT_BOOLEAN ? FC_XSD "boolean" : FC_RDF_NS "JSON";
    }
    if (!text)
        return FC_RDF_NONE;
    struct fc_rdf_term term = {.kind = FC_RDF_LITERAL,
                               .text = fc_span_str(text),
                               .datatype = fc_span_str(native),
                               .language = fc_span_str("")};
    if (datatype && fc_rdf_iri_ok(fc_span_str(datatype)))
        term.datatype = fc_span_str(datatype);
    if (term.datatype.len == 0 && value->language &&
        fc_rdf_language_ok(fc_span_str(value->language)))
        term.language = fc_span_str(value->language);
    return intern(c, term);
}

static fc_rdf_id value_term(struct converter *c, const struct fc_stmt_value *value);

static fc_rdf_id list(struct converter *c, const struct fc_stmt_value *items)
{
    const fc_rdf_id nil = iri(c, FC_RDF_NS "nil"), head = items ? blank(c, c->blanks++) : nil;
    for (fc_rdf_id cell = head; items; items = items->next) {
        const fc_rdf_id item = value_term(c, items);
        const fc_rdf_id next = items->next ? blank(c, c->blanks++) : nil;
        add(c, cell, iri(c, FC_RDF_NS "first"), item);
        add(c, cell, iri(c, FC_RDF_NS "rest"), next);
        cell = next;
    }
    return head;
}

static fc_rdf_id value_term(struct converter *c, const struct fc_stmt_value *value)
{
    if (value->kind == FC_STMT_LIST)
        return list(c, value->items);
    if (value->kind != FC_STMT_NODE)
        return literal(c, value);
    enqueue(c, value->node);
    return node_term(c, value->node);
}

/* `type` is that of a credential: the classes of the W3C data model are not passed on. */
static bool is_credential_class(const char *type)
{
    return type &&
           fc_span_begins(fc_span_str(type), fc_span_str("https://www.w3.org/2018/credentials#"));
}

static void add_node(struct converter *c, const struct fc_stmt_node *node, fc_rdf_id type)
{
    const fc_rdf_id subject = node_term(c, node);
    for (uint32_t i = 0; i < node->type_count; i++)
        add(c, subject, type, iri(c, node->types[i].iri));
    for (const struct fc_stmt_property *p = node->properties; p; p = p->next) {
        const fc_rdf_id predicate = iri(c, p->name.iri);
        for (const struct fc_stmt_value *v = p->values; v && predicate != FC_RDF_NONE; v = v->next)
            add(c, subject, predicate, value_term(c, v));
    }
}

/* Gaia-X puts the class on the credential and leaves its subject without one. */
static void add_subjects(struct converter *c, const struct fc_statements *statements,
                         fc_rdf_id type)
{
    enum { INHERITED_TYPES = 16 };
    for (uint32_t i = 0; i < statements->subject_count; i++) {
        const struct fc_stmt_node *node = statements->subjects[i].node;
        const struct fc_stmt_node *credential = statements->subjects[i].credential;
        const uint32_t count = credential && node->type_count == 0 ? credential->type_count : 0;
        enqueue(c, node);
        for (uint32_t j = 0; j < count && j < INHERITED_TYPES; j++) {
            if (is_credential_class(credential->types[j].iri))
                continue;
            const fc_rdf_id subject = node_term(c, node);
            add(c, subject, type, iri(c, credential->types[j].iri));
        }
    }
    /* A reference to a credential does not make its issuer and proof part of the claims. */
    for (uint32_t i = 0; i < statements->credential_count; i++)
        c->seen[statements->credentials[i]->number] = true;
    if (statements->presentation)
        c->seen[statements->presentation->number] = true;
}

/* Adds a document to the graph. Of credentials it adds only the subjects and what they lead to.
 * Names that no context defines are left out, as in JSON-LD. `document` is a number that keeps the
 * blank nodes of several documents apart. FC_E_BOUND, FC_E_NOMEM. */
static enum fc_err data_graph_add(struct fc_rdf *graph, const struct fc_statements *statements,
                                  uint32_t document, struct fc_arena *arena)
{
    const size_t count = (size_t)statements->node_count + 1;
    struct converter c = {.graph = graph, .document = document, .blanks = statements->node_count};
    c.queue = (const struct fc_stmt_node **)fc_arena_take(arena, count * sizeof(void *));
    c.seen = fc_arena_take(arena, count * sizeof *c.seen);
    if (!c.queue || !c.seen)
        return FC_E_NOMEM;
    memset(c.seen, 0, count * sizeof *c.seen);
    const fc_rdf_id type = iri(&c, FC_RDF_TYPE);
    if (statements->credential_count > 0 || statements->presentation)
        add_subjects(&c, statements, type);
    else
        for (uint32_t i = 0; i < statements->node_count; i++)
            enqueue(&c, statements->nodes[i]);
    for (uint32_t i = 0; i < c.queued && c.err == FC_OK; i++)
        add_node(&c, c.queue[i], type);
    return c.err;
}

static enum fc_err add_statements(struct hearing *h, const struct fc_statements *statements)
{
    if (statements->unknown_context_count > 0) {
        give_up(h, "unknown_context", "the context ", fc_span_str(statements->unknown_contexts[0]),
                " is not in the rules: embed it in the document, or ask the governors to add it");
        return FC_OK;
    }
    enum fc_err err = data_graph_add(h->judge->graph, statements, (uint32_t)h->parts.table.count,
                                     &h->judge->scratch);
    if (err == FC_E_BOUND)
        exceed_limit(h);
    return err == FC_E_BOUND ? FC_OK : err;
}

static enum fc_err add_part(void *ctx, struct fc_span key)
{
    struct hearing *h = ctx;
    struct fc_statements statements;
    const struct fc_hash hash = fc_key_hash(key);
    if (h->out->outcome || fc_hash_map_get(&h->parts, fc_span(hash.b, sizeof hash.b)))
        return FC_OK;
    fc_buf_clear(&h->content);
    enum fc_err err = fc_hash_map_add(&h->parts, fc_span(hash.b, sizeof hash.b), "", 0);
    if (err == FC_OK)
        err = h->input->part(h->input->ctx, key, &h->content);
    if (err == FC_E_MISSING || err == FC_E_WITHHELD) {
        give_up(h, "missing_part", "the part ", key, " is not available");
        return FC_OK;
    }
    h->bytes += h->content.len;
    if (err == FC_OK && h->bytes > FC_JUDGE_PART_BYTES_MAX)
        exceed_limit(h);
    else if (err == FC_OK)
        err = read_statements(h, fc_buf_span(&h->content), &statements);
    return err == FC_OK && !h->out->outcome ? add_statements(h, &statements) : err;
}

static bool names_part(const struct hearing *h, fc_rdf_id id)
{
    const struct fc_rdf_term term = fc_rdf_term(h->judge->graph, id);
    return term.kind == FC_RDF_IRI && fc_span_eq(fc_part_whole(term.text), h->input->key);
}

/* The statements that link an entry to its parts are not the publisher's. */
static bool is_about_whole(void *ctx, const struct fc_rdf_triple *triple)
{
    return !names_part(ctx, triple->s) && !names_part(ctx, triple->o);
}

static enum fc_err build_graph(struct hearing *h)
{
    struct fc_statements statements;
    enum fc_err err = read_statements(h, h->input->content, &statements);
    if (err == FC_OK && !h->out->outcome)
        err = find_kind(h, &statements);
    if (err == FC_OK && !h->out->outcome)
        err = fc_rdf_empty(h->judge->graph);
    if (err == FC_OK && !h->out->outcome)
        err = add_statements(h, &statements);
    if (err == FC_OK && !h->out->outcome && h->input->part && h->input->key.len > 0)
        err = fc_part_named(h->input->key, h->input->content, add_part, h);
    if (err == FC_OK && !h->out->outcome && h->parts.table.count > 0)
        fc_rdf_filter(h->judge->graph, is_about_whole, h);
    return err;
}

/* Counts the results and describes the first ones, in order of severity. */
static enum fc_err take_results(struct hearing *h, const struct fc_ruleset_profile *profile,
                                const struct fc_shacl_report *report)
{
    struct fc_judge *judge = h->judge;
    struct fc_judgement *out = h->out;
    const size_t room =
        report->result_count < FC_JUDGE_RESULTS_MAX ? report->result_count : FC_JUDGE_RESULTS_MAX;
    struct fc_violation *results = fc_arena_take(&judge->results, (room + 1) * sizeof *results);
    enum fc_err err = results ? FC_OK : FC_E_NOMEM;
    out->results = results;
    for (enum fc_shacl_severity level = FC_SHACL_VIOLATION; level <= FC_SHACL_INFO; level++) {
        for (size_t i = 0; i < report->result_count && err == FC_OK; i++) {
            const struct fc_shacl_result *result = &report->results[i];
            if (result->shape->severity != level)
                continue;
            if (fc_ruleset_profile_is_external(profile, judge->graph, result)) {
                out->external++;
                continue;
            }
            *(level == FC_SHACL_VIOLATION ? &out->violations : &out->warnings) += 1;
            if (out->result_count < room)
                err = fc_violation_describe(result, judge->graph, &profile->names, &judge->results,
                                            &results[out->result_count++]);
        }
    }
    return err;
}

static enum fc_err validate(struct hearing *h)
{
    struct fc_judge *judge = h->judge;
    const struct fc_ruleset_profile *profile = fc_ruleset_profile(judge->rules, h->kind);
    struct fc_shacl_validator **validator = &judge->validators[h->kind];
    struct fc_shacl_report report;
    enum fc_err err = *validator ? FC_OK : fc_shacl_validator_create(profile->shapes, validator);
    fc_rdf_sort(judge->graph);
    if (err == FC_OK)
        err = fc_shacl_validate(*validator, judge->graph, NULL, &report);
    if (err == FC_OK)
        err = take_results(h, profile, &report);
    if (err != FC_OK)
        return err;
    if (h->out->violations > 0)
        h->out->outcome = FC_JUDGED_VIOLATES;
    else if (report.outcome == FC_SHACL_INCOMPLETE)
        exceed_limit(h);
    else
        h->out->outcome = report.focus_count > 0 ? FC_JUDGED_CONFORMS : FC_JUDGED_NO_RULE;
    return FC_OK;
}

enum fc_err fc_judge_document(struct fc_judge *judge, const struct fc_judge_input *input,
                              struct fc_judgement *out)
{
    struct hearing h = {.judge = judge, .input = input, .out = out};
    *out = (struct fc_judgement){.kind = "", .reason = "", .detail = ""};
    fc_arena_clear(&judge->results);
    enum fc_err err = build_graph(&h);
    if (err == FC_OK && !out->outcome)
        err = validate(&h);
    fc_hash_map_finish(&h.parts);
    fc_buf_finish(&h.content);
    return err;
}

static void text_or_null(struct fc_json *json, const char *key, const char *text)
{
    fc_json_text(json, key, text && text[0] ? text : NULL);
}

void fc_judgement_json(struct fc_json *json, const struct fc_judgement *judgement)
{
    fc_json_text(json, "verdict", fc_judged_name(judgement->outcome));
    text_or_null(json, "kind", judgement->kind);
    text_or_null(json, "reason", judgement->reason);
    text_or_null(json, "detail", judgement->detail);
    fc_json_uint(json, "violations", judgement->violations);
    fc_json_uint(json, "warnings", judgement->warnings);
    fc_json_uint(json, "external", judgement->external);
    fc_json_array(json, "results");
    for (uint32_t i = 0; i < judgement->result_count; i++)
        fc_violation_json(json, NULL, &judgement->results[i]);
    fc_json_end(json);
}

bool fc_judgement_fails(const struct fc_judgement *judgement)
{
    return judgement->outcome == FC_JUDGED_VIOLATES || judgement->outcome == FC_JUDGED_UNCHECKED;
}
