/* Intake of applications and partly signed records that arrive over HTTP, directly or forwarded by
 * another node.
 *
 * Each application is stored with a receipt (receipt.h): when it first arrived, and the applicant's
 * generation then. The generation is 0 for a newcomer and rises with each of the governors'
 * decisions on the applicant. So an application whose receipt has a lower generation than the
 * ledger has been answered. A member asks for a renewal by sending the very same application
 * again. */
#ifndef FC_NODE_STATE_PENDING_INTAKE_H
#define FC_NODE_STATE_PENDING_INTAKE_H

#include "node/state/pending/contacts.h"
#include "node/state/pending/receipt.h"

/* How and when an item arrived. */
struct fc_pending_intake {
    /* Set if another node sent the item. A forwarded item is ignored if a governor has dropped it
     * here, or if it has been answered. */
    bool forwarded;
    struct fc_application_receipt receipt; /* of a forwarded application, as the sender claims it */
    struct fc_hash voucher;                /* the member who signed the receipt, or zero */
    struct fc_sig signature;               /* that member's signature */
    uint64_t now_ms;
};

/* Merging reads and rewrites a file, so a node's threads hold this lock while they check and store
 * an item. Otherwise two at once could lose a signature. */
void fc_intake_lock(void);
void fc_intake_unlock(void);

/* Whether the application was forwarded with a receipt that a member has signed. A revoked member
 * does not count. */
bool fc_intake_is_vouched(const struct fc_ledger *ledger, const struct fc_pending_intake *intake,
                          const struct fc_hash *application);

/* Checks an application, and returns FC_OK if it should be stored. Returns FC_E_KNOWN if it is a
 * duplicate or is to be ignored. If a duplicate comes with an earlier receipt, that replaces the
 * stored receipt. Also returns the errors of fc_applications_check. */
enum fc_err fc_intake_check(const struct fc_home *home, const struct fc_ledger *ledger,
                            const struct fc_pending_intake *intake,
                            const struct fc_record *application);

/* Stores a checked application with its receipt. Errors as for fc_applications_keep. */
enum fc_err fc_intake_keep(const struct fc_home *home, const struct fc_ledger *ledger,
                           const struct fc_pending_intake *intake,
                           const struct fc_record *application);

/* Checks, merges and stores a partly signed record. Errors as for fc_cosigned_check and
 * fc_applications_keep. */
enum fc_err fc_intake_signed(const struct fc_home *home, const struct fc_ledger *ledger,
                             const struct fc_pending_intake *intake,
                             const struct fc_record *record);

/* Checks a pair (pairs.h), whose certificate governors may have begun to sign. Returns FC_E_KNOWN
 * if it is unsigned and a duplicate, or is to be ignored. Returns FC_E_QUORUM if it is signed, but
 * by no governor, and the errors of fc_pair_check.
 */
enum fc_err fc_intake_check_pair(const struct fc_home *home, const struct fc_ledger *ledger,
                                 const struct fc_pending_intake *intake,
                                 const struct fc_record *certificate, struct fc_span continuation);

/* Stores a checked pair. Errors as for fc_intake_signed. */
enum fc_err fc_intake_keep_pair(const struct fc_home *home, const struct fc_ledger *ledger,
                                const struct fc_pending_intake *intake,
                                const struct fc_record *certificate, struct fc_span continuation);

#endif
