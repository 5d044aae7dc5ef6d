#include "store/core/ledger/frozen.h"

#include "store/core/ledger/priv.h"

/* Whether the certificate in force has discarded this version. For example, if the certificate has
 * incarnation 2 and floor 10, the feed runs up to version 1.10 and continues with 2.11. Version
 * 1.11 is then rolled back, and so is any version of incarnation 3. */
static bool is_rolled_back(const struct fc_freeze *freeze, fc_version version)
{
    uint16_t incarnation = fc_version_incarnation(version);
    return incarnation > freeze->incarnation ||
           (incarnation < freeze->incarnation && fc_version_seq(version) > freeze->floor);
}

/* Whether the feed's heads must be ranked with fc_frozen_prefers. If so, `out` holds the
 * criteria. */
bool fc_frozen_by(const struct fc_ledger *ledger, const struct fc_hash *participant,
                  fc_version held, struct fc_freeze *out)
{
    struct fc_participant member;
    if (fc_ledger_participant(ledger, participant, &member) != FC_OK)
        return false;

    const struct fc_revocation *revocation =
        member.revocation ? &member.revocation->revocation : nullptr;
    *out = (struct fc_freeze){.last_valid = UINT64_MAX,
                              .incarnation = member.certificate->certificate.incarnation,
                              .floor = member.certificate->certificate.floor};
    if (!revocation)
        return held != 0 && is_rolled_back(out, held);
    out->last_valid = revocation->last_valid;
    out->last_head = revocation->last_head;
    return revocation->mode == FC_REVOKE_FREEZE;
}

bool fc_frozen_names(const struct fc_freeze *freeze, const struct fc_hash *head)
{
    return !fc_hash_is_zero(&freeze->last_head) && fc_hash_eq(&freeze->last_head, head);
}

/* Whether head `a` ranks above head `b`, by the four rules in frozen.h. */
bool fc_frozen_prefers(const struct fc_freeze *freeze, struct fc_frozen_head a,
                       struct fc_frozen_head b)
{
    if (a.named != b.named)
        return a.named;
    if (is_rolled_back(freeze, a.version) != is_rolled_back(freeze, b.version))
        return is_rolled_back(freeze, b.version);
    bool covers_valid_versions = a.version >= freeze->last_valid;
    if (covers_valid_versions != (b.version >= freeze->last_valid))
        return covers_valid_versions;
    return covers_valid_versions ? a.version < b.version : a.version > b.version;
}

bool fc_frozen_awaits_pin(const struct fc_ledger *ledger, const struct fc_hash *certificate)
{
    bool disputed;
    const struct fc_held *in_force = fc_ledger_charter(ledger, &disputed);
    /* Without a dispute there is nothing to wait for. */
    const struct fc_held *held =
        in_force && disputed ? fc_ledger_find(ledger, certificate) : nullptr;
    if (!held || held->record.type != FC_RECORD_CERTIFICATE)
        return false;

    /* A pin, which resolves the dispute, may end the participant's current revocation. */
    const struct party *party = fc_ledger_party(ledger->roll, &held->certificate.participant);
    if (party->revocation &&
        fc_ledger_pin_may_end(ledger->roll, &party->revocation->fact->held.record.hash))
        return true;

    /* It may also bring the certificate's charter into force. */
    const struct fc_held *charter = fc_ledger_find(ledger, &held->certificate.charter);
    return charter && charter->record.type == FC_RECORD_CHARTER &&
           charter->charter.version > in_force->charter.version;
}

/* Whether a stored head has become invalid for good. The ledger is asked whether it would still
 * accept the head, and three of its refusals count:
 * - FC_E_DENIED: the head's certificate is out of force, or the feed has abandoned it.
 * - FC_E_STALE: a later incarnation began before the head's version.
 * - FC_E_REVOKED: the governors have removed the feed. */
bool fc_frozen_out(const struct fc_ledger *ledger, const struct fc_hash *participant,
                   const struct fc_hash *certificate, fc_version version,
                   const struct fc_hash *head)
{
    struct fc_participant member;
    struct fc_freeze freeze;
    enum fc_err verdict = fc_ledger_judge_again(ledger, certificate, version);
    if (verdict != FC_E_DENIED && verdict != FC_E_STALE && verdict != FC_E_REVOKED)
        return false;
    /* Nothing is final while two of the participant's recoveries conflict (`recovery_frozen`),
     * although the ledger reports FC_E_REVOKED for that too. */
    if (fc_ledger_participant(ledger, participant, &member) == FC_OK && member.recovery_frozen)
        return false;
    /* A stale head stays valid if a freeze names it. */
    return verdict != FC_E_STALE || !fc_frozen_by(ledger, participant, version, &freeze) ||
           !fc_frozen_names(&freeze, head);
}
