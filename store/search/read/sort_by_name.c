#include "store/search/read/sort_by_name.h"

#include <stdlib.h>
#include <string.h>

#include "store/search/read/joint_search.h"
#include "store/search/read/names.h"
#include "store/util/text.h"

enum fc_err fc_run_name_cursor(struct fc_search_run *run, uint32_t doc,
                               struct fc_name_cursor *cursor)
{
    struct fc_span name;
    uint32_t part_doc = doc;
    run = fc_run_locate(run, &part_doc);
    enum fc_err err = fc_run_written_name(run, part_doc, &name);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    *cursor = (struct fc_name_cursor){.given = true, .doc = doc};
    cursor->len = fc_utf8_fit(name, sizeof cursor->name);
    if (cursor->len > 0)
        memcpy(cursor->name, name.data, cursor->len);
    return FC_OK;
}

enum fc_err fc_run_cursor_name(struct fc_search_run *run, uint32_t doc,
                               const struct fc_name_cursor *cursor, struct fc_span *name)
{
    *name = cursor->whole;
    if (cursor->has_full_name)
        return FC_OK;
    enum fc_err err = fc_run_written_name(run, doc, name);
    if (err == FC_E_MISSING)
        *name = fc_span(cursor->name, cursor->len);
    return err == FC_E_MISSING ? FC_OK : err;
}

bool fc_run_sorts_folded(const struct fc_search_run *run)
{
    return fc_docs_count(run->joint->found) > fc_run_public(run)->memory->names_collated_max;
}

struct named_doc {
    struct fc_span name;
    uint32_t doc;
};

/* The first matches after the cursor among those seen so far, as a heap with the last on top. */
struct selection {
    const struct fc_collation *collation;
    bool ascending;
    const struct named_doc *start; /* the cursor; NULL for the first page */
    struct named_doc *heap;
    uint32_t count, wanted;
};

static bool is_before(const struct selection *selection, const struct named_doc *a,
                      const struct named_doc *b)
{
    int order = fc_collation_compare(selection->collation, a->name, b->name);
    /* A cursor may stand before document 0, at UINT32_MAX (store/search/views/joint_page.c). */
    if (order == 0)
        order = (a->doc + 1 > b->doc + 1) - (a->doc + 1 < b->doc + 1);
    return selection->ascending ? order < 0 : order > 0;
}

static void push(struct selection *selection, struct named_doc named)
{
    uint32_t at = selection->count++;
    for (; at > 0 && is_before(selection, &selection->heap[(at - 1) / 2], &named);
         at = (at - 1) / 2)
        selection->heap[at] = selection->heap[(at - 1) / 2];
    selection->heap[at] = named;
}

static void replace_top(struct selection *selection, struct named_doc named)
{
    struct named_doc *heap = selection->heap;
    uint32_t at = 0;
    for (uint32_t child; (child = (2 * at) + 1) < selection->count; at = child) {
        if (child + 1 < selection->count && is_before(selection, &heap[child], &heap[child + 1]))
            child++;
        if (!is_before(selection, &named, &heap[child]))
            break;
        heap[at] = heap[child];
    }
    heap[at] = named;
}

static void consider(struct selection *selection, const struct named_doc *named)
{
    const bool is_full = selection->count == selection->wanted;
    if (is_full && !is_before(selection, named, &selection->heap[0]))
        return;
    if (selection->start && !is_before(selection, selection->start, named))
        return;
    (is_full ? replace_top : push)(selection, *named);
}

/* Takes blocks of matches in a scattered order. Otherwise, among names that were published in
 * order, each could displace one before it. */
static enum fc_err select_matches(struct fc_search_run *run, struct selection *selection)
{
    enum { BLOCK = 256 };
    const size_t total = (size_t)fc_docs_count(run->found);
    uint32_t *docs = malloc((total + 1) * sizeof *docs);
    if (!docs)
        return FC_E_NOMEM;
    (void)fc_docs_up(run->found, 0, docs, total);
    size_t slots = 1;
    while (slots * BLOCK < total)
        slots *= 2;
    const size_t stride = (slots * 618 / 1000) | 1; /* odd, so that it reaches every slot */

    struct fc_name_reader reader = {.part = run, .is_dense = 4 * total > fc_docs_count(run->seen)};
    enum fc_err err = FC_OK;
    for (size_t turn = 0; turn < slots; turn++) {
        const size_t first = turn * stride % slots * BLOCK;
        for (size_t i = first; i < first + BLOCK && i < total && err == FC_OK; i++) {
            struct named_doc named = {.doc = docs[i]};
            err = fc_name_reader_get(&reader, named.doc, &named.name);
            if (err == FC_OK)
                consider(selection, &named);
        }
    }
    fc_name_reader_finish(&reader);
    free(docs);
    return err;
}

enum fc_err fc_run_by_name(struct fc_search_run *run, const struct fc_name_cursor *cursor,
                           uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    if (fc_run_sorts_folded(run))
        return fc_run_by_folded_name(run, cursor, wanted, list, count);

    struct fc_collation *collation = nullptr;
    struct named_doc start = {.doc = cursor->doc};
    struct selection selection = {.ascending = run->query->sort == FC_QUERY_NAME_UP,
                                  .start = cursor->given ? &start : nullptr,
                                  .heap = malloc(wanted * sizeof *selection.heap),
                                  .wanted = wanted};
    enum fc_err err =
        selection.heap ? fc_collation_create(run->query->language, &collation) : FC_E_NOMEM;
    selection.collation = collation;
    if (err == FC_OK && fc_docs_count(run->found) > FC_NAMES_READ_MAX)
        err = fc_collation_prepare(collation);
    if (err == FC_OK && cursor->given)
        err = fc_run_cursor_name(run, cursor->doc, cursor, &start.name);
    if (err == FC_OK)
        err = select_matches(run, &selection);

    *count = err == FC_OK ? selection.count : 0;
    while (err == FC_OK && selection.count > 0) {
        list[--selection.count] = (struct fc_ranked){0, selection.heap[0].doc};
        replace_top(&selection, selection.heap[selection.count]);
    }
    free(selection.heap);
    fc_collation_destroy(collation);
    return err;
}
