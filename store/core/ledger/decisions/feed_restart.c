#include "store/core/ledger/decisions/feed_restart.h"

#include "store/core/ledger/decisions/numbers.h"

/* Returns how many incarnations of lapsed certificates a recovery may skip.
 *
 * A certificate from the governors allows 64 recoveries, which `r` counts. `r` rises by as much as
 * the incarnation does, so each skipped incarnation costs one recovery. To leave enough for later,
 * skipping may take `r` only to half of the limit. For example, at r = 10 a recovery may skip 22
 * incarnations. It may always skip SKIP_MIN. */
static uint32_t max_incarnations_to_skip(const struct fc_ledger *ledger,
                                         const struct fc_certificate *certificate)
{
    enum { HALF_OF_RECOVERIES = 32, SKIP_MIN = 2 };
    const uint16_t last = fc_ledger_last_incarnation_in_force(ledger, &certificate->participant);
    uint64_t used = certificate->r;
    /* Catching up with the highest incarnation in force uses up recoveries too. */
    if (last > certificate->incarnation)
        used += last - certificate->incarnation;
    return used + SKIP_MIN < HALF_OF_RECOVERIES ? (uint32_t)(HALF_OF_RECOVERIES - used) : SKIP_MIN;
}

enum fc_err fc_certificate_recover(const struct fc_ledger *ledger, fc_version held,
                                   struct fc_certificate *certificate)
{
    uint16_t last = fc_ledger_last_incarnation(ledger, &certificate->participant,
                                               max_incarnations_to_skip(ledger, certificate));
    if (last < fc_version_incarnation(held))
        last = fc_version_incarnation(held);
    if (last < certificate->incarnation)
        last = certificate->incarnation;
    if (last == UINT16_MAX)
        return FC_E_BOUND;
    certificate->r += last + 1u - certificate->incarnation; /* both rise together */
    certificate->incarnation = (uint16_t)(last + 1);
    /* The new incarnation starts after the sequence number `floor`, so this keeps all that is
     * stored here. */
    if (held)
        certificate->floor = fc_version_seq(held);
    return FC_OK;
}

enum fc_err fc_certificate_restart(const struct fc_ledger *ledger, fc_version last_signed,
                                   struct fc_certificate *certificate)
{
    uint16_t last =
        fc_ledger_last_incarnation(ledger, &certificate->participant, FC_SKIPPED_INCARNATIONS_MAX);
    uint64_t seq = fc_version_seq(last_signed);
    if (fc_version_incarnation(last_signed) != certificate->incarnation ||
        seq <= certificate->floor)
        return FC_E_ARG;
    if (last == UINT16_MAX || seq > FC_SEQ_MAX - 1 - FC_RESTART_MARGIN)
        return FC_E_BOUND;
    certificate->incarnation = (uint16_t)(last + 1);
    certificate->floor = seq + FC_RESTART_MARGIN;
    return FC_OK;
}

const struct fc_certificate *fc_ledger_replaced_key(const struct fc_ledger *ledger,
                                                    const struct fc_key *key)
{
    const struct fc_certificate *found = nullptr;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        struct fc_participant owner;
        if (held->record.type != FC_RECORD_CERTIFICATE ||
            !fc_key_eq(&held->certificate.feed_key, key) ||
            fc_ledger_participant(ledger, &held->certificate.participant, &owner) != FC_OK)
            continue;
        const struct fc_certificate *current = &owner.certificate->certificate;
        if (fc_key_eq(&current->feed_key, key))
            return nullptr;
        /* If several participants once had the key, the lowest id is chosen. */
        if (current->incarnation > held->certificate.incarnation &&
            (!found || fc_hash_cmp(&current->participant, &found->participant) < 0))
            found = current;
    }
    return found;
}
