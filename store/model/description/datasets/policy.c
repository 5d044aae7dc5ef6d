/* Reads an offer's terms and conditions, and its usage policies in ODRL 2.2 (w3.org/TR/odrl-model).
 *
 * A policy is a list of rules. A rule permits, prohibits or demands an action, under constraints. A
 * constraint is a comparison (left operand, operator, right operand), or a group of constraints
 * joined by "and", "or" or "xone" (exactly one). Each rule is also written as short texts:
 * "prohibition sell", "permission use spatial isPartOf EU". */
#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

enum { NESTED_LEVELS_MAX = 4 }; /* of duties within duties, and of logical constraints */

/* Returns a blank node's label if it is meaningful, else NULL. The Dataspace Protocol's examples
 * write the operand "EU" as "_:EU". Generated labels have digits. */
static const char *blank_name(const struct fc_desc_object *object)
{
    const char *label = nullptr;
    if (object->node && !object->node->source->properties)
        label = object->node->source->label;
    else if (object->text && strncmp(object->text, "_:", 2) == 0)
        label = object->text + 2;
    return label && label[0] && !strpbrk(label, "0123456789") ? label : nullptr;
}

static const char *text_of(struct fc_describer *describer, struct fc_desc_object *object)
{
    const char *label = blank_name(object);
    return label ? label : fc_desc_scalar(describer, object);
}

/* The local name of an action, operator or left operand, such as "odrl:use". Other texts are
 * unchanged. */
static const char *name_of(struct fc_describer *describer, struct fc_desc_object *object)
{
    const char *text = text_of(describer, object);
    if (!text || !fc_iri_ok(text))
        return text;
    text = fc_iri_local(text);
    const char *colon = strrchr(text, ':');
    return colon ? colon + 1 : text;
}

/* The value of a right operand. A colon is part of it, as in "DataExchangeGovernance:1.0". Only two
 * kinds of IRI are shortened: "urn:iso:std:iso:3166:EU" to its country code, and a web address to
 * its last segment, if that is a name rather than a number or a version. */
static const char *value_of(struct fc_describer *describer, struct fc_desc_object *object)
{
    static const char iso_3166[] = ":3166:";
    const char *text = text_of(describer, object);
    if (!text || !fc_iri_ok(text))
        return text;
    const char *country = strstr(text, iso_3166);
    if (country && fc_ascii_letter(country[strlen(iso_3166)]))
        return country + strlen(iso_3166);
    const char *last = fc_iri_local(text);
    const bool is_version = last[0] == 'v' && fc_ascii_digit(last[1]);
    return fc_desc_is_web_url(text) && fc_ascii_letter(last[0]) && !is_version ? last : text;
}

static const char *first_name(struct fc_describer *describer, const struct fc_desc_node *node,
                              enum fc_property property)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, property);
    return objects.count > 0 ? name_of(describer, objects.items) : nullptr;
}

/* -- constraints ------------------------------------------------------------------------------- */

static struct fc_desc_strings right_operand(struct fc_describer *describer,
                                            const struct fc_desc_node *constraint)
{
    struct fc_desc_objects objects =
        fc_desc_objects_of(describer, constraint, FC_PROP_RIGHT_OPERAND);
    struct fc_desc_list names = {};
    for (uint32_t i = 0; i < objects.count; i++)
        fc_desc_add_string(describer, &names, value_of(describer, &objects.items[i]));
    return fc_desc_dedup_strings(describer, &names);
}

/* Adds a constraint to a group with the given logic, flattening it where that keeps the meaning: "a
 * and (b and c)" becomes "a and b and c". */
static void add_operand(struct fc_describer *describer, struct fc_desc_list *operands,
                        enum fc_constraint_logic logic, const struct fc_desc_constraint *constraint)
{
    const bool is_group = constraint->logic != FC_CONSTRAINT_SIMPLE;
    const bool is_associative = constraint->logic == logic && logic != FC_CONSTRAINT_XONE;
    if (is_group && (constraint->count <= 1 || is_associative))
        for (uint32_t i = 0; i < constraint->count; i++)
            fc_desc_append(describer, operands, &constraint->operands[i], sizeof *constraint);
    else
        fc_desc_append(describer, operands, constraint, sizeof *constraint);
}

static struct fc_desc_constraint read_constraint(struct fc_describer *describer,
                                                 const struct fc_desc_node *node, unsigned levels);

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static struct fc_desc_constraint read_group(struct fc_describer *describer,
                                            struct fc_desc_objects members,
                                            enum fc_constraint_logic logic, unsigned levels)
{
    struct fc_desc_list operands = {};
    for (uint32_t i = 0; i < members.count && describer->budget > 0; i++) {
        const struct fc_desc_constraint constraint =
            read_constraint(describer, fc_desc_node_of(describer, &members.items[i]), levels);
        add_operand(describer, &operands, logic, &constraint);
    }
    return (struct fc_desc_constraint){
        .logic = logic, .operands = operands.items, .count = operands.count};
}

/* Adds the constraints that a rule, an action or a logical constraint has. All of them must hold.
 */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void add_constraints(struct fc_describer *describer, struct fc_desc_list *operands,
                            const struct fc_desc_node *node, unsigned levels)
{
    static const struct {
        enum fc_property property;
        enum fc_constraint_logic logic;
    } groups[] = {{FC_PROP_CONSTRAINT, FC_CONSTRAINT_AND},
                  {FC_PROP_ANY_OF, FC_CONSTRAINT_OR},
                  {FC_PROP_ONE_OF, FC_CONSTRAINT_XONE}};
    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++) {
        const struct fc_desc_constraint group =
            read_group(describer, fc_desc_objects_of(describer, node, groups[i].property),
                       groups[i].logic, levels);
        add_operand(describer, operands, FC_CONSTRAINT_AND, &group);
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static struct fc_desc_constraint read_constraint(struct fc_describer *describer,
                                                 const struct fc_desc_node *node, unsigned levels)
{
    struct fc_desc_list operands = {};
    const char *left = first_name(describer, node, FC_PROP_LEFT_OPERAND);
    if (left) {
        const char *relation = first_name(describer, node, FC_PROP_OPERATOR);
        return (struct fc_desc_constraint){.left = left,
                                           .relation = relation ? relation : "eq",
                                           .right = right_operand(describer, node)};
    }
    if (levels == 0) /* a rule must not look unconditional because it is nested too deep */
        return (struct fc_desc_constraint){.left = "?", .relation = "eq"};
    add_constraints(describer, &operands, node, levels - 1);
    return (struct fc_desc_constraint){
        .logic = FC_CONSTRAINT_AND, .operands = operands.items, .count = operands.count};
}

/* "purpose eq research", or "purpose eq research or (a eq b and c eq d)". */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels of reading */
static const char *constraint_text(struct fc_describer *describer,
                                   const struct fc_desc_constraint *constraint, bool nested)
{
    static const char *const separators[] = {[FC_CONSTRAINT_AND] = " and ",
                                             [FC_CONSTRAINT_OR] = " or ",
                                             [FC_CONSTRAINT_XONE] = " xone "};
    if (constraint->logic == FC_CONSTRAINT_SIMPLE) {
        /* A rule must not look unconditional because its operand cannot be named. */
        const char *right = fc_desc_join(describer, constraint->right, ",");
        const char *const words[] = {constraint->left, constraint->relation, right ? right : "?"};
        return fc_desc_join(describer, (struct fc_desc_strings){words, 3}, " ");
    }
    struct fc_desc_list parts = {};
    for (uint32_t i = 0; i < constraint->count; i++)
        fc_desc_add_string(describer, &parts,
                           constraint_text(describer, &constraint->operands[i], true));
    const char *text = fc_desc_join(describer, (struct fc_desc_strings){parts.items, parts.count},
                                    separators[constraint->logic]);
    return text && nested ? fc_desc_printf(describer, "(%s)", text) : text;
}

/* -- rules ------------------------------------------------------------------------------------- */

/* Returns "KIND ACTION CONSTRAINT" for each top-level constraint, or just "KIND ACTION" if the rule
 * has none. */
static struct fc_desc_strings rule_texts(struct fc_describer *describer,
                                         const struct fc_desc_rule *rule)
{
    struct fc_desc_list texts = {};
    const char *words[] = {rule->kind, rule->action, nullptr};
    if (rule->constraint.count == 0)
        fc_desc_add_string(describer, &texts,
                           fc_desc_join(describer, (struct fc_desc_strings){words, 2}, " "));
    for (uint32_t i = 0; i < rule->constraint.count; i++) {
        words[2] = constraint_text(describer, &rule->constraint.operands[i], false);
        if (words[2])
            fc_desc_add_string(describer, &texts,
                               fc_desc_join(describer, (struct fc_desc_strings){words, 3}, " "));
    }
    return fc_desc_dedup_strings(describer, &texts);
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void add_rules(struct fc_describer *describer, struct fc_desc_list *list, const char *kind,
                      struct fc_desc_objects rules, unsigned levels)
{
    for (uint32_t i = 0; i < rules.count; i++) {
        const struct fc_desc_node *node = rules.items[i].node;
        struct fc_desc_objects actions = fc_desc_objects_of(describer, node, FC_PROP_ACTION);
        /* A rule with several actions becomes one rule for each, with the constraints of both the
         * rule and that action. */
        for (uint32_t k = 0; k < actions.count && describer->budget > 0; k++) {
            struct fc_desc_rule rule = {.kind = kind,
                                        .action = name_of(describer, &actions.items[k])};
            struct fc_desc_list operands = {};
            if (!rule.action)
                continue;
            add_constraints(describer, &operands, node, NESTED_LEVELS_MAX);
            add_constraints(describer, &operands, actions.items[k].node, NESTED_LEVELS_MAX);
            rule.constraint = (struct fc_desc_constraint){
                .logic = FC_CONSTRAINT_AND, .operands = operands.items, .count = operands.count};
            rule.texts = rule_texts(describer, &rule);
            fc_desc_append(describer, list, &rule, sizeof rule);
        }
        /* A rule may have duties attached, which are listed as obligations of their own. */
        if (levels > 0)
            add_rules(describer, list, "obligation",
                      fc_desc_objects_of(describer, node, FC_PROP_OBLIGATION), levels - 1);
    }
}

/* Reads the rules of a policy node. The result is cached in the node, which many distributions may
 * share. */
static struct fc_desc_policy policy_of(struct fc_describer *describer, struct fc_desc_node *node)
{
    struct fc_desc_list rules = {};
    if (node->cached_policy)
        return *node->cached_policy;
    add_rules(describer, &rules, "permission",
              fc_desc_objects_of(describer, node, FC_PROP_PERMISSION), NESTED_LEVELS_MAX);
    add_rules(describer, &rules, "prohibition",
              fc_desc_objects_of(describer, node, FC_PROP_PROHIBITION), NESTED_LEVELS_MAX);
    add_rules(describer, &rules, "obligation",
              fc_desc_objects_of(describer, node, FC_PROP_OBLIGATION), NESTED_LEVELS_MAX);
    const struct fc_desc_policy policy = {.rules = rules.items, .count = rules.count};
    struct fc_desc_policy *cached = fc_desc_alloc(describer, sizeof *cached);
    if (cached) {
        *cached = policy;
        node->cached_policy = cached;
    }
    return policy;
}

/* Reads a policy that is written as JSON within a string, as the Gaia-X and Simpl dataspaces do.
 * The string is parsed as a document of its own, with a second describer. The work is charged to
 * the outer describer's budget, which limits the effort spent on one entry. */
static struct fc_desc_policy policy_in_text(struct fc_describer *describer, const char *text)
{
    struct fc_statements statements;
    struct fc_describer inner = {.arena = describer->arena, .statements = &statements};
    struct fc_desc_list rules = {};
    if (!text || (text[0] != '{' && text[0] != '['))
        return (struct fc_desc_policy){};

    describer->budget -= (int64_t)strlen(text) / 4; /* parsing a text costs more than reading it */
    enum fc_err err = fc_statements_read(fc_span_str(text), &(struct fc_statements_options){},
                                         describer->arena, &statements, nullptr);
    if (err == FC_OK) {
        fc_desc_map_nodes(&inner);
        inner.budget = inner.budget < describer->budget ? inner.budget : describer->budget;
    }

    int64_t initial_budget = inner.budget;
    for (uint32_t i = 0; err == FC_OK && !inner.failed && i < statements.subject_count; i++) {
        const struct fc_desc_policy part =
            policy_of(&inner, &inner.nodes[statements.subjects[i].node->number]);
        for (uint32_t k = 0; k < part.count && fc_desc_spend_budget(&inner); k++)
            fc_desc_append(describer, &rules, &part.rules[k], sizeof *part.rules);
    }
    describer->budget -= initial_budget - inner.budget;
    describer->failed = describer->failed || inner.failed || err == FC_E_NOMEM;
    return (struct fc_desc_policy){.rules = rules.items, .count = rules.count};
}

/* Whether the policy is an odrl:Offer: it has that type, or has no type and its asset uses
 * "hasPolicy". A buyer chooses one of an asset's ODRL offers, whereas Gaia-X and Simpl list
 * policies that all apply. */
static bool is_odrl_offer(const struct fc_desc_node *asset, const struct fc_desc_node *policy)
{
    if (!policy)
        return false;
    return fc_stmt_has_type_named(policy->source, "Offer") ||
           (policy->source->type_count == 0 && fc_stmt_values_named(asset->source, "hasPolicy"));
}

struct fc_desc_policies fc_desc_read_policies(struct fc_describer *describer,
                                              const struct fc_desc_node *node)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, FC_PROP_POLICY);
    struct fc_desc_list list = {};
    uint32_t offer_count = 0;
    for (uint32_t i = 0; i < objects.count && describer->budget > 0; i++) {
        struct fc_desc_node *inner = fc_desc_node_of(describer, &objects.items[i]);
        struct fc_desc_policy policy =
            inner ? policy_of(describer, inner) : policy_in_text(describer, objects.items[i].text);
        policy.alternative = is_odrl_offer(node, inner);
        if (policy.alternative)
            offer_count++;
        if (policy.count > 0 || policy.alternative)
            fc_desc_append(describer, &list, &policy, sizeof policy);
    }

    /* A single offer leaves no choice. */
    struct fc_desc_policy *items = list.items;
    for (uint32_t i = 0; offer_count == 1 && i < list.count; i++)
        items[i].alternative = false;
    return (struct fc_desc_policies){items, list.count};
}

struct fc_desc_strings fc_desc_conditions(struct fc_describer *describer,
                                          struct fc_desc_policies policies)
{
    struct fc_desc_list texts = {};
    for (uint32_t i = 0; i < policies.count; i++) {
        for (uint32_t k = 0; k < policies.items[i].count && describer->budget > 0; k++) {
            const struct fc_desc_strings conditions = policies.items[i].rules[k].texts;
            for (uint32_t n = 0; n < conditions.count; n++) {
                fc_desc_add_string(describer, &texts, conditions.items[n]);
                describer->budget -=
                    1 + ((int64_t)strlen(conditions.items[n]) / FC_DESC_BYTES_PER_COST);
            }
        }
    }
    return fc_desc_dedup_strings(describer, &texts);
}

/* -- terms ------------------------------------------------------------------------------------- */

/* Returns the id of the first policy that has one, or NULL. A buyer quotes it to negotiate a
 * contract. */
static const char *offer_id(struct fc_describer *describer)
{
    struct fc_desc_objects policies =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_POLICY);
    for (uint32_t i = 0; i < policies.count; i++) {
        struct fc_desc_object *policy = &policies.items[i];
        const char *id = fc_desc_first_scalar(describer, policy->node, FC_PROP_POLICY_ID);
        if (!id)
            id = fc_desc_iri(describer, policy);
        /* Connectors also make ids of three Base64 words joined by colons, which are not IRIs. So
         * any text with a colon is accepted, unless it looks like prose or JSON. */
        if (!id)
            id = fc_desc_scalar(describer, policy);
        if (id && strchr(id, ':') && !strpbrk(id, " \n{"))
            return id;
        policy->is_used = false; /* not an id, so leave it to the full-text search */
    }
    return nullptr;
}

/* Terms from before 2023 are sometimes given only by their hash, which leads a reader nowhere. */
static bool is_hash(const char *text)
{
    enum { SHA256_HEX_LEN = 64 };
    return strspn(text, "0123456789abcdefABCDEF") == SHA256_HEX_LEN && text[SHA256_HEX_LEN] == '\0';
}

/* Returns the URLs or texts of the node's terms and conditions, or else their descriptions. */
static struct fc_desc_strings terms_of(struct fc_describer *describer,
                                       const struct fc_desc_node *node)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, FC_PROP_TERMS);
    struct fc_desc_list stated = {};
    struct fc_desc_list terms = {};
    fc_desc_add_addresses(describer, &stated, node, FC_PROPS(FC_PROP_TERMS), false);
    for (uint32_t i = 0; i < stated.count; i++) {
        const char *text = ((const char **)stated.items)[i];
        if (!is_hash(text))
            fc_desc_add_string(describer, &terms, text);
    }
    for (uint32_t i = 0; stated.count == 0 && i < objects.count; i++)
        fc_desc_add_string(
            describer, &terms,
            fc_desc_first_scalar(describer, objects.items[i].node, FC_PROP_DESCRIPTION));
    return fc_desc_dedup_strings(describer, &terms);
}

void fc_describe_policy(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    about->terms =
        terms_of(describer, fc_desc_has(describer->subject, FC_PROP_TERMS) ? describer->subject
                                                                           : describer->credential);
    about->policies = fc_desc_read_policies(describer, describer->subject);
    about->conditions = fc_desc_conditions(describer, about->policies);
    about->offer_id = offer_id(describer);
}
