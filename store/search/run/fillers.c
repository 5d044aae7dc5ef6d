/* Partial hits, which follow the last complete one: documents that have only some of the typed
 * words, or related ones. The shorter the query, the less likely they are to be relevant. */
#include "store/search/run/priv.h"

/* A word that most entries have, such as "service", says nothing about them. */
static bool is_selective(const struct fc_run *run, const struct fc_docs *docs)
{
    return 2 * fc_docs_count_and(docs, run->seen) <= fc_docs_count(run->seen);
}

uint32_t fc_run_fillers_kept(const struct fc_run *run, const struct fc_ranked *page, uint32_t whole,
                             uint32_t fillers)
{
    enum { PER_WORD = 4, CLOSE_PERCENT = 60 };
    uint32_t kept = whole > 0 ? 0 : fillers;
    for (uint32_t i = 1; i < run->unit_count; i++) { /* the words of a phrase count once */
        kept += run->units[i].group != run->units[i - 1].group ? PER_WORD : 0;
    }
    while (kept < fillers &&
           (uint64_t)page[whole + kept].score * 100 >= (uint64_t)page[0].score * CLOSE_PERCENT) {
        kept++;
    }
    return kept < fillers ? kept : fillers;
}

enum fc_err fc_run_filler_candidates(struct fc_run *run, struct fc_docs *docs)
{
    enum fc_err err = fc_run_near(run);
    for (uint32_t i = 0; i < run->need_count; i++) {
        if (is_selective(run, run->needs[i])) {
            fc_docs_or(docs, run->needs[i]);
        }
    }
    for (uint32_t i = 0; i < run->unit_count; i++) {
        fc_docs_or(docs, run->units[i].tiers[FC_TIERS + FC_TIER_DETAIL]);
        fc_docs_or(docs, run->units[i].tiers[FC_PLACE_NEAR]);
    }
    fc_docs_and(docs, run->base);
    fc_docs_minus(docs, run->found);
    return err;
}
