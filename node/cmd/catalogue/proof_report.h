/* What `check-proof` says about a proof: why it is refused, or what it shows and does not show. */
#ifndef FC_NODE_CMD_CATALOGUE_PROOF_REPORT_H
#define FC_NODE_CMD_CATALOGUE_PROOF_REPORT_H

#include "node/control/cli/cli.h"
#include "store/core/proof/validity.h"

/* What this node holds of the proof's version. */
enum fc_head_comparison { FC_HEAD_NOT_COMPARED, FC_HEAD_SAME, FC_HEAD_NOT_HELD, FC_HEAD_DIFFERS };

struct fc_proof_report {
    const struct fc_proof *proof;
    struct fc_hash federation;
    const struct fc_ledger *ledger; /* NULL: the proof was checked alone */
    const char *records;            /* the ledger's file; NULL: it is this node's */
    uint64_t records_ms;            /* of that file's newest checkpoint; 0: it has none */
    enum fc_head_comparison own_head;
    bool has_imposed_keys;                   /* the participant has that mark */
    bool demanded[FC_PROOF_CHECKPOINTS_MAX]; /* for each receipt: --witness names its member */
};

/* Both continue the sentence "not proven: ". */
const char *fc_proof_report_refusal(enum fc_proof_validity validity);
const char *fc_proof_report_receipt_problem(enum fc_receipt_validity validity);

/* Prints the report on a proof that passed, as text or JSON. */
enum fc_exit fc_proof_report_print(struct fc_cli *cli, const struct fc_proof_report *report);

#endif
