#include "store/search/run/joined_words.h"

#include <string.h>

#include "store/index/analyser/hyphenated.h"
#include "store/search/run/phrases.h"

/* The documents rank as synonyms, but are as certain as those with the word itself. */
static enum fc_err add_as_alike(struct fc_unit *unit, struct fc_docs *tiers[FC_TIERS])
{
    if (!unit->alike && !(unit->alike = fc_docs_create()))
        return FC_E_NOMEM;
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        fc_docs_or(unit->alike, tiers[tier]);
    fc_tiers_merge(unit->tiers + FC_TIERS, tiers);
    return FC_OK;
}

static bool is_as_typed(const struct fc_typed_word *word)
{
    return !word->is_part && !word->respelled;
}

/* -- joining ----------------------------------------------------------------------------------- */

/* Whether the words `i` and `i + 1` were typed with a hyphen between them. */
static bool is_hyphenated(const struct fc_typed_query *typed, size_t i)
{
    const struct fc_query *query = typed->run->query;
    const struct fc_span text = fc_span(query->text, query->text_len);
    const struct fc_span first = typed->words[i].text, second = typed->words[i + 1].text;
    return fc_is_hyphen_between(text, (size_t)(first.data + first.len - text.data),
                                (size_t)(second.data - text.data));
}

/* Whether the joined word is merely a form of its first part in a language of the catalogue, as
 * "vitamin e" would be. It would then match every entry that has that part. */
static bool is_inflection_of_first(const struct fc_typed_query *typed, const struct fc_word *joined,
                                   size_t first_len)
{
    for (int language = 0; language < FC_STEM_LANGUAGES; language++)
        if (typed->run->languages & 1U << language &&
            fc_stem(typed->stemmer, language, fc_typed_folded_text(joined)).len <= first_len)
            return true;
    return false;
}

/* Joins the typed word that ends with word `i` to the next one. A typed compound has several. */
static bool join_to_next(const struct fc_typed_query *typed, size_t i, struct fc_word *joined)
{
    if (i + 1 >= typed->count || typed->words[i].text.data == typed->words[i + 1].text.data)
        return false;
    const struct fc_word *first = &typed->words[i].original,
                         *second = &typed->words[i + 1].original;
    const bool has_stop_word = typed->senses[i].is_stop_word || typed->senses[i + 1].is_stop_word;
    if (first->len + second->len > sizeof joined->text ||
        (has_stop_word && !is_hyphenated(typed, i)))
        return false;
    *joined = *first;
    memcpy(joined->text + first->len, second->text, second->len);
    joined->len += second->len;
    joined->end = joined->at + joined->len;
    return !is_inflection_of_first(typed, joined, first->len);
}

static enum fc_err add_joined(struct fc_typed_query *typed, const struct fc_word *joined,
                              struct fc_unit *unit)
{
    struct fc_search_run *run = typed->run;
    const struct fc_span text = fc_typed_folded_text(joined);
    const struct fc_origin origin = run->origin;
    const uint32_t form_count = run->form_count;
    struct fc_expansion_word sense = {.word = *joined};
    struct fc_unit found = {};
    run->origin = (struct fc_origin){.expansion = fc_run_keep(run, text),
                                     .via = FC_VIA_SPELLING,
                                     .group = origin.group,
                                     .language = -1};
    enum fc_err err = fc_run_word(run, FC_QUERY_WORD, joined, text, &found);
    run->origin = origin;
    if (fc_tiers_empty(found.tiers))
        run->form_count = form_count;
    else if (err == FC_OK)
        err = add_as_alike(unit, found.tiers);
    fc_unit_finish(&found);

    /* Its translations count too. */
    if (err != FC_OK || !fc_known_word(text).languages)
        return err;
    fc_expansion_find_concepts(typed->stemmer, fc_typed_reader_language(run->query), &sense, 1);
    if (sense.concept == FC_CONCEPT_NONE || sense.concept == unit->concept)
        return FC_OK;
    return fc_run_concept(run, sense.concept, fc_run_keep(run, text), unit);
}

enum fc_err fc_joined_words_add(struct fc_typed_query *typed, size_t i, struct fc_unit *unit)
{
    const uint8_t *source = typed->words[i].text.data;
    struct fc_word joined;
    size_t first = i, last = i;
    enum fc_err err = FC_OK;
    while (first > 0 && typed->words[first - 1].text.data == source)
        first--;
    while (last + 1 < typed->count && typed->words[last + 1].text.data == source)
        last++;
    if (first > 0 && join_to_next(typed, first - 1, &joined))
        err = add_joined(typed, &joined, unit);
    if (err == FC_OK && join_to_next(typed, last, &joined))
        err = add_joined(typed, &joined, unit);
    return err;
}

/* -- splitting --------------------------------------------------------------------------------- */

/* Finds the visible documents that have both halves in one tier, and are not in `known`. */
static enum fc_err find_halves(struct fc_search_run *run, struct fc_span word, size_t at,
                               const struct fc_docs *known, struct fc_docs *tiers[FC_TIERS])
{
    enum fc_err err = FC_OK;
    for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++) {
        struct fc_docs *second = fc_docs_create();
        tiers[tier] = fc_docs_create();
        err = tiers[tier] && second ? FC_OK : FC_E_NOMEM;
        if (err == FC_OK)
            err = fc_run_item(run, (uint8_t)tier, fc_span(word.data, at), tiers[tier]);
        if (err == FC_OK && fc_docs_count(tiers[tier]) > 0) {
            err = fc_run_item(run, (uint8_t)tier, fc_span_from(word, at), second);
            fc_docs_and(tiers[tier], second);
            fc_docs_and(tiers[tier], run->seen);
            fc_docs_minus(tiers[tier], known);
        }
        fc_docs_destroy(second);
    }
    return err;
}

/* Reads the newest documents of the best tiers, until one has the phrase. */
static enum fc_err occurs_in_sample(struct fc_search_run *run, struct fc_span text,
                                    struct fc_docs *const tiers[FC_TIERS], bool *occurs)
{
    const struct fc_phrase phrase = {.text = text, .field = FC_QUERY_ANY};
    uint32_t sample[FC_SPLIT_SAMPLE_DOCS_MAX];
    size_t count = 0;
    enum fc_err err = FC_OK;
    *occurs = false;
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        count +=
            fc_docs_down(tiers[tier], UINT32_MAX, sample + count, FC_SPLIT_SAMPLE_DOCS_MAX - count);
    for (size_t i = 0; i < count && err == FC_OK && !*occurs && fc_phrases_may_read(run); i++)
        err = fc_phrase_occurs(run, &phrase, sample[i], occurs);
    return err;
}

static enum fc_err add_unchecked(struct fc_search_run *run, struct fc_span text, size_t at,
                                 struct fc_docs *tiers[FC_TIERS], struct fc_unit *unit)
{
    const struct fc_origin origin = run->origin;
    const uint32_t first_form = run->form_count;
    struct fc_docs *unchecked = fc_docs_or_of(tiers, FC_TIERS);
    if (!unchecked)
        return FC_E_NOMEM;
    fc_phrases_require(run, text, unchecked);
    run->origin = (struct fc_origin){
        .expansion = text, .via = FC_VIA_SPELLING, .group = origin.group, .language = -1};
    fc_run_mark(run, fc_span(text.data, at), false);
    fc_run_mark(run, fc_span_from(text, at + 1), false);
    if (run->form_count == first_form + 2)
        run->origins[first_form].following = 1;
    run->origin = origin;
    return add_as_alike(unit, tiers);
}

enum fc_err fc_split_word_add(struct fc_typed_query *typed, size_t i, struct fc_unit *unit)
{
    struct fc_search_run *run = typed->run;
    const struct fc_span word = fc_typed_folded_text(&typed->senses[i].word);
    struct fc_docs *tiers[FC_TIERS] = {};
    char split[FC_WORD_BYTES_MAX + 1];
    size_t at = 0;
    bool occurs = false;
    enum fc_err err = is_as_typed(&typed->words[i]) ? fc_run_cut(run, word, &at) : FC_OK;
    if (err != FC_OK || at == 0)
        return err;
    memcpy(split, word.data, at);
    split[at] = ' ';
    memcpy(split + at + 1, word.data + at, word.len - at);
    const struct fc_span text = fc_run_keep(run, fc_span(split, word.len + 1));

    struct fc_docs *known = fc_unit_matches(unit);
    err = known && text.data ? find_halves(run, word, at, known, tiers) : FC_E_NOMEM;
    if (err == FC_OK)
        err = occurs_in_sample(run, text, tiers, &occurs);
    if (err == FC_OK && occurs)
        err = add_unchecked(run, text, at, tiers, unit);
    fc_docs_destroy(known);
    fc_tiers_finish(tiers);
    return err;
}
