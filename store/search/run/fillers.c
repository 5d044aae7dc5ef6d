/* Partial hits, which follow the last complete one: documents that have only some of the typed
 * words, or related ones. The shorter the query, the less likely they are to be relevant. */
#include "store/search/run/priv.h"

/* A word that most entries have, such as "service", says nothing about them. */
static bool is_selective(const struct fc_run *run, const struct fc_docs *docs)
{
    return 2 * fc_docs_count_and(docs, run->seen) <= fc_docs_count(run->seen);
}

/* Whether its name has a related word: "air pollution" for "air quality". That does not count for
 * a specific concept, whose related ones are broader: "parking" for "parking ban". Nor does it if
 * many names have one, because the choice among them would be arbitrary. */
static bool is_named_alike(const struct fc_run *run, uint32_t doc)
{
    enum { FEW = 10 };
    bool alike = false;
    for (uint32_t i = 0; i < run->unit_count; i++) {
        const struct fc_unit *unit = &run->units[i];
        const struct fc_docs *near = unit->tiers[FC_PLACE_NEAR];
        if (unit->concept != FC_CONCEPT_NONE && fc_concept(unit->concept).specific) {
            return false;
        }
        alike = alike || (fc_docs_has(near, doc) && fc_docs_count(near) <= FEW);
    }
    return alike;
}

/* Whether its name has every word, or a synonym. */
static bool is_named_so(const struct fc_run *run, uint32_t doc)
{
    for (uint32_t i = 0; i < run->unit_count; i++) {
        struct fc_docs *const *tiers = run->units[i].tiers;
        if (!fc_docs_has(tiers[FC_TIER_NAME], doc) &&
            !fc_docs_has(tiers[FC_TIERS + FC_TIER_NAME], doc)) {
            return false;
        }
    }
    return true;
}

/* Whether it has two of the words, or one in a field where few others have it. */
static bool stands_out(const struct fc_run *run, uint32_t doc)
{
    enum { FEW = 15 };
    uint32_t words = 0, group = UINT32_MAX;
    for (uint32_t i = 0; i < run->unit_count; i++) {
        const struct fc_unit *unit = &run->units[i];
        unsigned place = fc_unit_place(unit, doc);
        if (place < FC_PLACES && fc_docs_count(unit->tiers[place]) <= FEW) {
            return true;
        }
        if (place < FC_PLACE_NEAR && unit->group != group) {
            group = unit->group;
            words++;
        }
    }
    return words > 1;
}

uint32_t fc_run_fillers_kept(const struct fc_run *run, const struct fc_ranked *page, uint32_t whole,
                             uint32_t fillers)
{
    enum { SHORT_LIST = 4, ALIKE = 3, CLOSE_PERCENT = 60, FAR_PERCENT = 30 };
    uint32_t words = 1, kept = 0;
    if (run->query->loose || fillers == 0) {
        return fillers;
    }
    for (uint32_t i = 1; i < run->unit_count; i++) { /* the words of a phrase count once */
        words += run->units[i].group != run->units[i - 1].group;
    }
    bool answered = whole > 0 && is_named_so(run, page[0].doc);
    uint32_t most = words == 1 || (words == 2 && answered) ? SHORT_LIST : fillers;
    uint64_t percent = words == 1 && whole > 0 ? CLOSE_PERCENT : answered ? 0 : FAR_PERCENT;
    for (; kept < fillers && kept < most; kept++) {
        const struct fc_ranked *next = &page[whole + kept];
        if ((uint64_t)next->score * 100 < page[0].score * percent ||
            (whole + kept >= SHORT_LIST && !stands_out(run, next->doc))) {
            break;
        }
    }
    most = kept + ALIKE;
    while (kept < fillers && kept < most && is_named_alike(run, page[whole + kept].doc)) {
        kept++;
    }
    return kept;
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
