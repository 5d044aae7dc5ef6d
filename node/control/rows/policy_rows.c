/* Renders ODRL usage policies as the items of a fact row, one item for each rule.
 *
 * A rule permits, prohibits or requires an action, and may have a constraint. A simple constraint
 * has a `left` operand, a `relation` and `right` operands, as in "purpose eq research". A compound
 * constraint joins others with a word such as "and" or "or". Policies that the buyer may choose
 * between are listed as numbered options. */
#include <string.h>
#include <strings.h>

#include "node/control/rows/builder.h"
#include "store/util/append.h"

static bool is_one_of(const char *text, const char *const *words)
{
    return fc_span_is_one_of(fc_span_str(text), words);
}

static const char *purposes_of(struct fc_row_builder *builder, struct fc_desc_strings codes)
{
    struct fc_buf out = {};
    for (uint32_t i = 0; i < codes.count; i++) {
        const char *name = fc_row_message(builder, "purpose", codes.items[i]);
        fc_buf_text(&out, i > 0 ? ", " : "");
        fc_buf_text(&out, name ? name : codes.items[i]);
    }
    return fc_row_take_buf(builder, &out);
}

/* Returns a constraint as a formula, such as "recipient = member". */
static const char *formula_of(struct fc_row_builder *builder,
                              const struct fc_desc_constraint *constraint)
{
    static const char *const signs[][2] = {{"eq", "="},      {"neq", "≠"},     {"lt", "<"},
                                           {"lteq", "≤"},    {"gt", ">"},      {"gteq", "≥"},
                                           {"isAnyOf", "="}, {"isNoneOf", "≠"}};
    const char *relation = constraint->relation;
    struct fc_buf out = {};
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        if (strcmp(constraint->relation, signs[i][0]) == 0)
            relation = signs[i][1];
    fc_buf_text(&out, fc_row_join(builder, constraint->left, " ", relation));
    for (uint32_t i = 0; i < constraint->right.count; i++) {
        fc_buf_text(&out, i > 0 ? ", " : " ");
        fc_buf_text(&out, constraint->right.items[i]);
    }
    fc_buf_text(&out, constraint->right.count == 0 ? " ?" : "");
    return fc_row_take_buf(builder, &out);
}

/* Returns a simple constraint as a phrase, such as "only for research", or else as a formula. The
 * phrases are used only in permissions, because they would misstate any other kind of rule. */
static const char *simple_constraint_text(struct fc_row_builder *builder,
                                          const struct fc_desc_constraint *constraint,
                                          bool is_permission)
{
    static const char *const within[] = {"eq", "isA", "isAnyOf", "isPartOf", nullptr};
    static const char *const before[] = {"lt", "lteq", nullptr};
    if (!is_permission || constraint->right.count == 0)
        return formula_of(builder, constraint);
    if (strcmp(constraint->left, "spatial") == 0 && is_one_of(constraint->relation, within))
        return fc_row_format_message(builder, "rule.spatial",
                                     fc_row_format_places(builder, constraint->right));
    if (strcmp(constraint->left, "purpose") == 0 && is_one_of(constraint->relation, within))
        return fc_row_format_message(builder, "rule.purpose",
                                     purposes_of(builder, constraint->right));
    if (strcmp(constraint->left, "dateTime") == 0 && is_one_of(constraint->relation, before))
        return fc_row_format_message(builder, "rule.until",
                                     fc_row_format_date(builder, constraint->right.items[0]));
    return formula_of(builder, constraint);
}

/* NOLINTNEXTLINE(misc-no-recursion): the description bounds the depth */
static void put_constraint(struct fc_row_builder *builder,
                           const struct fc_desc_constraint *constraint, bool is_permission,
                           bool nested, struct fc_buf *out)
{
    if (constraint->logic == FC_CONSTRAINT_SIMPLE) {
        fc_buf_text(out, simple_constraint_text(builder, constraint, is_permission));
        return;
    }
    /* `nested` is set inside another list of operands, where a list needs parentheses. */
    const bool is_list = constraint->count > 1;
    fc_buf_text(out, nested && is_list ? "(" : "");
    for (uint32_t i = 0; i < constraint->count; i++) {
        if (i > 0) {
            fc_buf_text(out, " ");
            fc_buf_text(
                out, fc_row_message(builder, "rule", fc_constraint_logic_name(constraint->logic)));
            fc_buf_text(out, " ");
        }
        put_constraint(builder, &constraint->operands[i], is_permission, nested || is_list, out);
    }
    fc_buf_text(out, nested && is_list ? ")" : "");
}

/* Returns the text of a rule, or NULL for an unconstrained permission to "use", which every offer
 * gives. */
static const char *rule_text(struct fc_row_builder *builder, const struct fc_desc_rule *rule)
{
    const bool is_permission = strcmp(rule->kind, "permission") == 0;
    /* Common actions have their own message, such as "rule.prohibition.sell". Others are inserted
     * into a generic one, such as "rule.prohibition_other". */
    const char *kind = fc_row_join(builder, "rule", ".", rule->kind);
    const char *action = fc_row_message(builder, kind, rule->action);
    if (!action && !(is_permission && strcasecmp(rule->action, "use") == 0))
        action =
            fc_row_format_message(builder, fc_row_join(builder, kind, "_", "other"), rule->action);
    if (rule->constraint.count == 0)
        return action;
    struct fc_buf out = {};
    put_constraint(builder, &rule->constraint, is_permission, false, &out);
    const char *constraint = fc_row_take_buf(builder, &out);
    return action ? fc_row_join(builder, fc_row_join(builder, action, " (", constraint), "", ")")
                  : constraint;
}

static void add_rules(struct fc_row_builder *builder, const struct fc_desc_policy *policy)
{
    bool has_text = false;
    for (uint32_t i = 0; i < policy->count; i++) {
        const char *text = rule_text(builder, &policy->rules[i]);
        if (text)
            has_text = true;
        fc_row_add(builder, (struct fc_row_item){.text = text, .codes = policy->rules[i].texts});
    }
    if (policy->alternative && !has_text)
        fc_row_add_text(builder, fc_word(builder->reader->words, "rule.none"));
}

void fc_row_policies(struct fc_row_builder *builder, struct fc_desc_policies policies)
{
    unsigned options = 0;
    /* The policies that always apply come first, then the numbered alternatives. */
    for (uint32_t i = 0; i < policies.count; i++)
        if (!policies.items[i].alternative)
            add_rules(builder, &policies.items[i]);
    for (uint32_t i = 0; i < policies.count; i++) {
        char number[16];
        if (!policies.items[i].alternative)
            continue;
        (void)snprintf(number, sizeof number, "%u", ++options);
        fc_row_add(builder, (struct fc_row_item){
                                .text = fc_row_format_message(builder, "rule.option", number),
                                .is_heading = true});
        add_rules(builder, &policies.items[i]);
    }
}
