/* Each word from the search box, whose clauses are marked `typed`, is handled by the first rule
 * that applies:
 * 1. A mistyped field name before a colon is dropped.
 * 2. A word for a currency is kept, because a correction may turn it into a place.
 * 3. A compound of known words becomes its parts: "Krankenhaus" and "Verzeichnis" for
 * "Krankenhausverzeichnis".
 * 4. A word that occurs somewhere, in any form, is kept.
 * 5. Any other is repaired if possible; see add_unknown_word.
 *
 * "Known" means that the built-in thesaurus has the word. Words are compared folded: in lower case
 * and without accents. Sets of languages are bit masks. */
#include "store/search/run/typed_words.h"

#include <string.h>

#include "store/index/thesaurus/compounds.h"
#include "store/index/thesaurus/concepts.h"
#include "store/model/price/currency_words.h"
#include "store/search/read/members.h"
#include "store/search/read/unmerged.h"
#include "store/search/run/priv.h"

static void set_word(struct fc_word *word, struct fc_span text)
{
    *word = (struct fc_word){.len = text.len};
    memcpy(word->text, text.data, text.len);
}

/* Whether the thesaurus has another form of the word, if only inside a phrase: Polish "ścieżki"
 * beside "ścieżka rowerowa". It tries the stem with each of four vowels as an ending, so `stem`
 * must have space for one more letter. */
static bool has_other_form(int language, char *stem, size_t len)
{
    enum { STEM_BYTES_MIN = 5 };
    for (const char *ending = "aeoy"; *ending && len >= STEM_BYTES_MIN; ending++) {
        stem[len] = *ending;
        if (fc_known_word(fc_span(stem, len + 1)).languages & 1u << language)
            return true;
    }
    return false;
}

/* Whether any document, name or concept has the word in some form. */
static enum fc_err exists_anywhere(struct fc_typed_query *typed, struct fc_span word, bool *exists)
{
    const struct fc_member_word *members;
    struct fc_word_places places;
    uint32_t count = 0;

    /* Try the word itself in the thesaurus, in the index's dictionary (`places.rows` is 0 if it is
     * not there), and in the documents that are not merged into the index yet. */
    struct fc_known_word known = fc_known_word(word);
    enum fc_err err = fc_run_word_places(typed->run, word, &places);
    *exists = places.rows > 0 || known.languages || known.stop_languages ||
              fc_unmerged_has_word(typed->run, word);

    /* Then try its stem in each language. */
    for (int language = 0; language < FC_STEM_LANGUAGES && err == FC_OK && !*exists; language++) {
        struct fc_concept_word found;
        char text[FC_WORD_BYTES_MAX + 1];
        uint32_t at = 0;
        struct fc_span stem = fc_stem(typed->stemmer, language, word);
        if (stem.len >= sizeof text)
            continue;
        memcpy(text, stem.data, stem.len); /* the calls below reuse the stemmer's buffer */
        stem = fc_span(text, stem.len);
        if (!fc_span_eq(stem, word))
            err = fc_run_word_places(typed->run, stem, &places);
        *exists = places.rows > 0 || fc_unmerged_has_word(typed->run, stem) ||
                  fc_concept_find(typed->stemmer, language, stem, &at, &found) ||
                  (stem.len < word.len && has_other_form(language, text, stem.len));
    }

    /* Finally try the participants' legal names and the operator's thesauri. */
    if (err == FC_OK && !*exists)
        err = fc_run_member_words(typed->run, word, &members, &count);
    *exists =
        *exists || count > 0 || fc_label_has_word(typed->run->thesaurus, typed->stemmer, word);
    return err;
}

/* Whether any indexed word has this prefix: the user may still be typing. */
static enum fc_err is_indexed_prefix(struct fc_typed_query *typed, struct fc_span word,
                                     bool *is_prefix)
{
    struct fc_index_key key = fc_index_key_word(word);
    struct fc_span found, row;
    *is_prefix = false;
    for (uint32_t i = 0; i < typed->run->part_count && !*is_prefix; i++) {
        enum fc_err err =
            fc_kv_seek(typed->run->parts[i]->cursor, fc_index_span(&key), &found, &row);
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
        *is_prefix = err == FC_OK && fc_span_begins(found, fc_index_span(&key));
    }
    return FC_OK;
}

static void add_word(struct fc_typed_query *typed, const struct fc_word *word,
                     const struct fc_typed_word *source)
{
    if (typed->count == FC_EXPANSION_WORDS_MAX) {
        fc_buf_append(&typed->surplus, word, sizeof *word);
        return;
    }
    typed->senses[typed->count] =
        (struct fc_expansion_word){.word = *word, .written = fc_word_case_of(source->text)};
    typed->labels.matches[typed->count].typed = source->text;
    typed->words[typed->count++] = *source;
}

/* Whether it is a form of a concept's word in one of the query's languages: German "Bäckereien"
 * must not be split into two words of another language. */
static bool is_inflection(struct fc_typed_query *typed, struct fc_span word)
{
    for (uint32_t left = typed->languages; left; left &= left - 1) {
        int language = __builtin_ctz(left);
        struct fc_phrase_stems stems;
        struct fc_concept_word found;
        uint32_t at = 0;
        fc_concept_stems(typed->stemmer, language, word, &stems);
        if (fc_concept_find(typed->stemmer, language, fc_span(stems.text, stems.len), &at, &found))
            return true;
    }
    return false;
}

/* Adds the parts of a compound in one of the query's languages, or returns false if it is not one.
 * All parts must be known, unless `one_known_part` is set. A word that is known itself is never
 * split. */
static bool add_compound_parts(struct fc_typed_query *typed, const struct fc_word *word,
                               bool one_known_part, struct fc_typed_word *source)
{
    struct fc_span parts[FC_COMPOUND_PARTS_MAX];
    size_t count = 0;
    if (fc_known_word(fc_typed_folded_text(word)).languages)
        return false;
    for (int language = 0; language < FC_STEM_LANGUAGES && count == 0; language++) {
        if (!(typed->languages & 1u << language))
            continue;
        if (one_known_part)
            count = fc_compound_split_loosely(typed->stemmer, language, fc_typed_folded_text(word),
                                              parts);
        else
            count = fc_compound_parts(typed->stemmer, language, fc_typed_folded_text(word), parts);
    }
    if (count > 0 && is_inflection(typed, fc_typed_folded_text(word)))
        return false;

    source->is_part = count > 0;
    for (size_t i = 0; i < count; i++) {
        struct fc_word part;
        set_word(&part, parts[i]);
        add_word(typed, &part, source);
    }
    return count > 0;
}

/* Whether the word forms a phrase of the thesaurus with its neighbours, and so is no mistake. */
static bool is_in_phrase(const struct fc_typed_query *typed, const struct fc_word *word)
{
    const struct fc_query *query = typed->run->query;
    struct fc_expansion_word words[FC_EXPANSION_WORDS_MAX];
    size_t count = 0;
    for (uint16_t i = 0; i < query->clause_count; i++) {
        const struct fc_query_term *term = &query->terms[query->clauses[i].first];
        if (!query->clauses[i].typed)
            continue;
        struct fc_word_reader reader = fc_word_reader(fc_run_value(typed->run, term));
        while (count < FC_EXPANSION_WORDS_MAX && fc_word_next(&reader, &words[count].word))
            words[count++].written = FC_CASE_LOWER;
    }

    if (count < 2)
        return false;
    /* The -1 means that no language is preferred. */
    fc_expansion_find_concepts(typed->stemmer, -1, words, count);
    for (size_t i = 0; i < count; i++)
        if (words[i].concept != FC_CONCEPT_NONE &&
            fc_span_eq(fc_typed_folded_text(&words[i].word), fc_typed_folded_text(word)))
            return true;
    return false;
}

/* A word that occurs nowhere is tried as two run-together words, then as a misspelling, and then
 * as a compound with one known part. Failing that, it is added as it is. */
static enum fc_err add_unknown_word(struct fc_typed_query *typed, const struct fc_word *word,
                                    struct fc_typed_word *source)
{
    struct fc_word replacement;
    size_t split_at = 0;
    /* Look for a point at which the word splits into two words that exist. */
    enum fc_err err = fc_run_cut(typed->run, fc_typed_folded_text(word), &split_at);
    if (err != FC_OK)
        return err;
    if (split_at > 0) {
        source->respelled = true;
        set_word(&replacement, fc_span(word->text, split_at));
        add_word(typed, &replacement, source);
        set_word(&replacement, fc_span(word->text + split_at, word->len - split_at));
        add_word(typed, &replacement, source);
        return FC_OK;
    }

    char corrected[FC_WORD_BYTES_MAX];
    size_t len = 0;
    /* A lone unknown word may be a name. Without languages, a short one is corrected only to a word
     * that is in the index. */
    const uint32_t languages = typed->is_lone_unknown ? 0 : typed->languages;
    err = fc_run_respelled(typed->run, fc_typed_folded_text(word), languages, corrected, &len);
    if (err != FC_OK)
        return err;
    if (len > 0) {
        source->respelled = true;
        set_word(&replacement, fc_span(corrected, len));
        /* List the correction in the result. */
        fc_run_also(typed->run, source->text, fc_span(corrected, len), "");
        add_word(typed, &replacement, source);
        return FC_OK;
    }

    /* Try a compound again, but now one known part is enough. */
    if (!add_compound_parts(typed, word, true, source))
        add_word(typed, word, source);
    return FC_OK;
}

/* Adds the words to search for in place of one typed word. A mistyped field name gives none. */
static enum fc_err read_word(struct fc_typed_query *typed, const struct fc_word *word,
                             struct fc_typed_word *source)
{
    source->original = *word;
    if (source->may_be_field && !fc_known_word(fc_typed_folded_text(word)).languages)
        return FC_OK;
    if (fc_currency_is_word(fc_typed_folded_text(word))) {
        add_word(typed, word, source);
        return FC_OK;
    }
    /* Split a compound whose parts are all known. */
    if (add_compound_parts(typed, word, false, source))
        return FC_OK;

    bool exists = false;
    enum fc_err err = FC_OK;
    if (source->prefix_term)
        err = is_indexed_prefix(typed, fc_typed_folded_text(word), &exists);
    if (err == FC_OK && !exists)
        err = exists_anywhere(typed, fc_typed_folded_text(word), &exists);
    if (err != FC_OK)
        return err;

    /* A word that occurs nowhere needs no prefix search. It is repaired, unless it forms a phrase
     * with its neighbours. */
    if (!exists) {
        source->prefix_term = 0;
        if (!is_in_phrase(typed, word))
            return add_unknown_word(typed, word, source);
    }
    add_word(typed, word, source);
    return FC_OK;
}

int fc_typed_reader_language(const struct fc_query *query)
{
    return query->language[0] ? fc_stem_language(query->language) : -1;
}

/* Guesses the query's possible languages from its words. They are the user's own language, and
 * every language that scores at least half of the best score. If no word is known, all scores are 0
 * and every language qualifies. */
static void find_languages(struct fc_typed_query *typed)
{
    const struct fc_query *query = typed->run->query;
    struct fc_language_guess guess = {};
    int reader_language = fc_typed_reader_language(query);
    uint32_t best_score = 0, languages = reader_language < 0 ? 0 : 1u << reader_language, words = 0;
    for (uint16_t i = 0; i < query->clause_count; i++) {
        const struct fc_query_term *term = &query->terms[query->clauses[i].first];
        if (!query->clauses[i].typed)
            continue;
        words++;
        fc_language_guess_add(&guess, fc_span(query->text + term->at, term->len));
    }

    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        best_score = guess.scores[i] > best_score ? guess.scores[i] : best_score;
    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        if (2 * guess.scores[i] >= best_score)
            languages |= 1u << i;
    typed->languages = languages;
    typed->is_lone_unknown = words == 1 && best_score == 0;
}

enum fc_err fc_typed_read_words(struct fc_typed_query *typed)
{
    const struct fc_query *query = typed->run->query;
    enum fc_err err = FC_OK;
    find_languages(typed);
    for (uint16_t i = 0; i < query->clause_count && err == FC_OK; i++) {
        const struct fc_query_clause *clause = &query->clauses[i];
        if (!clause->typed)
            continue;
        const struct fc_query_term *term = &query->terms[clause->first];
        struct fc_span value = fc_span(query->text + term->at, term->len);
        struct fc_word_reader reader = fc_word_reader(value);
        struct fc_word word;
        while (err == FC_OK && fc_word_next(&reader, &word)) {
            /* If the word may be unfinished, its clause has a second term, which matches it as a
             * prefix. */
            struct fc_typed_word source = {
                .text = fc_span(value.data + word.at, word.end - word.at),
                .prefix_term = clause->count > 1 ? (uint16_t)(clause->first + 1) : 0};
            source.may_be_field = word.end < value.len && value.data[word.end] == ':' &&
                                  fc_query_field_near(source.text);
            err = read_word(typed, &word, &source);
        }
    }
    return err;
}
