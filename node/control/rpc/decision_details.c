#include "node/control/rpc/decision_details.h"

#include "node/control/rpc/call.h"

enum fc_err fc_decision_details_read(struct fc_replica *replica, const struct fc_held *held,
                                     struct fc_buf *hold, struct fc_decision_details *out)
{
    const struct fc_takedown *takedown = &held->takedown;
    struct fc_entry entry;
    out->key = fc_span_str("");
    enum fc_err err = fc_received_read(replica, &held->record.hash, &out->received);
    if (err != FC_OK || held->record.type != FC_RECORD_TAKEDOWN)
        return err;
    err = fc_replica_entry(replica, &takedown->participant, &takedown->key, hold, &entry);
    if (err == FC_OK && !fc_replica_hidden(replica, &takedown->participant, entry.version))
        out->key = entry.key;
    /* A damaged entry must not stop those who follow the log. */
    return err == FC_E_MISSING || err == FC_E_CORRUPT ? FC_OK : err;
}

enum fc_err fc_service_decision(struct fc_call *call)
{
    struct fc_hash hash = fc_message_get_hash(&call->in);
    struct fc_decision_details details;
    struct fc_buf hold = {0};
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    const struct fc_held *held = fc_ledger_find(fc_replica_ledger(call->replica), &hash);
    err = held ? fc_decision_details_read(call->replica, held, &hold, &details) : FC_E_MISSING;
    if (err == FC_OK) {
        fc_pack_array(&call->body, 3);
        fc_pack_uint(&call->body, details.received.time_ms);
        fc_pack_uint(&call->body, details.received.exact);
        fc_pack_str(&call->body, details.key);
    }
    fc_buf_finish(&hold);
    return err;
}
