#include "store/core/proof/validity.h"

#include "store/core/ledger/imposed.h"

/* Checks that the proof's charter is the one that the ledger has accepted for that version. */
static enum fc_proof_validity check_charter(const struct fc_ledger *ledger,
                                            const struct fc_proof *proof)
{
    bool disputed = false;
    const struct fc_held *held = fc_ledger_charter_version(ledger, proof->charter_version);
    fc_ledger_charter(ledger, &disputed);
    if (!held)
        return disputed ? FC_PROOF_DISPUTED : FC_PROOF_UNKNOWN_CHARTER;
    return fc_hash_eq(&held->record.hash, &proof->charter) ? FC_PROOF_VALID
                                                           : FC_PROOF_RIVAL_CHARTER;
}

/* Returns the reason why the head's certificate is missing from the ledger, or is not in force. */
static enum fc_proof_validity explain_certificate(const struct fc_ledger *ledger,
                                                  const struct fc_proof *proof)
{
    bool disputed = false;
    const struct fc_held *charter = fc_ledger_charter(ledger, &disputed);
    const bool is_held = fc_ledger_find(ledger, &proof->head.certificate) != nullptr;
    /* If a later charter is in force, it must have left the certificate out. The exception is a
     * recovery (r > 0) that is not stored here. Charters need not list recoveries, so that one may
     * simply not have arrived yet. */
    if (charter->charter.version > proof->charter_version && (is_held || proof->certificate.r == 0))
        return FC_PROOF_RETIRED_CHARTER;
    return disputed ? FC_PROOF_DISPUTED : FC_PROOF_UNKNOWN_CERTIFICATE;
}

/* Translates the error with which the ledger refused the proof's head. */
static enum fc_proof_validity explain_refusal(const struct fc_ledger *ledger,
                                              const struct fc_proof *proof, enum fc_err err)
{
    struct fc_participant member;
    if (err == FC_E_DISPUTED)
        return FC_PROOF_DISPUTED;
    if (err == FC_E_CONTESTED)
        return FC_PROOF_CONTESTED;
    if (err == FC_E_FROZEN)
        return FC_PROOF_FROZEN;
    if (err == FC_E_UNKNOWN || fc_ledger_participant(ledger, &proof->participant, &member) != FC_OK)
        return explain_certificate(ledger, proof);
    if (err == FC_E_REVOKED && member.revocation &&
        member.revocation->revocation.mode == FC_REVOKE_REMOVE)
        return FC_PROOF_REMOVED;
    /* Short of a removal, the ledger uses this code for two recoveries that contradict each
     * other. */
    if (err == FC_E_REVOKED)
        return FC_PROOF_RECOVERIES_CONFLICT;
    if (err == FC_E_DENIED && !fc_ledger_in_force(ledger, &proof->head.certificate))
        return explain_certificate(ledger, proof);
    /* The remaining errors mean either that the participant has moved on to another key or
     * incarnation, or that the head does not fit its own certificate. */
    if (proof->certificate.incarnation != member.certificate->certificate.incarnation ||
        !fc_key_eq(&proof->certificate.feed_key, &member.certificate->certificate.feed_key))
        return FC_PROOF_KEY_REPLACED;
    return FC_PROOF_INVALID_HEAD;
}

enum fc_proof_validity fc_proof_validity(const struct fc_ledger *ledger,
                                         const struct fc_proof *proof)
{
    struct fc_participant member;
    struct fc_key key;
    const enum fc_proof_validity validity = check_charter(ledger, proof);
    if (validity != FC_PROOF_VALID)
        return validity;
    /* Ask whether the ledger's current records authorise the head. */
    enum fc_err err = fc_ledger_judge(ledger, &proof->head, &key);
    if (err == FC_OK)
        err = fc_ledger_participant(ledger, &proof->participant, &member);
    if (err != FC_OK)
        return explain_refusal(ledger, proof, err);
    /* The head is acceptable now, but the choice between rival charters may yet expel its
     * signer. */
    if (fc_ledger_pin_may_expel(ledger, &proof->participant))
        return FC_PROOF_DISPUTED;
    /* The feed was frozen at or after this version. Only the head that the revocation names is
     * beyond doubt. */
    if (member.revocation &&
        !fc_hash_eq(&member.revocation->revocation.last_head, &proof->head_hash))
        return FC_PROOF_FROZEN_LATER;
    return FC_PROOF_VALID;
}

enum fc_receipt_validity fc_receipt_validity(const struct fc_ledger *ledger,
                                             const struct fc_receipt *receipt)
{
    struct fc_participant witness;
    if (!ledger)
        return receipt->is_owners_key ? FC_RECEIPT_VALID : FC_RECEIPT_NEEDS_RECORDS;
    if (fc_ledger_participant(ledger, &receipt->witness, &witness) != FC_OK)
        return FC_RECEIPT_NO_MEMBER;
    /* `recovery_frozen` means that two of its recoveries conflict, and `unsettled` that it is
     * certified only under a disputed charter. */
    if (witness.revocation || witness.recovery_frozen)
        return FC_RECEIPT_REVOKED;
    if (witness.unsettled || fc_ledger_pin_may_expel(ledger, &receipt->witness))
        return FC_RECEIPT_DISPUTED;
    if (!fc_ledger_in_force(ledger, &witness.certificate->record.hash))
        return FC_RECEIPT_NO_MEMBER;
    if (witness.contested)
        return FC_RECEIPT_CONTESTED;
    if (!fc_key_eq(&witness.certificate->certificate.feed_key, &receipt->key))
        return FC_RECEIPT_KEY_REPLACED;
    if (fc_ledger_imposes_now(ledger, witness.certificate) != FC_IMPOSED_NOTHING)
        return FC_RECEIPT_KEY_IMPOSED;
    return FC_RECEIPT_VALID;
}
