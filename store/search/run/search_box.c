/* Matching search box words. Every word except stop words must match, in any language. A compound
 * may match by its parts, and a word that occurs nowhere gets spelling correction. */
#include <string.h>

#include "store/index/thesaurus/compounds.h"
#include "store/index/thesaurus/concepts.h"
#include "store/search/read/members.h"
#include "store/search/read/unmerged.h"
#include "store/search/run/priv.h"

struct typed_word {
    struct fc_span text;  /* as it was typed */
    struct fc_word whole; /* folded; for a part, the whole compound */
    uint16_t prefix;      /* a prefix term, while the word is still being typed; or 0 */
    bool part, respelled;
    bool field; /* possibly a mistyped field name, which a note reports */
};
struct typed {
    struct fc_search_run *run;
    struct fc_stemmer *stemmer;
    struct fc_expansion_word senses[FC_EXPANSION_WORDS_MAX];
    struct typed_word words[FC_EXPANSION_WORDS_MAX];
    struct fc_run_labels labels;
    size_t count;
    uint32_t languages; /* its possible languages */
    bool alone;         /* a single unknown word: it may be a name */
};

static struct fc_span folded(const struct fc_word *word)
{
    return fc_span(word->text, word->len);
}

static void set_word(struct fc_word *word, struct fc_span text)
{
    *word = (struct fc_word){.len = text.len};
    memcpy(word->text, text.data, text.len);
}

/* -- typed words ------------------------------------------------------------------------------- */

/* Whether the thesaurus has another form of the word, if only inside a phrase: Polish "ścieżki"
 * beside "ścieżka rowerowa". `stem` has room for one more letter. */
static bool has_other_form(int language, char *stem, size_t len)
{
    enum { SHORTEST = 5 };
    for (const char *ending = "aeoy"; *ending && len >= SHORTEST; ending++) {
        stem[len] = *ending;
        if (fc_known_word(fc_span(stem, len + 1)).languages & 1u << language)
            return true;
    }
    return false;
}

/* Whether any document, name or concept has the word in some form. */
static enum fc_err is_anywhere(struct typed *typed, struct fc_span word, bool *is)
{
    const struct fc_member_word *members;
    struct fc_word_places places;
    uint32_t count = 0;
    struct fc_known_word known = fc_known_word(word);
    enum fc_err err = fc_run_word_places(typed->run, word, &places);
    *is = places.rows > 0 || known.languages || known.small || fc_run_waits(typed->run, word);
    for (int language = 0; language < FC_STEM_LANGUAGES && err == FC_OK && !*is; language++) {
        struct fc_concept_word found;
        char text[FC_WORD_BYTES_MAX + 1];
        uint32_t at = 0;
        struct fc_span stem = fc_stem(typed->stemmer, language, word);
        if (stem.len >= sizeof text)
            continue;
        memcpy(text, stem.data, stem.len); /* what follows stems other words */
        stem = fc_span(text, stem.len);
        if (!fc_span_eq(stem, word))
            err = fc_run_word_places(typed->run, stem, &places);
        *is = places.rows > 0 || fc_run_waits(typed->run, stem) ||
              fc_concept_find(typed->stemmer, language, stem, &at, &found) ||
              (stem.len < word.len && has_other_form(language, text, stem.len));
    }
    if (err == FC_OK && !*is)
        err = fc_run_member_words(typed->run, word, &members, &count);
    *is = *is || count > 0 || fc_label_knows(typed->run->thesaurus, typed->stemmer, word);
    return err;
}

/* Whether any indexed word has this prefix: the user may still be typing. */
static enum fc_err begins_any(struct typed *typed, struct fc_span word, bool *does)
{
    struct fc_index_key key = fc_index_key_word(word);
    struct fc_span found, row;
    *does = false;
    for (uint32_t i = 0; i < typed->run->part_count && !*does; i++) {
        enum fc_err err =
            fc_kv_seek(typed->run->parts[i]->cursor, fc_index_span(&key), &found, &row);
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
        *does = err == FC_OK && fc_span_begins(found, fc_index_span(&key));
    }
    return FC_OK;
}

static void add_word(struct typed *typed, const struct fc_word *word, const struct typed_word *how)
{
    if (typed->count == FC_EXPANSION_WORDS_MAX)
        return;
    typed->senses[typed->count] = (struct fc_expansion_word){.word = *word};
    typed->labels.matches[typed->count].typed = how->text;
    typed->words[typed->count++] = *how;
}

/* Whether it is a form of a concept's word in one of the query's languages: German "Bäckereien"
 * must not be split into two words of another language. */
static bool is_inflection(struct typed *typed, struct fc_span word)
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

/* Splits a compound in the query's language; false: it is not one. With `ends`, one known part is
 * enough. */
static bool add_parts(struct typed *typed, const struct fc_word *word, bool ends,
                      struct typed_word *how)
{
    struct fc_span parts[FC_COMPOUND_PARTS_MAX];
    size_t count = 0;
    if (fc_known_word(folded(word)).languages)
        return false;
    for (int language = 0; language < FC_STEM_LANGUAGES && count == 0; language++)
        if (typed->languages & 1u << language)
            count = (ends ? fc_compound_ends : fc_compound_parts)(typed->stemmer, language,
                                                                  folded(word), parts);
    if (count > 0 && is_inflection(typed, folded(word)))
        return false;
    how->part = count > 0;
    for (size_t i = 0; i < count; i++) {
        struct fc_word part;
        set_word(&part, parts[i]);
        add_word(typed, &part, how);
    }
    return count > 0;
}

/* Whether the word forms a phrase of the thesaurus with its neighbours, and so is no mistake. */
static bool is_in_phrase(const struct typed *typed, const struct fc_word *word)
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
    if (count > 1)
        fc_expansion(typed->stemmer, -1, words, count);
    for (size_t i = 0; i < count && count > 1; i++)
        if (words[i].concept != FC_CONCEPT_NONE && fc_span_eq(folded(&words[i].word), folded(word)))
            return true;
    return false;
}

static enum fc_err read_word(struct typed *typed, const struct fc_word *word,
                             struct typed_word *how)
{
    char meant[FC_WORD_BYTES_MAX];
    struct fc_word other;
    size_t len = 0, cut = 0;
    bool is = true;
    how->whole = *word;
    if (how->field && !fc_known_word(folded(word)).languages)
        return FC_OK;
    if (add_parts(typed, word, false, how))
        return FC_OK;
    enum fc_err err = how->prefix ? begins_any(typed, folded(word), &is) : FC_OK;
    if (err == FC_OK && !(how->prefix && is))
        err = is_anywhere(typed, folded(word), &is);
    if (!is)
        how->prefix = 0;
    is = is || is_in_phrase(typed, word);
    if (err == FC_OK && !is)
        err = fc_run_cut(typed->run, folded(word), &cut);
    if (err == FC_OK && cut > 0) {
        how->respelled = true;
        set_word(&other, fc_span(word->text, cut));
        add_word(typed, &other, how);
        set_word(&other, fc_span(word->text + cut, word->len - cut));
        add_word(typed, &other, how);
        return FC_OK;
    }
    if (err == FC_OK && !is)
        err = fc_run_respelled(typed->run, folded(word), typed->alone ? 0 : typed->languages, meant,
                               &len);
    if (err == FC_OK && !is && len == 0 && add_parts(typed, word, true, how))
        return FC_OK;
    how->respelled = len > 0;
    if (len > 0)
        set_word(&other, fc_span(meant, len));
    if (len > 0)
        fc_run_also(typed->run, how->text, fc_span(meant, len), "");
    add_word(typed, len > 0 ? &other : word, how);
    return err;
}

/* The language to prefer if the words are inconclusive; -1: unknown. */
static int reader_of(const struct fc_query *query)
{
    return query->language[0] ? fc_stem_language(query->language) : -1;
}

/* All languages if there is no evidence. */
static void find_languages(struct typed *typed)
{
    const struct fc_query *query = typed->run->query;
    struct fc_language_guess guess = {0};
    int own = reader_of(query);
    uint32_t most = 0, languages = own < 0 ? 0 : 1u << own, words = 0;
    for (uint16_t i = 0; i < query->clause_count; i++) {
        const struct fc_query_term *term = &query->terms[query->clauses[i].first];
        words += query->clauses[i].typed;
        if (query->clauses[i].typed)
            fc_language_guess_add(&guess, fc_span(query->text + term->at, term->len));
    }
    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        most = guess.scores[i] > most ? guess.scores[i] : most;
    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        if (2 * guess.scores[i] >= most)
            languages |= 1u << i;
    typed->languages = languages;
    typed->alone = words == 1 && most == 0;
}

static enum fc_err read_words(struct typed *typed)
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
            struct typed_word how = {.text = fc_span(value.data + word.at, word.end - word.at),
                                     .prefix =
                                         clause->count > 1 ? (uint16_t)(clause->first + 1) : 0};
            how.field = word.end < value.len && value.data[word.end] == ':' &&
                        fc_query_field_near(how.text);
            err = read_word(typed, &word, &how);
        }
    }
    return err;
}

/* -- where it is ------------------------------------------------------------------------------- */

static enum fc_err copy_behind(const struct fc_unit *from, struct fc_unit *to)
{
    for (unsigned place = FC_TIERS; place < FC_PLACE_NEAR; place++)
        if (from->tiers[place] && !(to->tiers[place] = fc_docs_copy(from->tiers[place])))
            return FC_E_NOMEM;
    return FC_OK;
}

/* All the words of one concept, as typed. */
static struct fc_span typed_text(struct typed *typed, size_t from)
{
    char text[UINT8_MAX];
    size_t len = 0;
    for (size_t i = from; i < typed->count && (i == from || typed->senses[i].first > 0); i++) {
        struct fc_span word = typed->words[i].text;
        if (i > from && word.data == typed->words[i - 1].text.data)
            continue; /* another part of it */
        if (len + word.len + 1 > sizeof text)
            break;
        if (len > 0)
            text[len++] = ' ';
        memcpy(text + len, word.data, word.len);
        len += word.len;
    }
    return fc_run_keep(typed->run, fc_span(text, len));
}

static enum fc_err find_word(struct typed *typed, size_t i, struct fc_unit *unit)
{
    const struct typed_word *how = &typed->words[i];
    const struct fc_word *word = &typed->senses[i].word;
    struct fc_search_run *run = typed->run;
    if (how->part || how->respelled) {
        run->origin.via = how->part ? FC_VIA_PART : FC_VIA_SPELLING;
        run->origin.expansion = fc_run_keep(run, folded(word));
    }
    /* First, while the cursor is still at the word's page of the dictionary. */
    enum fc_err err = fc_run_compounds(run, folded(word), unit);
    if (typed->senses[i].concept != FC_CONCEPT_NONE) /* English "use" is not Catalan "ús" */
        run->word_languages = fc_known_word(folded(word)).languages;
    if (err == FC_OK)
        err = fc_run_word(run, FC_QUERY_WORD, word,
                          how->part || how->respelled ? folded(word) : how->text, unit);
    run->word_languages = 0;
    if (err == FC_OK && (how->part || how->respelled))
        fc_tiers_merge(unit->tiers + FC_TIERS, unit->tiers); /* below the typed word itself */
    run->origin = (struct fc_origin){.group = run->origin.group, .language = -1};
    if (err == FC_OK && how->part)
        err = fc_run_word(run, FC_QUERY_WORD, &how->whole, how->text, unit);
    if (err == FC_OK && how->prefix)
        err = fc_run_word(run, FC_QUERY_PREFIX, &how->whole, how->text, unit);
    return err;
}

/* The number of words that form one concept; together they weigh one and a half. */
static uint32_t words_together(const struct typed *typed, size_t i)
{
    uint32_t count = 1;
    for (i -= typed->senses[i].first; i + 1 < typed->count && typed->senses[i + 1].first > 0; i++)
        count += !typed->senses[i + 1].small;
    return count;
}

/* A word without translations is counted in one language only, so it seems rarer than it is. */
static uint32_t weigh(const struct fc_unit *unit, uint32_t rarity, uint32_t together)
{
    uint32_t weight = together > 1 ? 3 * rarity / (2 * together) : rarity;
    if (unit->concept == FC_CONCEPT_NONE)
        return 7 * weight / 10;
    return fc_unit_is_general(unit) ? weight / 3 : weight;
}

static enum fc_err take_need(struct fc_search_run *run, uint32_t together, struct fc_unit *unit)
{
    /* A synonym deep in a long text is too weak for a complete hit. */
    struct fc_docs *docs = fc_docs_or_of(unit->tiers, FC_TIERS + FC_TIER_DETAIL);
    if (!docs)
        return FC_E_NOMEM;
    run->needs[run->need_count++] = docs;
    unit->weight = weigh(unit, fc_run_rarity(run, docs), together);
    fc_docs_and(run->found, docs);
    unit->needed = true;
    fc_run_take_unit(run, unit);
    return FC_OK;
}

/* Query expansion with the operator's thesauri: finds the documents that have any label of the
 * concepts that store/search/thesaurus/match.h chose. */

/* The words that a label covers, as they were typed. */
static struct fc_span thesauri_typed_text(const struct fc_label_match *match, char out[UINT8_MAX])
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

static enum fc_err run_labels(struct fc_search_run *run, struct fc_run_labels *labels, size_t word,
                              struct fc_unit *unit)
{
    const struct fc_label_match *match = &labels->matches[word];
    enum fc_err err = FC_OK;
    if (match->words > 0) {
        char text[UINT8_MAX];
        struct fc_span typed = thesauri_typed_text(match, text);
        fc_unit_finish(&labels->found);
        labels->end = word + match->words;
        for (size_t i = 0; i < match->concept_count && err == FC_OK; i++)
            err = add_concept(run, match->concepts[i], typed, &labels->found);
    }
    for (unsigned place = 0; place < FC_PLACES && word < labels->end && err == FC_OK; place++) {
        const struct fc_docs *docs = labels->found.tiers[place];
        if (docs && unit->tiers[place])
            fc_docs_or(unit->tiers[place], docs);
        else if (docs && !(unit->tiers[place] = fc_docs_copy(docs)))
            err = FC_E_NOMEM;
    }
    return err;
}

enum fc_err fc_run_typed(struct fc_search_run *run)
{
    struct typed typed = {.run = run, .stemmer = run->index->analyser->stemmer};
    struct fc_unit before = {0};
    struct fc_span text = {0};
    enum fc_err err = read_words(&typed);
    if (err != FC_OK || typed.count == 0)
        return err;
    run->base = fc_docs_copy(run->found);
    if (!run->base)
        return FC_E_NOMEM;
    fc_expansion(typed.stemmer, reader_of(run->query), typed.senses, typed.count);
    if (run->thesaurus)
        fc_label_match(run->thesaurus, typed.stemmer, reader_of(run->query), typed.senses,
                       typed.labels.matches, typed.count);
    for (size_t i = 0; i < typed.count && err == FC_OK; i++) {
        const struct fc_expansion_word *sense = &typed.senses[i];
        struct fc_unit unit = {0};
        if (sense->small)
            continue;
        if (sense->first == 0) {
            fc_unit_finish(&before);
            fc_run_next_group(run);
            text = typed_text(&typed, i);
            err = fc_run_named(run, typed.words[i].part ? folded(&sense->word) : text,
                               sense->concept, &before);
        }
        if (err == FC_OK && sense->first == 0 && sense->concept != FC_CONCEPT_NONE)
            err = fc_run_concept(run, sense->concept, text, &before);
        if (err == FC_OK && sense->first == 0 && sense->broader != FC_CONCEPT_NONE)
            err = fc_run_broader(run, sense->concept, sense->broader, text, &before);
        if (err == FC_OK)
            err = copy_behind(&before, &unit);
        if (err == FC_OK)
            err = run_labels(run, &typed.labels, i, &unit);
        unit.concept = sense->concept;
        unit.alone = sense->alone;
        memcpy(unit.others, sense->others, sizeof unit.others);
        unit.typed = text;
        if (err == FC_OK)
            err = find_word(&typed, i, &unit);
        if (err == FC_OK)
            err = take_need(run, words_together(&typed, i), &unit);
        fc_unit_finish(&unit);
    }
    fc_unit_finish(&before);
    fc_unit_finish(&typed.labels.found);
    return err;
}
