/* `fedcat rules mirror` and `fedcat rules identity`: draft and print these two sections of the
 * rules. All functions that take `cli` print their errors. */
#ifndef FC_NODE_CMD_GOVERNANCE_MEMBER_RULES_H
#define FC_NODE_CMD_GOVERNANCE_MEMBER_RULES_H

#include "node/cmd/governance/issuers.h"
#include "node/governance/summary/member_sections.h"

/* The parsed command line. `common` has the options that `rules issuer` takes too. Here,
 * `common->issuer` names the member whose mirror or identity is edited, as the user typed it. */
struct fc_member_rule_edit {
    enum fc_member_section_kind kind;
    struct fc_issuer_edit *common;
    const char *url;
    uint64_t max_age_ms;
    /* Each text may list several values, with commas. */
    const char *numbers[FC_IDENTITY_VALUES_MAX], *domains[FC_IDENTITY_VALUES_MAX],
        *dids[FC_IDENTITY_VALUES_MAX];
    uint32_t number_count, domain_count, did_count;
};

/* member_rule_options.c */
/* Completes the edit from the words after "mirror" or "identity". A usage error ends the process.
 */
void fc_member_rule_check(struct fc_member_rule_edit *edit, char *const *words, int count,
                          struct argp_state *state);

/* Appends the item that the options of `add` or `set` describe, as JSON on one line. */
enum fc_exit fc_member_rule_write_item(struct fc_cli *cli, const struct fc_member_rule_edit *edit,
                                       const struct fc_hash *member, struct fc_buf *out);

/* member_rules.c */
/* Prints the list, or applies the edit and appends the new list to `data`. Appends nothing if the
 * same list is already in force. */
enum fc_exit fc_member_rule_run(struct fc_cli *cli, struct fc_client *client,
                                const struct fc_member_rule_edit *edit, struct fc_buf *data);

#endif
