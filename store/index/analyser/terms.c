#include "store/index/analyser/terms.h"

#include <string.h>

#include "store/index/analyser/analyser.h"
#include "store/util/quick_hash.h"

void fc_terms_head(uint8_t out[FC_TERMS_HEAD], const struct fc_terms *terms)
{
    fc_put_be32(out, terms->generation);
    fc_put_be64(out + 4, terms->version);
    out[12] = (uint8_t)terms->status;
    fc_put_be32(out + 13, terms->from);
    fc_put_be32(out + 17, terms->until);
}

enum fc_err fc_terms_parse(struct fc_span row, struct fc_terms *out)
{
    if (row.len < FC_TERMS_HEAD)
        return FC_E_CORRUPT;
    out->generation = fc_get_be32(row.data);
    out->version = fc_get_be64(row.data + 4);
    out->status = (enum fc_status)row.data[12];
    out->from = fc_get_be32(row.data + 13);
    out->until = fc_get_be32(row.data + 17);
    out->items = fc_span(row.data + FC_TERMS_HEAD, row.len - FC_TERMS_HEAD);
    return FC_OK;
}

bool fc_analyser_add_once(struct fc_analyser *analyser, uint8_t tag, struct fc_span bytes)
{
    struct fc_buf *terms = &analyser->terms;
    if (bytes.len == 0 || terms->failed)
        return false;
    /* `analyser->table` maps the hash of each item to its offset in `terms`. Compare the tag,
     * length and bytes of the items that have the same hash. */
    uint32_t hash = (uint32_t)fc_quick_hash(tag, bytes), offset = (uint32_t)terms->len;
    struct fc_hash_probe probe = fc_hash_table_probe(&analyser->table, hash);
    while (fc_hash_probe_next(&probe)) {
        const uint8_t *existing = terms->data + probe.value;
        if (existing[0] == tag && existing[1] == bytes.len &&
            memcmp(existing + 2, bytes.data, bytes.len) == 0)
            return false;
    }

    terms->failed |= fc_hash_table_reserve(&analyser->table, 1) != FC_OK;
    fc_terms_add_item(terms, tag, bytes.data, bytes.len);
    if (!terms->failed)
        fc_hash_table_add(&analyser->table, hash, offset);
    return true;
}

void fc_terms_add_number(struct fc_buf *terms, enum fc_column column, uint32_t value)
{
    uint8_t bytes[5] = {(uint8_t)column};
    fc_put_be32(bytes + 1, value);
    fc_terms_add_item(terms, FC_TAG_NUMBER, bytes, sizeof bytes);
}

void fc_terms_number(struct fc_span bytes, uint32_t values[FC_COLUMNS])
{
    if (bytes.len == 5 && bytes.data[0] < FC_COLUMNS)
        values[bytes.data[0]] = fc_get_be32(bytes.data + 1);
}

void fc_terms_columns(const struct fc_terms *terms, uint32_t values[FC_COLUMNS])
{
    struct fc_span items = terms->items, bytes;
    uint8_t tag;
    memset(values, 0, FC_COLUMNS * sizeof *values);
    values[FC_COLUMN_FROM] = terms->from;
    values[FC_COLUMN_UNTIL] = terms->until;
    while (fc_terms_next(&items, &tag, &bytes))
        if (tag == FC_TAG_NUMBER)
            fc_terms_number(bytes, values);
}

bool fc_terms_next(struct fc_span *items, uint8_t *tag, struct fc_span *bytes)
{
    if (items->len < 2 || items->len - 2 < items->data[1])
        return false;
    *tag = items->data[0];
    *bytes = fc_span(items->data + 2, items->data[1]);
    *items = fc_span(items->data + 2 + bytes->len, items->len - 2 - bytes->len);
    return true;
}
