/* Purges deleted documents in short steps while the node is idle. A deleted document waits in a
 * PURGED row. To purge it is to remove its number from the row of every term that it had.
 *
 * A few hundred documents already contain most common words. Purging fewer at once would thus
 * hardly shorten a step, and would rewrite the same rows more often. The work is divided by term
 * instead: the terms of a batch of documents are gathered and sorted once, in `index->purging`, and
 * each step handles the next range of them.
 *
 * The progress is kept only in memory, so after an abort or a restart the batch starts again. That
 * is safe because the updates that must not be repeated are left to the last step, which also
 * deletes the PURGED rows. */

#include <stdlib.h>

#include "store/index/postings/merge_priv.h"
#include "store/index/postings/tails.h"

/* A step's cost is counted in bytes written. Gathering one term of a document costs this many. */
enum { BYTES_PER_ITEM = 8 };

static enum fc_err begin_batch(struct fc_index *index, uint32_t docs_max, uint64_t *cost_bytes)
{
    struct fc_merge *merge = calloc(1, sizeof *merge);
    if (!merge)
        return FC_E_NOMEM;
    index->purging = merge;
    merge->index = index;
    merge->rows_max = docs_max;
    enum fc_err err = fc_merge_gather(merge, FC_INDEX_PURGED);
    *cost_bytes += (uint64_t)merge->item_count * BYTES_PER_ITEM;
    if (err != FC_OK)
        return err;
    return fc_merge_sort(merge);
}

/* The last step of a batch. Writes the remaining rows, and rewrites the index of word prefixes
 * where that is due. Sets `*more` if other deleted documents still wait. */
static enum fc_err end_batch(struct fc_index *index, bool *more)
{
    enum fc_err err = fc_merge_write_rest(index->purging);
    if (err == FC_OK)
        err = fc_merge_settle_prefixes(index->purging);
    fc_purge_forget(index);
    if (err == FC_OK)
        err = fc_index_has_purged(index, more);
    if (err == FC_OK && !*more)
        index->purges = 0;
    return err;
}

/* Continues the batch, or starts one of at most `docs_max` documents. */
static enum fc_err purge_step(struct fc_index *index, uint32_t docs_max, bool *more)
{
    uint64_t cost_bytes = 0;
    *more = true;
    index->changed = true; /* so that an abort reopens the index, which forgets the batch */
    enum fc_err err = index->purging ? FC_OK : begin_batch(index, docs_max, &cost_bytes);
    if (err == FC_OK)
        err = fc_merge_write_terms(index->purging, index->purge_step_bytes, &cost_bytes);
    /* If the step's budget is not used up, all terms have been written. */
    if (err == FC_OK && cost_bytes < index->purge_step_bytes)
        return end_batch(index, more);
    if (err != FC_OK)
        fc_purge_forget(index);
    return err;
}

/* Does one step of idle work, and sets `*more` if work remains. It first merges newly added
 * documents into the index, and then purges deleted ones. When none is left, it merges old tail
 * rows, which hold small additions to a word's row (tails.h). An absent or stale index is left
 * alone, and one that is being rebuilt (`filling`) is not purged here. */
enum fc_err fc_index_tidy(struct fc_index *index, uint32_t rows_max, bool *more)
{
    *more = false;
    if (fc_index_idle(index))
        return FC_OK;
    enum fc_err err = fc_index_merge_pending(index);
    if (err != FC_OK || index->filling)
        return err;
    if (index->purges > 0)
        err = purge_step(index, rows_max, more);
    if (err == FC_OK && !*more)
        return fc_tails_merge_old(index, more);
    return err;
}
