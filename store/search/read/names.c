#include "store/search/read/names.h"

#include "store/search/read/joint_search.h"

enum fc_err fc_run_written_name(struct fc_search_run *run, uint32_t doc, struct fc_span *name)
{
    struct fc_index_doc row;
    enum fc_err err = fc_run_doc(run, doc, &row);
    if (err != FC_OK)
        return err;
    /* The document's record has the folded, shortened name. If that loses detail, `written` is set
     * and another row has the name as written. */
    *name = row.name;
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_WRITTEN_NAME, doc);
    if (row.written)
        err = fc_index_row_get(run->txn, &key, name);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* Finds the row with a document's written name. A step to the next row costs far less than a
 * search. */
static enum fc_err find_written(struct fc_name_reader *reader, uint32_t doc, struct fc_span *name)
{
    enum { STEPS_MAX = 6, KEY_BYTES = 1 + sizeof doc };
    struct fc_span found = {};
    enum fc_err err = FC_OK;
    bool steps = reader->written && doc - reader->written_doc - 1 < STEPS_MAX;
    if (!reader->written)
        err = fc_kv_cursor_open(reader->part->txn, FC_TABLE_INDEX, &reader->written);
    if (err == FC_OK && !steps) {
        const struct fc_index_key key = fc_index_key_doc(FC_INDEX_WRITTEN_NAME, doc);
        err = fc_kv_seek(reader->written, fc_index_span(&key), &found, name);
    }
    do {
        if (steps)
            err = fc_kv_next(reader->written, &found, name);
        if (err != FC_OK || found.len != KEY_BYTES || found.data[0] != FC_INDEX_WRITTEN_NAME)
            return err == FC_OK ? FC_E_MISSING : err;
        reader->written_doc = fc_get_be32(found.data + 1);
        steps = true;
    } while (reader->written_doc < doc);
    return reader->written_doc == doc ? FC_OK : FC_E_MISSING;
}

static enum fc_err read_row(struct fc_name_reader *reader, uint32_t doc)
{
    enum { CACHE_LINE_BYTES = 64 };
    const enum fc_err err = fc_run_row(reader->part, doc, &reader->row);
    const struct fc_span row = err == FC_OK && reader->is_dense ? reader->row : (struct fc_span){};
    for (size_t at = 0; at < row.len; at += CACHE_LINE_BYTES)
        __builtin_prefetch(row.data + at);
    reader->row_number = doc / FC_DOC_PAGE;
    return err;
}

enum fc_err fc_name_reader_get(struct fc_name_reader *reader, uint32_t doc, struct fc_span *name)
{
    enum fc_err err = FC_OK;
    bool is_written = false;
    if (reader->row.len == 0 || reader->row_number != doc / FC_DOC_PAGE)
        err = read_row(reader, doc);
    if (err == FC_OK)
        err = fc_index_doc_name(reader->row, doc, name, &is_written);
    if (err == FC_OK && is_written)
        err = find_written(reader, doc, name);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

void fc_name_reader_finish(struct fc_name_reader *reader)
{
    if (reader->written)
        fc_kv_cursor_close(reader->written);
}

/* -- lookup ------------------------------------------------------------------------------------ */

struct name_lookup {
    struct fc_span name;
    uint32_t max;
};

/* Looks a name up in one replica. The key of an FC_INDEX_NAME row ends in the document's number,
 * which takes four bytes, so the rest is the prefix to scan. Documents that are not merged yet have
 * no such row. */
static enum fc_err find_by_name(struct fc_search_run *run, const void *ctx, struct fc_docs *docs)
{
    struct fc_span name = ((const struct name_lookup *)ctx)->name;
    uint32_t max = ((const struct name_lookup *)ctx)->max;
    struct fc_index_key from = fc_index_key_name(name, 0);
    struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_span(from.b, from.len - 4));
    for (uint32_t i = 0; i < max && fc_kv_scan_next(&scan) && scan.key.len == from.len; i++)
        fc_docs_add(docs, fc_get_be32(scan.key.data + scan.key.len - 4));
    fc_run_pending(run, FC_TAG_NAME, name, false, docs); /* false: not a prefix */
    return fc_kv_scan_end(&scan);
}

/* Adds the documents with this indexed name, from each replica that the search covers. */
enum fc_err fc_run_begin_so(struct fc_search_run *run, struct fc_span name, uint32_t max,
                            struct fc_docs *docs)
{
    return fc_run_gather(run, find_by_name, &(struct name_lookup){name, max}, docs);
}
