#include "store/index/postings/index.h"

#include <stdlib.h>

#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/index/analyser/preanalysis.h"
#include "store/index/postings/facet_columns.h"
#include "store/index/postings/internal.h"
#include "store/index/postings/part_rows.h"
#include "store/index/postings/priv.h"
#include "store/index/postings/supplements.h"
#include "store/index/postings/tails.h"
#include "store/index/postings/verdict_rows.h"
#include "store/index/postings/word_prefixes.h"
#include "store/index/thesaurus/concepts.h"
#include "store/rdf/contexts/operator_folder.h"
#include "store/util/list.h"
#include "store/util/quick_hash.h"
#include "store/util/sorted.h"

static uint32_t fingerprint(struct fc_stemmer *stemmer)
{
    const uint32_t parts[] = {FC_INDEX_LAYOUT,
                              (uint32_t)fc_fnv(FC_FNV_BASIS, fc_span_str(FC_FACET_NAMES)),
                              FC_TAIL_AFTER_BYTES,
                              (uint32_t)fc_codes_version(),
                              (uint32_t)(fc_codes_version() >> 32),
                              fc_concepts_sum(),
                              fc_stemmer_fingerprint(stemmer),
                              fc_words_fingerprint(),
                              fc_contexts_snapshot_fingerprint()};
    uint32_t sum = 0;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        sum = (sum ^ parts[i]) * 0x01000193u;
    return sum;
}

enum fc_err fc_index_create(struct fc_index **out)
{
    struct fc_index *index = calloc(1, sizeof *index);
    *out = index;
    if (!index)
        return FC_E_NOMEM;
    index->stale = true;
    index->word_prefixes_after = FC_WORD_PREFIXES_AFTER;
    index->held_max = FC_INDEX_HELD_MAX;
    index->changes_min = FC_INDEX_CHANGES_MIN;
    index->purge_step_bytes = FC_PURGE_STEP_BYTES;
    index->purges_max = FC_INDEX_PURGES_MAX;
    enum fc_err err = fc_analyser_create(&index->analyser);
    if (err != FC_OK) {
        fc_index_destroy(index);
        *out = NULL;
        return err;
    }
    index->version = fingerprint(index->analyser->stemmer);
    return FC_OK;
}

uint32_t fc_index_version(const struct fc_index *index)
{
    return index->version;
}

/* Batched index updates for many changes to current generations. They bypass the pending rows:
 * entries are analysed on other cores while the caller writes its own tables, and each index row is
 * written once, at the end. */

/* Documents of one generation: those in `gone` after the previous run, up to `end`. */
struct run {
    uint32_t generation;
    size_t end;
};

struct fc_changes {
    struct fc_index *index;
    struct fc_bulk *bulk;
    struct fc_service_guesser guesser;
    struct fc_buf row;
    uint32_t *gone; /* documents */
    size_t gone_count, gone_cap;
    struct run *runs;
    size_t run_count, run_cap;
};

static enum fc_err changes_create(struct fc_index *index, struct fc_changes **changes)
{
    struct fc_changes *made = calloc(1, sizeof *made);
    enum fc_err err = made ? fc_bulk_create(index, &made->bulk) : FC_E_NOMEM;
    if (err != FC_OK) {
        free(made);
        return err;
    }
    made->index = index;
    *changes = made;
    return FC_OK;
}

/* NULL is fine; unwritten changes are lost */
static void changes_destroy(struct fc_changes *changes)
{
    if (!changes)
        return;
    fc_bulk_destroy(changes->bulk);
    fc_service_guesser_finish(&changes->guesser);
    fc_buf_finish(&changes->row);
    free(changes->gone);
    free(changes->runs);
    free(changes);
}

/* All of these may write. An entry is added once, removed once, or removed and then added. */
static enum fc_err gather(struct fc_changes *changes, const struct fc_entry *entry,
                          struct fc_team_entry given)
{
    fc_buf_clear(&changes->row);
    enum fc_err err = fc_entry_write(entry, &changes->row);
    given.key_hash = entry->key_hash;
    given.row = fc_buf_span(&changes->row);
    given.size = (size_t)entry->size;
    if (err == FC_OK)
        err = fc_bulk_put(changes->bulk, given);
    return err == FC_OK && fc_bulk_full(changes->bulk) ? fc_bulk_write(changes->bulk) : err;
}

/* `merged`: the document is in the postings. Its content is still in the store. */
static enum fc_err changes_remove(struct fc_changes *changes, uint32_t generation,
                                  const struct fc_entry *old, uint32_t doc, bool merged)
{
    struct fc_team_entry given = {.doc = doc, .generation = generation, .goes = true};
    if (!fc_list_room(changes->gone, changes->gone_count, changes->gone_cap) ||
        !fc_list_room(changes->runs, changes->run_count, changes->run_cap))
        return FC_E_NOMEM;
    changes->gone[changes->gone_count++] = doc;
    if (changes->run_count == 0 || changes->runs[changes->run_count - 1].generation != generation)
        changes->run_count++;
    changes->runs[changes->run_count - 1] = (struct run){generation, changes->gone_count};
    if (!merged)
        return FC_OK;
    enum fc_err err = fc_entry_frame(changes->index->txn, generation, old, &given.frame);
    if (err == FC_OK)
        err = fc_supplement_get(changes->index->txn, generation, &old->key_hash, &given.supplement);
    if (err != FC_OK)
        return err;
    if (given.supplement.len == 0 && fc_purge_row_fits(changes->index, old))
        return fc_purge_row_put(changes->index, generation, doc, old, given.frame, &changes->row);
    return gather(changes, old, given);
}

static enum fc_err write_gone(struct fc_index *index, uint32_t generation, uint32_t *gone,
                              size_t count)
{
    struct fc_doc_pages pages = {.open = false};
    enum fc_err err = FC_OK;
    qsort(gone, count, sizeof *gone, fc_compare_u32);
    for (size_t i = 0, end; i < count && err == FC_OK; i = end) {
        for (end = i + 1;
             end < count && gone[end] >> FC_DOCS_CHUNK_BITS == gone[i] >> FC_DOCS_CHUNK_BITS;)
            end++;
        err = fc_index_docs_hide(index, generation, gone + i, end - i);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_doc_pages_remove(&pages, index, gone[i]);
    return err == FC_OK ? fc_doc_pages_close(&pages, index) : err;
}

static enum fc_err changes_write(struct fc_changes *changes)
{
    enum fc_err err = fc_bulk_write(changes->bulk);
    for (size_t i = 0, from = 0; i < changes->run_count && err == FC_OK; i++) {
        const struct run *run = &changes->runs[i];
        err = write_gone(changes->index, run->generation, changes->gone + from, run->end - from);
        from = run->end;
    }
    return err;
}

void fc_index_destroy(struct fc_index *index)
{
    if (!index)
        return;
    fc_index_drop_filler(index);
    fc_purge_forget(index);
    changes_destroy(index->changes);
    fc_preanalysis_destroy(index->early);
    fc_analyser_destroy(index->analyser);
    fc_buf_finish(&index->value);
    fc_buf_finish(&index->postponed);
    free(index);
}

void fc_index_enter(struct fc_index *index, struct fc_txn *txn)
{
    fc_index_changes_forget(index);
    if (!index)
        return;
    index->postpones = false;
    fc_buf_finish(&index->postponed);
    index->whole = txn;
    index->txn = fc_index_view(index, txn, &index->side);
}

bool fc_index_changed(const struct fc_index *index)
{
    return index && index->changed;
}

void fc_index_committed(struct fc_index *index)
{
    if (index)
        index->changed = index->filler_ahead = false;
}

enum fc_err fc_index_reset(struct fc_index *index, uint64_t epoch, bool complete)
{
    index->epoch = epoch;
    index->next_doc = index->pending = index->staged = index->purges = index->languages = 0;
    index->filled_below = index->held_from = index->held_to = 0;
    fc_index_drop_filler(index);
    fc_purge_forget(index);
    index->stale = !complete;
    index->filling = false;
    index->changed = true;
    return fc_index_write(index);
}

/* -- documents --------------------------------------------------------------------------------- */

static enum fc_err add_document(struct fc_index *index, uint32_t generation,
                                const struct fc_entry *entry, struct fc_observed_content content,
                                struct fc_span supplement)
{
    struct fc_analyser *analyser = index->analyser;
    struct fc_doc_pages pages = {.open = false};
    struct fc_index_generation row;
    enum fc_err err = fc_index_generation_get(index->txn, generation, &row);
    bool held = err == FC_OK && row.state == FC_GENERATION_HELD;
    if (err == FC_OK && fc_index_waits(&row, &entry->key_hash)) {
        index->staged += !held;
        index->changed = true;
        return FC_OK;
    }
    if (err == FC_OK)
        err = content.plain.len > 0
                  ? fc_analyse(analyser, generation, entry, content.plain, supplement)
                  : fc_analyse_frame(analyser, generation, entry, content.frame, supplement);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    if (index->next_doc == UINT32_MAX)
        return FC_E_BOUND;
    struct fc_span terms = fc_buf_span(&analyser->terms);
    struct fc_index_key waits =
        fc_index_key_doc(held ? FC_INDEX_PENDING : FC_INDEX_STAGED, index->next_doc);
    err = fc_doc_pages_add(&pages, index, generation, index->next_doc, &entry->key_hash, terms);
    if (err == FC_OK)
        err = fc_doc_pages_close(&pages, index);
    if (err == FC_OK)
        err = fc_index_row_put(index, &waits, terms);
    index->languages |= analyser->languages;
    index->next_doc++;
    index->pending += held;
    index->staged += !held;
    index->changed = true;
    return err;
}

struct postponed {
    uint32_t generation;
    struct fc_hash key_hash;
};

/* Goes by what the store holds now, as the entry may have been changed or rolled back since. */
static enum fc_err add_if_lacking(struct fc_index *index, const struct postponed *one,
                                  struct fc_buf *hold)
{
    struct fc_index_generation row;
    struct fc_observed_content content = {0};
    struct fc_entry entry;
    uint32_t doc;
    enum fc_err err = fc_index_doc_find(index->txn, one->generation, &one->key_hash, &doc);
    if (err != FC_E_MISSING)
        return err;
    fc_buf_clear(hold);
    err = fc_index_generation_get(index->txn, one->generation, &row);
    if (err == FC_OK)
        err = fc_entry_get(index->txn, one->generation, &one->key_hash, hold, &entry);
    if (err != FC_OK || row.state != FC_GENERATION_HELD)
        return err == FC_E_MISSING ? FC_OK : err;
    err = fc_entry_frame(index->txn, one->generation, &entry, &content.frame);
    return err == FC_OK ? add_document(index, one->generation, &entry, content, (struct fc_span){0})
                        : err;
}

enum fc_err fc_index_add_postponed(struct fc_index *index)
{
    const struct postponed *list = (const void *)index->postponed.data;
    const size_t count = fc_index_idle(index) ? 0 : index->postponed.len / sizeof *list;
    struct fc_buf hold = {0};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = add_if_lacking(index, &list[i], &hold);
    fc_buf_finish(&hold);
    return err;
}

static bool may_postpone(const struct fc_index *index, uint32_t generation)
{
    struct fc_index_generation row;
    return index->postpones && !index->filling &&
           fc_index_generation_get(index->txn, generation, &row) == FC_OK &&
           row.state == FC_GENERATION_HELD;
}

/* The rows that still wait to be merged go at once. FC_E_MISSING: it was merged. */
static enum fc_err remove_pending(struct fc_index *index, uint32_t doc)
{
    static const uint8_t kinds[] = {FC_INDEX_PENDING, FC_INDEX_STAGED};
    enum fc_err err = FC_E_MISSING;
    for (size_t i = 0; i < sizeof kinds && err == FC_E_MISSING; i++) {
        struct fc_index_key key = fc_index_key_doc(kinds[i], doc);
        err = fc_kv_del(index->txn, FC_TABLE_INDEX, fc_index_span(&key));
    }
    return err;
}

/* What it said is worked out again, for the merge to take it out of the bitmaps. */
static enum fc_err purge(struct fc_index *index, uint32_t generation, uint32_t doc,
                         const struct fc_entry *old)
{
    struct fc_span frame, supplement;
    enum fc_err err = fc_entry_frame(index->txn, generation, old, &frame);
    if (err == FC_OK)
        err = fc_supplement_get(index->txn, generation, &old->key_hash, &supplement);
    if (err == FC_OK)
        err = fc_analyse_frame(index->analyser, generation, old, frame, supplement);
    if (err == FC_OK)
        err = fc_index_purge_later(index, doc, fc_buf_span(&index->analyser->terms));
    return err == FC_OK ? fc_index_docs_hide(index, generation, &doc, 1) : err;
}

/* All but its row ENTRY. `*had`: there is one. */
static enum fc_err take_out(struct fc_index *index, uint32_t generation, const struct fc_entry *old,
                            bool *had)
{
    struct fc_doc_pages pages = {.open = false};
    uint32_t doc;
    enum fc_err err = fc_index_doc_find(index->txn, generation, &old->key_hash, &doc);
    *had = err == FC_OK;
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    err = remove_pending(index, doc);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    bool merged = err == FC_E_MISSING;
    if (index->changes) {
        err = changes_remove(index->changes, generation, old, doc, merged);
    } else {
        err = merged ? purge(index, generation, doc, old) : FC_OK;
        if (err == FC_OK)
            err = fc_doc_pages_remove(&pages, index, doc);
        if (err == FC_OK)
            err = fc_doc_pages_close(&pages, index);
    }
    return err == FC_OK ? fc_supplement_put(index, generation, &old->key_hash, (struct fc_span){0})
                        : err;
}

enum fc_err fc_index_remove(struct fc_index *index, uint32_t generation, const struct fc_entry *old)
{
    struct fc_index_key by_entry = fc_index_key_entry(generation, &old->key_hash);
    bool had = false;
    if (fc_restricted_is(old->key))
        return FC_OK;
    if (!fc_index_idle(index) && fc_part_is(old->key)) {
        enum fc_err err = fc_part_row_delete(index, generation, old);
        return err == FC_OK ? fc_verdict_rows_forget(index, generation, old->key) : err;
    }
    enum fc_err err = fc_index_idle(index) ? FC_OK : take_out(index, generation, old, &had);
    return err == FC_OK && had ? fc_index_row_del(index, &by_entry) : err;
}

/* -- a change of status alone ------------------------------------------------------------------ */

static enum fc_err touch_pending(struct fc_index *index, uint8_t kind, uint32_t doc,
                                 const struct fc_entry *entry)
{
    struct fc_buf *terms = &index->analyser->terms;
    struct fc_index_key key = fc_index_key_doc(kind, doc);
    struct fc_terms head;
    struct fc_span row;
    enum fc_err err = fc_index_row_get(index->txn, &key, &row);
    if (err == FC_OK)
        err = fc_terms_parse(row, &head);
    if (err != FC_OK)
        return err;
    fc_buf_clear(terms);
    fc_buf_append(terms, row.data, row.len);
    if (terms->failed)
        return FC_E_NOMEM;
    head.version = entry->version;
    head.status = entry->status;
    fc_terms_head(terms->data, &head);
    return fc_index_row_put(index, &key, fc_buf_span(terms));
}

static enum fc_err set_status(struct fc_index *index, uint32_t doc, enum fc_status status, bool on)
{
    const char *name = fc_status_name(status);
    struct fc_index_key key = fc_index_key_item(
        FC_TAG_FACET + FC_FACET_STATE, doc >> FC_DOCS_CHUNK_BITS, fc_span_str(name ? name : ""));
    return fc_index_docs_patch(index, &key, &doc, 1, on);
}

static enum fc_err touch(struct fc_index *index, uint32_t generation, const struct fc_entry *old,
                         const struct fc_entry *entry)
{
    struct fc_index_generation row;
    uint32_t doc;
    enum fc_err err = fc_index_doc_find(index->txn, generation, &entry->key_hash, &doc);
    if (err != FC_OK) /* it waits */
        return err == FC_E_MISSING ? FC_OK : err;
    err = touch_pending(index, FC_INDEX_PENDING, doc, entry);
    if (err == FC_E_MISSING)
        err = touch_pending(index, FC_INDEX_STAGED, doc, entry);
    if (err != FC_E_MISSING)
        return err;
    err = set_status(index, doc, old->status, false);
    if (err == FC_OK)
        err = set_status(index, doc, entry->status, true);
    if (err == FC_OK)
        err = fc_facet_columns_put_state(index, doc, entry->status);
    if (err == FC_OK)
        err = fc_index_generation_get(index->txn, generation, &row);
    if (err != FC_OK)
        return err;
    struct fc_index_key seen = fc_index_key_set(FC_SET_SEEN, doc >> FC_DOCS_CHUNK_BITS);
    return fc_index_docs_patch(index, &seen, &doc, 1, fc_index_seen(&row, entry->version));
}

/* The next document's row ENTRY takes the place of the old one's. */
static enum fc_err replace_in_bulk(struct fc_index *index, uint32_t generation,
                                   const struct fc_entry *old, const struct fc_entry *entry,
                                   struct fc_observed_content content,
                                   const struct fc_span *supplement)
{
    bool had;
    struct fc_team_entry added = {.generation = generation,
                                  .key_hash = entry->key_hash,
                                  .frame = content.frame,
                                  .plain = content.plain,
                                  .size = (size_t)entry->size};
    enum fc_err err = old ? take_out(index, generation, old, &had) : FC_OK;
    if (supplement)
        added.supplement = *supplement;
    else if (err == FC_OK)
        err = fc_supplement_guess(index, &index->changes->guesser, entry->version, &added);
    if (err == FC_OK && added.supplement.len > 0)
        err = fc_supplement_put(index, generation, &entry->key_hash, added.supplement);
    return err == FC_OK ? gather(index->changes, entry, added) : err;
}

/* `supplement` is NULL if no job has found it. */
static enum fc_err replace(struct fc_index *index, uint32_t generation, const struct fc_entry *old,
                           const struct fc_entry *entry, struct fc_observed_content content,
                           const struct fc_span *supplement)
{
    if (index->changes)
        return replace_in_bulk(index, generation, old, entry, content, supplement);
    enum fc_err err = old ? fc_index_remove(index, generation, old) : FC_OK;
    if (err != FC_OK)
        return err;
    if (supplement && supplement->len > 0) {
        err = fc_supplement_put(index, generation, &entry->key_hash, *supplement);
        return err == FC_OK ? add_document(index, generation, entry, content, *supplement) : err;
    }
    if (!may_postpone(index, generation))
        return add_document(index, generation, entry, content, (struct fc_span){});
    const struct postponed one = {generation, entry->key_hash};
    fc_buf_append(&index->postponed, &one, sizeof one);
    return fc_buf_check(&index->postponed);
}

enum fc_err fc_index_put(struct fc_index *index, uint32_t generation, const struct fc_entry *old,
                         const struct fc_entry *entry, struct fc_observed_content content)
{
    if (fc_index_idle(index) || fc_restricted_is(entry->key))
        return FC_OK;
    if (fc_part_is(entry->key)) {
        enum fc_err err = fc_part_row_put(index, generation, entry);
        return err == FC_OK ? fc_verdict_rows_forget(index, generation, entry->key) : err;
    }
    if (content.keeps && !content.frame.data)
        return touch(index, generation, old, entry);
    if (entry->state != FC_CONTENT_PRESENT)
        content = (struct fc_observed_content){0};
    return replace(index, generation, old, entry, content, nullptr);
}

enum fc_err fc_index_put_assembled(struct fc_index *index, uint32_t generation,
                                   const struct fc_entry *entry, struct fc_span plain,
                                   struct fc_span supplement, uint32_t *doc)
{
    *doc = index->next_doc;
    return replace(index, generation, entry, entry, (struct fc_observed_content){.plain = plain},
                   &supplement);
}

/* -- many at once ------------------------------------------------------------------------------ */

enum fc_err fc_index_changes_begin(struct fc_index *index, uint32_t generation, size_t count)
{
    struct fc_index_generation row;
    if (fc_index_idle(index) || index->filling || (!index->changes && count < index->changes_min))
        return FC_OK;
    enum fc_err err = fc_index_generation_get(index->txn, generation, &row);
    if (err != FC_OK || row.state != FC_GENERATION_HELD)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    return index->changes ? FC_OK : changes_create(index, &index->changes);
}

enum fc_err fc_index_changes_write(struct fc_index *index)
{
    enum fc_err err = index && index->changes ? changes_write(index->changes) : FC_OK;
    fc_index_changes_forget(index);
    return err;
}

void fc_index_changes_forget(struct fc_index *index)
{
    if (!index)
        return;
    changes_destroy(index->changes);
    index->changes = NULL;
}
