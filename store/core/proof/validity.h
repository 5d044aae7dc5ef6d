/* Checks a valid proof against later governance: a proof alone cannot show that its keys have been
 * retired, revoked or replaced since (docs/reference/protocol.md, section 9). */
#ifndef FC_STORE_CORE_PROOF_VALIDITY_H
#define FC_STORE_CORE_PROOF_VALIDITY_H

#include "store/core/ledger/ledger.h"
#include "store/core/proof/proof.h"

enum fc_proof_validity {
    FC_PROOF_VALID,
    /* The feed was frozen at or after this version. The proof is valid only if someone else
     * confirms the head, because the frozen key can still sign old version numbers. */
    FC_PROOF_FROZEN_LATER,
    FC_PROOF_UNKNOWN_CHARTER, /* its charter is later than the one in force */
    FC_PROOF_RIVAL_CHARTER,   /* the ledger has another charter of that version */
    FC_PROOF_RETIRED_CHARTER, /* a later charter did not keep its certificate in force */
    FC_PROOF_DISPUTED,        /* the answer depends on a choice between rival charters */
    FC_PROOF_UNKNOWN_CERTIFICATE,
    FC_PROOF_REMOVED,             /* the governors have removed the feed */
    FC_PROOF_FROZEN,              /* the feed was frozen, and this head is not valid */
    FC_PROOF_RECOVERIES_CONFLICT, /* the participant replaced its key in two conflicting ways */
    FC_PROOF_KEY_REPLACED,
    FC_PROOF_CONTESTED,
    FC_PROOF_INVALID_HEAD,
};

/* The ledger must be of the proof's federation. */
enum fc_proof_validity fc_proof_validity(const struct fc_ledger *ledger,
                                         const struct fc_proof *proof);

enum fc_receipt_validity {
    FC_RECEIPT_VALID,
    FC_RECEIPT_NEEDS_RECORDS, /* the proof alone does not show that the key is the witness's own */
    FC_RECEIPT_NO_MEMBER,
    FC_RECEIPT_REVOKED,
    FC_RECEIPT_CONTESTED,
    FC_RECEIPT_DISPUTED,
    FC_RECEIPT_KEY_REPLACED,
    FC_RECEIPT_KEY_IMPOSED, /* the governors set the key without the witness's consent */
};

/* Whether a receipt is the word of the member that it names. With a ledger, that must be a member
 * in good standing, and the key its current one. `ledger` may be NULL. */
enum fc_receipt_validity fc_receipt_validity(const struct fc_ledger *ledger,
                                             const struct fc_receipt *receipt);

#endif
