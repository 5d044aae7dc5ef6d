/* Collapsing duplicates: a dataset that several entries hold is shown once, at the position of the
 * first of them, and as the preferred entry. */
#include <string.h>

#include "store/search/read/duplicates.h"
#include "store/search/run/priv.h"
#include "store/search/views/arrival.h"
#include "store/search/views/joint_page.h"

struct joining {
    struct fc_run *run;
    const struct fc_ranked *page;
    uint32_t whole, count; /* before collapsing: full matches; full and partial matches together */
};

/* Whether it is in the result on any page; for partial matches, on this page. */
static bool is_answer(const struct joining *joining, bool partial, uint32_t doc)
{
    if (!partial)
        return fc_docs_has(joining->run->found, doc);
    for (uint32_t i = joining->whole; i < joining->count; i++)
        if (joining->page[i].doc == doc)
            return true;
    return false;
}

/* Equal names have nearly equal scores; on a tie the newest is first. */
static bool stands_before(struct fc_run *run, uint32_t a, uint32_t b)
{
    uint64_t first = 0, second = 0;
    enum fc_err err = fc_run_arrival(run, a, &first);
    err = err == FC_OK ? fc_run_arrival(run, b, &second) : err;
    run->err = run->err == FC_OK ? err : run->err;
    return fc_sort_ascends(run->query->sort) ? first < second : first > second;
}

static enum fc_err name_others(struct fc_run *run, uint32_t shown, const struct fc_duplicate *twins,
                               uint32_t count, struct fc_query_hit *hit)
{
    struct fc_query_origin *others = fc_run_take(run, count * sizeof *others);
    if (!others)
        return FC_E_NOMEM;
    hit->others = others;
    for (uint32_t i = 0; i < count; i++)
        if (twins[i].doc != shown)
            others[hit->other_count++] = twins[i].origin;
    return FC_OK;
}

/* The entry to show at this position; *shown is false if it is shown elsewhere. */
static enum fc_err join(const struct joining *joining, uint32_t i, struct fc_ranked *ranked,
                        struct fc_query_hit *hit, bool *shown)
{
    struct fc_duplicate twins[FC_DUPLICATES_MAX];
    uint32_t count, first = FC_DUPLICATES_MAX;
    bool partial = i >= joining->whole;
    *ranked = joining->page[i];
    *shown = true;
    enum fc_err err = fc_run_duplicates(joining->run, ranked->doc, twins, &count);
    if (err != FC_OK || count < 2)
        return err;
    for (uint32_t k = 0; k < count; k++) {
        bool answer = is_answer(joining, partial, twins[k].doc);
        if (first == FC_DUPLICATES_MAX && answer)
            first = k;
        if ((answer && stands_before(joining->run, twins[k].doc, ranked->doc)) ||
            (partial && is_answer(joining, false, twins[k].doc)))
            *shown = false;
    }
    ranked->doc = twins[first].doc;
    return *shown ? name_others(joining->run, ranked->doc, twins, count, hit) : FC_OK;
}

enum fc_err fc_run_together(struct fc_run *run, struct fc_ranked *page, uint32_t *count,
                            struct fc_query_hit *hits)
{
    struct fc_ranked *before = fc_run_take(run, *count * sizeof *before);
    if (!before)
        return FC_E_NOMEM;
    memcpy(before, page, *count * sizeof *before);
    const struct joining joining = {run, before, run->whole, *count};
    uint32_t kept = 0;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < joining.count && err == FC_OK; i++) {
        bool shown;
        err = join(&joining, i, &page[kept], &hits[kept], &shown);
        run->whole -= !shown && i < joining.whole;
        kept += shown;
    }
    *count = kept;
    return err;
}
