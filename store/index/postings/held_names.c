/* Buffers the index's NAME rows during a rebuild. A NAME row finds a document by its name; it
 * consists only of a key. Entries are indexed in order of key hash, so their names arrive in random
 * order, and writing each at once would dirty a different page of the store every time. The keys of
 * many documents are therefore collected and sorted, so that each page is dirtied once. */
#include "store/index/postings/internal.h"

#include <stdlib.h>
#include <string.h>

struct name_key {
    /* The key, padded with zeros: the kind of row, the name, a separator and the document
     * number. */
    uint8_t b[1 + FC_INDEX_NAME_BYTES + 1 + 4];
    uint8_t len;
};

void fc_held_names_finish(struct fc_held_names *names)
{
    fc_buf_finish(&names->keys);
}

enum fc_err fc_held_names_add(struct fc_held_names *names, uint32_t doc, struct fc_span terms)
{
    struct fc_span items = fc_span(terms.data + FC_TERMS_HEAD, terms.len - FC_TERMS_HEAD), bytes;
    uint8_t tag;
    while (fc_terms_next(&items, &tag, &bytes)) {
        if (tag != FC_TAG_NAME || bytes.len > FC_INDEX_NAME_BYTES)
            continue;
        struct fc_index_key key = fc_index_key_name(bytes, doc);
        struct name_key padded = {.len = (uint8_t)key.len};
        memcpy(padded.b, key.b, key.len);
        fc_buf_append(&names->keys, &padded, sizeof padded);
    }
    return fc_buf_check(&names->keys);
}

static int compare_keys(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct name_key));
}

void fc_held_names_sort(struct fc_held_names *names)
{
    size_t count = names->keys.len / sizeof(struct name_key);
    if (count > 1)
        qsort(names->keys.data, count, sizeof(struct name_key), compare_keys);
}

enum fc_err fc_held_names_write(struct fc_held_names *names, struct fc_index *index,
                                uint32_t rows_max, bool *more)
{
    const struct name_key *keys = (const struct name_key *)names->keys.data;
    size_t count = names->keys.len / sizeof *keys;
    enum fc_err err = FC_OK;
    for (; err == FC_OK && names->written < count && rows_max > 0; rows_max--) {
        const struct name_key *key = &keys[names->written++];
        err = fc_kv_put(index->txn, FC_TABLE_INDEX, fc_span(key->b, key->len), fc_span("", 0));
    }
    *more = names->written < count;
    if (!*more) {
        fc_buf_clear(&names->keys);
        names->written = 0;
    }
    return err;
}
