#include "store/core/replica/gap_notes.h"

#include <string.h>

#include "store/core/replica/state.h"
#include "store/kv/core/scan.h"

/* A row of table LOCAL. Its key is 'G', the kind of gap and the participant, so a member can cause
 * three rows at most. Its value has the two hashes and the number. */
enum {
    ROW_KIND = 'G',
    PARTICIPANT_AT = 2,
    KEY_BYTES = PARTICIPANT_AT + sizeof(struct fc_hash),
    CHARTER_AT = sizeof(struct fc_hash),
    NUMBER_AT = CHARTER_AT + sizeof(struct fc_hash),
    VALUE_BYTES = NUMBER_AT + 8,
};

enum fc_err fc_gap_notes_add(struct fc_replica *replica, const struct fc_record *record)
{
    struct fc_ledger_gap gap;
    if (!fc_ledger_gap_find(replica->ledger, record, &gap))
        return FC_OK;
    uint8_t key[KEY_BYTES] = {ROW_KIND, (uint8_t)gap.kind};
    uint8_t value[VALUE_BYTES];
    memcpy(key + PARTICIPANT_AT, gap.participant.b, sizeof gap.participant.b);
    memcpy(value, gap.record.b, sizeof gap.record.b);
    memcpy(value + CHARTER_AT, gap.charter.b, sizeof gap.charter.b);
    fc_put_be64(value + NUMBER_AT, gap.number);

    /* A record that waits is offered again and again, which must not cause a write each time. */
    struct fc_span stored;
    const enum fc_err err =
        fc_kv_get(replica->txn, FC_TABLE_LOCAL, fc_span(key, sizeof key), &stored);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    if (err == FC_OK && fc_span_eq(stored, fc_span(value, sizeof value)))
        return FC_OK;
    replica->local_changed = true;
    return fc_kv_put(replica->txn, FC_TABLE_LOCAL, fc_span(key, sizeof key),
                     fc_span(value, sizeof value));
}

static bool read_row(struct fc_span key, struct fc_span value, struct fc_ledger_gap *out)
{
    if (key.len != KEY_BYTES || value.len != VALUE_BYTES ||
        key.data[1] < FC_LEDGER_GAP_FIRST_CERTIFICATE || key.data[1] > FC_LEDGER_GAP_EVIDENCE)
        return false;
    out->kind = (enum fc_ledger_gap_kind)key.data[1];
    memcpy(out->participant.b, key.data + PARTICIPANT_AT, sizeof out->participant.b);
    memcpy(out->record.b, value.data, sizeof out->record.b);
    memcpy(out->charter.b, value.data + CHARTER_AT, sizeof out->charter.b);
    out->number = fc_get_be64(value.data + NUMBER_AT);
    return true;
}

enum fc_err fc_gap_notes_each(struct fc_replica *replica,
                              void (*each)(void *ctx, const struct fc_ledger_gap *gap), void *ctx)
{
    static const uint8_t prefix[] = {ROW_KIND};
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_kv_scan scan = fc_kv_scan(read.txn, FC_TABLE_LOCAL, fc_span(prefix, sizeof prefix));
    while (fc_kv_scan_next(&scan)) {
        struct fc_ledger_gap gap;
        if (read_row(scan.key, scan.value, &gap) && fc_ledger_gap_is_open(replica->ledger, &gap))
            each(ctx, &gap);
    }
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    return err;
}
