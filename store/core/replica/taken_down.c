/* The entries that takedowns name, found without a scan of the feeds. */
#include <string.h>

#include "store/core/replica/priv.h"

/* Appends the participant and H(key), 32 bytes each, of the governors' takedowns and then of this
 * node's own. */
static enum fc_err list_subjects(struct fc_replica *replica, struct fc_buf *out)
{
    for (size_t i = 0; i < fc_ledger_record_count(replica->ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(replica->ledger, i);
        if (held->record.type == FC_RECORD_TAKEDOWN) {
            fc_buf_append(out, held->takedown.participant.b, 32);
            fc_buf_append(out, held->takedown.key.b, 32);
        }
    }

    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_kv_scan scan = fc_kv_scan(read.txn, FC_TABLE_LOCAL, fc_span_str("T"));
    while (fc_kv_scan_next(&scan))
        if (scan.key.len == 65) /* 'T' and the two hashes */
            fc_buf_append(out, scan.key.data + 1, 64);
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

enum fc_err fc_replica_taken_down(struct fc_replica *replica,
                                  enum fc_err (*each)(void *ctx, const struct fc_hash *participant,
                                                      const struct fc_entry *entry),
                                  void *ctx)
{
    struct fc_buf subjects = {}, entry_buf = {};
    enum fc_err err = list_subjects(replica, &subjects);
    for (size_t at = 0; at < subjects.len && err == FC_OK; at += 64) {
        struct fc_hash participant, key_hash;
        struct fc_entry entry;
        memcpy(participant.b, subjects.data + at, 32);
        memcpy(key_hash.b, subjects.data + at + 32, 32);
        fc_buf_clear(&entry_buf);
        err = fc_replica_entry(replica, &participant, &key_hash, &entry_buf, &entry);
        /* FC_CONTENT_REFUSED means that the entry's current document is withheld. */
        if (err == FC_OK && entry.state == FC_CONTENT_REFUSED)
            err = each(ctx, &participant, &entry);
        else if (err == FC_E_MISSING || err == FC_E_CORRUPT)
            err = FC_OK;
    }
    fc_buf_finish(&subjects);
    fc_buf_finish(&entry_buf);
    return err;
}
