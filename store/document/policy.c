#include <stdio.h>
#include <string.h>

#include "store/document/priv.h"

/* Policies in ODRL 2.2 (w3.org/TR/odrl-model), as Gaia-X and the Dataspace Protocol have them. */

enum { RULES_MAX = 16, OPERAND_BYTES = 160, RULE_BYTES = 400 };

struct reading {
    void (*each)(void *ctx, const char *text);
    void *ctx;
};

/* The local name in "odrl:use", {"@id": "..."} or {"@value": "..."}, also for "...iso:code:3166:EU"
 * or "_:EU"; dates and plain strings are unchanged. */
static const char *name_of(const struct fc_tree *value)
{
    const char *text = fc_tree_text(value);
    if (fc_tree_is_object(value)) {
        const struct fc_tree *inner = fc_tree_get(value, "@value");
        inner = inner ? inner : fc_tree_get(value, "value");
        text = inner ? fc_tree_text(inner) : fc_tree_id(value);
    }
    if (!text || (!fc_iri_ok(text) && strncmp(text, "_:", 2) != 0))
        return text;
    text = fc_iri_local(text);
    const char *colon = strrchr(text, ':');
    return colon ? colon + 1 : text;
}

static void write_operand(const struct fc_tree *value, char out[OPERAND_BYTES])
{
    size_t len = 0;
    out[0] = '\0';
    for (size_t i = 0; i < fc_tree_count(value) && i < RULES_MAX; i++) {
        char scalar[FC_TREE_SCALAR_BYTES];
        const struct fc_tree *item = fc_tree_at(value, i);
        const char *text = fc_tree_scalar(item, scalar) ? scalar : name_of(item);
        if (!text || len + strlen(text) + 2 > OPERAND_BYTES)
            continue;
        len += (size_t)snprintf(out + len, OPERAND_BYTES - len, "%s%s", len ? "," : "", text);
    }
}

/* "permission use spatial eq EU" for each constraint. False: there is none. */
static bool tell_constraints(const struct reading *reading, const char *kind, const char *action,
                             const struct fc_tree *list)
{
    bool any = false;
    for (size_t i = 0; i < fc_tree_count(list) && i < RULES_MAX; i++) {
        const struct fc_tree *one = fc_tree_at(list, i);
        const char *left = name_of(fc_tree_get(one, "leftOperand"));
        const char *operator= name_of(fc_tree_get(one, "operator"));
        char right[OPERAND_BYTES], text[RULE_BYTES];
        write_operand(fc_tree_get(one, "rightOperand"), right);
        if (!left || right[0] == '\0')
            continue;
        snprintf(text, sizeof text, "%s %s %s %s %s", kind, action, left, operator? operator: "eq",
                 right);
        reading->each(reading->ctx, text);
        any = true;
    }
    return any;
}

static void tell_rules(const struct reading *reading, const char *kind, const struct fc_tree *rules)
{
    for (size_t i = 0; i < fc_tree_count(rules) && i < RULES_MAX; i++) {
        const struct fc_tree *rule = fc_tree_at(rules, i);
        const struct fc_tree *done = fc_tree_at(fc_tree_get(rule, "action"), 0);
        const char *action = name_of(done);
        char text[RULE_BYTES];
        if (!action || strlen(action) > OPERAND_BYTES)
            continue;
        bool told = tell_constraints(reading, kind, action, fc_tree_get(rule, "constraint"));
        told = tell_constraints(reading, kind, action, fc_tree_get(done, "refinement")) || told;
        snprintf(text, sizeof text, "%s %s", kind, action);
        if (!told)
            reading->each(reading->ctx, text);
        tell_rules(reading, "obligation", fc_tree_get(rule, "duty"));
    }
}

void fc_doc_policies(const struct fc_tree *node, void (*each)(void *ctx, const char *text),
                     void *ctx)
{
    static const char *const names[] = {"hasPolicy", "servicePolicy", "policy"};
    static const char *const kinds[] = {"permission", "prohibition", "obligation"};
    const struct reading reading = {each, ctx};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const struct fc_tree *policies = fc_tree_get(node, names[i]);
        for (size_t k = 0; k < fc_tree_count(policies) && k < RULES_MAX; k++)
            for (size_t n = 0; n < sizeof kinds / sizeof kinds[0]; n++)
                tell_rules(&reading, kinds[n], fc_tree_get(fc_tree_at(policies, k), kinds[n]));
    }
}
