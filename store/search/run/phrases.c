/* Phrase matching. The index has no word positions, so it only finds the documents that have all of
 * a phrase's words. Their texts are then read to check the order, and `run->found`, the set of
 * matches, is narrowed. There are two modes:
 * - Normally, at most FC_PHRASE_DOCS_MAX documents are read. If there are more, none is checked,
 *   and the result's total is marked as an upper bound (`at_most`).
 * - With `run->slice`, any number are checked, over several searches that each have a budget of
 *   bytes to read. The outcomes are kept in a shared cache (subset.h). */
#include <string.h>

#include "store/model/description/document.h"
#include "store/search/read/members.h"
#include "store/search/read/places.h"
#include "store/search/run/priv.h"
#include "store/search/run/subset.h"

enum { DOCUMENT_COST_BYTES = 256 }; /* finding a document takes as long as reading this much */

/* A phrase has two cached sets: the documents that were read, and those that have it. The cache
 * holds arrays of FC_TIERS sets, of which these use the first two. */
enum { CHECKED, MATCHING };

struct phrase_search {
    struct fc_span phrase;
    enum fc_query_field field;
    bool found;
};

/* Whether a query on `field` searches the texts of this tier. The tiers of a document are its name,
 * keywords, provider, text and details. */
static bool field_covers_tier(enum fc_query_field field, enum fc_document_tier tier)
{
    static const enum fc_query_field fields[FC_TIERS] = {FC_QUERY_NAME, FC_QUERY_KEYWORD,
                                                         FC_QUERY_PROVIDER, FC_QUERY_DESCRIPTION,
                                                         FC_QUERY_DESCRIPTION};
    return field == FC_QUERY_ANY || field == fields[tier];
}

static bool starts_with_phrase(struct fc_word_reader text, struct fc_span phrase)
{
    struct fc_word_reader wanted = fc_word_reader(phrase);
    struct fc_word word, other;
    while (fc_word_next(&wanted, &word))
        if (!fc_word_next(&text, &other) || other.len != word.len ||
            memcmp(other.text, word.text, word.len) != 0)
            return false;
    return true;
}

static void search_text(void *ctx, const struct fc_document_text *text)
{
    struct phrase_search *search = ctx;
    struct fc_word_reader reader = fc_word_reader(text->text);
    struct fc_word word;
    if (search->found || !field_covers_tier(search->field, text->tier))
        return;
    do
        search->found = starts_with_phrase(reader, search->phrase);
    while (!search->found && fc_word_next(&reader, &word));
}

/* Searches the provider's name when that is not in the document itself, but comes from the
 * provider's own entry or from a certificate. `document->provider` is the provider's identifier. A
 * document that gives only a name needs no lookup. */
static enum fc_err search_provider_name(struct fc_search_run *run, uint32_t doc,
                                        const struct fc_document *document,
                                        struct phrase_search *search)
{
    struct fc_document_text text = {.tier = FC_TIER_PROVIDER};
    const struct fc_provider_place *place = NULL;
    struct fc_index_doc row;
    bool names_no_provider = !document->provider && !document->provider_name &&
                             fc_document_is_offer(fc_span_str(document->kind));
    if (search->found || (!document->provider && !names_no_provider) ||
        !field_covers_tier(search->field, FC_TIER_PROVIDER))
        return FC_OK;

    enum fc_err err = fc_run_doc(run, doc, &row);
    /* An offer that names no provider is attributed to the participant that published it. Otherwise
     * the provider's "place" is looked up, which is the entry or certificate that describes it. */
    if (err == FC_OK && names_no_provider)
        err = fc_run_member_name(run, row.generation, &text.text);
    else if (err == FC_OK)
        err = fc_run_place(run, fc_span_str(document->provider), row.generation, &place);
    if (err == FC_OK && place)
        err = fc_run_place_name(run, place, &text.text);
    if (err == FC_OK)
        search_text(search, &text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* Tests whether `doc`, whose content is `text`, has the term's phrase. An unreadable one does
 * not. */
static enum fc_err has_phrase(struct fc_search_run *run, uint32_t doc,
                              const struct fc_run_text *text, const struct fc_query_term *term,
                              bool *has)
{
    struct fc_document document;
    struct phrase_search search = {.phrase = fc_run_value(run, term), .field = term->field};
    /* Find the replica that holds the document. This also converts `doc` to that replica's
     * numbering. */
    struct fc_search_run *part = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_text_read(text, &document, search_text, &search);
    if (err == FC_OK) {
        err = search_provider_name(part, doc, &document, &search);
        fc_document_finish(&document);
    }
    *has = search.found;
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Narrows `docs` to those that satisfy all of the query's phrases. If there are too many to read,
 * they are left unchanged and `*checked` is false. */
static enum fc_err keep_phrases(struct fc_search_run *run, struct fc_docs *docs, bool *checked)
{
    struct fc_run_text text = {0};
    uint32_t list[FC_PHRASE_DOCS_MAX];
    enum fc_err err = FC_OK;
    *checked = fc_docs_count(docs) <= FC_PHRASE_DOCS_MAX;
    if (!*checked)
        return FC_OK;

    size_t count = fc_docs_up(docs, 0, list, FC_PHRASE_DOCS_MAX);
    fc_run_prefetch_docs(run, list, count, true); /* true: with their contents */
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool stays = true, has;
        err = fc_run_content(run, list[i], &text);
        for (uint32_t k = 0; k < run->phrase_count && err == FC_OK && stays; k++) {
            err = has_phrase(run, list[i], &text, &run->query->terms[run->phrases[k].term], &has);
            stays = has != run->phrases[k].negated;
        }
        if (err == FC_OK && !stays)
            fc_docs_remove(docs, list[i]);
    }
    fc_run_text_finish(&text);
    return err;
}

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

/* Loads the phrase's cached `sets`, checks those of `docs` that are not in them yet, and caches the
 * result. Checked documents are removed from `docs`. Returns FC_E_AGAIN when the slice's budget is
 * used up (subset.h). */
static enum fc_err check_within_budget(struct fc_search_run *run, const struct fc_query_term *term,
                                       struct fc_span key, struct fc_docs *docs,
                                       struct fc_docs *sets[FC_TIERS])
{
    struct fc_run_text text = {0};
    enum fc_err err = FC_OK;
    uint32_t list[64];
    merge_cached(run->slice->checks, key, sets, false); /* only load */
    fc_docs_minus(docs, sets[CHECKED]);
    if (fc_docs_count(docs) == 0)
        return FC_OK;

    while (err == FC_OK) {
        const size_t count = fc_docs_up(docs, 0, list, sizeof list / sizeof list[0]);
        if (count == 0)
            break;
        fc_run_prefetch_docs(run, list, count, true); /* true: with their contents */
        for (size_t i = 0; i < count; i++) {
            bool has = false;
            if (run->slice->bytes_left > 0)
                err = fc_run_content(run, list[i], &text);
            else
                err = FC_E_AGAIN;
            if (err == FC_OK)
                err = has_phrase(run, list[i], &text, term, &has);
            if (err != FC_OK)
                break;
            run->slice->bytes_left -= DOCUMENT_COST_BYTES + (int64_t)text.plain.len;
            fc_docs_remove(docs, list[i]);
            fc_docs_add(sets[CHECKED], list[i]);
            if (has)
                fc_docs_add(sets[MATCHING], list[i]);
        }
    }
    merge_cached(run->slice->checks, key, sets, true); /* store the progress */
    fc_run_text_finish(&text);
    return err;
}

/* Narrows run->found by one phrase, using the shared cache. A document number stands for the same
 * content until the index is rebuilt, which changes `run->epoch`. So cached results stay true after
 * a commit, unless a provider's name has changed. */
static enum fc_err keep_phrase_with_cache(struct fc_search_run *run, struct fc_phrase phrase)
{
    const struct fc_query_term *term = &run->query->terms[phrase.term];
    /* The cache key. `providers` is a digest that changes with the providers' names. Only the used
     * part of `text` counts. */
    struct {
        uint64_t epoch, field, providers;
        char text[FC_QUERY_TEXT_BYTES_MAX];
    } key = {.epoch = run->epoch, .field = term->field};
    struct fc_docs *docs = NULL, *sets[FC_TIERS] = {fc_docs_create(), fc_docs_create()};
    memcpy(key.text, fc_run_value(run, term).data, term->len);

    /* Set `docs` to the matches that have all of the phrase's words, and check their texts. */
    enum fc_err err = FC_E_NOMEM;
    if (sets[CHECKED] && sets[MATCHING])
        err = fc_run_words(run, term, NULL, &docs);
    if (err == FC_OK && field_covers_tier(term->field, FC_TIER_PROVIDER))
        err = fc_run_places_digest(run, &key.providers);
    if (err == FC_OK) {
        fc_docs_and(docs, run->found);
        err = check_within_budget(
            run, term, fc_span(&key, sizeof key - sizeof key.text + term->len), docs, sets);
    }

    if (phrase.negated)
        fc_docs_minus(run->found, sets[MATCHING]);
    else
        fc_docs_and(run->found, sets[MATCHING]);
    fc_docs_destroy(docs);
    fc_tiers_finish(sets);
    return err;
}

/* Narrows `run->found` to the documents that satisfy all of the query's phrases. */
enum fc_err fc_run_phrases(struct fc_search_run *run)
{
    if (run->slice) {
        enum fc_err err = FC_OK;
        for (uint32_t i = 0; i < run->phrase_count && err == FC_OK; i++)
            err = keep_phrase_with_cache(run, run->phrases[i]);
        return err;
    }

    /* If the user has selected facet values, `run->open` has the matches without those selections.
     * Facets are counted on that larger set, so try to check all of it first. */
    bool checked = false;
    enum fc_err err = FC_OK;
    if (run->open)
        err = keep_phrases(run, run->open, &checked);
    if (err == FC_OK && checked) {
        fc_docs_and(run->found, run->open);
        return FC_OK;
    }
    if (err == FC_OK)
        err = keep_phrases(run, run->found, &checked);
    if (err == FC_OK && !checked)
        run->result->at_most = true;
    return err;
}
