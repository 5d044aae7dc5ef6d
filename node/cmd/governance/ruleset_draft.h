/* Makes a new rule set from an existing one and files on disk. */
#ifndef FC_NODE_CMD_GOVERNANCE_RULESET_DRAFT_H
#define FC_NODE_CMD_GOVERNANCE_RULESET_DRAFT_H

#include "node/control/cli/rules/rules_client.h"

/* The changes that `fedcat rules add`, `remove` or `try` asks for. */
struct fc_ruleset_edit {
    char *const *paths; /* files to add or replace, each FILE or URL=FILE */
    int path_count;
    /* Whether the files are shapes, vocabularies or contexts. If 0, a file inherits the role of the
     * one that it replaces, or else the role is detected from its content. */
    enum fc_ruleset_role role;
    /* Bit set of the entry kinds that the files apply to. If 0, a file inherits the kinds of the
     * one that it replaces, or else applies to every kind. */
    unsigned kinds;
    /* The URL by which documents refer to the file, or NULL. It is allowed only with a single
     * file. */
    const char *url;
    const char *const *removals; /* names of the files to remove */
    uint32_t removal_count;
    const char *amend; /* a file with the proposal to start from; NULL: the rule set in force */
    bool fresh;        /* start from nothing */
};

struct fc_ruleset_draft {
    struct fc_ruleset *in_force; /* NULL if there is none */
    struct fc_ruleset *rules;    /* the new rule set */
    struct fc_buf data;          /* the encoding of `rules` */
};

/* Applies the edit and compiles the result. Prints any error. Finish the draft even on failure. */
enum fc_exit fc_ruleset_draft_init(struct fc_ruleset_draft *draft, struct fc_cli *cli,
                                   struct fc_client *client, const struct fc_ruleset_edit *edit);
void fc_ruleset_draft_finish(struct fc_ruleset_draft *draft);

/* ruleset_trial.c */
/* Validates the whole catalogue against the draft. Prints the change, the verdicts by participant
 * and the most frequent violations. */
enum fc_exit fc_ruleset_try(struct fc_cli *cli, struct fc_client *client,
                            const struct fc_ruleset_draft *draft);

#endif
