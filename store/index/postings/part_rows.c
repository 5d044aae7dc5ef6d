#include "store/index/postings/part_rows.h"

#include <string.h>

/* The prefix is the byte FC_INDEX_PARTS and the 4-byte generation. */
enum { PREFIX_BYTES = 5, KEY_BYTES = PREFIX_BYTES + sizeof(struct fc_part_row) };

struct fc_part_row fc_part_row_of(const struct fc_entry *part)
{
    return (struct fc_part_row){fc_key_hash(fc_part_whole(part->key)), part->key_hash};
}

static struct fc_index_key key_of(uint32_t generation, struct fc_part_row row)
{
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_PARTS, generation);
    memcpy(key.b + PREFIX_BYTES, &row, sizeof row);
    key.len = KEY_BYTES;
    return key;
}

enum fc_err fc_part_row_parse(struct fc_span key, uint32_t *generation, struct fc_part_row *out)
{
    if (key.len != KEY_BYTES)
        return FC_E_CORRUPT;
    *generation = fc_get_be32(key.data + 1);
    memcpy(out, key.data + PREFIX_BYTES, sizeof *out);
    return FC_OK;
}

enum fc_err fc_part_row_put(struct fc_index *index, uint32_t generation,
                            const struct fc_entry *part)
{
    const struct fc_index_key key = key_of(generation, fc_part_row_of(part));
    return fc_index_row_put(index, &key, fc_span("", 0));
}

enum fc_err fc_part_row_delete(struct fc_index *index, uint32_t generation,
                               const struct fc_entry *part)
{
    const struct fc_index_key key = key_of(generation, fc_part_row_of(part));
    return fc_index_row_del(index, &key);
}

enum fc_err fc_part_rows_purge(struct fc_index *index, uint32_t generation, uint32_t *left)
{
    const struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_PARTS, generation);
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, fc_index_span(&prefix));
    for (; *left > 0 && fc_kv_scan_next(&scan); (*left)--)
        fc_kv_scan_del(&scan);
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_part_rows_read(struct fc_txn *txn, uint32_t generation,
                              const struct fc_part_row *after, size_t max, struct fc_buf *rows)
{
    const struct fc_index_key from = key_of(generation, after ? *after : (struct fc_part_row){});
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_INDEX, fc_index_span(&from), PREFIX_BYTES);
    while (max > 0 && fc_kv_scan_next(&scan)) {
        if (after && fc_span_eq(scan.key, fc_index_span(&from)))
            continue;
        max--;
        struct fc_part_row row;
        scan.err = fc_part_row_parse(scan.key, &generation, &row);
        if (scan.err == FC_OK)
            fc_buf_append(rows, &row, sizeof row);
    }
    const enum fc_err err = fc_kv_scan_end(&scan);
    if (err != FC_OK)
        return err;
    return fc_buf_check(rows);
}
