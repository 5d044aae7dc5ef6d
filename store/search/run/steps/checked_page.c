#include "store/search/run/steps/checked_page.h"

#include <stdlib.h>

#include "store/search/run/phrases.h"
#include "store/search/run/steps/tiers.h"

/* Each batch of candidates costs a sort, so batches grow quickly. */
enum { BATCH_GROWTH = 4, LARGE_BATCH = 4096 };

enum fc_err fc_page_start_after(struct fc_search_run *run, struct fc_ranked last,
                                struct fc_page_start *start)
{
    const enum fc_query_sort sort = run->query->sort;
    *start = (struct fc_page_start){.given = true,
                                    .tier = (uint8_t)fc_run_tier_of(run, last.doc),
                                    .score = last.score,
                                    .doc = last.doc,
                                    .tie = last.tie};
    if (sort != FC_QUERY_NAME_UP && sort != FC_QUERY_NAME_DOWN)
        return FC_OK;
    return fc_run_name_cursor(run, last.doc, &start->name);
}

/* Moves the candidates that pass to the page. Sets `has_more` if it stops before their end. */
static enum fc_err take_candidates(struct fc_search_run *run, const struct fc_ranked *candidates,
                                   uint32_t count, bool is_first_batch,
                                   struct fc_checked_page *page)
{
    for (uint32_t i = 0; i < count; i++) {
        const bool must_advance = is_first_batch && i == 0;
        bool passes = true;
        if (!must_advance && !fc_phrases_may_read(run) &&
            fc_phrases_is_unchecked(run, candidates[i].doc)) {
            page->has_more = true;
            return FC_OK;
        }
        const enum fc_err err = fc_phrases_check(run, candidates[i].doc, &passes);
        page->has_more = passes && page->count + 1 == page->wanted;
        if (err != FC_OK || page->has_more)
            return err;
        page->last = candidates[i];
        if (passes)
            page->list[page->count++] = candidates[i];
    }
    return FC_OK;
}

static enum fc_err check_in_order(struct fc_search_run *run, fc_page_finder *find,
                                  struct fc_page_start start, struct fc_checked_page *page)
{
    const uint32_t largest = page->wanted > LARGE_BATCH ? page->wanted : LARGE_BATCH;
    struct fc_ranked *candidates = malloc(2 * (size_t)largest * sizeof *candidates);
    enum fc_err err = candidates ? FC_OK : FC_E_NOMEM;
    uint32_t batch = page->wanted, count = 0;
    for (bool is_first = true; err == FC_OK; is_first = false) {
        batch = batch < largest / BATCH_GROWTH ? batch * BATCH_GROWTH : largest;
        err = fc_run_tiered_page(run, find, &start, batch, candidates, &count);
        if (err == FC_OK)
            err = take_candidates(run, candidates, count, is_first, page);
        if (err != FC_OK || page->has_more || count < batch)
            break;
        err = fc_page_start_after(run, page->last, &start);
    }
    free(candidates);
    return err;
}

enum fc_err fc_checked_page_find(struct fc_search_run *run, fc_page_finder *find,
                                 struct fc_page_start start, struct fc_checked_page *page)
{
    page->count = 0;
    page->has_more = false;
    if (fc_phrases_any_unchecked(run, run->found))
        return check_in_order(run, find, start, page);
    const enum fc_err err =
        fc_run_tiered_page(run, find, &start, page->wanted, page->list, &page->count);
    page->has_more = err == FC_OK && page->count == page->wanted;
    if (page->has_more)
        page->last = page->list[--page->count - 1];
    return err;
}
