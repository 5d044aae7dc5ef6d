/* Groups documents by how many of the query's words they have. `levels[n]` holds those with at
 * least n, and is built up one word at a time.
 *
 * Each word has a unit in `run->units`, whose sets `tiers` hold the documents with the word, a
 * synonym or, from FC_PLACE_NEAR on, a related concept. The words of a phrase have the same
 * `group`, and count as one. General words, such as "monthly" or "map", do not count. */
#include "store/search/run/priv.h"

void fc_word_levels_finish(struct fc_docs *levels[FC_UNITS_MAX + 1])
{
    for (unsigned i = 0; i <= FC_UNITS_MAX; i++)
        fc_docs_destroy(levels[i]);
}

/* Raises the documents that have word number `index`, or any word of its phrase, by one level. */
static enum fc_err add_word(const struct fc_search_run *run, uint32_t index,
                            struct fc_docs *levels[])
{
    levels[index + 1] = fc_docs_create();
    if (!levels[index + 1])
        return FC_E_NOMEM;
    const struct fc_unit *first = &run->units[index], *end = run->units + run->unit_count;
    const bool continues_phrase = index > 0 && run->units[index - 1].group == first->group;
    if (continues_phrase || fc_unit_is_general(first))
        return FC_OK;

    struct fc_docs *with_word = fc_docs_create();
    if (!with_word)
        return FC_E_NOMEM;
    for (const struct fc_unit *unit = first; unit < end && unit->group == first->group; unit++)
        for (unsigned place = 0; place < FC_PLACE_NEAR; place++) /* not related concepts */
            if (unit->tiers[place])
                fc_docs_or(with_word, unit->tiers[place]);

    /* Go downwards, so that no document is raised twice. */
    enum fc_err err = FC_OK;
    for (uint32_t level = index + 1; level > 0 && err == FC_OK; level--) {
        struct fc_docs *raised = fc_docs_and_of(levels[level - 1], with_word);
        if (raised)
            fc_docs_or(levels[level], raised);
        else
            err = FC_E_NOMEM;
        fc_docs_destroy(raised);
    }
    fc_docs_destroy(with_word);
    return err;
}

/* Sets `levels[n]` to those of `docs` that have at least n words. The caller frees the sets with
 * fc_word_levels_finish, also after an error. */
enum fc_err fc_run_by_word_count(const struct fc_search_run *run, const struct fc_docs *docs,
                                 struct fc_docs *levels[FC_UNITS_MAX + 1])
{
    for (unsigned i = 0; i <= FC_UNITS_MAX; i++)
        levels[i] = nullptr;
    levels[0] = fc_docs_copy(docs);
    enum fc_err err = levels[0] ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; i < run->unit_count && err == FC_OK; i++)
        err = add_word(run, i, levels);
    return err;
}
