#include <stdlib.h>
#include <string.h>

#include "store/index/postings/facet_columns.h"
#include "store/index/postings/internal.h"
#include "store/index/postings/merge_priv.h"
#include "store/index/postings/tails.h"
#include "store/index/postings/word_prefixes.h"
#include "store/util/quick_hash.h"
#include "store/util/list.h"
#include "store/util/wide.h"
#include "store/index/postings/column_pages.h"
#include "store/index/postings/verdict_rows.h"

enum {
    ITEMS_MAX = 16 * 1024 * 1024, /* in one pass, about */
    SLICE_ROWS = 4,               /* of what waits, that a commit merges at least */
    ROW_COST_BYTES = 1024,        /* a changed row's share of the pages around it, about */
    AHEAD = 12,                   /* items, that memory is fetched before it is used */
};

/* -- gathering --------------------------------------------------------------------------------- */

static enum fc_err grow(struct fc_merge *merge)
{
    uint32_t cap = merge->cap ? 2 * merge->cap : 1024;
    if (fc_hash_table_reserve(&merge->table, cap - merge->count) != FC_OK)
        return FC_E_NOMEM;
    struct fc_merge_target *targets = fc_wide_alloc(cap * sizeof *targets);
    if (!targets)
        return FC_E_NOMEM;
    if (merge->count > 0)
        memcpy(targets, merge->targets, merge->count * sizeof *targets);
    free(merge->targets);
    merge->targets = targets;
    merge->cap = cap;
    return FC_OK;
}

static bool is_target(const struct fc_merge *merge, const struct fc_merge_target *target,
                      const struct fc_merge_lookup *lookup)
{
    return target->tag == lookup->tag && target->key_len == lookup->key.len &&
           memcmp(merge->keys.data + target->key, lookup->key.b, lookup->key.len) == 0;
}

static enum fc_err target_of(struct fc_merge *merge, const struct fc_merge_lookup *lookup,
                             uint32_t *target)
{
    if (merge->count == merge->cap) {
        enum fc_err err = grow(merge);
        if (err != FC_OK)
            return err;
    }
    struct fc_hash_probe probe = fc_hash_table_probe(&merge->table, lookup->hash);
    while (fc_hash_probe_next(&probe))
        if (is_target(merge, &merge->targets[probe.value], lookup)) {
            *target = probe.value;
            return FC_OK;
        }
    *target = merge->count;
    fc_hash_table_add(&merge->table, lookup->hash, merge->count);
    merge->targets[merge->count++] = (struct fc_merge_target){.key = (uint32_t)merge->keys.len,

                                                              .tag = lookup->tag,
                                                              .key_len = (uint8_t)lookup->key.len};
    fc_buf_append(&merge->keys, lookup->key.b, lookup->key.len);
    return fc_buf_check(&merge->keys);
}

/* Fetches what the look-ups of the batch will touch; the tables are larger than caches. */
static void fetch(const struct fc_merge *merge)
{
    uint32_t found[FC_MERGE_BATCH], count = 0;
    for (uint32_t i = 0; i < merge->batch_count; i++)
        fc_hash_table_prefetch(&merge->table, merge->batch[i].hash);
    for (uint32_t i = 0; i < merge->batch_count; i++) {
        struct fc_hash_probe probe = fc_hash_table_probe(&merge->table, merge->batch[i].hash);
        if (fc_hash_probe_next(&probe)) {
            found[count++] = probe.value;
            __builtin_prefetch(&merge->targets[probe.value]);
        }
    }
    for (uint32_t i = 0; i < count; i++)
        __builtin_prefetch(merge->keys.data + merge->targets[found[i]].key);
}

/* Room for the items of a batch. */
static enum fc_err make_room(struct fc_merge *merge)
{
    size_t needed = (size_t)merge->item_count + FC_MERGE_BATCH;
    return fc_reserve(merge->items, merge->item_cap, needed, 4096) ? FC_OK : FC_E_NOMEM;
}

/* Nothing when the document was there already. There must be room for an item. */
static void take_target(struct fc_merge *merge, uint32_t number, uint32_t doc, bool in)
{
    struct fc_merge_target *target = &merge->targets[number];
    if (target->last == doc + 1)
        return;
    target->last = doc + 1;
    target->in += in;
    target->out += !in;
    merge->items[merge->item_count++] = number;
}

static enum fc_err look_up(struct fc_merge *merge, struct fc_merge_doc *merged)
{
    enum fc_err err = make_room(merge);
    fetch(merge);
    for (uint32_t i = 0; i < merge->batch_count && err == FC_OK; i++) {
        uint32_t target = 0;
        err = target_of(merge, &merge->batch[i], &target);
        if (err != FC_OK)
            break;
        if (merge->batch[i].tag == FC_TAG_PROVIDER)
            merged->provider = target + 1;
        take_target(merge, target, merged->doc, merged->in);
    }
    merge->batch_count = 0;
    return err;
}

static struct fc_index_key *next_key(struct fc_merge *merge)
{
    return &merge->batch[merge->batch_count].key;
}

/* The item whose key was written to next_key. */
static enum fc_err note(struct fc_merge *merge, struct fc_merge_doc *merged, uint8_t tag)
{
    struct fc_merge_lookup *lookup = &merge->batch[merge->batch_count++];
    lookup->tag = tag;
    lookup->hash = (uint32_t)fc_quick_hash(tag, fc_index_span(&lookup->key));
    return merge->batch_count == FC_MERGE_BATCH ? look_up(merge, merged) : FC_OK;
}

/* Among the targets a provider goes by its own name. */
static struct fc_index_key provider_key(struct fc_span provider)
{
    struct fc_index_key key;
    key.len = provider.len < sizeof key.b ? provider.len : sizeof key.b;
    memcpy(key.b, provider.data, key.len);
    return key;
}

static enum fc_err note_items(struct fc_merge *merge, struct fc_span items,
                              struct fc_merge_doc *merged)
{
    uint32_t chunk = merged->doc >> FC_DOCS_CHUNK_BITS;
    struct fc_span bytes;
    uint8_t tag;
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_terms_next(&items, &tag, &bytes)) {
        if (tag == FC_TAG_NUMBER && merged->in)
            fc_terms_number(bytes, merged->columns);
        if (tag == FC_TAG_WRITTEN_NAME || tag == FC_TAG_NUMBER)
            continue; /* the document has it */
        if (tag == FC_TAG_NAME && merge->skips_names)
            continue;
        if (tag == FC_TAG_NAME)
            *next_key(merge) = fc_index_key_name(bytes, merged->doc);
        else if (tag == FC_TAG_PROVIDER)
            *next_key(merge) = provider_key(bytes);
        else
            fc_index_key_item_at(next_key(merge), tag, chunk, bytes);
        err = note(merge, merged, tag);
    }
    return err == FC_OK ? look_up(merge, merged) : err;
}

enum fc_err fc_merge_note_row(struct fc_merge *merge, uint32_t doc, struct fc_span row,
                              uint8_t kind)
{
    struct fc_terms terms;
    uint32_t first = merge->item_count;
    bool in = kind != FC_INDEX_PURGED;
    enum fc_err err = fc_terms_parse(row, &terms);
    if (err == FC_OK && in && (!merge->generation_known || merge->generation != terms.generation)) {
        err = fc_index_generation_get(merge->index->txn, terms.generation, &merge->row);
        merge->generation = terms.generation;
        merge->generation_known = err == FC_OK;
    }
    if (err != FC_OK)
        return err;
    struct fc_merge_doc merged = {
        .doc = doc, .generation = terms.generation, .in = in, .kind = kind, .first = first};
    if (in) {
        merged.columns[FC_COLUMN_FROM] = terms.from;
        merged.columns[FC_COLUMN_UNTIL] = terms.until;
        merged.seen = fc_index_seen(&merge->row, terms.version);
        merged.contested = merge->row.contested && merge->row.state == FC_GENERATION_HELD;
    }
    const char *status = fc_status_name(terms.status);
    fc_index_key_item_at(next_key(merge), FC_TAG_FACET + FC_FACET_STATE, doc >> FC_DOCS_CHUNK_BITS,
                         fc_span_str(status ? status : ""));
    err = note(merge, &merged, FC_TAG_FACET + FC_FACET_STATE);
    if (err == FC_OK)
        err = note_items(merge, terms.items, &merged);
    merged.count = merge->item_count - first;
    fc_buf_append(&merge->docs, &merged, sizeof merged);
    return err == FC_OK ? fc_buf_check(&merge->docs) : err;
}

bool fc_merge_full(const struct fc_merge *merge)
{
    return merge->docs.len >= merge->rows_max * sizeof(struct fc_merge_doc) ||
           merge->item_count >= ITEMS_MAX;
}

enum fc_err fc_merge_gather(struct fc_merge *merge, uint8_t kind)
{
    struct fc_index_key from = fc_index_key_doc(kind, merge->from_doc);
    struct fc_kv_scan scan =
        fc_kv_scan_from(merge->index->txn, FC_TABLE_INDEX, fc_index_span(&from), 1);
    while (!fc_merge_full(merge) && fc_kv_scan_next(&scan)) {
        struct fc_span row = scan.value;
        scan.err = kind == FC_INDEX_PURGED ? fc_purge_row_terms(merge->index, &row) : FC_OK;
        if (scan.err == FC_OK)
            scan.err = fc_merge_note_row(merge, fc_get_be32(scan.key.data + 1), row, kind);
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- writing ----------------------------------------------------------------------------------- */

static struct fc_span key_of(const struct fc_merge *merge, const struct fc_merge_target *target)
{
    return fc_span(merge->keys.data + target->key, target->key_len);
}

/* Lays the documents out by target; each target's `in` and `out` become where its own end. */
static enum fc_err scatter(struct fc_merge *merge)
{
    const struct fc_merge_doc *docs = (const struct fc_merge_doc *)(const void *)merge->docs.data;
    const uint32_t *items = merge->items;
    merge->list = fc_wide_alloc((merge->item_count + (size_t)1) * sizeof *merge->list);
    if (!merge->list)
        return FC_E_NOMEM;
    uint32_t at = 0;
    for (uint32_t i = 0; i < merge->count; i++) {
        struct fc_merge_target *target = &merge->targets[i];
        uint32_t out = target->out, in = target->in;
        target->out = at;
        target->in = at + out;
        at += out + in;
    }
    uint32_t all = merge->item_count;
    for (size_t i = 0; i < merge->docs.len / sizeof *docs; i++)
        for (uint32_t k = docs[i].first; k < docs[i].first + docs[i].count; k++) {
            struct fc_merge_target *target = &merge->targets[items[k]];
            if (k + 2 * AHEAD < all) { /* neither lies in a cache */
                __builtin_prefetch(&merge->targets[items[k + 2 * AHEAD]]);
                __builtin_prefetch(&merge->list[merge->targets[items[k + AHEAD]].in], 1);
            }
            merge->list[docs[i].in ? target->in++ : target->out++] = docs[i].doc;
        }
    return FC_OK;
}

enum { WORD_AT = 4 }; /* in a key of postings: past kind, chunk, tier */

/* One more row, or one less, that has a word; `row`: its key. */
static enum fc_err count_word(struct fc_index *index, struct fc_span row, bool more)
{
    struct fc_span word = fc_span(row.data + WORD_AT, row.len - WORD_AT);
    struct fc_index_key key = fc_index_key_word(word);
    struct fc_word_places places = {0};
    enum fc_err err = fc_word_places_get(index->txn, word, &places);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    if (!more && places.rows <= 1)
        return err == FC_OK ? fc_kv_del(index->txn, FC_TABLE_INDEX, fc_index_span(&key)) : FC_OK;
    places.rows += more ? 1 : -1u;
    if (more) {
        places.tiers |= (uint8_t)(1u << row.data[WORD_AT - 1]);
        places.chunks |= fc_word_chunk((uint32_t)row.data[1] << 8 | row.data[2]);
    }
    return fc_word_places_put(index, word, &places);
}

static enum fc_err write_docs(struct fc_merge *merge, struct fc_merge_target *target,
                              uint32_t start)
{
    struct fc_index *index = merge->index;
    struct fc_span key = key_of(merge, target), row = {0};
    const uint8_t *chunk = key.data + (target->tag < FC_TIERS ? 1 : 2);
    enum fc_err err = fc_kv_get(index->txn, FC_TABLE_INDEX, key, &row);
    bool had = err == FC_OK;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    merge->cost_bytes += had ? row.len : 0;
    const struct fc_docs_change change = {.chunk = (uint32_t)chunk[0] << 8 | chunk[1],
                                          .out = merge->list + start,
                                          .out_count = target->out - start,
                                          .in = merge->list + target->out,
                                          .in_count = target->in - target->out};
    bool has;
    err = fc_tail_patch(index, key, had ? row : (struct fc_span){0}, &change, &has);
    if (err == FC_OK && target->tag < FC_TIERS && had != has &&
        fc_term_is_word(fc_span(key.data + WORD_AT, 1)))
        err = count_word(index, key, !had);
    if (err == FC_OK && target->tag >= FC_TAG_FACET && target->tag != FC_TAG_FILTER)
        err = fc_value_note(index, key.data[1], fc_span(key.data + 4, key.len - 4), had, has,
                            &target->number);
    return err;
}

static enum fc_err last_provider(struct fc_index *index, uint32_t *number)
{
    static const uint8_t after[] = {FC_INDEX_PROVIDER_NUMBER + 1};
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key, value;
    enum fc_err err = fc_kv_cursor_open(index->txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_kv_seek_before(cursor, fc_span(after, sizeof after), &key, &value);
    *number = err == FC_OK && key.len == 5 && key.data[0] == FC_INDEX_PROVIDER_NUMBER
                  ? fc_get_be32(key.data + 1)
                  : 0;
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Counts a provider's documents; its number is given with the first and goes with the last. */
static enum fc_err write_provider(struct fc_merge *merge, struct fc_merge_target *target,
                                  uint32_t in, uint32_t out)
{
    struct fc_txn *txn = merge->index->txn;
    struct fc_span name = key_of(merge, target), row;
    struct fc_index_key key = fc_index_key_provider(name);
    uint8_t value[8];
    uint32_t count = 0;
    enum fc_err err = fc_index_row_get(txn, &key, &row);
    bool had = err == FC_OK && row.len == 8;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    if (had) {
        target->number = fc_get_be32(row.data);
        count = fc_get_be32(row.data + 4);
    } else {
        err = last_provider(merge->index, &target->number);
        target->number++;
        if (err == FC_E_MISSING)
            err = FC_OK;
        if (err != FC_OK)
            return err;
    }
    count = count + in > out ? count + in - out : 0;
    struct fc_index_key by_number = fc_index_key_doc(FC_INDEX_PROVIDER_NUMBER, target->number);
    if (count == 0) {
        err = had ? fc_kv_del(txn, FC_TABLE_INDEX, fc_index_span(&key)) : FC_OK;
        return err == FC_OK && had ? fc_kv_del(txn, FC_TABLE_INDEX, fc_index_span(&by_number))
                                   : err;
    }
    fc_put_be32(value, target->number);
    fc_put_be32(value + 4, count);
    err = fc_kv_put(txn, FC_TABLE_INDEX, fc_index_span(&key), fc_span(value, sizeof value));
    return err == FC_OK && !had ? fc_kv_put(txn, FC_TABLE_INDEX, fc_index_span(&by_number), name)
                                : err;
}

static enum fc_err write_target(struct fc_merge *merge, struct fc_merge_target *target,
                                uint32_t start)
{
    struct fc_txn *txn = merge->index->txn;
    if (target->tag == FC_TAG_PROVIDER)
        return write_provider(merge, target, target->in - target->out, target->out - start);
    if (target->tag != FC_TAG_NAME)
        return write_docs(merge, target, start);
    if (target->in > target->out)
        return fc_kv_put(txn, FC_TABLE_INDEX, key_of(merge, target), fc_span("", 0));
    enum fc_err err = fc_kv_del(txn, FC_TABLE_INDEX, key_of(merge, target));
    return err == FC_E_MISSING ? FC_OK : err;
}

struct fc_merge_order {
    uint64_t head[3]; /* the key's first bytes, to compare at once */
    uint32_t target;
};

static int compare(const void *a, const void *b, void *ctx)
{
    const struct fc_merge *merge = ctx;
    const struct fc_merge_order *left = a, *right = b;
    for (unsigned i = 0; i < 3; i++)
        if (left->head[i] != right->head[i])
            return left->head[i] < right->head[i] ? -1 : 1;
    return fc_span_cmp(key_of(merge, &merge->targets[left->target]),
                       key_of(merge, &merge->targets[right->target]));
}

enum fc_err fc_merge_sort(struct fc_merge *merge)
{
    enum fc_err err = scatter(merge);
    if (err != FC_OK)
        return err;
    merge->order = fc_wide_alloc((merge->count + 1) * sizeof *merge->order);
    merge->starts = fc_wide_alloc((merge->count + 1) * sizeof *merge->starts);
    if (!merge->order || !merge->starts)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < merge->count; i++) {
        struct fc_span key = key_of(merge, &merge->targets[i]);
        uint8_t head[24] = {0};
        memcpy(head, key.data, key.len < sizeof head ? key.len : sizeof head);
        merge->order[i] = (struct fc_merge_order){
            {fc_get_be64(head), fc_get_be64(head + 8), fc_get_be64(head + 16)}, i};
        merge->starts[i] = i == 0 ? 0 : merge->targets[i - 1].in;
    }
    qsort_r(merge->order, merge->count, sizeof *merge->order, compare, merge);
    return FC_OK;
}

/* The target at this place in key order. */
static enum fc_err write_at(struct fc_merge *merge, uint32_t at)
{
    const struct fc_merge_order *order = merge->order;
    if (at + 2 * AHEAD < merge->count) {
        const struct fc_merge_target *next = &merge->targets[order[at + AHEAD].target];
        __builtin_prefetch(&merge->targets[order[at + 2 * AHEAD].target]);
        __builtin_prefetch(&merge->starts[order[at + 2 * AHEAD].target]);
        __builtin_prefetch(merge->keys.data + next->key);
        __builtin_prefetch(&merge->list[next->out]);
    }
    return write_target(merge, &merge->targets[order[at].target], merge->starts[order[at].target]);
}

/* Unlike providers and facet values, which other rows count or refer to. */
static bool is_term_at(const struct fc_merge *merge, uint32_t at)
{
    uint8_t tag = merge->targets[merge->order[at].target].tag;
    return tag < FC_TIERS || tag == FC_TAG_NAME || tag == FC_TAG_FILTER;
}

enum fc_err fc_merge_write_terms(struct fc_merge *merge, uint64_t bytes_max, uint64_t *bytes)
{
    enum fc_err err = FC_OK;
    for (; merge->terms_below < merge->count && *bytes < bytes_max && err == FC_OK;
         merge->terms_below++) {
        if (!is_term_at(merge, merge->terms_below))
            continue;
        merge->cost_bytes = ROW_COST_BYTES;
        err = write_at(merge, merge->terms_below);
        *bytes += merge->cost_bytes;
    }
    return err;
}

static enum fc_err write_targets(struct fc_merge *merge)
{
    enum fc_err err = FC_OK;
    for (uint32_t at = 0; at < merge->count && err == FC_OK; at++)
        if (at >= merge->terms_below || !is_term_at(merge, at))
            err = write_at(merge, at);
    return err;
}

/* -- per document ------------------------------------------------------------------------------ */

static int compare_docs(const void *a, const void *b)
{
    const struct fc_merge_doc *left = a, *right = b;
    if (left->doc != right->doc)
        return left->doc < right->doc ? -1 : 1;
    return left->in - right->in;
}

static int compare_generations(const void *a, const void *b)
{
    const struct fc_merge_doc *left = a, *right = b;
    if (left->generation != right->generation)
        return left->generation < right->generation ? -1 : 1;
    return compare_docs(a, b);
}

/* A page is written only if it changes. */
static enum fc_err write_column(struct fc_merge *merge, const struct fc_merge_doc *docs,
                                size_t count, enum fc_column column)
{
    struct fc_txn *txn = merge->index->txn;
    uint8_t page[FC_COLUMN_PAGE_BYTES];
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK;) {
        uint32_t number = docs[i].doc / FC_COLUMN_PAGE;
        struct fc_index_key key = fc_index_key_column(column, number);
        struct fc_span row;
        memset(page, 0, sizeof page);
        err = fc_index_row_get(txn, &key, &row);
        const uint8_t *stored = err == FC_OK ? fc_column_page_values(row, page) : NULL;
        if (stored)
            memmove(page, stored, sizeof page);
        else if (err != FC_E_MISSING)
            return err == FC_OK ? FC_E_CORRUPT : err;
        bool changed = false;
        for (; i < count && docs[i].doc / FC_COLUMN_PAGE == number; i++) {
            uint8_t *at = page + (size_t)4 * (docs[i].doc % FC_COLUMN_PAGE);
            changed |= fc_get_be32(at) != docs[i].columns[column];
            fc_put_be32(at, docs[i].columns[column]);
        }
        err = changed ? fc_column_page_put(merge->index, &key, page) : FC_OK;
    }
    return err;
}

static enum fc_err add_docs(struct fc_index *index, const struct fc_index_key *key, uint32_t chunk,
                            const struct fc_docs *more)
{
    struct fc_docs *docs = fc_docs_copy(more);
    if (!docs)
        return FC_E_NOMEM;
    enum fc_err err = fc_index_docs_get(index->txn, key, chunk, docs);
    if (err == FC_OK)
        err = fc_index_docs_put(index, key, chunk, docs);
    fc_docs_destroy(docs);
    return err;
}

/* Documents of one generation and chunk. */
static enum fc_err write_sets(struct fc_index *index, const struct fc_merge_doc *docs, size_t count)
{
    uint32_t chunk = docs[0].doc >> FC_DOCS_CHUNK_BITS;
    struct fc_docs *sets[3] = {fc_docs_create(), fc_docs_create(), fc_docs_create()};
    const struct fc_index_key keys[3] = {fc_index_key_generation(docs[0].generation, chunk),
                                         fc_index_key_set(FC_SET_SEEN, chunk),
                                         fc_index_key_set(FC_SET_CONTESTED, chunk)};
    enum fc_err err = sets[0] && sets[1] && sets[2] ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        if (!docs[i].in)
            continue;
        fc_docs_add(sets[0], docs[i].doc);
        if (docs[i].seen)
            fc_docs_add(sets[1], docs[i].doc);
        if (docs[i].contested)
            fc_docs_add(sets[2], docs[i].doc);
    }
    for (size_t i = 0; i < 3; i++) {
        if (err == FC_OK && fc_docs_count(sets[i]) > 0)
            err = add_docs(index, &keys[i], chunk, sets[i]);
        fc_docs_destroy(sets[i]);
    }
    return err;
}

/* Documents of one generation and chunk, by number. */
static enum fc_err purge_verdicts(struct fc_index *index, const struct fc_merge_doc *docs,
                                  size_t count)
{
    uint32_t *purged = malloc(count * sizeof *purged);
    size_t purged_count = 0;
    if (!purged)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++)
        if (!docs[i].in)
            purged[purged_count++] = docs[i].doc;
    const enum fc_err err =
        purged_count > 0 ? fc_verdict_rows_purge(index, docs[0].generation, purged, purged_count) : FC_OK;
    free(purged);
    return err;
}

/* Documents by number. */
static enum fc_err note_chunks(struct fc_index *index, const struct fc_merge_doc *docs,
                               size_t count)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK;) {
        uint32_t chunk = docs[i].doc >> FC_DOCS_CHUNK_BITS, in = 0, out = 0;
        for (; i < count && docs[i].doc >> FC_DOCS_CHUNK_BITS == chunk; i++) {
            in += docs[i].in;
            out += !docs[i].in;
        }
        err = fc_word_prefixes_note(index, chunk, in, out);
    }
    return err;
}

static enum fc_err write_documents(struct fc_merge *merge)
{
    struct fc_merge_doc *docs = (struct fc_merge_doc *)(void *)merge->docs.data;
    size_t count = merge->docs.len / sizeof *docs;
    enum fc_err err = FC_OK;
    if (count == 0)
        return FC_OK;
    qsort(docs, count, sizeof *docs, compare_docs);
    err = note_chunks(merge->index, docs, count);
    for (unsigned column = 0; column < FC_COLUMNS && err == FC_OK; column++)
        err = write_column(merge, docs, count, (enum fc_column)column);
    if (err == FC_OK)
        err = fc_merge_write_facet_columns(merge, docs, count);
    qsort(docs, count, sizeof *docs, compare_generations);
    for (size_t i = 0, end; i < count && err == FC_OK; i = end) {
        for (end = i + 1; end < count && docs[end].generation == docs[i].generation &&
                          docs[end].doc >> FC_DOCS_CHUNK_BITS == docs[i].doc >> FC_DOCS_CHUNK_BITS;)
            end++;
        err = write_sets(merge->index, docs + i, end - i);
        if (err == FC_OK)
            err = purge_verdicts(merge->index, docs + i, end - i);
    }
    return err;
}

/* Rows that were gathered go. */
static enum fc_err delete_rows(struct fc_merge *merge)
{
    const struct fc_merge_doc *docs = (const struct fc_merge_doc *)(const void *)merge->docs.data;
    struct fc_index *index = merge->index;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < merge->docs.len / sizeof *docs && err == FC_OK; i++) {
        if (docs[i].kind == 0) /* gathered from entries */
            continue;
        struct fc_index_key key = fc_index_key_doc(docs[i].kind, docs[i].doc);
        uint32_t *count = docs[i].kind == FC_INDEX_PURGED   ? &index->purges
                          : docs[i].kind == FC_INDEX_STAGED ? &index->staged
                                                            : &index->pending;
        err = fc_kv_del(merge->index->txn, FC_TABLE_INDEX, fc_index_span(&key));
        *count -= *count > 0;
    }
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

void fc_merge_forget(struct fc_merge *merge)
{
    free(merge->list);
    free(merge->order);
    free(merge->starts);
    merge->list = merge->starts = NULL;
    merge->order = NULL;
    merge->count = merge->batch_count = merge->terms_below = 0;
    merge->generation_known = false;
    fc_buf_clear(&merge->keys);
    merge->item_count = 0;
    fc_buf_clear(&merge->docs);
    fc_hash_table_clear(&merge->table);
}

void fc_merge_finish(struct fc_merge *merge)
{
    free(merge->targets);
    fc_hash_table_finish(&merge->table);
    free(merge->list);
    free(merge->order);
    free(merge->starts);
    free(merge->items);
    fc_buf_finish(&merge->keys);
    fc_buf_finish(&merge->docs);
}

void fc_purge_forget(struct fc_index *index)
{
    if (index->purging)
        fc_merge_finish(index->purging);
    free(index->purging);
    index->purging = NULL;
}

enum fc_err fc_merge_write_rest(struct fc_merge *merge)
{
    enum fc_err err = write_targets(merge);
    if (err == FC_OK)
        err = delete_rows(merge);
    return err == FC_OK ? write_documents(merge) : err;
}

enum fc_err fc_merge_write_all(struct fc_merge *merge)
{
    enum fc_err err = fc_merge_sort(merge);
    return err == FC_OK ? fc_merge_write_rest(merge) : err;
}

enum fc_err fc_merge_settle_prefixes(const struct fc_merge *merge)
{
    struct fc_index *index = merge->index;
    const struct fc_merge_doc *docs = (const struct fc_merge_doc *)(const void *)merge->docs.data;
    uint32_t last = index->next_doc >> FC_DOCS_CHUNK_BITS, seen = UINT32_MAX;
    enum fc_err err = last > 0 ? fc_word_prefixes_settle(index, last - 1) : FC_OK;
    for (size_t i = 0; i < merge->docs.len / sizeof *docs && err == FC_OK; i++) {
        uint32_t chunk = docs[i].doc >> FC_DOCS_CHUNK_BITS;
        if (chunk != seen)
            err = fc_word_prefixes_settle(index, chunk);
        seen = chunk;
    }
    return err;
}

/* Rows of one kind, or of two; `rows` of them, or with 0 however many there are. */
static enum fc_err run_passes(struct fc_index *index, const enum fc_index_row kinds[2],
                              uint32_t rows)
{
    struct fc_merge *merge = calloc(1, sizeof *merge);
    enum fc_err err = merge ? FC_OK : FC_E_NOMEM;
    bool more = true;
    index->changed = true;
    if (kinds[0] == FC_INDEX_PURGED)
        fc_purge_forget(index);
    while (err == FC_OK && more) {
        fc_merge_forget(merge);
        merge->index = index;
        merge->rows_max = rows ? rows : FC_MERGE_ROWS_MAX;
        for (size_t i = 0; i < 2 && kinds[i] && err == FC_OK; i++)
            err = fc_merge_gather(merge, (uint8_t)kinds[i]);
        more = rows == 0 && fc_merge_full(merge);
        if (err == FC_OK)
            err = fc_merge_write_all(merge);
        if (err == FC_OK)
            err = fc_merge_settle_prefixes(merge);
    }
    if (merge)
        fc_merge_finish(merge);
    free(merge);
    return err;
}

/* -- when -------------------------------------------------------------------------------------- */

enum fc_err fc_index_merge_staged(struct fc_index *index)
{
    struct fc_index_key from = fc_index_key_doc(FC_INDEX_STAGED, 0);
    struct fc_kv_scan scan = fc_kv_scan_from(index->txn, FC_TABLE_INDEX, fc_index_span(&from), 1);
    bool any = fc_kv_scan_next(&scan);
    enum fc_err err = fc_kv_scan_end(&scan);
    return any ? run_passes(index, (enum fc_index_row[2]){FC_INDEX_STAGED}, 0) : err;
}

enum fc_err fc_index_has_purged(struct fc_index *index, bool *any)
{
    const uint8_t kind = FC_INDEX_PURGED;
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, fc_span(&kind, 1));
    *any = fc_kv_scan_next(&scan);
    return fc_kv_scan_end(&scan);
}

/* While the index is filling these wait: what they are to be taken from may still be written. */
enum fc_err fc_index_merge_purged(struct fc_index *index, uint32_t rows, bool *more)
{
    enum fc_err err = run_passes(index, (enum fc_index_row[2]){FC_INDEX_PURGED}, rows);
    *more = false;
    return err == FC_OK ? fc_index_has_purged(index, more) : err;
}

/* As many rows as have come since, and never many at once unless many came at once: a writer that
 * comes with one row does not wait for those of all others. */
static enum fc_err merge_over(struct fc_index *index)
{
    const enum fc_index_row kinds[2] = {FC_INDEX_PENDING};
    if (index->pending <= FC_INDEX_PENDING_MAX)
        return FC_OK;
    uint32_t over = index->pending - FC_INDEX_PENDING_MAX;
    if (over > FC_INDEX_PENDING_MAX)
        return run_passes(index, kinds, 0);
    return run_passes(index, kinds, over > SLICE_ROWS ? over : SLICE_ROWS);
}

/* Purges up to `rows` documents from `purge_from` on, and moves that past them. */
static enum fc_err purge_next(struct fc_index *index, uint32_t rows)
{
    struct fc_merge *merge = calloc(1, sizeof *merge);
    if (!merge)
        return FC_E_NOMEM;
    merge->index = index;
    merge->rows_max = rows;
    merge->from_doc = index->purge_from;
    enum fc_err err = fc_merge_gather(merge, FC_INDEX_PURGED);
    const struct fc_merge_doc *docs = (const void *)merge->docs.data;
    index->purge_from = fc_merge_full(merge) ? docs[merge->docs.len / sizeof *docs - 1].doc : 0;
    if (err == FC_OK)
        err = fc_merge_write_all(merge);
    if (err == FC_OK)
        err = fc_merge_settle_prefixes(merge);
    fc_merge_finish(merge);
    free(merge);
    return err;
}

/* Purging rewrites most postings of each chunk that it touches, for a few hundred documents as for
 * thousands. So a bulk change purges several deltas' worth at once, and goes round the chunks: the
 * next one has collected the most since its last turn. */
static enum fc_err purge_over(struct fc_index *index)
{
    if (index->purges <= index->purges_max)
        return FC_OK;
    const uint32_t over = index->purges - index->purges_max;
    const uint32_t least = over > FC_INDEX_PENDING_MAX ? index->purges_max / 8 : SLICE_ROWS;
    index->changed = true;
    fc_purge_forget(index);
    enum fc_err err = purge_next(index, over > least ? over : least);
    if (err == FC_OK && index->purges > index->purges_max) /* it reached the last chunk */
        err = purge_next(index, index->purges - index->purges_max);
    return err;
}

enum fc_err fc_index_merge_pending(struct fc_index *index)
{
    enum fc_err err =
        index->pending > 0 ? run_passes(index, (enum fc_index_row[2]){FC_INDEX_PENDING}, 0) : FC_OK;
    if (err == FC_OK)
        index->pending = 0;
    return err;
}

enum fc_err fc_index_merge(struct fc_index *index, bool all)
{
    enum fc_err err = FC_OK;
    if (fc_index_idle(index))
        return FC_OK;
    if (!all) {
        err = merge_over(index);
        if (err == FC_OK && !index->filling)
            err = purge_over(index);
    } else if (index->filling) {
        err = fc_index_merge_pending(index);
    } else if (index->pending + index->purges > 0) {
        err = run_passes(index, (enum fc_index_row[2]){FC_INDEX_PURGED, FC_INDEX_PENDING}, 0);
        if (err == FC_OK)
            index->pending = index->purges = 0;
    }
    return err;
}
