/* A chunk is a range of 65,536 document numbers, and has one column for each facet. A document's
 * values for a facet are a list of value numbers. Each distinct list gets a code, and the column
 * holds one code per document. For example, documents with the formats {CSV}, {CSV, PDF} and {CSV}
 * get the codes 0, 1 and 0. Hits are counted by code, and each code's count then goes to every
 * value in its list.
 *
 * `run->seen` is the set of visible documents. Those in `run->pending` are not merged into the
 * index's columns yet, and are never cached. */
#include "store/search/read/facet_cache.h"

#include <stdlib.h>
#include <string.h>

#include "store/index/postings/facet_columns.h"
#include "store/util/hash_table.h"
#include "store/util/list.h"
#include "store/util/quick_hash.h"

enum {
    /* With up to this many hits in a chunk, counting from the store is just as fast. */
    FEW_HITS = 256,
    FULL_BYTES = 24 * 1024 * 1024, /* at this size, the cache loads nothing more */
};

/* A distinct list of values, which may be empty. Its index in the column's `entries` is its
 * code. */
struct value_list {
    size_t at, len; /* in the column's `lists` */
    uint32_t total; /* how many loaded documents have it */
};

/* One facet's values for the documents of one chunk. */
struct column {
    uint16_t *codes; /* for each document; NULL while all have code 0 */
    struct value_list *entries;
    size_t count, cap;
    struct fc_buf lists;        /* the bytes of all lists, four for each value number */
    struct fc_hash_table table; /* maps the hash of a list to its code */
};

struct chunk {
    uint32_t number;
    struct fc_docs *loaded; /* the cached documents, including any deleted since */
    struct column columns[FC_FACETS_INDEXED];
};

struct fc_facet_cache {
    uint64_t epoch; /* identifies the index whose document numbers are used */
    struct chunk *chunks;
    size_t count, cap;
    struct fc_cache_claim claim;
};

struct fc_facet_cache *fc_facet_cache_create(struct fc_cache_budget *budget)
{
    struct fc_facet_cache *cache = calloc(1, sizeof *cache);
    if (cache)
        cache->claim.budget = budget;
    return cache;
}

/* Frees a chunk, and moves the last one into its place. */
static void drop_chunk(struct fc_facet_cache *cache, struct chunk *chunk)
{
    for (unsigned facet = 0; facet < FC_FACETS_INDEXED; facet++) {
        struct column *column = &chunk->columns[facet];
        free(column->codes);
        free(column->entries);
        fc_buf_finish(&column->lists);
        fc_hash_table_finish(&column->table);
    }
    fc_docs_destroy(chunk->loaded);
    memmove(chunk, &cache->chunks[--cache->count], sizeof *chunk);
}

static void drop_all_chunks(struct fc_facet_cache *cache)
{
    while (cache->count > 0)
        drop_chunk(cache, &cache->chunks[cache->count - 1]);
    fc_cache_claim_set(&cache->claim, 0);
}

void fc_facet_cache_destroy(struct fc_facet_cache *cache)
{
    if (cache) {
        drop_all_chunks(cache);
        free(cache->chunks);
        free(cache);
    }
}

static struct fc_span list_of(const struct column *column, size_t code)
{
    const struct value_list *entry = &column->entries[code];
    return entry->len > 0 ? fc_span(column->lists.data + entry->at, entry->len)
                          : (struct fc_span){};
}

/* -- loading ----------------------------------------------------------------------------------- */

/* Finds the list's code, or assigns the next one. Codes cannot overflow: a chunk has no more
 * documents than there are codes, and each is loaded once. */
static enum fc_err intern_list(struct column *column, struct fc_span list, uint16_t *code)
{
    uint32_t hash = (uint32_t)fc_quick_hash(0, list);
    struct fc_hash_probe probe = fc_hash_table_probe(&column->table, hash);
    while (column->count > 0 && fc_hash_probe_next(&probe)) {
        if (fc_span_eq(list_of(column, probe.value), list)) {
            *code = (uint16_t)probe.value;
            return FC_OK;
        }
    }

    /* The column is getting its second distinct list, so it now needs a code for each document.
     * Those loaded so far all have code 0. */
    if (column->count == 1) {
        column->codes = calloc(FC_DOCS_CHUNK, sizeof *column->codes);
        if (!column->codes)
            return FC_E_NOMEM;
    }
    if (!fc_list_room(column->entries, column->count, column->cap) ||
        fc_hash_table_reserve(&column->table, 1) != FC_OK) {
        return FC_E_NOMEM;
    }
    *code = (uint16_t)column->count;
    column->entries[column->count++] = (struct value_list){column->lists.len, list.len, 0};
    fc_hash_table_add(&column->table, hash, *code);
    fc_buf_append(&column->lists, list.data, list.len);
    return fc_buf_check(&column->lists);
}

/* Loads one facet of `docs`. The index stores the facets of FC_FACET_COLUMNS_DOCS consecutive
 * documents in one row, called a page. All of `docs` must be in the page `row`. */
static enum fc_err load_column(struct column *column, unsigned facet, struct fc_span row,
                               const uint32_t *docs, size_t count)
{
    uint32_t previous = 0;
    uint16_t code = 0;
    for (size_t i = 0; i < count; i++) {
        /* `stored` is the page's encoding of the document's values, and `code` is the cache's. If
         * `stored` is the same as for the previous document, then so is `code`. */
        uint32_t stored = fc_facet_columns_code(fc_facet_columns_doc(row, docs[i]), facet);
        if (i == 0 || stored != previous) {
            /* The stored page has its own encoding: 0 for no value, a single small value number as
             * it is, or, from FC_FACET_COLUMNS_FAR on, a reference to a list. Turn all three into a
             * list of little-endian 32-bit numbers. */
            const uint8_t single_value[4] = {(uint8_t)stored, (uint8_t)(stored >> 8)};
            struct fc_span list = fc_span(single_value, stored > 0 ? sizeof single_value : 0);
            enum fc_err err = FC_OK;
            if (stored >= FC_FACET_COLUMNS_FAR)
                err = fc_facet_columns_list(row, stored, &list);
            if (err == FC_OK)
                err = intern_list(column, list, &code);
            if (err != FC_OK)
                return err;
            previous = stored;
        }
        column->entries[code].total++;
        if (column->codes)
            column->codes[docs[i] % FC_DOCS_CHUNK] = code;
    }
    return FC_OK;
}

/* Loads the facets of `docs`, which are all in one page. The state is left out, because it can
 * change. */
static enum fc_err load_page(struct fc_search_run *run, struct chunk *chunk, const uint32_t *docs,
                             size_t count)
{
    struct fc_index_key key = fc_facet_columns_key(docs[0]);
    struct fc_span row;
    enum fc_err err = fc_run_get(run, &key, &row);
    if (err == FC_E_MISSING || (err == FC_OK && !fc_facet_columns_valid(row)))
        return FC_E_CORRUPT;
    for (unsigned facet = 0; facet < FC_FACETS_INDEXED && err == FC_OK; facet++)
        if (facet != FC_FACET_STATE)
            err = load_column(&chunk->columns[facet], facet, row, docs, count);
    fc_docs_add_many(chunk->loaded, docs, count);
    run->facet_docs_loaded += (uint32_t)count;
    return err;
}

/* Adds the chunk's visible, merged documents that are not loaded yet. */
static enum fc_err load_chunk(struct fc_search_run *run, struct chunk *chunk)
{
    uint32_t docs[FC_FACET_COLUMNS_DOCS], from = chunk->number << FC_DOCS_CHUNK_BITS;
    struct fc_docs *unloaded = fc_docs_copy(run->seen);
    if (!unloaded)
        return FC_E_NOMEM;
    fc_docs_minus(unloaded, chunk->loaded);
    for (uint32_t i = 0; i < run->pending_count; i++)
        fc_docs_remove(unloaded, run->pending[i].doc);

    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        /* List the next unloaded documents, in ascending order. */
        size_t count = fc_docs_up(unloaded, from, docs, FC_FACET_COLUMNS_DOCS);
        /* Keep only those in this chunk, and in the same page as the first. */
        while (count > 0 &&
               (docs[count - 1] >> FC_DOCS_CHUNK_BITS != chunk->number ||
                docs[count - 1] / FC_FACET_COLUMNS_DOCS != docs[0] / FC_FACET_COLUMNS_DOCS)) {
            count--;
        }
        if (count == 0)
            break;
        err = load_page(run, chunk, docs, count);
        from = docs[count - 1] + 1;
    }
    fc_docs_destroy(unloaded);
    return err;
}

static size_t memory_used(const struct fc_facet_cache *cache)
{
    size_t bytes = 0;
    for (size_t i = 0; i < cache->count; i++) {
        bytes += sizeof cache->chunks[i] + fc_docs_bytes(cache->chunks[i].loaded);
        for (unsigned facet = 0; facet < FC_FACETS_INDEXED; facet++) {
            const struct column *column = &cache->chunks[i].columns[facet];
            bytes += (column->codes ? FC_DOCS_CHUNK * sizeof *column->codes : 0) +
                     column->cap * sizeof *column->entries + column->lists.cap +
                     column->table.cap * sizeof *column->table.slots;
        }
    }
    return bytes;
}

/* Drops the chunks that have less than half as many visible documents as loaded ones. They are
 * loaded again if they are needed. */
static void drop_outdated(struct fc_facet_cache *cache, const struct fc_search_run *run)
{
    for (size_t i = cache->count; i-- > 0;) {
        struct chunk *chunk = &cache->chunks[i];
        if (2 * fc_docs_count_chunk(run->seen, chunk->number) < fc_docs_count(chunk->loaded))
            drop_chunk(cache, chunk);
    }
}

static struct chunk *find_chunk(struct fc_facet_cache *cache, uint32_t number)
{
    for (size_t i = 0; i < cache->count; i++)
        if (cache->chunks[i].number == number)
            return &cache->chunks[i];
    return nullptr;
}

/* Brings a chunk up to date. Returns FC_E_MISSING if the cache is full, or the search has loaded
 * enough. */
static enum fc_err update_chunk(struct fc_facet_cache *cache, struct fc_search_run *run,
                                uint32_t number, struct chunk **out)
{
    if (run->facet_docs_loaded >= FC_FACET_CACHE_STEP_DOCS)
        return FC_E_MISSING;
    drop_outdated(cache, run);
    fc_cache_claim_set(&cache->claim, memory_used(cache));
    if (!fc_cache_claim_fits(&cache->claim, 0, FULL_BYTES))
        return FC_E_MISSING;

    struct chunk *chunk = find_chunk(cache, number);
    if (!chunk) {
        if (!fc_list_room(cache->chunks, cache->count, cache->cap))
            return FC_E_NOMEM;
        chunk = &cache->chunks[cache->count++];
        *chunk = (struct chunk){.number = number, .loaded = fc_docs_create()};
    }
    enum fc_err err = FC_E_NOMEM;
    if (chunk->loaded)
        err = load_chunk(run, chunk);
    if (err != FC_OK)
        drop_chunk(cache, chunk);
    fc_cache_claim_set(&cache->claim, memory_used(cache));
    *out = chunk;
    return err;
}

/* -- counting ---------------------------------------------------------------------------------- */

/* The state of count_chunk. It first counts how many documents have each code, and then turns the
 * counts of codes into counts of values. */
struct counting {
    const struct chunk *chunk;
    const struct fc_facet_counter *counter;
    uint32_t hits; /* the number of hits in the chunk */
    bool inverse;  /* the documents that are not hits are counted */
    /* For each facet, an array of counts, indexed by code. It is NULL if the facet was not
     * requested, or if all loaded documents have the same code. */
    uint32_t *counts[FC_FACETS_INDEXED];
};

static enum fc_err count_codes(struct counting *counting, const struct fc_docs *docs)
{
    const size_t count = fc_docs_count(docs);
    uint32_t *list = malloc((count + 1) * sizeof *list);
    if (!list)
        return FC_E_NOMEM;
    fc_docs_list_all(docs, list);
    for (unsigned facet = 0; facet < FC_FACETS_INDEXED; facet++) {
        const uint16_t *codes = counting->chunk->columns[facet].codes;
        uint32_t *counts = counting->counts[facet];
        for (size_t i = 0; counts && i < count; i++)
            counts[codes[list[i] % FC_DOCS_CHUNK]]++;
    }
    free(list);
    return FC_OK;
}

/* Passes each code's count to the caller, for every value in its list. */
static enum fc_err report_counts(const struct counting *counting, unsigned facet)
{
    const struct column *column = &counting->chunk->columns[facet];
    const uint32_t *counts = counting->counts[facet];
    enum fc_err err = FC_OK;
    for (size_t code = 0; code < column->count && err == FC_OK; code++) {
        /* Without `counts`, the column has only one list, which all hits share. */
        uint32_t count = counting->hits;
        if (counts)
            count = counting->inverse ? column->entries[code].total - counts[code] : counts[code];
        struct fc_span list = list_of(column, code);
        for (size_t i = 0; count > 0 && i < list.len / 4 && err == FC_OK; i++) {
            err = counting->counter->add(counting->counter->ctx, facet,
                                         fc_facet_columns_number(list, i), count);
        }
    }
    return err;
}

/* Counts the `hits` documents of `docs` that are in the chunk, all of which must be loaded. If they
 * are the majority, it is cheaper to count the other documents and subtract. */
static enum fc_err count_chunk(const struct chunk *chunk, const struct fc_docs *docs, uint32_t hits,
                               const struct fc_facet_counter *counter)
{
    struct counting counting = {.chunk = chunk,
                                .counter = counter,
                                .hits = hits,
                                .inverse = hits > fc_docs_count(chunk->loaded) / 2};
    struct fc_docs *scanned =
        counting.inverse ? fc_docs_copy(chunk->loaded) : fc_docs_and_of(chunk->loaded, docs);
    enum fc_err err = scanned ? FC_OK : FC_E_NOMEM;
    for (unsigned facet = 0; facet < FC_FACETS_INDEXED && err == FC_OK; facet++) {
        const struct column *column = &chunk->columns[facet];
        if (counter->facets & 1u << facet && column->codes) {
            counting.counts[facet] = calloc(column->count, sizeof(uint32_t));
            err = counting.counts[facet] ? FC_OK : FC_E_NOMEM;
        }
    }

    if (err == FC_OK && counting.inverse)
        fc_docs_minus(scanned, docs);
    if (err == FC_OK)
        err = count_codes(&counting, scanned);
    for (unsigned facet = 0; facet < FC_FACETS_INDEXED; facet++) {
        if (err == FC_OK && counter->facets & 1u << facet)
            err = report_counts(&counting, facet);
        free(counting.counts[facet]);
    }
    fc_docs_destroy(scanned);
    return err;
}

enum fc_err fc_facet_cache_count(struct fc_facet_cache *cache, struct fc_search_run *run,
                                 const struct fc_docs *docs, uint32_t chunk,
                                 const struct fc_facet_counter *counter)
{
    uint32_t hits = (uint32_t)fc_docs_count_chunk(docs, chunk);
    /* `run->number` is the number of the commit being searched, or 0 if the data may still change.
     * Nothing is cached then, because document numbers are reassigned after an aborted transaction.
     * They are also reassigned by a new index, which has another epoch. */
    if (hits <= FEW_HITS || run->number == 0)
        return FC_E_MISSING;
    if (cache->epoch != run->index->epoch) {
        drop_all_chunks(cache);
        cache->epoch = run->index->epoch;
    }

    struct chunk *cached = find_chunk(cache, chunk);
    const bool has_all_hits = cached && fc_docs_count_and(cached->loaded, docs) == hits;
    if (!has_all_hits) {
        enum fc_err err = update_chunk(cache, run, chunk, &cached);
        if (err != FC_OK)
            return err;
    }
    return count_chunk(cached, docs, hits, counter);
}
