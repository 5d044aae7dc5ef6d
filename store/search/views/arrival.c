/* For example, a view gains documents 0 and 1 while the public index has documents 0 to 9. It then
 * writes a mark with the key 2 and the value 10, and both documents sort between the public ones 9
 * and 10.
 *
 * An index's epoch changes when it is rebuilt, which renumbers its documents. A "part" of a search
 * reads one replica; its `view` is 0 for the public one. */
#include "store/search/views/arrival.h"

#include "store/search/read/joint_search.h"

/* A mark is an FC_INDEX_ARRIVED row of a view. Its key has the view's next document number, so it
 * covers the documents below that. Its value is the public index's epoch (8 bytes) and next
 * document number (4). */
enum { MARK_KEY_BYTES = 5, MARK_BYTES = 12 };

static bool is_mark(struct fc_span key)
{
    return key.len == MARK_KEY_BYTES && key.data[0] == FC_INDEX_ARRIVED;
}

/* Returns the number of public documents that arrived before a mark, or 0 if the public index has
 * been rebuilt since. */
static uint32_t public_before(struct fc_span mark, const struct fc_index *index)
{
    bool valid = mark.len == MARK_BYTES && fc_get_be64(mark.data) == index->epoch;
    return valid ? fc_get_be32(mark.data + 8) : 0;
}

/* Prepares a view's next mark. `index` is the view's index, and `public` the public replica's.
 * - `*needed` is set if the view has documents that no mark covers yet.
 * - `*before` gets the number of public documents that precede those documents. It is never less
 *   than in the previous mark, even if `public` is an older snapshot. */
static enum fc_err plan_next_mark(struct fc_index *index, const struct fc_index *public,
                                  bool *needed, uint32_t *before)
{
    /* The last mark is the row before the first key of the next kind of row. */
    struct fc_index_key end = fc_index_key_doc(FC_INDEX_ARRIVED + 1, 0);
    struct fc_kv_cursor *cursor;
    struct fc_span key, last;
    *needed = index->next_doc > 0;
    *before = public->next_doc;
    enum fc_err err = fc_kv_cursor_open(index->txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_kv_seek_before(cursor, fc_span(end.b, 1), &key, &last);
    if (err == FC_OK && is_mark(key)) {
        uint32_t earlier = public_before(last, public);
        *needed = fc_get_be32(key.data + 1) < index->next_doc;
        if (earlier > *before)
            *before = earlier;
    }
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_arrival_mark_view(struct fc_replica *view, const struct fc_replica *replica)
{
    struct fc_index *index = view->index;
    uint8_t row[MARK_BYTES];
    uint32_t before;
    bool needed;
    if (fc_index_idle(index) || !replica->index)
        return FC_OK;
    if (!index->txn)
        return FC_E_ARG;
    enum fc_err err = plan_next_mark(index, replica->index, &needed, &before);
    if (err != FC_OK || !needed)
        return err;

    struct fc_index_key key = fc_index_key_doc(FC_INDEX_ARRIVED, index->next_doc);
    fc_put_be64(row, replica->index->epoch);
    fc_put_be32(row + 8, before);
    return fc_index_row_put(index, &key, fc_span(row, sizeof row));
}

/* Computes a document's place in the order, from two 32-bit halves:
 * - A public document has its own number, and then UINT32_MAX.
 * - A view's document has the number of the next public document to arrive, and then its own number
 *   in the whole search. So it sorts just before that public document. */
static enum fc_err arrival_in(struct fc_search_run *part, uint32_t doc, uint64_t *arrival)
{
    if (part->view == 0) {
        *arrival = (uint64_t)doc << 32 | UINT32_MAX;
        return FC_OK;
    }
    /* The first mark with a key above `doc` is the one that covers it. */
    struct fc_index_key from = fc_index_key_doc(FC_INDEX_ARRIVED, doc + 1);
    struct fc_span key, mark;
    enum fc_err err = fc_kv_seek(part->cursor, fc_index_span(&from), &key, &mark);
    uint64_t before = FC_PART_PUBLIC_DOCS; /* without a mark, it follows all public documents */
    if (err == FC_OK && is_mark(key))
        before = public_before(mark, fc_run_public(part)->index);
    *arrival = before << 32 | fc_part_joint_doc(part, doc);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_run_arrival(struct fc_search_run *run, uint32_t doc, uint64_t *arrival)
{
    struct fc_search_run *part = fc_run_locate(run, &doc);
    return arrival_in(part, doc, arrival);
}

enum fc_err fc_arrival_first_doc(struct fc_search_run *part, uint64_t arrival, uint32_t *doc)
{
    uint32_t low = 0, high = part->index->next_doc;
    enum fc_err err = FC_OK;
    while (low < high && err == FC_OK) {
        uint32_t middle = low + (high - low) / 2;
        uint64_t middle_arrival;
        err = arrival_in(part, middle, &middle_arrival);
        if (middle_arrival < arrival)
            low = middle + 1;
        else
            high = middle;
    }
    *doc = low;
    return err;
}
