/* A deleted document waits in a PURGED row until it is purged, that is, removed from the index rows
 * of all its terms. Normally the PURGED row lists those terms, which means analysing the entry when
 * it is deleted. This file implements a second form of the row, which holds the entry and its
 * content instead. The analysis is then put off until the purge, so a node that is catching up need
 * not wait for it. */
#include "store/index/postings/internal.h"

#include <string.h>

/* A row of this form starts with four zero bytes. A row of terms starts with a generation, which is
 * never 0. After the zeros come the generation, the key hash, the length of the frame (the
 * compressed content), the frame, and the encoded entry. */
enum { GENERATION_AT = 4, KEY_HASH_AT = 8, FRAME_LEN_AT = 40, HEAD_BYTES = 44 };
enum { FEW_ROWS = 1024, SMALL_CONTENT_BYTES = 8 * 1024 };

bool fc_purge_row_fits(const struct fc_index *index, const struct fc_entry *old)
{
    return index->purges < FEW_ROWS && old->size <= SMALL_CONTENT_BYTES;
}

enum fc_err fc_purge_row_put(struct fc_index *index, uint32_t generation, uint32_t doc,
                             const struct fc_entry *old, struct fc_span frame,
                             struct fc_buf *scratch)
{
    uint8_t head[HEAD_BYTES] = {};
    fc_put_be32(head + GENERATION_AT, generation);
    memcpy(head + KEY_HASH_AT, old->key_hash.b, sizeof old->key_hash.b);
    fc_put_be32(head + FRAME_LEN_AT, (uint32_t)frame.len);

    fc_buf_clear(scratch);
    fc_buf_append(scratch, head, sizeof head);
    fc_buf_append(scratch, frame.data, frame.len);
    enum fc_err err = fc_entry_write(old, scratch);
    if (err == FC_OK)
        err = fc_buf_check(scratch);
    if (err != FC_OK)
        return err;
    return fc_index_purge_later(index, doc, fc_buf_span(scratch));
}

enum fc_err fc_purge_row_terms(struct fc_index *index, struct fc_span *row)
{
    /* A row that already holds terms is left as it is. */
    if (row->len < HEAD_BYTES || fc_get_be32(row->data) != 0)
        return FC_OK;

    struct fc_hash key_hash;
    struct fc_entry old;
    struct fc_span frame = fc_span(row->data + HEAD_BYTES, fc_get_be32(row->data + FRAME_LEN_AT));
    memcpy(key_hash.b, row->data + KEY_HASH_AT, sizeof key_hash.b);
    if (frame.len > row->len - HEAD_BYTES)
        return FC_E_CORRUPT;
    const struct fc_span entry_row =
        fc_span(frame.data + frame.len, row->len - HEAD_BYTES - frame.len);
    if (fc_entry_parse(&key_hash, entry_row, &old) != FC_OK)
        return FC_E_CORRUPT;

    enum fc_err err = fc_analyse_frame(index->analyser, fc_get_be32(row->data + GENERATION_AT),
                                       &old, frame, (struct fc_span){});
    *row = fc_buf_span(&index->analyser->terms);
    return err;
}
