/* Usage policies in words. Alternative offers stay apart, and constraints keep their "and" and
 * "or".
 */
#include <string.h>
#include <strings.h>

#include "node/http/rows/builder.h"
#include "store/util/append.h"

static bool is_one_of(const char *text, const char *const *words)
{
    return fc_span_is_one_of(fc_span_str(text), words);
}

static const char *purposes_of(struct fc_row_builder *b, struct fc_desc_strings codes)
{
    struct fc_buf out = {0};
    for (uint32_t i = 0; i < codes.count; i++) {
        const char *name = fc_row_word(b, "purpose", codes.items[i]);
        fc_buf_text(&out, i > 0 ? ", " : "");
        fc_buf_text(&out, name ? name : codes.items[i]);
    }
    return fc_row_keep_buf(b, &out);
}

/* "recipient = member" */
static const char *formula_of(struct fc_row_builder *b, const struct fc_desc_constraint *constraint)
{
    static const char *const signs[][2] = {{"eq", "="},      {"neq", "≠"},     {"lt", "<"},
                                           {"lteq", "≤"},    {"gt", ">"},      {"gteq", "≥"},
                                           {"isAnyOf", "="}, {"isNoneOf", "≠"}};
    const char *relation = constraint->relation;
    struct fc_buf out = {0};
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        if (strcmp(constraint->relation, signs[i][0]) == 0)
            relation = signs[i][1];
    fc_buf_text(&out, fc_row_join(b, constraint->left, " ", relation));
    for (uint32_t i = 0; i < constraint->right.count; i++) {
        fc_buf_text(&out, i > 0 ? ", " : " ");
        fc_buf_text(&out, constraint->right.items[i]);
    }
    fc_buf_text(&out, constraint->right.count == 0 ? " ?" : "");
    return fc_row_keep_buf(b, &out);
}

/* Phrases such as "only for research" are true only of a permission's constraints. */
static const char *simple_text(struct fc_row_builder *b,
                               const struct fc_desc_constraint *constraint, bool permits)
{
    static const char *const within[] = {"eq", "isA", "isAnyOf", "isPartOf", NULL};
    static const char *const before[] = {"lt", "lteq", NULL};
    if (!permits || constraint->right.count == 0)
        return formula_of(b, constraint);
    if (strcmp(constraint->left, "spatial") == 0 && is_one_of(constraint->relation, within))
        return fc_row_fill(b, "rule.spatial", fc_row_places(b, constraint->right));
    if (strcmp(constraint->left, "purpose") == 0 && is_one_of(constraint->relation, within))
        return fc_row_fill(b, "rule.purpose", purposes_of(b, constraint->right));
    if (strcmp(constraint->left, "dateTime") == 0 && is_one_of(constraint->relation, before))
        return fc_row_fill(b, "rule.until", fc_row_day(b, constraint->right.items[0]));
    return formula_of(b, constraint);
}

/* NOLINTNEXTLINE(misc-no-recursion): the description bounds the depth */
static void put_constraint(struct fc_row_builder *b, const struct fc_desc_constraint *constraint,
                           bool permits, bool nested, struct fc_buf *out)
{
    if (constraint->logic == FC_CONSTRAINT_SIMPLE) {
        fc_buf_text(out, simple_text(b, constraint, permits));
        return;
    }
    const bool is_list = constraint->count > 1;
    fc_buf_text(out, nested && is_list ? "(" : "");
    for (uint32_t i = 0; i < constraint->count; i++) {
        if (i > 0) {
            fc_buf_text(out, " ");
            fc_buf_text(out, fc_row_word(b, "rule", fc_constraint_logic_name(constraint->logic)));
            fc_buf_text(out, " ");
        }
        put_constraint(b, &constraint->operands[i], permits, nested || is_list, out);
    }
    fc_buf_text(out, nested && is_list ? ")" : "");
}

/* NULL for a plain permission to use it, which every offer gives. */
static const char *rule_text(struct fc_row_builder *b, const struct fc_desc_rule *rule)
{
    const bool permits = strcmp(rule->kind, "permission") == 0;
    const char *kind = fc_row_join(b, "rule", ".", rule->kind);
    const char *action = fc_row_word(b, kind, rule->action);
    if (!action && !(permits && strcasecmp(rule->action, "use") == 0))
        action = fc_row_fill(b, fc_row_join(b, kind, "_", "other"), rule->action);
    if (rule->constraint.count == 0)
        return action;
    struct fc_buf out = {0};
    put_constraint(b, &rule->constraint, permits, false, &out);
    const char *constraint = fc_row_keep_buf(b, &out);
    return action ? fc_row_join(b, fc_row_join(b, action, " (", constraint), "", ")") : constraint;
}

static void add_rules(struct fc_row_builder *b, const struct fc_desc_policy *policy)
{
    bool said = false;
    for (uint32_t i = 0; i < policy->count; i++) {
        const char *text = rule_text(b, &policy->rules[i]);
        said |= text != NULL;
        fc_row_add(b, (struct fc_row_item){.text = text, .codes = policy->rules[i].texts});
    }
    if (policy->alternative && !said)
        fc_row_add_text(b, fc_word(b->reader->words, "rule.none"));
}

void fc_row_policies(struct fc_row_builder *b, struct fc_desc_policies policies)
{
    unsigned options = 0;
    for (uint32_t i = 0; i < policies.count; i++)
        if (!policies.items[i].alternative)
            add_rules(b, &policies.items[i]);
    for (uint32_t i = 0; i < policies.count; i++) {
        char number[16];
        if (!policies.items[i].alternative)
            continue;
        (void)snprintf(number, sizeof number, "%u", ++options);
        fc_row_add(b, (struct fc_row_item){.text = fc_row_fill(b, "rule.option", number),
                                           .is_heading = true});
        add_rules(b, &policies.items[i]);
    }
}
