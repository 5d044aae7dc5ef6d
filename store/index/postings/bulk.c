#include "store/index/postings/bulk.h"

#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/preanalysis.h"
#include "store/index/analyser/team.h"
#include "store/index/postings/doc_pages.h"
#include "store/index/postings/lexicon.h"
#include "store/index/postings/merge_priv.h"
#include "store/index/postings/postings.h"
#include "store/index/postings/word_prefixes.h"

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
    struct fc_team_terms terms;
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
    return err == FC_OK ? keep(bulk, &terms) : err;
}

static enum fc_err add_one(struct fc_bulk *bulk, uint32_t generation,
                           const struct fc_hash *key_hash, struct fc_span row)
{
    struct fc_index *index = bulk->merge.index;
    struct fc_team_entry given = {.generation = generation, .key_hash = *key_hash, .row = row};
    struct fc_entry entry;
    bool known;
    if (fc_entry_parse(key_hash, row, &entry) != FC_OK || !fc_index_takes(entry.key))
        return FC_OK; /* of a row that is damaged fc_replica_verify tells */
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
        err = fc_postings_write(&bulk->postings);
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
    return fc_postings_begin(&bulk->postings, stemmer);
}

enum fc_err fc_bulk_words_write(struct fc_bulk *bulk, uint32_t words_max, bool *more)
{
    enum fc_err err = fc_postings_write_some(&bulk->postings, words_max, more);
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
    struct fc_span frame;
    fc_buf_clear(hold);
    enum fc_err err = fc_entry_get(index->txn, row->generation, &row->key_hash, hold, &entry);
    if (err == FC_OK)
        err = fc_entry_frame(index->txn, row->generation, &entry, &frame);
    if (err == FC_OK)
        err = fc_analyse_apart(index->analyser, row->generation, &entry, frame);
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
