/* Reads postings, the sets of documents that have an item, for a search. An item is a term with a
 * tag, which names its field or facet (store/index/analyser/terms.h). Its documents are in up to
 * three places:
 * - a row for each chunk of 65,536 document numbers, with the merged documents;
 * - a small "tail" row with the latest additions to such a row, if that is large;
 * - `run->pending`, the documents that are not merged yet, each with a list of its items.
 * Most of these functions are declared in search_run.h. */
#include <string.h>

#include "store/index/postings/tails.h"
#include "store/search/read/joint_search.h"
#include "store/search/read/rows.h"
#include "store/search/read/unmerged.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* Gets the index row with exactly this key, or returns FC_E_MISSING. */
enum fc_err fc_run_get(struct fc_search_run *run, const struct fc_index_key *key,
                       struct fc_span *row)
{
    struct fc_span found;
    enum fc_err err = fc_kv_seek(run->cursor, fc_index_span(key), &found, row);
    return err == FC_OK && !fc_span_eq(found, fc_index_span(key)) ? FC_E_MISSING : err;
}

/* Gets the row that holds the document's record, among those of its neighbours. */
enum fc_err fc_run_row(struct fc_search_run *run, uint32_t doc, struct fc_span *row)
{
    struct fc_index_key key = fc_index_key_page(doc);
    return fc_run_get(run, &key, row);
}

enum fc_err fc_run_doc(struct fc_search_run *run, uint32_t doc, struct fc_index_doc *out)
{
    struct fc_span row;
    enum fc_err err = fc_run_row(run, doc, &row);
    if (err != FC_OK)
        return err;
    return fc_index_doc_parse(row, doc, out);
}

/* Adds the documents whose pending rows have an item, or an item with this prefix. */
void fc_run_pending(struct fc_search_run *run, uint8_t tag, struct fc_span item, bool prefix,
                    struct fc_docs *docs)
{
    /* The hash table only finds complete items. Without it, all rows are scanned. */
    const struct fc_unmerged_items *all = nullptr;
    if (!prefix && run->pending_count > 0)
        all = fc_unmerged_get(run);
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

/* Sets `*may_have` to whether the chunk may have tail rows. The first chunk that has any is looked
 * up once for each search. Usually at most the last chunk does. */
static enum fc_err may_have_tails(struct fc_search_run *run, uint32_t chunk, bool *may_have)
{
    enum fc_err err = FC_OK;
    if (!run->knows_tails)
        err = fc_tails_first_chunk(run->txn, &run->first_tailed);
    run->knows_tails = err == FC_OK;
    *may_have = run->knows_tails && chunk >= run->first_tailed;
    return err;
}

enum fc_err fc_rows_of_item(struct fc_search_run *run, uint8_t tag, uint32_t chunk,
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

/* Adds to `docs` the merged documents of one chunk that have the item. */
enum fc_err fc_run_item_chunk(struct fc_search_run *run, uint8_t tag, uint32_t chunk,
                              struct fc_span item, struct fc_docs *docs)
{
    struct fc_span rows[2];
    size_t count;
    enum fc_err err = fc_rows_of_item(run, tag, chunk, item, rows, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_docs_unpack(docs, chunk, rows[i]);
    return err;
}

/* Lists the chunks that have merged documents in `run->merged_chunks`. It scans the rows of the
 * state facet, because every merged document has a state until it is purged. In their keys, the two
 * bytes after the prefix are the chunk. */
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

/* Returns the index in `run->merged_chunks` of the first chunk whose number is at least `chunk`, or
 * `run->merged_count` if there is none. */
size_t fc_run_chunk_position(const struct fc_search_run *run, uint32_t chunk)
{
    return fc_lower_bound(i, run->merged_count, run->merged_chunks[i] < chunk);
}

struct item {
    uint8_t tag;
    struct fc_span bytes;
    /* The chunks to prefetch, as a mask with a bit for each chunk number modulo 64
     * (fc_word_chunk). */
    uint64_t chunks;
    const uint32_t *merged_chunks;
};

/* The callback for fc_kv_prefetch. Returns the key of the item's row in one chunk, or an empty key
 * to skip that chunk. */
static struct fc_span item_key(const void *ctx, size_t position,
                               uint8_t key_buf[FC_KV_KEY_BYTES_MAX])
{
    const struct item *item = ctx;
    const uint32_t chunk = item->merged_chunks[position];
    if (!(item->chunks & fc_word_chunk(chunk)))
        return (struct fc_span){};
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
    fc_run_pending(run, tag, item, false, docs); /* false: not a prefix */
    return err;
}

/* Adds all documents that have the item, merged or pending, from each replica that the search
 * covers. */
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
    if (err == FC_OK && rows > 1)
        return fc_docs_take(docs, chunk, &bits);
    return err;
}

/* Adds the documents of all rows of one chunk whose keys begin with `from`, and those of their tail
 * rows. */
enum fc_err fc_run_prefix_chunk(struct fc_search_run *run, uint32_t chunk, struct fc_index_key from,
                                struct fc_docs *docs)
{
    bool has_large_row = false, may_have = false;
    enum fc_err err = add_prefix_rows(run, chunk, &from, docs, &has_large_row);
    if (err == FC_OK && has_large_row)
        err = may_have_tails(run, chunk, &may_have);
    if (!may_have)
        return err;

    /* Scan again, this time for the tail rows, whose keys have another prefix. */
    from = fc_tail_key(fc_index_span(&from));
    return add_prefix_rows(run, chunk, &from, docs, &has_large_row);
}

/* Adds all documents of a generation, which is one stored copy of a feed. */
enum fc_err fc_run_generation(struct fc_search_run *run, uint32_t generation, struct fc_docs *docs)
{
    struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_MERGED, generation);
    for (uint32_t i = 0; i < run->pending_count; i++)
        if (run->pending[i].terms.generation == generation)
            fc_docs_add(docs, run->pending[i].doc);
    return fc_index_docs_all(run->txn, fc_index_span(&prefix), docs);
}
