/* Incremental index rebuild: the old rows are deleted, then all feeds' entries are indexed in
 * batches. Each feed's generation is current from the start and has a mark up to which it is
 * indexed; entries above the mark are pending, as in a full sync, and otherwise handled normally.
 * So entries may be added, changed and deleted between batches, and no final step is needed. */
#include <stdatomic.h>
#include <stdlib.h>

#include "store/index/postings/internal.h"
#include "store/index/postings/merge_priv.h"
#include "store/index/postings/word_prefixes.h"
#include "store/util/thread_pool.h"

enum { SLICE_ENTRIES = 64 };
/* How many of these take about as long as one entry. */
enum { CLEARED_PER_ENTRY = 16, WORDS_PER_ENTRY = 16, NAMES_PER_ENTRY = 4 };

/* How many entries' worth of work to do next; 0: the step is over. */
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

static enum fc_err clear_rows(struct fc_index *index, uint32_t rows_max, bool *more)
{
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, (struct fc_span){0});
    uint32_t left = rows_max;
    for (; left > 0 && fc_kv_scan_next(&scan) && !is_anothers(index, scan.key); left--)
        if (!(scan.key.len == 1 && scan.key.data[0] == FC_INDEX_INFO))
            fc_kv_scan_del(&scan);
    *more = left == 0;
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_index_clear(struct fc_index *index, struct fc_fill_step *step, bool *more)
{
    /* So that no version mistakes the remaining rows for an index. */
    index->stale = index->changed = true;
    *more =
        step->has_time || step->entries * CLEARED_PER_ENTRY < LONG_STEP_ROWS || !owns_table(index);
    if (!*more)
        return fc_kv_clear(index->txn, FC_TABLE_INDEX); /* the commit writes row INFO again */
    enum fc_err err = FC_OK;
    for (uint32_t slice; err == FC_OK && *more && (slice = next_slice(step)) > 0;)
        err = clear_rows(index, slice * CLEARED_PER_ENTRY, more);
    return err;
}

/* -- feeds ------------------------------------------------------------------------------------- */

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

/* The first unfinished generation from `*generation` on; FC_E_MISSING: all are done. */
static enum fc_err next_filling(struct fc_index *index, uint32_t *generation,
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

/* Words and names are buffered across batches and written once for a chunk of documents; otherwise
 * each batch would rewrite most of their pages. After a restart they are recomputed from the
 * documents between held_from and held_to, and written again. */
struct filler {
    struct fc_bulk *bulk;
    struct fc_read_ahead *ahead;
    struct fc_held_names names;
    struct fc_word_prefixes_writer prefixes;
    uint32_t has_below; /* of the buffered documents */
    enum { GATHERING, SORTING, WORDS, NAMES, PREFIXES } doing;
    bool timed;                    /* an event loop drives it, and must not wait for the sorting */
    struct fc_thread_pool *sorter; /* while it exists, it owns `bulk`, `names` and `sort_err` */
    atomic_bool sorted;
    enum fc_err sort_err;
};

static void join(struct filler *filler)
{
    if (filler->sorter)
        fc_thread_pool_take(filler->sorter);
    fc_thread_pool_destroy(filler->sorter);
    filler->sorter = NULL;
}

static void filler_destroy(void *data)
{
    struct filler *filler = data;
    join(filler);
    fc_bulk_destroy(filler->bulk);
    fc_read_ahead_destroy(filler->ahead);
    fc_held_names_finish(&filler->names);
    free(filler);
}

static enum fc_err take_filler(struct fc_index *index, struct filler **out)
{
    *out = index->filler;
    if (*out)
        return FC_OK;
    struct filler *filler = calloc(1, sizeof *filler);
    if (!filler)
        return FC_E_NOMEM;
    filler->ahead = fc_read_ahead_create(index->analyser, fc_index_takes);
    enum fc_err err = filler->ahead ? fc_bulk_create(index, &filler->bulk) : FC_E_NOMEM;
    if (err != FC_OK) {
        filler_destroy(filler);
        return err;
    }
    fc_bulk_for_rebuild(filler->bulk, filler->ahead, &filler->names);
    filler->has_below = index->held_from;
    index->filler = *out = filler;
    index->filler_destroy = filler_destroy;
    return FC_OK;
}

/* -- sorting ----------------------------------------------------------------------------------- */

static size_t sort(void *ctx, void *tools, void *data)
{
    (void)ctx;
    (void)tools;
    struct filler *filler = data;
    struct fc_stemmer *stemmer = NULL;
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
    filler->doing = SORTING;
    atomic_store(&filler->sorted, false);
    filler->sorter = filler->timed ? fc_thread_pool_run_one(sort, filler) : NULL;
}

static enum fc_err end_sorting(struct filler *filler)
{
    if (filler->sorter)
        join(filler);
    else
        sort(NULL, NULL, filler);
    filler->doing = WORDS;
    return filler->sort_err;
}

bool fc_index_fill_waits(const struct fc_index *index)
{
    struct filler *filler = index->filler;
    return filler && filler->sorter && !atomic_load(&filler->sorted);
}

/* -- gathering --------------------------------------------------------------------------------- */

static enum fc_err read_ahead(struct fc_index *index, struct fc_read_ahead *ahead)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && !fc_read_ahead_full(ahead)) {
        struct fc_index_generation row;
        uint32_t generation = fc_read_ahead_generation(ahead);
        generation = generation > index->filled_below ? generation : index->filled_below;
        err = next_filling(index, &generation, &row);
        if (err == FC_OK)
            err = fc_read_ahead_read(ahead, index->txn, generation, &row.upto);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* FC_E_MISSING: no entries are left. */
static enum fc_err add_entries(struct fc_index *index, struct filler *filler, uint32_t left)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && left > 0 && !fc_bulk_full(filler->bulk)) {
        struct fc_index_generation row;
        uint32_t added = 0;
        bool done;
        err = next_filling(index, &index->filled_below, &row);
        if (err == FC_OK)
            err = read_ahead(index, filler->ahead);
        if (err == FC_OK)
            err = fc_bulk_add(filler->bulk, index->filled_below,
                              left < SLICE_ENTRIES ? left : SLICE_ENTRIES, &added, &done);
        left -= added;
    }
    return err;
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

/* Sorting on the caller's thread is the longest step, so fewer documents are held then. */
static bool holds_enough(const struct fc_index *index, const struct filler *filler)
{
    uint32_t held_max = index->held_max * (filler->timed ? FC_DOCS_CHUNK / FC_INDEX_HELD_MAX : 1);
    return fc_bulk_full(filler->bulk) || index->held_to - index->held_from >= held_max;
}

static enum fc_err gather(struct fc_index *index, struct filler *filler, struct fc_fill_step *step)
{
    uint32_t first = index->next_doc, slice = 0;
    enum fc_err err = FC_OK;
    while (err == FC_OK && !fc_bulk_full(filler->bulk) && (slice = next_slice(step)) > 0)
        err = add_entries(index, filler, slice);
    bool through = err == FC_E_MISSING;
    if (err == FC_OK || through)
        err = fc_bulk_write_documents(filler->bulk);
    if (err != FC_OK)
        return err;
    if (index->next_doc > first) {
        index->held_from = index->held_from < index->held_to ? index->held_from : first;
        index->held_to = filler->has_below = index->next_doc;
    }
    if (index->held_from < index->held_to) {
        if (through || holds_enough(index, filler))
            begin_sorting(filler);
        return FC_OK;
    }
    for (; through && err == FC_OK && index->filling && slice > 0; slice = next_slice(step))
        err = finish(index, slice);
    return err;
}

/* -- writing what is held ---------------------------------------------------------------------- */

/* Pending documents are merged first: later they would make a publish rewrite the prefixes. */
static enum fc_err begin_prefixes(struct fc_index *index, struct filler *filler)
{
    enum fc_err err = fc_index_merge(index, true);
    filler->doing = PREFIXES;
    return err == FC_OK ? fc_word_prefixes_begin(index, index->held_from >> FC_DOCS_CHUNK_BITS,
                                                 &filler->prefixes)
                        : err;
}

static enum fc_err write_slice(struct fc_index *index, struct filler *filler, uint32_t entries)
{
    bool more = true;
    if (filler->doing == WORDS) {
        enum fc_err err = fc_bulk_words_write(filler->bulk, entries * WORDS_PER_ENTRY, &more);
        filler->doing = more ? WORDS : NAMES;
        return err;
    }
    if (filler->doing == NAMES) {
        enum fc_err err =
            fc_held_names_write(&filler->names, index, entries * NAMES_PER_ENTRY, &more);
        return err == FC_OK && !more ? begin_prefixes(index, filler) : err;
    }
    enum fc_err err =
        fc_word_prefixes_write_some(index, &filler->prefixes, entries * WORDS_PER_ENTRY, &more);
    if (err == FC_OK && !more) {
        index->held_from = index->held_to = 0;
        filler->doing = GATHERING;
    }
    return err;
}

static enum fc_err do_step(struct fc_index *index, struct filler *filler, struct fc_fill_step *step)
{
    enum fc_err err = FC_OK;
    uint32_t slice;
    if (filler->has_below < index->held_to) {
        while (err == FC_OK && filler->has_below < index->held_to && (slice = next_slice(step)) > 0)
            err = fc_bulk_recall(filler->bulk, &filler->has_below, index->held_to, slice);
        return err;
    }
    if (filler->doing == GATHERING)
        return gather(index, filler, step);
    if (filler->doing == SORTING)
        err = end_sorting(filler);
    while (err == FC_OK && filler->doing != GATHERING && (slice = next_slice(step)) > 0)
        err = write_slice(index, filler, slice);
    return err;
}

enum fc_err fc_index_fill(struct fc_index *index, struct fc_fill_step *step)
{
    struct filler *filler;
    enum fc_err err = take_filler(index, &filler);
    index->changed = index->filler_ahead = true;
    if (err == FC_OK) {
        filler->timed |= step->has_time != NULL;
        err = do_step(index, filler, step);
    }
    if (err != FC_OK || !index->filling)
        fc_index_drop_filler(index);
    return err;
}
