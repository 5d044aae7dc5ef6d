#include "store/core/replica/priv.h"

#include <string.h>

/* -- table HEAD: [head record, ops or nil] ----------------------------------------------------- */

struct fc_head_key fc_head_key(const struct fc_hash *participant, fc_version version)
{
    struct fc_head_key key;
    memcpy(key.b, participant->b, 32);
    fc_put_be64(key.b + 32, version);
    return key;
}

enum fc_err fc_replica_head_parse(struct fc_span value, struct fc_span *record, struct fc_span *ops)
{
    *ops = (struct fc_span){0};
    struct fc_unpack in;
    fc_unpack_init(&in, value);
    (void)fc_unpack_array(&in, 2, 2);
    *record = fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
    if (!fc_unpack_nil(&in))
        *ops = fc_unpack_bin(&in, FC_OPS_BYTES_MAX);
    return fc_unpack_end(&in) == FC_OK ? FC_OK : FC_E_CORRUPT;
}

enum fc_err fc_replica_head_get(struct fc_txn *txn, const struct fc_hash *participant,
                                fc_version version, struct fc_span *record, struct fc_span *ops)
{
    struct fc_head_key key = fc_head_key(participant, version);
    struct fc_span value;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_HEAD, fc_span(key.b, sizeof key.b), &value);
    return err == FC_OK ? fc_replica_head_parse(value, record, ops) : err;
}

enum fc_err fc_replica_heads_trim(struct fc_replica *replica, const struct fc_hash *participant,
                                  uint32_t count)
{
    struct fc_head_key from = fc_head_key(participant, 0);
    struct fc_kv_scan scan = fc_kv_scan_from(replica->txn, FC_TABLE_HEAD,
                                             fc_span(from.b, sizeof from.b), sizeof participant->b);
    for (; count > 0 && fc_kv_scan_next(&scan); count--)
        fc_kv_scan_del(&scan);
    return fc_kv_scan_end(&scan);
}

static enum fc_err count_head(struct fc_replica *replica, struct fc_replica_row *row,
                              fc_version version)
{
    struct fc_span record, ops;
    enum fc_err err =
        fc_replica_head_get(replica->txn, &row->feed.participant, version, &record, &ops);
    if (err == FC_OK || err == FC_E_CORRUPT)
        return FC_OK; /* replaces one: a damaged feed comes back to the head it had */
    if (err != FC_E_MISSING)
        return err;
    if (row->heads < FC_HEADS_KEPT) {
        row->heads++;
        return FC_OK;
    }
    return fc_replica_heads_trim(replica, &row->feed.participant, row->heads - FC_HEADS_KEPT + 1);
}

enum fc_err fc_replica_head_put(struct fc_replica *replica, struct fc_replica_row *row,
                                fc_version version, struct fc_span record, struct fc_span ops)
{
    enum fc_err err = count_head(replica, row, version);
    if (err != FC_OK)
        return err;
    struct fc_buf *value = &replica->row;
    fc_buf_clear(value);
    fc_pack_array(value, 2);
    fc_pack_bin(value, record);
    if (ops.data)
        fc_pack_bin(value, ops);
    else
        fc_pack_nil(value);
    if (value->failed)
        return FC_E_NOMEM;
    struct fc_head_key key = fc_head_key(&row->feed.participant, version);
    return fc_kv_put(replica->txn, FC_TABLE_HEAD, fc_span(key.b, sizeof key.b), fc_buf_span(value));
}

enum fc_err fc_replica_head(struct fc_replica *replica, const struct fc_hash *participant,
                            struct fc_buf *record, struct fc_buf *ops, bool *has_ops)
{
    struct fc_replica_row row;
    struct fc_replica_read read;
    enum fc_err err = fc_replica_row_whole(replica, participant, &row);
    if (err == FC_OK)
        err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_span record_bytes, ops_bytes;
    err = fc_replica_head_get(read.txn, participant, row.feed.version, &record_bytes, &ops_bytes);
    if (err == FC_OK) {
        fc_buf_append(record, record_bytes.data, record_bytes.len);
        if (ops)
            fc_buf_append(ops, ops_bytes.data, ops_bytes.len);
        if (has_ops)
            *has_ops = ops_bytes.data != NULL;
        err = record->failed || (ops && ops->failed) ? FC_E_NOMEM : FC_OK;
    }
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_replica_highest_head_in(struct fc_replica *replica,
                                       const struct fc_hash *participant, uint16_t incarnation,
                                       fc_version *version, struct fc_hash *hash)
{
    struct fc_head_key end = fc_head_key(
        participant, incarnation == UINT16_MAX ? UINT64_MAX : fc_version_make(incarnation + 1, 0));
    struct fc_replica_read read;
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key, value, bytes, ops;
    struct fc_record record;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_kv_cursor_open(read.txn, FC_TABLE_HEAD, &cursor);
    if (err == FC_OK)
        err = fc_kv_seek_before(cursor, fc_span(end.b, sizeof end.b), &key, &value);
    if (err == FC_OK && memcmp(key.data, participant->b, sizeof participant->b) != 0)
        err = FC_E_MISSING;
    if (err == FC_OK)
        err = fc_replica_head_parse(value, &bytes, &ops);
    if (err == FC_OK && fc_record_parse(bytes, &record) != FC_OK)
        err = FC_E_CORRUPT;
    if (err == FC_OK) {
        *version = fc_get_be64(key.data + sizeof participant->b);
        *hash = record.hash;
    }
    fc_kv_cursor_close(cursor);
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_replica_highest_head(struct fc_replica *replica, const struct fc_hash *participant,
                                    fc_version *version, struct fc_hash *hash)
{
    struct fc_participant owner;
    struct fc_replica_row row;
    uint16_t incarnation = UINT16_MAX;
    if (fc_ledger_participant(replica->ledger, participant, &owner) == FC_OK &&
        fc_replica_row_get(replica, participant, &row) == FC_OK &&
        fc_version_incarnation(row.feed.version) <= owner.certificate->certificate.incarnation)
        incarnation = owner.certificate->certificate.incarnation;
    return fc_replica_highest_head_in(replica, participant, incarnation, version, hash);
}

enum fc_err fc_replica_history(
    struct fc_replica *replica, const struct fc_hash *participant, fc_version below,
    enum fc_err (*each)(void *ctx, struct fc_span head_record, struct fc_span ops), void *ctx)
{
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_seen(replica, participant, &row);
    if (err != FC_OK)
        return err;
    struct fc_head_key key = fc_head_key(participant, below ? below : row.feed.version + 1);
    struct fc_replica_read read;
    struct fc_kv_cursor *cursor = NULL;
    err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_kv_cursor_open(read.txn, FC_TABLE_HEAD, &cursor);
    while (err == FC_OK) {
        struct fc_span found, value, record, ops;
        err = fc_kv_seek_before(cursor, fc_span(key.b, sizeof key.b), &found, &value);
        if (err == FC_OK && memcmp(found.data, participant->b, 32) != 0)
            err = FC_E_MISSING;
        if (err != FC_OK) {
            err = err == FC_E_MISSING ? FC_OK : err;
            break;
        }
        memcpy(key.b, found.data, sizeof key.b);
        err = fc_replica_head_parse(value, &record, &ops);
        if (err == FC_OK)
            err = each(ctx, record, ops);
    }
    fc_kv_cursor_close(cursor);
    fc_replica_read_end(&read);
    return err;
}
