#include "store/search/run/steps/tiers.h"

#include "store/index/analyser/filter_values.h"
#include "store/search/read/joint_search.h"
#include "store/search/run/priv.h"

static bool is_by_number(enum fc_query_sort sort)
{
    return sort == FC_QUERY_PRICE_UP || sort == FC_QUERY_PRICE_DOWN ||
           sort == FC_QUERY_MONTHLY_UP || sort == FC_QUERY_MONTHLY_DOWN || fc_sort_is_by_size(sort);
}

/* An order by name or date is what programs page through, so it has no tiers. */
static bool puts_supporting_last(const struct fc_query *query)
{
    return query->sort == FC_QUERY_BEST || query->is_for_feed;
}

static enum fc_err add_supporting(struct fc_search_run *part, const void *ctx, struct fc_docs *docs)
{
    (void)ctx;
    return fc_run_filter_term(part, FC_FILTER_SUPPORTING, (struct fc_span){}, docs);
}

enum fc_err fc_run_find_supporting(struct fc_search_run *run)
{
    run->supporting = fc_docs_create();
    if (!run->supporting)
        return FC_E_NOMEM;
    return fc_run_gather(run, add_supporting, nullptr, run->supporting);
}

/* By relevance, an ended offer keeps its place, because a user may be asking for it by name. Its
 * sizes may be hundreds. */
static enum fc_err add_off_sale(struct fc_search_run *part, const void *ctx, struct fc_docs *docs)
{
    (void)ctx;
    if (part->query->sort == FC_QUERY_BEST)
        return fc_run_sizes_of_gone_services(part, docs);
    const enum fc_err err = fc_part_share_found(part);
    if (err != FC_OK)
        return err;
    return fc_run_off_sale(part, part->found, docs);
}

enum fc_err fc_run_find_off_sale(struct fc_search_run *run)
{
    if (run->query->sort != FC_QUERY_BEST && !is_by_number(run->query->sort))
        return FC_OK;
    run->off_sale = fc_docs_create();
    if (!run->off_sale)
        return FC_E_NOMEM;
    return fc_run_gather(run, add_off_sale, nullptr, run->off_sale);
}

/* Returns the documents that belong in this tier or a later one by its own criterion, or NULL. */
static const struct fc_docs *demoted_to(const struct fc_search_run *run, unsigned tier)
{
    if (tier == FC_RESULT_TIER_OFF_SALE)
        return run->off_sale;
    if (tier == FC_RESULT_TIER_SUPPORTING && puts_supporting_last(run->query))
        return run->supporting;
    return nullptr;
}

enum fc_result_tier fc_run_tier_of(const struct fc_search_run *run, uint32_t doc)
{
    if (fc_docs_has(demoted_to(run, FC_RESULT_TIER_SUPPORTING), doc))
        return FC_RESULT_TIER_SUPPORTING;
    if (fc_docs_has(demoted_to(run, FC_RESULT_TIER_OFF_SALE), doc))
        return FC_RESULT_TIER_OFF_SALE;
    return FC_RESULT_TIER_FIRST;
}

static bool has_one_tier(const struct fc_search_run *run)
{
    for (unsigned tier = FC_RESULT_TIER_FIRST + 1; tier < FC_RESULT_TIERS; tier++) {
        const struct fc_docs *demoted = demoted_to(run, tier);
        if (fc_docs_count(demoted) > 0 && fc_docs_count_and(demoted, run->found) > 0)
            return false;
    }
    return true;
}

/* Returns NULL if out of memory. */
static struct fc_docs *matches_in(const struct fc_search_run *run, const struct fc_docs *found,
                                  unsigned tier)
{
    struct fc_docs *docs = fc_docs_copy(found);
    if (docs && tier != FC_RESULT_TIER_FIRST)
        fc_docs_and(docs, demoted_to(run, tier));
    for (unsigned later = tier + 1; docs && later < FC_RESULT_TIERS; later++)
        if (demoted_to(run, later))
            fc_docs_minus(docs, demoted_to(run, later));
    return docs;
}

enum fc_err fc_run_tiered_page(struct fc_search_run *run, fc_page_finder *find,
                               const struct fc_page_start *start, uint32_t wanted,
                               struct fc_ranked *list, uint32_t *count)
{
    static const struct fc_page_start first = {.score = UINT32_MAX, .doc = UINT32_MAX};
    if (start->tier == FC_RESULT_TIER_FIRST && has_one_tier(run))
        return fc_run_joint_page(run, find, start, wanted, list, count);

    struct fc_docs *found = run->found;
    enum fc_err err = FC_OK;
    *count = 0;
    for (unsigned tier = start->tier; tier < FC_RESULT_TIERS && *count < wanted && err == FC_OK;
         tier++) {
        uint32_t more = 0;
        run->found = matches_in(run, found, tier);
        if (!run->found)
            err = FC_E_NOMEM;
        else if (fc_docs_count(run->found) > 0)
            err = fc_run_joint_page(run, find, tier == start->tier ? start : &first,
                                    wanted - *count, list + *count, &more);
        *count += more;
        fc_docs_destroy(run->found);
    }
    run->found = found;
    return err;
}
