#include "store/index/postings/changes.h"

#include <stdlib.h>

#include "store/base/list.h"
#include "store/base/sorted.h"
#include "store/index/postings/bulk.h"
#include "store/index/postings/doc_pages.h"

struct fc_changes {
    struct fc_index *index;
    uint32_t generation;
    struct fc_bulk *bulk;
    struct fc_buf row;
    uint32_t *gone; /* documents */
    size_t gone_count, gone_cap;
};

enum fc_err fc_changes_create(struct fc_index *index, uint32_t generation,
                              struct fc_changes **changes)
{
    struct fc_changes *made = calloc(1, sizeof *made);
    enum fc_err err = made ? fc_bulk_create(index, &made->bulk) : FC_E_NOMEM;
    if (err != FC_OK) {
        free(made);
        return err;
    }
    made->index = index;
    made->generation = generation;
    *changes = made;
    return FC_OK;
}

void fc_changes_destroy(struct fc_changes *changes)
{
    if (!changes)
        return;
    fc_bulk_destroy(changes->bulk);
    fc_buf_finish(&changes->row);
    free(changes->gone);
    free(changes);
}

static enum fc_err gather(struct fc_changes *changes, const struct fc_entry *entry,
                          struct fc_team_entry given)
{
    fc_buf_clear(&changes->row);
    enum fc_err err = fc_entry_write(entry, &changes->row);
    given.generation = changes->generation;
    given.key_hash = entry->key_hash;
    given.row = fc_buf_span(&changes->row);
    given.size = (size_t)entry->size;
    if (err == FC_OK)
        err = fc_bulk_put(changes->bulk, given);
    return err == FC_OK && fc_bulk_full(changes->bulk) ? fc_bulk_write(changes->bulk) : err;
}

enum fc_err fc_changes_add(struct fc_changes *changes, const struct fc_entry *entry,
                           const struct fc_index_content *content)
{
    return gather(changes, entry,
                  (struct fc_team_entry){.frame = content->frame, .plain = content->plain});
}

enum fc_err fc_changes_remove(struct fc_changes *changes, const struct fc_entry *old, uint32_t doc,
                              bool merged)
{
    struct fc_team_entry given = {.doc = doc, .goes = true};
    if (!fc_list_room(changes->gone, changes->gone_count, changes->gone_cap))
        return FC_E_NOMEM;
    changes->gone[changes->gone_count++] = doc;
    if (!merged)
        return FC_OK;
    enum fc_err err = fc_entry_frame(changes->index->txn, changes->generation, old, &given.frame);
    return err == FC_OK ? gather(changes, old, given) : err;
}

static enum fc_err write_gone(struct fc_changes *changes)
{
    const uint32_t *gone = changes->gone;
    size_t count = changes->gone_count;
    struct fc_doc_pages pages = {.open = false};
    enum fc_err err = FC_OK;
    qsort(changes->gone, count, sizeof *gone, fc_compare_u32);
    for (size_t i = 0, end; i < count && err == FC_OK; i = end) {
        for (end = i + 1;
             end < count && gone[end] >> FC_DOCS_CHUNK_BITS == gone[i] >> FC_DOCS_CHUNK_BITS;)
            end++;
        err = fc_index_docs_hide(changes->index, changes->generation, gone + i, end - i);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_doc_pages_remove(&pages, changes->index, gone[i]);
    return err == FC_OK ? fc_doc_pages_close(&pages, changes->index) : err;
}

enum fc_err fc_changes_write(struct fc_changes *changes)
{
    enum fc_err err = fc_bulk_write(changes->bulk);
    return err == FC_OK && changes->gone_count > 0 ? write_gone(changes) : err;
}
