#include "store/derived/views/source.h"

#include <string.h>

#include "store/core/replica/priv.h"
#include "store/index/postings/priv.h"
#include "store/util/field_table.h"

enum { ROWS_PER_SCAN = 512, HASH_BYTES = sizeof(struct fc_hash) };

/* -- stamps ------------------------------------------------------------------------------------ */

/* The result is a list of pairs: a participant, and a hash that identifies the takedown. */
enum fc_err fc_feed_stamp_takedowns(struct fc_replica *source, struct fc_buf *out)
{
    for (size_t i = 0; i < fc_ledger_record_count(source->ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(source->ledger, i);
        if (held->record.type != FC_RECORD_TAKEDOWN ||
            !fc_ledger_in_force(source->ledger, &held->record.hash))
            continue;
        fc_buf_append(out, held->takedown.participant.b, HASH_BYTES);
        fc_buf_append(out, held->record.hash.b, HASH_BYTES);
    }

    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(source, &read);
    if (err != FC_OK)
        return err;
    struct fc_kv_scan scan = fc_kv_scan(read.txn, FC_TABLE_LOCAL, fc_span_str("T"));
    while (fc_kv_scan_next(&scan))
        if (scan.key.len == 1 + 2 * HASH_BYTES) /* see fc_takedown_key */
            fc_buf_append(out, scan.key.data + 1, scan.key.len - 1);
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    return err == FC_OK ? fc_buf_check(out) : err;
}

/* XORs the hashes of a participant's takedowns, so that their order does not matter. */
static struct fc_hash combine_takedowns(struct fc_span takedowns, const struct fc_hash *participant)
{
    struct fc_hash sum = {{0}};
    for (size_t at = 0; at < takedowns.len; at += (size_t)2 * HASH_BYTES) {
        if (memcmp(takedowns.data + at, participant->b, HASH_BYTES) != 0)
            continue;
        for (size_t i = 0; i < HASH_BYTES; i++)
            sum.b[i] ^= takedowns.data[at + HASH_BYTES + i];
    }
    return sum;
}

enum fc_err fc_feed_stamp_read(struct fc_replica *source, struct fc_span takedowns,
                               const struct fc_hash *participant, struct fc_feed_stamp *out)
{
    struct fc_replica_row row;
    struct fc_index_generation standing = {.participant = *participant};
    enum fc_err err = fc_replica_row_get(source, participant, &row);
    *out = (struct fc_feed_stamp){0};
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    /* This sets `contested` and `seen_max`, the last visible version, from the ledger. */
    fc_index_judge(source->ledger, row.feed.aside, &standing);
    *out = (struct fc_feed_stamp){.epoch = source->state.epoch,
                                  .generation = row.feed.generation,
                                  .version = row.feed.version,
                                  .deletes_from = row.feed.deletes_from,
                                  .missing = row.feed.missing,
                                  .damaged = row.feed.damaged,
                                  .contested = standing.contested,
                                  .visible_to = standing.seen_max,
                                  .head = row.feed.head_hash,
                                  .takedowns = combine_takedowns(takedowns, participant)};
    return FC_OK;
}

bool fc_feed_stamp_eq(const struct fc_feed_stamp *a, const struct fc_feed_stamp *b)
{
    _Static_assert(sizeof *a == 8 * sizeof(uint64_t) + 2 * sizeof a->head, "it has no padding");
    return memcmp(a, b, sizeof *a) == 0;
}

bool fc_feed_stamp_continues(const struct fc_feed_stamp *before, const struct fc_feed_stamp *now)
{
    if (before->generation == 0 || before->generation != now->generation ||
        before->epoch != now->epoch || before->damaged || now->damaged)
        return false;
    if (before->version == now->version)
        return fc_hash_eq(&before->head, &now->head);
    return before->version < now->version && now->deletes_from <= before->version &&
           fc_version_incarnation(before->version) == fc_version_incarnation(now->version);
}

#define UINT(member) FC_MEMBER_OF(FC_MEMBER_UINT, struct fc_feed_stamp, member, UINT64_MAX)
#define HASH(member) FC_MEMBER_OF(FC_MEMBER_FIXED, struct fc_feed_stamp, member, 0)
static const struct fc_member stamp_members[] = {UINT(epoch),
                                                 UINT(generation),
                                                 UINT(version),
                                                 UINT(deletes_from),
                                                 UINT(missing),
                                                 UINT(damaged),
                                                 UINT(contested),
                                                 UINT(visible_to),
                                                 HASH(head),
                                                 HASH(takedowns),
                                                 {0}};

void fc_feed_stamp_pack(const struct fc_feed_stamp *stamp, struct fc_buf *out)
{
    fc_fields_pack(out, stamp_members, stamp);
}

void fc_feed_stamp_unpack(struct fc_unpack *in, struct fc_feed_stamp *out)
{
    fc_fields_unpack(in, stamp_members, out);
}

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

enum fc_err fc_derived_source_missing(struct fc_replica *source, uint32_t generation,
                                      enum fc_err (*each)(void *ctx,
                                                          const struct fc_hash *key_hash),
                                      void *ctx)
{
    struct fc_hash key_hash = {{0}};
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

/* `value` is the entry's row, or empty if it has to be looked up. */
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

/* A scan of all entries goes by key, which is faster. Any other goes by version. The keys of all
 * three tables start with the generation, and end with the key hash. */
static enum fc_err scan_rows(struct fc_txn *txn, uint32_t generation,
                             const struct fc_change_scan *scan, struct fc_change_cursor *cursor,
                             uint64_t *rows)
{
    bool full_scan = scan->wanted && scan->since == 0, found = false;
    if (!full_scan && cursor->version <= scan->since)
        *cursor = (struct fc_change_cursor){.version = scan->since + 1};

    const struct fc_entry_key by_key = fc_entry_key(generation, &cursor->key_hash);
    const struct fc_version_key by_version =
        fc_version_key(generation, cursor->version, &cursor->key_hash);
    struct fc_span from =
        full_scan ? fc_span(by_key.b, sizeof by_key.b) : fc_span(by_version.b, sizeof by_version.b);
    enum fc_table changes = scan->wanted ? FC_TABLE_BYVER : FC_TABLE_DELETED;
    struct fc_kv_scan table =
        fc_kv_scan_from(txn, full_scan ? FC_TABLE_ENTRY : changes, from, sizeof generation);

    uint32_t read = 0;
    while (!found && read < ROWS_PER_SCAN && fc_kv_scan_next(&table)) {
        if (fc_span_eq(table.key, from))
            continue;
        read++;
        cursor->version = full_scan ? 0 : fc_get_be64(table.key.data + sizeof generation);
        memcpy(cursor->key_hash.b, table.key.data + table.key.len - HASH_BYTES, HASH_BYTES);
        if (scan->wanted)
            table.err = check_wanted(txn, generation, scan, &cursor->key_hash, table.value, &found);
        else
            found = true;
    }

    *rows += read;
    enum fc_err err = fc_kv_scan_end(&table);
    if (err != FC_OK || found)
        return err;
    return read == ROWS_PER_SCAN ? FC_E_AGAIN : FC_E_MISSING;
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
