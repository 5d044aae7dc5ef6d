/* Checks documents against the federation's rule set before they are signed. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_RULES_CHECK_H
#define FC_NODE_CMD_CATALOGUE_INGEST_RULES_CHECK_H

#include "node/control/cli/client.h"
#include "node/ingest/import/sheet_import.h"
#include "store/derived/rules/document_validator.h"
#include "store/rdf/graph/rdf.h"

/* The state of a check of many documents. */
struct fc_conformity {
    struct fc_cli *cli;
    bool strict; /* --strict: refuse failing documents instead of only counting them */
    struct fc_document_validator *validator; /* NULL if nothing is checked */
    uint64_t seen;                           /* documents submitted so far */
    uint64_t failed; /* documents that violate the rules or cannot be checked */
    /* The name of the first document that failed, and its first problem. */
    char first_failure[1024];
    /* With `strict`, what is wrong with the last document that failed; NUL-terminated. */
    struct fc_buf problems;
};

/* Loads the rule set in force. If it is unavailable, a strict check prints an error and fails;
 * otherwise nothing is checked. */
enum fc_exit fc_conformity_init(struct fc_conformity *check, struct fc_cli *cli,
                                struct fc_client *client, bool strict);
void fc_conformity_finish(struct fc_conformity *check);

/* Validates the document in `input`. Messages call the document `place`. Sets `*refused` if the
 * check is strict and the document fails it. A document that cannot be parsed does not count as
 * failed, because the caller reports it. Returns an error only if the validator itself fails. */
enum fc_err fc_conformity_check(struct fc_conformity *check, const char *place,
                                const struct fc_judge_input *input, bool *refused);

/* Prints a brief note if some documents failed a check that is not strict. */
void fc_conformity_warn(const struct fc_conformity *check);

/* What an import would publish. Exactly one member is set. */
struct fc_import_content {
    const struct fc_rdf *catalogue;      /* a sorted graph, which is split into entries */
    const struct fc_rdf *list_documents; /* of a price list; see node/ingest/crawl/newest.h */
    const struct fc_plan *plan;          /* of spreadsheets, with its publisher */
    const struct fc_publisher *publisher;
};

/* Checks the entries that an import would make. If one does not conform, a strict check prints the
 * violations and returns FC_EXIT_REFUSED, and any other check only prints a note. */
enum fc_exit fc_import_check_conformity(struct fc_cli *cli, struct fc_client *client,
                                        const struct fc_import_content *content, bool strict);

#endif
