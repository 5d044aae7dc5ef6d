/* Partial hits, which follow the last complete one: documents that have only some of the typed
 * words, or related ones. The shorter the query, the less likely they are to be relevant. */
#include "store/search/run/priv.h"

/* A word that most entries have, such as "service", says nothing about them. */
static bool is_selective(const struct fc_run *run, const struct fc_docs *docs)
{
    return 2 * fc_docs_count_and(docs, run->seen) <= fc_docs_count(run->seen);
}

uint32_t fc_run_fillers_wanted(const struct fc_run *run, uint32_t room)
{
    enum { PER_SUBJECT = 4 };
    uint32_t subjects = 0; /* words, of which those of a phrase count once */
    for (uint32_t i = 0; i < run->unit_count; i++) {
        subjects += i == 0 || run->units[i].group != run->units[i - 1].group;
    }
    if (fc_docs_count(run->found) == 0 || subjects == 0) {
        return room;
    }
    uint32_t wanted = PER_SUBJECT * (subjects - 1);
    return wanted < room ? wanted : room;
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
