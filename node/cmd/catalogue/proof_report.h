/* What `check-proof` says about a proof: why it is refused, or what it shows and does not show. */
#ifndef FC_NODE_CMD_CATALOGUE_PROOF_REPORT_H
#define FC_NODE_CMD_CATALOGUE_PROOF_REPORT_H

#include "node/control/cli/cli.h"
#include "store/core/proof/validity.h"

/* How the proof's head compares with this node's head of the same version. */
enum fc_head_comparison { FC_HEAD_NOT_COMPARED, FC_HEAD_SAME, FC_HEAD_NOT_HELD, FC_HEAD_DIFFERS };

/* The results of checking a proof. All pointers are borrowed. */
struct fc_proof_report {
    const struct fc_proof *proof;
    struct fc_hash federation;
    const struct fc_ledger *ledger; /* NULL if the proof was checked without records */
    const char *records;            /* the ledger's file, or NULL for this node's ledger */
    uint64_t records_ms;            /* time of that file's newest checkpoint, or 0 */
    enum fc_head_comparison own_head;
    bool has_imposed_keys; /* the governors set the participant's keys without its consent */
    bool demanded[FC_PROOF_CHECKPOINTS_MAX]; /* for each receipt: --witness names its member */
};

/* Both return a static string that explains the problem, to follow "not proven: ". */
const char *fc_proof_report_refusal(enum fc_proof_validity validity);
const char *fc_proof_report_receipt_problem(enum fc_receipt_validity validity);

/* Why the proof does not show that the entry `key` is active, in the same form; NULL if it does. */
const char *fc_proof_report_why_inactive(const struct fc_proof_report *report, const char *key);

/* Prints the report on a proof that passed, as text or JSON. */
enum fc_exit fc_proof_report_print(struct fc_cli *cli, const struct fc_proof_report *report);

#endif
