/* Explains a hit: for each query word, the field and the word that matched it, and the expansion
 * that led there. For example, "hospital" matched "Krankenhaus" in the name, as a synonym.
 *
 * A query word's unit (struct fc_unit) only tells in which tier, or field, a document matched. So
 * the hit's texts are searched for the word's forms: the stems, prefixes and synonyms that the
 * search looked up. `run->forms` has those of all words. For each, `run->origins` says how it was
 * derived (`via`) and from which query word or phrase (`group`). A synonym of several words has
 * consecutive forms, and `following` in the first counts the others. */
#include <string.h>

#include "store/index/analyser/hyphenated.h"
#include "store/search/run/priv.h"

/* The search for one query word in one hit. */
struct search {
    struct fc_search_run *run;
    const struct fc_unit *unit;
    bool literal;                   /* the typed word itself gave the score: ignore its synonyms */
    bool related;                   /* look for related words too */
    bool partial_phrase;            /* accept the first word of a phrase without the others */
    bool inside;                    /* look inside compounds and run-together words */
    struct fc_query_reason *reason; /* the output */
    struct fc_firsts firsts;        /* the first letters of the wanted forms */
};

/* Whether a word of a text is form `i`, or has it as its stem or prefix. `language` is the text's
 * language, or -1 if it is unknown. If the form has a language of its own, the word is stemmed in
 * that language instead. */
static bool matches_form(const struct fc_search_run *run, uint32_t i, int language,
                         const struct fc_word *word)
{
    const struct fc_form *form = &run->forms[i];
    if (run->origins[i].language >= 0)
        language = run->origins[i].language;
    /* Avoid the cost of stemming if the first letters differ and the stemmer cannot change them. */
    if (word->text[0] != form->text[0] && fc_stem_keeps_first(language))
        return false;
    struct fc_span text = fc_span(word->text, word->len), wanted = fc_span(form->text, form->len);
    if (form->prefix)
        return fc_span_begins(text, wanted);
    return fc_span_eq(text, wanted) ||
           fc_span_eq(fc_stem(run->index->analyser->stemmer, language, text), wanted);
}

/* Whether form `i` occurs anywhere inside the word. Phrases, and forms of one or two bytes, do not
 * count. */
static bool contains_form(const struct fc_search_run *run, uint32_t i, const struct fc_word *word)
{
    const struct fc_form *form = &run->forms[i];
    return form->len > 2 && run->origins[i].following == 0 &&
           memmem(word->text, word->len, form->text, form->len) != nullptr;
}

/* Returns where the phrase that starts with form `i` ends in the text, or 0 if its other words do
 * not follow. `reader` stands after the phrase's first word, which ends at `end`. Stop words
 * (fc_small_word) may come between the words. */
static size_t phrase_end(const struct fc_search_run *run, uint32_t i, struct fc_word_reader reader,
                         size_t end)
{
    struct fc_word word;
    uint32_t last = i + run->origins[i].following;
    while (i < last && last < run->form_count && fc_word_next(&reader, &word)) {
        if (matches_form(run, i + 1, -1, &word)) {
            i++;
            end = word.end;
        } else if (!fc_small_word(fc_span(word.text, word.len))) {
            break;
        }
    }
    return i == last ? end : 0;
}

/* Fills in the reason for a matching `word`. Both texts are copied into the result's memory. */
static void set_reason(const struct search *search, const struct fc_origin *origin,
                       struct fc_span word)
{
    struct fc_query_reason *reason = search->reason;
    reason->word = fc_run_one_line(search->run, word);
    reason->via = origin->via == FC_VIA_WORD && search->inside ? FC_VIA_PART : origin->via;
    reason->expansion = fc_run_keep(search->run, origin->expansion);
}

/* Whether a form with this origin belongs to the query word, and is of a kind that is being looked
 * for. */
static bool is_wanted(const struct search *search, const struct fc_origin *origin)
{
    if (origin->group != search->unit->group)
        return false;
    if (origin->via == FC_VIA_SYNONYM || origin->via == FC_VIA_NARROWER)
        return !search->literal;
    return origin->via != FC_VIA_RELATED || search->related;
}

static void collect_first_letters(struct search *search)
{
    const struct fc_search_run *run = search->run;
    for (uint32_t i = 0; i < run->form_count; i++)
        if (is_wanted(search, &run->origins[i]))
            fc_firsts_add(&search->firsts, (uint8_t)run->forms[i].text[0]);
}

/* Extends a word by the one after its hyphen, as the index does. `reader` stands after it. */
static void join_hyphenated(struct fc_span text, struct fc_word_reader reader, struct fc_word *word)
{
    struct fc_word next, joined;
    if (!fc_word_next(&reader, &next) || !fc_is_hyphen_between(text, word->end, next.at) ||
        !fc_words_join(fc_span(text.data + word->at, next.end - word->at), &joined))
        return;
    joined.at = word->at;
    joined.end = next.end;
    *word = joined;
}

/* Finds the first word or phrase of `text` that matches one of the query word's forms. Like the
 * other find_ functions, it returns true if it has filled in the reason. */
static bool find_in_text(const struct search *search, struct fc_span text, int language)
{
    const struct fc_search_run *run = search->run;
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    for (;;) {
        /* Skip the words whose first letter rules out a match. */
        if (!search->inside)
            fc_skip_words(&search->firsts, language, &reader);
        if (!fc_word_next(&reader, &word))
            return false;
        if (search->inside)
            join_hyphenated(text, reader, &word);
        /* Try each form. A phrase is tried at its first form, and phrase_end checks its other
         * forms. */
        for (uint32_t i = 0; i < run->form_count; i += 1 + run->origins[i].following) {
            const struct fc_origin *origin = &run->origins[i];
            if (!is_wanted(search, origin))
                continue;
            const bool matches = search->inside ? contains_form(run, i, &word)
                                                : matches_form(run, i, language, &word);
            if (!matches)
                continue;
            size_t end = search->partial_phrase ? word.end : phrase_end(run, i, reader, word.end);
            if (end > 0) {
                set_reason(search, origin, fc_span(text.data + word.at, end - word.at));
                return true;
            }
        }
    }
}

/* Searches the hit's texts of one tier. `cached` holds the texts of the parsed document. */
static bool find_in_tier(const struct search *search, const struct fc_cached_hit *cached,
                         const struct fc_query_hit *hit, unsigned tier)
{
    static const char *const fields[FC_TIERS] = {"name", "keyword", "provider", "description",
                                                 "other"};
    search->reason->field = fc_span_str(fields[tier]);
    if (tier == FC_TIER_NAME && find_in_text(search, hit->name.text, cached->language))
        return true; /* the title that is shown goes before its translations */
    for (uint32_t i = 0; i < cached->text_count; i++) {
        const struct fc_cached_text *text = &cached->texts[i];
        if (text->tier == tier && find_in_text(search, text->text, text->language))
            return true;
    }
    if (tier == FC_TIER_PROVIDER) /* its name may come from another entry or a certificate */
        return find_in_text(search, hit->provider, cached->language);
    /* The entry's key is indexed in the detail tier. */
    search->reason->field = fc_span_str("key");
    return tier == FC_TIER_DETAIL && find_in_text(search, hit->key, cached->language);
}

/* Tries the filter values that the query word names, such as the country for "France". */
static bool find_named_filter_value(const struct search *search, uint32_t doc)
{
    struct fc_search_run *run = search->run;
    for (uint32_t i = 0; i < run->property_count; i++) {
        const struct fc_run_property *property = &run->properties[i];
        if (property->group == search->unit->group && fc_docs_has(property->docs, doc)) {
            search->reason->field = fc_span_str(fc_query_field_name(property->field));
            search->reason->word = fc_run_keep(run, fc_span_str(property->value));
            search->reason->via = FC_VIA_PROPERTY;
            return true;
        }
    }
    return false;
}

/* Finds out why the document matched the query word. `place` is the index of the unit's set that
 * gave the document its score:
 * - a tier, if the document has the word itself there;
 * - FC_TIERS + a tier, if it has a synonym there;
 * - FC_PLACE_NEAR or above, if it has a related concept.
 *
 * The tier that gave the score is searched first. For a related concept, the name is. */
static bool find_reason(struct search *search, const struct fc_cached_hit *cached,
                        const struct fc_query_hit *hit, uint32_t doc, unsigned place)
{
    unsigned scored_tier = place >= FC_PLACE_NEAR ? (unsigned)FC_TIER_NAME : place % FC_TIERS;
    search->literal = place < FC_TIERS;
    search->related = place >= FC_PLACE_NEAR;
    collect_first_letters(search);
    if (find_in_tier(search, cached, hit, scored_tier) || find_named_filter_value(search, doc))
        return true;

    /* A less certain match scores as a lower tier than the one that it is in. So try the other
     * tiers too, and the insides of words. */
    for (unsigned tier = 0; tier < FC_TIERS; tier++) {
        search->inside = false;
        if (tier != scored_tier && find_in_tier(search, cached, hit, tier))
            return true;
        search->inside = true;
        if (find_in_tier(search, cached, hit, tier))
            return true;
    }

    /* As a last resort, accept the first word of a phrase by itself. */
    search->inside = false;
    search->partial_phrase = true;
    for (unsigned tier = 0; tier < FC_TIERS; tier++) {
        if (find_in_tier(search, cached, hit, tier)) {
            search->reason->via = FC_VIA_RELATED;
            return true;
        }
    }
    return false;
}

/* Whether `reasons[count]` equals an earlier reason. */
static bool is_repeated(const struct fc_query_reason *reasons, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (fc_span_eq(reasons[i].field, reasons[count].field) &&
            fc_span_eq(reasons[i].typed, reasons[count].typed) &&
            fc_span_eq(reasons[i].word, reasons[count].word)) {
            return true;
        }
    }
    return false;
}

/* Gives the hit at most one reason for each word or phrase of the query. fc_run_take allocates the
 * array in the result's memory. */
void fc_run_reasons(struct fc_search_run *run, const struct fc_cached_hit *cached, uint32_t doc,
                    struct fc_query_hit *hit)
{
    struct fc_query_reason *reasons =
        run->unit_count > 0 ? fc_run_take(run, run->unit_count * sizeof *reasons) : nullptr;
    uint32_t explained_group = UINT32_MAX; /* the words of a phrase share a group */
    hit->reasons = reasons;
    for (uint32_t i = 0; reasons && i < run->unit_count; i++) {
        const struct fc_unit *unit = &run->units[i];
        struct search search = {.run = run, .unit = unit, .reason = &reasons[hit->reason_count]};
        *search.reason = (struct fc_query_reason){.typed = unit->typed};
        if (unit->group == explained_group)
            continue;
        const unsigned place = fc_unit_place(unit, doc);
        if (place < FC_PLACES && find_reason(&search, cached, hit, doc, place)) {
            explained_group = unit->group;
            if (!is_repeated(reasons, hit->reason_count))
                hit->reason_count++;
        }
    }
}
