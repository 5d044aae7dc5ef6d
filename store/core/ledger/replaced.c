#include "store/core/ledger/replaced.h"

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
