#include "node/formats/dsp/policy.h"

#include <string.h>

#include "node/formats/dsp/compaction.h"
#include "node/formats/dsp/vocabulary.h"
#include "store/model/document/text.h"
#include "store/rdf/write/write.h"

struct writing {
    struct fc_dsp_scratch *scratch;
    const struct fc_dsp_own *own;
    bool shared; /* the policy may be that of other datasets as well */
    struct fc_json *json;
    const char *fault; /* a sentence; the first counts */
};

static void refuse(struct writing *w, const char *fault)
{
    w->fault = w->fault ? w->fault : fault;
}

/* With a word of the document's in it. */
static void refuse_word(struct writing *w, const char *before, const char *word, const char *after)
{
    if (!w->fault)
        w->fault = FC_DSP_SAY(w->scratch, before, word, after);
}

/* A property of ODRL's by its word; any other is none. */
static const char *word_of(const struct fc_dsp_property *property)
{
    return property->name && strncmp(property->name, FC_ODRL, sizeof FC_ODRL - 1) == 0
               ? property->name + sizeof FC_ODRL - 1
               : "";
}

static const struct fc_dsp_value *values_of(const struct fc_dsp_value *node, const char *word)
{
    for (const struct fc_dsp_property *p = node->properties; p; p = p->next)
        if (strcmp(word_of(p), word) == 0)
            return p->values;
    return NULL;
}

/* -- values ------------------------------------------------------------------------------------ */

/* A term that the schema wants as a text: an action, an operand. */
static void write_term(struct writing *w, const struct fc_dsp_property *property)
{
    const struct fc_dsp_value *value = fc_dsp_only(property->values);
    const char *text = value && fc_dsp_is_reference(value) ? value->id : NULL;
    if (!text) {
        refuse_word(w, "its ", property->local, " has more than one term, or a refinement");
        return;
    }
    const char *word = fc_dsp_form_word(text);
    if (strchr(text, ':') && !fc_dsp_vocabulary_is_iri(text))
        refuse_word(w, "\"", text, "\" begins with a prefix that the document does not define");
    else if (word == text && fc_dsp_form_is_taken(text))
        refuse_word(w, "\"", text, "\" would be read as a different term in this protocol");
    fc_rdf_json_iri(w->json, fc_dsp_form_word(property->name), word);
}

/* Things by their identifiers: parties, profiles, what a rule is about. */
static void write_things(struct writing *w, const struct fc_dsp_property *property)
{
    const char *key = fc_dsp_form_word(property->name);
    bool many = !fc_dsp_only(property->values);
    if (many) {
        fc_json_array(w->json, key);
        key = NULL;
    }
    for (const struct fc_dsp_value *v = property->values; v; v = v->next) {
        if (fc_dsp_is_reference(v))
            fc_rdf_json_iri(w->json, key, v->id);
        else
            fc_dsp_form_object(w->json, key, v);
        if (!fc_dsp_name(v) || (strcmp(property->local, "profile") == 0 && !fc_dsp_is_reference(v)))
            refuse_word(w, "its ", property->local, " has no identifier");
    }
    if (many)
        fc_json_end(w->json);
}

/* A rule is about the dataset it stands in, and says so or not. */
static void check_target(struct writing *w, const struct fc_dsp_value *target)
{
    for (; target; target = target->next) {
        const char *id = fc_dsp_is_reference(target) ? target->id : NULL;
        bool own = false;
        for (size_t i = 0; id && i < w->own->count; i++)
            own = own || strcmp(w->own->ids[i], id) == 0;
        if (!own)
            refuse_word(w, "it targets ", id ? id : "parts", ", not just this entry");
    }
}

/* One that is no IRI states nothing. */
static void write_types(struct writing *w, const struct fc_dsp_value *node)
{
    size_t count = 0;
    for (const struct fc_dsp_value *type = node->types; type; type = type->next)
        count += type->id && fc_dsp_vocabulary_is_iri(type->id);
    if (count > 1)
        fc_json_array(w->json, "@type");
    for (const struct fc_dsp_value *type = node->types; type; type = type->next)
        if (type->id && fc_dsp_vocabulary_is_iri(type->id))
            fc_rdf_json_iri(w->json, count > 1 ? NULL : "@type", fc_dsp_form_word(type->id));
    if (count > 1)
        fc_json_end(w->json);
}

/* What stands for itself wherever the schema has no say. */
static void write_other(struct writing *w, const struct fc_dsp_property *property)
{
    if (property->values)
        fc_dsp_form_write(w->json, property->name, property->values, false);
}

/* -- constraints ------------------------------------------------------------------------------- */

static void write_constraints(struct writing *w, const struct fc_dsp_property *property,
                              const struct fc_dsp_value *list, unsigned depth);

/* Plain texts are texts there; the schema has room for a number only in an object. */
static void write_right_operand(struct writing *w, const struct fc_dsp_value *constraint,
                                const struct fc_dsp_property *property)
{
    static const char *const of_sets[] = {FC_ODRL "isAllOf", FC_ODRL "isAnyOf", FC_ODRL "isNoneOf",
                                          NULL};
    const struct fc_dsp_value *value = fc_dsp_only(property->values);
    const char *op = fc_dsp_name(values_of(constraint, "operator"));
    bool set = op && fc_dsp_is_any(op, of_sets) && property->values->kind != FC_DSP_LIST;
    if (value && !set && value->raw)
        fc_dsp_form_object(w->json, "rightOperand", value);
    else
        fc_dsp_form_write(w->json, "rightOperand", property->values, set);
}

static void write_operator(struct writing *w, const struct fc_dsp_property *property)
{
    static const char *const operators[] = {"eq",       "gt",      "gteq",    "lteq", "hasPart",
                                            "isA",      "isAllOf", "isAnyOf", "lt",   "isNoneOf",
                                            "isPartOf", "neq",     NULL};
    const struct fc_dsp_value *value = fc_dsp_only(property->values);
    const char *word = value && value->id ? fc_dsp_form_word(value->id) : "";
    if (!fc_dsp_is_any(word, operators))
        refuse_word(w, "\"", word, "\" is not an operator in this protocol");
    write_term(w, property);
}

static void write_constraint(struct writing *w, const struct fc_dsp_value *constraint,
                             unsigned depth)
{
    static const char *const logical[] = {"and", "or", "xone", NULL};
    unsigned atomic = 0, joined = 0;
    fc_json_object(w->json, NULL);
    if (constraint->id)
        fc_rdf_json_iri(w->json, "@id", constraint->id);
    write_types(w, constraint);
    for (const struct fc_dsp_property *p = constraint->properties; p && !w->fault; p = p->next) {
        const char *word = word_of(p);
        if (fc_dsp_is_any(word, logical)) {
            const struct fc_dsp_value *list = fc_dsp_only(p->values);
            bool ordered = list && list->kind == FC_DSP_LIST;
            write_constraints(w, p, ordered ? list->items : p->values, depth + 1);
            joined++;
        } else if (strcmp(word, "andSequence") == 0) {
            refuse(w, "it has an andSequence, which connectors cannot read");
        } else if (strcmp(word, "leftOperand") == 0) {
            write_term(w, p);
            atomic++;
        } else if (strcmp(word, "operator") == 0) {
            write_operator(w, p);
            atomic++;
        } else if (strcmp(word, "rightOperand") == 0 && p->values) {
            write_right_operand(w, constraint, p);
            atomic++;
        } else {
            write_other(w, p);
        }
    }
    if (!(joined == 1 && atomic == 0) && !(joined == 0 && atomic == 3)) {
        refuse(w, "it has an invalid constraint: expected leftOperand, operator and rightOperand, "
                  "or one of and, or, xone");
    }
    fc_json_end(w->json);
}

static void write_constraints(struct writing *w, const struct fc_dsp_property *property,
                              const struct fc_dsp_value *list, unsigned depth)
{
    if (fc_dsp_count(list) > FC_DSP_CONSTRAINTS_MAX || depth > FC_DSP_CONSTRAINT_DEPTH_MAX) {
        refuse(w, "it has more than 64 constraints in one place, or more than 4 levels of them");
        return;
    }
    fc_json_array(w->json, fc_dsp_form_word(property->name));
    for (; list && !w->fault; list = list->next)
        write_constraint(w, list, depth);
    fc_json_end(w->json);
}

/* -- rules ------------------------------------------------------------------------------------- */

enum rule { RULE, DUTY, CONSEQUENCE }; /* which may stand in one before it */

static void write_rules(struct writing *w, const struct fc_dsp_value *list, enum rule rule);

static void write_part(struct writing *w, const struct fc_dsp_property *property, enum rule rule)
{
    static const char *const things[] = {"assigner", "assignee", "target", NULL};
    const char *word = word_of(property);
    bool duties = strcmp(word, "duty") == 0;
    if (strcmp(word, "action") == 0) {
        write_term(w, property);
    } else if (fc_dsp_is_any(word, things)) {
        write_things(w, property);
    } else if (strcmp(word, "constraint") == 0) {
        write_constraints(w, property, property->values, 0);
    } else if (duties || strcmp(word, "remedy") == 0 || strcmp(word, "consequence") == 0) {
        if (rule == CONSEQUENCE || (duties && rule == DUTY)) {
            refuse_word(w, "one of its duties has a ", word, " of its own");
            return;
        }
        fc_json_array(w->json, fc_dsp_form_word(property->name));
        write_rules(w, property->values, rule == RULE ? DUTY : CONSEQUENCE);
        fc_json_end(w->json);
    } else {
        write_other(w, property);
    }
}

static void write_rule(struct writing *w, const struct fc_dsp_value *node, enum rule rule)
{
    if (node->kind != FC_DSP_NODE || !values_of(node, "action")) {
        refuse(w, "one of its rules has no action or is not in the document");
        return;
    }
    check_target(w, values_of(node, "target"));
    fc_json_object(w->json, NULL);
    if (node->id)
        fc_rdf_json_iri(w->json, "@id", node->id);
    write_types(w, node);
    for (const struct fc_dsp_property *p = node->properties; p && !w->fault; p = p->next)
        write_part(w, p, rule);
    fc_json_end(w->json);
}

static void write_rules(struct writing *w, const struct fc_dsp_value *list, enum rule rule)
{
    if (fc_dsp_count(list) > FC_DSP_RULES_MAX)
        refuse(w, "it has more than 64 rules of one kind");
    for (; list && !w->fault; list = list->next)
        write_rule(w, list, rule);
}

/* -- policies ---------------------------------------------------------------------------------- */

/* Obligations; a duty that stands beside the permissions is one. */
static void write_obligations(struct writing *w, const struct fc_dsp_value *policy)
{
    const struct fc_dsp_value *obligations = values_of(policy, "obligation");
    const struct fc_dsp_value *duties = values_of(policy, "duty");
    if (obligations || duties) {
        fc_json_array(w->json, "obligation");
        write_rules(w, obligations, DUTY);
        write_rules(w, duties, DUTY);
        fc_json_end(w->json);
    }
}

static void write_member(struct writing *w, const struct fc_dsp_property *property)
{
    static const char *const elsewhere[] = {"obligation", "duty", "target", NULL};
    static const char *const things[] = {"assigner", "assignee", "profile", NULL};
    const char *word = word_of(property);
    if (strcmp(word, "inheritFrom") == 0) {
        refuse(w, "it inherits from another policy");
    } else if (fc_dsp_is_any(word, things)) {
        write_things(w, property);
    } else if (strcmp(word, "permission") == 0 || strcmp(word, "prohibition") == 0) {
        fc_json_array(w->json, word);
        write_rules(w, property->values, RULE);
        fc_json_end(w->json);
    } else if (!fc_dsp_is_any(word, elsewhere)) {
        write_other(w, property);
    }
}

static bool allows_or_forbids(const struct fc_dsp_value *policy)
{
    return values_of(policy, "permission") || values_of(policy, "prohibition");
}

/* An offer that sets no rules, or duties alone, as connectors make them: it has a name of its own,
 * and nothing in it could be a rule that is written otherwise. */
static bool is_free(const struct fc_dsp_value *policy)
{
    static const char *const known[] = {"assigner", "assignee", "target", "obligation", NULL};
    bool free = policy->id && policy->types;
    for (const struct fc_dsp_property *p = policy->properties; p && free; p = p->next)
        free = !p->values || fc_dsp_is_any(word_of(p), known);
    return free;
}

/* Why it is no offer at all; NULL: it is one. */
static const char *no_offer(struct fc_dsp_scratch *scratch, const struct fc_dsp_value *policy)
{
    static const char *const types[] = {"Offer", "Set", "Policy", NULL};
    bool offer = !policy->types;
    if (policy->kind != FC_DSP_NODE)
        return "it is a string, not an ODRL policy";
    if (fc_dsp_is_reference(policy))
        return "the document contains only its IRI, not the policy itself";
    for (const struct fc_dsp_value *type = policy->types; type; type = type->next)
        offer = offer || (type->id && fc_dsp_is_any(fc_iri_local(type->id), types));
    return !offer            ? "it is not an ODRL Offer, Set or Policy"
           : policy->unknown ? policy->unknown
           : !allows_or_forbids(policy) && !is_free(policy)
               ? "it has no ODRL permission or prohibition"
               : fc_dsp_form_fault(scratch, policy);
}

/* Whether an identifier is the offer's alone: a connector gave it, or no other dataset has a
 * policy with that identifier. */
static bool is_offers_own(const struct writing *w, const struct fc_dsp_value *policy,
                          const char *id)
{
    const struct fc_dsp_own *own = w->own;
    bool kept = policy->uid;
    if (w->shared)
        return false;
    return !(own->shares && own->shares(own->ctx, id, kept)) || kept;
}

static void write_id(struct writing *w, const struct fc_dsp_value *policy, struct fc_span key)
{
    struct fc_buf made = {0};
    const char *uid = fc_dsp_name(fc_dsp_only(values_of(policy, "uid")));
    const char *id = policy->id ? policy->id : uid;
    id = id && id[0] ? id : NULL;
    if (id && is_offers_own(w, policy, id)) {
        if (!fc_dsp_form_id_ok(id)) {
            refuse_word(w, "its uid \"", id,
                        "\" begins with a prefix that the document does not define");
        }
        (policy->uid ? fc_json_text : fc_rdf_json_iri)(w->json, "@id", id);
        return;
    }
    const struct fc_hash digest = fc_dsp_digest(policy);
    struct fc_span seed = w->own->seed.len > 0 ? w->own->seed : fc_span(digest.b, sizeof digest.b);
    if (fc_dsp_offer_id(key, seed, w->own->shared ? NULL : id, &made) != FC_OK)
        w->scratch->failed = true;
    fc_buf_append(&made, "", 1);
    w->scratch->failed = w->scratch->failed || made.failed;
    fc_rdf_json_iri(w->json, "@id", made.failed ? NULL : (const char *)made.data);
    fc_buf_finish(&made);
}

static void write_policy(struct writing *w, const struct fc_dsp_value *policy, struct fc_span key)
{
    refuse(w, no_offer(w->scratch, policy));
    if (w->fault)
        return;
    check_target(w, values_of(policy, "target"));
    fc_json_object(w->json, NULL);
    write_id(w, policy, key);
    fc_json_text(w->json, "@type", "Offer");
    if (!allows_or_forbids(policy)) { /* its schema has no form for it: as connectors write it */
        fc_json_array(w->json, "permission");
        fc_json_end(w->json);
    }
    for (const struct fc_dsp_property *p = policy->properties; p && !w->fault; p = p->next)
        if (p->values)
            write_member(w, p);
    write_obligations(w, policy);
    fc_json_end(w->json);
}

static void add(struct fc_buf *list, struct fc_span item)
{
    fc_buf_append(list, list->len == 0 ? "[" : ",", 1);
    fc_buf_append(list, item.data, item.len);
}

static enum fc_err add_policy(struct fc_dsp_scratch *scratch, const struct fc_dsp_value *policy,
                              const struct fc_dsp_own *own, struct fc_span key,
                              struct fc_dsp_policies *out)
{
    struct writing w = {
        .scratch = scratch, .own = own, .shared = own->shared, .json = fc_json_create()};
    struct fc_buf made = {0};
    if (own->find && policy->kind == FC_DSP_NODE && fc_dsp_is_reference(policy)) {
        const struct fc_dsp_value *found = own->find(own->ctx, policy->id);
        policy = found ? found : policy;
        w.shared = true;
    }
    if (out->count++ == FC_DSP_POLICIES_MAX)
        refuse(&w, "the entry has more than 16 policies");
    write_policy(&w, policy, key);
    if (w.fault) {
        fc_json_destroy(w.json);
        w.json = fc_json_create();
        if (policy->id) {
            const char *id = FC_DSP_SAY(scratch, policy->id, ": ");
            w.fault = id ? fc_dsp_scratch_join(scratch, id, w.fault) : w.fault;
        }
        out->why = out->why ? out->why : w.fault;
        fc_json_text(w.json, NULL, w.fault);
    }
    enum fc_err err = fc_json_write(w.json, &made);
    if (err == FC_OK) {
        add(w.fault ? &out->left_out : &out->offers, fc_buf_span(&made));
        out->written += w.fault == NULL;
    }
    fc_buf_finish(&made);
    fc_json_destroy(w.json);
    return err == FC_OK && scratch->failed ? FC_E_NOMEM : err;
}

/* A text that says nothing, as some tools fill the field. */
static bool is_blank(const struct fc_dsp_value *value)
{
    return value->kind == FC_DSP_LITERAL && value->text &&
           value->text[strspn(value->text, " \t\r\n")] == 0;
}

enum fc_err fc_dsp_policies_write(struct fc_dsp_scratch *scratch, const struct fc_dsp_value *node,
                                  const struct fc_dsp_own *own, struct fc_span key,
                                  struct fc_dsp_policies *out)
{
    enum fc_err err = FC_OK;
    *out = (struct fc_dsp_policies){.count = 0};
    for (const struct fc_dsp_property *p = node->properties; p; p = p->next) {
        const struct fc_dsp_value *policy = fc_dsp_is_policy(p->local) ? p->values : NULL;
        for (; policy && err == FC_OK && out->count <= FC_DSP_POLICIES_MAX; policy = policy->next)
            if (!is_blank(policy))
                err = add_policy(scratch, policy, own, key, out);
    }
    struct fc_buf *lists[] = {&out->offers, &out->left_out};
    for (size_t i = 0; i < 2 && err == FC_OK; i++) {
        if (lists[i]->len > 0)
            fc_buf_append(lists[i], "]", 1);
        err = fc_buf_check(lists[i]);
    }
    return err;
}

void fc_dsp_policies_finish(struct fc_dsp_policies *policies)
{
    fc_buf_finish(&policies->offers);
    fc_buf_finish(&policies->left_out);
}

struct fc_dsp_value *fc_dsp_policy_frame(struct fc_dsp_scratch *scratch,
                                         const struct fc_statements *statements, const char *id)
{
    const struct fc_stmt_node *node = id ? fc_statements_find(statements, id) : NULL;
    const struct fc_stmt_node *ruled = NULL;
    size_t count = 0;
    node = node ? node : statements->root;
    for (uint32_t i = 0; !node && i < statements->node_count; i++) {
        const struct fc_stmt_node *one = statements->nodes[i];
        if (fc_stmt_values_named(one, "permission") || fc_stmt_values_named(one, "prohibition")) {
            ruled = one;
            count++;
        }
    }
    return fc_dsp_frame(scratch, statements, count == 1 ? ruled : node, FC_DSP_FRAME_POLICY);
}
