/* Partial hits, which follow the last complete one: documents that have only some of the typed
 * words, or related ones. The shorter the query, the less likely they are to be relevant. */
#include "store/search/run/priv.h"

/* A word that most entries have, such as "service", says nothing about them. */
static bool is_selective(const struct fc_run *run, const struct fc_docs *docs)
{
    return 2 * fc_docs_count_and(docs, run->seen) <= fc_docs_count(run->seen);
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

/* What a partial hit has of the query's subject. */
struct evidence {
    uint32_t words;      /* that it has itself or as synonyms; a phrase counts once */
    uint64_t fewest;     /* entries that have one of its words in the same place */
    bool described;      /* its keywords or description have a related word */
    bool lacks_specific; /* it lacks a specific concept: it has "parking" for "parking ban" */
};

static bool has_subject(const struct fc_run *run)
{
    for (uint32_t i = 0; i < run->unit_count; i++)
        if (!fc_unit_is_general(&run->units[i]))
            return true;
    return false;
}

/* General words are evidence only in a query that has no others. */
static struct evidence evidence_of(const struct fc_run *run, bool subject, uint32_t doc)
{
    struct evidence found = {.fewest = UINT64_MAX};
    uint32_t group = UINT32_MAX;
    for (uint32_t i = 0; i < run->unit_count; i++) {
        const struct fc_unit *unit = &run->units[i];
        if (subject && fc_unit_is_general(unit))
            continue;
        unsigned place = fc_unit_place(unit, doc);
        if (place < FC_PLACES && fc_docs_count(unit->tiers[place]) < found.fewest)
            found.fewest = fc_docs_count(unit->tiers[place]);
        found.described = found.described || fc_docs_has(unit->tiers[FC_PLACE_FAR], doc);
        if (place < FC_TIERS + FC_TIER_DETAIL) {
            found.words += unit->group != group;
            group = unit->group;
        } else if (unit->concept != FC_CONCEPT_NONE && fc_concept(unit->concept).specific) {
            found.lacks_specific = true;
        }
    }
    return found;
}

/* If many entries have the same single word, the choice among them would be arbitrary. */
static bool stands_out(const struct evidence *evidence)
{
    enum { FEW = 12 };
    return evidence->words > 1 || evidence->fewest <= FEW;
}

/* The score that a partial hit needs, in percent of the best. `words`: those of the query.
 * `titled`: a title has them all, so that the best score is far above any partial hit's. */
static uint64_t percent_needed(const struct evidence *evidence, uint32_t words, uint32_t whole,
                               bool titled)
{
    enum { RARE = 2, ONE_MENTION = 70, TOO_BROAD = 60, ONE_WORD = 55, OTHERS = 30 };
    if (!stands_out(evidence))
        return 100;
    if (evidence->words == 0 && !evidence->described && evidence->fewest > RARE)
        return ONE_MENTION;
    if (evidence->lacks_specific && words <= 2)
        return whole > 0 ? 100 : TOO_BROAD;
    return words == 1 && whole > 0 ? ONE_WORD : titled ? 0 : OTHERS;
}

uint32_t fc_run_keep_fillers(const struct fc_run *run, struct fc_ranked *page, uint32_t whole,
                             uint32_t fillers)
{
    enum { SHORT_LIST = 4, ANSWERS = 3 };
    uint32_t words = 1, kept = 0, best = 0;
    if (run->query->loose || fillers == 0)
        return fillers;
    for (uint32_t i = 1; i < run->unit_count; i++) /* the words of a phrase count once */
        words += run->units[i].group != run->units[i - 1].group;
    if (words == 1 && whole >= ANSWERS && is_named_so(run, page[ANSWERS - 1].doc))
        return 0;
    for (uint32_t i = 0; i < whole + fillers; i++)
        best = page[i].score > best ? page[i].score : best;
    bool subject = has_subject(run), titled = whole > 0 && is_named_so(run, page[0].doc);
    for (uint32_t i = 0; i < fillers && (words > 1 || kept < SHORT_LIST); i++) {
        struct fc_ranked next = page[whole + i];
        struct evidence evidence = evidence_of(run, subject, next.doc);
        if ((uint64_t)next.score * 100 >= best * percent_needed(&evidence, words, whole, titled) &&
            (whole + kept < SHORT_LIST || stands_out(&evidence))) {
            page[whole + kept++] = next;
        }
    }
    return kept;
}

enum fc_err fc_run_filler_candidates(struct fc_run *run, struct fc_docs *docs)
{
    enum fc_err err = fc_run_near(run, fc_docs_count(run->found) == 0);
    for (uint32_t i = 0; i < run->need_count; i++)
        if (is_selective(run, run->needs[i]))
            fc_docs_or(docs, run->needs[i]);
    for (uint32_t i = 0; i < run->unit_count; i++) {
        fc_docs_or(docs, run->units[i].tiers[FC_TIERS + FC_TIER_DETAIL]);
        fc_docs_or(docs, run->units[i].tiers[FC_PLACE_NEAR]);
        fc_docs_or(docs, run->units[i].tiers[FC_PLACE_FAR]);
    }
    fc_docs_and(docs, run->base);
    fc_docs_minus(docs, run->found);
    return err;
}
