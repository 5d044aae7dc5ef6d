#include "node/cmd/node/descriptor.h"

#include "node/os/clock.h"

/* Returns the sequence number for the node's next descriptor. Of a node's descriptors, the one with
 * the highest number counts.
 *
 * Only descriptors signed by the current feed key are considered, so that a thief with an older key
 * cannot use up the numbers. The lowest result is 2, because a running node may sign its own first
 * descriptor, number 1, at the same time. */
static uint64_t next_seq(const struct fc_ledger *ledger, const struct fc_certificate *certificate,
                         const struct fc_key *node_key)
{
    uint64_t last = 1;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_DESCRIPTOR && held->descriptor.seq > last &&
            fc_key_eq(&held->descriptor.node_key, node_key) &&
            fc_hash_eq(&held->descriptor.participant, &certificate->participant) &&
            fc_record_signed_by(&held->record, &certificate->feed_key))
            last = held->descriptor.seq;
    }
    return last + 1;
}

enum fc_err fc_descriptor_sign(const struct fc_ledger *ledger,
                               const struct fc_certificate *certificate,
                               const struct fc_descriptor *descriptor,
                               const struct fc_sign_key *key, struct fc_buf *records)
{
    struct fc_descriptor full = *descriptor;
    struct fc_buf body = {};
    full.federation = certificate->federation;
    full.participant = certificate->participant;
    if (!full.time_ms)
        full.time_ms = fc_clock_wall_ms();
    if (!full.seq)
        full.seq = next_seq(ledger, certificate, &full.node_key);
    enum fc_err err = fc_descriptor_body(&full, &body);
    if (err == FC_OK)
        err = fc_record_sign(FC_RECORD_DESCRIPTOR, fc_buf_span(&body), key, records);
    fc_buf_finish(&body);
    return err;
}
