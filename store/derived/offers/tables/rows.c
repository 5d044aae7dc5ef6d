#include "store/derived/offers/tables/rows.h"

#include <assert.h>
#include <stdlib.h>

#include "store/kv/core/scan.h"

struct fc_index_key fc_offer_key(enum fc_offer_row kind)
{
    return (struct fc_index_key){2, {FC_INDEX_OFFERS, (uint8_t)kind}};
}

struct fc_index_key fc_offer_key_numbered(enum fc_offer_row kind, uint32_t number)
{
    struct fc_index_key key = fc_offer_key(kind);
    fc_put_be32(key.b + key.len, number);
    key.len += sizeof number;
    return key;
}

void fc_offer_key_append(struct fc_index_key *key, const void *bytes, size_t len)
{
    assert(key->len + len < sizeof key->b);
    memcpy(key->b + key->len, bytes, len);
    key->len += len;
}

enum fc_err fc_offer_row_get(struct fc_txn *txn, struct fc_index_key key, struct fc_span *row)
{
    const enum fc_err err = fc_index_row_get(txn, &key, row);
    if (err != FC_OK)
        *row = (struct fc_span){};
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_offer_row_put(struct fc_index *index, struct fc_index_key key, struct fc_span row)
{
    if (row.len == 0)
        return fc_index_row_del(index, &key);
    return fc_index_row_put(index, &key, row);
}

enum fc_err fc_offer_rows_exist(struct fc_txn *txn, struct fc_index_key prefix, bool *exist)
{
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_INDEX, fc_index_span(&prefix));
    *exist = fc_kv_scan_next(&scan);
    return fc_kv_scan_end(&scan);
}

enum { COUNTERS_BYTES = 12 };

enum fc_err fc_offer_counters_get(struct fc_txn *txn, struct fc_offer_counters *out)
{
    struct fc_span row;
    const enum fc_err err = fc_offer_row_get(txn, fc_offer_key(FC_OFFER_ROW_COUNTERS), &row);
    *out = (struct fc_offer_counters){};
    if (row.len == 0)
        return err;
    if (row.len != COUNTERS_BYTES)
        return FC_E_CORRUPT;
    *out = (struct fc_offer_counters){fc_get_be32(row.data), fc_get_be32(row.data + 4),
                                      fc_get_be32(row.data + 8)};
    return FC_OK;
}

enum fc_err fc_offer_counters_put(struct fc_index *index, const struct fc_offer_counters *counters)
{
    uint8_t row[COUNTERS_BYTES];
    fc_put_be32(row, counters->evidence);
    fc_put_be32(row + 4, counters->changes);
    fc_put_be32(row + 8, counters->batches);
    return fc_offer_row_put(index, fc_offer_key(FC_OFFER_ROW_COUNTERS), fc_span(row, sizeof row));
}

/* -- sets of documents ------------------------------------------------------------------------- */

static struct fc_index_key set_key(unsigned set)
{
    struct fc_index_key key = fc_offer_key(FC_OFFER_ROW_SET);
    key.b[key.len++] = (uint8_t)set;
    return key;
}

enum fc_err fc_offer_sets_read(struct fc_txn *txn, struct fc_offer_sets *out)
{
    enum fc_err err = FC_OK;
    *out = (struct fc_offer_sets){};
    for (unsigned set = 0; set < FC_OFFER_SETS && err == FC_OK; set++) {
        const struct fc_index_key prefix = set_key(set);
        out->of[set] = fc_docs_create();
        if (out->of[set])
            err = fc_index_docs_all(txn, fc_index_span(&prefix), out->of[set]);
        else
            err = FC_E_NOMEM;
    }
    return err;
}

enum fc_err fc_offer_sets_copy(const struct fc_offer_sets *sets, struct fc_offer_sets *out)
{
    enum fc_err err = FC_OK;
    for (unsigned set = 0; set < FC_OFFER_SETS; set++) {
        out->of[set] = fc_docs_copy(sets->of[set]);
        if (!out->of[set])
            err = FC_E_NOMEM;
    }
    return err;
}

void fc_offer_sets_finish(struct fc_offer_sets *sets)
{
    for (unsigned set = 0; set < FC_OFFER_SETS; set++)
        fc_docs_destroy(sets->of[set]);
    *sets = (struct fc_offer_sets){};
}

/* Adds the members of `docs` that lie in one chunk to a stored set or, if `add` is false, removes
 * them. Each chunk has its own row, whose key ends in the chunk's 2-byte number. */
static enum fc_err patch_chunk(struct fc_index *index, unsigned set, uint32_t chunk,
                               const struct fc_docs *docs, bool add)
{
    const size_t count = (size_t)fc_docs_count_chunk(docs, chunk);
    uint32_t *list = malloc(count * sizeof *list);
    struct fc_index_key key = set_key(set);
    if (!list)
        return FC_E_NOMEM;
    fc_offer_key_append(&key, (const uint8_t[]){(uint8_t)(chunk >> 8), (uint8_t)chunk}, 2);
    (void)fc_docs_up(docs, chunk << FC_DOCS_CHUNK_BITS, list, count);
    const enum fc_err err = fc_index_docs_patch(index, &key, list, count, add);
    free(list);
    return err;
}

/* Adds or removes those of `docs` that are not in `except`. */
static enum fc_err patch_set(struct fc_index *index, unsigned set, const struct fc_docs *docs,
                             const struct fc_docs *except, bool add)
{
    struct fc_docs *changed = fc_docs_copy(docs);
    enum fc_err err = changed ? FC_OK : FC_E_NOMEM;
    if (changed)
        fc_docs_minus(changed, except);
    for (uint32_t chunk = fc_docs_chunk(changed, 0); chunk != UINT32_MAX && err == FC_OK;
         chunk = fc_docs_chunk(changed, chunk + 1))
        err = patch_chunk(index, set, chunk, changed, add);
    fc_docs_destroy(changed);
    return err;
}

enum fc_err fc_offer_sets_write(struct fc_index *index, const struct fc_offer_sets *before,
                                const struct fc_offer_sets *after)
{
    enum fc_err err = FC_OK;
    for (unsigned set = 0; set < FC_OFFER_SETS && err == FC_OK; set++) {
        /* Remove the members that left the set, and then add those that joined it. */
        err = patch_set(index, set, before->of[set], after->of[set], false);
        if (err == FC_OK)
            err = patch_set(index, set, after->of[set], before->of[set], true);
    }
    return err;
}

bool fc_doc_walk_next(struct fc_doc_walk *walk)
{
    if (walk->at == walk->count) {
        const uint32_t from = walk->count > 0 ? walk->doc + 1 : 0;
        const size_t max = sizeof walk->list / sizeof walk->list[0];
        const size_t count = fc_docs_up(walk->docs, from, walk->list, max);
        if (count == 0)
            return false;
        walk->count = (uint32_t)count;
        walk->at = 0;
    }
    walk->doc = walk->list[walk->at++];
    return true;
}
