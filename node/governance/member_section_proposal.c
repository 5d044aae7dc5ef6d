#include "node/governance/member_section_proposal.h"

#include "node/governance/governance.h"

bool fc_member_section_proposal_print(const struct fc_member_section_proposal *proposal, FILE *out)
{
    struct fc_member_section before = {.kind = proposal->kind}, after = {.kind = proposal->kind};
    struct fc_ledger *ledger = nullptr;
    const bool is_readable =
        fc_member_section_fetch(&after, proposal->client, proposal->manifest) &&
        fc_governance_from(proposal->cli, proposal->client, &ledger) == FC_EXIT_OK;
    if (is_readable) {
        (void)fprintf(out, "    a new list of %s:\n", fc_member_section_name(proposal->kind));
        if (!fc_member_section_fetch_in_force(&before, proposal->client, ledger))
            (void)fputs("    WARNING: it replaces the whole list in force, which this node cannot "
                        "read\n",
                        out);
        if (fc_member_section_compare(&before, &after, ledger, out) == 0)
            (void)fputs("    it is the same as the one in force\n", out);
    } else {
        (void)fprintf(out, "    WARNING: %s\n", after.problem.text);
    }
    fc_member_section_finish(&before);
    fc_member_section_finish(&after);
    fc_ledger_destroy(ledger);
    return is_readable;
}

bool fc_member_section_proposal_may_sign(const struct fc_member_section_proposal *proposal)
{
    struct fc_member_section section = {.kind = proposal->kind};
    if (!proposal->client) {
        fc_cli_warn(proposal->cli, "the list of %s cannot be checked without a node",
                    fc_member_section_name(proposal->kind));
        return true;
    }
    const bool is_readable =
        fc_member_section_fetch(&section, proposal->client, proposal->manifest);
    if (!is_readable)
        fc_cli_warn(proposal->cli, "not signed: %s", section.problem.text);
    fc_member_section_finish(&section);
    return is_readable;
}
