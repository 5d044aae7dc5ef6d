/* Checks that keep a rotation, the replacement of the charter by the next, from going wrong in two
 * ways:
 *
 * - A new charter has a carry list of the decisions (certificates, revocations and takedowns) that
 *   stay in force. Any that it omits lapses. For example, a member that is admitted while the draft
 *   is collecting signatures would lose its membership.
 * - Two complete charters with the same predecessor are rivals, and halt governance until every
 *   operator has chosen one. Complete means having all the signatures needed.
 *
 * Each check prints why it refuses. Records other than a next charter pass. */
#ifndef FC_NODE_GOVERNANCE_ROTATION_GUARD_H
#define FC_NODE_GOVERNANCE_ROTATION_GUARD_H

#include "node/governance/governance.h"
#include "node/governance/next_charter.h"
#include "node/governance/signing.h"

/* What the checks compare a draft with, and which of them the user has waived. */
struct fc_rotation_guard {
    const struct fc_ledger *ledger; /* NULL: there is neither a node nor a records file */
    bool from_file;                 /* the ledger is from --records, and may be out of date */
    struct fc_span pending;         /* complete decisions that are submitted with the charter */
    bool allow_lapse, allow_rival;  /* the user accepts omissions, or a rival */
    const char *abandon; /* hash prefix of an earlier draft that nobody will complete; or NULL */
};

/* Refuses a draft whose predecessor already has another successor, or that omits decisions. */
enum fc_exit fc_rotation_check_draft(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                     const struct fc_next_charter *draft);

/* Checks a draft that has just become complete because the signatures of several copies were
 * merged. The draft is checked as if it still had to be signed. If it passes, it is added to the
 * home's drafts file (next_charter.h). */
enum fc_exit fc_rotation_check_merged(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                      const struct fc_next_charter *draft);

/* Signs `record` and appends the result to `out`, like fc_signing_add.
 *
 * If the record is a draft of the next charter, its carry list must be among `records`. The draft
 * must pass fc_rotation_check_draft, and is also checked against the other drafts and decisions
 * that these keys have signed. After signing, it is added to the drafts files. */
enum fc_exit fc_rotation_sign(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                              const struct fc_signing *signing, const struct fc_record *record,
                              struct fc_span records, struct fc_buf *out);

/* Checks a complete charter before it is submitted. It is refused if it would be a rival, or would
 * leave no participant.
 *
 * If it merely omits decisions, these are printed and the charter passes. Refusing it would be
 * worse: it would remain in a file, and anyone could submit it later as a rival of its
 * replacement. */
enum fc_exit fc_rotation_check_submission(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                          const struct fc_next_charter *draft);

/* Submits `records` to this node. Unless `results` is NULL, it receives the outcome for each
 * record.
 *
 * If the records include a charter, nothing is submitted unless the charter passes
 * fc_rotation_check_submission. If they include none, they are checked after submission, and the
 * result is FC_EXIT_REFUSED if a decision was stored but has no effect. */
enum fc_exit fc_rotation_submit(struct fc_cli *cli, struct fc_span records, bool allow_rival,
                                enum fc_submitted *results);

/* Call this before a decision is signed. It warns if a draft of the next charter is in the drafts
 * file of the home or of a key, because that draft will not carry the new decision over. */
void fc_rotation_warn_pending(struct fc_cli *cli, const struct fc_ledger *ledger,
                              const struct fc_signing *signing, const struct fc_record *decision);

#endif
