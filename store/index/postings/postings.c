#include "store/index/postings/postings.h"

#include <stdlib.h>
#include <string.h>

#include "store/index/postings/tails.h"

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

enum fc_err fc_postings_write(struct fc_postings *postings)
{
    uint32_t rows;
    enum fc_err err =
        fc_lexicon_close(postings->lexicon, postings->index->analyser->stemmer, &rows);
    return err == FC_OK ? write_all(postings, rows) : err;
}

/* -- in batches -------------------------------------------------------------------------------- */

enum fc_err fc_postings_begin(struct fc_postings *postings, struct fc_stemmer *stemmer)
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

enum fc_err fc_postings_write_some(struct fc_postings *postings, uint32_t words_max, bool *more)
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
