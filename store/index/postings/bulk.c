/* Bulk indexing: collects many entries in memory and writes them to the index together. */
#include "store/index/postings/internal.h"

#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/preanalysis.h"
#include "store/index/analyser/team.h"
#include "store/index/postings/lexicon.h"
#include "store/index/postings/merge_priv.h"
#include "store/index/postings/part_rows.h"
#include "store/index/postings/priv.h"
#include "store/index/postings/supplements.h"
#include "store/index/postings/tails.h"
#include "store/index/postings/word_prefixes.h"

/* Postings writer: writes a lexicon's postings for one chunk, as a row for each term of each field,
 * and the dictionary, which counts each word's rows. */

struct fc_postings {
    struct fc_index *index;
    struct fc_lexicon *lexicon;
    uint32_t chunk;
    uint32_t at[FC_TIERS]; /* the next row of each field, with _some */
    struct fc_buf hold;
};

/* -- rows -------------------------------------------------------------------------------------- */

/* Whether the first key from `from` on is of that kind. */
static enum fc_err find_key(struct fc_txn *txn, struct fc_span from, uint8_t kind, bool *found)
{
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key, value;
    enum fc_err err = fc_kv_cursor_open(txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_kv_seek(cursor, from, &key, &value);
    *found = err == FC_OK && key.data[0] == kind;
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err append_row(struct fc_postings *postings, const struct fc_index_key *key,
                              const struct fc_lexicon_row *row)
{
    struct fc_index *index = postings->index;
    struct fc_buf *value = &index->value;
    fc_buf_clear(value);
    enum fc_err err = fc_docs_pack_list(row->docs, row->count, value);
    return err == FC_OK
               ? fc_kv_append(index->txn, FC_TABLE_INDEX, fc_index_span(key), fc_buf_span(value))
               : err;
}

/* `*had`: the row already existed. */
static enum fc_err extend_row(struct fc_postings *postings, const struct fc_index_key *key,
                              const struct fc_lexicon_row *row, bool *had)
{
    struct fc_index *index = postings->index;
    struct fc_span old = {0};
    enum fc_err err = fc_index_row_get(index->txn, key, &old);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    *had = err == FC_OK;
    if (!*had)
        return append_row(postings, key, row);
    fc_buf_clear(&postings->hold);
    uint32_t *docs = (uint32_t *)(void *)fc_buf_extend(&postings->hold, row->count * sizeof *docs);
    if (!docs)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < row->count; i++)
        docs[i] = postings->chunk << FC_DOCS_CHUNK_BITS | row->docs[i];
    const struct fc_docs_change change = {
        .chunk = postings->chunk, .in = docs, .in_count = row->count};
    bool remains;
    return fc_tail_patch(index, fc_index_span(key), old, &change, &remains);
}

/* `made`: a byte each, set for new rows. */
static enum fc_err write_rows(struct fc_postings *postings, uint32_t rows, uint8_t *made)
{
    struct fc_index_key key = fc_index_key_item(0, postings->chunk, (struct fc_span){0});
    bool later = false; /* rows of this or a later chunk exist: cannot append */
    enum fc_err err =
        find_key(postings->index->txn, fc_span(key.b, key.len - 1), FC_INDEX_POSTINGS, &later);
    for (uint32_t i = 0; i < rows && err == FC_OK; i++) {
        struct fc_lexicon_row row;
        bool had = false;
        fc_lexicon_row(postings->lexicon, i, &row);
        key = fc_index_key_item((uint8_t)row.tier, postings->chunk, row.term);
        err = later ? extend_row(postings, &key, &row, &had) : append_row(postings, &key, &row);
        made[i] = !had;
    }
    return err;
}

/* -- the dictionary ---------------------------------------------------------------------------- */

static enum fc_err add_places(struct fc_index *index, struct fc_span word,
                              struct fc_word_places *places)
{
    struct fc_word_places old = {0};
    enum fc_err err = fc_word_places_get(index->txn, word, &old);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    places->rows += old.rows;
    places->tiers |= old.tiers;
    places->chunks |= old.chunks;
    return fc_word_places_put(index, word, places);
}

/* The smallest word at the front of the tiers, and a bit for each tier that has it; 0: the end. */
static unsigned next_word(const struct fc_lexicon *lexicon, const uint32_t at[FC_TIERS],
                          struct fc_span *word)
{
    unsigned tiers = 0;
    for (unsigned i = 0; i < FC_TIERS; i++) {
        struct fc_lexicon_row front;
        if (at[i] == fc_lexicon_tier(lexicon, i + 1))
            continue;
        fc_lexicon_term(lexicon, at[i], &front);
        int order = tiers == 0 ? -1 : fc_span_cmp(front.term, *word);
        if (order < 0) {
            *word = front.term;
            tiers = 0;
        }
        tiers |= order <= 0 ? 1u << i : 0;
    }
    return tiers;
}

/* Word by word. `fresh`: there are no words or postings yet. */
static enum fc_err write_words(struct fc_postings *postings, const uint8_t *made, bool fresh)
{
    struct fc_index *index = postings->index;
    uint32_t at[FC_TIERS];
    unsigned tiers;
    struct fc_span word;
    enum fc_err err = FC_OK;
    for (unsigned i = 0; i < FC_TIERS; i++)
        at[i] = fc_lexicon_tier(postings->lexicon, i);
    while (err == FC_OK && (tiers = next_word(postings->lexicon, at, &word))) {
        struct fc_word_places places = {.chunks = fc_word_chunk(postings->chunk)};
        for (unsigned i = 0; i < FC_TIERS; i++) {
            if (!(tiers >> i & 1))
                continue;
            places.rows += made[at[i]];
            places.tiers |= (uint8_t)(made[at[i]++] << i);
        }
        if (places.rows > 0 && fc_term_is_word(word))
            err = fresh ? fc_word_places_append(index, word, &places)
                        : add_places(index, word, &places);
    }
    return err;
}

/* -- all at once ------------------------------------------------------------------------------- */

static enum fc_err write_all(struct fc_postings *postings, uint32_t rows)
{
    struct fc_index *index = postings->index;
    const uint8_t first = FC_INDEX_WORDS;
    bool words = false, others = false;
    uint8_t *made = calloc(rows + (size_t)1, 1);
    enum fc_err err =
        made ? find_key(index->txn, fc_span(&first, 1), FC_INDEX_WORDS, &words) : FC_E_NOMEM;
    if (err == FC_OK && !words)
        err = find_key(index->txn, fc_span(&first, 1), FC_INDEX_POSTINGS, &others);
    bool fresh = !words && !others;
    if (err == FC_OK && fresh) { /* all rows will be new: words first, in the order of the keys */
        memset(made, 1, rows);
        err = write_words(postings, made, true);
    }
    if (err == FC_OK)
        err = write_rows(postings, rows, made);
    if (err == FC_OK && !fresh)
        err = write_words(postings, made, false);
    free(made);
    return err;
}

/* [w] Writes everything at once, in key order. */
static enum fc_err postings_write(struct fc_postings *postings)
{
    uint32_t rows;
    enum fc_err err =
        fc_lexicon_close(postings->lexicon, postings->index->analyser->stemmer, &rows);
    return err == FC_OK ? write_all(postings, rows) : err;
}

/* -- in batches -------------------------------------------------------------------------------- */

/* The same over several transactions. Each word is written with all its rows and its dictionary
 * entry, so restarting is idempotent. The first call sorts, and does not use the index. */
static enum fc_err postings_begin(struct fc_postings *postings, struct fc_stemmer *stemmer)
{
    uint32_t rows;
    enum fc_err err = fc_lexicon_close(postings->lexicon, stemmer, &rows);
    for (unsigned i = 0; i < FC_TIERS; i++)
        postings->at[i] = fc_lexicon_tier(postings->lexicon, i);
    return err;
}

static enum fc_err write_word(struct fc_postings *postings, struct fc_span word, unsigned tiers)
{
    struct fc_word_places places = {.chunks = fc_word_chunk(postings->chunk)};
    enum fc_err err = FC_OK;
    for (unsigned i = 0; i < FC_TIERS && err == FC_OK; i++) {
        struct fc_lexicon_row row;
        bool had = false;
        if (!(tiers >> i & 1))
            continue;
        fc_lexicon_row(postings->lexicon, postings->at[i]++, &row);
        struct fc_index_key key = fc_index_key_item((uint8_t)i, postings->chunk, word);
        err = extend_row(postings, &key, &row, &had);
        places.rows += !had;
        places.tiers |= (uint8_t)(!had << i);
    }
    return err == FC_OK && places.rows > 0 && fc_term_is_word(word)
               ? add_places(postings->index, word, &places)
               : err;
}

/* [w] `*more`: words are left. */
static enum fc_err postings_write_some(struct fc_postings *postings, uint32_t words_max, bool *more)
{
    struct fc_span word;
    unsigned tiers = 0;
    enum fc_err err = FC_OK;
    uint32_t rows = fc_lexicon_tier(postings->lexicon, FC_TIERS);
    *more = rows > words_max;
    if (!*more) /* in key order, so that rows are appended */
        return write_all(postings, rows);
    for (uint32_t i = 0; i < words_max && err == FC_OK && *more; i++) {
        tiers = next_word(postings->lexicon, postings->at, &word);
        *more = tiers != 0;
        if (*more)
            err = write_word(postings, word, tiers);
    }
    return err;
}

struct fc_bulk {
    struct fc_merge merge; /* all but the terms of texts */
    struct fc_lexicon *lexicon;
    struct fc_team *team;
    struct fc_postings postings;
    struct fc_doc_pages pages;
    struct fc_read_ahead *ahead; /* these two in a rebuild; else NULL */
    struct fc_held_names *names;
    uint32_t chunk; /* of the documents in it + 1; 0: there is none */
};

/* -- entries ----------------------------------------------------------------------------------- */

enum fc_err fc_bulk_create(struct fc_index *index, struct fc_bulk **bulk)
{
    *bulk = calloc(1, sizeof **bulk);
    if (!*bulk)
        return FC_E_NOMEM;
    (*bulk)->merge.index = index;
    (*bulk)->merge.rows_max = FC_MERGE_ROWS_MAX;
    (*bulk)->lexicon = fc_lexicon_create();
    (*bulk)->team = fc_team_create(0, index->analyser);
    (*bulk)->postings = (struct fc_postings){.index = index, .lexicon = (*bulk)->lexicon};
    if ((*bulk)->lexicon && (*bulk)->team)
        return FC_OK;
    fc_bulk_destroy(*bulk);
    *bulk = NULL;
    return FC_E_NOMEM;
}

void fc_bulk_destroy(struct fc_bulk *bulk)
{
    if (!bulk)
        return;
    fc_team_destroy(bulk->team);
    fc_lexicon_destroy(bulk->lexicon);
    fc_buf_finish(&bulk->postings.hold);
    fc_merge_finish(&bulk->merge);
    free(bulk);
}

void fc_bulk_for_rebuild(struct fc_bulk *bulk, struct fc_read_ahead *ahead,
                         struct fc_held_names *names)
{
    bulk->ahead = ahead;
    bulk->names = names;
    bulk->merge.skips_names = true;
}

static enum fc_err hold_back(struct fc_bulk *bulk, uint32_t doc, struct fc_span words,
                             struct fc_span terms)
{
    enum fc_err err = fc_lexicon_add(bulk->lexicon, (uint16_t)(doc % FC_DOCS_CHUNK), words);
    return err == FC_OK && bulk->names ? fc_held_names_add(bulk->names, doc, terms) : err;
}

static enum fc_err keep(struct fc_bulk *bulk, const struct fc_team_terms *entry)
{
    struct fc_index *index = bulk->merge.index;
    if (entry->goes)
        return fc_index_purge_later(index, entry->doc, entry->terms);
    enum fc_err err = hold_back(bulk, entry->doc, entry->words, entry->terms);
    if (err == FC_OK)
        err = fc_doc_pages_add(&bulk->pages, index, entry->generation, entry->doc, &entry->key_hash,
                               entry->terms);
    index->languages |= entry->languages;
    return err == FC_OK ? fc_merge_note_row(&bulk->merge, entry->doc, entry->terms, 0) : err;
}

/* What the team has worked out, until it has room again, or all of it. */
static enum fc_err keep_terms(struct fc_bulk *bulk, bool all)
{
    struct fc_team_terms entry;
    enum fc_err err = FC_OK;
    while (err == FC_OK && (all || fc_team_full(bulk->team))) {
        err = fc_team_take(bulk->team, &entry);
        if (err == FC_OK)
            err = keep(bulk, &entry);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err take_number(struct fc_bulk *bulk, uint32_t *doc)
{
    struct fc_index *index = bulk->merge.index;
    if (index->next_doc == UINT32_MAX)
        return FC_E_BOUND;
    bulk->chunk = (index->next_doc >> FC_DOCS_CHUNK_BITS) + 1;
    *doc = index->next_doc++;
    index->changed = true;
    return FC_OK;
}

enum fc_err fc_bulk_put(struct fc_bulk *bulk, struct fc_team_entry entry)
{
    enum fc_err err = entry.goes ? FC_OK : take_number(bulk, &entry.doc);
    if (err == FC_OK)
        err = fc_team_put(bulk->team, &entry);
    return err == FC_OK ? keep_terms(bulk, false) : err;
}

/* Uses the result of read-ahead or pre-analysis, if there is one. */
static enum fc_err keep_known(struct fc_bulk *bulk, uint32_t generation,
                              const struct fc_hash *key_hash, struct fc_span row, bool *known)
{
    struct fc_index *index = bulk->merge.index;
    struct fc_team_terms terms = {};
    *known = false;
    enum fc_err err = FC_OK;
    if (bulk->ahead)
        err = fc_read_ahead_take(bulk->ahead, generation, key_hash, row, &terms, known);
    else if (index->early)
        err = fc_preanalysis_take(index->early, generation, key_hash, row, &terms, known);
    if (err != FC_OK || !*known)
        return err;
    err = keep_terms(bulk, true); /* in their order */
    if (err == FC_OK)
        err = take_number(bulk, &terms.doc);
    if (err == FC_OK && terms.supplement.len > 0)
        err = fc_supplement_put(index, generation, key_hash, terms.supplement);
    return err == FC_OK ? keep(bulk, &terms) : err;
}

static enum fc_err add_one(struct fc_bulk *bulk, uint32_t generation,
                           const struct fc_hash *key_hash, struct fc_span row)
{
    struct fc_index *index = bulk->merge.index;
    struct fc_team_entry given = {.generation = generation, .key_hash = *key_hash, .row = row};
    struct fc_entry entry;
    bool known;
    if (fc_entry_parse(key_hash, row, &entry) != FC_OK)
        return FC_OK; /* of a row that is damaged fc_replica_verify tells */
    if (!fc_index_takes(entry.key))
        return fc_part_is(entry.key) ? fc_part_row_put(index, generation, &entry) : FC_OK;
    enum fc_err err = keep_known(bulk, generation, key_hash, row, &known);
    if (err != FC_OK || known)
        return err;
    given.size = (size_t)entry.size;
    err = fc_entry_frame(index->txn, generation, &entry, &given.frame);
    return err == FC_OK ? fc_bulk_put(bulk, given) : err;
}

/* It holds documents of one chunk. */
bool fc_bulk_full(const struct fc_bulk *bulk)
{
    uint32_t next = bulk->merge.index->next_doc;
    return fc_merge_full(&bulk->merge) || fc_lexicon_full(bulk->lexicon) ||
           (bulk->chunk > 0 && bulk->chunk != (next >> FC_DOCS_CHUNK_BITS) + 1);
}

static enum fc_err add_some(struct fc_bulk *bulk, uint32_t generation, struct fc_hash *upto,
                            uint32_t max, uint32_t *added, bool *done)
{
    struct fc_entry_key key = fc_entry_key(generation, upto);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(bulk->merge.index->txn, FC_TABLE_ENTRY, from, 4);
    while (fc_kv_scan_next(&scan) && *added < max && !fc_bulk_full(bulk)) {
        if (fc_span_eq(scan.key, from))
            continue;
        memcpy(upto->b, scan.key.data + 4, sizeof upto->b);
        scan.err = add_one(bulk, generation, upto, scan.value);
        (*added)++;
    }
    *done = scan.through;
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_bulk_add(struct fc_bulk *bulk, uint32_t generation, uint32_t max, uint32_t *added,
                        bool *done)
{
    struct fc_index *index = bulk->merge.index;
    struct fc_index_generation row;
    *added = 0;
    *done = false;
    bulk->merge.generation_known = false;
    enum fc_err err = fc_index_generation_get(index->txn, generation, &row);
    if (err == FC_OK)
        err = add_some(bulk, generation, &row.upto, max, added, done);
    if (err != FC_OK)
        return err;
    if (row.state == FC_GENERATION_STAGED)
        index->staged -= *added < index->staged ? *added : index->staged;
    row.filling = row.filling && !*done;
    return fc_index_generation_put(index, generation, &row);
}

/* -- writing ----------------------------------------------------------------------------------- */

static void forget_words(struct fc_bulk *bulk)
{
    fc_lexicon_forget(bulk->lexicon);
    bulk->chunk = 0;
}

enum fc_err fc_bulk_write(struct fc_bulk *bulk)
{
    enum fc_err err = fc_bulk_write_documents(bulk);
    bulk->postings.chunk = bulk->chunk - 1;
    if (err == FC_OK && bulk->chunk > 0)
        err = postings_write(&bulk->postings);
    if (err == FC_OK && bulk->chunk > 0)
        err = fc_word_prefixes_settle(bulk->merge.index, bulk->chunk - 1);
    forget_words(bulk);
    return err;
}

/* -- words that are held back ------------------------------------------------------------------ */

enum fc_err fc_bulk_write_documents(struct fc_bulk *bulk)
{
    enum fc_err err = keep_terms(bulk, true);
    if (err == FC_OK)
        err = fc_doc_pages_close(&bulk->pages, bulk->merge.index);
    if (err == FC_OK)
        err = fc_merge_write_all(&bulk->merge);
    fc_merge_forget(&bulk->merge);
    return err;
}

enum fc_err fc_bulk_words_begin(struct fc_bulk *bulk, struct fc_stemmer *stemmer)
{
    bulk->postings.chunk = bulk->chunk - 1;
    return postings_begin(&bulk->postings, stemmer);
}

enum fc_err fc_bulk_words_write(struct fc_bulk *bulk, uint32_t words_max, bool *more)
{
    enum fc_err err = postings_write_some(&bulk->postings, words_max, more);
    if (err == FC_OK && !*more)
        forget_words(bulk);
    return err;
}

/* Whether its words wait in a row of its own. */
static enum fc_err is_waiting(struct fc_index *index, uint32_t doc, bool *waiting)
{
    static const uint8_t kinds[] = {FC_INDEX_PENDING, FC_INDEX_STAGED};
    enum fc_err err = FC_E_MISSING;
    for (size_t i = 0; i < sizeof kinds && err == FC_E_MISSING; i++) {
        struct fc_index_key key = fc_index_key_doc(kinds[i], doc);
        struct fc_span row;
        err = fc_index_row_get(index->txn, &key, &row);
    }
    *waiting = err == FC_OK;
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err recall(struct fc_bulk *bulk, uint32_t doc, const struct fc_index_doc *row,
                          struct fc_buf *hold)
{
    struct fc_index *index = bulk->merge.index;
    struct fc_entry entry;
    struct fc_span frame, supplement;
    fc_buf_clear(hold);
    enum fc_err err = fc_entry_get(index->txn, row->generation, &row->key_hash, hold, &entry);
    if (err == FC_OK)
        err = fc_entry_frame(index->txn, row->generation, &entry, &frame);
    if (err == FC_OK)
        err = fc_supplement_get(index->txn, row->generation, &row->key_hash, &supplement);
    if (err == FC_OK)
        err = fc_analyse_apart(index->analyser, row->generation, &entry, frame, supplement);
    return err == FC_OK ? hold_back(bulk, doc, fc_buf_span(&index->analyser->words),
                                    fc_buf_span(&index->analyser->terms))
                        : err;
}

enum fc_err fc_bulk_recall(struct fc_bulk *bulk, uint32_t *doc, uint32_t end, uint32_t max)
{
    struct fc_index *index = bulk->merge.index;
    struct fc_buf hold = {0};
    enum fc_err err = FC_OK;
    bulk->chunk = (*doc >> FC_DOCS_CHUNK_BITS) + 1;
    for (; err == FC_OK && *doc < end && max > 0; ++*doc) {
        struct fc_index_doc row;
        bool waiting = false;
        err = fc_index_doc_get(index->txn, *doc, &row);
        if (err == FC_OK)
            err = is_waiting(index, *doc, &waiting);
        if (err == FC_OK && !waiting) {
            err = recall(bulk, *doc, &row, &hold);
            max--;
        }
        if (err == FC_E_MISSING) /* it is gone */
            err = FC_OK;
    }
    fc_buf_finish(&hold);
    return err;
}
