#include "store/search/parse/expansion.h"

#include <string.h>

#include "store/index/thesaurus/concepts.h"
#include "store/util/text.h"

enum { CANDIDATES_MAX = 8 };

struct candidate {
    uint16_t concept;
    /* Language sets: those that have the word; where it is ambiguous; those with the exact word,
     * not just its stem. */
    uint32_t languages, loose, exact;
    bool synonym; /* the word is not only related */
    bool whole;   /* one of its words was typed with its accents, and at most an ending added */
};
struct sense { /* candidate concepts starting at each word; longer matches are better */
    struct candidate candidates[CANDIDATES_MAX];
    size_t count, words;
};
struct reading {
    struct fc_stemmer *stemmer;
    struct fc_expansion_word *words;
    size_t count;
    uint32_t scores[FC_STEM_LANGUAGES];     /* the evidence for each language */
    uint32_t small[FC_EXPANSION_WORDS_MAX]; /* the languages in which a word is a stop word */
    uint32_t known[FC_EXPANSION_WORDS_MAX]; /* the languages that have the word, according to the
                                               table */
};

/* -- languages --------------------------------------------------------------------------------- */

static void weigh_languages(struct reading *reading, int reader)
{
    enum { READERS = 6 };
    struct fc_language_guess guess = {0};
    for (size_t i = 0; i < reading->count; i++)
        fc_language_guess_add(&guess,
                              fc_span(reading->words[i].word.text, reading->words[i].word.len));
    memcpy(reading->scores, guess.scores, sizeof guess.scores);
    if (reader >= 0)
        reading->scores[reader] += READERS;
}

static uint32_t best_of(const uint32_t *scores, uint32_t languages)
{
    uint32_t best = 0;
    for (; languages; languages &= languages - 1)
        if (scores[__builtin_ctz(languages)] > best)
            best = scores[__builtin_ctz(languages)];
    return best;
}

static uint32_t best_score(const struct reading *reading, uint32_t languages)
{
    return best_of(reading->scores, languages);
}

/* -- concepts ---------------------------------------------------------------------------------- */

static void add_candidate(struct sense *sense, const struct fc_concept_word *found, bool exact,
                          bool whole)
{
    size_t i = 0;
    while (i < sense->count && sense->candidates[i].concept != found->concept)
        i++;
    if (i == CANDIDATES_MAX)
        return;
    if (i == sense->count)
        sense->candidates[sense->count++] = (struct candidate){.concept = found->concept};
    struct candidate *candidate = &sense->candidates[i];
    uint32_t language = 1u << found->language;
    candidate->languages |= language;
    candidate->synonym = candidate->synonym || !found->related;
    candidate->whole = candidate->whole || whole;
    if (exact)
        candidate->loose &= ~language;
    if (found->loose && (exact || !(candidate->exact & language)))
        candidate->loose |= language;
    if (exact)
        candidate->exact |= language;
}

/* Joins the words from `from` with spaces; 0: too long. */
static size_t join(const struct reading *reading, size_t from, size_t count,
                   char out[FC_PHRASE_BYTES_MAX])
{
    size_t len = 0;
    for (size_t i = from; i < from + count; i++) {
        const struct fc_word *word = &reading->words[i].word;
        if (len + word->len + 1 > FC_PHRASE_BYTES_MAX)
            return 0;
        if (i > from)
            out[len++] = ' ';
        memcpy(out + len, word->text, word->len);
        len += word->len;
    }
    return len;
}

bool fc_has_short_endings(int language)
{
    return strstr("en de fr nl it es pt da sv no ca", fc_stem_language_code(language)) != NULL;
}

bool fc_is_inflected(int language, struct fc_span typed, struct fc_span word)
{
    enum { LOST_MAX = 2, SAME_MIN = 4, TYPED_MIN = 3, SHORT_MAX = 3, LONG_MAX = 8 };
    bool is_short = fc_has_short_endings(language);
    size_t same = 0;
    while (same < typed.len && same < word.len && typed.data[same] == word.data[same])
        same++;
    size_t lost = fc_utf8_length(fc_span(word.data + same, word.len - same));
    if (lost > 0 && fc_utf8_length(typed) < TYPED_MIN)
        return false;
    return (lost <= 1 ||
            (lost <= LOST_MAX && fc_utf8_length(fc_span(word.data, same)) >= SAME_MIN)) &&
           fc_utf8_length(fc_span(typed.data + same, typed.len - same)) <=
               (is_short ? (size_t)SHORT_MAX : (size_t)LONG_MAX);
}

static void look_up(const struct reading *reading, size_t from, size_t count, uint32_t languages,
                    struct sense *sense)
{
    char text[FC_PHRASE_BYTES_MAX], folded[UINT8_MAX];
    struct fc_span typed = fc_span(text, join(reading, from, count, text));
    const struct fc_word *first = &reading->words[from].word;
    bool plain = first->end - first->at == first->len; /* typed without accents */
    *sense = (struct sense){.words = count};
    for (; languages; languages &= languages - 1) {
        int language = __builtin_ctz(languages);
        struct fc_phrase_stems stems;
        struct fc_concept_word found;
        uint32_t at = 0;
        fc_concept_stems(reading->stemmer, language, typed, &stems);
        if (stems.words == 0)
            continue;
        struct fc_span stem = fc_span(stems.text, stems.len);
        while (fc_concept_find(reading->stemmer, language, stem, &at, &found)) {
            struct fc_span said = fc_span(folded, fc_fold(found.text, folded, sizeof folded));
            if (count > 1 || fc_is_inflected(language, typed, said))
                add_candidate(sense, &found, count == 1 && fc_span_eq(typed, said),
                              fc_span_begins(typed, said) && (found.text.len == said.len) == plain);
        }
    }
}

enum { SMALL_BETWEEN = 2, PHRASE_MAX = FC_CONCEPT_WORDS_MAX + SMALL_BETWEEN };

/* For each phrase length, the languages in which the words may form a phrase. */
static void find_languages(const struct reading *reading, size_t from, size_t most,
                           uint32_t languages[PHRASE_MAX])
{
    memset(languages, 0, PHRASE_MAX * sizeof *languages);
    for (int language = 0; language < FC_STEM_LANGUAGES; language++) {
        struct fc_concept_phrase phrase = {0};
        for (size_t i = 0; i < most; i++) {
            const struct fc_word *word = &reading->words[from + i].word;
            fc_concept_phrase_add(
                &phrase, fc_stem(reading->stemmer, language, fc_span(word->text, word->len)),
                reading->small[from + i] & 1u << language);
            if (fc_concept_phrase_may_be(&phrase, language))
                languages[i] |= 1u << language;
        }
    }
}

/* Phrases take precedence over their words. */
static void longest(const struct reading *reading, size_t from, struct sense *sense)
{
    uint32_t languages[PHRASE_MAX];
    size_t left = reading->count - from, most = left < PHRASE_MAX ? left : PHRASE_MAX;
    find_languages(reading, from, most, languages);
    for (size_t count = most; count > 0; count--) {
        bool ends_small = count > 1 && reading->words[from + count - 1].small;
        *sense = (struct sense){0};
        if (!ends_small && languages[count - 1])
            look_up(reading, from, count, languages[count - 1], sense);
        if (!ends_small && sense->count > 0)
            return;
    }
    *sense = (struct sense){.words = 1};
}

/* -- stop words -------------------------------------------------------------------------------- */

/* A long stop word is none if it has a meaning in a language that the other words make more likely:
 * "Kitas in Berlin" has no Lithuanian "kitas". It is then no evidence for its language either. */
static void drop_false_stop_word(struct reading *reading, size_t at)
{
    enum { SHORT = 4 };
    struct fc_language_guess own = {0};
    uint32_t others[FC_STEM_LANGUAGES], likelier = 0;
    struct sense sense;
    if (!reading->small[at] || reading->words[at].word.len <= SHORT)
        return;
    fc_language_guess_count(&own, reading->known[at]);
    for (size_t i = 0; i < FC_STEM_LANGUAGES; i++)
        others[i] = reading->scores[i] - own.scores[i];
    uint32_t least = best_of(others, reading->small[at]);
    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        likelier |= (uint32_t)(others[i] > least) << i;
    look_up(reading, at, 1, likelier, &sense);
    if (sense.count == 0)
        return;
    memcpy(reading->scores, others, sizeof others);
    reading->known[at] &= ~reading->small[at];
    reading->small[at] = 0;
}

/* Marks stop words in the most likely language; if the query has nothing else, none is marked. */
static void find_small(struct reading *reading)
{
    size_t small = 0;
    for (size_t i = 0; i < reading->count; i++) {
        const struct fc_word *word = &reading->words[i].word;
        struct fc_known_word known = fc_known_word(fc_span(word->text, word->len));
        reading->small[i] = known.small;
        reading->known[i] = known.small | known.languages;
        drop_false_stop_word(reading, i);
    }
    uint32_t best = best_score(reading, UINT32_MAX >> (32 - FC_STEM_LANGUAGES));
    for (size_t i = 0; i < reading->count; i++) {
        uint32_t score = best_score(reading, reading->small[i]);
        reading->words[i].small = reading->small[i] && 4 * score >= 3 * best;
        small += reading->words[i].small;
    }
    for (size_t i = 0; small == reading->count && i < reading->count; i++)
        reading->words[i].small = false;
}

/* -- choosing ---------------------------------------------------------------------------------- */

static bool are_related(uint16_t a, uint16_t b)
{
    struct fc_concept one = fc_concept(a);
    return (one.field == fc_concept(b).field && !one.specific) || fc_concepts_are_near(a, b);
}

static bool is_supported(const struct sense *senses, size_t count, size_t self, uint16_t concept)
{
    for (size_t i = 0; i < count; i += senses[i].words)
        for (size_t k = 0; i != self && k < senses[i].count; k++)
            if (are_related(concept, senses[i].candidates[k].concept))
                return true;
    return false;
}

/* In the most likely language among those that have it. */
static bool is_loose(const struct reading *reading, const struct candidate *candidate)
{
    return candidate->loose &&
           best_score(reading, candidate->loose) == best_score(reading, candidate->languages);
}

/* If the most likely language has the word, other languages are ignored: Spanish "datos" is not
 * Lithuanian for dates. */
static bool is_foreign(const struct reading *reading, const struct sense *sense, size_t at,
                       const struct candidate *candidate)
{
    return sense->words == 1 &&
           best_score(reading, candidate->languages) < best_score(reading, reading->known[at]);
}

/* Whether a related broader concept has the exact word. The specific concept then means the same
 * word in another form: it lists "matrimonio", and the broader one "matrimonios". */
static bool narrows_exact(const struct sense *sense, const struct candidate *candidate)
{
    struct fc_concept concept = fc_concept(candidate->concept);
    for (size_t i = 0; concept.specific && i < sense->count; i++) {
        const struct candidate *other = &sense->candidates[i];
        if (!(other->exact & candidate->languages) || fc_concept(other->concept).specific)
            continue;
        for (size_t k = 0; k < FC_CONCEPT_NEAR_MAX; k++)
            if (concept.near[k] == other->concept)
                return true;
    }
    return false;
}

/* Prefers an exact word to a stem, then the language of the other words, then a word typed in
 * full, then the meaning in most languages. On a tie, neither wins. */
static uint16_t choose(const struct reading *reading, const struct sense *senses, size_t at,
                       bool specific)
{
    const struct sense *sense = &senses[at];
    uint16_t chosen = FC_CONCEPT_NONE;
    uint32_t best = 0;
    bool exact = false;
    for (size_t i = 0; i < sense->count; i++)
        exact = exact || (sense->candidates[i].exact &&
                          (specific || !fc_concept(sense->candidates[i].concept).specific) &&
                          !is_foreign(reading, sense, at, &sense->candidates[i]));
    for (size_t i = 0; i < sense->count; i++) {
        const struct candidate *candidate = &sense->candidates[i];
        if ((exact && !candidate->exact && !narrows_exact(sense, candidate)) ||
            is_foreign(reading, sense, at, candidate) ||
            fc_concept(candidate->concept).specific != specific)
            continue;
        bool supported = is_supported(senses, reading->count, at, candidate->concept);
        if (!candidate->synonym || (!supported && is_loose(reading, candidate)))
            continue;
        uint32_t weight =
            1 + ((uint32_t)(candidate->exact != 0) << 14) + ((uint32_t)supported << 13) +
            (best_score(reading, candidate->languages) << 6) + ((uint32_t)candidate->whole << 5) +
            (uint32_t)__builtin_popcount(candidate->languages);
        if (weight == best)
            chosen = FC_CONCEPT_NONE;
        if (weight > best) {
            chosen = candidate->concept;
            best = weight;
        }
    }
    return chosen;
}

/* The concept that a word of a phrase would have without its neighbours. */
static uint16_t choose_alone(const struct reading *reading, size_t at)
{
    struct reading one = {.stemmer = reading->stemmer, .words = &reading->words[at], .count = 1};
    struct sense sense;
    if (reading->words[at].small)
        return FC_CONCEPT_NONE;
    memcpy(one.scores, reading->scores, sizeof one.scores);
    one.small[0] = reading->small[at];
    one.known[0] = reading->known[at];
    longest(&one, 0, &sense);
    return choose(&one, &sense, 0, false);
}

/* All the meanings of a word that has no certain one; otherwise only the broader one. */
static void find_others(const struct reading *reading, const struct sense *sense, size_t at,
                        struct fc_expansion_word *word)
{
    size_t count = 0;
    for (size_t i = 0; i < sense->count && count < FC_EXPANSION_OTHERS; i++) {
        const struct candidate *candidate = &sense->candidates[i];
        if ((word->concept == FC_CONCEPT_NONE || candidate->concept == word->broader) &&
            !is_foreign(reading, sense, at, candidate))
            word->others[count++] = candidate->concept;
    }
    while (count < FC_EXPANSION_OTHERS)
        word->others[count++] = FC_CONCEPT_NONE;
}

void fc_expansion(struct fc_stemmer *stemmer, int reader, struct fc_expansion_word *words,
                  size_t count)
{
    struct reading reading = {.stemmer = stemmer, .words = words, .count = count};
    struct sense senses[FC_EXPANSION_WORDS_MAX];
    weigh_languages(&reading, reader);
    find_small(&reading);
    for (size_t i = 0; i < count; i += senses[i].words) {
        senses[i] = (struct sense){.words = 1};
        if (!words[i].small)
            longest(&reading, i, &senses[i]);
    }
    for (size_t i = 0; i < count; i += senses[i].words) {
        uint16_t specific = choose(&reading, senses, i, true);
        uint16_t general = choose(&reading, senses, i, false);
        for (size_t k = 0; k < senses[i].words; k++) {
            words[i + k].concept = specific != FC_CONCEPT_NONE ? specific : general;
            words[i + k].broader =
                specific != FC_CONCEPT_NONE ? general : (uint16_t)FC_CONCEPT_NONE;
            words[i + k].first = (uint8_t)k;
            find_others(&reading, &senses[i], i, &words[i + k]);
            words[i + k].alone =
                senses[i].words > 1 ? choose_alone(&reading, i + k) : (uint16_t)FC_CONCEPT_NONE;
        }
    }
}
