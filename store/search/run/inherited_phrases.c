#include "store/search/run/inherited_phrases.h"

#include "store/index/analyser/machine_values.h"
#include "store/index/postings/supplements.h"
#include "store/search/run/phrase_text.h"
#include "store/search/run/priv.h"
#include "store/search/run/subset.h"

enum { COMPARISON_COST_BYTES = 32 }; /* comparing a supplement counts as reading this much */

/* Returns the IRI of the service that the whole supplement comes through, or an empty span. */
static struct fc_span only_service(struct fc_span supplement)
{
    struct fc_span service = {};
    struct fc_linked_entry linked;
    while (fc_supplement_next(&supplement, &linked)) {
        if (!linked.is_secondary)
            return (struct fc_span){};
        if (linked.is_service)
            service = linked.iri;
    }
    return service;
}

bool fc_inherited_phrase_is_possible(const struct fc_run_text *text)
{
    return only_service(fc_buf_span(&text->extras.supplement)).len > 0;
}

/* Only keywords are considered, because a size adds its own to them. Other texts, such as those of
 * its sites, may replace the service's. */
static enum fc_err is_inherited_keyword(struct fc_search_run *run, const struct fc_phrase *phrase,
                                        uint32_t doc, bool *is_inherited)
{
    const struct fc_phrase in_keywords = {.text = phrase->text, .field = FC_QUERY_KEYWORD};
    const struct fc_run_text own_text = {.plain = run->phrase_text.plain};
    bool is_own = false;
    *is_inherited = false;
    if (!fc_field_covers_tier(phrase->field, FC_TIER_KEYWORD))
        return FC_OK;
    const enum fc_err err = fc_text_has_phrase(run, doc, &own_text, &in_keywords, &is_own);
    if (err != FC_OK || is_own)
        return err;
    return fc_text_has_phrase(run, doc, &run->phrase_text, &in_keywords, is_inherited);
}

/* Narrows `docs` to those that have every word of the phrase among their keywords. */
static enum fc_err keep_with_keywords(struct fc_search_run *run, struct fc_span phrase,
                                      struct fc_docs *docs)
{
    struct fc_word_reader reader = fc_word_reader(phrase);
    struct fc_word word;
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_word_next(&reader, &word)) {
        struct fc_docs *with_word = fc_docs_create();
        if (!with_word)
            return FC_E_NOMEM;
        err = fc_run_item(run, FC_TIER_KEYWORD, fc_span(word.text, word.len), with_word);
        fc_docs_and(docs, with_word);
        fc_docs_destroy(with_word);
    }
    return err;
}

/* Naming the same service is not enough: a size may be of another feed, or still have the service's
 * statements from before a change. */
static enum fc_err add_with_supplement(struct fc_search_run *run, const struct fc_docs *sizes,
                                       struct fc_span supplement, struct fc_docs *matching)
{
    uint32_t doc;
    for (uint32_t from = 0; run->slice->bytes_left > 0 && fc_docs_up(sizes, from, &doc, 1);
         from = doc + 1) {
        struct fc_index_doc location;
        struct fc_span other;
        enum fc_err err = fc_run_doc(run, doc, &location);
        if (err == FC_OK)
            err = fc_supplement_get(run->txn, location.generation, &location.key_hash, &other);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_E_CORRUPT : err;
        if (fc_span_eq(other, supplement))
            fc_docs_add(matching, doc);
        run->slice->bytes_left -= COMPARISON_COST_BYTES;
    }
    return FC_OK;
}

enum fc_err fc_inherited_phrase_spread(struct fc_search_run *run, const struct fc_phrase *phrase,
                                       uint32_t doc, const struct fc_docs *candidates,
                                       struct fc_docs *matching)
{
    const struct fc_span supplement = fc_buf_span(&run->phrase_text.extras.supplement);
    bool is_inherited;
    enum fc_err err = is_inherited_keyword(run, phrase, doc, &is_inherited);
    if (err != FC_OK || !is_inherited)
        return err;
    struct fc_docs *sizes = fc_docs_create();
    if (!sizes)
        return FC_E_NOMEM;
    const struct fc_filter_item item = fc_variant_item(only_service(supplement));
    err = fc_run_item(run, FC_TAG_FILTER, fc_span(item.bytes, item.len), sizes);
    fc_docs_and(sizes, candidates);
    if (err == FC_OK)
        err = keep_with_keywords(run, phrase->text, sizes);
    if (err == FC_OK)
        err = add_with_supplement(run, sizes, supplement, matching);
    fc_docs_destroy(sizes);
    return err;
}
