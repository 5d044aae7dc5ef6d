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

/* Checks a draft that merging its copies has just completed, as if it were still to be signed, and
 * adds it to the home's drafts file. */
enum fc_exit fc_rotation_check_merged(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                      const struct fc_next_charter *draft);

/* Like fc_signing_add. A next charter, whose carry list is among the records in `records`, is first
 * checked as above and against the drafts and decisions that the keys signed, and is then
 * remembered. */
enum fc_exit fc_rotation_sign(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                              const struct fc_signing *signing, const struct fc_record *record,
                              struct fc_span records, struct fc_buf *out);

/* Checks a complete charter before it is submitted. One that omits decisions passes with a list of
 * them: left in a file, it could be submitted at any time as a rival of its replacement. Only one
 * that would leave no participant is refused. */
enum fc_exit fc_rotation_check_submission(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                          const struct fc_next_charter *draft);

/* Like fc_governance_submit. It submits nothing if a charter fails fc_rotation_check_submission.
 * A decision that the node stores but that has no effect gives FC_EXIT_REFUSED, unless the records
 * include a charter, as a file of all records does. */
enum fc_exit fc_rotation_submit(struct fc_cli *cli, struct fc_span records, bool allow_rival,
                                enum fc_submitted *results);

/* Warns, before a decision is signed, if the home or the keys know of a pending successor of
 * the charter that the decision names. */
void fc_rotation_warn_pending(struct fc_cli *cli, const struct fc_ledger *ledger,
                              const struct fc_signing *signing, const struct fc_record *decision);

#endif
