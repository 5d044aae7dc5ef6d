#include "store/derived/offers/tables/pages.h"

#include <assert.h>
#include <stdlib.h>

/* One call of fc_page_writer_add. */
struct change {
    struct fc_index_key key; /* the key of the page's row */
    uint32_t slot;           /* the document's position in the page */
    size_t offset, len;      /* in the writer's bytes */
};

static struct fc_index_key key_of(const struct fc_page_table *table, uint32_t doc)
{
    struct fc_index_key key = table->prefix;
    uint8_t page[4];
    fc_put_be32(page, doc >> table->bits);
    fc_offer_key_append(&key, page, sizeof page);
    return key;
}

enum fc_err fc_page_get(struct fc_txn *txn, const struct fc_page_table *table, uint32_t doc,
                        struct fc_span *record)
{
    const struct fc_index_key key = key_of(table, doc);
    struct fc_span row;
    const enum fc_err err = fc_offer_row_get(txn, key, &row);
    struct fc_page_reader reader = fc_page_reader(fc_index_span(&key), row, table->bits);
    *record = (struct fc_span){};
    while (fc_page_next(&reader))
        if (reader.doc == doc)
            *record = reader.record;
    return reader.rest.len > 0 ? FC_E_CORRUPT : err;
}

void fc_page_writer_finish(struct fc_page_writer *writer)
{
    fc_buf_finish(&writer->changes);
    fc_buf_finish(&writer->bytes);
}

void fc_page_writer_add(struct fc_page_writer *writer, const struct fc_page_table *table,
                        uint32_t doc, struct fc_span bytes)
{
    const struct change change = {key_of(table, doc), doc & ((1U << table->bits) - 1),
                                  writer->bytes.len, bytes.len};
    fc_buf_append(&writer->changes, &change, sizeof change);
    fc_buf_append(&writer->bytes, bytes.data, bytes.len);
}

static int compare_pages(const struct change *a, const struct change *b)
{
    return fc_span_cmp(fc_index_span(&a->key), fc_index_span(&b->key));
}

static int compare_changes(const void *a, const void *b)
{
    const struct change *left = a, *right = b;
    const int order = compare_pages(left, right);
    if (order != 0)
        return order;
    if (left->slot != right->slot)
        return left->slot < right->slot ? -1 : 1;
    return (left->offset > right->offset) - (left->offset < right->offset);
}

static void append_record_header(struct fc_buf *row, uint32_t slot, size_t len)
{
    uint8_t head[4];
    assert(len <= FC_PAGE_RECORD_BYTES_MAX);
    fc_put_be32(head, slot << 16 | (uint32_t)len);
    fc_buf_append(row, head, sizeof head);
}

/* Joins the consecutive changes of one document into its record, and appends that. Returns the
 * first change of the next document. */
static const struct change *append_changed(const struct fc_page_writer *writer,
                                           const struct change *first, const struct change *end,
                                           struct fc_buf *row)
{
    const struct change *next = first;
    size_t len = 0;
    for (; next < end && next->slot == first->slot; next++)
        len += next->len;
    if (len == 0)
        return next;
    append_record_header(row, first->slot, len);
    for (; first < next; first++)
        fc_buf_append(row, writer->bytes.data + first->offset, first->len);
    return next;
}

/* Merges the sorted changes from `next` to `end` into their page. `row` is scratch space. */
static enum fc_err write_page(const struct fc_page_writer *writer, struct fc_index *index,
                              const struct change *next, const struct change *end,
                              struct fc_buf *row)
{
    const struct fc_index_key key = next->key;
    struct fc_span stored;
    const enum fc_err err = fc_offer_row_get(index->txn, key, &stored);
    /* `first` stays 0, so that `old.doc` is a slot in the page. */
    struct fc_page_reader old = {.rest = stored};
    if (err != FC_OK)
        return err;

    fc_buf_clear(row);
    while (fc_page_next(&old)) {
        bool replaced = false;
        while (next < end && next->slot <= old.doc) {
            replaced = next->slot == old.doc;
            next = append_changed(writer, next, end, row);
        }
        if (!replaced) {
            append_record_header(row, old.doc, old.record.len);
            fc_buf_append(row, old.record.data, old.record.len);
        }
    }
    while (next < end)
        next = append_changed(writer, next, end, row);

    if (row->failed)
        return FC_E_NOMEM;
    if (old.rest.len > 0)
        return FC_E_CORRUPT;
    if (fc_span_eq(stored, fc_buf_span(row)))
        return FC_OK;
    return fc_offer_row_put(index, key, fc_buf_span(row));
}

enum fc_err fc_page_writer_flush(struct fc_page_writer *writer, struct fc_index *index)
{
    struct change *changes = (struct change *)(void *)writer->changes.data;
    const size_t count = writer->changes.len / sizeof *changes;
    struct fc_buf row = {};
    enum fc_err err = writer->changes.failed || writer->bytes.failed ? FC_E_NOMEM : FC_OK;
    if (count > 0 && err == FC_OK)
        qsort(changes, count, sizeof *changes, compare_changes);
    for (size_t first = 0, end = 0; first < count && err == FC_OK; first = end) {
        while (end < count && compare_pages(&changes[first], &changes[end]) == 0)
            end++;
        err = write_page(writer, index, changes + first, changes + end, &row);
    }
    fc_buf_finish(&row);
    return err;
}
