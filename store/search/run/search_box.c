/* Matches the words of a search box. Every word except stop words must match, itself or by a
 * synonym in any language. Each becomes a unit (struct fc_unit), which has its documents and its
 * weight for ranking. */
#include <string.h>

#include "store/index/thesaurus/compounds.h"
#include "store/index/thesaurus/concepts.h"
#include "store/search/read/members.h"
#include "store/search/read/unmerged.h"
#include "store/search/run/priv.h"

/* Where a word that is searched for came from. */
struct fc_typed_word {
    struct fc_span text;     /* as it was typed */
    struct fc_word original; /* folded, before any splitting or correction */
    uint16_t prefix_term;    /* the query's prefix term if the word is unfinished, else 0 */
    bool is_part;            /* of a compound */
    bool respelled;          /* corrected, or one of two words that were run together */
    bool may_be_field;       /* it may be a mistyped field name, which a warning reports */
};
/* The words to search for. `senses`, `words` and `labels.matches` have `count` elements each. */
struct fc_typed_query {
    struct fc_search_run *run;
    struct fc_stemmer *stemmer;
    struct fc_expansion_word senses[FC_EXPANSION_WORDS_MAX];
    struct fc_typed_word words[FC_EXPANSION_WORDS_MAX];
    struct fc_run_labels labels;
    size_t count;
    uint32_t languages;   /* a bit for each language that the query may be in */
    bool is_lone_unknown; /* the query is a single unknown word, which may be a name */
};

static struct fc_span fc_folded_text(const struct fc_word *word)
{
    return fc_span(word->text, word->len);
}

static void set_word(struct fc_word *word, struct fc_span text)
{
    *word = (struct fc_word){.len = text.len};
    memcpy(word->text, text.data, text.len);
}

/* Whether the thesaurus has another form of the word, if only inside a phrase: Polish "ścieżki"
 * beside "ścieżka rowerowa". `stem` must have space for one more letter. */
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
    struct fc_known_word known = fc_known_word(word);
    enum fc_err err = fc_run_word_places(typed->run, word, &places);
    *exists = places.rows > 0 || known.languages || known.small || fc_run_waits(typed->run, word);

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
        *exists = places.rows > 0 || fc_run_waits(typed->run, stem) ||
                  fc_concept_find(typed->stemmer, language, stem, &at, &found) ||
                  (stem.len < word.len && has_other_form(language, text, stem.len));
    }

    if (err == FC_OK && !*exists)
        err = fc_run_member_words(typed->run, word, &members, &count);
    *exists = *exists || count > 0 || fc_label_knows(typed->run->thesaurus, typed->stemmer, word);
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
    if (typed->count == FC_EXPANSION_WORDS_MAX)
        return;
    typed->senses[typed->count] = (struct fc_expansion_word){.word = *word};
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
 * With `ends`, one known part is enough. */
static bool add_compound_parts(struct fc_typed_query *typed, const struct fc_word *word, bool ends,
                               struct fc_typed_word *source)
{
    struct fc_span parts[FC_COMPOUND_PARTS_MAX];
    size_t count = 0;
    if (fc_known_word(fc_folded_text(word)).languages)
        return false;
    for (int language = 0; language < FC_STEM_LANGUAGES && count == 0; language++) {
        if (!(typed->languages & 1u << language))
            continue;
        if (ends)
            count = fc_compound_ends(typed->stemmer, language, fc_folded_text(word), parts);
        else
            count = fc_compound_parts(typed->stemmer, language, fc_folded_text(word), parts);
    }
    if (count > 0 && is_inflection(typed, fc_folded_text(word)))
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
            count++;
    }

    if (count < 2)
        return false;
    fc_expansion(typed->stemmer, -1, words, count);
    for (size_t i = 0; i < count; i++)
        if (words[i].concept != FC_CONCEPT_NONE &&
            fc_span_eq(fc_folded_text(&words[i].word), fc_folded_text(word)))
            return true;
    return false;
}

/* A word that occurs nowhere is tried as two run-together words, then as a misspelling, and then
 * as a compound with one known part. Failing that, it is added as it is. */
static enum fc_err add_unknown_word(struct fc_typed_query *typed, const struct fc_word *word,
                                    struct fc_typed_word *source)
{
    struct fc_word replacement;
    size_t cut = 0;
    enum fc_err err = fc_run_cut(typed->run, fc_folded_text(word), &cut);
    if (err != FC_OK)
        return err;
    if (cut > 0) {
        source->respelled = true;
        set_word(&replacement, fc_span(word->text, cut));
        add_word(typed, &replacement, source);
        set_word(&replacement, fc_span(word->text + cut, word->len - cut));
        add_word(typed, &replacement, source);
        return FC_OK;
    }

    char corrected[FC_WORD_BYTES_MAX];
    size_t len = 0;
    const uint32_t languages = typed->is_lone_unknown ? 0 : typed->languages;
    err = fc_run_respelled(typed->run, fc_folded_text(word), languages, corrected, &len);
    if (err != FC_OK)
        return err;
    if (len > 0) {
        source->respelled = true;
        set_word(&replacement, fc_span(corrected, len));
        fc_run_also(typed->run, source->text, fc_span(corrected, len), "");
        add_word(typed, &replacement, source);
        return FC_OK;
    }

    if (!add_compound_parts(typed, word, true, source))
        add_word(typed, word, source);
    return FC_OK;
}

/* Adds the words to search for in place of one typed word. A mistyped field name gives none. */
static enum fc_err read_word(struct fc_typed_query *typed, const struct fc_word *word,
                             struct fc_typed_word *source)
{
    source->original = *word;
    if (source->may_be_field && !fc_known_word(fc_folded_text(word)).languages)
        return FC_OK;
    if (add_compound_parts(typed, word, false, source))
        return FC_OK;

    bool exists = false;
    enum fc_err err = FC_OK;
    if (source->prefix_term)
        err = is_indexed_prefix(typed, fc_folded_text(word), &exists);
    if (err == FC_OK && !exists)
        err = exists_anywhere(typed, fc_folded_text(word), &exists);
    if (err != FC_OK)
        return err;

    if (!exists) {
        source->prefix_term = 0;
        if (!is_in_phrase(typed, word))
            return add_unknown_word(typed, word, source);
    }
    add_word(typed, word, source);
    return FC_OK;
}

/* The language to prefer if the words are inconclusive, or -1 if the reader's is unknown. */
static int fc_typed_reader_language(const struct fc_query *query)
{
    return query->language[0] ? fc_stem_language(query->language) : -1;
}

/* The query may be in the reader's language, or in any that scores at least half of the best.
 * Without evidence, that is all of them. */
static void find_languages(struct fc_typed_query *typed)
{
    const struct fc_query *query = typed->run->query;
    struct fc_language_guess guess = {0};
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

/* Reads the words of the query's typed clauses. `typed` must be zeroed except for `run` and
 * `stemmer`. Of each sense, only the word is set. */
static enum fc_err read_words(struct fc_typed_query *typed)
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

static enum fc_err copy_synonym_docs(const struct fc_unit *from, struct fc_unit *to)
{
    for (unsigned place = FC_TIERS; place < FC_PLACE_NEAR; place++) {
        if (!from->tiers[place])
            continue;
        to->tiers[place] = fc_docs_copy(from->tiers[place]);
        if (!to->tiers[place])
            return FC_E_NOMEM;
    }
    return FC_OK;
}

/* The word or phrase that starts at `from`, as it was typed. The result of the search owns it. */
static struct fc_span join_phrase_text(struct fc_typed_query *typed, size_t from)
{
    char text[UINT8_MAX];
    size_t len = 0;
    for (size_t i = from; i < typed->count && (i == from || typed->senses[i].first > 0); i++) {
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

/* Adds the documents that have word `i` itself. A part or a correction ranks like a synonym. */
static enum fc_err find_word(struct fc_typed_query *typed, size_t i, struct fc_unit *unit)
{
    const struct fc_typed_word *source = &typed->words[i];
    const struct fc_word *word = &typed->senses[i].word;
    struct fc_search_run *run = typed->run;
    if (source->is_part || source->respelled) {
        run->origin.via = source->is_part ? FC_VIA_PART : FC_VIA_SPELLING;
        run->origin.expansion = fc_run_keep(run, fc_folded_text(word));
    }

    /* First, while the cursor is still at the word's page of the dictionary. */
    enum fc_err err = fc_run_compounds(run, fc_folded_text(word), unit);
    if (typed->senses[i].concept != FC_CONCEPT_NONE) /* English "use" is not Catalan "ús" */
        run->word_languages = fc_known_word(fc_folded_text(word)).languages;
    if (err == FC_OK)
        err = fc_run_word(
            run, FC_QUERY_WORD, word,
            source->is_part || source->respelled ? fc_folded_text(word) : source->text, unit);
    run->word_languages = 0;
    if (err == FC_OK && (source->is_part || source->respelled))
        fc_tiers_merge(unit->tiers + FC_TIERS, unit->tiers);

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
    const size_t start = i - typed->senses[i].first;
    for (size_t k = start + 1; k < typed->count && typed->senses[k].first > 0; k++)
        if (!typed->senses[k].small)
            count++;
    return count;
}

/* The words of a phrase together weigh as much as one and a half. A word without translations is
 * counted in one language only, so it seems rarer than it is. */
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
    /* A synonym deep in a long text is too weak for a complete hit. */
    struct fc_docs *docs = fc_docs_or_of(unit->tiers, FC_TIERS + FC_TIER_DETAIL);
    if (!docs)
        return FC_E_NOMEM;
    run->needs[run->need_count++] = docs;
    unit->weight = weigh_unit(unit, fc_run_rarity(run, docs), phrase_words);
    fc_docs_and(run->found, docs);
    unit->needed = true;
    fc_run_take_unit(run, unit);
    return FC_OK;
}

/* The words that a label covers, as they were typed. */
static struct fc_span join_label_text(const struct fc_label_match *match, char out[UINT8_MAX])
{
    size_t len = 0;
    for (size_t i = 0; i < match->words; i++) {
        struct fc_span word = match[i].typed;
        if ((i > 0 && word.data == match[i - 1].typed.data) || len + word.len + 1 > UINT8_MAX)
            continue;
        if (len > 0)
            out[len++] = ' ';
        memcpy(out + len, word.data, word.len);
        len += word.len;
    }
    return fc_span(out, len);
}

/* Adds the documents with any of a concept's labels, except acronyms. An untagged label is tried in
 * every language. */
static enum fc_err add_concept(struct fc_search_run *run, uint32_t concept, struct fc_span typed,
                               struct fc_unit *unit)
{
    enum fc_err err = FC_OK;
    struct fc_label label;
    for (uint32_t i = 0; err == FC_OK && fc_thesaurus_label(run->thesaurus, concept, i, &label);
         i++) {
        uint32_t languages = run->languages;
        if (label.language != FC_LABEL_UNTAGGED)
            languages &= 1u << label.language;
        for (; languages && !label.acronym && err == FC_OK; languages &= languages - 1) {
            const struct fc_concept_word word = {.text = label.text,
                                                 .concept = FC_CONCEPT_NONE,
                                                 .language = (uint8_t)__builtin_ctz(languages)};
            err = fc_run_synonym(run, &word, typed, unit);
        }
    }
    return err;
}

/* Adds to the unit of word number `word` the synonyms of the label that covers it, if any. Call it
 * for each word in order, then finish `labels->found`. */
static enum fc_err run_labels(struct fc_search_run *run, struct fc_run_labels *labels, size_t word,
                              struct fc_unit *unit)
{
    const struct fc_label_match *match = &labels->matches[word];
    enum fc_err err = FC_OK;
    if (match->words > 0) {
        char text[UINT8_MAX];
        struct fc_span typed = join_label_text(match, text);
        fc_unit_finish(&labels->found);
        labels->end = word + match->words;
        for (size_t i = 0; i < match->concept_count && err == FC_OK; i++)
            err = add_concept(run, match->concepts[i], typed, &labels->found);
    }

    for (unsigned place = 0; place < FC_PLACES && word < labels->end && err == FC_OK; place++) {
        const struct fc_docs *docs = labels->found.tiers[place];
        if (!docs)
            continue;
        if (unit->tiers[place])
            fc_docs_or(unit->tiers[place], docs);
        else
            unit->tiers[place] = fc_docs_copy(docs);
        if (!unit->tiers[place])
            err = FC_E_NOMEM;
    }
    return err;
}

/* Finds the documents that match the phrase at word `i` by a filter's value or by its concept. */
static enum fc_err find_synonyms(struct fc_typed_query *typed, size_t i, struct fc_span text,
                                 struct fc_unit *synonyms)
{
    const struct fc_expansion_word *sense = &typed->senses[i];
    const struct fc_span name = typed->words[i].is_part ? fc_folded_text(&sense->word) : text;
    enum fc_err err = fc_run_named(typed->run, name, sense->concept, synonyms);
    if (err == FC_OK && sense->concept != FC_CONCEPT_NONE)
        err = fc_run_concept(typed->run, sense->concept, text, synonyms);
    if (err == FC_OK && sense->broader != FC_CONCEPT_NONE)
        err = fc_run_broader(typed->run, sense->concept, sense->broader, text, synonyms);
    return err;
}

enum fc_err fc_run_typed(struct fc_search_run *run)
{
    struct fc_typed_query typed = {.run = run, .stemmer = run->index->analyser->stemmer};
    struct fc_unit synonyms = {0}; /* of the current phrase; each of its words gets a copy */
    struct fc_span text = {0};
    enum fc_err err = read_words(&typed);
    if (err != FC_OK || typed.count == 0)
        return err;
    run->base = fc_docs_copy(run->found);
    if (!run->base)
        return FC_E_NOMEM;

    fc_expansion(typed.stemmer, fc_typed_reader_language(run->query), typed.senses, typed.count);
    if (run->thesaurus)
        fc_label_match(run->thesaurus, typed.stemmer, fc_typed_reader_language(run->query),
                       typed.senses, typed.labels.matches, typed.count);

    for (size_t i = 0; i < typed.count && err == FC_OK; i++) {
        const struct fc_expansion_word *sense = &typed.senses[i];
        struct fc_unit unit = {0};
        if (sense->small)
            continue;
        if (sense->first == 0) {
            fc_unit_finish(&synonyms);
            fc_run_next_group(run);
            text = join_phrase_text(&typed, i);
            err = find_synonyms(&typed, i, text, &synonyms);
        }

        if (err == FC_OK)
            err = copy_synonym_docs(&synonyms, &unit);
        if (err == FC_OK)
            err = run_labels(run, &typed.labels, i, &unit);
        unit.concept = sense->concept;
        unit.alone = sense->alone;
        memcpy(unit.others, sense->others, sizeof unit.others);
        unit.typed = text;
        if (err == FC_OK)
            err = find_word(&typed, i, &unit);
        if (err == FC_OK)
            err = require_unit(run, phrase_word_count(&typed, i), &unit);
        fc_unit_finish(&unit);
    }
    fc_unit_finish(&synonyms);
    fc_unit_finish(&typed.labels.found);
    return err;
}
