#include "store/search/run/phrases.h"

#include <assert.h>
#include <string.h>

#include "store/index/analyser/quantity_terms.h"
#include "store/search/read/places.h"
#include "store/search/run/inherited_phrases.h"
#include "store/search/run/phrase_text.h"
#include "store/search/run/priv.h"
#include "store/search/run/subset.h"

enum { PREFETCHED_DOCS = 64 };

/* -- what the index knows ---------------------------------------------------------------------- */

bool fc_term_is_phrase(const struct fc_query *query, const struct fc_query_term *term)
{
    struct fc_word_reader reader = fc_word_reader(fc_span(query->text + term->at, term->len));
    struct fc_word word;
    return term->match == FC_QUERY_PHRASE && fc_word_next(&reader, &word) &&
           fc_word_next(&reader, &word);
}

/* The documents that may have a phrase although their own index terms say otherwise: those that are
 * indexed only in part, and those whose provider's name, which may be another entry's, has all the
 * words. */
static enum fc_err find_exceptions(struct fc_search_run *run, const struct fc_query_term *term,
                                   struct fc_docs **docs)
{
    static const uint8_t truncated[] = {FC_TERM_LANGUAGE, FC_TERM_TRUNCATED};
    struct fc_query_term in_provider = *term;
    enum fc_err err = FC_OK;
    in_provider.field = FC_QUERY_PROVIDER;
    if (fc_field_covers_tier(term->field, FC_TIER_PROVIDER)) {
        const uint32_t form_count = run->form_count;
        err = fc_run_words(run, &in_provider, nullptr, docs);
        run->form_count = form_count;
    } else if (!(*docs = fc_docs_create())) {
        err = FC_E_NOMEM;
    }
    if (err != FC_OK)
        return err;
    return fc_run_item(run, FC_TIER_TEXT, fc_span(truncated, sizeof truncated), *docs);
}

static enum fc_err keep_with_term(struct fc_search_run *run, enum fc_query_field field,
                                  struct fc_span term, struct fc_docs *docs)
{
    struct fc_docs *with_term = fc_docs_create();
    enum fc_err err = with_term ? FC_OK : FC_E_NOMEM;
    for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
        if (fc_field_covers_tier(field, (enum fc_document_tier)tier))
            err = fc_run_item(run, (uint8_t)tier, term, with_term);
    fc_docs_and(docs, with_term);
    fc_docs_destroy(with_term);
    return err;
}

/* Keeps the documents with each quantity of the phrase. `*is_decided` says whether one quantity is
 * the whole phrase. */
static enum fc_err keep_quantities(struct fc_search_run *run, const struct fc_phrase *phrase,
                                   struct fc_docs *docs, bool *is_decided)
{
    struct fc_word_reader reader = fc_word_reader(phrase->text);
    struct fc_word word, next;
    uint8_t term[FC_WORD_BYTES_MAX];
    enum fc_err err = fc_word_next(&reader, &word) ? FC_OK : FC_E_ARG;
    for (size_t pairs = 0; err == FC_OK && fc_word_next(&reader, &next); pairs++, word = next) {
        const size_t len = fc_quantity_term(&word, &next, term);
        *is_decided = pairs == 0 && len > 0;
        if (len > 0)
            err = keep_with_term(run, phrase->field, fc_span(term, len), docs);
    }
    return err;
}

static void add_phrase(struct fc_search_run *run, struct fc_phrase phrase)
{
    assert(run->phrase_count < sizeof run->phrases / sizeof run->phrases[0]);
    run->phrases[run->phrase_count++] = phrase;
}

enum fc_err fc_phrases_add_term(struct fc_search_run *run, const struct fc_query_term *term,
                                bool negated, struct fc_docs *docs)
{
    struct fc_phrase phrase = {fc_run_value(run, term), term->field, negated, nullptr};
    bool is_decided = false;
    enum fc_err err = find_exceptions(run, term, &phrase.unchecked);
    add_phrase(run, phrase);
    /* An excluded phrase may stand in the part of a document that is not indexed. */
    if (err == FC_OK && !negated)
        fc_docs_and(phrase.unchecked, docs);
    if (err == FC_OK)
        err = keep_quantities(run, &phrase, docs, &is_decided);
    if (err != FC_OK)
        return err;
    if (is_decided)
        fc_docs_minus(phrase.unchecked, docs);
    else
        fc_docs_or(phrase.unchecked, docs);
    (negated ? fc_docs_minus : fc_docs_or)(docs, phrase.unchecked);
    return FC_OK;
}

void fc_phrases_require(struct fc_search_run *run, struct fc_span text, struct fc_docs *unchecked)
{
    add_phrase(run, (struct fc_phrase){text, FC_QUERY_ANY, false, unchecked});
}

void fc_phrases_exempt(struct fc_search_run *run, const struct fc_docs *docs)
{
    for (uint32_t i = 0; i < run->phrase_count; i++)
        fc_docs_minus(run->phrases[i].unchecked, docs);
}

bool fc_phrases_any_unchecked(const struct fc_search_run *run, const struct fc_docs *docs)
{
    for (uint32_t i = 0; i < run->phrase_count; i++)
        if (fc_docs_count_and(run->phrases[i].unchecked, docs) > 0)
            return true;
    return false;
}

bool fc_phrases_is_unchecked(const struct fc_search_run *run, uint32_t doc)
{
    for (uint32_t i = 0; i < run->phrase_count; i++)
        if (fc_docs_has(run->phrases[i].unchecked, doc))
            return true;
    return false;
}

void fc_phrases_finish(struct fc_search_run *run)
{
    for (uint32_t i = 0; i < run->phrase_count; i++)
        fc_docs_destroy(run->phrases[i].unchecked);
    fc_run_text_finish(&run->phrase_text);
}

/* -- reading documents ------------------------------------------------------------------------- */

/* Looks for a phrase in the document that was read last. */
static enum fc_err find_in_text(struct fc_search_run *run, const struct fc_phrase *phrase,
                                uint32_t doc, bool *occurs)
{
    const struct fc_run_text *text = &run->phrase_text;
    run->phrase_bytes += FC_PHRASE_DOC_COST_BYTES + text->plain.len + text->extras.supplement.len;
    return fc_text_has_phrase(run, doc, text, phrase, occurs);
}

enum fc_err fc_phrase_occurs(struct fc_search_run *run, const struct fc_phrase *phrase,
                             uint32_t doc, bool *occurs)
{
    const enum fc_err err = fc_run_content(run, doc, &run->phrase_text);
    *occurs = false;
    return err == FC_OK ? find_in_text(run, phrase, doc, occurs) : err;
}

enum fc_err fc_phrases_check(struct fc_search_run *run, uint32_t doc, bool *passes)
{
    *passes = true;
    if (!fc_phrases_is_unchecked(run, doc))
        return FC_OK;
    enum fc_err err = fc_run_content(run, doc, &run->phrase_text);
    for (uint32_t i = 0; i < run->phrase_count && err == FC_OK; i++) {
        struct fc_phrase *phrase = &run->phrases[i];
        bool occurs = false;
        if (*passes && fc_docs_has(phrase->unchecked, doc)) {
            err = find_in_text(run, phrase, doc, &occurs);
            *passes = occurs != phrase->negated;
        }
        fc_docs_remove(phrase->unchecked, doc);
    }
    struct fc_docs *const sets[] = {run->found, run->open, run->base};
    for (size_t i = 0; i < sizeof sets / sizeof sets[0] && !*passes; i++)
        if (sets[i])
            fc_docs_remove(sets[i], doc);
    return err;
}

/* Checks the unchecked documents among `docs` if they are few. Leaves some reading for the page. */
static enum fc_err check_if_few(struct fc_search_run *run, const struct fc_docs *docs)
{
    enum { BYTES_FOR_PAGE = FC_PHRASE_READ_BYTES_MAX / 16 };
    uint32_t list[FC_PHRASE_DOCS_MAX];
    struct fc_docs *unchecked = fc_docs_create();
    if (!unchecked)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < run->phrase_count; i++)
        fc_docs_or(unchecked, run->phrases[i].unchecked);
    fc_docs_and(unchecked, docs);
    const bool are_few = fc_docs_count(unchecked) <= FC_PHRASE_DOCS_MAX;
    const size_t count = are_few ? fc_docs_up(unchecked, 0, list, FC_PHRASE_DOCS_MAX) : 0;
    fc_docs_destroy(unchecked);

    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool passes;
        if (run->phrase_bytes + BYTES_FOR_PAGE >= FC_PHRASE_READ_BYTES_MAX)
            break;
        if (i % PREFETCHED_DOCS == 0)
            fc_run_prefetch_docs(run, list + i,
                                 count - i < PREFETCHED_DOCS ? count - i : PREFETCHED_DOCS, true);
        err = fc_phrases_check(run, list[i], &passes);
    }
    return err;
}

/* -- in slices --------------------------------------------------------------------------------- */

/* A phrase has two cached sets: the documents that were read, and those that have it. The cache
 * holds arrays of FC_TIERS sets, of which these use the first two. */
enum { CHECKED, MATCHING };

enum { SLICE_DOC_COST_BYTES = 256 };

/* Adds the cached sets of a phrase to `sets` and, if `store`, caches the result. */
static void merge_cached(struct fc_phrase_checks *checks, struct fc_span key,
                         struct fc_docs *sets[FC_TIERS], bool store)
{
    pthread_mutex_lock(&checks->mutex);
    const struct fc_cached_postings *cached = fc_cache_find(&checks->cache, key);
    for (unsigned i = CHECKED; cached && i <= MATCHING; i++)
        fc_docs_or(sets[i], cached->tiers[i]);
    if (store)
        fc_postings_cache_copy(&checks->cache, key, sets);
    pthread_mutex_unlock(&checks->mutex);
}

/* Learning that a size does not inherit a phrase costs two more parses, so a slice soon stops
 * trying. */
enum { INHERITANCE_TRIES = 4 };

/* `doc` has just been read, and has the phrase. Settles those of `docs` that inherit it alike. */
static enum fc_err settle_other_sizes(struct fc_search_run *run, const struct fc_phrase *phrase,
                                      uint32_t doc, struct fc_docs *docs,
                                      struct fc_docs *sets[FC_TIERS], unsigned *tries_left)
{
    if (*tries_left == 0 || !fc_inherited_phrase_is_possible(&run->phrase_text))
        return FC_OK;
    struct fc_docs *sizes = fc_docs_create();
    if (!sizes)
        return FC_E_NOMEM;
    const enum fc_err err = fc_inherited_phrase_spread(run, phrase, doc, docs, sizes);
    if (fc_docs_count(sizes) == 0)
        (*tries_left)--;
    fc_docs_minus(docs, sizes);
    fc_docs_or(sets[CHECKED], sizes);
    fc_docs_or(sets[MATCHING], sizes);
    fc_docs_destroy(sizes);
    return err;
}

/* Checks those of `docs` that are not in `sets` yet, and adds them. Empties `docs`, or returns
 * FC_E_AGAIN when the slice's budget is used up. */
static enum fc_err check_within_slice(struct fc_search_run *run, const struct fc_phrase *phrase,
                                      struct fc_docs *docs, struct fc_docs *sets[FC_TIERS])
{
    uint32_t list[PREFETCHED_DOCS];
    unsigned tries_left = INHERITANCE_TRIES;
    fc_docs_minus(docs, sets[CHECKED]);
    for (size_t count; (count = fc_docs_up(docs, 0, list, PREFETCHED_DOCS)) > 0;) {
        fc_run_prefetch_docs(run, list, count, true); /* true: with their contents */
        for (size_t i = 0; i < count; i++) {
            bool occurs = false;
            if (!fc_docs_has(docs, list[i]))
                continue; /* settled with another size of its service */
            if (run->slice->bytes_left <= 0)
                return FC_E_AGAIN;
            enum fc_err err = fc_phrase_occurs(run, phrase, list[i], &occurs);
            if (err != FC_OK)
                return err;
            run->slice->bytes_left -= SLICE_DOC_COST_BYTES + (int64_t)run->phrase_text.plain.len;
            fc_docs_remove(docs, list[i]);
            fc_docs_add(sets[CHECKED], list[i]);
            if (!occurs)
                continue;
            fc_docs_add(sets[MATCHING], list[i]);
            err = settle_other_sizes(run, phrase, list[i], docs, sets, &tries_left);
            if (err != FC_OK)
                return err;
        }
    }
    return FC_OK;
}

/* Checks all matches for one phrase, using the shared cache. A document number stands for the same
 * content until the index is rebuilt, which changes `run->epoch`. So cached results stay true after
 * a commit, unless a provider's name has changed. */
static enum fc_err check_with_cache(struct fc_search_run *run, struct fc_phrase *phrase)
{
    /* `providers` is a digest that changes with the providers' names. */
    struct {
        uint64_t epoch, field, providers;
        char text[FC_QUERY_TEXT_BYTES_MAX];
    } key = {.epoch = run->epoch, .field = phrase->field};
    const struct fc_span used_key = fc_span(&key, sizeof key - sizeof key.text + phrase->text.len);
    struct fc_docs *docs = fc_docs_and_of(phrase->unchecked, run->found);
    struct fc_docs *sets[FC_TIERS] = {fc_docs_create(), fc_docs_create()};
    enum fc_err err = docs && sets[CHECKED] && sets[MATCHING] ? FC_OK : FC_E_NOMEM;
    memcpy(key.text, phrase->text.data, phrase->text.len);
    if (err == FC_OK && fc_field_covers_tier(phrase->field, FC_TIER_PROVIDER))
        err = fc_run_places_digest(run, &key.providers);
    if (err == FC_OK) {
        merge_cached(run->slice->checks, used_key, sets, false);
        const uint64_t checked = fc_docs_count(sets[CHECKED]);
        err = check_within_slice(run, phrase, docs, sets);
        if (fc_docs_count(sets[CHECKED]) > checked)
            merge_cached(run->slice->checks, used_key, sets, true);
    }
    if (err == FC_OK) { /* `unchecked` becomes the documents that fail */
        (phrase->negated ? fc_docs_and : fc_docs_minus)(phrase->unchecked, sets[MATCHING]);
        fc_docs_minus(run->found, phrase->unchecked);
    }
    fc_docs_destroy(docs);
    fc_tiers_finish(sets);
    return err;
}

enum fc_err fc_phrases_check_matches(struct fc_search_run *run)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; run->slice && i < run->phrase_count && err == FC_OK; i++)
        err = check_with_cache(run, &run->phrases[i]);
    if (run->slice || run->phrase_count == 0)
        return err;
    /* Facets from which values were chosen are counted on `open`, the matches without them. */
    err = check_if_few(run, run->found);
    return err == FC_OK && run->open ? check_if_few(run, run->open) : err;
}
