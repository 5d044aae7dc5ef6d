/* Concept search: finds the documents that mention a thesaurus concept in any language, and adds
 * them to a query word's unit.
 *
 * A tier is the field in which a word occurs: name, keyword, provider, text or detail, from the
 * most important on. A unit (struct fc_unit) holds a query word's documents, in these sets of
 * `tiers`:
 * - [tier]: those with the word itself;
 * - [FC_TIERS + tier]: those with a synonym or translation;
 * - [FC_PLACE_NEAR] and [FC_PLACE_FAR]: those with a related concept, in the name or elsewhere.
 *   They only give partial hits, which fill up a short page.
 *
 * A word of the thesaurus is `loose` if it is ambiguous, and a `variant` if an earlier word has the
 * same index terms. A "part" of a search reads one replica. */
#include "store/search/run/priv.h"

/* Which of a concept's words are searched for. */
enum concept_use {
    ITSELF,    /* its unambiguous words */
    NARROWER,  /* the same, for a subtype of the concept that was asked for */
    AMBIGUOUS, /* its ambiguous words */
};

/* Whether the user has excluded this synonym from the search. `query->declined` lists such words.
 * They are compared folded: in lower case and without accents. */
static bool is_excluded_word(const struct fc_search_run *run, struct fc_span word)
{
    const struct fc_query *query = run->query;
    char folded[UINT8_MAX], other[UINT8_MAX];
    struct fc_span wanted = fc_span(folded, fc_fold(word, folded, sizeof folded));
    for (uint16_t i = 0; i < query->declined_count; i++) {
        struct fc_span text = fc_span(query->text + query->declined[i].at, query->declined[i].len);
        if (fc_span_eq(wanted, fc_span(other, fc_fold(text, other, sizeof other))))
            return true;
    }
    return false;
}

/* -- a concept --------------------------------------------------------------------------------- */

/* A word list has those of a concept's words that occur in documents. Each is stored as a byte for
 * its number in the concept, a byte for the length of its index terms, and those terms. */
static void append_word(struct fc_buf *words, uint32_t number, struct fc_span terms)
{
    const uint8_t head[2] = {(uint8_t)number, (uint8_t)terms.len};
    fc_buf_append(words, head, sizeof head);
    fc_buf_append(words, terms.data, terms.len);
}

/* The words of a concept that are looked up, and the key of their postings in the cache. */
struct word_choice {
    uint16_t concept;
    uint16_t ambiguous; /* its ambiguous words ("Entwicklung" only rarely means a trend), or the
                           others */
    uint32_t languages; /* only the true synonyms of a word of these languages; 0 for all words */
};

/* Collects the documents with the chosen words. */
static enum fc_err collect_postings(struct fc_search_run *run, struct word_choice choice,
                                    struct fc_cached_postings *out)
{
    enum fc_err err = FC_OK;
    struct fc_concept_word word;
    for (uint32_t i = 0; err == FC_OK && fc_concept_word(choice.concept, i, &word); i++) {
        struct fc_docs *tiers[FC_TIERS] = {};
        struct fc_phrase_stems terms;
        if (word.loose != choice.ambiguous || word.variant ||
            (choice.languages && !(choice.languages & 1U << word.language)))
            continue;
        if (run->query->declined_count > 0 && is_excluded_word(run, word.text))
            continue;
        err = fc_run_synonym_docs(run, &word, &terms, tiers);
        if (choice.languages && terms.len > 0 &&
            terms.words > 1) { /* its words apart are no synonym */
            fc_docs_destroy(tiers[FC_TIER_DETAIL]);
            tiers[FC_TIER_DETAIL] = nullptr;
        }
        if (err != FC_OK || fc_tiers_empty(tiers)) {
            fc_tiers_finish(tiers);
            continue;
        }
        append_word(&out->words, i, fc_span(terms.text, terms.len));
        fc_tiers_merge(out->tiers, tiers);
    }
    if (err != FC_OK)
        return err;
    return fc_buf_check(&out->words);
}

/* Gets a concept's postings in one replica: its documents by tier, and its word list. They are
 * borrowed from the cache or, if the query excludes words, collected in `scratch`. The caller
 * always finishes `scratch`. */
static enum fc_err get_postings(struct fc_search_run *run, struct word_choice choice,
                                struct fc_cached_postings *scratch,
                                const struct fc_cached_postings **postings)
{
    struct fc_cache *cache = &run->memory->concepts;
    const struct fc_span key = fc_span(&choice, sizeof choice);
    bool bypass_cache = run->query->declined_count > 0;
    /* On a search's first use, tell the cache which commit is being searched, so that it drops the
     * postings of any other. */
    if (!bypass_cache && !run->has_concepts) {
        fc_cache_enter(cache, run->number);
        run->has_concepts = true;
    }
    *postings = bypass_cache ? nullptr : fc_cache_find(cache, key);
    if (*postings)
        return FC_OK;

    enum fc_err err = collect_postings(run, choice, scratch);
    *postings = scratch;
    if (err != FC_OK || bypass_cache)
        return err;
    *postings = fc_postings_cache_move(cache, key, scratch);
    return *postings ? FC_OK : FC_E_NOMEM;
}

/* Registers a word's space-separated index terms as "forms", which are later looked for in the
 * hits' texts to highlight and explain them. fc_run_mark appends one form, and tags it with
 * `run->origin`. The first form of a phrase records how many more follow. */
static void add_forms(struct fc_search_run *run, const struct fc_concept_word *word,
                      enum fc_query_via via, struct fc_span terms)
{
    struct fc_origin saved_origin = run->origin;
    uint32_t first = run->form_count;
    run->origin = (struct fc_origin){.expansion = word->text,
                                     .via = via,
                                     .group = saved_origin.group,
                                     .language = word->language};
    while (terms.len > 0)
        fc_run_mark(run, fc_span_take(&terms, ' '), false); /* false: not a prefix */
    if (run->form_count > first)
        run->origins[first].following = (uint8_t)(run->form_count - first - 1);
    run->origin = saved_origin;
}

/* Registers each word of a word list for highlighting. If `typed` is not NULL, fc_run_also also
 * lists the word in the result as an expansion of that query word. `typed` is NULL for a related
 * concept, whose words are not listed. */
static void report_words(struct fc_search_run *run, uint16_t concept, enum concept_use use,
                         const struct fc_span *typed, struct fc_span words)
{
    enum fc_query_via via = typed ? FC_VIA_SYNONYM : FC_VIA_RELATED;
    if (use == NARROWER)
        via = FC_VIA_NARROWER;

    struct fc_concept_word word;
    while (words.len > 0 && fc_concept_word(concept, words.data[0], &word)) {
        struct fc_span terms = fc_span(words.data + 2, words.data[1]);
        add_forms(run, &word, via, terms);
        if (typed)
            fc_run_also(run, *typed, word.text, fc_stem_language_code(word.language));
        words = fc_span(terms.data + terms.len, words.len - 2 - terms.len);
    }
}

/* Merges the word list `more` into `words`, without duplicates. Both lists are sorted by word
 * number. As in append_word, data[0] of an element is that number, and data[1] is the length of the
 * terms that follow. */
static enum fc_err merge_word_lists(struct fc_buf *words, struct fc_span more)
{
    struct fc_buf joined = {};
    struct fc_span old = fc_buf_span(words);
    while (old.len > 0 || more.len > 0) {
        const bool both_remain = old.len > 0 && more.len > 0;
        const bool old_is_next = both_remain ? old.data[0] <= more.data[0] : old.len > 0;
        const bool is_in_both = both_remain && old.data[0] == more.data[0];
        struct fc_span *next = old_is_next ? &old : &more;
        const size_t len = 2u + next->data[1];
        if (!is_in_both) /* otherwise the next round copies it from `more` */
            fc_buf_append(&joined, next->data, len);
        *next = fc_span(next->data + len, next->len - len);
    }
    fc_buf_finish(words);
    *words = joined;
    return fc_buf_check(words);
}

/* Adds a concept's documents from all replicas to a unit. There are two cases:
 * - `typed` is the query word as it was typed. The documents go into the unit's synonym sets.
 * - `typed` is NULL, because the concept is only related to the query word. The documents go into
 *   FC_PLACE_NEAR or FC_PLACE_FAR. */
static enum fc_err add_concept(struct fc_search_run *run, uint16_t concept, enum concept_use use,
                               const struct fc_span *typed, struct fc_unit *unit)
{
    /* Only the first `tier_count` tiers count. That is all of them for a synonym, all but the
     * detail tier for a related concept, and only name and keyword for a subtype. */
    unsigned tier_count = typed ? FC_TIERS : FC_TIER_DETAIL;
    if (use == NARROWER)
        tier_count = FC_TIER_KEYWORD + 1;

    struct fc_buf words = {};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++) {
        struct fc_cached_postings scratch = {};
        const struct fc_cached_postings *postings;
        err = get_postings(run->parts[i], (struct word_choice){concept, use == AMBIGUOUS, 0},
                           &scratch, &postings);
        for (unsigned tier = 0; tier < tier_count && err == FC_OK; tier++) {
            unsigned related = tier == FC_TIER_NAME ? FC_PLACE_NEAR : FC_PLACE_FAR;
            /* Add the replica's documents to the unit's set, translating their numbers into those
             * of the whole search. */
            err = fc_part_lift(run->parts[i], postings->tiers[tier],
                               &unit->tiers[typed ? FC_TIERS + tier : related]);
        }
        /* A search of several replicas (a "joint" one) merges their word lists, and reports the
         * words after the last replica. With a single replica, its own list is reported. */
        if (err == FC_OK && fc_run_is_joint(run))
            err = merge_word_lists(&words, fc_buf_span(&postings->words));
        if (err == FC_OK && i + 1 == run->part_count)
            report_words(run, concept, use, typed, fc_buf_span(i > 0 ? &words : &postings->words));
        fc_cached_postings_finish(&scratch);
    }
    fc_buf_finish(&words);
    return err;
}

/* Adds the documents with the concept's words, or those of its subtypes, as synonyms of the query
 * word `typed`. */
enum fc_err fc_run_concept(struct fc_search_run *run, uint16_t concept, struct fc_span typed,
                           struct fc_unit *unit)
{
    enum fc_err err = add_concept(run, concept, ITSELF, &typed, unit);
    for (uint16_t at = 0; err == FC_OK && fc_concept_next_subtype(concept, &at); at++)
        err = add_concept(run, at, NARROWER, &typed, unit);
    return err;
}

enum { OFFICIAL_LANGUAGES = 24 };

/* Whether the concept has this word in every language of the EU, as it has "Kubernetes". */
static bool is_proper_name(const struct fc_concept_word *name)
{
    struct fc_concept_word word;
    unsigned count = 0;
    for (uint32_t i = 0; fc_concept_word(name->concept, i, &word); i++)
        count += !word.loose && fc_span_eq(word.text, name->text);
    return count >= OFFICIAL_LANGUAGES;
}

/* For a query word that is one itself, a proper name counts wherever that word would: in any
 * language, in a URL and in a key. */
static enum fc_err add_proper_names(struct fc_search_run *run, uint16_t concept,
                                    struct fc_unit *unit)
{
    struct fc_concept_word name;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; err == FC_OK && fc_concept_word(concept, i, &name); i++) {
        struct fc_word_reader reader = fc_word_reader(name.text);
        struct fc_word word;
        struct fc_unit found = {};
        if (name.language != fc_stem_language(nullptr) || !fc_word_next(&reader, &word) ||
            word.end < name.text.len || !is_proper_name(&name) || is_excluded_word(run, name.text))
            continue;
        const uint32_t form_count = run->form_count;
        err = fc_run_word(run, FC_QUERY_EXACT, &word, name.text, &found);
        run->form_count = form_count; /* it is marked as a synonym instead */
        for (unsigned tier = 0; tier < FC_TIERS; tier++)
            fc_docs_or(unit->alike, found.tiers[tier]);
        if (!fc_tiers_empty(found.tiers))
            add_forms(run, &name, FC_VIA_SYNONYM, fc_span(word.text, word.len));
        fc_tiers_merge(unit->tiers + FC_TIERS, found.tiers);
    }
    return err;
}

enum fc_err fc_run_true_synonyms(struct fc_search_run *run, uint16_t concept, uint32_t languages,
                                 struct fc_unit *unit)
{
    if (!unit->alike && !(unit->alike = fc_docs_create()))
        return FC_E_NOMEM;
    const bool is_name = __builtin_popcount(languages) >= OFFICIAL_LANGUAGES;
    enum fc_err err = is_name ? add_proper_names(run, concept, unit) : FC_OK;
    for (uint32_t i = 0; languages && i < run->part_count && err == FC_OK; i++) {
        struct fc_cached_postings scratch = {};
        const struct fc_cached_postings *postings;
        err = get_postings(run->parts[i], (struct word_choice){concept, false, languages}, &scratch,
                           &postings);
        for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
            err = fc_part_lift(run->parts[i], postings->tiers[tier], &unit->alike);
        fc_cached_postings_finish(&scratch);
    }
    return err;
}

/* Adds the documents with one word to the unit's synonyms, unless the query excludes that word. */
enum fc_err fc_run_synonym(struct fc_search_run *run, const struct fc_concept_word *word,
                           struct fc_span typed, struct fc_unit *unit)
{
    struct fc_docs *tiers[FC_TIERS] = {};
    struct fc_phrase_stems terms;
    if (run->query->declined_count > 0 && is_excluded_word(run, word->text))
        return FC_OK;
    enum fc_err err = fc_run_synonym_docs(run, word, &terms, tiers);
    if (err == FC_OK && !fc_tiers_empty(tiers)) {
        add_forms(run, word, FC_VIA_SYNONYM, fc_span(terms.text, terms.len));
        fc_run_also(run, typed, word->text, fc_stem_language_code(word->language));
        fc_tiers_merge(unit->tiers + FC_TIERS, tiers);
    }
    fc_tiers_finish(tiers);
    return err;
}

/* For the catalogue's languages in which `concept` has no word, uses the words of `broader` as
 * synonyms instead. `run->languages` has a bit for each language of the catalogue. A word that is
 * marked `related` is not a synonym, so it does not cover its language. */
enum fc_err fc_run_broader(struct fc_search_run *run, uint16_t concept, uint16_t broader,
                           struct fc_span typed, struct fc_unit *unit)
{
    struct fc_concept_word word;
    uint32_t missing = run->languages;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; fc_concept_word(concept, i, &word); i++)
        if (!word.related)
            missing &= ~(1u << word.language);
    for (uint32_t i = 0; missing && err == FC_OK && fc_concept_word(broader, i, &word); i++)
        if (!word.loose && !word.variant && missing & 1u << word.language)
            err = fc_run_synonym(run, &word, typed, unit);
    return err;
}

/* -- related concepts -------------------------------------------------------------------------- */

static enum fc_err add_related(struct fc_search_run *run, uint16_t concept, enum concept_use use,
                               struct fc_unit *unit)
{
    return add_concept(run, concept, use, nullptr, unit);
}

/* Whether another word of the query means the concept `related`, or is related to it too. One word
 * of a document must not count for both. Units with the same `group` belong to one phrase. */
static bool is_shared_with_other_word(const struct fc_search_run *run, const struct fc_unit *unit,
                                      uint16_t related)
{
    for (const struct fc_unit *other = run->units; other < run->units + run->unit_count; other++) {
        if (other->group == unit->group || other->concept == FC_CONCEPT_NONE)
            continue;
        struct fc_concept concept = fc_concept(other->concept);
        if (other->concept == related)
            return true;
        for (size_t k = 0; k < FC_CONCEPT_NEAR_MAX; k++)
            if (concept.near[k] == related)
                return true;
    }
    return false;
}

/* Adds as related: the ambiguous words of the unit's concept, what the word means outside its
 * phrase (`alone`), and the concepts that the thesaurus lists as near. */
static enum fc_err add_near_concepts(struct fc_search_run *run, struct fc_unit *unit)
{
    struct fc_concept concept = fc_concept(unit->concept);
    enum fc_err err = add_related(run, unit->concept, AMBIGUOUS, unit);
    if (err == FC_OK && unit->alone != FC_CONCEPT_NONE)
        err = add_related(run, unit->alone, ITSELF, unit);
    for (size_t k = 0; k < FC_CONCEPT_NEAR_MAX && err == FC_OK; k++)
        if (concept.near[k] != FC_CONCEPT_NONE &&
            !is_shared_with_other_word(run, unit, concept.near[k]))
            err = add_related(run, concept.near[k], ITSELF, unit);
    return err;
}

/* Adds more specific concepts, such as "building application" for "building permit". */
static enum fc_err add_narrower(struct fc_search_run *run, struct fc_unit *unit)
{
    enum fc_err err = FC_OK;
    for (uint16_t at = 0; err == FC_OK && fc_concept_next_narrower(unit->concept, &at); at++)
        err = add_related(run, at, ITSELF, unit);
    return err;
}

/* Fills every unit's sets of related concepts. With `narrower`, more specific concepts count as
 * related too. `unit->others` lists a word's uncertain or broader meanings. It is valid only for
 * the words of the search box, whose units are marked `needed`. */
enum fc_err fc_run_near(struct fc_search_run *run, bool narrower)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->unit_count && err == FC_OK; i++) {
        struct fc_unit *unit = &run->units[i];
        run->origin.group = unit->group;
        for (size_t k = 0; k < FC_EXPANSION_OTHERS && unit->needed && err == FC_OK; k++)
            if (unit->others[k] != FC_CONCEPT_NONE)
                err = add_related(run, unit->others[k], ITSELF, unit);
        if (err == FC_OK && unit->concept != FC_CONCEPT_NONE)
            err = add_near_concepts(run, unit);
        if (err == FC_OK && unit->concept != FC_CONCEPT_NONE && narrower)
            err = add_narrower(run, unit);
    }
    return err;
}
