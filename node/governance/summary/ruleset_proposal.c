#include "node/governance/summary/ruleset_proposal.h"

#include <limits.h>

#include "node/os/terminal.h"
#include "store/core/record/rule.h"
#include "store/derived/rules/ruleset_summary.h"

struct proposal {
    enum fc_err err; /* of loading `after`; FC_E_AGAIN if it is not available here */
    struct fc_error error;
    struct fc_ruleset *before, *after; /* the rule set in force, and the proposed one */
    bool before_unknown;               /* a rule set is in force, but this node cannot load it */
};

bool fc_proposal_is_ruleset(const struct fc_takedown *takedown)
{
    struct fc_rule rule;
    const struct fc_span name = fc_span_str(FC_RULESET_SECTION);
    const struct fc_hash name_hash = fc_key_hash(name);
    /* fc_rule_shown() parses the tag at the end of the takedown's reason. FC_RULE_SECTION means
     * that the record replaces one named section of the federation's settings. The name appears
     * both in the tag and, hashed, in `key`. The ledger goes by the hash, but a match of either is
     * enough for showing a preview. */
    return fc_rule_shown(takedown, &rule) && rule.kind == FC_RULE_SECTION &&
           (fc_span_eq(rule.section, name) || fc_hash_eq(&takedown->key, &name_hash));
}

static void load_proposal(struct fc_client *client, const struct fc_hash *hash,
                          struct proposal *proposal)
{
    struct fc_error ignored;
    *proposal = (struct proposal){
        .err = FC_E_AGAIN,
        .error = {.text = "the rule set is not available without a node; run fedcat show on one"}};
    if (!client)
        return;
    proposal->err = fc_client_ruleset(client, hash, &proposal->after, &proposal->error);
    if (proposal->err != FC_OK)
        return;
    /* A NULL hash asks for the rule set in force. FC_E_MISSING means that there is none. */
    enum fc_err err = fc_client_ruleset(client, nullptr, &proposal->before, &ignored);
    proposal->before_unknown = err != FC_OK && err != FC_E_MISSING;
}

static void finish_proposal(struct proposal *proposal)
{
    fc_ruleset_release(proposal->before);
    fc_ruleset_release(proposal->after);
}

void fc_ruleset_proposal_print_change(const struct fc_ruleset *before,
                                      const struct fc_ruleset *after, FILE *out)
{
    struct fc_buf text = {};
    fc_ruleset_change_text(before, after, &text);
    for (size_t start = 0, end = 0; end < text.len; end++) {
        if (text.data[end] != '\n')
            continue;
        fputs("    ", out);
        fc_terminal_put(out, fc_span(text.data + start, end - start), INT_MAX, false);
        fputc('\n', out);
        start = end + 1;
    }
    if (text.failed)
        fputs("    out of memory: the list is incomplete\n", out);
    fc_buf_finish(&text);
}

void fc_ruleset_proposal_print(struct fc_client *client, const struct fc_hash *hash, FILE *out)
{
    struct proposal proposal;
    load_proposal(client, hash, &proposal);
    if (proposal.err == FC_OK) {
        fputs("    a new rule set for validation:\n", out);
        fc_ruleset_proposal_print_change(proposal.before, proposal.after, out);
    } else {
        fputs(proposal.err == FC_E_AGAIN ? "    " : "    WARNING: the rule set does not load: ",
              out);
        fc_terminal_put_unwrapped(out, fc_span_str(proposal.error.text));
        fputc('\n', out);
    }
    if (proposal.before_unknown)
        fputs("    it replaces the whole rule set in force, which this node cannot load\n", out);
    finish_proposal(&proposal);
}

static const char *state_name(enum fc_err err)
{
    if (err == FC_OK)
        return "ready";
    return err == FC_E_AGAIN ? "arriving" : "unusable";
}

void fc_ruleset_proposal_json(struct fc_client *client, const struct fc_hash *hash,
                              struct fc_json *json)
{
    struct proposal proposal;
    load_proposal(client, hash, &proposal);
    fc_json_object(json, "ruleset");
    fc_json_text(json, "state", state_name(proposal.err));
    fc_json_text(json, "problem", proposal.err == FC_OK ? nullptr : proposal.error.text);
    if (proposal.err == FC_OK) {
        fc_ruleset_change_json(json, proposal.before, proposal.after);
    } else {
        fc_json_array(json, "files");
        fc_json_end(json);
    }
    fc_json_end(json);
    finish_proposal(&proposal);
}

bool fc_ruleset_proposal_may_sign(const struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *hash)
{
    struct fc_ruleset *rules = nullptr;
    struct fc_error error;
    if (!client) {
        fc_cli_warn(cli, "the rule set cannot be checked without a node");
        return true;
    }
    enum fc_err err = fc_client_ruleset(client, hash, &rules, &error);
    fc_ruleset_release(rules);
    if (err != FC_OK)
        fc_cli_warn(cli, "not signed: %s",
                    err == FC_E_AGAIN ? error.text
                                      : "the rule set does not load; fedcat review shows why");
    return err == FC_OK;
}
