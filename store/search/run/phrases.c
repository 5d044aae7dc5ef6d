/* Phrase matching. The index has no word positions, so candidate texts are read. */
#include <string.h>

#include "store/model/description/document.h"
#include "store/search/read/members.h"
#include "store/search/read/places.h"
#include "store/search/run/priv.h"
#include "store/search/run/subset.h"

enum { DOCUMENT_COST_BYTES = 256 }; /* finding a document takes as long as reading this much */
enum { READ, HAVING };              /* the sets that are cached for a phrase */

struct looking {
    struct fc_span phrase;
    enum fc_query_field field;
    bool found;
};

static bool field_has(enum fc_query_field field, enum fc_document_tier tier)
{
    static const enum fc_query_field fields[FC_TIERS] = {FC_QUERY_NAME, FC_QUERY_KEYWORD,
                                                         FC_QUERY_PROVIDER, FC_QUERY_DESCRIPTION,
                                                         FC_QUERY_DESCRIPTION};
    return field == FC_QUERY_ANY || field == fields[tier];
}

/* Whether the words follow one another from the current position of `text`. */
static bool follows(struct fc_word_reader text, struct fc_span phrase)
{
    struct fc_word_reader wanted = fc_word_reader(phrase);
    struct fc_word word, other;
    while (fc_word_next(&wanted, &word))
        if (!fc_word_next(&text, &other) || other.len != word.len ||
            memcmp(other.text, word.text, word.len) != 0)
            return false;
    return true;
}

static void look_for(void *ctx, const struct fc_document_text *text)
{
    struct looking *looking = ctx;
    struct fc_word_reader reader = fc_word_reader(text->text);
    struct fc_word word;
    if (looking->found || !field_has(looking->field, text->tier))
        return;
    do
        looking->found = follows(reader, looking->phrase);
    while (!looking->found && fc_word_next(&reader, &word));
}

/* A name from the provider's own entry or a certificate is searched as if it were in the document.
 */
static enum fc_err look_in_provider(struct fc_search_run *run, uint32_t doc,
                                    const struct fc_document *document, struct looking *looking)
{
    struct fc_document_text text = {.tier = FC_TIER_PROVIDER};
    const struct fc_provider_place *place = NULL;
    struct fc_index_doc row;
    bool nobody = !document->provider && !document->provider_name &&
                  fc_document_is_offer(fc_span_str(document->kind));
    if (looking->found || (!document->provider && !nobody) ||
        !field_has(looking->field, FC_TIER_PROVIDER))
        return FC_OK;
    enum fc_err err = fc_run_doc(run, doc, &row);
    if (err == FC_OK && nobody)
        err = fc_run_member_name(run, row.generation, &text.text);
    else if (err == FC_OK)
        err = fc_run_place(run, fc_span_str(document->provider), row.generation, &place);
    if (err == FC_OK && place)
        err = fc_run_place_name(run, place, &text.text);
    if (err == FC_OK)
        look_for(looking, &text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* `text` is that of `doc`. */
static enum fc_err has_phrase(struct fc_search_run *run, uint32_t doc,
                              const struct fc_run_text *text, const struct fc_query_term *term,
                              bool *has)
{
    struct fc_document document;
    struct looking looking = {.phrase = fc_run_value(run, term), .field = term->field};
    struct fc_search_run *part = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_text_read(text, &document, look_for, &looking);
    if (err == FC_OK) {
        err = look_in_provider(part, doc, &document, &looking);
        fc_document_finish(&document);
    }
    *has = looking.found;
    return err == FC_E_NOMEM ? err : FC_OK;
}

static enum fc_err keep_phrases(struct fc_search_run *run, struct fc_docs *docs, bool *all)
{
    struct fc_run_text text = {0};
    uint32_t list[FC_PHRASE_DOCS_MAX];
    enum fc_err err = FC_OK;
    *all = fc_docs_count(docs) <= FC_PHRASE_DOCS_MAX;
    if (!*all)
        return FC_OK;
    size_t read = fc_docs_up(docs, 0, list, FC_PHRASE_DOCS_MAX);
    fc_run_prefetch_docs(run, list, read, true);
    for (size_t i = 0; i < read && err == FC_OK; i++) {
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

/* Adds the cached sets of a phrase to `sets`; with `keep`, then caches the union. */
static void merge_cached(struct fc_phrase_checks *checks, struct fc_span key,
                         struct fc_docs *sets[FC_TIERS], bool keep)
{
    pthread_mutex_lock(&checks->mutex);
    const struct fc_cached_postings *cached = fc_cache_find(&checks->cache, key);
    for (unsigned i = READ; cached && i <= HAVING; i++)
        fc_docs_or(sets[i], cached->tiers[i]);
    if (keep)
        fc_postings_cache_copy(&checks->cache, key, sets);
    pthread_mutex_unlock(&checks->mutex);
}

/* Reads those of `docs` that have not been read for this phrase, until the slice is used up. */
static enum fc_err read_slice(struct fc_search_run *run, const struct fc_query_term *term,
                              struct fc_span key, struct fc_docs *docs,
                              struct fc_docs *sets[FC_TIERS])
{
    struct fc_run_text text = {0};
    enum fc_err err = FC_OK;
    uint32_t list[64];
    size_t count;
    merge_cached(run->slice->checks, key, sets, false);
    fc_docs_minus(docs, sets[READ]);
    if (fc_docs_count(docs) == 0)
        return FC_OK;
    while (err == FC_OK && (count = fc_docs_up(docs, 0, list, sizeof list / sizeof list[0]))) {
        fc_run_prefetch_docs(run, list, count, true);
        for (size_t i = 0; i < count; i++) {
            bool has = false;
            err = run->slice->bytes_left > 0 ? fc_run_content(run, list[i], &text) : FC_E_AGAIN;
            err = err == FC_OK ? has_phrase(run, list[i], &text, term, &has) : err;
            if (err != FC_OK)
                break;
            run->slice->bytes_left -= DOCUMENT_COST_BYTES + (int64_t)text.plain.len;
            fc_docs_remove(docs, list[i]);
            fc_docs_add(sets[READ], list[i]);
            if (has)
                fc_docs_add(sets[HAVING], list[i]);
        }
    }
    merge_cached(run->slice->checks, key, sets, true);
    fc_run_text_finish(&text);
    return err;
}

/* A number stands for one content within an epoch, so what was read stays true after a commit,
 * unless a provider's name has changed. */
static enum fc_err keep_in_slices(struct fc_search_run *run, struct fc_phrase phrase)
{
    const struct fc_query_term *term = &run->query->terms[phrase.term];
    struct {
        uint64_t epoch, field, providers;
        char text[FC_QUERY_TEXT_BYTES_MAX];
    } key = {.epoch = run->epoch, .field = term->field};
    struct fc_docs *docs = NULL, *sets[FC_TIERS] = {fc_docs_create(), fc_docs_create()};
    memcpy(key.text, fc_run_value(run, term).data, term->len);
    enum fc_err err =
        sets[READ] && sets[HAVING] ? fc_run_words(run, term, NULL, &docs) : FC_E_NOMEM;
    if (err == FC_OK && field_has(term->field, FC_TIER_PROVIDER))
        err = fc_run_places_digest(run, &key.providers);
    if (err == FC_OK) {
        fc_docs_and(docs, run->found);
        err = read_slice(run, term, fc_span(&key, sizeof key - sizeof key.text + term->len), docs,
                         sets);
    }
    (phrase.negated ? fc_docs_minus : fc_docs_and)(run->found, sets[HAVING]);
    fc_docs_destroy(docs);
    fc_tiers_finish(sets);
    return err;
}

enum fc_err fc_run_phrases(struct fc_search_run *run)
{
    if (run->slice) {
        enum fc_err err = FC_OK;
        for (uint32_t i = 0; i < run->phrase_count && err == FC_OK; i++)
            err = keep_in_slices(run, run->phrases[i]);
        return err;
    }
    bool all = false;
    enum fc_err err = run->open ? keep_phrases(run, run->open, &all) : FC_OK;
    if (err == FC_OK && all) {
        fc_docs_and(run->found, run->open);
        return FC_OK;
    }
    if (err == FC_OK)
        err = keep_phrases(run, run->found, &all);
    run->result->at_most = run->result->at_most || (err == FC_OK && !all);
    return err;
}
