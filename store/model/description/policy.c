/* Terms, and policies in ODRL 2.2 (w3.org/TR/odrl-model) as short rules: "prohibition sell",
 * "permission use spatial isPartOf EU". */
#include "store/model/description/describer.h"
#include "store/model/document/text.h"

enum { NESTED_LEVELS = 4 }; /* of duties within duties, and of logical constraints */

/* The Dataspace Protocol's examples write the operand "EU" as "_:EU". Generated labels of blank
 * nodes have digits. */
static const char *blank_name(const struct fc_desc_object *object)
{
    const char *label = NULL;
    if (object->node && !object->node->source->properties)
        label = object->node->source->label;
    else if (object->text && strncmp(object->text, "_:", 2) == 0)
        label = object->text + 2;
    return label && label[0] && !strpbrk(label, "0123456789") ? label : NULL;
}

/* The local name of "odrl:use" or "urn:iso:std:iso:3166:EU". Other texts are unchanged. */
static const char *name_of(struct fc_describer *d, struct fc_desc_object *object)
{
    const char *text = blank_name(object);
    text = text ? text : fc_desc_scalar(d, object);
    if (!text || !fc_iri_ok(text))
        return text;
    text = fc_iri_local(text);
    const char *colon = strrchr(text, ':');
    return colon ? colon + 1 : text;
}

static const char *first_name(struct fc_describer *d, const struct fc_desc_node *node,
                              enum fc_property property)
{
    struct fc_desc_objects objects = fc_desc_all(d, node, property);
    return objects.count > 0 ? name_of(d, objects.items) : NULL;
}

static const char *right_operand(struct fc_describer *d, const struct fc_desc_node *constraint)
{
    struct fc_desc_objects objects = fc_desc_all(d, constraint, FC_PROP_RIGHT_OPERAND);
    struct fc_desc_list names = {0};
    for (uint32_t i = 0; i < objects.count; i++)
        fc_desc_add_string(d, &names, name_of(d, &objects.items[i]));
    return fc_desc_join(d, fc_desc_strings_of(d, &names), ",");
}

struct rule {
    const char *kind, *action;
    struct fc_desc_list *texts;
};

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void add_constraints(struct fc_describer *d, const struct rule *rule,
                            const struct fc_desc_node *node, unsigned levels)
{
    struct fc_desc_objects constraints = fc_desc_all(d, node, FC_PROP_CONSTRAINT);
    for (uint32_t i = 0; i < constraints.count && d->budget > 0; i++) {
        const struct fc_desc_node *constraint = constraints.items[i].node;
        const char *left = first_name(d, constraint, FC_PROP_LEFT_OPERAND);
        const char *relation = first_name(d, constraint, FC_PROP_OPERATOR);
        const char *right = right_operand(d, constraint);
        if (left) { /* a rule must not look unconditional because its operand cannot be named */
            const char *const words[] = {rule->kind, rule->action, left, relation ? relation : "eq",
                                         right ? right : "?"};
            fc_desc_add_string(d, rule->texts,
                               fc_desc_join(d, (struct fc_desc_strings){words, 5}, " "));
        } else if (levels > 0) {
            add_constraints(d, rule, constraint, levels - 1);
        }
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void add_rules(struct fc_describer *d, struct fc_desc_list *texts, const char *kind,
                      struct fc_desc_objects rules, unsigned levels)
{
    for (uint32_t i = 0; i < rules.count; i++) {
        const struct fc_desc_node *node = rules.items[i].node;
        struct fc_desc_objects actions = fc_desc_all(d, node, FC_PROP_ACTION);
        for (uint32_t k = 0; k < actions.count && d->budget > 0; k++) {
            struct rule rule = {kind, name_of(d, &actions.items[k]), texts};
            uint32_t before = texts->count;
            if (!rule.action)
                continue;
            add_constraints(d, &rule, node, NESTED_LEVELS);
            add_constraints(d, &rule, actions.items[k].node, NESTED_LEVELS);
            if (texts->count == before) {
                const char *const words[] = {kind, rule.action};
                fc_desc_add_string(d, texts,
                                   fc_desc_join(d, (struct fc_desc_strings){words, 2}, " "));
            }
        }
        if (levels > 0)
            add_rules(d, texts, "obligation", fc_desc_all(d, node, FC_PROP_OBLIGATION), levels - 1);
    }
}

static struct fc_desc_strings rules_of(struct fc_describer *d, struct fc_desc_node *policy)
{
    struct fc_desc_list texts = {0};
    if (policy->conditions)
        return *policy->conditions;
    add_rules(d, &texts, "permission", fc_desc_all(d, policy, FC_PROP_PERMISSION), NESTED_LEVELS);
    add_rules(d, &texts, "prohibition", fc_desc_all(d, policy, FC_PROP_PROHIBITION), NESTED_LEVELS);
    add_rules(d, &texts, "obligation", fc_desc_all(d, policy, FC_PROP_OBLIGATION), NESTED_LEVELS);
    struct fc_desc_strings *rules = fc_desc_take(d, sizeof *rules);
    if (!rules)
        return (struct fc_desc_strings){0};
    *rules = fc_desc_strings_of(d, &texts);
    policy->conditions = rules;
    return *rules;
}

/* Gaia-X and Simpl also write a policy as JSON within a string. */
static struct fc_desc_strings rules_in_text(struct fc_describer *d, const char *text)
{
    struct fc_statements statements;
    struct fc_describer inner = {.arena = d->arena, .statements = &statements};
    struct fc_desc_list texts = {0};
    if (!text || (text[0] != '{' && text[0] != '['))
        return (struct fc_desc_strings){0};
    d->budget -= (int64_t)strlen(text) / 4;
    enum fc_err err = fc_statements_read(fc_span_str(text), &(struct fc_statements_options){0},
                                         d->arena, &statements, NULL);
    if (err == FC_OK) {
        fc_desc_map_nodes(&inner);
        inner.budget = inner.budget < d->budget ? inner.budget : d->budget;
    }
    int64_t budget = inner.budget;
    for (uint32_t i = 0; err == FC_OK && !inner.failed && i < statements.subject_count; i++) {
        struct fc_desc_strings rules =
            rules_of(&inner, &inner.nodes[statements.subjects[i].node->number]);
        for (uint32_t k = 0; k < rules.count && inner.budget-- > 0; k++)
            fc_desc_add_string(d, &texts, rules.items[k]);
    }
    d->budget -= budget - inner.budget;
    d->failed = d->failed || inner.failed || err == FC_E_NOMEM;
    return fc_desc_strings_of(d, &texts);
}

struct fc_desc_strings fc_desc_conditions(struct fc_describer *d, const struct fc_desc_node *node)
{
    struct fc_desc_objects policies = fc_desc_all(d, node, FC_PROP_POLICY);
    struct fc_desc_list texts = {0};
    for (uint32_t i = 0; i < policies.count && d->budget > 0; i++) {
        struct fc_desc_node *policy = fc_desc_node_of(d, &policies.items[i]);
        struct fc_desc_strings rules =
            policy ? rules_of(d, policy) : rules_in_text(d, policies.items[i].text);
        if (policies.count == 1)
            return rules;
        for (uint32_t k = 0; k < rules.count; k++) {
            fc_desc_add_string(d, &texts, rules.items[k]);
            d->budget -= 1 + ((int64_t)strlen(rules.items[k]) / 32);
        }
    }
    return fc_desc_strings_of(d, &texts);
}

static const char *offer_id(struct fc_describer *d)
{
    struct fc_desc_objects policies = fc_desc_all(d, d->main, FC_PROP_POLICY);
    for (uint32_t i = 0; i < policies.count; i++) {
        struct fc_desc_object *policy = &policies.items[i];
        const char *id = fc_desc_first(d, policy->node, FC_PROP_POLICY_ID);
        id = id ? id : fc_desc_iri(d, policy);
        /* Connectors also make ids of three Base64 words, which are not IRIs. */
        id = id ? id : fc_desc_scalar(d, policy);
        if (id && strchr(id, ':') && !strpbrk(id, " \n{"))
            return id;
        policy->taken = false;
    }
    return NULL;
}

/* Terms from before 2023 are sometimes given only by their hash, which leads a reader nowhere. */
static bool is_hash(const char *text)
{
    return strspn(text, "0123456789abcdefABCDEF") == 64 && text[64] == '\0';
}

static struct fc_desc_strings terms_of(struct fc_describer *d, const struct fc_desc_node *node)
{
    struct fc_desc_objects objects = fc_desc_all(d, node, FC_PROP_TERMS);
    struct fc_desc_list stated = {0};
    struct fc_desc_list terms = {0};
    fc_desc_add_addresses(d, &stated, node, FC_PROPS(FC_PROP_TERMS), false);
    for (uint32_t i = 0; i < stated.count; i++) {
        const char *text = ((const char **)stated.items)[i];
        fc_desc_add_string(d, &terms, is_hash(text) ? NULL : text);
    }
    for (uint32_t i = 0; stated.count == 0 && i < objects.count; i++)
        fc_desc_add_string(d, &terms, fc_desc_first(d, objects.items[i].node, FC_PROP_DESCRIPTION));
    return fc_desc_strings_of(d, &terms);
}

void fc_describe_policy(struct fc_describer *d)
{
    struct fc_description *about = d->about;
    about->terms = terms_of(d, fc_desc_has(d->main, FC_PROP_TERMS) ? d->main : d->credential);
    about->conditions = fc_desc_conditions(d, d->main);
    about->offer_id = offer_id(d);
}
