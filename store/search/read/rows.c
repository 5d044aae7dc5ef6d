/* Reads postings for a search, from the index's merged rows and from the pending (unmerged) ones.
 * An item is a tag and a term (store/index/analyser/terms.h). Most of these functions are declared
 * in search_run.h. */
#include <stdlib.h>
#include <string.h>

#include "store/index/postings/tails.h"
#include "store/search/read/joint_search.h"
#include "store/search/read/unmerged.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum fc_err fc_run_get(struct fc_search_run *run, const struct fc_index_key *key,
                       struct fc_span *row)
{
    struct fc_span found;
    enum fc_err err = fc_kv_seek(run->cursor, fc_index_span(key), &found, row);
    return err == FC_OK && !fc_span_eq(found, fc_index_span(key)) ? FC_E_MISSING : err;
}

enum fc_err fc_run_row(struct fc_search_run *run, uint32_t doc, struct fc_span *row)
{
    struct fc_index_key key = fc_index_key_page(doc);
    return fc_run_get(run, &key, row);
}

enum fc_err fc_run_doc(struct fc_search_run *run, uint32_t doc, struct fc_index_doc *out)
{
    struct fc_span row;
    enum fc_err err = fc_run_row(run, doc, &row);
    return err == FC_OK ? fc_index_doc_parse(row, doc, out) : err;
}

/* Adds the documents whose pending rows have an item, or an item with this prefix. */
void fc_run_pending(struct fc_search_run *run, uint8_t tag, struct fc_span item, bool prefix,
                    struct fc_docs *docs)
{
    /* The hash table only finds complete items. Without it, all rows are scanned. */
    const struct fc_unmerged_items *all = NULL;
    if (!prefix && run->pending_count > 0)
        all = fc_run_unmerged(run);
    if (all) {
        fc_unmerged_find(run, all, tag, item, docs);
        return;
    }

    for (uint32_t i = 0; i < run->pending_count; i++) {
        struct fc_span items = run->pending[i].terms.items, bytes;
        uint8_t item_tag;
        while (fc_terms_next(&items, &item_tag, &bytes)) {
            if (item_tag != tag)
                continue;
            const bool matches = prefix ? fc_span_begins(bytes, item) : fc_span_eq(bytes, item);
            if (matches) {
                fc_docs_add(docs, run->pending[i].doc);
                break;
            }
        }
    }
}

/* Whether the chunk may have tail rows (store/index/postings/tails.h). Usually at most the last one
 * does. */
static enum fc_err may_have_tails(struct fc_search_run *run, uint32_t chunk, bool *may_have)
{
    enum fc_err err = FC_OK;
    if (!run->knows_tails)
        err = fc_tails_first_chunk(run->txn, &run->first_tailed);
    run->knows_tails = err == FC_OK;
    *may_have = run->knows_tails && chunk >= run->first_tailed;
    return err;
}

/* Gets an item's row in one chunk and that row's tail, both borrowed from the store. `*count` is
 * how many of the two exist. */
static enum fc_err get_item(struct fc_search_run *run, uint8_t tag, uint32_t chunk,
                            struct fc_span item, struct fc_span rows[2], size_t *count)
{
    struct fc_index_key key = fc_index_key_item(tag, chunk, item);
    bool may_have = false;
    enum fc_err err = fc_run_get(run, &key, &rows[0]);
    *count = err == FC_OK ? 1 : 0;
    if (err == FC_OK && fc_tail_is_possible(fc_index_span(&key), rows[0]))
        err = may_have_tails(run, chunk, &may_have);
    if (may_have) {
        err = fc_tail_get(run->txn, fc_index_span(&key), rows[0], &rows[1]);
        if (rows[1].len > 0)
            (*count)++;
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* An item's postings in one chunk; nothing if it has no row. */
enum fc_err fc_run_item_chunk(struct fc_search_run *run, uint8_t tag, uint32_t chunk,
                              struct fc_span item, struct fc_docs *docs)
{
    struct fc_span rows[2];
    size_t count;
    enum fc_err err = get_item(run, tag, chunk, item, rows, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_docs_unpack(docs, chunk, rows[i]);
    return err;
}

/* Scans the rows of the state facet, because every merged document has a state until it is
 * purged. */
enum fc_err fc_run_find_chunks(struct fc_search_run *run)
{
    static const uint8_t states[] = {FC_INDEX_FACET, FC_FACET_STATE};
    struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_span(states, sizeof states));
    size_t cap = 0;
    while (fc_kv_scan_next(&scan) && scan.key.len >= sizeof states + 2) {
        const uint32_t chunk = (uint32_t)scan.key.data[2] << 8 | scan.key.data[3];
        if (run->merged_count > 0 && run->merged_chunks[run->merged_count - 1] == chunk)
            continue;
        if (fc_list_room(run->merged_chunks, run->merged_count, cap))
            run->merged_chunks[run->merged_count++] = chunk;
        else
            scan.err = FC_E_NOMEM;
    }
    return fc_kv_scan_end(&scan);
}

size_t fc_run_chunk_position(const struct fc_search_run *run, uint32_t chunk)
{
    return fc_lower_bound(i, run->merged_count, run->merged_chunks[i] < chunk);
}

struct item {
    uint8_t tag;
    struct fc_span bytes;
    uint64_t chunks; /* the fc_word_chunk bits of those to prefetch */
    const uint32_t *merged_chunks;
};

static struct fc_span item_key(const void *ctx, size_t position,
                               uint8_t key_buf[FC_KV_KEY_BYTES_MAX])
{
    const struct item *item = ctx;
    const uint32_t chunk = item->merged_chunks[position];
    if (!(item->chunks & fc_word_chunk(chunk)))
        return (struct fc_span){0};
    struct fc_index_key key = fc_index_key_item(item->tag, chunk, item->bytes);
    return fc_span(memcpy(key_buf, key.b, key.len), key.len);
}

void fc_run_prefetch_item(struct fc_search_run *run, uint8_t tag, struct fc_span item,
                          uint64_t chunks)
{
    const struct item wanted = {tag, item, chunks, run->merged_chunks};
    fc_kv_prefetch(run->txn, FC_TABLE_INDEX,
                   &(struct fc_kv_keys){run->merged_count, &wanted, item_key});
}

static enum fc_err find_item_docs(struct fc_search_run *run, const void *ctx, struct fc_docs *docs)
{
    uint8_t tag = ((const struct item *)ctx)->tag;
    struct fc_span item = ((const struct item *)ctx)->bytes;
    enum fc_err err = FC_OK;
    fc_run_prefetch_item(run, tag, item, UINT64_MAX);
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++)
        err = fc_run_item_chunk(run, tag, run->merged_chunks[at], item, docs);
    fc_run_pending(run, tag, item, false, docs);
    return err;
}

enum fc_err fc_run_item(struct fc_search_run *run, uint8_t tag, struct fc_span item,
                        struct fc_docs *docs)
{
    return fc_run_gather(run, find_item_docs, &(struct item){tag, item, UINT64_MAX}, docs);
}

/* Adds the documents of all rows with the key prefix `from`, and sets `*has_large_row` if one may
 * have a tail. There is often only one row, so the first is unpacked directly; the others are
 * combined in a bitmap. */
static enum fc_err add_prefix_rows(struct fc_search_run *run, uint32_t chunk,
                                   const struct fc_index_key *from, struct fc_docs *docs,
                                   bool *has_large_row)
{
    struct fc_docs_bits bits;
    size_t rows = 0;
    struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_index_span(from));
    for (; fc_kv_scan_next(&scan); rows++) {
        if (rows == 1)
            memset(&bits, 0, sizeof bits);
        *has_large_row = *has_large_row || fc_tail_is_possible(scan.key, scan.value);
        if (rows == 0)
            scan.err = fc_docs_unpack(docs, chunk, scan.value);
        else
            scan.err = fc_docs_bits_add(&bits, scan.value);
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    return err == FC_OK && rows > 1 ? fc_docs_take(docs, chunk, &bits) : err;
}

/* All rows of one chunk with this key prefix. */
enum fc_err fc_run_prefix_chunk(struct fc_search_run *run, uint32_t chunk, struct fc_index_key from,
                                struct fc_docs *docs)
{
    bool has_large_row = false, may_have = false;
    enum fc_err err = add_prefix_rows(run, chunk, &from, docs, &has_large_row);
    if (err == FC_OK && has_large_row)
        err = may_have_tails(run, chunk, &may_have);
    if (!may_have)
        return err;
    from = fc_tail_key(fc_index_span(&from));
    return add_prefix_rows(run, chunk, &from, docs, &has_large_row);
}

enum fc_err fc_run_generation(struct fc_search_run *run, uint32_t generation, struct fc_docs *docs)
{
    struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_MERGED, generation);
    for (uint32_t i = 0; i < run->pending_count; i++)
        if (run->pending[i].terms.generation == generation)
            fc_docs_add(docs, run->pending[i].doc);
    return fc_index_docs_all(run->txn, fc_index_span(&prefix), docs);
}

/* The cache of the documents that have texts in each language. A pointer is NULL until its language
 * has been read. */
struct fc_spoken {
    uint64_t commit;
    struct fc_docs *docs[FC_STEM_LANGUAGES];
    struct fc_docs_bits *merged[FC_STEM_LANGUAGES]; /* for each chunk; without pending rows */
};

void fc_spoken_destroy(struct fc_spoken *spoken)
{
    for (unsigned i = 0; spoken && i < FC_STEM_LANGUAGES; i++) {
        fc_docs_destroy(spoken->docs[i]);
        free(spoken->merged[i]);
    }
    free(spoken);
}

/* Returns the cache, or NULL if out of memory. It lasts for one commit, or for one search if the
 * commit may still change. */
static struct fc_spoken *open_language_cache(struct fc_search_run *run)
{
    struct fc_spoken **cache = &run->memory->spoken;
    const bool is_same_commit = *cache && run->number != 0 && (*cache)->commit == run->number;
    const bool is_same_search = *cache && run->has_spoken;
    if (!is_same_commit && !is_same_search) {
        fc_spoken_destroy(*cache);
        *cache = calloc(1, sizeof **cache);
        if (*cache)
            (*cache)->commit = run->number;
    }
    run->has_spoken = true;
    return *cache;
}

enum fc_err fc_run_spoken(struct fc_search_run *run, int language, const struct fc_docs **docs)
{
    const uint8_t term[2] = {FC_TERM_LANGUAGE, (uint8_t)(1 + language)};
    struct fc_spoken *spoken = open_language_cache(run);
    *docs = spoken ? spoken->docs[language] : NULL;
    if (*docs)
        return FC_OK;
    if (!spoken)
        return FC_E_NOMEM;

    struct fc_docs *loaded = fc_docs_create();
    if (!loaded)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_item(run, FC_TIER_TEXT, fc_span(term, sizeof term), loaded);
    if (err == FC_OK)
        *docs = spoken->docs[language] = loaded;
    else
        fc_docs_destroy(loaded);
    return err;
}

/* The merged documents of a language as plain bits, which are much faster to filter by. There is a
 * set for each of the run's merged chunks. */
static enum fc_err language_bits(struct fc_search_run *run, int language,
                                 const struct fc_docs_bits **bits)
{
    const uint8_t term[2] = {FC_TERM_LANGUAGE, (uint8_t)(1 + language)};
    struct fc_spoken *spoken = open_language_cache(run);
    *bits = spoken ? spoken->merged[language] : NULL;
    if (*bits)
        return FC_OK;

    struct fc_docs_bits *loaded = spoken ? calloc(run->merged_count + 1, sizeof *loaded) : NULL;
    enum fc_err err = loaded ? FC_OK : FC_E_NOMEM;
    fc_run_prefetch_item(run, FC_TIER_TEXT, fc_span(term, sizeof term), UINT64_MAX);
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++) {
        struct fc_index_key key =
            fc_index_key_item(FC_TIER_TEXT, run->merged_chunks[at], fc_span(term, sizeof term));
        struct fc_span row;
        err = fc_run_get(run, &key, &row);
        if (err == FC_OK)
            err = fc_docs_bits_add(&loaded[at], row);
        else if (err == FC_E_MISSING)
            err = FC_OK;
    }
    if (err == FC_OK)
        *bits = spoken->merged[language] = loaded;
    else
        free(loaded);
    return err;
}

enum fc_err fc_run_spoken_chunk(struct fc_search_run *run, uint8_t tier, uint32_t chunk,
                                struct fc_span term, uint32_t languages, struct fc_docs *docs)
{
    const struct fc_docs_bits *sets[FC_STEM_LANGUAGES];
    struct fc_span rows[2];
    size_t count = 0, row_count;
    for (; languages; languages &= languages - 1) {
        const struct fc_docs_bits *by_chunk;
        enum fc_err err = language_bits(run, __builtin_ctz(languages), &by_chunk);
        if (err != FC_OK)
            return err;
        sets[count++] = &by_chunk[fc_run_chunk_position(run, chunk)];
    }

    enum fc_err err = get_item(run, tier, chunk, term, rows, &row_count);
    for (size_t i = 0; i < row_count && err == FC_OK; i++)
        err = fc_docs_unpack_within(docs, chunk, rows[i], sets, count);
    return err;
}

enum fc_err fc_run_spoken_pending(struct fc_search_run *run, uint8_t tier, struct fc_span term,
                                  uint32_t languages, struct fc_docs *docs)
{
    struct fc_docs *with_term = fc_docs_create();
    if (!with_term)
        return FC_E_NOMEM;
    fc_run_pending(run, tier, term, false, with_term);

    struct fc_docs *in_other_languages = fc_docs_copy(with_term);
    enum fc_err err = in_other_languages ? FC_OK : FC_E_NOMEM;
    for (; languages && err == FC_OK && fc_docs_count(in_other_languages) > 0;
         languages &= languages - 1) {
        const struct fc_docs *spoken = NULL;
        err = fc_run_spoken(run, __builtin_ctz(languages), &spoken);
        fc_docs_minus(in_other_languages, spoken);
    }
    if (err == FC_OK) {
        fc_docs_minus(with_term, in_other_languages);
        fc_docs_or(docs, with_term);
    }
    fc_docs_destroy(in_other_languages);
    fc_docs_destroy(with_term);
    return err;
}
