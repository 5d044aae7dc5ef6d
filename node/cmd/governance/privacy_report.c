#include "node/cmd/governance/privacy_report.h"

#include "node/control/render/record_text.h"
#include "node/os/terminal.h"
#include "node/state/access/privacy_state.h"

enum { NAME_COLUMNS = 28, RELEASE_COLUMNS = 10, NODES_NAMED = 20 };

void fc_status_privacy_print(const struct fc_home *home)
{
    struct fc_privacy_state state;
    (void)fc_privacy_state_load(home, &state);
    const char *text = fc_privacy_state_text(&state);
    if (text)
        printf("privacy     %s\n", text);
}

static const char *rule_state_name(const struct fc_privacy_state *state)
{
    if (state->rule_on)
        return "on";
    return state->awaiting_sync ? "unknown" : "off";
}

void fc_status_privacy_json(struct fc_json *json, const struct fc_home *home)
{
    struct fc_privacy_state state;
    (void)fc_privacy_state_load(home, &state);
    const bool by_rule = state.setting == FC_PRIVACY_BY_RULE;
    fc_json_object(json, "privacy");
    /* A node that follows the rule stays private until it has synced and knows the rule. */
    fc_json_bool(json, "private",
                 by_rule ? state.rule_on || state.awaiting_sync
                         : state.setting == FC_PRIVACY_ALWAYS);
    fc_json_text(json, "rule", rule_state_name(&state));
    fc_json_text(json, "setting", fc_config_privacy_words[state.setting]);
    fc_json_bool(json, "overridden", state.rule_on && state.setting == FC_PRIVACY_NEVER);
    fc_json_end(json);
}

static bool has_setting(const struct fc_node *node, enum fc_config_privacy setting)
{
    return fc_span_eq(node->privacy, fc_span_str(fc_config_privacy_words[setting]));
}

/* Whether the node has announced that it would apply the rule. */
static bool privacy_node_complies(const struct fc_node *node)
{
    return has_setting(node, FC_PRIVACY_BY_RULE) || has_setting(node, FC_PRIVACY_ALWAYS);
}

static const char *describe_compliance(const struct fc_node *node)
{
    if (privacy_node_complies(node))
        return has_setting(node, FC_PRIVACY_ALWAYS) ? "always private" : "follows the privacy rule";
    return has_setting(node, FC_PRIVACY_NEVER) ? "always public: overrides the privacy rule"
                                               : "may not know the privacy rule";
}

void fc_privacy_release_print(const struct fc_node *node, FILE *out)
{
    fc_terminal_put(out, node->release.len > 0 ? node->release : fc_span_str("unknown"),
                    RELEASE_COLUMNS, true);
    (void)fprintf(out, "  %s\n", describe_compliance(node));
}

void fc_privacy_node_print(const struct fc_ledger *ledger, const struct fc_node *node, FILE *out)
{
    const struct fc_span name = fc_record_name(ledger, &node->participant);
    (void)fprintf(out, "%.12s  ", fc_hex_of(&node->key));
    fc_terminal_put(out, name.len > 0 ? name : fc_span_str("-"), NAME_COLUMNS, true);
    (void)fputs("  ", out);
    fc_privacy_release_print(node, out);
}

void fc_privacy_warn_of_nodes(const struct fc_cli *cli, const struct fc_ledger *ledger)
{
    size_t count = 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        if (privacy_node_complies(&node))
            continue;
        if (count++ == 0)
            fc_cli_warn(cli, "despite the rule, these nodes may let anyone read the catalogue:");
        if (count <= NODES_NAMED)
            fc_privacy_node_print(ledger, &node, stderr);
    }
    if (count > NODES_NAMED)
        fc_cli_warn(cli, "and %zu more; see fedcat nodes", count - NODES_NAMED);
}
