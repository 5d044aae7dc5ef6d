#include "node/governance/issuers_proposal.h"

#include "node/governance/governance.h"
#include "node/governance/summary/issuers_text.h"
#include "store/core/record/rule.h"

struct proposal {
    struct fc_ledger *ledger;
    struct fc_issuers before, after; /* the list in force, and the proposed one */
    struct fc_error error;           /* why `after` is not ready */
};

bool fc_proposal_is_issuers(const struct fc_takedown *takedown)
{
    struct fc_rule rule;
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_ISSUERS_SECTION));
    /* fc_rule_shown() parses the tag at the end of the reason, which makes a takedown a rule. A
     * section rule replaces one named section of the federation's settings. The name appears both
     * in the tag and, hashed, in `key`. The ledger goes by the hash. */
    return fc_rule_shown(takedown, &rule) && rule.kind == FC_RULE_SECTION &&
           fc_hash_eq(&takedown->key, &name);
}

/* Fetches the proposed list and the one in force, and returns whether the former is ready. The
 * caller finishes `proposal` in any case. */
static bool load_proposal(struct fc_cli *cli, struct fc_client *client, const struct fc_hash *hash,
                          struct proposal *proposal)
{
    struct fc_error ignored;
    *proposal = (struct proposal){
        .after.state = FC_ISSUERS_UNAVAILABLE,
        .error.text =
            "the list of issuers is not available without a node; run fedcat show on one"};
    /* fc_governance_from() loads the node's ledger. */
    if (!client || fc_governance_from(cli, client, &proposal->ledger) != FC_EXIT_OK ||
        fc_client_issuers(client, hash, &proposal->after, &proposal->error) != FC_OK)
        return false;
    if (fc_client_issuers_in_force(client, proposal->ledger, &proposal->before, &ignored) != FC_OK)
        proposal->before.state = FC_ISSUERS_UNAVAILABLE;
    return proposal->after.state == FC_ISSUERS_READY;
}

static void finish_proposal(struct proposal *proposal)
{
    fc_issuers_finish(&proposal->before);
    fc_issuers_finish(&proposal->after);
    fc_ledger_destroy(proposal->ledger);
}

/* `before` is NULL for an added issuer, and `after` for a removed one. */
typedef void change_visitor(void *ctx, const struct fc_issuer *before,
                            const struct fc_issuer *after);

/* Calls `each` for every issuer that is added, changed or removed. Returns the number of unchanged
 * issuers. */
static uint32_t each_change(const struct proposal *proposal, change_visitor *each, void *ctx)
{
    uint32_t unchanged = 0;
    for (uint32_t i = 0; i < proposal->after.count; i++) {
        const struct fc_issuer *after = &proposal->after.items[i];
        const struct fc_issuer *before = fc_issuers_find(&proposal->before, after->id);
        if (before && fc_issuer_equals(before, after))
            unchanged++;
        else
            each(ctx, before, after);
    }
    for (uint32_t i = 0; i < proposal->before.count; i++)
        if (!fc_issuers_find(&proposal->after, proposal->before.items[i].id))
            each(ctx, &proposal->before.items[i], nullptr);
    return unchanged;
}

static void each_warning(const struct proposal *proposal, fc_issuer_warn *warn, void *ctx)
{
    const enum fc_issuers_state state = proposal->before.state;
    if (state == FC_ISSUERS_UNAVAILABLE || state == FC_ISSUERS_MALFORMED)
        warn(ctx, fc_span_str("it replaces the whole list in force, which this node cannot read"));
    for (uint32_t i = 0; i < proposal->after.count; i++)
        fc_issuer_warnings(&proposal->after.items[i], proposal->ledger, warn, ctx);
}

static void print_change(void *out, const struct fc_issuer *before, const struct fc_issuer *after)
{
    static const char indent[] = "        ";
    if (after) {
        fputs(before ? "    changes " : "    adds ", out);
        fc_issuer_print(after, before, indent, out);
    } else {
        fputs("    removes ", out);
        fc_issuer_print(before, nullptr, indent, out);
    }
}

void fc_issuers_proposal_print(struct fc_cli *cli, struct fc_client *client,
                               const struct fc_hash *hash, FILE *out)
{
    struct proposal proposal;
    if (load_proposal(cli, client, hash, &proposal)) {
        fputs("    a new list of trusted issuers:\n", out);
        const uint32_t unchanged = each_change(&proposal, print_change, out);
        if (unchanged > 0)
            fprintf(out, "    keeps %u issuer%s unchanged\n", unchanged, unchanged == 1 ? "" : "s");
        if (proposal.after.count == 0)
            fputs("    the list is empty, so nothing will be attested\n", out);
        each_warning(&proposal, fc_issuer_print_warning, out);
    } else {
        fc_issuer_print_warning(out, fc_span_str(proposal.error.text));
    }
    finish_proposal(&proposal);
}

static void change_json(void *json, const struct fc_issuer *before, const struct fc_issuer *after)
{
    fc_json_object(json, nullptr);
    if (after) {
        fc_json_text(json, "change", before ? "replaced" : "added");
        fc_issuer_json(after, json);
    } else {
        fc_json_text(json, "change", "removed");
        fc_issuer_json(before, json);
    }
    if (before && after) {
        fc_json_object(json, "before");
        fc_issuer_json(before, json);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void warning_json(void *json, struct fc_span sentence)
{
    fc_json_span(json, nullptr, sentence);
}

/* Uses the same state names as the preview of a rule set. */
static const char *state_name(enum fc_issuers_state state)
{
    if (state == FC_ISSUERS_READY)
        return "ready";
    return state == FC_ISSUERS_MALFORMED ? "unusable" : "arriving";
}

void fc_issuers_proposal_json(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_hash *hash, struct fc_json *json)
{
    struct proposal proposal;
    const bool ready = load_proposal(cli, client, hash, &proposal);
    fc_json_object(json, "issuers");
    fc_json_text(json, "state", state_name(proposal.after.state));
    fc_json_text(json, "problem", ready ? nullptr : proposal.error.text);
    fc_json_array(json, "changes");
    uint32_t unchanged = 0;
    if (ready)
        unchanged = each_change(&proposal, change_json, json);
    fc_json_end(json);
    fc_json_uint(json, "unchanged", unchanged);
    fc_json_array(json, "warnings");
    if (ready)
        each_warning(&proposal, warning_json, json);
    fc_json_end(json);
    fc_json_end(json);
    finish_proposal(&proposal);
}

bool fc_issuers_proposal_may_sign(const struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *hash)
{
    struct fc_issuers issuers;
    struct fc_error error;
    if (!client) {
        fc_cli_warn(cli, "the list of issuers cannot be checked without a node");
        return true;
    }
    const bool ready = fc_client_issuers(client, hash, &issuers, &error) == FC_OK &&
                       issuers.state == FC_ISSUERS_READY;
    if (issuers.state == FC_ISSUERS_MALFORMED)
        fc_cli_warn(cli, "not signed: the list of issuers is malformed; fedcat show tells why");
    else if (!ready)
        fc_cli_warn(cli, "not signed: %s; try again later", error.text);
    fc_issuers_finish(&issuers);
    return ready;
}
