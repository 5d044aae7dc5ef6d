/* Makes a new rule set from an existing one and files on disk. */
#ifndef FC_NODE_CMD_GOVERNANCE_RULESET_DRAFT_H
#define FC_NODE_CMD_GOVERNANCE_RULESET_DRAFT_H

#include "node/control/cli/rules_client.h"

struct fc_ruleset_edit {
    char *const *paths; /* files to add or replace, each FILE or URL=FILE */
    int path_count;
    enum fc_ruleset_role role; /* 0: detected from the content */
    unsigned kinds;            /* 0: those of the replaced file, or else every kind */
    const char *url;           /* of a single file; may be NULL */
    const char *const *removals;
    uint32_t removal_count;
    const char *amend; /* a file with the proposal to start from; NULL: the rule set in force */
    bool fresh;        /* start from nothing */
};

struct fc_ruleset_draft {
    struct fc_ruleset *in_force; /* NULL: none */
    struct fc_ruleset *rules;
    struct fc_buf data; /* the encoding of `rules` */
};

/* Prints what is wrong. Finish the draft in any case. */
enum fc_exit fc_ruleset_draft_init(struct fc_ruleset_draft *draft, struct fc_cli *cli,
                                   struct fc_client *client, const struct fc_ruleset_edit *edit);
void fc_ruleset_draft_finish(struct fc_ruleset_draft *draft);

/* ruleset_trial.c */
/* Prints the change, the verdicts by participant and the most frequent violations. */
enum fc_exit fc_ruleset_try(struct fc_cli *cli, struct fc_client *client,
                            const struct fc_ruleset_draft *draft);

#endif
