#include "store/index/postings/verdict_rows.h"

#include <string.h>

#include "store/core/record/part.h"

/* Every key starts with two bytes for the kind of row. A set's prefix adds one byte for the
 * verdict. A violation's prefix adds four for the generation, and the id. The chunk number follows
 * either prefix. */
enum { CHUNK_BYTES = 2, SET_BYTES = 3, VIOLATION_BYTES = 6 + FC_VIOLATION_ID_BYTES };

struct fc_index_key fc_verdict_key_stamp(void)
{
    return (struct fc_index_key){2, {FC_INDEX_VERDICTS, FC_VERDICT_ROW_STAMP}};
}

struct fc_index_key fc_verdict_key_set(unsigned verdict)
{
    return (struct fc_index_key){SET_BYTES,
                                 {FC_INDEX_VERDICTS, FC_VERDICT_ROW_SET, (uint8_t)verdict}};
}

struct fc_index_key fc_verdict_key_violation(uint32_t generation, const uint8_t *id)
{
    struct fc_index_key key = {6, {FC_INDEX_VERDICTS, FC_VERDICT_ROW_VIOLATION}};
    fc_put_be32(key.b + 2, generation);
    if (id) {
        memcpy(key.b + key.len, id, FC_VIOLATION_ID_BYTES);
        key.len = VIOLATION_BYTES;
    }
    return key;
}

struct fc_index_key fc_verdict_key_chunk(struct fc_index_key prefix, uint32_t chunk)
{
    prefix.b[prefix.len++] = (uint8_t)(chunk >> 8);
    prefix.b[prefix.len++] = (uint8_t)chunk;
    return prefix;
}

enum fc_err fc_verdict_rows_forget(struct fc_index *index, uint32_t generation,
                                   struct fc_span part_key)
{
    struct fc_hash main_key_hash = fc_key_hash(fc_part_whole(part_key));
    uint32_t doc = 0;
    index->part_changes++;
    enum fc_err err = fc_index_doc_find(index->txn, generation, &main_key_hash, &doc);
    /* Its verdict is not known here, so remove the document from every set. */
    for (unsigned set = 1; set <= FC_VERDICT_SETS && err == FC_OK; set++) {
        struct fc_index_key key =
            fc_verdict_key_chunk(fc_verdict_key_set(set), doc >> FC_DOCS_CHUNK_BITS);
        err = fc_index_docs_patch(index, &key, &doc, 1, false); /* remove */
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Removes documents of one chunk from the generation's violation rows. It first lists the kinds of
 * violation that have a row for the chunk, and then updates each. */
static enum fc_err purge_violations(struct fc_index *index, uint32_t generation,
                                    const uint32_t *docs, size_t count)
{
    const struct fc_index_key prefix = fc_verdict_key_violation(generation, nullptr);
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, fc_index_span(&prefix));
    struct fc_buf ids = {};
    while (fc_kv_scan_next(&scan) && scan.key.len == VIOLATION_BYTES + CHUNK_BYTES) {
        const uint8_t *chunk = scan.key.data + VIOLATION_BYTES;
        if (((uint32_t)chunk[0] << 8 | chunk[1]) == docs[0] >> FC_DOCS_CHUNK_BITS)
            fc_buf_append(&ids, scan.key.data + prefix.len, FC_VIOLATION_ID_BYTES);
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    if (err == FC_OK)
        err = fc_buf_check(&ids);

    for (size_t at = 0; at < ids.len && err == FC_OK; at += FC_VIOLATION_ID_BYTES) {
        const struct fc_index_key key = fc_verdict_key_chunk(
            fc_verdict_key_violation(generation, ids.data + at), docs[0] >> FC_DOCS_CHUNK_BITS);
        err = fc_index_docs_patch(index, &key, docs, count, false); /* remove */
    }
    fc_buf_finish(&ids);
    return err;
}

enum fc_err fc_verdict_rows_purge(struct fc_index *index, uint32_t generation, const uint32_t *docs,
                                  size_t count)
{
    enum fc_err err = purge_violations(index, generation, docs, count);
    for (unsigned verdict = 1; verdict <= FC_VERDICT_SETS && err == FC_OK; verdict++) {
        const struct fc_index_key key =
            fc_verdict_key_chunk(fc_verdict_key_set(verdict), docs[0] >> FC_DOCS_CHUNK_BITS);
        err = fc_index_docs_patch(index, &key, docs, count, false); /* remove */
    }
    return err;
}

enum fc_err fc_verdict_rows_delete(struct fc_index *index, struct fc_span prefix, uint32_t *left)
{
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, prefix);
    while (*left > 0 && fc_kv_scan_next(&scan)) {
        fc_kv_scan_del(&scan);
        (*left)--;
    }
    return fc_kv_scan_end(&scan);
}

/* `with_verdict` collects the documents of the sets so far, to detect one that is in two sets. */
static enum fc_err check_row(struct fc_span key, struct fc_span value, struct fc_docs *with_verdict)
{
    if (key.len == 2 && key.data[1] == FC_VERDICT_ROW_STAMP)
        return value.len == sizeof(struct fc_hash) ? FC_OK : FC_E_CORRUPT;
    bool is_set = key.len == SET_BYTES + CHUNK_BYTES && key.data[1] == FC_VERDICT_ROW_SET;
    bool is_violation =
        key.len == VIOLATION_BYTES + CHUNK_BYTES && key.data[1] == FC_VERDICT_ROW_VIOLATION;
    if (!is_set && !is_violation)
        return FC_E_CORRUPT;

    uint32_t chunk = (uint32_t)key.data[key.len - 2] << 8 | key.data[key.len - 1];
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err = docs ? fc_docs_unpack(docs, chunk, value) : FC_E_NOMEM;
    if (err == FC_OK && is_set) {
        err = fc_docs_count_and(with_verdict, docs) == 0 ? FC_OK : FC_E_CORRUPT;
        fc_docs_or(with_verdict, docs);
    }
    fc_docs_destroy(docs);
    return err;
}

enum fc_err fc_verdict_rows_check(struct fc_txn *txn)
{
    static constexpr uint8_t kind = FC_INDEX_VERDICTS;
    struct fc_docs *with_verdict = fc_docs_create();
    if (!with_verdict)
        return FC_E_NOMEM;
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_INDEX, fc_span(&kind, 1));
    while (fc_kv_scan_next(&scan))
        scan.err = check_row(scan.key, scan.value, with_verdict);
    fc_docs_destroy(with_verdict);
    return fc_kv_scan_end(&scan);
}
