#include "store/index/postings/checksum.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/replica/state.h"
#include "store/index/postings/column_pages.h"
#include "store/index/postings/facet_columns.h"
#include "store/index/postings/part_rows.h"
#include "store/index/postings/priv.h"
#include "store/index/postings/supplements.h"
#include "store/index/postings/tails.h"
#include "store/index/postings/verdict_rows.h"
#include "store/index/postings/word_prefixes.h"
#include "store/util/quick_hash.h"
#include "store/util/splitmix.h"

/* Facts are hashed with the entry they are of, not with its number, and added up: the order in
 * which they are met does not matter. */

enum { FACT_CONTESTED = 0x40, FACT_NUMBER, FACT_PART, FACT_COLUMN = 0x50 /* + enum fc_facet */ };

static uint64_t fact(uint64_t entry, uint8_t tag, struct fc_span bytes)
{
    return fc_splitmix_scramble(entry ^ fc_quick_hash(tag, bytes));
}

static uint64_t entry_of(const struct fc_hash *participant, const struct fc_hash *key_hash)
{
    struct fc_hash hash = fc_hash2("fedcat.fact.1", fc_span(participant->b, sizeof participant->b),
                                   fc_span(key_hash->b, sizeof key_hash->b));
    return fc_get_be64(hash.b) | 2; /* never one of the two below */
}

static void add_place(struct fc_index_sums *sums, uint64_t entry, uint8_t tag, struct fc_span bytes)
{
    sums->places += fact(entry, tag, bytes);
}

static void add_part(struct fc_index_sums *sums, const struct fc_hash *participant,
                     struct fc_part_row row)
{
    add_place(sums, entry_of(participant, &row.part), FACT_PART,
              fc_span(row.whole.b, sizeof row.whole.b));
}

static void add_column(struct fc_index_sums *sums, uint64_t entry, unsigned column, uint32_t value)
{
    uint8_t bytes[5] = {(uint8_t)column};
    fc_put_be32(bytes + 1, value);
    if (value != 0)
        add_place(sums, entry, FACT_NUMBER, fc_span(bytes, sizeof bytes));
}

/* All that one document's row says. */
static enum fc_err add_terms(struct fc_index_sums *sums, uint64_t entry, struct fc_span row,
                             const struct fc_index_generation *generation)
{
    struct fc_terms terms;
    struct fc_span bytes;
    uint8_t tag;
    enum fc_err err = fc_terms_parse(row, &terms);
    if (err != FC_OK)
        return err;
    const char *status = fc_status_name(terms.status);
    sums->documents += fc_index_seen(generation, terms.version);
    sums->facets += fact(entry, FC_TAG_FACET + FC_FACET_STATE, fc_span_str(status ? status : ""));
    sums->facet_count++;
    if (status)
        add_place(sums, entry, FACT_COLUMN + FC_FACET_STATE, fc_span_str(status));
    if (generation->contested)
        add_place(sums, entry, FACT_CONTESTED, (struct fc_span){0});
    if (fc_index_seen(generation, terms.version))
        add_place(sums, entry, FC_INDEX_SET, (struct fc_span){0});
    uint32_t values[FC_COLUMNS];
    fc_terms_columns(&terms, values);
    for (unsigned column = 0; column < FC_COLUMNS; column++)
        add_column(sums, entry, column, values[column]);
    while (fc_terms_next(&terms.items, &tag, &bytes)) {
        uint64_t sum = fact(entry, tag, bytes);
        if (tag < FC_TIERS) {
            sums->terms += sum;
            sums->term_count++;
        } else if (tag < FC_TAG_PROVIDER) {
            sums->facets += sum;
            sums->facet_count++;
            if (tag != FC_TAG_FILTER)
                add_place(sums, entry, (uint8_t)(FACT_COLUMN + tag - FC_TAG_FACET), bytes);
        } else if (tag != FC_TAG_NUMBER) {
            sums->places += sum;
        }
    }
    return FC_OK;
}

/* -- what the entries say ---------------------------------------------------------------------- */

struct expecting {
    struct fc_replica *replica;
    struct fc_txn *txn;
    struct fc_index_sums *sums;
    struct fc_index_generation generation;
    uint32_t number;
};

static enum fc_err expect_entry(struct expecting *expecting, const struct fc_entry *entry)
{
    struct fc_analyser *analyser = expecting->replica->index->analyser;
    struct fc_kv_prefix_view side;
    struct fc_span frame, supplement;
    if (fc_part_is(entry->key))
        add_part(expecting->sums, &expecting->generation.participant, fc_part_row_of(entry));
    if (!fc_index_takes(entry->key))
        return FC_OK;
    enum fc_err err = fc_entry_frame(expecting->txn, expecting->number, entry, &frame);
    if (err == FC_OK)
        err = fc_supplement_get(fc_index_view(expecting->replica->index, expecting->txn, &side),
                                expecting->number, &entry->key_hash, &supplement);
    if (err == FC_OK)
        err = fc_analyse_frame(analyser, expecting->number, entry, frame, supplement);
    return err == FC_OK ? add_terms(expecting->sums,
                                    entry_of(&expecting->generation.participant, &entry->key_hash),
                                    fc_buf_span(&analyser->terms), &expecting->generation)
                        : err;
}

static enum fc_err expect_feed(void *ctx, const struct fc_replica_row *row)
{
    static const struct fc_hash first;
    struct expecting *expecting = ctx;
    struct fc_entry_key from = fc_entry_key(row->feed.generation, &first);
    expecting->number = row->feed.generation;
    expecting->generation = (struct fc_index_generation){.participant = row->feed.participant,
                                                         .state = FC_GENERATION_HELD};
    fc_index_judge(expecting->replica->ledger, row->feed.aside, &expecting->generation);
    struct fc_kv_scan scan =
        fc_kv_scan_from(expecting->txn, FC_TABLE_ENTRY, fc_span(from.b, sizeof from.b), 4);
    while (fc_kv_scan_next(&scan)) {
        struct fc_entry entry;
        struct fc_hash key_hash;
        memcpy(key_hash.b, scan.key.data + 4, sizeof key_hash.b);
        if (fc_entry_parse(&key_hash, scan.value, &entry) == FC_OK) /* else for others to report */
            scan.err = expect_entry(expecting, &entry);
    }
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_index_sum_expected(struct fc_replica *replica, struct fc_index_sums *sums)
{
    struct fc_replica_read read;
    *sums = (struct fc_index_sums){0};
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct expecting expecting = {.replica = replica, .txn = read.txn, .sums = sums};
    err = fc_replica_rows_each(replica, expect_feed, &expecting);
    fc_replica_read_end(&read);
    return err;
}

/* -- what the index says ----------------------------------------------------------------------- */

/* By document: 0 there is none, 1 no feed's (staged, dropped, or waits to be taken out), else the
 * entry. Every row that speaks of a document that is not there is a false fact. */
struct auditing {
    struct fc_txn *txn;
    struct fc_index_sums *sums;
    uint64_t **entries; /* by chunk; NULL for one without documents */
    uint32_t count;
    struct fc_docs *docs;
    uint64_t words; /* sum over rows with a word, less what the dictionary says: nothing is left */
};

static enum fc_err scan(struct auditing *auditing, struct fc_span prefix,
                        enum fc_err (*each)(struct auditing *auditing, struct fc_span key,
                                            struct fc_span value))
{
    struct fc_kv_scan rows = fc_kv_scan(auditing->txn, FC_TABLE_INDEX, prefix);
    while (fc_kv_scan_next(&rows))
        rows.err = each(auditing, rows.key, rows.value);
    enum fc_err err = fc_kv_scan_end(&rows);
    return err == FC_E_MISSING ? FC_OK : err;
}

static uint64_t entry_at(const struct auditing *auditing, uint32_t doc)
{
    const uint64_t *chunk = doc < auditing->count ? auditing->entries[doc / FC_DOCS_CHUNK] : NULL;
    return chunk ? chunk[doc % FC_DOCS_CHUNK] : 0;
}

static enum fc_err set_entry(struct auditing *auditing, uint32_t doc, uint64_t entry)
{
    uint64_t **chunk = &auditing->entries[doc / FC_DOCS_CHUNK];
    if (!*chunk)
        *chunk = calloc(FC_DOCS_CHUNK, sizeof **chunk);
    if (!*chunk)
        return FC_E_NOMEM;
    (*chunk)[doc % FC_DOCS_CHUNK] = entry;
    return FC_OK;
}

static enum fc_err add_doc(struct auditing *auditing, uint32_t number, struct fc_span row)
{
    struct fc_index_doc doc;
    struct fc_index_generation generation;
    uint32_t found;
    enum fc_err err = fc_index_doc_parse(row, number, &doc);
    if (err == FC_E_MISSING)
        return FC_OK;
    if (err == FC_OK && number >= auditing->count)
        err = FC_E_CORRUPT;
    if (err == FC_OK)
        err = fc_index_generation_get(auditing->txn, doc.generation, &generation);
    if (err == FC_OK)
        err = fc_index_doc_find(auditing->txn, doc.generation, &doc.key_hash, &found);
    if (err == FC_OK && found != number)
        err = FC_E_CORRUPT;
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    const bool is_held = generation.state == FC_GENERATION_HELD;
    return set_entry(auditing, number, is_held ? entry_of(&generation.participant, &doc.key_hash) : 1);
}

static enum fc_err each_doc(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    uint64_t first = key.len == 5 ? (uint64_t)fc_get_be32(key.data + 1) * FC_DOC_PAGE : UINT64_MAX;
    enum fc_err err = first < auditing->count ? FC_OK : FC_E_CORRUPT;
    for (uint32_t i = 0; i < FC_DOC_PAGE && err == FC_OK; i++)
        err = add_doc(auditing, (uint32_t)first + i, value);
    return err;
}

static enum fc_err each_purge(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    uint32_t doc = key.len == 5 ? fc_get_be32(key.data + 1) : UINT32_MAX;
    (void)value;
    if (doc >= auditing->count || entry_at(auditing, doc) != 0)
        return FC_E_CORRUPT;
    return set_entry(auditing, doc, 1);
}

static enum fc_err each_pending(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    struct fc_index_generation generation;
    struct fc_terms terms;
    uint64_t entry = key.len == 5 ? entry_at(auditing, fc_get_be32(key.data + 1)) : 0;
    enum fc_err err = fc_terms_parse(value, &terms);
    if (err == FC_OK && entry == 0)
        err = FC_E_CORRUPT;
    if (err == FC_OK)
        err = fc_index_generation_get(auditing->txn, terms.generation, &generation);
    if (err != FC_OK || entry == 1)
        return err;
    return add_terms(auditing->sums, entry, value, &generation);
}

/* Adds a fact for each document of a row, and of its tail if that is not empty. */
static enum fc_err add_row(struct auditing *auditing, uint32_t chunk, struct fc_span value,
                           struct fc_span tail, uint8_t tag, struct fc_span bytes, uint64_t *sum,
                           uint64_t *count)
{
    uint32_t list[1024], from = 0;
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err = docs ? fc_docs_unpack(docs, chunk, value) : FC_E_NOMEM;
    if (err == FC_OK && tail.len > 0)
        err = fc_docs_unpack(docs, chunk, tail);
    for (size_t read = 1; read > 0 && err == FC_OK;) {
        read = fc_docs_up(docs, from, list, sizeof list / sizeof list[0]);
        for (size_t i = 0; i < read; i++) {
            uint64_t entry = entry_at(auditing, list[i]);
            if (entry == 1)
                continue;
            *sum += fact(entry, tag, bytes);
            *count += 1;
        }
        if (read > 0)
            from = list[read - 1] + 1;
    }
    fc_docs_destroy(docs);
    return err;
}

static uint32_t chunk_at(const uint8_t *bytes)
{
    return (uint32_t)bytes[0] << 8 | bytes[1];
}

static uint64_t word_hash(struct fc_span word)
{
    return fact(0, FC_INDEX_WORDS, word);
}

/* Searches look for a word's rows where the dictionary has them, and nowhere else. What whole
 * values are found by is no word. */
static enum fc_err check_places(struct auditing *auditing, uint32_t chunk, uint8_t tier,
                                struct fc_span word)
{
    struct fc_word_places places;
    if (!fc_term_is_word(word))
        return tier < FC_TIERS ? FC_OK : FC_E_CORRUPT;
    enum fc_err err = fc_word_places_get(auditing->txn, word, &places);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    auditing->words += word_hash(word);
    return tier < FC_TIERS && places.tiers & 1u << tier && places.chunks & fc_word_chunk(chunk)
               ? FC_OK
               : FC_E_CORRUPT;
}

static enum fc_err each_term(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    struct fc_index_sums *sums = auditing->sums;
    if (key.len < 5)
        return FC_E_CORRUPT;
    uint32_t chunk = chunk_at(key.data + 1);
    struct fc_span word = fc_span(key.data + 4, key.len - 4);
    struct fc_span tail;
    enum fc_err err = check_places(auditing, chunk, key.data[3], word);
    if (err == FC_OK)
        err = fc_tail_get(auditing->txn, key, value, &tail);
    return err == FC_OK ? add_row(auditing, chunk, value, tail, key.data[3], word, &sums->terms,
                                  &sums->term_count)
                        : err;
}

/* Its documents count with those of its postings row, which must be one that may have a tail. */
static enum fc_err each_tail(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    struct fc_index_key postings = fc_tail_postings_key(key);
    enum fc_err err = fc_index_row_get(auditing->txn, &postings, &value);
    if (err == FC_OK && !fc_tail_is_possible(fc_index_span(&postings), value))
        return FC_E_CORRUPT;
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

static enum fc_err each_word(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    struct fc_word_places places;
    enum fc_err err = fc_word_places_parse(value, &places);
    if (err == FC_OK && places.rows == 0)
        err = FC_E_CORRUPT;
    if (err == FC_OK)
        auditing->words -= places.rows * word_hash(fc_span(key.data + 1, key.len - 1));
    return err;
}

static enum fc_err each_facet(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    struct fc_index_sums *sums = auditing->sums;
    if (key.len < 5)
        return FC_E_CORRUPT;
    return add_row(auditing, chunk_at(key.data + 2), value, (struct fc_span){0},
                   (uint8_t)(FC_TAG_FACET + key.data[1]), fc_span(key.data + 4, key.len - 4),
                   &sums->facets, &sums->facet_count);
}

static enum fc_err each_set(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    struct fc_index_sums *sums = auditing->sums;
    uint64_t count = 0;
    if (key.len != 4)
        return FC_E_CORRUPT;
    uint8_t tag = key.data[1] == FC_SET_SEEN ? FC_INDEX_SET : FACT_CONTESTED;
    enum fc_err err = add_row(auditing, chunk_at(key.data + 2), value, (struct fc_span){0}, tag,
                              (struct fc_span){0}, &sums->places, &count);
    sums->documents += tag == FC_INDEX_SET ? count : 0;
    return err;
}

/* A document's name, and that it is in the order of names. */
static enum fc_err each_name(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    (void)value;
    uint64_t entry = key.len >= 6 ? entry_at(auditing, fc_get_be32(key.data + key.len - 4)) : 0;
    if (entry == 0)
        return FC_E_CORRUPT;
    if (entry != 1)
        add_place(auditing->sums, entry, FC_TAG_NAME, fc_span(key.data + 1, key.len - 6));
    return FC_OK;
}

/* Of those that wait to be merged, their rows say it as well. */
static enum fc_err each_written(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    uint32_t doc = key.len == 5 ? fc_get_be32(key.data + 1) : UINT32_MAX;
    uint64_t entry = entry_at(auditing, doc);
    if (entry == 0)
        return FC_E_CORRUPT;
    if (entry != 1 && fc_docs_has(auditing->docs, doc))
        add_place(auditing->sums, entry, FC_TAG_WRITTEN_NAME, value);
    return FC_OK;
}

static enum fc_err each_page(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    uint8_t scratch[FC_COLUMN_PAGE_BYTES];
    const uint8_t *values = fc_column_page_values(value, scratch);
    if (key.len != 6 || key.data[1] >= FC_COLUMNS || !values)
        return FC_E_CORRUPT;
    uint32_t base = fc_get_be32(key.data + 2) * FC_COLUMN_PAGE;
    for (uint32_t i = 0; i < FC_COLUMN_PAGE; i++) {
        uint64_t entry = entry_at(auditing, base + i);
        bool merged = fc_docs_has(auditing->docs, base + i);
        if (entry > 1 && merged)
            add_column(auditing->sums, entry, key.data[1], fc_get_be32(values + ((size_t)4 * i)));
    }
    return FC_OK;
}

/* One number of a document's in a column; that of a participant is the generation. */
static enum fc_err add_number(struct auditing *auditing, uint32_t doc, unsigned facet,
                              uint32_t number)
{
    uint64_t entry = entry_at(auditing, doc);
    struct fc_index_key key = facet == FC_FACET_PROVIDER
                                  ? fc_index_key_doc(FC_INDEX_PROVIDER_NUMBER, number)
                                  : fc_value_key_number(facet, number);
    struct fc_index_doc row;
    struct fc_span text;
    enum fc_err err = FC_OK;
    if (facet == FC_FACET_PARTICIPANT) {
        err = fc_index_doc_get(auditing->txn, doc, &row);
        return err == FC_E_MISSING || (err == FC_OK && row.generation != number) ? FC_E_CORRUPT
                                                                                 : err;
    }
    if (facet == FC_FACET_STATE) {
        const char *name = fc_status_name((enum fc_status)number);
        text = fc_span_str(name ? name : "");
    } else {
        err = fc_kv_get(auditing->txn, FC_TABLE_INDEX, fc_index_span(&key), &text);
    }
    if (err == FC_OK)
        add_place(auditing->sums, entry,
                  facet == FC_FACET_PROVIDER ? FC_TAG_PROVIDER : (uint8_t)(FACT_COLUMN + facet),
                  text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

static enum fc_err add_page_doc(struct auditing *auditing, uint32_t doc, struct fc_span row)
{
    const uint8_t *codes = fc_facet_columns_doc(row, doc);
    enum fc_err err = fc_facet_columns_code(codes, FC_FACET_PARTICIPANT) > 0 ? FC_OK : FC_E_CORRUPT;
    for (unsigned facet = 0; facet < FC_FACETS_INDEXED && err == FC_OK; facet++) {
        uint32_t code = fc_facet_columns_code(codes, facet);
        struct fc_span list;
        if (code > 0 && code < FC_FACET_COLUMNS_FAR) {
            err = add_number(auditing, doc, facet, code);
        } else if (code >= FC_FACET_COLUMNS_FAR) {
            err = fc_facet_columns_list(row, code, &list);
            for (size_t i = 0; err == FC_OK && i < list.len / 4; i++)
                err = add_number(auditing, doc, facet, fc_facet_columns_number(list, i));
        }
    }
    return err;
}

static enum fc_err each_columns(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    if (key.len != 5 || !fc_facet_columns_valid(value))
        return FC_E_CORRUPT;
    uint32_t base = fc_get_be32(key.data + 1) * FC_FACET_COLUMNS_DOCS;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < FC_FACET_COLUMNS_DOCS && err == FC_OK; i++)
        if (entry_at(auditing, base + i) > 1 && fc_docs_has(auditing->docs, base + i))
            err = add_page_doc(auditing, base + i, value);
    return err;
}

/* A value and its number name each other. */
static enum fc_err each_value(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    struct fc_span text;
    if (key.len < 3 || value.len != 8 || fc_get_be32(value.data + 4) == 0)
        return FC_E_CORRUPT;
    struct fc_index_key by_number = fc_value_key_number(key.data[1], fc_get_be32(value.data));
    enum fc_err err = fc_kv_get(auditing->txn, FC_TABLE_INDEX, fc_index_span(&by_number), &text);
    if (err == FC_OK && !fc_span_eq(text, fc_span(key.data + 2, key.len - 2)))
        err = FC_E_CORRUPT;
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

static enum fc_err each_merged(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    return key.len == 7 ? fc_docs_unpack(auditing->docs, chunk_at(key.data + 5), value)
                        : FC_E_CORRUPT;
}

/* Also a document whose purge may have begun. */
static bool is_gone(const void *ctx, uint32_t doc)
{
    const struct auditing *auditing = ctx;
    const struct fc_index_key purged = fc_index_key_doc(FC_INDEX_PURGED, doc);
    struct fc_span row;
    return entry_at(auditing, doc) == 0 || fc_index_row_get(auditing->txn, &purged, &row) == FC_OK;
}

static enum fc_err each_part(struct auditing *auditing, struct fc_span key, struct fc_span value)
{
    struct fc_index_generation generation;
    struct fc_part_row row;
    uint32_t number;
    (void)value;
    enum fc_err err = fc_part_row_parse(key, &number, &row);
    if (err == FC_OK)
        err = fc_index_generation_get(auditing->txn, number, &generation);
    if (err == FC_OK && generation.state == FC_GENERATION_HELD)
        add_part(auditing->sums, &generation.participant, row);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

static enum fc_err audit(struct auditing *auditing)
{
    static const struct {
        uint8_t kind;
        enum fc_err (*each)(struct auditing *auditing, struct fc_span key, struct fc_span value);
    } steps[] = {
        {FC_INDEX_DOCS, each_doc},        {FC_INDEX_PURGED, each_purge},
        {FC_INDEX_PENDING, each_pending}, {FC_INDEX_MERGED, each_merged},
        {FC_INDEX_POSTINGS, each_term},   {FC_INDEX_WORDS, each_word},
        {FC_INDEX_FACET, each_facet},     {FC_INDEX_SET, each_set},
        {FC_INDEX_NAME, each_name},       {FC_INDEX_WRITTEN_NAME, each_written},
        {FC_INDEX_DAYS, each_page},       {FC_INDEX_FACET_COLUMNS, each_columns},
        {FC_INDEX_VALUE, each_value},     {FC_INDEX_TAILS, each_tail},
        {FC_INDEX_PARTS, each_part},
    };
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0] && err == FC_OK; i++)
        err = scan(auditing, fc_span(&steps[i].kind, 1), steps[i].each);
    if (err == FC_OK)
        err = fc_word_prefixes_check(auditing->txn, is_gone, auditing);
    if (err == FC_OK)
        err = fc_verdict_rows_check(auditing->txn);
    if (err == FC_OK)
        err = fc_supplements_check(auditing->txn);
    return err == FC_OK && auditing->words != 0 ? FC_E_CORRUPT : err;
}

enum fc_err fc_index_sum_actual(struct fc_replica *replica, struct fc_index_sums *sums)
{
    struct fc_replica_read read;
    struct fc_kv_prefix_view side;
    struct auditing auditing = {.sums = sums};
    *sums = (struct fc_index_sums){0};
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    auditing.txn = fc_index_view(replica->index, read.txn, &side);
    auditing.count = replica->index->next_doc;
    const size_t chunks = (auditing.count / FC_DOCS_CHUNK) + 1;
    auditing.entries = (uint64_t **)calloc(chunks, sizeof *auditing.entries);
    auditing.docs = fc_docs_create();
    err = auditing.entries && auditing.docs ? audit(&auditing) : FC_E_NOMEM;
    for (size_t i = 0; auditing.entries && i < chunks; i++)
        free(auditing.entries[i]);
    free((void *)auditing.entries);
    fc_docs_destroy(auditing.docs);
    fc_replica_read_end(&read);
    return err;
}
