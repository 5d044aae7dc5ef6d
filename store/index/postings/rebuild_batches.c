/* Incremental index rebuild: the old rows are deleted, then all feeds' entries are indexed
 * ("filling"). A step, or batch, is one transaction. It is divided into slices, between which the
 * time is checked.
 *
 * Each feed's generation (its stored copy) is indexed in order of key hash, and its row records how
 * far, in `upto`. Changes to entries up to there update the index as usual, and later entries are
 * picked up when the rebuild reaches them. So entries may be added, changed and deleted between
 * steps, and no catching up is needed at the end.
 *
 * Most of a document's rows are written at once. Its words and name are "held" in memory with those
 * of many others, then sorted and written together; see struct filler. */
#include <stdatomic.h>
#include <stdlib.h>

#include "store/index/postings/internal.h"
#include "store/index/postings/merge_priv.h"
#include "store/index/postings/supplements.h"
#include "store/index/postings/word_prefixes.h"
#include "store/util/thread_pool.h"

enum { SLICE_ENTRIES = 64 };

/* The budget is counted in entries. These say how many cleared rows, written words or written names
 * take about as long as indexing one entry. */
enum { CLEARED_PER_ENTRY = 16, WORDS_PER_ENTRY = 16, NAMES_PER_ENTRY = 4 };

/* Takes the next slice of work from the step's budget. Returns its size in entries, or 0 if the
 * step is over. */
static uint32_t next_slice(struct fc_fill_step *step)
{
    uint32_t slice = step->entries;
    if (step->has_time && slice > SLICE_ENTRIES)
        slice = SLICE_ENTRIES;
    if (step->has_time && step->begun && !step->has_time(step->ctx))
        slice = 0;
    step->begun = true;
    step->entries -= slice;
    return slice;
}

/* -- clearing ---------------------------------------------------------------------------------- */

/* Whether this is the active index being rebuilt in place. There is then no second
 * one in the table. */
static bool owns_table(const struct fc_index *index)
{
    return index->role == FC_INDEX_ACTIVE && !index->other_side;
}

/* Of two indexes, the one on the "other side" has a prefix byte that sorts after all plain keys. A
 * scan of the plain one must stop there. */
static bool belongs_to_other_index(const struct fc_index *index, struct fc_span key)
{
    return index->role != FC_INDEX_ACTIVE && !index->other_side &&
           key.data[0] >= FC_INDEX_OTHER_SIDE;
}

/* Clearing the whole table is much faster than deleting rows, but cannot be done in short steps. */
enum { LONG_STEP_ROWS = 1024 * 1024 };

/* Deletes up to `rows_max` of the index's rows, but not the INFO row with its metadata. */
static enum fc_err clear_rows(struct fc_index *index, uint32_t rows_max, bool *more)
{
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, (struct fc_span){});
    uint32_t left = rows_max;
    for (; left > 0 && fc_kv_scan_next(&scan) && !belongs_to_other_index(index, scan.key); left--)
        if (!(scan.key.len == 1 && scan.key.data[0] == FC_INDEX_INFO))
            fc_kv_scan_del(&scan);
    *more = left == 0;
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_index_clear(struct fc_index *index, struct fc_fill_step *step, bool *more)
{
    /* Mark the index as stale, so that no release mistakes the remaining rows for an index. */
    index->stale = index->changed = true;
    const bool needs_short_steps =
        step->has_time || step->entries * CLEARED_PER_ENTRY < LONG_STEP_ROWS;
    /* Unless the table can be cleared in one go, its rows are deleted slice by slice. */
    *more = needs_short_steps || !owns_table(index);
    if (!*more)
        return fc_kv_clear(index->txn, FC_TABLE_INDEX); /* the commit writes row INFO again */

    enum fc_err err = FC_OK;
    while (err == FC_OK && *more) {
        const uint32_t slice = next_slice(step);
        if (slice == 0)
            break;
        err = clear_rows(index, slice * CLEARED_PER_ENTRY, more);
    }
    return err;
}

/* -- feeds ------------------------------------------------------------------------------------- */

enum fc_err fc_index_fill_begin(struct fc_index *index, uint64_t epoch)
{
    /* Start from an empty index that is not stale, so that it receives updates. */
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
    /* Set the feed's visibility in `row` from the ledger. */
    fc_index_judge(ledger, aside, &row);
    return fc_index_generation_put(index, generation, &row);
}

enum fc_err fc_index_fill_load(struct fc_index *index, uint32_t generation,
                               const struct fc_hash *participant, uint64_t entries)
{
    uint32_t headroom = UINT32_MAX - index->staged;
    index->staged += entries < headroom ? (uint32_t)entries : headroom;
    return fc_index_generation_new(index, generation, participant);
}

/* Advances `*generation` to the first that is still filling. Returns FC_E_MISSING if all are
 * done. */
static enum fc_err next_unfinished_generation(struct fc_index *index, uint32_t *generation,
                                              struct fc_index_generation *row)
{
    struct fc_index_key from = fc_index_key_doc(FC_INDEX_GENERATION, *generation);
    struct fc_kv_scan scan = fc_kv_scan_from(index->txn, FC_TABLE_INDEX, fc_index_span(&from), 1);
    row->filling = false;
    while (!row->filling && fc_kv_scan_next(&scan)) {
        *generation = fc_get_be32(scan.key.data + 1);
        scan.err = fc_index_generation_parse(scan.value, row);
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    return err == FC_OK && !row->filling ? FC_E_MISSING : err;
}

/* -- the rebuild's state in memory ------------------------------------------------------------- */

/* The state of a rebuild that lasts from step to step. Words and names are buffered across steps
 * and written once for many documents, because each step would otherwise rewrite most of their
 * pages.
 *
 * The buffered documents are those numbered from `index->held_from` up to `index->held_to`. They
 * lie in one chunk, the range of FC_DOCS_CHUNK numbers that a word's row covers. The two bounds are
 * stored, so that the buffers can be recomputed after a restart. */
struct filler {
    struct fc_index *index;
    struct fc_service_guesser guesser;
    struct fc_bulk *bulk;        /* writes documents, and buffers their words */
    struct fc_read_ahead *ahead; /* analyses upcoming entries on other threads */
    struct fc_held_names names;
    struct fc_word_prefixes_writer prefixes; /* writes the index of word prefixes */
    uint32_t buffered_end; /* the number after that of the last buffered document */
    /* The phases repeat in this order for each group of buffered documents. */
    enum { BUFFERING, SORTING, WRITING_WORDS, WRITING_NAMES, WRITING_PREFIXES } phase;
    bool is_timed;                 /* an event loop drives it, and must not wait for the sorting */
    struct fc_thread_pool *sorter; /* while it exists, it owns `bulk`, `names` and `sort_err` */
    atomic_bool sorted;
    enum fc_err sort_err;
};

static void join_sorter(struct filler *filler)
{
    if (filler->sorter)
        fc_thread_pool_take(filler->sorter);
    fc_thread_pool_destroy(filler->sorter);
    filler->sorter = nullptr;
}

static void filler_destroy(void *data)
{
    struct filler *filler = data;
    join_sorter(filler);
    fc_bulk_destroy(filler->bulk);
    fc_read_ahead_destroy(filler->ahead);
    fc_held_names_finish(&filler->names);
    fc_service_guesser_finish(&filler->guesser);
    free(filler);
}

static enum fc_err prepare_entry(void *ctx, const struct fc_entry *entry, struct fc_team_entry *job)
{
    struct filler *filler = ctx;
    if (!fc_index_takes(entry->key))
        return FC_E_MISSING;
    return fc_supplement_guess(filler->index, &filler->guesser, entry->version, job);
}

static enum fc_err get_or_create_filler(struct fc_index *index, struct filler **out)
{
    *out = index->filler;
    if (*out)
        return FC_OK;

    struct filler *filler = calloc(1, sizeof *filler);
    if (!filler)
        return FC_E_NOMEM;
    filler->index = index;
    filler->ahead = fc_read_ahead_create(index->analyser, prepare_entry, filler);
    enum fc_err err = filler->ahead ? fc_bulk_create(index, &filler->bulk) : FC_E_NOMEM;
    if (err != FC_OK) {
        filler_destroy(filler);
        return err;
    }

    fc_bulk_for_rebuild(filler->bulk, filler->ahead, &filler->names);
    filler->buffered_end = index->held_from;
    index->filler = *out = filler;
    index->filler_destroy = filler_destroy;
    return FC_OK;
}

/* -- sorting ----------------------------------------------------------------------------------- */

/* Sorts the buffered names and words. It has the signature of a thread pool's job. */
static size_t sort_buffers(void *ctx, void *tools, void *data)
{
    (void)ctx;
    (void)tools;
    struct filler *filler = data;
    struct fc_stemmer *stemmer = nullptr;
    fc_held_names_sort(&filler->names);
    filler->sort_err = fc_stemmer_create(&stemmer);
    if (filler->sort_err == FC_OK)
        filler->sort_err = fc_bulk_words_begin(filler->bulk, stemmer);
    fc_stemmer_destroy(stemmer);
    atomic_store(&filler->sorted, true);
    return 0;
}

static void begin_sorting(struct filler *filler)
{
    filler->phase = SORTING;
    atomic_store(&filler->sorted, false);
    filler->sorter = filler->is_timed ? fc_thread_pool_run_one(sort_buffers, filler) : nullptr;
}

/* Waits for the sorting thread or, if none was started, sorts on this one. */
static enum fc_err end_sorting(struct filler *filler)
{
    if (filler->sorter)
        join_sorter(filler);
    else
        sort_buffers(nullptr, nullptr, filler);
    filler->phase = WRITING_WORDS;
    return filler->sort_err;
}

bool fc_index_fill_waits(const struct fc_index *index)
{
    struct filler *filler = index->filler;
    return filler && filler->sorter && !atomic_load(&filler->sorted);
}

/* -- buffering --------------------------------------------------------------------------------- */

/* Queues further entries for analysis on other threads, until the queue is full. */
static enum fc_err read_ahead(struct fc_index *index, struct fc_read_ahead *ahead)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && !fc_read_ahead_is_full(ahead)) {
        struct fc_index_generation row;
        uint32_t generation = fc_read_ahead_generation(ahead);
        /* All generations below `filled_below` are fully indexed already. */
        generation = generation > index->filled_below ? generation : index->filled_below;
        err = next_unfinished_generation(index, &generation, &row);
        if (err == FC_OK)
            err = fc_read_ahead_read(ahead, index->txn, generation, &row.upto);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Indexes up to `left` entries, from the unfinished generations in ascending order.
 * `index->filled_below` serves as the cursor: it is advanced to the generation that is being
 * indexed. Returns FC_E_MISSING if all generations are finished. */
static enum fc_err add_entries(struct fc_index *index, struct filler *filler, uint32_t left)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && left > 0 && !fc_bulk_full(filler->bulk)) {
        struct fc_index_generation row;
        uint32_t added = 0;
        bool done;
        err = next_unfinished_generation(index, &index->filled_below, &row);
        if (err == FC_OK)
            err = read_ahead(index, filler->ahead);
        if (err == FC_OK)
            err = fc_bulk_add(filler->bulk, index->filled_below,
                              left < SLICE_ENTRIES ? left : SLICE_ENTRIES, &added, &done);
        left -= added;
    }
    return err;
}

/* Purges up to `rows` documents that were deleted meanwhile. Once none is left, the rebuild is
 * complete. */
static enum fc_err purge_and_complete(struct fc_index *index, uint32_t rows)
{
    bool more = false;
    enum fc_err err = fc_index_merge_purged(index, rows, &more);
    if (err != FC_OK || more)
        return err;
    index->purges = 0;
    index->filling = false;
    return FC_OK;
}

/* Whether it is time to sort and write the buffers. If the caller's thread has to sort, at most
 * about `index->held_max` documents are buffered, which keeps the sort short. If another thread
 * sorts (`is_timed`), a long sort does no harm. The limit is then multiplied so that its default,
 * FC_INDEX_HELD_MAX, becomes a whole chunk. */
static bool has_buffered_enough(const struct fc_index *index, const struct filler *filler)
{
    uint32_t held_max =
        index->held_max * (filler->is_timed ? FC_DOCS_CHUNK / FC_INDEX_HELD_MAX : 1);
    return fc_bulk_full(filler->bulk) || index->held_to - index->held_from >= held_max;
}

/* Does one step of the BUFFERING phase: writes the rows of the next documents, and buffers their
 * words and names. The step has one of three outcomes:
 *
 * - More entries are left and the buffers have space, so the phase continues.
 * - The buffers are full enough or hold the last entries, so SORTING begins.
 * - No entries are left and the buffers are empty, so the final purge runs, which ends the
 *   rebuild. */
static enum fc_err buffer_entries(struct fc_index *index, struct filler *filler,
                                  struct fc_fill_step *step)
{
    uint32_t first = index->next_doc, slice = 0;
    enum fc_err err = FC_OK;
    while (err == FC_OK && !fc_bulk_full(filler->bulk)) {
        slice = next_slice(step);
        if (slice == 0)
            break;
        err = add_entries(index, filler, slice);
    }
    bool all_indexed = err == FC_E_MISSING;
    if (err == FC_OK || all_indexed)
        err = fc_bulk_write_documents(filler->bulk);
    if (err != FC_OK)
        return err;

    /* Extend the range of buffered documents by those that were just added. */
    if (index->next_doc > first) {
        if (index->held_from >= index->held_to) /* nothing was buffered before */
            index->held_from = first;
        index->held_to = filler->buffered_end = index->next_doc;
    }
    if (index->held_from < index->held_to) {
        if (all_indexed || has_buffered_enough(index, filler))
            begin_sorting(filler);
        return FC_OK;
    }

    /* Nothing is held. If no entries are left either, spend the rest of the step on the final
     * purge. */
    for (; all_indexed && err == FC_OK && index->filling && slice > 0; slice = next_slice(step))
        err = purge_and_complete(index, slice);
    return err;
}

/* -- writing the buffers ----------------------------------------------------------------------- */

/* Starts the WRITING_PREFIXES phase. Documents that were added between steps are merged into the
 * index first. If that were left to a later publish, the publish would have to rewrite the
 * prefixes. */
static enum fc_err begin_prefixes(struct fc_index *index, struct filler *filler)
{
    enum fc_err err = fc_index_merge(index, true);
    filler->phase = WRITING_PREFIXES;
    if (err != FC_OK)
        return err;
    return fc_word_prefixes_begin(index, index->held_from >> FC_DOCS_CHUNK_BITS, &filler->prefixes);
}

/* Does one slice of the current WRITING phase, and moves to the next phase if that finishes it.
 * `entries` is the slice's budget. */
static enum fc_err write_slice(struct fc_index *index, struct filler *filler, uint32_t entries)
{
    bool more = true;
    if (filler->phase == WRITING_WORDS) {
        enum fc_err err = fc_bulk_words_write(filler->bulk, entries * WORDS_PER_ENTRY, &more);
        filler->phase = more ? WRITING_WORDS : WRITING_NAMES;
        return err;
    }
    if (filler->phase == WRITING_NAMES) {
        enum fc_err err =
            fc_held_names_write(&filler->names, index, entries * NAMES_PER_ENTRY, &more);
        if (err == FC_OK && !more)
            return begin_prefixes(index, filler);
        return err;
    }
    enum fc_err err =
        fc_word_prefixes_write_some(index, &filler->prefixes, entries * WORDS_PER_ENTRY, &more);
    if (err == FC_OK && !more) {
        index->held_from = index->held_to = 0;
        filler->phase = BUFFERING;
    }
    return err;
}

/* Buffers again the words and names that a restart or an abort has lost. */
static enum fc_err restore_buffers(const struct fc_index *index, struct filler *filler,
                                   struct fc_fill_step *step)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && filler->buffered_end < index->held_to) {
        const uint32_t slice = next_slice(step);
        if (slice == 0)
            break;
        err = fc_bulk_recall(filler->bulk, &filler->buffered_end, index->held_to, slice);
    }
    return err;
}

static enum fc_err do_step(struct fc_index *index, struct filler *filler, struct fc_fill_step *step)
{
    if (filler->buffered_end < index->held_to)
        return restore_buffers(index, filler, step);
    if (filler->phase == BUFFERING)
        return buffer_entries(index, filler, step);

    enum fc_err err = FC_OK;
    if (filler->phase == SORTING)
        err = end_sorting(filler);
    while (err == FC_OK && filler->phase != BUFFERING) {
        const uint32_t slice = next_slice(step);
        if (slice == 0)
            break;
        err = write_slice(index, filler, slice);
    }
    return err;
}

enum fc_err fc_index_fill(struct fc_index *index, struct fc_fill_step *step)
{
    struct filler *filler;
    enum fc_err err = get_or_create_filler(index, &filler);
    /* `filler_ahead` makes an abort discard the buffers, which would no longer match the store. */
    index->changed = index->filler_ahead = true;
    if (err == FC_OK) {
        if (step->has_time)
            filler->is_timed = true;
        err = do_step(index, filler, step);
    }
    if (err != FC_OK || !index->filling)
        fc_index_drop_filler(index);
    return err;
}
