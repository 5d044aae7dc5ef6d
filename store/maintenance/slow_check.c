#include "store/maintenance/slow_check.h"

#include <string.h>

#include "store/kv/core/scan.h"
#include "store/maintenance/priv.h"

/* What a step's tree nodes and a feed's heads count as, in bytes. */
enum { BUCKET_BYTES = 2048, HEAD_BYTES = 2048 };

struct step {
    struct fc_replica *replica;
    struct fc_txn *txn;
    struct fc_replica_row row;
    uint64_t bytes;
};

static enum fc_err find_feed(struct step *step, const struct fc_hash *from)
{
    struct fc_kv_cursor *cursor = nullptr;
    enum fc_err err = fc_kv_cursor_open(step->txn, FC_TABLE_FEED, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_replica_row_next(cursor, fc_span(from->b, sizeof from->b), &step->row);
    fc_kv_cursor_close(cursor);
    return err;
}

static enum fc_err check_heads(struct step *step)
{
    struct fc_verify verify = {
        .replica = step->replica, .txn = step->txn, .ledger = step->replica->ledger};
    struct fc_replica_row row = step->row;
    const enum fc_err err = fc_verify_heads(&verify, &row);
    step->bytes += (uint64_t)step->row.heads * HEAD_BYTES;
    return err == FC_OK && verify.damages > 0 ? FC_E_CORRUPT : err;
}

/* Descends to the bucket that covers `key_hash`, checking each node against its parent. */
static enum fc_err find_bucket(const struct step *step, const struct fc_hash *key_hash,
                               struct fc_prefix *prefix)
{
    struct fc_hash expected = step->row.feed.root;
    *prefix = (struct fc_prefix){};
    for (;;) {
        struct fc_subtree self, children[16];
        bool is_inner;
        const enum fc_err err =
            fc_tree_node(step->txn, step->row.feed.generation, prefix, &self, &is_inner, children);
        if (err != FC_OK)
            return err;
        if (!fc_hash_eq(&self.hash, &expected) || (is_inner && prefix->depth >= FC_TREE_DEPTH_MAX))
            return FC_E_CORRUPT;
        if (!is_inner)
            return FC_OK;
        const unsigned nibble = fc_nibble(key_hash, prefix->depth);
        expected = children[nibble].hash;
        *prefix = fc_prefix_child(*prefix, nibble);
    }
}

/* The tree has vouched for the fields that are in the entry's leaf. This checks the others. */
static enum fc_err check_entry(struct step *step, const struct fc_hash *key_hash,
                               struct fc_span row)
{
    const uint32_t generation = step->row.feed.generation;
    struct fc_entry entry;
    struct fc_span frame, value;
    enum fc_err err = fc_entry_parse(key_hash, row, &entry);
    if (err != FC_OK)
        return err;
    const struct fc_hash actual = fc_key_hash(entry.key);
    const struct fc_version_key version = fc_version_key(generation, entry.version, key_hash);
    err = fc_kv_get(step->txn, FC_TABLE_BYVER, fc_span(version.b, sizeof version.b), &value);
    if (err == FC_E_MISSING || !fc_hash_eq(&actual, key_hash))
        return FC_E_CORRUPT;
    if (err == FC_OK)
        err = fc_entry_frame(step->txn, generation, &entry, &frame);
    if (err != FC_OK || entry.state != FC_CONTENT_PRESENT)
        return err;
    step->bytes += row.len + entry.size;
    if (fc_damage_is_in_frame(step->replica, &entry, frame))
        fc_damage_report(step->replica,
                         &(struct fc_entry_id){step->row.feed.participant, *key_hash});
    return FC_OK;
}

static enum fc_err check_bucket(struct step *step, const struct fc_prefix *prefix)
{
    const struct fc_entry_key from = fc_entry_key(step->row.feed.generation, &prefix->bits);
    struct fc_kv_scan scan =
        fc_kv_scan_from(step->txn, FC_TABLE_ENTRY, fc_span(from.b, sizeof from.b), 4);
    while (fc_kv_scan_next(&scan)) {
        struct fc_hash key_hash;
        memcpy(key_hash.b, scan.key.data + 4, sizeof key_hash.b);
        if (!fc_prefix_covers(prefix, &key_hash))
            break;
        scan.err = check_entry(step, &key_hash, scan.value);
    }
    return fc_kv_scan_end(&scan);
}

/* Adds 1 to the number in the first `nibbles` of a hash. Returns false if that wraps to zero. */
static bool increment(struct fc_hash *hash, unsigned nibbles)
{
    while (nibbles-- > 0) {
        const unsigned shift = nibbles % 2 == 0 ? 4 : 0;
        const unsigned next = (fc_nibble(hash, nibbles) + 1) % 16;
        hash->b[nibbles / 2] =
            (uint8_t)((hash->b[nibbles / 2] & ~(15U << shift)) | (next << shift));
        if (next != 0)
            return true;
    }
    return false;
}

/* Returns FC_E_CORRUPT if the feed's rows are damaged. */
static enum fc_err check_feed(struct step *step, const struct fc_hash *key_hash,
                              struct fc_prefix *bucket)
{
    enum fc_err err = fc_hash_is_zero(key_hash) ? check_heads(step) : FC_OK;
    if (err == FC_OK)
        err = find_bucket(step, key_hash, bucket);
    return err == FC_OK ? check_bucket(step, bucket) : err;
}

static enum fc_err check_next(struct step *step, struct fc_entry_id *position)
{
    struct fc_prefix bucket = {}; /* at depth 0 it covers the whole feed */
    enum fc_err err = find_feed(step, &position->participant);
    if (err != FC_OK)
        return err;
    if (!fc_hash_eq(&step->row.feed.participant, &position->participant))
        *position = (struct fc_entry_id){.participant = step->row.feed.participant};

    /* A feed that is marked as damaged is being fetched again already. */
    if (!step->row.feed.damaged)
        err = check_feed(step, &position->key_hash, &bucket);
    if (err == FC_E_CORRUPT) {
        fc_damage_report(step->replica, nullptr);
        bucket = (struct fc_prefix){};
    } else if (err != FC_OK) {
        return err;
    }
    position->key_hash = bucket.bits;
    const bool has_more = increment(&position->key_hash, bucket.depth) ||
                          increment(&position->participant, 2 * sizeof position->participant.b);
    return has_more ? FC_OK : FC_E_MISSING;
}

enum fc_err fc_slow_check_step(struct fc_replica *replica, struct fc_entry_id *position,
                               uint64_t *bytes)
{
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct step step = {.replica = replica, .txn = read.txn, .bytes = BUCKET_BYTES};
    err = check_next(&step, position);
    *bytes += step.bytes;
    fc_replica_read_end(&read);
    return err;
}
