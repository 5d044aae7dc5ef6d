/* Partial hits, which follow the last complete one: documents that have only some of the typed
 * words, or related ones. The shorter the query, the less likely they are to be relevant. */
#include "store/search/run/priv.h"

/* A word that most entries have, such as "service", says nothing about them. */
static bool is_selective(const struct fc_run *run, const struct fc_docs *docs)
{
    return 2 * fc_docs_count_and(docs, run->seen) <= fc_docs_count(run->seen);
}

/* Whether its name has a related word: "air pollution" for "air quality". That does not count for
 * a specific concept, whose related ones are broader: "parking" for "parking ban". */
static bool is_named_alike(const struct fc_run *run, uint32_t doc)
{
    bool alike = false;
    for (uint32_t i = 0; i < run->unit_count; i++) {
        const struct fc_unit *unit = &run->units[i];
        if (unit->concept != FC_CONCEPT_NONE && fc_concept(unit->concept).specific) {
            return false;
        }
        alike = alike || fc_docs_has(unit->tiers[FC_PLACE_NEAR], doc);
    }
    return alike;
}

uint32_t fc_run_fillers_kept(const struct fc_run *run, const struct fc_ranked *page, uint32_t whole,
                             uint32_t fillers)
{
    enum { PER_WORD = 6, CLOSE_PERCENT = 60 };
    uint32_t kept = whole > 0 ? 0 : fillers;
    for (uint32_t i = 1; i < run->unit_count; i++) { /* the words of a phrase count once */
        kept += run->units[i].group != run->units[i - 1].group ? PER_WORD : 0;
    }
    while (kept < fillers &&
           (uint64_t)page[whole + kept].score * 100 >= (uint64_t)page[0].score * CLOSE_PERCENT) {
        kept++;
    }
    if (kept < fillers && is_named_alike(run, page[whole + kept].doc)) {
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
        fc_docs_or(docs, run->units[i].tiers[FC_PLACE_FAR]);
    }
    fc_docs_and(docs, run->base);
    fc_docs_minus(docs, run->found);
    return err;
}
