/* A section rule is stored as a takedown record (store/core/record/rule.h). Its participant is the
 * federation's id, its key is the hash of the section's name, and its `commitment` is the hash of
 * the manifest. */
#include "store/core/rules/pieces.h"

#include <assert.h>

#include "store/core/ledger/rules.h"
#include "store/core/replica/local_rows.h"
#include "store/core/replica/state.h"

/* Returns the key of the replica's copy in table LOCAL: the letter 'R', followed by the hash. */
static struct fc_local_key piece_key(const struct fc_hash *hash)
{
    struct fc_local_key key = {.b = {'R'}, .len = 1 + sizeof hash->b};
    memcpy(key.b + 1, hash->b, sizeof hash->b);
    return key;
}

static bool has_hash(struct fc_span piece, const struct fc_hash *hash)
{
    struct fc_hash actual = fc_piece_hash(piece);
    return fc_hash_eq(&actual, hash);
}

enum fc_err fc_piece_store_copy(struct fc_replica *replica, struct fc_span piece)
{
    assert(replica->txn);
    struct fc_hash hash = fc_piece_hash(piece);
    struct fc_local_key key = piece_key(&hash);
    return fc_kv_put(replica->txn, FC_TABLE_LOCAL, fc_span(key.b, key.len), piece);
}

enum fc_err fc_piece_read_copy(struct fc_replica *replica, const struct fc_hash *hash,
                               struct fc_buf *out)
{
    struct fc_local_key key = piece_key(hash);
    struct fc_replica_read read;
    struct fc_span piece;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_kv_get(read.txn, FC_TABLE_LOCAL, fc_span(key.b, key.len), &piece);
    if (err == FC_OK && !has_hash(piece, hash))
        err = FC_E_MISSING; /* a damaged copy is replaced from a feed */
    if (err == FC_OK)
        fc_buf_append(out, piece.data, piece.len);
    fc_replica_read_end(&read);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

/* Called for each participant that has an entry under a piece's key. Appends the participant's id
 * to the buffer `ctx` if the entry's content is present and has a size that a piece can have. */
static enum fc_err collect_holder(void *ctx, const struct fc_hash *participant,
                                  const struct fc_entry *entry)
{
    if (entry->state == FC_CONTENT_PRESENT && entry->size > 0 &&
        entry->size <= FC_SECTION_PIECE_BYTES)
        fc_buf_append(ctx, participant->b, sizeof participant->b);
    return fc_buf_check(ctx);
}

enum fc_err fc_piece_read_from_feeds(struct fc_replica *replica, const struct fc_hash *hash,
                                     struct fc_buf *out)
{
    char key[FC_CARRIER_KEY_BYTES];
    struct fc_hash key_hash = fc_key_hash(fc_carrier_key(hash, key)), holder;
    struct fc_buf holders = {}, piece = {};
    bool found = false;
    enum fc_err err = fc_replica_holders(replica, &key_hash, collect_holder, &holders);
    for (size_t at = 0; at < holders.len && err == FC_OK && !found; at += sizeof holder.b) {
        memcpy(holder.b, holders.data + at, sizeof holder.b);
        fc_buf_clear(&piece);
        /* Anyone can publish other bytes under the key. */
        found = fc_replica_content(replica, &holder, &key_hash, &piece) == FC_OK &&
                has_hash(fc_buf_span(&piece), hash);
    }
    if (found)
        fc_buf_append(out, piece.data, piece.len);
    fc_buf_finish(&holders);
    fc_buf_finish(&piece);
    if (err != FC_OK)
        return err;
    if (!found)
        return FC_E_MISSING;
    return fc_buf_check(out);
}

enum fc_err fc_piece_find(struct fc_replica *replica, const struct fc_hash *hash,
                          struct fc_buf *out)
{
    enum fc_err err = fc_piece_read_copy(replica, hash, out);
    if (err != FC_E_MISSING)
        return err;
    return fc_piece_read_from_feeds(replica, hash, out);
}

/* The callback of fc_section_join. A missing piece may still arrive, so it yields FC_E_AGAIN. */
static enum fc_err fetch(void *ctx, const struct fc_hash *hash, struct fc_buf *out)
{
    enum fc_err err = fc_piece_find(ctx, hash, out);
    return err == FC_E_MISSING ? FC_E_AGAIN : err;
}

enum fc_err fc_rules_section_data(struct fc_replica *replica, const struct fc_hash *manifest,
                                  struct fc_buf *out)
{
    return fc_section_join(manifest, fetch, replica, out);
}

enum fc_err fc_rules_section(struct fc_replica *replica, struct fc_span name, struct fc_buf *out)
{
    struct fc_hash name_hash = fc_key_hash(name);
    /* The ruling is the rule in force for this section, and `held` is the record that contains
     * it. */
    struct fc_ruling ruling = fc_ledger_ruling(replica->ledger, &replica->federation, &name_hash);
    if (ruling.rule.kind != FC_RULE_SECTION)
        return FC_E_MISSING;
    return fc_rules_section_data(replica, &ruling.held->takedown.commitment, out);
}

/* Appends a manifest's hash, and those of its pieces if `read` finds the manifest. */
static enum fc_err list_manifest(struct fc_replica *replica, const struct fc_hash *hash,
                                 enum fc_err (*read)(struct fc_replica *replica,
                                                     const struct fc_hash *hash,
                                                     struct fc_buf *out),
                                 struct fc_buf *hashes)
{
    struct fc_buf bytes = {};
    struct fc_manifest manifest;
    fc_buf_append(hashes, hash->b, sizeof hash->b);
    enum fc_err err = read(replica, hash, &bytes);
    if (err == FC_OK && fc_manifest_parse(fc_buf_span(&bytes), &manifest) == FC_OK)
        fc_buf_append(hashes, manifest.hashes.data, manifest.hashes.len);
    fc_buf_finish(&bytes);
    if (err == FC_OK || err == FC_E_MISSING)
        return fc_buf_check(hashes);
    return err;
}

struct listing {
    struct fc_replica *replica;
    struct fc_buf *hashes;
};

static enum fc_err list_section(void *ctx, const struct fc_ruling *ruling)
{
    struct listing *listing = ctx;
    if (ruling->rule.kind != FC_RULE_SECTION)
        return FC_OK;
    return list_manifest(listing->replica, &ruling->held->takedown.commitment, fc_piece_read_copy,
                         listing->hashes);
}

enum fc_err fc_pieces_in_force(struct fc_replica *replica, struct fc_buf *hashes)
{
    struct listing listing = {replica, hashes};
    return fc_ledger_rulings(replica->ledger, &replica->federation, list_section, &listing);
}

enum fc_err fc_pieces_of_carried_rules(struct fc_replica *replica, struct fc_buf *hashes)
{
    const size_t count = fc_ledger_record_count(replica->ledger);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_held *held = fc_ledger_record_at(replica->ledger, i);
        struct fc_rule rule;
        if (held->record.type == FC_RECORD_TAKEDOWN &&
            fc_hash_eq(&held->takedown.participant, &replica->federation) &&
            fc_ledger_in_force(replica->ledger, &held->record.hash) &&
            fc_rule_read(held->takedown.reason, &rule) && rule.kind == FC_RULE_SECTION)
            err = list_manifest(replica, &held->takedown.commitment, fc_piece_find, hashes);
    }
    return err;
}
