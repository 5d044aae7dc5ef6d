/* Concept search: finds the documents that mention a concept in any language. */
#include "store/search/run/priv.h"

enum side {
    ITSELF,
    KIND,   /* the same for a kind of the concept that was asked for */
    AROUND, /* matches of the concept's ambiguous words */
};

static bool is_declined(const struct fc_search_run *run, struct fc_span word)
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

/* One of its words that occurs in documents, with its index terms. */
static void note_word(struct fc_buf *words, uint32_t number, struct fc_span terms)
{
    const uint8_t head[2] = {(uint8_t)number, (uint8_t)terms.len};
    fc_buf_append(words, head, sizeof head);
    fc_buf_append(words, terms.data, terms.len);
}

/* The documents that mention it; with `loose`, those with an ambiguous word for it: "Entwicklung"
 * rarely means a trend. */
static enum fc_err gather(struct fc_search_run *run, uint16_t concept, bool loose,
                          struct fc_cached_postings *out)
{
    enum fc_err err = FC_OK;
    struct fc_concept_word word;
    for (uint32_t i = 0; err == FC_OK && fc_concept_word(concept, i, &word); i++) {
        struct fc_docs *tiers[FC_TIERS] = {0};
        struct fc_phrase_stems terms;
        if (word.loose != loose || word.variant)
            continue;
        if (run->query->declined_count > 0 && is_declined(run, word.text))
            continue;
        err = fc_run_synonym_docs(run, &word, &terms, tiers);
        if (err != FC_OK || fc_tiers_empty(tiers)) {
            fc_tiers_finish(tiers);
            continue;
        }
        note_word(&out->words, i, fc_span(terms.text, terms.len));
        fc_tiers_merge(out->tiers, tiers);
    }
    return err == FC_OK ? fc_buf_check(&out->words) : err;
}

/* Borrowed from the cache or, if the query excludes words, collected into `own`, which the caller
 * always frees. */
static enum fc_err docs_of(struct fc_search_run *run, uint16_t concept, enum side side,
                           struct fc_cached_postings *own, const struct fc_cached_postings **docs)
{
    struct fc_cache *cache = &run->memory->concepts;
    const uint16_t key[2] = {concept, side == AROUND};
    bool apart = run->query->declined_count > 0;
    if (!apart && !run->has_concepts) {
        fc_cache_enter(cache, run->number);
        run->has_concepts = true;
    }
    *docs = apart ? NULL : fc_cache_find(cache, fc_span(key, sizeof key));
    if (*docs)
        return FC_OK;
    enum fc_err err = gather(run, concept, side == AROUND, own);
    *docs = own;
    if (err != FC_OK || apart)
        return err;
    *docs = fc_postings_cache_move(cache, fc_span(key, sizeof key), own);
    return *docs ? FC_OK : FC_E_NOMEM;
}

/* Adds the forms that highlight and explain a word's matches. */
static void mark(struct fc_search_run *run, const struct fc_concept_word *word,
                 enum fc_query_via via, struct fc_span terms)
{
    struct fc_origin before = run->origin;
    uint32_t first = run->form_count;
    run->origin = (struct fc_origin){
        .expansion = word->text, .via = via, .group = before.group, .language = word->language};
    while (terms.len > 0)
        fc_run_mark(run, fc_span_take(&terms, ' '), false);
    if (run->form_count > first)
        run->origins[first].following = (uint8_t)(run->form_count - first - 1);
    run->origin = before;
}

/* Without `typed` the words are only related, and the result does not list them. */
static void tell_words(struct fc_search_run *run, uint16_t concept, enum side side,
                       const struct fc_span *typed, struct fc_span words)
{
    struct fc_concept_word word;
    while (words.len > 0 && fc_concept_word(concept, words.data[0], &word)) {
        struct fc_span terms = fc_span(words.data + 2, words.data[1]);
        mark(run, &word,
             side == KIND ? FC_VIA_NARROWER
             : typed      ? FC_VIA_SYNONYM
                          : FC_VIA_RELATED,
             terms);
        if (typed)
            fc_run_also(run, *typed, word.text, fc_stem_language_code(word.language));
        words = fc_span(terms.data + terms.len, words.len - 2 - terms.len);
    }
}

/* Adds the words of `more` that `words` lacks. Both are in the order of their numbers. */
static enum fc_err join_words(struct fc_buf *words, struct fc_span more)
{
    struct fc_buf joined = {0};
    struct fc_span had = fc_buf_span(words);
    while (had.len > 0 || more.len > 0) {
        bool same = had.len > 0 && more.len > 0 && had.data[0] == more.data[0];
        struct fc_span *next =
            more.len == 0 || (had.len > 0 && had.data[0] <= more.data[0]) ? &had : &more;
        size_t len = 2u + next->data[1];
        if (!same)
            fc_buf_append(&joined, next->data, len);
        *next = fc_span(next->data + len, next->len - len);
    }
    fc_buf_finish(words);
    *words = joined;
    return fc_buf_check(words);
}

/* Adds a concept's documents to a unit: with `typed` as synonyms, and otherwise as related. */
static enum fc_err add_concept(struct fc_search_run *run, uint16_t concept, enum side side,
                               const struct fc_span *typed, struct fc_unit *unit)
{
    const unsigned tiers = side == KIND ? FC_TIER_KEYWORD + 1 : typed ? FC_TIERS : FC_TIER_DETAIL;
    struct fc_buf words = {0};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++) {
        struct fc_cached_postings own = {0};
        const struct fc_cached_postings *docs;
        err = docs_of(run->parts[i], concept, side, &own, &docs);
        for (unsigned tier = 0; tier < tiers && err == FC_OK; tier++) {
            unsigned related = tier == FC_TIER_NAME ? FC_PLACE_NEAR : FC_PLACE_FAR;
            err = fc_part_lift(run->parts[i], docs->tiers[tier],
                               &unit->tiers[typed ? FC_TIERS + tier : related]);
        }
        if (err == FC_OK && fc_run_is_joint(run))
            err = join_words(&words, fc_buf_span(&docs->words));
        if (err == FC_OK && i + 1 == run->part_count)
            tell_words(run, concept, side, typed, fc_buf_span(i > 0 ? &words : &docs->words));
        fc_cached_postings_finish(&own);
    }
    fc_buf_finish(&words);
    return err;
}

enum fc_err fc_run_concept(struct fc_search_run *run, uint16_t concept, struct fc_span typed,
                           struct fc_unit *unit)
{
    enum fc_err err = add_concept(run, concept, ITSELF, &typed, unit);
    for (uint16_t at = 0; err == FC_OK && fc_concept_kind(concept, &at); at++)
        err = add_concept(run, at, KIND, &typed, unit);
    return err;
}

enum fc_err fc_run_synonym(struct fc_search_run *run, const struct fc_concept_word *word,
                           struct fc_span typed, struct fc_unit *unit)
{
    struct fc_docs *tiers[FC_TIERS] = {0};
    struct fc_phrase_stems terms;
    if (run->query->declined_count > 0 && is_declined(run, word->text))
        return FC_OK;
    enum fc_err err = fc_run_synonym_docs(run, word, &terms, tiers);
    if (err == FC_OK && !fc_tiers_empty(tiers)) {
        mark(run, word, FC_VIA_SYNONYM, fc_span(terms.text, terms.len));
        fc_run_also(run, typed, word->text, fc_stem_language_code(word->language));
        fc_tiers_merge(unit->tiers + FC_TIERS, tiers);
    }
    fc_tiers_finish(tiers);
    return err;
}

enum fc_err fc_run_broader(struct fc_search_run *run, uint16_t concept, uint16_t broader,
                           struct fc_span typed, struct fc_unit *unit)
{
    struct fc_concept_word word;
    uint32_t missing = run->languages;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; fc_concept_word(concept, i, &word); i++)
        missing &= ~((uint32_t)!word.related << word.language);
    for (uint32_t i = 0; missing && err == FC_OK && fc_concept_word(broader, i, &word); i++)
        if (!word.loose && !word.variant && missing & 1u << word.language)
            err = fc_run_synonym(run, &word, typed, unit);
    return err;
}

/* -- related concepts -------------------------------------------------------------------------- */

static enum fc_err add_related(struct fc_search_run *run, uint16_t concept, enum side side,
                               struct fc_unit *unit)
{
    return add_concept(run, concept, side, NULL, unit);
}

/* Whether another word of the query means a related concept, or is related to it too. One word of a
 * document must not count for both. */
static bool is_shared(const struct fc_search_run *run, const struct fc_unit *unit, uint16_t related)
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

static enum fc_err add_near(struct fc_search_run *run, struct fc_unit *unit)
{
    struct fc_concept concept = fc_concept(unit->concept);
    enum fc_err err = add_related(run, unit->concept, AROUND, unit);
    if (err == FC_OK && unit->alone != FC_CONCEPT_NONE)
        err = add_related(run, unit->alone, ITSELF, unit);
    for (size_t k = 0; k < FC_CONCEPT_NEAR_MAX && err == FC_OK; k++)
        if (concept.near[k] != FC_CONCEPT_NONE && !is_shared(run, unit, concept.near[k]))
            err = add_related(run, concept.near[k], ITSELF, unit);
    return err;
}

/* "Building application" for "building permit". */
static enum fc_err add_narrower(struct fc_search_run *run, struct fc_unit *unit)
{
    enum fc_err err = FC_OK;
    for (uint16_t at = 0; err == FC_OK && fc_concept_narrower(unit->concept, &at); at++)
        err = add_related(run, at, ITSELF, unit);
    return err;
}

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
            err = add_near(run, unit);
        if (err == FC_OK && unit->concept != FC_CONCEPT_NONE && narrower)
            err = add_narrower(run, unit);
    }
    return err;
}
