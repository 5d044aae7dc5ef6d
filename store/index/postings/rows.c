#include <assert.h>
#include <string.h>

#include "store/index/postings/priv.h"

/* -- keys -------------------------------------------------------------------------------------- */

static void add(struct fc_index_key *key, const void *data, size_t len)
{
    assert(key->len + len <= sizeof key->b);
    if (len > 0)
        memcpy(key->b + key->len, data, len);
    key->len += len;
}

static struct fc_index_key begin(uint8_t kind)
{
    struct fc_index_key key; /* of which the most is never used: not cleared */
    key.len = 1;
    key.b[0] = kind;
    return key;
}

static void add32(struct fc_index_key *key, uint32_t value)
{
    uint8_t bytes[4];
    fc_put_be32(bytes, value);
    add(key, bytes, sizeof bytes);
}

static void add16(struct fc_index_key *key, uint32_t value)
{
    const uint8_t bytes[2] = {(uint8_t)(value >> 8), (uint8_t)value};
    add(key, bytes, sizeof bytes);
}

struct fc_index_key fc_index_key_doc(uint8_t kind, uint32_t doc)
{
    struct fc_index_key key = begin(kind);
    add32(&key, doc);
    return key;
}

struct fc_index_key fc_index_key_entry(uint32_t generation, const struct fc_hash *key_hash)
{
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_ENTRY, generation);
    add(&key, key_hash->b, sizeof key_hash->b);
    return key;
}

void fc_index_key_item_at(struct fc_index_key *key, uint8_t tag, uint32_t chunk,
                          struct fc_span bytes)
{
    uint8_t *at = key->b, high = (uint8_t)(chunk >> 8), low = (uint8_t)chunk;
    if (tag < FC_TIERS) {
        *at++ = FC_INDEX_POSTINGS;
        *at++ = high;
        *at++ = low;
        *at++ = tag;
    } else {
        *at++ = FC_INDEX_FACET;
        *at++ = (uint8_t)(tag - FC_TAG_FACET);
        *at++ = high;
        *at++ = low;
    }
    key->len = (size_t)(at - key->b);
    add(key, bytes.data, bytes.len);
}

struct fc_index_key fc_index_key_item(uint8_t tag, uint32_t chunk, struct fc_span bytes)
{
    struct fc_index_key key;
    fc_index_key_item_at(&key, tag, chunk, bytes);
    return key;
}

struct fc_index_key fc_index_key_generation(uint32_t generation, uint32_t chunk)
{
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_MERGED, generation);
    add16(&key, chunk);
    return key;
}

struct fc_index_key fc_index_key_set(enum fc_docs_set set, uint32_t chunk)
{
    struct fc_index_key key = begin(FC_INDEX_SET);
    const uint8_t number = (uint8_t)set;
    add(&key, &number, 1);
    add16(&key, chunk);
    return key;
}

struct fc_index_key fc_index_key_column(enum fc_column column, uint32_t page)
{
    struct fc_index_key key = begin(FC_INDEX_DAYS);
    const uint8_t number = (uint8_t)column;
    add(&key, &number, 1);
    add32(&key, page);
    return key;
}

struct fc_index_key fc_index_key_word(struct fc_span term)
{
    struct fc_index_key key = begin(FC_INDEX_WORDS);
    add(&key, term.data, term.len);
    return key;
}

struct fc_index_key fc_index_key_provider(struct fc_span provider)
{
    struct fc_index_key key = begin(FC_INDEX_PROVIDER);
    struct fc_hash hash = fc_hash("fedcat.vendor.1", provider);
    add(&key, hash.b, 16);
    return key;
}

struct fc_index_key fc_index_key_name(struct fc_span name, uint32_t doc)
{
    struct fc_index_key key = begin(FC_INDEX_NAME);
    add(&key, name.data, name.len);
    add(&key, "", 1); /* a shorter name first */
    add32(&key, doc);
    return key;
}

/* -- rows -------------------------------------------------------------------------------------- */

enum fc_err fc_index_row_get(struct fc_txn *txn, const struct fc_index_key *key,
                             struct fc_span *row)
{
    return fc_kv_get(txn, FC_TABLE_INDEX, fc_index_span(key), row);
}

enum fc_err fc_index_row_put(struct fc_index *index, const struct fc_index_key *key,
                             struct fc_span row)
{
    return fc_kv_put(index->txn, FC_TABLE_INDEX, fc_index_span(key), row);
}

enum fc_err fc_index_row_del(struct fc_index *index, const struct fc_index_key *key)
{
    enum fc_err err = fc_kv_del(index->txn, FC_TABLE_INDEX, fc_index_span(key));
    return err == FC_E_MISSING ? FC_OK : err;
}

enum { GENERATION_BYTES = 74, PLACES_BYTES = 13 };
enum { CONTESTED = 1, ROW_FILLING = 2 }; /* bits of a row GENERATION */

enum fc_err fc_word_places_parse(struct fc_span row, struct fc_word_places *out)
{
    if (row.len != PLACES_BYTES)
        return FC_E_CORRUPT;
    out->rows = fc_get_be32(row.data);
    out->tiers = row.data[4];
    out->chunks = fc_get_be64(row.data + 5);
    return FC_OK;
}

enum fc_err fc_word_places_get(struct fc_txn *txn, struct fc_span word, struct fc_word_places *out)
{
    struct fc_index_key key = fc_index_key_word(word);
    struct fc_span row;
    enum fc_err err = fc_index_row_get(txn, &key, &row);
    return err == FC_OK ? fc_word_places_parse(row, out) : err;
}

static struct fc_span places_row(const struct fc_word_places *places, uint8_t row[PLACES_BYTES])
{
    fc_put_be32(row, places->rows);
    row[4] = places->tiers;
    fc_put_be64(row + 5, places->chunks);
    return fc_span(row, PLACES_BYTES);
}

enum fc_err fc_word_places_put(struct fc_index *index, struct fc_span word,
                               const struct fc_word_places *places)
{
    struct fc_index_key key = fc_index_key_word(word);
    uint8_t row[PLACES_BYTES];
    return fc_index_row_put(index, &key, places_row(places, row));
}

enum fc_err fc_word_places_append(struct fc_index *index, struct fc_span word,
                                  const struct fc_word_places *places)
{
    struct fc_index_key key = fc_index_key_word(word);
    uint8_t row[PLACES_BYTES];
    return fc_kv_append(index->txn, FC_TABLE_INDEX, fc_index_span(&key), places_row(places, row));
}

enum fc_err fc_index_generation_parse(struct fc_span row, struct fc_index_generation *out)
{
    if (row.len != GENERATION_BYTES || row.data[32] > FC_GENERATION_DROPPED)
        return FC_E_CORRUPT;
    memcpy(out->participant.b, row.data, 32);
    out->state = (enum fc_generation_state)row.data[32];
    out->contested = row.data[33] & CONTESTED;
    out->filling = row.data[33] & ROW_FILLING;
    out->seen_max = fc_get_be64(row.data + 34);
    memcpy(out->upto.b, row.data + 42, 32);
    return FC_OK;
}

enum fc_err fc_index_generation_get(struct fc_txn *txn, uint32_t generation,
                                    struct fc_index_generation *out)
{
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_GENERATION, generation);
    struct fc_span row;
    enum fc_err err = fc_index_row_get(txn, &key, &row);
    return err == FC_OK ? fc_index_generation_parse(row, out) : err;
}

enum fc_err fc_index_generation_put(struct fc_index *index, uint32_t generation,
                                    const struct fc_index_generation *row)
{
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_GENERATION, generation);
    uint8_t value[GENERATION_BYTES];
    memcpy(value, row->participant.b, 32);
    value[32] = (uint8_t)row->state;
    value[33] = (uint8_t)((row->contested ? CONTESTED : 0) | (row->filling ? ROW_FILLING : 0));
    fc_put_be64(value + 34, row->seen_max);
    memcpy(value + 42, row->upto.b, 32);
    return fc_index_row_put(index, &key, fc_span(value, sizeof value));
}

/* A slot: generation, H(key), how long the name is and whether that is not all of it, the name;
 * without generation it is empty. */
enum {
    SLOT_NAME = 37,
    SLOT_WRITTEN = 0x80,
    SLOT_BYTES = SLOT_NAME + FC_INDEX_NAME_BYTES,
    SPARSE_SLOT_BYTES = 1 + SLOT_BYTES,
    SPARSE_BYTES = FC_DOC_PAGE / 4 * SPARSE_SLOT_BYTES,
};
_Static_assert(FC_DOC_PAGE_BYTES == FC_DOC_PAGE * SLOT_BYTES, "a page is its slots");
_Static_assert(FC_DOC_PAGE_BYTES <= 4096 - 16, "a page of documents takes one of the store");

struct fc_index_key fc_index_key_page(uint32_t doc)
{
    return fc_index_key_doc(FC_INDEX_DOCS, doc / FC_DOC_PAGE);
}

static bool is_sparse(struct fc_span row)
{
    return row.len > 0 && row.len <= SPARSE_BYTES && row.len % SPARSE_SLOT_BYTES == 0;
}

/* NULL: the sparse row has no such document. */
static const uint8_t *slot_of(struct fc_span row, uint32_t doc)
{
    if (row.len == FC_DOC_PAGE_BYTES)
        return row.data + ((size_t)SLOT_BYTES * (doc % FC_DOC_PAGE));
    for (size_t at = 0; at < row.len; at += SPARSE_SLOT_BYTES)
        if (row.data[at] == doc % FC_DOC_PAGE)
            return row.data + at + 1;
    return NULL;
}

enum fc_err fc_index_doc_page_expand(struct fc_span row, uint8_t page[FC_DOC_PAGE_BYTES])
{
    if (row.len == FC_DOC_PAGE_BYTES) {
        memcpy(page, row.data, row.len);
        return FC_OK;
    }
    if (!is_sparse(row))
        return FC_E_CORRUPT;
    memset(page, 0, FC_DOC_PAGE_BYTES);
    for (size_t at = 0; at < row.len; at += SPARSE_SLOT_BYTES) {
        if (row.data[at] >= FC_DOC_PAGE)
            return FC_E_CORRUPT;
        memcpy(page + ((size_t)SLOT_BYTES * row.data[at]), row.data + at + 1, SLOT_BYTES);
    }
    return FC_OK;
}

struct fc_span fc_index_doc_page_row(const uint8_t page[FC_DOC_PAGE_BYTES],
                                     uint8_t scratch[FC_DOC_PAGE_BYTES])
{
    size_t len = 0;
    for (size_t place = 0; place < FC_DOC_PAGE; place++) {
        const uint8_t *slot = page + (SLOT_BYTES * place);
        if (fc_get_be32(slot) == 0)
            continue;
        if (len == SPARSE_BYTES)
            return fc_span(page, FC_DOC_PAGE_BYTES);
        scratch[len] = (uint8_t)place;
        memcpy(scratch + len + 1, slot, SLOT_BYTES);
        len += SPARSE_SLOT_BYTES;
    }
    return fc_span(scratch, len);
}

enum fc_err fc_index_doc_parse(struct fc_span row, uint32_t doc, struct fc_index_doc *out)
{
    if (row.len != FC_DOC_PAGE_BYTES && !is_sparse(row))
        return FC_E_CORRUPT;
    const uint8_t *slot = slot_of(row, doc);
    out->generation = slot ? fc_get_be32(slot) : 0;
    if (out->generation == 0)
        return FC_E_MISSING;
    uint8_t len = slot[SLOT_NAME - 1] & (uint8_t)~SLOT_WRITTEN;
    if (len > FC_INDEX_NAME_BYTES)
        return FC_E_CORRUPT;
    memcpy(out->key_hash.b, slot + 4, sizeof out->key_hash.b);
    out->name = fc_span(slot + SLOT_NAME, len);
    out->written = slot[SLOT_NAME - 1] & SLOT_WRITTEN;
    return FC_OK;
}

enum fc_err fc_index_doc_name(struct fc_span row, uint32_t doc, struct fc_span *name, bool *written)
{
    if (row.len != FC_DOC_PAGE_BYTES && !is_sparse(row))
        return FC_E_CORRUPT;
    const uint8_t *slot = slot_of(row, doc);
    if (!slot || fc_get_be32(slot) == 0)
        return FC_E_MISSING;
    *name = fc_span(slot + SLOT_NAME, slot[SLOT_NAME - 1] & (uint8_t)~SLOT_WRITTEN);
    *written = slot[SLOT_NAME - 1] & SLOT_WRITTEN;
    return name->len > FC_INDEX_NAME_BYTES ? FC_E_CORRUPT : FC_OK;
}

void fc_index_doc_prefetch(struct fc_span row, uint32_t doc)
{
    enum { LINE_BYTES = 64 };
    if (row.len != FC_DOC_PAGE_BYTES)
        return;
    for (size_t at = 0; at < SLOT_BYTES; at += LINE_BYTES)
        __builtin_prefetch(row.data + (size_t)SLOT_BYTES * (doc % FC_DOC_PAGE) + at);
}

enum fc_err fc_index_doc_get(struct fc_txn *txn, uint32_t doc, struct fc_index_doc *out)
{
    struct fc_index_key key = fc_index_key_page(doc);
    struct fc_span row;
    enum fc_err err = fc_index_row_get(txn, &key, &row);
    return err == FC_OK ? fc_index_doc_parse(row, doc, out) : err;
}

void fc_index_doc_write(uint8_t page[FC_DOC_PAGE_BYTES], uint32_t doc,
                        const struct fc_index_doc *entry)
{
    uint8_t *slot = page + (size_t)SLOT_BYTES * (doc % FC_DOC_PAGE);
    memset(slot, 0, SLOT_BYTES);
    if (!entry)
        return;
    assert(entry->generation > 0 && entry->name.len <= FC_INDEX_NAME_BYTES);
    fc_put_be32(slot, entry->generation);
    memcpy(slot + 4, entry->key_hash.b, sizeof entry->key_hash.b);
    slot[SLOT_NAME - 1] = (uint8_t)(entry->name.len | (entry->written ? SLOT_WRITTEN : 0));
    if (entry->name.len > 0)
        memcpy(slot + SLOT_NAME, entry->name.data, entry->name.len);
}

enum fc_err fc_index_doc_find(struct fc_txn *txn, uint32_t generation,
                              const struct fc_hash *key_hash, uint32_t *doc)
{
    struct fc_index_key key = fc_index_key_entry(generation, key_hash);
    struct fc_span row;
    enum fc_err err = fc_index_row_get(txn, &key, &row);
    if (err == FC_OK && row.len != 4)
        err = FC_E_CORRUPT;
    if (err == FC_OK)
        *doc = fc_get_be32(row.data);
    return err;
}

/* -- documents --------------------------------------------------------------------------------- */

enum fc_err fc_index_purge_later(struct fc_index *index, uint32_t doc, struct fc_span terms)
{
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_PURGED, doc);
    index->purges++;
    index->changed = true;
    return fc_index_row_put(index, &key, terms);
}

enum fc_err fc_index_docs_get(struct fc_txn *txn, const struct fc_index_key *key, uint32_t chunk,
                              struct fc_docs *docs)
{
    struct fc_span row;
    enum fc_err err = fc_index_row_get(txn, key, &row);
    if (err == FC_OK)
        err = fc_docs_unpack(docs, chunk, row);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_index_docs_put(struct fc_index *index, const struct fc_index_key *key,
                              uint32_t chunk, const struct fc_docs *docs)
{
    struct fc_buf *value = &index->value;
    if (fc_docs_count(docs) == 0)
        return fc_index_row_del(index, key);
    fc_buf_clear(value);
    enum fc_err err = fc_docs_pack(docs, chunk, value);
    return err == FC_OK ? fc_index_row_put(index, key, fc_buf_span(value)) : err;
}

enum fc_err fc_index_docs_patch(struct fc_index *index, const struct fc_index_key *key,
                                const uint32_t *docs, size_t count, bool on)
{
    struct fc_buf *value = &index->value;
    struct fc_span row = {0};
    enum fc_err err = fc_index_row_get(index->txn, key, &row);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    fc_buf_clear(value);
    err = fc_docs_patch(docs[0] >> FC_DOCS_CHUNK_BITS, row, docs, on ? 0 : count, docs,
                        on ? count : 0, value);
    if (err != FC_OK || fc_span_eq(row, fc_buf_span(value)))
        return err;
    return value->len > 0 ? fc_index_row_put(index, key, fc_buf_span(value))
                          : fc_index_row_del(index, key);
}

enum fc_err fc_index_docs_hide(struct fc_index *index, uint32_t generation, const uint32_t *docs,
                               size_t count)
{
    uint32_t chunk = docs[0] >> FC_DOCS_CHUNK_BITS;
    const struct fc_index_key keys[] = {fc_index_key_generation(generation, chunk),
                                        fc_index_key_set(FC_SET_SEEN, chunk),
                                        fc_index_key_set(FC_SET_CONTESTED, chunk)};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sizeof keys / sizeof keys[0] && err == FC_OK; i++)
        err = fc_index_docs_patch(index, &keys[i], docs, count, false);
    return err;
}

enum fc_err fc_index_docs_read(struct fc_kv_cursor *cursor, struct fc_span prefix,
                               struct fc_docs *docs)
{
    struct fc_kv_scan scan = fc_kv_scan_with(cursor, prefix);
    while (fc_kv_scan_next(&scan) && scan.key.len == prefix.len + 2) {
        const uint8_t *chunk = scan.key.data + prefix.len;
        scan.err = fc_docs_unpack(docs, (uint32_t)chunk[0] << 8 | chunk[1], scan.value);
    }
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_index_docs_all(struct fc_txn *txn, struct fc_span prefix, struct fc_docs *docs)
{
    struct fc_kv_cursor *cursor = NULL;
    enum fc_err err = fc_kv_cursor_open(txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_index_docs_read(cursor, prefix, docs);
    fc_kv_cursor_close(cursor);
    return err;
}
