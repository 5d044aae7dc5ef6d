#include "node/state/home/node_operator.h"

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
