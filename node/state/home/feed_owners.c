#include "node/state/home/feed_owners.h"

#include <string.h>

bool fc_members_changed(const struct fc_ledger *ledger, struct fc_ledger_id *seen)
{
    const struct fc_ledger_id before = *seen;
    *seen = fc_ledger_id(ledger);
    return memcmp(&before, seen, sizeof before) != 0;
}

enum fc_err fc_feed_owners_find(struct fc_feed_owners *owners, const struct fc_ledger *ledger,
                                const struct fc_key *key, size_t skip, struct fc_participant *out)
{
    const uint32_t count = (uint32_t)fc_ledger_participant_count(ledger);
    if (fc_members_changed(ledger, &owners->seen) || owners->table.count != count) {
        fc_hash_table_clear(&owners->table);
        if (fc_hash_table_reserve(&owners->table, count) != FC_OK)
            return FC_E_NOMEM;
        for (uint32_t i = 0; i < count; i++) {
            fc_ledger_participant_at(ledger, i, out);
            fc_hash_table_add(&owners->table, fc_get_be32(out->certificate->certificate.feed_key.b),
                              i);
        }
    }
    struct fc_hash_probe probe = fc_hash_table_probe(&owners->table, fc_get_be32(key->b));
    while (fc_hash_probe_next(&probe)) {
        fc_ledger_participant_at(ledger, probe.value, out);
        if (!out->revocation && fc_key_eq(&out->certificate->certificate.feed_key, key) &&
            skip-- == 0)
            return FC_OK;
    }
    return FC_E_MISSING;
}
