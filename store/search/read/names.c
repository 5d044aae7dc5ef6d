#include "store/search/read/names.h"

#include <stdlib.h>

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

/* -- sorting ----------------------------------------------------------------------------------- */

/* A document and its collation key, which is `len` bytes at offset `at` of a shared buffer. */
struct keyed_doc {
    uint64_t prefix; /* the key's first bytes, for fast comparison */
    uint32_t doc, len;
    size_t at;
};

static int compare_keyed_docs(const void *a, const void *b, void *keys)
{
    const struct keyed_doc *left = a, *right = b;
    const uint8_t *bytes = keys;
    if (left->prefix != right->prefix)
        return left->prefix < right->prefix ? -1 : 1;
    int order =
        fc_span_cmp(fc_span(bytes + left->at, left->len), fc_span(bytes + right->at, right->len));
    return order ? order : (left->doc > right->doc) - (left->doc < right->doc);
}

static enum fc_err append_collation_key(struct fc_search_run *run,
                                        const struct fc_collation *collation, uint32_t doc,
                                        struct fc_buf *keys, struct keyed_doc *keyed)
{
    struct fc_span name;
    *keyed = (struct keyed_doc){.doc = doc, .at = keys->len};
    enum fc_err err = fc_run_written_name(run, doc, &name);
    if (err == FC_OK)
        err = fc_collation_append_sort_key(collation, name, keys);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    keyed->len = (uint32_t)(keys->len - keyed->at);
    for (uint32_t i = 0; i < 8; i++)
        keyed->prefix = keyed->prefix << 8 | (i < keyed->len ? keys->data[keyed->at + i] : 0);
    return FC_OK;
}

enum fc_err fc_run_sort_names(struct fc_search_run *run, const struct fc_collation *collation,
                              const struct fc_docs *set, uint32_t **docs, size_t *count)
{
    size_t total = (size_t)fc_docs_count(set);
    uint32_t *list = malloc((total + 1) * sizeof *list);
    struct keyed_doc *keyed = malloc((total + 1) * sizeof *keyed);
    struct fc_buf keys = {0};
    enum fc_err err = list && keyed ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK)
        total = fc_docs_up(set, 0, list, total);
    for (size_t i = 0; i < total && err == FC_OK; i++)
        err = append_collation_key(run, collation, list[i], &keys, &keyed[i]);
    if (err == FC_OK && total > 0)
        qsort_r(keyed, total, sizeof *keyed, compare_keyed_docs, keys.data);
    for (size_t i = 0; i < total && err == FC_OK; i++)
        list[i] = keyed[i].doc;

    fc_buf_finish(&keys);
    free(keyed);
    if (err != FC_OK)
        free(list);
    *docs = err == FC_OK ? list : NULL;
    *count = err == FC_OK ? total : 0;
    return err;
}

enum fc_err fc_run_rank_by_name(struct fc_search_run *run, const struct fc_collation *collation,
                                const uint32_t *docs, size_t count, struct fc_span name,
                                uint32_t doc, size_t *before)
{
    size_t low = 0, high = count;
    struct fc_buf keys = {0};
    enum fc_err err = fc_collation_append_sort_key(collation, name, &keys);
    size_t len = keys.len;
    while (low < high && err == FC_OK) {
        size_t middle = low + (high - low) / 2;
        struct keyed_doc other;
        /* The buffer holds the key being sought, followed by that of the current probe. */
        keys.len = len;
        err = append_collation_key(run, collation, docs[middle], &keys, &other);
        if (err != FC_OK)
            break;
        int order = fc_span_cmp(fc_span(keys.data + len, other.len), fc_span(keys.data, len));
        if (order < 0 || (order == 0 && other.doc < doc))
            low = middle + 1;
        else
            high = middle;
    }
    fc_buf_finish(&keys);
    *before = low;
    return err;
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
