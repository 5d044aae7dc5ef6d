#include "node/control/oversight/decision_details.h"

#include "node/control/rpc/call.h"
#include "store/core/local/imposed_keys.h"

enum fc_err fc_decision_details_read(struct fc_replica *replica, const struct fc_held *held,
                                     struct fc_buf *key_buf, struct fc_decision_details *out)
{
    const struct fc_takedown *takedown = &held->takedown;
    struct fc_entry entry;
    *out = (struct fc_decision_details){.key = fc_span_str("")};
    enum fc_err err = fc_received_read(replica, &held->record.hash, &out->received);
    if (err == FC_OK && held->record.type == FC_RECORD_CERTIFICATE) {
        struct fc_imposition imposition = {};
        err = fc_imposition_of(replica, held, &imposition);
        out->imposed = imposition.what;
        /* Also flag a key recovery (r > 0) that the owner did not make, even if it never took
         * effect. */
        if (!out->imposed && held->certificate.r > 0)
            out->imposed = fc_ledger_imposes(fc_replica_ledger(replica), &held->certificate);
    }

    /* A takedown has only the hash of the entry's key, so look the key up in the feed. */
    if (err != FC_OK || held->record.type != FC_RECORD_TAKEDOWN)
        return err;
    err = fc_replica_entry(replica, &takedown->participant, &takedown->key, key_buf, &entry);
    if (err == FC_OK && !fc_replica_hidden(replica, &takedown->participant, entry.version))
        out->key = entry.key;
    /* A damaged entry must not stop those who follow the log. */
    return err == FC_E_MISSING || err == FC_E_CORRUPT ? FC_OK : err;
}

/* Handles FC_VERB_DECISION, whose argument is a record's hash. fc_call_ready checks that the
 * arguments were well-formed. */
enum fc_err fc_service_decision(struct fc_call *call)
{
    struct fc_hash hash = fc_message_get_hash(&call->in);
    struct fc_decision_details details;
    struct fc_buf key_buf = {};
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    const struct fc_held *held = fc_ledger_find(fc_replica_ledger(call->replica), &hash);
    if (!held)
        return FC_E_MISSING;

    err = fc_decision_details_read(call->replica, held, &key_buf, &details);
    if (err == FC_OK) {
        struct fc_json *json = fc_call_json(call);
        fc_json_uint(json, "received_ms", details.received.time_ms);
        fc_json_bool(json, "received_exact", details.received.exact);
        fc_json_span(json, "key", details.key);
        fc_json_uint(json, "imposed", details.imposed);
    }
    fc_buf_finish(&key_buf);
    return err;
}
