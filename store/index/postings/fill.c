/* Incremental index rebuild: the old rows are deleted, then all feeds' entries are indexed in
 * batches. Each feed's generation is current from the start and has a mark up to which it is
 * indexed; entries above the mark are pending, as in a full sync, and otherwise handled normally.
 * So entries may be added, changed and deleted between batches, and no final step is needed. */
#include "store/index/postings/fill.h"

#include <stdlib.h>

#include "store/index/postings/bulk.h"
#include "store/index/postings/merge_priv.h"
#include "store/index/postings/word_prefixes.h"

/* An index that will be queried has the table to itself. */
static bool owns_table(const struct fc_index *index)
{
    return index->role == FC_INDEX_ASKED && !index->other_side;
}

static bool is_anothers(const struct fc_index *index, struct fc_span key)
{
    return index->role != FC_INDEX_ASKED && !index->other_side &&
           key.data[0] >= FC_INDEX_OTHER_SIDE;
}

/* Clearing the whole table is much faster than deleting rows, but cannot be done in short steps. */
enum { LONG_STEP_ROWS = 1024 * 1024 };

enum fc_err fc_index_clear(struct fc_index *index, uint32_t rows_max, bool *more)
{
    /* So that no version mistakes the remaining rows for an index. */
    index->stale = index->changed = true;
    if (rows_max >= LONG_STEP_ROWS && owns_table(index)) {
        *more = false;
        return fc_kv_clear(index->txn, FC_TABLE_INDEX); /* the commit writes row INFO again */
    }
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, (struct fc_span){0});
    uint32_t left = rows_max;
    for (; left > 0 && fc_kv_scan_next(&scan) && !is_anothers(index, scan.key); left--)
        if (!(scan.key.len == 1 && scan.key.data[0] == FC_INDEX_INFO))
            fc_kv_scan_del(&scan);
    *more = left == 0;
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_index_fill_begin(struct fc_index *index, uint64_t epoch)
{
    enum fc_err err = fc_index_reset(index, epoch, true);
    index->filling = true;
    return err;
}

enum fc_err fc_index_fill_feed(struct fc_index *index, uint32_t generation,
                               const struct fc_hash *participant, const struct fc_ledger *ledger,
                               bool aside)
{
    struct fc_index_generation row = {
        .participant = *participant, .state = FC_GENERATION_HELD, .filling = true};
    fc_index_judge(ledger, aside, &row);
    return fc_index_generation_put(index, generation, &row);
}

enum fc_err fc_index_fill_load(struct fc_index *index, uint32_t generation,
                               const struct fc_hash *participant, uint64_t entries)
{
    uint32_t room = UINT32_MAX - index->staged;
    index->staged += entries < room ? (uint32_t)entries : room;
    return fc_index_generation_new(index, generation, participant);
}

/* The next unfinished generation; FC_E_MISSING: all are done. */
static enum fc_err next_filling(struct fc_index *index)
{
    struct fc_index_key from = fc_index_key_doc(FC_INDEX_GENERATION, index->filled_below);
    struct fc_kv_scan scan = fc_kv_scan_from(index->txn, FC_TABLE_INDEX, fc_index_span(&from), 1);
    struct fc_index_generation row = {.filling = false};
    while (!row.filling && fc_kv_scan_next(&scan)) {
        index->filled_below = fc_get_be32(scan.key.data + 1);
        scan.err = fc_index_generation_parse(scan.value, &row);
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    return err == FC_OK && !row.filling ? FC_E_MISSING : err;
}

static enum fc_err add_feeds(struct fc_index *index, struct fc_bulk *bulk, uint32_t left)
{
    enum fc_err err = FC_OK;
    for (bool done = true; err == FC_OK && done && left > 0;) {
        uint32_t added;
        err = next_filling(index);
        if (err == FC_OK)
            err = fc_bulk_add(bulk, index->filled_below, left, &added, &done);
        if (err == FC_OK)
            left -= added;
    }
    return err;
}

/* -- buffered words ---------------------------------------------------------------------------- */

/* Postings buffered across batches and written when a chunk of documents is full; otherwise each
 * batch would rewrite most word rows. After a restart they are recomputed from the documents
 * between held_from and held_to. */
struct filler {
    struct fc_bulk *bulk;
    uint32_t has_below; /* of the buffered documents */
    enum { GATHERING, CLOSING, WRITING } doing;
};
enum { WORDS_PER_ENTRY = 16 }; /* writing about this many takes as long as collecting one entry */

static void filler_destroy(void *data)
{
    struct filler *filler = data;
    fc_bulk_destroy(filler->bulk);
    free(filler);
}

static enum fc_err take_filler(struct fc_index *index, struct filler **out)
{
    *out = index->filler;
    if (*out)
        return FC_OK;
    struct filler *filler = calloc(1, sizeof *filler);
    enum fc_err err = filler ? fc_bulk_create(index, &filler->bulk) : FC_E_NOMEM;
    if (err != FC_OK) {
        free(filler);
        return err;
    }
    filler->has_below = index->held_from;
    index->filler = *out = filler;
    index->filler_destroy = filler_destroy;
    return FC_OK;
}

static enum fc_err finish(struct fc_index *index, uint32_t rows)
{
    bool more = false;
    enum fc_err err = fc_index_merge_purged(index, rows, &more);
    if (err != FC_OK || more)
        return err;
    index->purges = 0;
    index->filling = false;
    return FC_OK;
}

static enum fc_err gather(struct fc_index *index, struct filler *filler, uint32_t entries_max)
{
    uint32_t first = index->next_doc;
    enum fc_err err = add_feeds(index, filler->bulk, entries_max);
    bool through = err == FC_E_MISSING;
    if (err == FC_OK || through)
        err = fc_bulk_write_documents(filler->bulk);
    if (err != FC_OK)
        return err;
    if (index->next_doc > first) {
        index->held_from = index->held_from < index->held_to ? index->held_from : first;
        index->held_to = filler->has_below = index->next_doc;
    }
    bool full = fc_bulk_full(filler->bulk) || index->held_to - index->held_from >= index->held_max;
    if (index->held_from < index->held_to)
        filler->doing = through || full ? CLOSING : GATHERING;
    else if (through)
        err = finish(index, entries_max);
    return err;
}

static enum fc_err write_words(struct fc_index *index, struct filler *filler, uint32_t words_max)
{
    uint32_t chunk = index->held_from >> FC_DOCS_CHUNK_BITS;
    bool more;
    enum fc_err err = fc_bulk_words_write(filler->bulk, words_max, &more);
    if (err != FC_OK || more)
        return err;
    index->held_from = index->held_to = 0;
    filler->doing = GATHERING;
    return fc_word_prefixes_settle(index, chunk);
}

static enum fc_err do_part(struct fc_index *index, struct filler *filler, uint32_t entries_max)
{
    if (filler->has_below < index->held_to)
        return fc_bulk_recall(filler->bulk, &filler->has_below, index->held_to, entries_max);
    switch (filler->doing) {
    case GATHERING:
        return gather(index, filler, entries_max);
    case CLOSING:
        filler->doing = WRITING;
        return fc_bulk_words_begin(filler->bulk);
    case WRITING:
        return write_words(index, filler, entries_max * WORDS_PER_ENTRY);
    }
    return FC_OK;
}

enum fc_err fc_index_fill(struct fc_index *index, uint32_t entries_max)
{
    struct filler *filler;
    enum fc_err err = take_filler(index, &filler);
    index->changed = index->filler_ahead = true;
    if (err == FC_OK)
        err = do_part(index, filler, entries_max);
    if (err != FC_OK || !index->filling)
        fc_index_drop_filler(index);
    return err;
}
