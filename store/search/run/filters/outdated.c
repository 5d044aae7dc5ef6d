/* Finds the offers that cannot be bought as they are listed: those that their document calls
 * retired or unavailable, that have expired, whose entry is not active, or whose price list is
 * stale. */
#include "store/index/analyser/filter_values.h"
#include "store/search/run/priv.h"
#include "store/util/ascii.h"

/* Adds the documents with any value of a facet but its first, which is the good one. */
static enum fc_err add_bad_values(struct fc_search_run *part, enum fc_facet facet,
                                  struct fc_docs *docs)
{
    struct fc_span values = fc_span_str(fc_facets[facet].values);
    enum fc_err err = FC_OK;
    (void)fc_span_take(&values, ',');
    while (values.len > 0 && err == FC_OK)
        err = fc_run_part_facet(part, facet, fc_ascii_trim(fc_span_take(&values, ',')), docs);
    return err;
}

enum fc_err fc_run_outdated(struct fc_search_run *part, const struct fc_docs *among,
                            struct fc_docs *docs)
{
    const int64_t yesterday = (int64_t)fc_day_of(part->query->now_ms) - 1 + FC_DAY_ZERO;
    fc_docs_or(docs, among);
    enum fc_err err = fc_run_narrow(part, FC_COLUMN_UNTIL, 1, (uint32_t)yesterday, docs);
    if (err == FC_OK)
        err = add_bad_values(part, FC_FACET_LIFECYCLE, docs);
    if (err == FC_OK)
        err = add_bad_values(part, FC_FACET_STATE, docs);
    if (err == FC_OK)
        err = fc_run_stale_lists(part, docs);
    fc_docs_and(docs, among);
    return err;
}
