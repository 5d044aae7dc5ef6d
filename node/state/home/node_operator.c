#include "node/state/home/node_operator.h"

#include <string.h>

bool fc_node_operator(const struct fc_ledger *ledger, const struct fc_key *key,
                      struct fc_participant *out)
{
    struct fc_node node;
    if (fc_ledger_node(ledger, key, &node) == FC_OK)
        return fc_ledger_participant(ledger, &node.participant, out) == FC_OK;
    const struct fc_descriptor *latest = NULL;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_DESCRIPTOR &&
            fc_key_eq(&held->descriptor.node_key, key) &&
            (!latest || held->descriptor.time_ms > latest->time_ms))
            latest = &held->descriptor;
    }
    return latest && fc_ledger_participant(ledger, &latest->participant, out) == FC_OK;
}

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
