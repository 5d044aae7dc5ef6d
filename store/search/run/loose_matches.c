/* Leaves loose matches out of a result. A loose match has none of the typed words, and has their
 * translations only outside its title and keywords. For "hospital", an entry about bus lines whose
 * description mentions a "Krankenhaus" is one. Such entries are dropped only if some other entry is
 * named after what the query asks for. The result counts them, and match:all shows them.
 *
 * Each query word has a unit in `run->units`; those from the search box are marked `needed`. A
 * unit's array `tiers` holds sets of entries, by where and how they have the word. A tier is a
 * field: name (the title), keyword, provider, text or detail, in this order. `tiers[tier]` has the
 * entries with the word itself in that field, and `tiers[FC_TIERS + tier]` those with a synonym. */
#include "store/search/run/priv.h"

/* Whether the result is sure to be short, because some word has few matches. `run->needs` has the
 * matches of each search box word. In a long result, loose matches are far behind the first pages,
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
    struct fc_docs *titled = nullptr;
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
        /* Intersect with the previous words' entries or, for the first word, with all visible
         * ones. */
        fc_docs_and(with_word, titled ? titled : run->seen);
        fc_docs_destroy(titled);
        titled = with_word;
    }
    *count = fc_docs_count(titled);
    fc_docs_destroy(titled);
    return FC_OK;
}

/* Removes from `candidates` the entries in the first `set_count` sets of `unit->tiers`. */
static void remove_unit_sets(struct fc_docs *candidates, const struct fc_unit *unit,
                             unsigned set_count)
{
    for (unsigned i = 0; i < set_count; i++)
        if (unit->tiers[i])
            fc_docs_minus(candidates, unit->tiers[i]);
}

/* Removes the entries that have a typed word inside a compound. A unit files those among its
 * synonyms, so they have to be looked up again to tell them apart. */
static enum fc_err remove_compounds(struct fc_search_run *run, struct fc_span typed,
                                    struct fc_docs *candidates)
{
    struct fc_word_reader reader = fc_word_reader(typed);
    struct fc_word word;
    struct fc_unit compounds = {};
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_docs_count(candidates) > 0 && fc_word_next(&reader, &word))
        err = fc_run_compounds(run, fc_span(word.text, word.len), &compounds);
    remove_unit_sets(candidates, &compounds, FC_PLACES); /* all of its sets */
    fc_unit_finish(&compounds);
    return err;
}

/* Narrows `candidates` to the loose matches, by removing every entry that matches in a better
 * way. */
static enum fc_err narrow_to_loose(struct fc_search_run *run, struct fc_docs *candidates)
{
    enum fc_err err = FC_OK;

    /* Remove those with a typed word in any field, which are the first FC_TIERS sets, those with a
     * synonym in the title or keywords, which are the next two, and those with a true synonym. */
    for (uint32_t i = 0; i < run->unit_count; i++)
        if (run->units[i].needed) {
            remove_unit_sets(candidates, &run->units[i], FC_TIERS + FC_TIER_KEYWORD + 1);
            fc_docs_minus(candidates, run->units[i].alike);
        }

    /* Remove those with a filter value that a word names, such as the country for "France". */
    for (uint32_t i = 0; i < run->property_count; i++)
        fc_docs_minus(candidates, run->properties[i].docs);

    for (uint32_t i = 0; i < run->unit_count && err == FC_OK; i++)
        if (run->units[i].needed)
            err = remove_compounds(run, run->units[i].typed, candidates);
    return err;
}

/* Removes the loose matches from `run->found`, the result's matches. Call it when all clauses have
 * been applied. */
enum fc_err fc_run_drop_loose(struct fc_search_run *run)
{
    enum { LOOSE_MIN = 3 }; /* one or two do not make a list long */
    uint64_t titled_count = 0, found_count = fc_docs_count(run->found);

    /* Keep everything if the query says match:all (`loose`), or if an alternative clause has added
     * matches that need not have the words (`widened`). */
    if (run->query->loose || run->widened)
        return FC_OK;

    /* Also do so if the list is too short or too long, or if all units are in use: there may then
     * be more words, whose sets are not known. */
    if (found_count <= LOOSE_MIN || run->unit_count == FC_UNITS_MAX || !is_short_list(run))
        return FC_OK;

    enum fc_err err = count_titled(run, &titled_count);
    if (err != FC_OK || titled_count == 0)
        return err;

    /* `run->open`, if set, has the matches before any facet selections. Facets are counted on it,
     * so its loose matches must go too. */
    struct fc_docs *loose_docs = fc_docs_copy(run->open ? run->open : run->found);
    if (!loose_docs)
        return FC_E_NOMEM;
    err = narrow_to_loose(run, loose_docs);

    /* If filters have left only loose matches, they stay. An error is treated in the same way. */
    uint64_t loose_count = err == FC_OK ? fc_docs_count_and(loose_docs, run->found) : found_count;
    if (loose_count >= LOOSE_MIN && loose_count < found_count) {
        run->result->loose = loose_count;
        fc_docs_minus(run->found, loose_docs);
        /* Partial hits are drawn from `base`, and must not bring these entries back. */
        fc_docs_minus(run->base, loose_docs);
        if (run->open)
            fc_docs_minus(run->open, loose_docs);
    }
    fc_docs_destroy(loose_docs);
    return err;
}
