/* Shows a governor what a proposed list of mirrors or identities changes, and refuses one that
 * cannot be read. `client` is NULL for a governor without a node. */
#ifndef FC_NODE_GOVERNANCE_MEMBER_SECTION_PROPOSAL_H
#define FC_NODE_GOVERNANCE_MEMBER_SECTION_PROPOSAL_H

#include "node/governance/summary/member_sections.h"

struct fc_member_section_proposal {
    struct fc_cli *cli;
    struct fc_client *client;
    enum fc_member_section_kind kind;
    const struct fc_hash *manifest;
};

/* Prints how the list differs from the one in force, or why it cannot be read. Returns whether it
 * can. */
bool fc_member_section_proposal_print(const struct fc_member_section_proposal *proposal, FILE *out);

/* Whether the list can be read, and so may be signed; prints why not. Without a node it warns and
 * returns true. */
bool fc_member_section_proposal_may_sign(const struct fc_member_section_proposal *proposal);

#endif
