#include "store/core/replica/priv.h"

#include <string.h>

#include "store/core/replica/frame_checksum.h"

/* -- one entry --------------------------------------------------------------------------------- */

/* How frames go to the peer: opened, for blocks that are compressed as a whole, or as they are
 * kept. If one is found to be damaged here, the entry goes without its content. */
struct packing {
    struct fc_codec *codec; /* NULL: they go as they are kept */
    struct fc_replica *replica; /* checks each first, because a peer hangs up on a damaged one */
    const struct fc_hash *participant;
};

/* What a peer is given of one feed, and where that stands. */
struct reader {
    struct fc_txn *txn;
    struct packing packing;
    const struct fc_feed *feed;
    fc_version since;
    struct fc_resume *at;
    size_t len_max; /* of items and frames together */
    struct fc_buf *items, *frames;
};

static bool full(const struct reader *reader)
{
    return reader->items->len + reader->frames->len >= reader->len_max;
}

static void append_frame(struct fc_txn *txn, const struct packing *packing, uint32_t generation,
                         struct fc_span frame, const struct fc_entry *entry, struct fc_buf *frames)
{
    if (!fc_frame_checksum_matches(txn, generation, entry, frame) &&
        fc_damage_is_in_frame(packing->replica, entry, frame))
        fc_damage_report(packing->replica,
                         &(struct fc_entry_id){*packing->participant, entry->key_hash});
    else if (!packing->codec)
        fc_buf_append(frames, frame.data, frame.len);
    else if (fc_content_open(packing->codec, frame, entry->size, frames) == FC_E_NOMEM)
        frames->failed = true;
}

static enum fc_err append_entry(struct fc_txn *txn, const struct packing *packing,
                                uint32_t generation, const struct fc_entry *entry,
                                size_t frames_max, struct fc_buf *items, struct fc_buf *frames)
{
    struct fc_item item = {.key = entry->key,
                           .version = entry->version,
                           .status = entry->status,
                           .media_type = entry->media_type,
                           .size = entry->size,
                           .commitment = entry->commitment};
    struct fc_span frame;
    enum fc_err err = fc_entry_frame(txn, generation, entry, &frame);
    if (err != FC_OK)
        return err;
    if (frame.len > 0 && frames->len + frame.len <= frames_max) {
        size_t start = frames->len;
        append_frame(txn, packing, generation, frame, entry, frames);
        item.frame_len = (uint32_t)(frames->len - start);
        item.has_content = item.frame_len > 0;
        if (item.has_content)
            memcpy(item.salt, entry->salt, sizeof item.salt);
    }
    fc_item_write(&item, items);
    return items->failed || frames->failed ? FC_E_NOMEM : FC_OK;
}

enum fc_err fc_replica_append_entry(struct fc_replica *replica, struct fc_txn *txn,
                                    const struct fc_feed *feed, const struct fc_entry *entry,
                                    bool with_document, struct fc_buf *items, struct fc_buf *frames)
{
    struct packing packing = {NULL, replica, &feed->participant};
    enum fc_err err = fc_replica_codec(replica, &packing.codec);
    if (err != FC_OK)
        return err;
    return append_entry(txn, &packing, feed->generation, entry, with_document ? SIZE_MAX : 0, items,
                        frames);
}

static enum fc_err append_held(struct reader *reader, const struct fc_hash *key_hash)
{
    struct fc_entry_key key = fc_entry_key(reader->feed->generation, key_hash);
    struct fc_span value;
    struct fc_entry entry;
    enum fc_err err = fc_kv_get(reader->txn, FC_TABLE_ENTRY, fc_span(key.b, sizeof key.b), &value);
    if (err == FC_OK)
        err = fc_entry_parse(key_hash, value, &entry);
    if (err != FC_OK) /* damaged: the root will differ there, and a walk helps */
        return err == FC_E_MISSING || err == FC_E_CORRUPT ? FC_OK : err;
    return append_entry(reader->txn, &reader->packing, reader->feed->generation, &entry, SIZE_MAX,
                        reader->items, reader->frames);
}

/* -- a whole feed ------------------------------------------------------------------------------ */

static enum fc_err read_whole(struct reader *reader, bool *done)
{
    struct fc_hash *at = &reader->at->key_hash;
    struct fc_entry_key key = fc_entry_key(reader->feed->generation, at);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(reader->txn, FC_TABLE_ENTRY, from, 4);
    while (fc_kv_scan_next(&scan)) {
        struct fc_entry entry;
        if (fc_span_eq(scan.key, from))
            continue;
        if (full(reader))
            break;
        memcpy(at->b, scan.key.data + 4, sizeof at->b);
        if (fc_entry_parse(at, scan.value, &entry) == FC_OK)
            scan.err = append_entry(reader->txn, &reader->packing, reader->feed->generation, &entry,
                                    SIZE_MAX, reader->items, reader->frames);
    }
    *done = scan.through && scan.err == FC_OK;
    return fc_kv_scan_end(&scan);
}

/* -- changes ----------------------------------------------------------------------------------- */

static enum fc_err append_delete(struct reader *reader, fc_version version,
                                 const struct fc_hash *key_hash)
{
    struct fc_entry_key key = fc_entry_key(reader->feed->generation, key_hash);
    struct fc_span value;
    enum fc_err err = fc_kv_get(reader->txn, FC_TABLE_ENTRY, fc_span(key.b, sizeof key.b), &value);
    if (err != FC_E_MISSING)
        return err; /* put again since: it went with the entries */
    struct fc_item item = {.deleted = true, .version = version, .key_hash = *key_hash};
    fc_item_write(&item, reader->items);
    return fc_buf_check(reader->items);
}

/* Rows of BYVER or DELETED above `since`, from where `at` stands. */
static enum fc_err read_table(struct reader *reader, enum fc_table table, bool *through)
{
    static const struct fc_hash first;
    struct fc_resume *at = reader->at;
    bool resumes = at->version > reader->since;
    struct fc_version_key key =
        fc_version_key(reader->feed->generation, resumes ? at->version : reader->since + 1,
                       resumes ? &at->key_hash : &first);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(reader->txn, table, from, 4);
    while (fc_kv_scan_next(&scan)) {
        if (resumes && fc_span_eq(scan.key, from))
            continue;
        if (full(reader))
            break;
        at->version = fc_get_be64(scan.key.data + 4);
        memcpy(at->key_hash.b, scan.key.data + 12, sizeof at->key_hash.b);
        scan.err = table == FC_TABLE_BYVER ? append_held(reader, &at->key_hash)
                                           : append_delete(reader, at->version, &at->key_hash);
    }
    *through = scan.through && scan.err == FC_OK;
    return fc_kv_scan_end(&scan);
}

static enum fc_err read_since(struct reader *reader, bool *done)
{
    enum fc_err err = FC_OK;
    if (!reader->at->deletes) {
        bool through = false;
        err = read_table(reader, FC_TABLE_BYVER, &through);
        if (err != FC_OK || !through)
            return err;
        *reader->at = (struct fc_resume){.deletes = true};
    }
    return read_table(reader, FC_TABLE_DELETED, done);
}

/* Since another incarnation anything may have changed without a trace. */
static bool changes_known(const struct fc_feed *feed, fc_version since)
{
    return since == 0 || (fc_version_incarnation(since) == fc_version_incarnation(feed->version) &&
                          since >= feed->deletes_from);
}

enum form { OPENED, AS_KEPT };

static enum fc_err read_changes(struct fc_replica *replica, const struct fc_hash *participant,
                                fc_version since, struct fc_resume *at, size_t bytes_max,
                                enum form form, struct fc_buf *items, struct fc_buf *frames,
                                bool *done)
{
    *done = false;
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_whole(replica, participant, &row);
    if (err != FC_OK)
        return err;
    if (!changes_known(&row.feed, since))
        return FC_E_GAP;
    if (since > row.feed.version || (since == 0 && at->deletes)) {
        *done = true;
        return FC_OK;
    }
    struct fc_replica_read read;
    struct fc_codec *codec;
    err = fc_replica_codec(replica, &codec);
    if (err == FC_OK)
        err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct reader reader = {
        .txn = read.txn,
        .packing = {form == OPENED ? codec : NULL, replica, participant},
        .feed = &row.feed,
        .since = since,
        .at = at,
        .len_max = items->len + frames->len + (bytes_max ? bytes_max : 1),
        .items = items,
        .frames = frames};
    err = since == 0 ? read_whole(&reader, done) : read_since(&reader, done);
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_replica_read_changes(struct fc_replica *replica, const struct fc_hash *participant,
                                    fc_version since, struct fc_resume *at, size_t bytes_max,
                                    struct fc_buf *items, struct fc_buf *frames, bool *done)
{
    return read_changes(replica, participant, since, at, bytes_max, OPENED, items, frames, done);
}

enum fc_err fc_replica_read_packed(struct fc_replica *replica, const struct fc_hash *participant,
                                   fc_version since, struct fc_resume *at, size_t bytes_max,
                                   struct fc_buf *items, struct fc_buf *frames, bool *done)
{
    return read_changes(replica, participant, since, at, bytes_max, AS_KEPT, items, frames, done);
}

enum { COUNTED_MAX = 4096 }; /* a few words from a peer must not make for more work than this */

static enum fc_err count_since(struct fc_txn *txn, uint32_t generation, fc_version since,
                               uint64_t *entries, uint64_t *bytes)
{
    static const struct fc_hash first;
    struct fc_version_key from = fc_version_key(generation, since + 1, &first);
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_BYVER, fc_span(from.b, sizeof from.b), 4);
    while (*entries < COUNTED_MAX && fc_kv_scan_next(&scan)) {
        struct fc_hash key_hash;
        struct fc_entry entry;
        struct fc_span row;
        memcpy(key_hash.b, scan.key.data + 12, sizeof key_hash.b);
        struct fc_entry_key key = fc_entry_key(generation, &key_hash);
        scan.err = fc_kv_get(txn, FC_TABLE_ENTRY, fc_span(key.b, sizeof key.b), &row);
        if (scan.err == FC_OK && fc_entry_parse(&key_hash, row, &entry) == FC_OK) {
            *entries += 1;
            *bytes += entry.size;
        } else if (scan.err == FC_E_MISSING) {
            scan.err = FC_OK;
        }
    }
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_replica_count_changes(struct fc_replica *replica, const struct fc_hash *participant,
                                     fc_version since, uint64_t *entries, uint64_t *bytes)
{
    *entries = *bytes = 0;
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_whole(replica, participant, &row);
    if (err != FC_OK)
        return err;
    if (!changes_known(&row.feed, since))
        return FC_E_GAP;
    if (since == 0) {
        *entries = row.feed.entries;
        *bytes = row.feed.bytes;
        return FC_OK;
    }
    if (since >= row.feed.version)
        return FC_OK;
    struct fc_replica_read read;
    err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = count_since(read.txn, row.feed.generation, since, entries, bytes);
    fc_replica_read_end(&read);
    return err;
}

/* -- a walk ------------------------------------------------------------------------------------ */

static enum fc_err read_bucket(struct fc_txn *txn, const struct packing *as_kept, uint32_t generation,
                               const struct fc_prefix *prefix, struct fc_buf *items,
                               struct fc_buf *frames)
{
    struct fc_entry_key from = fc_entry_key(generation, &prefix->bits);
    size_t frames_max = frames->len + FC_BLOCK_BYTES; /* larger contents are pulled by themselves */
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_ENTRY, fc_span(from.b, sizeof from.b), 4);
    while (fc_kv_scan_next(&scan)) {
        struct fc_hash key_hash;
        struct fc_entry entry;
        memcpy(key_hash.b, scan.key.data + 4, sizeof key_hash.b);
        if (!fc_prefix_covers(prefix, &key_hash))
            break;
        if (fc_entry_parse(&key_hash, scan.value, &entry) == FC_OK)
            scan.err = append_entry(txn, as_kept, generation, &entry, frames_max, items, frames);
    }
    return fc_kv_scan_end(&scan);
}

static enum fc_err read_nodes(struct fc_txn *txn, uint32_t generation,
                              const struct fc_prefix *prefix, const struct fc_subtree children[16],
                              struct fc_buf *nodes)
{
    struct fc_walk_node walk[16];
    memset(walk, 0, sizeof walk);
    for (unsigned i = 0; i < 16; i++) {
        struct fc_prefix child = fc_prefix_child(*prefix, i);
        walk[i].self = children[i];
        if (children[i].count <= FC_BUCKET_MAX)
            continue;
        struct fc_subtree self;
        enum fc_err err =
            fc_tree_node(txn, generation, &child, &self, &walk[i].inner, walk[i].children);
        if (err != FC_OK)
            return err;
    }
    fc_walk_nodes_write(walk, nodes);
    return fc_buf_check(nodes);
}

enum fc_err fc_replica_read_walk(struct fc_replica *replica, const struct fc_hash *participant,
                                 const struct fc_prefix *prefix, struct fc_buf *nodes,
                                 struct fc_buf *items, struct fc_buf *frames)
{
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_whole(replica, participant, &row);
    if (err != FC_OK)
        return err;
    if (prefix->depth > FC_TREE_DEPTH_MAX)
        return FC_E_BOUND;
    struct fc_replica_read read;
    struct fc_subtree self, children[16];
    bool inner = false;
    const struct packing as_kept = {NULL, replica, participant};
    uint32_t generation = row.feed.generation;
    err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_tree_node(read.txn, generation, prefix, &self, &inner, children);
    if (err == FC_OK && inner)
        err = read_nodes(read.txn, generation, prefix, children, nodes);
    else if (err == FC_OK)
        err = read_bucket(read.txn, &as_kept, generation, prefix, items, frames);
    fc_replica_read_end(&read);
    return err;
}
