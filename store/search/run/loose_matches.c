/* Loose matches: entries that only mention a synonym in passing, while others are named after what
 * the query asks for. They are left out and counted, unless the query says match:all. */
#include "store/search/run/priv.h"

/* Whether some word has few matches. In a long list, loose matches are far behind the first pages,
 * and not worth the time to remove. */
static bool is_short_list(const struct fc_search_run *run)
{
    enum { SHORT_LIST_MAX = 1000 };
    for (uint32_t i = 0; i < run->need_count; i++)
        if (fc_docs_count(run->needs[i]) <= SHORT_LIST_MAX)
            return true;
    return false;
}

/* Counts the entries with every word, or a synonym, in the title. Filters are ignored, so that
 * adding one gives the number of hits that its facet promised. */
static enum fc_err count_titled(const struct fc_search_run *run, uint64_t *count)
{
    struct fc_docs *titled = NULL;
    for (uint32_t i = 0; i < run->unit_count; i++) {
        const struct fc_unit *unit = &run->units[i];
        if (!unit->needed)
            continue;
        struct fc_docs *with_word = fc_docs_create();
        if (!with_word) {
            fc_docs_destroy(titled);
            return FC_E_NOMEM;
        }
        fc_docs_or(with_word, unit->tiers[FC_TIER_NAME]);
        fc_docs_or(with_word, unit->tiers[FC_TIERS + FC_TIER_NAME]);
        fc_docs_and(with_word, titled ? titled : run->seen);
        fc_docs_destroy(titled);
        titled = with_word;
    }
    *count = fc_docs_count(titled);
    fc_docs_destroy(titled);
    return FC_OK;
}

/* Removes the entries in the unit's first `places` sets. Those are the tiers of the word itself,
 * followed by those of its synonyms. */
static void remove_places(struct fc_docs *loose, const struct fc_unit *unit, unsigned places)
{
    for (unsigned place = 0; place < places; place++)
        if (unit->tiers[place])
            fc_docs_minus(loose, unit->tiers[place]);
}

/* Removes the entries with a typed word inside a compound, which rank among the synonyms. */
static enum fc_err remove_compounds(struct fc_search_run *run, struct fc_span typed,
                                    struct fc_docs *loose)
{
    struct fc_word_reader reader = fc_word_reader(typed);
    struct fc_word word;
    struct fc_unit inside = {0};
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_docs_count(loose) > 0 && fc_word_next(&reader, &word))
        err = fc_run_compounds(run, fc_span(word.text, word.len), &inside);
    remove_places(loose, &inside, FC_PLACES);
    fc_unit_finish(&inside);
    return err;
}

/* Narrows `loose` to the entries with synonyms only, and none in the title or keywords. */
static enum fc_err keep_loose(struct fc_search_run *run, struct fc_docs *loose)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->unit_count; i++)
        if (run->units[i].needed)
            remove_places(loose, &run->units[i], FC_TIERS + FC_TIER_KEYWORD + 1);
    for (uint32_t i = 0; i < run->property_count; i++)
        fc_docs_minus(loose, run->properties[i].docs);
    for (uint32_t i = 0; i < run->unit_count && err == FC_OK; i++)
        if (run->units[i].needed)
            err = remove_compounds(run, run->units[i].typed, loose);
    return err;
}

enum fc_err fc_run_drop_loose(struct fc_search_run *run)
{
    enum { LOOSE_MIN = 3 }; /* one or two do not make a list long */
    uint64_t titled = 0, found = fc_docs_count(run->found);
    if (run->query->loose || run->widened)
        return FC_OK;
    /* If all units are in use, there may be more words, whose tiers are not known. */
    if (found <= LOOSE_MIN || run->unit_count == FC_UNITS_MAX || !is_short_list(run))
        return FC_OK;
    enum fc_err err = count_titled(run, &titled);
    if (err != FC_OK || titled == 0)
        return err;

    /* run->open, if set, has the matches before any facet selections. */
    struct fc_docs *loose = fc_docs_copy(run->open ? run->open : run->found);
    if (!loose)
        return FC_E_NOMEM;
    err = keep_loose(run, loose);
    uint64_t count = err == FC_OK ? fc_docs_count_and(loose, run->found) : found;
    if (count >= LOOSE_MIN && count < found) { /* filters may have left nothing better */
        run->result->loose = count;
        fc_docs_minus(run->found, loose);
        fc_docs_minus(run->base, loose);
        if (run->open)
            fc_docs_minus(run->open, loose);
    }
    fc_docs_destroy(loose);
    return err;
}
