#include "store/index/postings/tails.h"

#include <string.h>

enum { MERGED_PER_STEP = 256 };

static struct fc_index_key key_with_kind(struct fc_span from, uint8_t kind)
{
    struct fc_index_key key;
    key.len = from.len;
    memcpy(key.b, from.data, from.len);
    key.b[0] = kind;
    return key;
}

struct fc_index_key fc_tail_key(struct fc_span postings_key)
{
    return key_with_kind(postings_key, FC_INDEX_TAILS);
}

struct fc_index_key fc_tail_postings_key(struct fc_span tail_key)
{
    return key_with_kind(tail_key, FC_INDEX_POSTINGS);
}

enum fc_err fc_tail_get(struct fc_txn *txn, struct fc_span key, struct fc_span row,
                        struct fc_span *tail)
{
    *tail = (struct fc_span){};
    if (!fc_tail_is_possible(key, row))
        return FC_OK;
    struct fc_index_key tail_key = fc_tail_key(key);
    struct fc_span found;
    enum fc_err err = fc_index_row_get(txn, &tail_key, &found);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    *tail = found;
    return found.len > 0 ? FC_OK : FC_E_CORRUPT;
}

/* Finds the first tail's postings key and chunk. `*chunk` is UINT32_MAX if there are no tails. */
static enum fc_err first_tail(struct fc_txn *txn, struct fc_index_key *key, uint32_t *chunk)
{
    static constexpr uint8_t kind = FC_INDEX_TAILS;
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_INDEX, fc_span(&kind, 1));
    *chunk = UINT32_MAX;
    if (!fc_kv_scan_next(&scan))
        return fc_kv_scan_end(&scan);
    /* The key is a byte for the kind of row, two for the chunk, one for the tier, and the word. */
    if (scan.key.len > 4) {
        *key = fc_tail_postings_key(scan.key);
        *chunk = (uint32_t)key->b[1] << 8 | key->b[2];
    } else {
        scan.err = FC_E_CORRUPT;
    }
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_tails_first_chunk(struct fc_txn *txn, uint32_t *chunk)
{
    struct fc_index_key key;
    return first_tail(txn, &key, chunk);
}

/* Applies the change to an encoded set of documents, and leaves the result in `index->value`. */
static enum fc_err patch_value(struct fc_index *index, struct fc_span value,
                               const struct fc_docs_change *change)
{
    fc_buf_clear(&index->value);
    return fc_docs_patch(change->chunk, value, change->out, change->out_count, change->in,
                         change->in_count, &index->value);
}

/* Like patch_value, for the union of a row and its tail. */
static enum fc_err patch_row_and_tail(struct fc_index *index, struct fc_span row,
                                      struct fc_span tail, const struct fc_docs_change *change)
{
    /* `bits` has one bit for each document of the chunk, in 64-bit words. */
    struct fc_docs_bits bits = {.count = 0};
    enum fc_err err = fc_docs_bits_add(&bits, row);
    if (err == FC_OK)
        err = fc_docs_bits_add(&bits, tail);
    for (size_t i = 0; i < change->out_count; i++)
        bits.words[change->out[i] % FC_DOCS_CHUNK / 64] &= ~(1ull << change->out[i] % 64);
    for (size_t i = 0; i < change->in_count; i++)
        bits.words[change->in[i] % FC_DOCS_CHUNK / 64] |= 1ull << change->in[i] % 64;
    fc_buf_clear(&index->value);
    if (err != FC_OK)
        return err;
    return fc_docs_pack_bits(&bits, &index->value);
}

/* Whether the change only adds documents, and the tail has space for them at 2 bytes each. */
static bool fits_tail(struct fc_span key, struct fc_span row, struct fc_span tail,
                      const struct fc_docs_change *change)
{
    return change->out_count == 0 && change->in_count > 0 && fc_tail_is_possible(key, row) &&
           tail.len + 2 * change->in_count <= FC_TAIL_BYTES;
}

enum fc_err fc_tail_patch(struct fc_index *index, struct fc_span key, struct fc_span row,
                          const struct fc_docs_change *change, bool *remains)
{
    const struct fc_index_key tail_key = fc_tail_key(key);
    struct fc_span tail;
    *remains = true;
    enum fc_err err = fc_tail_get(index->txn, key, row, &tail);
    if (err != FC_OK)
        return err;

    if (fits_tail(key, row, tail, change)) {
        err = patch_value(index, tail, change);
        if (err != FC_OK)
            return err;
        return fc_index_row_put(index, &tail_key, fc_buf_span(&index->value));
    }

    /* Otherwise rewrite the main row, which absorbs any tail. */
    if (tail.len > 0)
        err = patch_row_and_tail(index, row, tail, change);
    else
        err = patch_value(index, row, change);
    if (err == FC_OK && tail.len > 0)
        err = fc_index_row_del(index, &tail_key);
    if (err != FC_OK)
        return err;

    *remains = index->value.len > 0;
    if (*remains)
        return fc_kv_put(index->txn, FC_TABLE_INDEX, key, fc_buf_span(&index->value));
    if (row.len > 0)
        return fc_kv_del(index->txn, FC_TABLE_INDEX, key);
    return FC_OK;
}

/* Merges a tail into its row by applying an empty change, which never goes to the tail. */
static enum fc_err merge_tail(struct fc_index *index, const struct fc_index_key *key,
                              uint32_t chunk)
{
    struct fc_span row;
    bool remains;
    enum fc_err err = fc_index_row_get(index->txn, key, &row);
    if (err == FC_E_MISSING || (err == FC_OK && !fc_tail_is_possible(fc_index_span(key), row)))
        return FC_E_CORRUPT;
    if (err != FC_OK)
        return err;
    return fc_tail_patch(index, fc_index_span(key), row, &(struct fc_docs_change){.chunk = chunk},
                         &remains);
}

enum fc_err fc_tails_merge_old(struct fc_index *index, bool *more)
{
    const uint32_t current_chunk = index->next_doc >> FC_DOCS_CHUNK_BITS;
    enum fc_err err = FC_OK;
    *more = current_chunk > 0;
    for (uint32_t i = 0; i < MERGED_PER_STEP && *more && err == FC_OK; i++) {
        struct fc_index_key key;
        uint32_t chunk;
        err = first_tail(index->txn, &key, &chunk);
        *more = chunk < current_chunk;
        if (*more)
            err = merge_tail(index, &key, chunk);
    }
    return err;
}
