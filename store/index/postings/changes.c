#include "store/index/postings/changes.h"

#include <stdlib.h>

#include "store/index/postings/bulk.h"
#include "store/index/postings/doc_pages.h"
#include "store/index/postings/purge_rows.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* Documents of one generation: those in `gone` after the previous run, up to `end`. */
struct run {
    uint32_t generation;
    size_t end;
};

struct fc_changes {
    struct fc_index *index;
    struct fc_bulk *bulk;
    struct fc_buf row;
    uint32_t *gone; /* documents */
    size_t gone_count, gone_cap;
    struct run *runs;
    size_t run_count, run_cap;
};

enum fc_err fc_changes_create(struct fc_index *index, struct fc_changes **changes)
{
    struct fc_changes *made = calloc(1, sizeof *made);
    enum fc_err err = made ? fc_bulk_create(index, &made->bulk) : FC_E_NOMEM;
    if (err != FC_OK) {
        free(made);
        return err;
    }
    made->index = index;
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
    free(changes->runs);
    free(changes);
}

static enum fc_err gather(struct fc_changes *changes, const struct fc_entry *entry,
                          struct fc_team_entry given)
{
    fc_buf_clear(&changes->row);
    enum fc_err err = fc_entry_write(entry, &changes->row);
    given.key_hash = entry->key_hash;
    given.row = fc_buf_span(&changes->row);
    given.size = (size_t)entry->size;
    if (err == FC_OK)
        err = fc_bulk_put(changes->bulk, given);
    return err == FC_OK && fc_bulk_full(changes->bulk) ? fc_bulk_write(changes->bulk) : err;
}

enum fc_err fc_changes_add(struct fc_changes *changes, uint32_t generation,
                           const struct fc_entry *entry, const struct fc_observed_content *content)
{
    return gather(changes, entry,
                  (struct fc_team_entry){
                      .generation = generation, .frame = content->frame, .plain = content->plain});
}

enum fc_err fc_changes_remove(struct fc_changes *changes, uint32_t generation,
                              const struct fc_entry *old, uint32_t doc, bool merged)
{
    struct fc_team_entry given = {.doc = doc, .generation = generation, .goes = true};
    if (!fc_list_room(changes->gone, changes->gone_count, changes->gone_cap) ||
        !fc_list_room(changes->runs, changes->run_count, changes->run_cap))
        return FC_E_NOMEM;
    changes->gone[changes->gone_count++] = doc;
    if (changes->run_count == 0 || changes->runs[changes->run_count - 1].generation != generation)
        changes->run_count++;
    changes->runs[changes->run_count - 1] = (struct run){generation, changes->gone_count};
    if (!merged)
        return FC_OK;
    enum fc_err err = fc_entry_frame(changes->index->txn, generation, old, &given.frame);
    if (err != FC_OK)
        return err;
    if (fc_purge_row_fits(changes->index, old))
        return fc_purge_row_put(changes->index, generation, doc, old, given.frame, &changes->row);
    return gather(changes, old, given);
}

static enum fc_err write_gone(struct fc_index *index, uint32_t generation, uint32_t *gone,
                              size_t count)
{
    struct fc_doc_pages pages = {.open = false};
    enum fc_err err = FC_OK;
    qsort(gone, count, sizeof *gone, fc_compare_u32);
    for (size_t i = 0, end; i < count && err == FC_OK; i = end) {
        for (end = i + 1;
             end < count && gone[end] >> FC_DOCS_CHUNK_BITS == gone[i] >> FC_DOCS_CHUNK_BITS;)
            end++;
        err = fc_index_docs_hide(index, generation, gone + i, end - i);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_doc_pages_remove(&pages, index, gone[i]);
    return err == FC_OK ? fc_doc_pages_close(&pages, index) : err;
}

enum fc_err fc_changes_write(struct fc_changes *changes)
{
    enum fc_err err = fc_bulk_write(changes->bulk);
    for (size_t i = 0, from = 0; i < changes->run_count && err == FC_OK; i++) {
        const struct run *run = &changes->runs[i];
        err = write_gone(changes->index, run->generation, changes->gone + from, run->end - from);
        from = run->end;
    }
    return err;
}
