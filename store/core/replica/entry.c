#include "store/core/replica/priv.h"

#include <assert.h>
#include <string.h>

#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/frame_checksum.h"

struct fc_missing_key fc_missing_key(uint32_t generation, const struct fc_hash *key_hash)
{
    struct fc_missing_key key;
    key.b[0] = 'M';
    fc_put_be32(key.b + 1, generation);
    memcpy(key.b + 5, key_hash->b, sizeof key_hash->b);
    return key;
}

/* -- one row and what is kept in step with it -------------------------------------------------- */

static enum fc_err version_del(struct fc_replica *replica, uint32_t generation,
                               const struct fc_entry *entry)
{
    struct fc_version_key key = fc_version_key(generation, entry->version, &entry->key_hash);
    enum fc_err err = fc_kv_del(replica->txn, FC_TABLE_BYVER, fc_span(key.b, sizeof key.b));
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err version_put(struct fc_replica *replica, uint32_t generation,
                               const struct fc_entry *entry,
                               const struct fc_frame_checksum *checksum)
{
    struct fc_version_key key = fc_version_key(generation, entry->version, &entry->key_hash);
    return fc_kv_put(replica->txn, FC_TABLE_BYVER, fc_span(key.b, sizeof key.b),
                     fc_span(checksum->bytes, checksum->len));
}

enum fc_err fc_missing_put(struct fc_txn *txn, const struct fc_replica_row *row,
                           const struct fc_entry *entry)
{
    struct fc_missing_key key = fc_missing_key(row->feed.generation, &entry->key_hash);
    uint8_t value[40];
    memcpy(value, row->feed.participant.b, 32);
    fc_put_be64(value + 32, entry->size);
    return fc_kv_put(txn, FC_TABLE_LOCAL, fc_span(key.b, sizeof key.b),
                     fc_span(value, sizeof value));
}

/* Takes away what an entry's content state left beside its row. */
static enum fc_err content_del(struct fc_replica *replica, struct fc_replica_row *row,
                               const struct fc_hash *key_hash, enum fc_content_state state)
{
    struct fc_entry_key content = fc_entry_key(row->feed.generation, key_hash);
    struct fc_missing_key missing = fc_missing_key(row->feed.generation, key_hash);
    enum fc_err err = FC_OK;
    switch (state) {
    case FC_CONTENT_PRESENT:
        err = fc_kv_del(replica->txn, FC_TABLE_CONTENT, fc_span(content.b, sizeof content.b));
        break;
    case FC_CONTENT_MISSING:
        row->feed.missing -= row->feed.missing > 0 ? 1 : 0;
        err = fc_kv_del(replica->txn, FC_TABLE_LOCAL, fc_span(missing.b, sizeof missing.b));
        break;
    case FC_CONTENT_REFUSED:
        break;
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err replaced(struct fc_replica *replica, struct fc_replica_row *row,
                            const struct fc_entry *old, const struct fc_entry *entry, bool keeps)
{
    enum fc_err err = FC_OK;
    if (old->version != entry->version)
        err = version_del(replica, row->feed.generation, old);
    if (err == FC_OK && !keeps)
        err = content_del(replica, row, &entry->key_hash, old->state);
    row->feed.entries -= row->feed.entries > 0 ? 1 : 0;
    row->feed.bytes -= row->feed.bytes > old->size ? old->size : row->feed.bytes;
    return err;
}

/* A row of ENTRY or CONTENT. */
static enum fc_err keyed_put(struct fc_replica *replica, enum fc_table table, uint32_t generation,
                             const struct fc_entry_put *put, struct fc_span value)
{
    struct fc_entry_key key = fc_entry_key(generation, &put->entry->key_hash);
    struct fc_span key_span = fc_span(key.b, sizeof key.b);
    return put->fresh ? fc_kv_append(replica->txn, table, key_span, value)
                      : fc_kv_put(replica->txn, table, key_span, value);
}

enum fc_err fc_replica_entry_write(struct fc_replica *replica, struct fc_replica_row *row,
                                   const struct fc_entry_put *put)
{
    const struct fc_entry *old = put->old, *entry = put->entry;
    uint32_t generation = row->feed.generation;
    bool present = entry->state == FC_CONTENT_PRESENT, comes = present && put->frame.data;
    bool keeps = old && present && old->state == FC_CONTENT_PRESENT;
    assert(!present || comes || keeps);
    /* A document that is kept has not been verified again, so it keeps its checksum too. */
    struct fc_frame_checksum checksum = {0};
    if (comes)
        checksum = fc_frame_checksum_of(entry, put->frame);
    else if (keeps)
        checksum = fc_frame_checksum_stored(replica->txn, generation, old);
    if (old && old->state == FC_CONTENT_PRESENT && (comes || !present))
        replica->removals.count++;
    enum fc_err err = FC_OBSERVE(replica, put, generation, old, entry,
                                 (struct fc_observed_content){put->frame, put->plain, keeps});
    if (err == FC_OK && old)
        err = replaced(replica, row, old, entry, keeps);
    fc_buf_clear(&replica->row);
    if (err == FC_OK)
        err = fc_entry_write(entry, &replica->row);
    if (err == FC_OK)
        err = keyed_put(replica, FC_TABLE_ENTRY, generation, put, fc_buf_span(&replica->row));
    if (err == FC_OK)
        err = version_put(replica, generation, entry, &checksum);
    if (err == FC_OK && comes)
        err = keyed_put(replica, FC_TABLE_CONTENT, generation, put, put->frame);
    if (err == FC_OK && entry->state == FC_CONTENT_MISSING) {
        row->feed.missing++;
        err = fc_missing_put(replica->txn, row, entry);
    }
    row->feed.entries++;
    row->feed.bytes += entry->size;
    return err;
}

enum fc_err fc_replica_entry_put(struct fc_replica *replica, struct fc_replica_row *row,
                                 const struct fc_entry *entry, struct fc_span frame, bool fresh)
{
    struct fc_entry old;
    struct fc_entry_put put = {.entry = entry, .frame = frame, .fresh = fresh};
    enum fc_err err = FC_E_MISSING;
    fc_buf_clear(&replica->old);
    if (!fresh)
        err =
            fc_entry_get(replica->txn, row->feed.generation, &entry->key_hash, &replica->old, &old);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    put.old = err == FC_OK ? &old : NULL;
    return fc_replica_entry_write(replica, row, &put);
}

static enum fc_err deleted_put(struct fc_replica *replica, struct fc_replica_row *row,
                               const struct fc_hash *key_hash, fc_version version)
{
    struct fc_version_key key = fc_version_key(row->feed.generation, version, key_hash);
    row->deletes++;
    return fc_kv_put(replica->txn, FC_TABLE_DELETED, fc_span(key.b, sizeof key.b), fc_span("", 0));
}

enum fc_err fc_replica_entry_delete(struct fc_replica *replica, struct fc_replica_row *row,
                                    const struct fc_hash *key_hash, fc_version version)
{
    struct fc_entry old;
    uint32_t generation = row->feed.generation;
    fc_buf_clear(&replica->old);
    enum fc_err err = fc_entry_get(replica->txn, generation, key_hash, &replica->old, &old);
    if (err != FC_OK)
        return err;
    struct fc_entry_key key = fc_entry_key(generation, key_hash);
    replica->removals.count++;
    err = FC_OBSERVE(replica, remove, generation, &old);
    if (err == FC_OK)
        err = version_del(replica, generation, &old);
    if (err == FC_OK)
        err = content_del(replica, row, key_hash, old.state);
    if (err == FC_OK)
        err = fc_kv_del(replica->txn, FC_TABLE_ENTRY, fc_span(key.b, sizeof key.b));
    if (err == FC_OK && version)
        err = deleted_put(replica, row, key_hash, version);
    row->feed.entries -= row->feed.entries > 0 ? 1 : 0;
    row->feed.bytes -= row->feed.bytes > old.size ? old.size : row->feed.bytes;
    return err;
}

/* -- recent deletes ---------------------------------------------------------------------------- */

/* Deletes the oldest rows until `keep` are left, whole versions at a time. */
static enum fc_err deletes_drop(struct fc_replica *replica, struct fc_replica_row *row,
                                uint32_t keep)
{
    static const struct fc_hash first;
    struct fc_version_key from = fc_version_key(row->feed.generation, 0, &first);
    struct fc_kv_scan scan =
        fc_kv_scan_from(replica->txn, FC_TABLE_DELETED, fc_span(from.b, sizeof from.b), 4);
    while (fc_kv_scan_next(&scan)) {
        fc_version version = fc_get_be64(scan.key.data + 4);
        if (row->deletes <= keep && version > row->feed.deletes_from)
            break;
        fc_kv_scan_del(&scan);
        row->deletes -= row->deletes > 0 ? 1 : 0;
        if (version > row->feed.deletes_from)
            row->feed.deletes_from = version;
    }
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_replica_deletes_trim(struct fc_replica *replica, struct fc_replica_row *row)
{
    return row->deletes > FC_DELETES_KEPT ? deletes_drop(replica, row, FC_DELETES_KEPT) : FC_OK;
}

enum fc_err fc_replica_deletes_reset(struct fc_replica *replica, struct fc_replica_row *row,
                                     fc_version from)
{
    enum fc_err err = row->deletes ? deletes_drop(replica, row, 0) : FC_OK;
    row->feed.deletes_from = from;
    return err;
}

/* -- reading ----------------------------------------------------------------------------------- */

enum fc_err fc_replica_entry(struct fc_replica *replica, const struct fc_hash *participant,
                             const struct fc_hash *key_hash, struct fc_buf *hold,
                             struct fc_entry *out)
{
    struct fc_replica_row row;
    struct fc_replica_read read;
    enum fc_err err = fc_replica_row_seen(replica, participant, &row);
    if (err == FC_OK)
        err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_entry_get(read.txn, row.feed.generation, key_hash, hold, out);
    fc_replica_read_end(&read);
    return err;
}

struct holders {
    struct fc_replica *replica;
    const struct fc_hash *key_hash;
    struct fc_buf hold;
    enum fc_err (*each)(void *ctx, const struct fc_hash *participant, const struct fc_entry *entry);
    void *ctx;
};

static enum fc_err look_in(void *ctx, const struct fc_replica_row *row)
{
    struct holders *holders = ctx;
    struct fc_replica_read read;
    struct fc_entry entry;
    if (row->feed.aside)
        return FC_OK;
    enum fc_err err = fc_replica_read_begin(holders->replica, &read);
    if (err != FC_OK)
        return err;
    fc_buf_clear(&holders->hold);
    err = fc_entry_get(read.txn, row->feed.generation, holders->key_hash, &holders->hold, &entry);
    fc_replica_read_end(&read);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    return holders->each(holders->ctx, &row->feed.participant, &entry);
}

enum fc_err fc_replica_holders(struct fc_replica *replica, const struct fc_hash *key_hash,
                               enum fc_err (*each)(void *ctx, const struct fc_hash *participant,
                                                   const struct fc_entry *entry),
                               void *ctx)
{
    struct holders holders = {replica, key_hash, {0}, each, ctx};
    enum fc_err err = fc_replica_rows_each(replica, look_in, &holders);
    fc_buf_finish(&holders.hold);
    return err;
}

enum fc_err fc_replica_entries_all(struct fc_replica *replica, const struct fc_hash *participant,
                                   const struct fc_hash *after,
                                   enum fc_err (*each)(void *ctx, const struct fc_entry *entry),
                                   void *ctx)
{
    static const struct fc_hash first;
    struct fc_replica_row row;
    struct fc_replica_read read;
    enum fc_err err = fc_replica_row_seen(replica, participant, &row);
    if (err == FC_OK)
        err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_entry_key from = fc_entry_key(row.feed.generation, after ? after : &first);
    struct fc_kv_scan scan =
        fc_kv_scan_from(read.txn, FC_TABLE_ENTRY, fc_span(from.b, sizeof from.b), 4);
    while (fc_kv_scan_next(&scan)) {
        struct fc_hash key_hash;
        struct fc_entry entry;
        memcpy(key_hash.b, scan.key.data + 4, sizeof key_hash.b);
        if (after && fc_hash_eq(&key_hash, after))
            continue;
        scan.err = fc_entry_parse(&key_hash, scan.value, &entry);
        if (scan.err == FC_OK)
            scan.err = each(ctx, &entry);
    }
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    return err;
}

struct showing {
    enum fc_err (*each)(void *ctx, const struct fc_entry *entry);
    void *ctx;
};

static enum fc_err show_whole(void *ctx, const struct fc_entry *entry)
{
    const struct showing *showing = ctx;
    if (fc_part_is(entry->key) || fc_restricted_is(entry->key))
        return FC_OK;
    return showing->each(showing->ctx, entry);
}

enum fc_err fc_replica_entries(struct fc_replica *replica, const struct fc_hash *participant,
                               const struct fc_hash *after,
                               enum fc_err (*each)(void *ctx, const struct fc_entry *entry),
                               void *ctx)
{
    struct showing showing = {each, ctx};
    return fc_replica_entries_all(replica, participant, after, show_whole, &showing);
}

bool fc_replica_hidden(const struct fc_replica *replica, const struct fc_hash *participant,
                       fc_version version)
{
    struct fc_participant who;
    /* A rotation that did not carry the certificate over ended the participant's membership. */
    if (fc_ledger_participant(replica->ledger, participant, &who) != FC_OK)
        return true;
    if (!who.revocation)
        return false;
    const struct fc_revocation *revocation = &who.revocation->revocation;
    return revocation->mode == FC_REVOKE_REMOVE || version > revocation->last_valid;
}

enum fc_err fc_replica_prove(struct fc_replica *replica, const struct fc_hash *participant,
                             const struct fc_hash *key_hash, struct fc_buf *out)
{
    struct fc_replica_row row;
    struct fc_replica_read read;
    enum fc_err err = fc_replica_row_whole(replica, participant, &row);
    if (err == FC_OK)
        err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_tree_prove(read.txn, row.feed.generation, key_hash, out);
    fc_replica_read_end(&read);
    return err;
}
