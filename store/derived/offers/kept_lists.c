#include "store/derived/offers/kept_lists.h"

#include "store/kv/core/scan.h"
#include "store/util/pack.h"

/* A key's prefix is 'S' and the name's scope (8 bytes) and id (4). The digest follows. */
enum { PREFIX_BYTES = 13, KEY_BYTES = PREFIX_BYTES + 32, DATE_BYTES = 8 };

static void put_prefix(uint8_t out[PREFIX_BYTES], struct fc_offer_name name)
{
    out[0] = 'S';
    fc_put_be64(out + 1, name.scope);
    fc_put_be32(out + 9, name.id);
}

/* A job's lists are pairs of a row's key and its value. */
void fc_kept_list_append(struct fc_buf *lists, const struct fc_kept_list *list)
{
    uint8_t key[KEY_BYTES], date[DATE_BYTES];
    struct fc_buf value = {};
    put_prefix(key, list->name);
    memcpy(key + PREFIX_BYTES, list->digest.b, sizeof list->digest.b);
    fc_put_be64(date, list->from_ms);
    fc_buf_append(&value, date, sizeof date);
    fc_buf_append(&value, list->credential.data, list->credential.len);
    fc_pack_bin(lists, fc_span(key, sizeof key));
    fc_pack_bin(lists, fc_buf_span(&value));
    lists->failed |= value.failed;
    fc_buf_finish(&value);
}

static enum fc_err delete_older(struct fc_txn *txn, struct fc_span key, uint64_t from_ms)
{
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_LOCAL, fc_span_head(key, PREFIX_BYTES));
    while (fc_kv_scan_next(&scan))
        if (scan.value.len < DATE_BYTES || fc_get_be64(scan.value.data) < from_ms)
            fc_kv_scan_del(&scan);
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_kept_lists_write(struct fc_replica *replica, struct fc_span lists)
{
    struct fc_unpack in;
    enum fc_err err = FC_OK;
    fc_unpack_init(&in, lists);
    while (in.pos < in.len && err == FC_OK) {
        const struct fc_span key = fc_unpack_bin(&in, KEY_BYTES);
        const struct fc_span value = fc_unpack_bin(&in, in.len);
        if (in.err != FC_OK)
            return in.err;
        err = delete_older(replica->txn, key, fc_get_be64(value.data));
        if (err == FC_OK)
            err = fc_kv_put(replica->txn, FC_TABLE_LOCAL, key, value);
    }
    return err;
}

enum fc_err fc_kept_lists_find(struct fc_txn *txn, const struct fc_offer_name *name,
                               struct fc_buf *out)
{
    uint8_t prefix[PREFIX_BYTES];
    put_prefix(prefix, name ? *name : (struct fc_offer_name){});
    struct fc_kv_scan scan =
        fc_kv_scan(txn, FC_TABLE_LOCAL, fc_span(prefix, name ? sizeof prefix : 1));
    while (fc_kv_scan_next(&scan)) {
        if (scan.key.len != KEY_BYTES || scan.value.len <= DATE_BYTES)
            continue;
        struct fc_kept_list list = {
            .name = {fc_get_be64(scan.key.data + 1), fc_get_be32(scan.key.data + 9)},
            .from_ms = fc_get_be64(scan.value.data),
            .credential = fc_span_from(scan.value, DATE_BYTES)};
        memcpy(list.digest.b, scan.key.data + PREFIX_BYTES, sizeof list.digest.b);
        fc_buf_append(out, &list, sizeof list);
        scan.err = fc_buf_check(out);
    }
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_kept_list_at(struct fc_replica *replica, size_t index, struct fc_buf *out)
{
    struct fc_replica_read read;
    struct fc_buf found = {};
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_kept_lists_find(read.txn, nullptr, &found);
    const struct fc_kept_list *lists = (const struct fc_kept_list *)(void *)found.data;
    if (err == FC_OK && index >= found.len / sizeof *lists)
        err = FC_E_MISSING;
    if (err == FC_OK) {
        fc_buf_append(out, lists[index].credential.data, lists[index].credential.len);
        err = fc_buf_check(out);
    }
    fc_buf_finish(&found);
    fc_replica_read_end(&read);
    return err;
}
