#include "store/kv/core/scan.h"

#include <string.h>

struct fc_kv_scan fc_kv_scan_from(struct fc_txn *txn, enum fc_table table, struct fc_span from,
                                  size_t prefix_len)
{
    struct fc_kv_scan scan = {
        .txn = txn, .table = table, .from = from, .shared = prefix_len, .key_len = from.len};
    scan.err = fc_kv_cursor_open(txn, table, &scan.cursor);
    return scan;
}

struct fc_kv_scan fc_kv_scan(struct fc_txn *txn, enum fc_table table, struct fc_span prefix)
{
    struct fc_kv_scan scan = fc_kv_scan_from(txn, table, prefix, prefix.len);
    scan.key_len = 0;
    return scan;
}

struct fc_kv_scan fc_kv_scan_with(struct fc_kv_cursor *cursor, struct fc_span prefix)
{
    return (struct fc_kv_scan){.cursor = cursor, .from = prefix, .shared = prefix.len};
}

static bool is_key_in_range(const struct fc_kv_scan *scan)
{
    return (scan->key_len == 0 || scan->key.len == scan->key_len) &&
           fc_span_begins(scan->key, fc_span(scan->from.data, scan->shared));
}

bool fc_kv_scan_next(struct fc_kv_scan *scan)
{
    if (scan->err != FC_OK || scan->through)
        return false;
    enum fc_err err;
    if (scan->begun)
        err = fc_kv_next(scan->cursor, &scan->key, &scan->value);
    else
        err = fc_kv_seek(scan->cursor, scan->from, &scan->key, &scan->value);
    scan->begun = true;
    scan->through = err != FC_OK || !is_key_in_range(scan);
    scan->err = err == FC_E_MISSING ? FC_OK : err;
    return !scan->through;
}

void fc_kv_scan_del(struct fc_kv_scan *scan)
{
    uint8_t key[FC_KV_KEY_BYTES_MAX]; /* the key to delete must not point into the store */
    memcpy(key, scan->key.data, scan->key.len);
    scan->err = fc_kv_del(scan->txn, scan->table, fc_span(key, scan->key.len));
}

enum fc_err fc_kv_scan_end(struct fc_kv_scan *scan)
{
    if (scan->txn)
        fc_kv_cursor_close(scan->cursor);
    scan->cursor = nullptr;
    return scan->err;
}

enum fc_err fc_kv_clear(struct fc_txn *txn, enum fc_table table)
{
    if (txn->ops->clear)
        return txn->ops->clear(txn, table);
    struct fc_kv_scan scan = fc_kv_scan(txn, table, (struct fc_span){});
    while (fc_kv_scan_next(&scan))
        fc_kv_scan_del(&scan);
    return fc_kv_scan_end(&scan);
}
