/* `roll->key_holders` maps the start of a key to the start of a participant's id. Nothing is ever
 * removed from it, so a lookup checks each candidate's certificates. */
#include "store/core/ledger/key_holders.h"

#include "store/core/ledger/priv.h"
#include "store/util/sorted.h"

static bool holds_key(const struct party *party, const struct fc_key *key)
{
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct fc_certificate *certificate =
            &party->certificates.list[i]->fact->held.certificate;
        if (fc_key_eq(&certificate->feed_key, key) || fc_key_eq(&certificate->recovery_key, key))
            return true;
    }
    return false;
}

bool fc_ledger_next_key_holder(const struct fc_ledger *ledger, const struct fc_key *key,
                               size_t *cursor, struct fc_participant *out)
{
    const struct roll *roll = ledger->roll;
    struct fc_hash_probe probe = fc_hash_table_probe(&roll->key_holders, fc_get_be32(key->b));
    size_t first = roll->certified_count;
    while (fc_hash_probe_next(&probe)) {
        size_t at = fc_lower_bound(i, roll->certified_count,
                                   fc_party_short_id(roll->certified[i]) < probe.value);
        for (; at < first && fc_party_short_id(roll->certified[at]) == probe.value; at++)
            if (at >= *cursor && holds_key(roll->certified[at], key))
                first = at;
    }
    if (first == roll->certified_count)
        return false;
    fc_ledger_participant_at(ledger, first, out);
    *cursor = first + 1;
    return true;
}
