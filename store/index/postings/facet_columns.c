#include "store/index/postings/facet_columns.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/index/postings/merge_priv.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { UNIT = 8, SCALES = 20, SCALE_BYTES = 8, SPARSE_DOCS = FC_FACET_COLUMNS_DOCS / 4 };
_Static_assert(FC_FACET_COLUMNS_DOCS *FC_FACETS_INDEXED <= FC_FACET_COLUMNS_FAR,
               "every list has a place");

static const uint8_t no_codes[FC_FACET_COLUMNS_DOC_BYTES];

static size_t get16(const uint8_t *at)
{
    return (size_t)at[0] | (size_t)at[1] << 8;
}

static void put16(uint8_t *at, size_t value)
{
    at[0] = (uint8_t)value;
    at[1] = (uint8_t)(value >> 8);
}

static size_t sparse_scale_at(size_t count)
{
    return 2 + (count * (2 + FC_FACET_COLUMNS_DOC_BYTES));
}

/* The row has at least two bytes. */
static size_t scale_at(struct fc_span row)
{
    return row.len >= FC_FACET_COLUMNS_BYTES ? FC_FACET_COLUMNS_SCALE_AT : sparse_scale_at(get16(row.data));
}

static size_t unit_of(struct fc_span row)
{
    return (size_t)UNIT << row.data[scale_at(row)];
}

struct fc_index_key fc_facet_columns_key(uint32_t doc)
{
    return fc_index_key_doc(FC_INDEX_FACET_COLUMNS, doc / FC_FACET_COLUMNS_DOCS);
}

bool fc_facet_columns_valid(struct fc_span row)
{
    if (row.len < 2 || (row.len < FC_FACET_COLUMNS_BYTES && get16(row.data) - 1 >= SPARSE_DOCS))
        return false;
    const size_t tail_at = scale_at(row) + SCALE_BYTES;
    return row.len >= tail_at && row.data[scale_at(row)] < SCALES && (row.len - tail_at) % UNIT == 0;
}

const uint8_t *fc_facet_columns_sparse_doc(struct fc_span row, uint32_t place)
{
    const size_t count = get16(row.data);
    const uint8_t *places = row.data + 2;
    const size_t at = fc_lower_bound(i, count, get16(places + (2 * i)) < place);
    if (at == count || get16(places + (2 * at)) != place)
        return no_codes;
    return places + (2 * count) + (at * FC_FACET_COLUMNS_DOC_BYTES);
}

enum fc_err fc_facet_columns_list(struct fc_span row, uint32_t code, struct fc_span *numbers)
{
    size_t at = scale_at(row) + SCALE_BYTES + (unit_of(row) * (code & (FC_FACET_COLUMNS_FAR - 1)));
    if (code < FC_FACET_COLUMNS_FAR || at + 4 > row.len)
        return FC_E_CORRUPT;
    uint32_t count = fc_facet_columns_number(fc_span(row.data + at, 4), 0);
    if (count == 0 || (size_t)4 * count > row.len - at - 4)
        return FC_E_CORRUPT;
    *numbers = fc_span(row.data + at + 4, (size_t)4 * count);
    return FC_OK;
}

static void put32(uint8_t *to, uint32_t value)
{
    for (unsigned i = 0; i < 4; i++)
        to[i] = (uint8_t)(value >> 8 * i);
}

static void set_code(struct fc_buf *page, uint32_t place, unsigned facet, uint32_t code)
{
    put16(page->data + ((size_t)FC_FACET_COLUMNS_DOC_BYTES * place) + ((size_t)2 * facet), code);
}

enum fc_err fc_facet_columns_clear(struct fc_buf *page, unsigned scale)
{
    static const uint8_t none[FC_FACET_COLUMNS_BYTES];
    fc_buf_clear(page);
    fc_buf_append(page, none, sizeof none);
    if (!page->failed)
        page->data[FC_FACET_COLUMNS_SCALE_AT] = (uint8_t)scale;
    return fc_buf_check(page);
}

enum fc_err fc_facet_columns_set(struct fc_buf *page, uint32_t place, unsigned facet,
                                 const uint32_t *numbers, size_t count)
{
    assert(place < FC_FACET_COLUMNS_DOCS && facet < FC_FACETS_INDEXED);
    if (count == 0 || (count == 1 && numbers[0] < FC_FACET_COLUMNS_FAR)) {
        set_code(page, place, facet, count ? numbers[0] : 0);
        return FC_OK;
    }
    size_t unit = unit_of(fc_buf_span(page)), at = (page->len - FC_FACET_COLUMNS_BYTES) / unit;
    size_t len = (4 + 4 * count + unit - 1) / unit * unit;
    if (at >= FC_FACET_COLUMNS_FAR)
        return FC_E_BOUND;
    uint8_t *list = fc_buf_extend(page, len);
    if (!list)
        return FC_E_NOMEM;
    memset(list, 0, len);
    put32(list, (uint32_t)count);
    for (size_t i = 0; i < count; i++)
        put32(list + 4 + 4 * i, numbers[i]);
    set_code(page, place, facet, FC_FACET_COLUMNS_FAR | (uint32_t)at);
    return FC_OK;
}

/* Every document has a participant. */
void fc_facet_columns_pack(struct fc_buf *page)
{
    uint8_t places[2 * SPARSE_DOCS];
    size_t count = 0;
    for (uint32_t place = 0; place < FC_FACET_COLUMNS_DOCS; place++) {
        if (fc_facet_columns_code(fc_facet_columns_doc(fc_buf_span(page), place), FC_FACET_PARTICIPANT) == 0)
            continue;
        if (count == SPARSE_DOCS)
            return;
        put16(places + (2 * count++), place);
    }
    const size_t rest = page->len - FC_FACET_COLUMNS_SCALE_AT, len = sparse_scale_at(count) + rest;
    if (len >= FC_FACET_COLUMNS_BYTES)
        return;
    for (size_t i = 0; i < count; i++)
        memmove(page->data + (i * FC_FACET_COLUMNS_DOC_BYTES),
                page->data + (get16(places + (2 * i)) * FC_FACET_COLUMNS_DOC_BYTES),
                FC_FACET_COLUMNS_DOC_BYTES);
    memmove(page->data + 2 + (2 * count), page->data, count * FC_FACET_COLUMNS_DOC_BYTES);
    put16(page->data, count);
    memcpy(page->data + 2, places, 2 * count);
    memmove(page->data + sparse_scale_at(count), page->data + FC_FACET_COLUMNS_SCALE_AT, rest);
    page->len = count > 0 ? len : 0;
}

/* -- merging ----------------------------------------------------------------------------------- */

struct numbers { /* scratch space for one list */
    uint32_t *items;
    size_t cap;
};

static enum fc_err keep_list(struct fc_buf *page, uint32_t place, unsigned facet,
                             struct fc_span list, struct numbers *numbers)
{
    size_t count = list.len / 4;
    if (!fc_reserve(numbers->items, numbers->cap, count, 256))
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++)
        numbers->items[i] = fc_facet_columns_number(list, i);
    return fc_facet_columns_set(page, place, facet, numbers->items, count);
}

/* Copies the values of the documents that do not change. */
static enum fc_err keep(struct fc_buf *page, struct fc_span old, const bool *changed,
                        struct numbers *numbers)
{
    enum fc_err err = fc_facet_columns_valid(old) ? FC_OK : FC_E_CORRUPT;
    for (uint32_t place = 0; place < FC_FACET_COLUMNS_DOCS && err == FC_OK; place++) {
        const uint8_t *codes = fc_facet_columns_doc(old, place);
        if (changed[place] || codes == no_codes)
            continue;
        memcpy(page->data + ((size_t)FC_FACET_COLUMNS_DOC_BYTES * place), codes, FC_FACET_COLUMNS_DOC_BYTES);
        for (unsigned facet = 0; facet < FC_FACETS_INDEXED && err == FC_OK; facet++) {
            uint32_t code = fc_facet_columns_code(codes, facet);
            struct fc_span list;
            if (code < FC_FACET_COLUMNS_FAR)
                continue;
            err = fc_facet_columns_list(old, code, &list);
            if (err == FC_OK)
                err = keep_list(page, place, facet, list, numbers);
        }
    }
    return err;
}

/* The facet that an item is a counted value of; FC_FACETS_INDEXED: none. */
static unsigned facet_of(const struct fc_merge_target *target)
{
    if (target->tag == FC_TAG_PROVIDER)
        return FC_FACET_PROVIDER;
    bool counted = target->tag >= FC_TAG_FACET && target->tag < FC_TAG_FACET + FC_FACETS_INDEXED &&
                   target->number > 0;
    return counted ? (unsigned)(target->tag - FC_TAG_FACET) : FC_FACETS_INDEXED;
}

/* Groups the document's numbers by facet, with a counting sort. */
static enum fc_err set_doc(const struct fc_merge *merge, const struct fc_merge_doc *doc,
                           struct fc_buf *page, struct numbers *numbers)
{
    uint32_t place = doc->doc % FC_FACET_COLUMNS_DOCS, counts[FC_FACETS_INDEXED] = {0},
             ends[FC_FACETS_INDEXED];
    uint32_t count = 0;
    if (!fc_reserve(numbers->items, numbers->cap, (size_t)2 * doc->count + 1, 256) ||
        !numbers->items)
        return FC_E_NOMEM;
    uint32_t *counted = numbers->items + doc->count;
    for (uint32_t i = doc->first; i < doc->first + doc->count; i++) {
        unsigned facet = facet_of(&merge->targets[merge->items[i]]);
        if (facet == FC_FACETS_INDEXED)
            continue;
        counts[facet]++;
        counted[count++] = merge->items[i];
    }
    for (uint32_t facet = 0, at = 0; facet < FC_FACETS_INDEXED; at += counts[facet++])
        ends[facet] = at;
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_merge_target *target = &merge->targets[counted[i]];
        numbers->items[ends[facet_of(target)]++] = target->number;
    }
    enum fc_err err = fc_facet_columns_set(page, place, FC_FACET_PARTICIPANT, &doc->generation, 1);
    for (unsigned facet = 0; facet < FC_FACETS_INDEXED && err == FC_OK; facet++)
        if (counts[facet] > 0)
            err = fc_facet_columns_set(page, place, facet,
                                       numbers->items + ends[facet] - counts[facet], counts[facet]);
    return err;
}

static enum fc_err write_page(struct fc_merge *merge, const struct fc_merge_doc *docs, size_t count)
{
    struct fc_txn *txn = merge->index->txn;
    struct fc_buf *page = &merge->index->value;
    struct fc_index_key key = fc_facet_columns_key(docs[0].doc);
    struct fc_span old;
    struct numbers numbers = {0};
    bool changed[FC_FACET_COLUMNS_DOCS] = {0};
    for (size_t i = 0; i < count; i++)
        changed[docs[i].doc % FC_FACET_COLUMNS_DOCS] = true;
    enum fc_err found = fc_index_row_get(txn, &key, &old), err = FC_E_BOUND;
    if (found != FC_OK && found != FC_E_MISSING)
        return found;
    for (unsigned scale = 0; err == FC_E_BOUND && scale < SCALES; scale++) {
        err = fc_facet_columns_clear(page, scale);
        if (err == FC_OK && found == FC_OK)
            err = keep(page, old, changed, &numbers);
        for (size_t i = 0; i < count && err == FC_OK; i++)
            if (docs[i].in)
                err = set_doc(merge, &docs[i], page, &numbers);
    }
    free(numbers.items);
    if (err != FC_OK)
        return err;
    fc_facet_columns_pack(page);
    return page->len > 0 ? fc_index_row_put(merge->index, &key, fc_buf_span(page))
                         : fc_index_row_del(merge->index, &key);
}

enum fc_err fc_merge_write_facet_columns(struct fc_merge *merge, const struct fc_merge_doc *docs,
                                         size_t count)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0, end; i < count && err == FC_OK; i = end) {
        for (end = i + 1; end < count && docs[end].doc / FC_FACET_COLUMNS_DOCS ==
                                             docs[i].doc / FC_FACET_COLUMNS_DOCS;)
            end++;
        err = write_page(merge, docs + i, end - i);
    }
    return err;
}

/* 0: no state has it. */
static uint32_t value_of_state(struct fc_span name)
{
    for (uint32_t status = FC_STATUS_ACTIVE; status <= FC_STATUS_REVOKED; status++)
        if (fc_span_eq(name, fc_span_str(fc_status_name((enum fc_status)status))))
            return status;
    return 0;
}

enum fc_err fc_facet_columns_put_state(struct fc_index *index, uint32_t doc, enum fc_status status)
{
    struct fc_buf *page = &index->value;
    struct fc_index_key key = fc_facet_columns_key(doc);
    const char *name = fc_status_name(status);
    struct fc_span old;
    enum fc_err err = fc_index_row_get(index->txn, &key, &old);
    if (err != FC_OK || !fc_facet_columns_valid(old))
        return err == FC_OK || err == FC_E_MISSING ? FC_E_CORRUPT : err;
    const uint8_t *codes = fc_facet_columns_doc(old, doc);
    if (codes == no_codes)
        return FC_E_CORRUPT;
    fc_buf_clear(page);
    fc_buf_append(page, old.data, old.len);
    if (page->failed)
        return FC_E_NOMEM;
    put16(page->data + (codes - old.data) + ((size_t)2 * FC_FACET_STATE),
             value_of_state(fc_span_str(name ? name : "")));
    return fc_index_row_put(index, &key, fc_buf_span(page));
}

/* -- values' numbers ----------------------------------------------------------------------------*/

static struct fc_index_key value_key(uint8_t kind, unsigned facet, const void *data, size_t len)
{
    struct fc_index_key key;
    assert(len + 2 <= sizeof key.b);
    key.b[0] = kind;
    key.b[1] = (uint8_t)facet;
    if (len > 0)
        memcpy(key.b + 2, data, len);
    key.len = 2 + len;
    return key;
}

struct fc_index_key fc_value_key_number(unsigned facet, uint32_t number)
{
    uint8_t bytes[4];
    fc_put_be32(bytes, number);
    return value_key(FC_INDEX_VALUE_NUMBER, facet, bytes, sizeof bytes);
}

enum fc_err fc_value_last_number(struct fc_txn *txn, unsigned facet, uint32_t *number)
{
    struct fc_index_key after = value_key(FC_INDEX_VALUE_NUMBER, facet + 1, NULL, 0);
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key, value;
    *number = 0;
    enum fc_err err = fc_kv_cursor_open(txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_kv_seek_before(cursor, fc_index_span(&after), &key, &value);
    if (err == FC_OK && key.len == 6 && key.data[0] == FC_INDEX_VALUE_NUMBER &&
        key.data[1] == facet)
        *number = fc_get_be32(key.data + 2);
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err drop_value(struct fc_txn *txn, const struct fc_index_key *key, unsigned facet,
                              uint32_t number)
{
    struct fc_index_key by_number = fc_value_key_number(facet, number);
    enum fc_err err = fc_kv_del(txn, FC_TABLE_INDEX, fc_index_span(key));
    if (err == FC_OK)
        err = fc_kv_del(txn, FC_TABLE_INDEX, fc_index_span(&by_number));
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

enum fc_err fc_value_note(struct fc_index *index, unsigned facet, struct fc_span value, bool had,
                          bool has, uint32_t *number)
{
    struct fc_txn *txn = index->txn;
    struct fc_index_key key = value_key(FC_INDEX_VALUE, facet, value.data, value.len);
    struct fc_span row;
    uint8_t out[8];
    uint32_t rows = 0;
    if (facet == FC_FACET_STATE) {
        *number = value_of_state(value);
        return FC_OK;
    }
    enum fc_err err = fc_index_row_get(txn, &key, &row);
    bool known = err == FC_OK;
    if ((known && row.len != sizeof out) || (err == FC_E_MISSING && had))
        return FC_E_CORRUPT;
    if (known) {
        *number = fc_get_be32(row.data);
        rows = fc_get_be32(row.data + 4);
    } else if (err != FC_E_MISSING || !has) {
        return err == FC_E_MISSING ? FC_OK : err;
    } else if ((err = fc_value_last_number(txn, facet, number)) != FC_OK) {
        return err;
    } else {
        ++*number;
    }
    if (had == has)
        return FC_OK;
    rows = has ? rows + 1 : rows - (rows > 0);
    if (rows == 0)
        return drop_value(txn, &key, facet, *number);
    fc_put_be32(out, *number);
    fc_put_be32(out + 4, rows);
    err = fc_kv_put(txn, FC_TABLE_INDEX, fc_index_span(&key), fc_span(out, sizeof out));
    struct fc_index_key by_number = fc_value_key_number(facet, *number);
    return err == FC_OK && !known ? fc_kv_put(txn, FC_TABLE_INDEX, fc_index_span(&by_number), value)
                                  : err;
}
