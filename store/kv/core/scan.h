/* Prefix scan over the rows of a table:
 *
 *     struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_INDEX, prefix);
 *     while (fc_kv_scan_next(&scan))
 *         scan.err = take(scan.key, scan.value);
 *     return fc_kv_scan_end(&scan);
 *
 * The first error, from the store or set by the loop, ends the scan and is returned at the end. */
#ifndef FC_STORE_KV_CORE_SCAN_H
#define FC_STORE_KV_CORE_SCAN_H

#include "store/kv/core/kv.h"

struct fc_kv_scan {
    struct fc_span key, value; /* of the current row; valid until the next write */
    enum fc_err err;
    bool through; /* there are no more rows */
    /* Private: */
    struct fc_txn *txn; /* NULL if the cursor is the caller's */
    enum fc_table table;
    struct fc_kv_cursor *cursor;
    struct fc_span from; /* the key at which the scan starts */
    size_t shared;       /* how many bytes of `from` a key must begin with */
    size_t key_len;      /* the length that a key must have, or 0 for any */
    bool begun;
};

/* Starts a scan of all rows whose keys begin with `prefix`, which is borrowed until the scan
 * ends. */
struct fc_kv_scan fc_kv_scan(struct fc_txn *txn, enum fc_table table, struct fc_span prefix);

/* Starts a scan at the key `from`. It continues while keys have the same length as `from`, and the
 * same first `prefix_len` bytes. */
struct fc_kv_scan fc_kv_scan_from(struct fc_txn *txn, enum fc_table table, struct fc_span from,
                                  size_t prefix_len);

/* Like fc_kv_scan, but with the caller's cursor, which stays open. */
struct fc_kv_scan fc_kv_scan_with(struct fc_kv_cursor *cursor, struct fc_span prefix);

/* Moves to the next row. Returns false at the end, or after an error. */
bool fc_kv_scan_next(struct fc_kv_scan *scan);

/* Deletes the current row; an error ends the scan. Not allowed in a scan from fc_kv_scan_with. */
void fc_kv_scan_del(struct fc_kv_scan *scan);
/* Ends the scan, and returns its first error. It must be called even if the loop was left early. */
enum fc_err fc_kv_scan_end(struct fc_kv_scan *scan);

#endif
