#include "store/core/ledger/feed_restart.h"

#include "store/core/ledger/numbers.h"

/* Each skipped incarnation uses up one of the certificate's 64 recoveries. Lapsed certificates may
 * take the first half of them, and two for each recovery after that. */
static uint32_t affordable_skip(const struct fc_ledger *ledger,
                                const struct fc_certificate *certificate)
{
    enum { HALF = 32, LEAST = 2 };
    const uint16_t last = fc_ledger_last_incarnation_in_force(ledger, &certificate->participant);
    uint64_t used = certificate->r;
    if (last > certificate->incarnation)
        used += last - certificate->incarnation;
    return used + LEAST < HALF ? (uint32_t)(HALF - used) : LEAST;
}

enum fc_err fc_certificate_recover(const struct fc_ledger *ledger, fc_version held,
                                   struct fc_certificate *certificate)
{
    uint16_t last = fc_ledger_last_incarnation(ledger, &certificate->participant,
                                               affordable_skip(ledger, certificate));
    if (last < fc_version_incarnation(held))
        last = fc_version_incarnation(held);
    if (last < certificate->incarnation)
        last = certificate->incarnation;
    if (last == UINT16_MAX)
        return FC_E_BOUND;
    certificate->r += last + 1u - certificate->incarnation; /* both rise together */
    certificate->incarnation = (uint16_t)(last + 1);
    certificate->floor = held ? fc_version_seq(held) : certificate->floor;
    return FC_OK;
}

enum fc_err fc_certificate_restart(const struct fc_ledger *ledger, fc_version spent,
                                   struct fc_certificate *certificate)
{
    uint16_t last =
        fc_ledger_last_incarnation(ledger, &certificate->participant, FC_SKIPPED_INCARNATIONS_MAX);
    uint64_t seq = fc_version_seq(spent);
    if (fc_version_incarnation(spent) != certificate->incarnation || seq <= certificate->floor)
        return FC_E_ARG;
    if (last == UINT16_MAX || seq > FC_SEQ_MAX - 1 - FC_RESTART_MARGIN)
        return FC_E_BOUND;
    certificate->incarnation = (uint16_t)(last + 1);
    certificate->floor = seq + FC_RESTART_MARGIN;
    return FC_OK;
}

/* -- replaced ---------------------------------------------------------------------------------- */

const struct fc_certificate *fc_ledger_replaced_key(const struct fc_ledger *ledger,
                                                    const struct fc_key *key)
{
    const struct fc_certificate *found = NULL;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        struct fc_participant owner;
        if (held->record.type != FC_RECORD_CERTIFICATE ||
            !fc_key_eq(&held->certificate.feed_key, key) ||
            fc_ledger_participant(ledger, &held->certificate.participant, &owner) != FC_OK)
            continue;
        const struct fc_certificate *standing = &owner.certificate->certificate;
        if (fc_key_eq(&standing->feed_key, key))
            return NULL;
        if (standing->incarnation > held->certificate.incarnation &&
            (!found || fc_hash_cmp(&standing->participant, &found->participant) < 0))
            found = standing;
    }
    return found;
}
