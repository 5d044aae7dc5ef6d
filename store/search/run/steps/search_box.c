/* Matches the words of a search box. Every word except stop words must match, itself or by a
 * synonym in any language. Several words may form a phrase of the thesaurus, such as "air quality".
 * A synonym of the phrase then counts for each of them.
 *
 * Each word becomes a unit (struct fc_unit), which has its weight for ranking and its documents.
 * These are kept by tier, the field that matched: name, keyword, provider, text or detail.
 * `tiers[tier]` has those with the word itself, and `tiers[FC_TIERS + tier]` those with a synonym.
 * The synonyms' sets end at FC_PLACE_NEAR.
 *
 * For word i, `typed->words[i]` says how it was typed, and `typed->senses[i]` what it means. */
#include <string.h>

#include "store/index/thesaurus/concepts.h"
#include "store/search/run/joined_words.h"
#include "store/search/run/label_synonyms.h"
#include "store/search/run/priv.h"
#include "store/search/run/typed_words.h"

static enum fc_err copy_synonym_docs(const struct fc_unit *from, struct fc_unit *to)
{
    for (unsigned place = FC_TIERS; place < FC_PLACE_NEAR; place++) {
        if (!from->tiers[place])
            continue;
        to->tiers[place] = fc_docs_copy(from->tiers[place]);
        if (!to->tiers[place])
            return FC_E_NOMEM;
    }
    to->alike = from->alike ? fc_docs_copy(from->alike) : nullptr;
    return from->alike && !to->alike ? FC_E_NOMEM : FC_OK;
}

/* Returns the word or phrase that starts at word `from`, as it was typed. A word's `phrase_offset`
 * is its position in its phrase, so 0 starts the next one. fc_run_keep copies the text into the
 * result's memory. */
static struct fc_span join_phrase_text(struct fc_typed_query *typed, size_t from)
{
    char text[UINT8_MAX];
    size_t len = 0;
    for (size_t i = from; i < typed->count && (i == from || typed->senses[i].phrase_offset > 0);
         i++) {
        struct fc_span word = typed->words[i].text;
        if (i > from && word.data == typed->words[i - 1].text.data)
            continue; /* another part of the same typed word */
        if (len + word.len + 1 > sizeof text)
            break;
        if (len > 0)
            text[len++] = ' ';
        memcpy(text + len, word.data, word.len);
        len += word.len;
    }
    return fc_run_keep(typed->run, fc_span(text, len));
}

/* Adds the documents that have word `i` itself. If it is a part of a typed compound, or a spelling
 * correction, they rank like those with a synonym. */
static enum fc_err find_word(struct fc_typed_query *typed, size_t i, struct fc_unit *unit)
{
    const struct fc_typed_word *source = &typed->words[i];
    const struct fc_word *word = &typed->senses[i].word;
    struct fc_search_run *run = typed->run;
    const bool is_derived = source->is_part || source->respelled;
    /* The lookups record `run->origin` with each word, to explain the hits later. */
    if (is_derived) {
        run->origin.via = source->is_part ? FC_VIA_PART : FC_VIA_SPELLING;
        run->origin.expansion = fc_run_keep(run, fc_typed_folded_text(word));
    }

    /* Find the documents with a compound that contains the word. This goes first, while the
     * database cursor is still near the word in the index's dictionary. */
    enum fc_err err = fc_run_compounds(run, fc_typed_folded_text(word), unit);
    /* Stem a word of the thesaurus only in the languages that have it: English "use" is not Catalan
     * "ús". A mask of 0 means all languages. */
    if (typed->senses[i].concept != FC_CONCEPT_NONE)
        run->word_languages = fc_known_word(fc_typed_folded_text(word)).languages;
    if (err == FC_OK)
        err = fc_run_word(run, FC_QUERY_WORD, word,
                          is_derived ? fc_typed_folded_text(word) : source->text, unit);
    run->word_languages = 0;
    /* Move a derived word's documents into the synonyms' sets. */
    if (err == FC_OK && is_derived)
        fc_tiers_merge(unit->tiers + FC_TIERS, unit->tiers);

    /* Also search for what was actually typed: the whole compound, or the prefix of an unfinished
     * word. */
    run->origin = (struct fc_origin){.group = run->origin.group, .language = -1};
    if (err == FC_OK && source->is_part)
        err = fc_run_word(run, FC_QUERY_WORD, &source->original, source->text, unit);
    if (err == FC_OK && source->prefix_term)
        err = fc_run_word(run, FC_QUERY_PREFIX, &source->original, source->text, unit);
    return err;
}

/* The number of words, other than stop words, in the phrase that word `i` belongs to. */
static uint32_t phrase_word_count(const struct fc_typed_query *typed, size_t i)
{
    uint32_t count = 1;
    const size_t start = i - typed->senses[i].phrase_offset;
    for (size_t k = start + 1; k < typed->count && typed->senses[k].phrase_offset > 0; k++)
        if (!typed->senses[k].is_stop_word)
            count++;
    return count;
}

/* A word's weight is its rarity (inverse document frequency), with three adjustments:
 * - The words of a phrase together weigh as much as one and a half words.
 * - A word without a concept gets 70%. It has no translations, so it seems rarer than it is.
 * - A general word that only qualifies the subject, such as "monthly", gets a third. */
static uint32_t weigh_unit(const struct fc_unit *unit, uint32_t rarity, uint32_t phrase_words)
{
    uint32_t weight = phrase_words > 1 ? 3 * rarity / (2 * phrase_words) : rarity;
    if (unit->concept == FC_CONCEPT_NONE)
        return 7 * weight / 10;
    return fc_unit_is_general(unit) ? weight / 3 : weight;
}

/* Narrows the matches to the unit's documents, and hands the unit over to the run for ranking. */
static enum fc_err require_unit(struct fc_search_run *run, uint32_t phrase_words,
                                struct fc_unit *unit)
{
    struct fc_docs *docs = fc_unit_matches(unit);
    if (!docs)
        return FC_E_NOMEM;
    run->needs[run->need_count++] = docs;
    unit->weight = weigh_unit(unit, fc_run_rarity(run, docs), phrase_words);
    fc_docs_and(run->found, docs);
    unit->needed = true;
    fc_run_take_unit(run, unit);
    return FC_OK;
}

/* Finds the documents that match the word or phrase at `i` indirectly, in three ways:
 * - by a filter value that it names, such as the country for "France";
 * - by any word of its concept in the built-in thesaurus;
 * - by the words of a broader concept, in the languages that have none for its own. */
static enum fc_err find_synonyms(struct fc_typed_query *typed, size_t i, struct fc_span text,
                                 struct fc_unit *synonyms)
{
    const struct fc_expansion_word *sense = &typed->senses[i];
    const struct fc_span name = typed->words[i].is_part ? fc_typed_folded_text(&sense->word) : text;
    enum fc_err err = fc_run_named(typed->run, name, sense->concept, synonyms);
    if (err == FC_OK && sense->concept != FC_CONCEPT_NONE)
        err = fc_run_concept(typed->run, sense->concept, text, synonyms);
    if (err == FC_OK && sense->concept != FC_CONCEPT_NONE)
        err = fc_run_true_synonyms(typed->run, sense->concept, sense->languages, synonyms);
    if (err == FC_OK && sense->broader != FC_CONCEPT_NONE)
        err = fc_run_broader(typed->run, sense->concept, sense->broader, text, synonyms);
    return err;
}

/* Words beyond those that are expanded must match as they are. */
static enum fc_err require_surplus(struct fc_search_run *run, const struct fc_buf *surplus)
{
    const struct fc_word *words = (const void *)surplus->data;
    enum fc_err err = fc_buf_check(surplus);
    for (size_t i = 0; i < surplus->len / sizeof *words && err == FC_OK; i++) {
        struct fc_unit unit = {};
        err = fc_run_word(run, FC_QUERY_WORD, &words[i], fc_typed_folded_text(&words[i]), &unit);
        struct fc_docs *docs = fc_unit_matches(&unit);
        err = err == FC_OK && !docs ? FC_E_NOMEM : err;
        fc_docs_and(run->found, docs);
        fc_docs_destroy(docs);
        fc_unit_finish(&unit);
    }
    return err;
}

/* Narrows `run->found` to the documents that match all words of the search box. */
enum fc_err fc_run_typed(struct fc_search_run *run)
{
    struct fc_typed_query typed = {.run = run, .stemmer = run->index->analyser->stemmer};
    struct fc_unit synonyms = {}; /* of the current phrase; each of its words gets a copy */
    struct fc_span text = {};
    enum fc_err err = fc_typed_read_words(&typed);
    /* Keep the matches so far. Partial hits, which lack some of the words, are drawn from them. */
    if (err == FC_OK && typed.count > 0 && !(run->base = fc_docs_copy(run->found)))
        err = FC_E_NOMEM;
    if (err == FC_OK)
        err = require_surplus(run, &typed.surplus);
    fc_buf_finish(&typed.surplus);
    if (err != FC_OK || typed.count == 0)
        return err;

    /* Find the words' meanings in the built-in thesaurus, and then in those that the operator has
     * loaded. */
    fc_expansion_find_concepts(typed.stemmer, fc_typed_reader_language(run->query), typed.senses,
                               typed.count);
    if (run->thesaurus)
        fc_label_match(run->thesaurus, typed.stemmer, fc_typed_reader_language(run->query),
                       typed.senses, typed.labels.matches, typed.count);

    for (size_t i = 0; i < typed.count && err == FC_OK; i++) {
        const struct fc_expansion_word *sense = &typed.senses[i];
        struct fc_unit unit = {};
        if (sense->is_stop_word)
            continue;
        /* A new word or phrase starts here. */
        if (sense->phrase_offset == 0) {
            fc_unit_finish(&synonyms);
            fc_run_next_group(run);
            text = join_phrase_text(&typed, i);
            err = find_synonyms(&typed, i, text, &synonyms);
        }

        if (err == FC_OK)
            err = copy_synonym_docs(&synonyms, &unit);
        if (err == FC_OK)
            err = fc_label_synonyms_add(run, &typed.labels, i, &unit);
        /* Record the word's meanings, from which related concepts are found later. `alone` is what
         * the word means outside its phrase. */
        unit.concept = sense->concept;
        unit.alone = sense->own_concept;
        memcpy(unit.others, sense->other_concepts, sizeof unit.others);
        unit.typed = text;
        if (err == FC_OK)
            err = find_word(&typed, i, &unit);
        if (err == FC_OK)
            err = fc_joined_words_add(&typed, i, &unit);
        if (err == FC_OK)
            err = fc_split_word_add(&typed, i, &unit);
        if (err == FC_OK)
            err = require_unit(run, phrase_word_count(&typed, i), &unit);
        fc_unit_finish(&unit);
    }
    fc_unit_finish(&synonyms);
    fc_unit_finish(&typed.labels.found);
    return err;
}
