/* Going over the rows of a table whose keys begin alike:
 *
 *     struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_INDEX, prefix);
 *     while (fc_kv_scan_next(&scan))
 *         scan.err = take(scan.key, scan.value);
 *     return fc_kv_scan_end(&scan);
 *
 * The first error, of the store or set by the loop, ends it and is what the end returns. */
#ifndef FC_STORE_KV_CORE_SCAN_H
#define FC_STORE_KV_CORE_SCAN_H

#include "store/kv/core/kv.h"

struct fc_kv_scan {
    struct fc_span key, value; /* of the row at hand; valid until the next write */
    enum fc_err err;
    bool through; /* there are no more rows */
    /* Its own: */
    struct fc_txn *txn; /* NULL: the cursor is the caller's */
    enum fc_table table;
    struct fc_kv_cursor *cursor;
    struct fc_span from;
    size_t shared, key_len; /* 0: of any length */
    bool begun;
};

/* All rows whose keys begin with `prefix`, which is borrowed. */
struct fc_kv_scan fc_kv_scan(struct fc_txn *txn, enum fc_table table, struct fc_span prefix);
/* Rows from `from` on, with keys as long as that and the same in the first `shared` bytes. */
struct fc_kv_scan fc_kv_scan_from(struct fc_txn *txn, enum fc_table table, struct fc_span from,
                                  size_t shared);
/* The first with a cursor of the caller's, which stays open. */
struct fc_kv_scan fc_kv_scan_with(struct fc_kv_cursor *cursor, struct fc_span prefix);
bool fc_kv_scan_next(struct fc_kv_scan *scan);
/* Deletes the row at hand; an error ends the scan. Not with a cursor of the caller's. */
void fc_kv_scan_del(struct fc_kv_scan *scan);
FC_MUST_USE enum fc_err fc_kv_scan_end(struct fc_kv_scan *scan);

#endif
