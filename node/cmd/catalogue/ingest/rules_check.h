/* Checks documents against the federation's rule set before they are signed. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_RULES_CHECK_H
#define FC_NODE_CMD_CATALOGUE_INGEST_RULES_CHECK_H

#include "node/control/cli/client.h"
#include "store/derived/rules/document_validator.h"
#include "store/rdf/graph/rdf.h"

struct fc_conformity {
    struct fc_cli *cli;
    bool strict;
    struct fc_document_validator *validator; /* NULL if nothing is checked */
    uint64_t seen;                           /* documents submitted so far */
    uint64_t failed;          /* documents that violate the rules or cannot be checked */
    char first_failure[1024]; /* the first of them and its first problem */
    /* With `strict`, what is wrong with the last document that failed; NUL-terminated. */
    struct fc_buf problems;
};

/* Loads the rule set in force. If it is unavailable, a strict check prints an error and fails;
 * otherwise nothing is checked. */
enum fc_exit fc_conformity_init(struct fc_conformity *check, struct fc_cli *cli,
                                struct fc_client *client, bool strict);
void fc_conformity_finish(struct fc_conformity *check);

/* Validates one document; `place` names it in messages. Sets `*refused` if the check is strict and
 * the document fails it. Unreadable documents are left for the caller to report. Returns the
 * validator's errors. */
FC_MUST_USE enum fc_err fc_conformity_check(struct fc_conformity *check, const char *place,
                                            const struct fc_judge_input *input, bool *refused);

/* Prints a brief note if some documents failed a check that is not strict. */
void fc_conformity_warn(const struct fc_conformity *check);

/* Checks a catalogue's entries before an import. With `strict`, prints the violations and returns
 * FC_EXIT_REFUSED if one does not conform. Otherwise it only warns. The graph must be sorted. */
enum fc_exit fc_import_check_conformity(struct fc_cli *cli, struct fc_client *client,
                                        const struct fc_rdf *catalogue, bool strict);

#endif
