#include "store/derived/views/source.h"

#include <string.h>

#include "store/core/replica/local_rows.h"
#include "store/core/replica/state.h"
#include "store/core/replica/tables.h"
#include "store/kv/core/scan.h"

enum { ROWS_PER_SCAN = 512, HASH_BYTES = sizeof(struct fc_hash) };

/* -- feeds and entries ------------------------------------------------------------------------- */

uint64_t fc_derived_side_changes(const struct fc_replica *source)
{
    return source->side_changes;
}

static enum fc_err append_id(void *ids, const struct fc_replica_row *row)
{
    fc_buf_append(ids, row->feed.participant.b, HASH_BYTES);
    return fc_buf_check(ids);
}

enum fc_err fc_derived_source_feeds(struct fc_replica *source, struct fc_buf *ids)
{
    return fc_replica_rows_each(source, append_id, ids);
}

enum fc_err fc_derived_source_entry(struct fc_replica *source, const struct fc_hash *participant,
                                    const struct fc_hash *key_hash, struct fc_buf *storage,
                                    struct fc_entry *out)
{
    struct fc_replica_row row;
    struct fc_replica_read read;
    enum fc_err err = fc_replica_row_get(source, participant, &row);
    if (err == FC_OK)
        err = fc_replica_read_begin(source, &read);
    if (err != FC_OK)
        return err;
    err = fc_entry_get(read.txn, row.feed.generation, key_hash, storage, out);
    fc_replica_read_end(&read);
    return err == FC_E_CORRUPT ? FC_E_MISSING : err;
}

enum fc_err fc_derived_source_withholds(struct fc_replica *source,
                                        const struct fc_hash *participant,
                                        const struct fc_entry *entry, bool *withholds)
{
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(source, &read);
    if (err != FC_OK)
        return err;
    err = fc_replica_withheld(source, read.txn, participant, entry, withholds);
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_derived_source_each_missing(struct fc_replica *source, uint32_t generation,
                                           enum fc_err (*each)(void *ctx,
                                                               const struct fc_hash *key_hash),
                                           void *ctx)
{
    struct fc_hash key_hash = {{0}};
    /* Each missing content has a row whose key ends in the entry's key hash. The bytes before that
     * hash are the same for the whole generation, so they serve as the scan's prefix. */
    const struct fc_missing_key key = fc_missing_key(generation, &key_hash);
    const size_t prefix = sizeof key.b - HASH_BYTES;
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(source, &read);
    if (err != FC_OK)
        return err;
    struct fc_kv_scan scan = fc_kv_scan(read.txn, FC_TABLE_LOCAL, fc_span(key.b, prefix));
    while (fc_kv_scan_next(&scan) && scan.key.len == sizeof key.b) {
        memcpy(key_hash.b, scan.key.data + prefix, HASH_BYTES);
        scan.err = each(ctx, &key_hash);
    }
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    return err;
}

/* -- changes ----------------------------------------------------------------------------------- */

/* Sets `*wanted` to whether the scan accepts the entry's key. `value` is the entry's row, or empty
 * if that has to be looked up. An absent or damaged entry is not wanted. */
static enum fc_err check_wanted(struct fc_txn *txn, uint32_t generation,
                                const struct fc_change_scan *scan, const struct fc_hash *key_hash,
                                struct fc_span value, bool *wanted)
{
    struct fc_entry_key key = fc_entry_key(generation, key_hash);
    struct fc_entry entry;
    enum fc_err err = FC_OK;
    if (value.len == 0)
        err = fc_kv_get(txn, FC_TABLE_ENTRY, fc_span(key.b, sizeof key.b), &value);
    *wanted =
        err == FC_OK && fc_entry_parse(key_hash, value, &entry) == FC_OK && scan->wanted(entry.key);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Does the work of fc_change_scan_next. The table that is read depends on what the scan selects:
 *
 * - All entries (`wanted` is set and `since` is 0): FC_TABLE_ENTRY, which saves a look-up for each
 *   entry. Its keys are the generation and the key hash.
 * - Changed entries (`wanted` is set and `since` is not 0): FC_TABLE_BYVER. Its keys are the
 *   generation, the version and the key hash.
 * - Deleted entries (`wanted` is NULL): FC_TABLE_DELETED, with keys like those of
 *   FC_TABLE_BYVER. */
static enum fc_err scan_rows(struct fc_txn *txn, uint32_t generation,
                             const struct fc_change_scan *scan, struct fc_change_cursor *cursor,
                             uint64_t *rows)
{
    bool full_scan = scan->wanted && scan->since == 0, found = false;
    /* A new cursor starts at the first version after `since`. */
    if (!full_scan && cursor->version <= scan->since)
        *cursor = (struct fc_change_cursor){.version = scan->since + 1};

    const struct fc_entry_key by_key = fc_entry_key(generation, &cursor->key_hash);
    const struct fc_version_key by_version =
        fc_version_key(generation, cursor->version, &cursor->key_hash);
    struct fc_span from =
        full_scan ? fc_span(by_key.b, sizeof by_key.b) : fc_span(by_version.b, sizeof by_version.b);
    enum fc_table version_table = scan->wanted ? FC_TABLE_BYVER : FC_TABLE_DELETED;
    /* Scan from the cursor for as long as the keys begin with this generation. */
    struct fc_kv_scan table =
        fc_kv_scan_from(txn, full_scan ? FC_TABLE_ENTRY : version_table, from, sizeof generation);

    uint32_t rows_read = 0;
    while (!found && rows_read < ROWS_PER_SCAN && fc_kv_scan_next(&table)) {
        /* The row at the cursor itself was dealt with by the previous call. */
        if (fc_span_eq(table.key, from))
            continue;
        rows_read++;
        cursor->version = full_scan ? 0 : fc_get_be64(table.key.data + sizeof generation);
        memcpy(cursor->key_hash.b, table.key.data + table.key.len - HASH_BYTES, HASH_BYTES);
        const struct fc_span entry_row = full_scan ? table.value : (struct fc_span){};
        if (scan->wanted)
            table.err = check_wanted(txn, generation, scan, &cursor->key_hash, entry_row, &found);
        else
            found = true;
    }

    *rows += rows_read;
    enum fc_err err = fc_kv_scan_end(&table);
    if (err != FC_OK || found)
        return err;
    return rows_read == ROWS_PER_SCAN ? FC_E_AGAIN : FC_E_MISSING;
}

enum fc_err fc_change_scan_next(struct fc_replica *source, const struct fc_change_scan *scan,
                                struct fc_change_cursor *cursor, uint64_t *rows)
{
    struct fc_replica_row row;
    struct fc_replica_read read;
    enum fc_err err = fc_replica_row_get(source, &scan->participant, &row);
    if (err == FC_OK)
        err = fc_replica_read_begin(source, &read);
    if (err != FC_OK)
        return err;
    err = scan_rows(read.txn, row.feed.generation, scan, cursor, rows);
    fc_replica_read_end(&read);
    return err;
}
