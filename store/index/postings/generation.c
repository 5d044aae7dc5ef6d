/* The life cycle of a generation, which is one stored copy of a feed, in the search index:
 *
 * 1. STAGED: a full sync is fetching it. Its entries are indexed in large batches, in order of key
 * hash. `upto` in the generation's row is the last key hash done. `index->staged` estimates how
 * many entries are waiting, in all generations together.
 * 2. HELD: it has become the feed's current copy. The remaining entries are indexed, and it becomes
 * visible.
 * 3. DROPPED: it is hidden at once, and purged in steps.
 *
 * An indexed entry is called a document, and has a number. A set of documents (struct fc_docs) is
 * stored as one row for each chunk of FC_DOCS_CHUNK consecutive numbers. Showing or hiding a
 * generation leaves its terms alone, and changes the set of visible documents, FC_SET_SEEN.
 *
 * Updates are skipped while the index is absent or has to be rebuilt, which fc_index_idle tests. */
#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/preanalysis.h"
#include "store/index/postings/internal.h"
#include "store/index/postings/part_rows.h"
#include "store/index/postings/verdict_rows.h"

/* Where the key hash starts in the keys of FC_TABLE_ENTRY, FC_TABLE_BYVER and ENTRY rows. */
enum { GENERATION_BYTES = 4, VERSION_KEY_HASH_AT = 12, ENTRY_ROW_HASH_AT = 5 };

enum fc_err fc_index_generation_new(struct fc_index *index, uint32_t generation,
                                    const struct fc_hash *participant)
{
    const struct fc_index_generation row = {.participant = *participant};
    if (fc_index_idle(index))
        return FC_OK;
    return fc_index_generation_put(index, generation, &row);
}

/* Sets `row->contested` and `row->seen_max` from the ledger. `seen_max` is the highest visible
 * version, so 0 hides everything. `aside` says that the feed is set aside, which hides it after a
 * rollback of its head. */
void fc_index_judge(const struct fc_ledger *ledger, bool aside, struct fc_index_generation *row)
{
    struct fc_participant member;
    row->contested = false;
    row->seen_max = 0;
    if (aside || fc_ledger_participant(ledger, &row->participant, &member) != FC_OK)
        return;

    /* A revoked participant's entries are either all hidden, or shown up to the last valid version
     * and marked as contested. */
    row->contested = member.contested || member.recovery_frozen || member.revocation;
    row->seen_max = UINT64_MAX;
    if (member.revocation)
        row->seen_max = member.revocation->revocation.mode == FC_REVOKE_REMOVE
                            ? 0
                            : member.revocation->revocation.last_valid;
}

/* Removes documents with versions above `seen_max` from `docs`. */
static enum fc_err hide_later_versions(struct fc_index *index, uint32_t generation,
                                       fc_version seen_max, struct fc_docs *docs)
{
    static const struct fc_hash lowest_hash;
    if (seen_max == UINT64_MAX)
        return FC_OK;

    struct fc_version_key from = fc_version_key(generation, seen_max + 1, &lowest_hash);
    struct fc_kv_scan scan = fc_kv_scan_from(index->txn, FC_TABLE_BYVER,
                                             fc_span(from.b, sizeof from.b), GENERATION_BYTES);
    while (fc_kv_scan_next(&scan)) {
        struct fc_hash key_hash;
        uint32_t doc;
        memcpy(key_hash.b, scan.key.data + VERSION_KEY_HASH_AT, sizeof key_hash.b);
        scan.err = fc_index_doc_find(index->txn, generation, &key_hash, &doc);
        if (scan.err == FC_OK)
            fc_docs_remove(docs, doc);
        else if (scan.err == FC_E_MISSING)
            scan.err = FC_OK;
    }
    return fc_kv_scan_end(&scan);
}

/* Removes `all`, a generation's documents, from a stored set, and adds `members` instead. `members`
 * is a subset of `all`, or NULL for none. */
static enum fc_err replace_set_members(struct fc_index *index, enum fc_docs_set set,
                                       const struct fc_docs *all, const struct fc_docs *members)
{
    enum fc_err err = FC_OK;
    for (uint32_t chunk = 0; err == FC_OK; chunk++) {
        /* Skip to the next chunk in which `all` has a document. */
        chunk = fc_docs_chunk(all, chunk);
        if (chunk == UINT32_MAX)
            break;

        uint32_t *list = malloc(FC_DOCS_CHUNK * sizeof *list);
        struct fc_docs *set_docs = list ? fc_docs_create() : nullptr;
        struct fc_index_key key = fc_index_key_set(set, chunk);
        err = set_docs ? fc_index_docs_get(index->txn, &key, chunk, set_docs) : FC_E_NOMEM;
        if (err == FC_OK) {
            fc_docs_minus(set_docs, all);
            /* List the members from this chunk onwards, and drop those of later chunks. */
            size_t count = fc_docs_up(members, chunk << FC_DOCS_CHUNK_BITS, list, FC_DOCS_CHUNK);
            while (count > 0 && list[count - 1] >> FC_DOCS_CHUNK_BITS != chunk)
                count--;
            fc_docs_add_many(set_docs, list, count);
            err = fc_index_docs_put(index, &key, chunk, set_docs);
        }
        fc_docs_destroy(set_docs);
        free(list);
    }
    return err;
}

/* Updates the sets of visible and contested documents to match the generation's row. */
static enum fc_err update_visibility(struct fc_index *index, uint32_t generation,
                                     const struct fc_index_generation *row)
{
    /* The generation's MERGED rows list its documents. */
    struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_MERGED, generation);
    struct fc_docs *all = fc_docs_create(), *visible = nullptr;
    bool is_current = row->state == FC_GENERATION_HELD;
    enum fc_err err = all ? fc_index_docs_all(index->txn, fc_index_span(&prefix), all) : FC_E_NOMEM;
    if (err == FC_OK) {
        visible = is_current && row->seen_max > 0 ? fc_docs_copy(all) : fc_docs_create();
        err = visible ? FC_OK : FC_E_NOMEM;
    }
    if (err == FC_OK && fc_docs_count(visible) > 0)
        err = hide_later_versions(index, generation, row->seen_max, visible);
    if (err == FC_OK)
        err = replace_set_members(index, FC_SET_SEEN, all, visible);
    if (err == FC_OK)
        err = replace_set_members(index, FC_SET_CONTESTED, all,
                                  is_current && row->contested ? all : nullptr);
    fc_docs_destroy(all);
    fc_docs_destroy(visible);
    return err;
}

static enum fc_err save_and_update_visibility(struct fc_index *index, uint32_t generation,
                                              const struct fc_index_generation *row)
{
    enum fc_err err = fc_index_generation_put(index, generation, row);
    if (err != FC_OK)
        return err;
    return update_visibility(index, generation, row);
}

/* -- full syncs -------------------------------------------------------------------------------- */

/* Starts analysing a staged entry on another thread, and keeps the result in `index->early`.
 * `plain` is the entry's uncompressed content. fc_index_takes rules out the entries that are never
 * indexed. */
enum fc_err fc_index_look_ahead(struct fc_index *index, uint32_t generation,
                                const struct fc_entry *entry, struct fc_span plain)
{
    if (fc_index_idle(index) || !fc_index_takes(entry->key))
        return FC_OK;
    if (!index->early)
        index->early = fc_preanalysis_create(index->analyser);
    if (!index->early)
        return FC_E_NOMEM;
    return fc_preanalysis_put(index->early, generation, entry, plain);
}

/* Discards what fc_index_look_ahead has prepared for a generation. */
void fc_index_forget_ahead(struct fc_index *index, uint32_t generation)
{
    if (!index || !index->early)
        return;
    fc_preanalysis_forget(index->early, generation);
    if (!fc_preanalysis_is_idle(index->early))
        return;
    fc_preanalysis_destroy(index->early);
    index->early = nullptr;
}

/* Buffers all of a generation's entries that are not indexed yet, and writes whenever the buffer is
 * full. */
static enum fc_err buffer_unindexed(struct fc_bulk *bulk, uint32_t generation)
{
    uint32_t added;
    bool done = false;
    enum fc_err err = FC_OK;
    while (err == FC_OK && !done) {
        err = fc_bulk_add(bulk, generation, UINT32_MAX, &added, &done);
        if (err == FC_OK && fc_bulk_full(bulk))
            err = fc_bulk_write(bulk);
    }
    return err;
}

static enum fc_err index_rest_in_bulk(struct fc_index *index, uint32_t generation)
{
    struct fc_bulk *bulk = nullptr;
    enum fc_err err = fc_bulk_create(index, &bulk);
    if (err == FC_OK)
        err = buffer_unindexed(bulk, generation);
    if (err == FC_OK)
        err = fc_bulk_write(bulk);
    fc_bulk_destroy(bulk);
    return err;
}

/* If no more than this many entries are waiting, they are not indexed in bulk. Each gets a pending
 * row, which holds its terms until they are merged into the index together with those of other
 * feeds. */
enum { SMALL_SYNC_ENTRIES = 256 };

/* Indexes the generation's entries whose key hashes are above `upto`. */
static enum fc_err index_rest_one_by_one(struct fc_index *index, uint32_t generation,
                                         const struct fc_hash *upto)
{
    struct fc_entry_key from = fc_entry_key(generation, upto);
    struct fc_buf entry_buf = {};
    struct fc_kv_scan scan = fc_kv_scan_from(index->txn, FC_TABLE_ENTRY,
                                             fc_span(from.b, sizeof from.b), GENERATION_BYTES);
    while (fc_kv_scan_next(&scan)) {
        struct fc_entry entry;
        struct fc_hash key_hash;
        struct fc_span frame;
        memcpy(key_hash.b, scan.key.data + GENERATION_BYTES, sizeof key_hash.b);
        if (fc_hash_eq(&key_hash, upto))
            continue;

        fc_buf_clear(&entry_buf);
        scan.err = fc_entry_get(index->txn, generation, &key_hash, &entry_buf, &entry);
        if (scan.err == FC_OK)
            scan.err = fc_entry_frame(index->txn, generation, &entry, &frame);
        if (scan.err == FC_OK)
            scan.err = fc_index_put(index, generation, nullptr, &entry,
                                    (struct fc_observed_content){.frame = frame});
    }
    fc_buf_finish(&entry_buf);
    return fc_kv_scan_end(&scan);
}

/* Called when a full sync has received all its entries. Full syncs run in parallel and end close
 * together, so this indexes what all of them have staged. `next` returns their generations one by
 * one, and then 0. */
enum fc_err fc_index_generation_through(struct fc_index *index, uint32_t (*next)(void *ctx),
                                        void *ctx)
{
    struct fc_bulk *bulk = nullptr;
    if (fc_index_idle(index) || index->staged <= SMALL_SYNC_ENTRIES)
        return FC_OK;

    enum fc_err err = fc_bulk_create(index, &bulk);
    while (err == FC_OK) {
        const uint32_t generation = next(ctx);
        if (generation == 0)
            break;
        err = buffer_unindexed(bulk, generation);
    }
    if (err == FC_OK)
        err = fc_bulk_write(bulk);
    fc_bulk_destroy(bulk);
    return err;
}

/* Keeps the index up with the running full syncs, and is called at each commit. `next` returns
 * their generations one by one, and then 0.
 *
 * A term has one row for each chunk of document numbers. To write those rows only once, this
 * function does nothing until enough entries are staged to use up the current chunk. It then
 * indexes just that many. */
enum fc_err fc_index_follow(struct fc_index *index, uint32_t (*next)(void *ctx), void *ctx)
{
    struct fc_bulk *bulk = nullptr;
    uint32_t added;
    bool done;
    if (fc_index_idle(index))
        return FC_OK;
    uint32_t chunk_space = FC_DOCS_CHUNK - index->next_doc % FC_DOCS_CHUNK;
    if (index->staged < chunk_space)
        return FC_OK;

    enum fc_err err = fc_bulk_create(index, &bulk);
    while (err == FC_OK && chunk_space > 0) {
        const uint32_t generation = next(ctx);
        if (generation == 0)
            break;
        err = fc_bulk_add(bulk, generation, chunk_space, &added, &done);
        chunk_space -= added;
    }
    if (err == FC_OK)
        err = fc_bulk_write(bulk);
    fc_bulk_destroy(bulk);
    /* If the chunk was not filled, the estimate included entries of abandoned syncs. Reset it, or
     * every commit would scan again. */
    if (chunk_space > 0)
        index->staged = 0;
    return err;
}

/* -- state changes ----------------------------------------------------------------------------- */

/* Makes a staged generation its feed's current one: indexes its remaining entries and shows
 * them. */
enum fc_err fc_index_generation_keep(struct fc_index *index, uint32_t generation,
                                     const struct fc_ledger *ledger)
{
    struct fc_index_generation row;
    if (fc_index_idle(index))
        return FC_OK;

    /* Searches do not read the pending rows of staged entries, so merge those rows into the index
     * before the generation becomes visible. */
    enum fc_err err = fc_index_merge_staged(index);
    bool is_small = index->staged <= SMALL_SYNC_ENTRIES;
    if (err == FC_OK && !is_small)
        err = index_rest_in_bulk(index, generation);
    if (err == FC_OK)
        err = fc_index_generation_get(index->txn, generation, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;

    struct fc_hash upto = row.upto;
    row.state = FC_GENERATION_HELD;
    fc_index_judge(ledger, false, &row); /* the feed is not set aside */
    err = save_and_update_visibility(index, generation, &row);
    /* This must follow the change of state, because fc_index_put defers the entries of a staged
     * generation. */
    if (err == FC_OK && is_small)
        return index_rest_one_by_one(index, generation, &upto);
    return err;
}

/* Hides a generation that is no longer its feed's current copy. Its rows stay until
 * fc_index_generation_tidy purges them. */
enum fc_err fc_index_generation_drop(struct fc_index *index, uint32_t generation)
{
    struct fc_index_generation row;
    if (fc_index_idle(index))
        return FC_OK;
    enum fc_err err = fc_index_generation_get(index->txn, generation, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    if (row.state != FC_GENERATION_HELD)
        return FC_OK;
    row.state = FC_GENERATION_DROPPED;
    row.filling = false;
    return save_and_update_visibility(index, generation, &row);
}

/* Updates a generation's visibility after a change in the ledger, or in whether its feed is set
 * aside. */
enum fc_err fc_index_settle(struct fc_index *index, uint32_t generation,
                            const struct fc_ledger *ledger, bool aside)
{
    struct fc_index_generation row;
    if (fc_index_idle(index))
        return FC_OK;
    enum fc_err err = fc_index_generation_get(index->txn, generation, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    const struct fc_index_generation before = row;
    fc_index_judge(ledger, aside, &row);
    if (row.contested == before.contested && row.seen_max == before.seen_max)
        return FC_OK;
    return save_and_update_visibility(index, generation, &row);
}

/* -- purging ----------------------------------------------------------------------------------- */

/* Finds the generation's first indexed entry. Returns FC_E_MISSING if there is none. */
static enum fc_err first_indexed_entry(struct fc_index *index, uint32_t generation,
                                       struct fc_hash *key_hash)
{
    static const struct fc_hash lowest_hash;
    struct fc_index_key from = fc_index_key_entry(generation, &lowest_hash);
    struct fc_kv_scan scan =
        fc_kv_scan_from(index->txn, FC_TABLE_INDEX, fc_index_span(&from), ENTRY_ROW_HASH_AT);
    if (fc_kv_scan_next(&scan))
        memcpy(key_hash->b, scan.key.data + ENTRY_ROW_HASH_AT, sizeof key_hash->b);
    else if (scan.err == FC_OK)
        scan.err = FC_E_MISSING;
    return fc_kv_scan_end(&scan);
}

static enum fc_err delete_generation(struct fc_index *index, uint32_t generation)
{
    struct fc_index_key row = fc_index_key_doc(FC_INDEX_GENERATION, generation);
    enum fc_err err = fc_index_row_del(index, &row);
    for (uint32_t chunk = 0; err == FC_OK && chunk <= index->next_doc >> FC_DOCS_CHUNK_BITS;
         chunk++) {
        struct fc_index_key key = fc_index_key_generation(generation, chunk);
        err = fc_index_row_del(index, &key);
    }
    return err;
}

/* Purges a dropped generation. `*left` is a budget of rows, and is counted down. */
enum fc_err fc_index_generation_tidy(struct fc_index *index, uint32_t generation, uint32_t *left)
{
    struct fc_buf entry_buf = {};
    enum fc_err err = FC_OK;
    if (fc_index_idle(index))
        return FC_OK;

    while (err == FC_OK && *left > 0) {
        struct fc_hash key_hash;
        struct fc_entry entry;
        err = first_indexed_entry(index, generation, &key_hash);
        if (err != FC_OK)
            break;
        fc_buf_clear(&entry_buf);
        err = fc_entry_get(index->txn, generation, &key_hash, &entry_buf, &entry);
        if (err == FC_E_MISSING)
            err = FC_E_CORRUPT;
        if (err == FC_OK)
            err = fc_index_remove(index, generation, &entry);
        (*left)--;
    }
    fc_buf_finish(&entry_buf);
    if (err != FC_E_MISSING)
        return err;

    /* No indexed entry is left, so delete the generation's other rows: the rule violations of its
     * entries, and the list of its datasets' parts. */
    struct fc_index_key violations = fc_verdict_key_violation(generation, nullptr);
    err = fc_verdict_rows_delete(index, fc_index_span(&violations), left);
    if (err == FC_OK)
        err = fc_part_rows_purge(index, generation, left);
    /* If some budget is left, all those rows are gone. Documents that still wait to be purged may
     * refer to the generation, but that does not prevent its deletion. */
    if (err == FC_OK && *left > 0)
        return delete_generation(index, generation);
    return err;
}
