#include "store/index/postings/column_pages.h"

#include <string.h>

/* An item of a sparse row is a 16-bit slot number and a 32-bit value. */
enum { ITEM_BYTES = 6, SPARSE_ITEMS = FC_COLUMN_PAGE / 8 };

static bool is_sparse(struct fc_span row)
{
    return row.len > 0 && row.len <= (size_t)SPARSE_ITEMS * ITEM_BYTES && row.len % ITEM_BYTES == 0;
}

static size_t item_slot(const uint8_t *item)
{
    return (size_t)item[0] << 8 | item[1];
}

const uint8_t *fc_column_page_values(struct fc_span row, uint8_t scratch[FC_COLUMN_PAGE_BYTES])
{
    if (!is_sparse(row))
        return row.len == FC_COLUMN_PAGE_BYTES ? row.data : nullptr;
    memset(scratch, 0, FC_COLUMN_PAGE_BYTES);
    for (const uint8_t *item = row.data; item < row.data + row.len; item += ITEM_BYTES) {
        if (item_slot(item) >= FC_COLUMN_PAGE)
            return nullptr;
        memcpy(scratch + (4 * item_slot(item)), item + 2, 4);
    }
    return scratch;
}

enum fc_err fc_column_page_value(struct fc_span row, uint32_t doc, uint32_t *value)
{
    const size_t slot = doc % FC_COLUMN_PAGE;
    *value = 0;
    if (row.len == FC_COLUMN_PAGE_BYTES) {
        *value = fc_get_be32(row.data + (4 * slot));
        return FC_OK;
    }
    if (!is_sparse(row))
        return FC_E_CORRUPT;
    for (const uint8_t *item = row.data; item < row.data + row.len; item += ITEM_BYTES)
        if (item_slot(item) == slot)
            *value = fc_get_be32(item + 2);
    return FC_OK;
}

enum fc_err fc_column_page_put(struct fc_index *index, const struct fc_index_key *key,
                               const uint8_t values[FC_COLUMN_PAGE_BYTES])
{
    uint8_t sparse[SPARSE_ITEMS * ITEM_BYTES];
    size_t len = 0;
    for (size_t slot = 0; slot < FC_COLUMN_PAGE; slot++) {
        if (fc_get_be32(values + (4 * slot)) == 0)
            continue;
        /* There are too many values for a sparse row, so store the full page. */
        if (len == sizeof sparse)
            return fc_index_row_put(index, key, fc_span(values, FC_COLUMN_PAGE_BYTES));
        sparse[len] = (uint8_t)(slot >> 8);
        sparse[len + 1] = (uint8_t)slot;
        memcpy(sparse + len + 2, values + (4 * slot), 4);
        len += ITEM_BYTES;
    }
    if (len == 0)
        return fc_index_row_del(index, key);
    return fc_index_row_put(index, key, fc_span(sparse, len));
}
