/* There are three steps:
 * 1. Each language gets a score for how likely the query is to be written in it, and the stop words
 * of the likely languages are marked.
 * 2. The query is cut from left to right into segments. Each is the longest phrase that the
 * thesaurus has, or else one word. All its meanings in any language become its candidates.
 * 3. The best specific and the best ordinary candidate of each segment are chosen. If there are
 * both, the specific one is the meaning, and the other is kept as the broader meaning.
 *
 * Words are compared folded: in lower case and without accents. Sets of languages are bit masks. */
#include "store/search/parse/expansion.h"

#include <string.h>

#include "store/index/thesaurus/concepts.h"
#include "store/model/price/currency_words.h"
#include "store/util/ascii.h"
#include "store/util/text.h"

enum { CANDIDATES_MAX = 8 };

/* A concept that a word or phrase may mean. The three masks have one bit for each language. */
struct candidate {
    uint16_t concept;
    uint32_t languages; /* those in which the word has this meaning */
    uint32_t ambiguous; /* those in which the thesaurus marks it as ambiguous */
    uint32_t exact;     /* those that have the exact word, not just its stem */
    /* The thesaurus lists the word as a synonym for the concept, and not only as a related word.
     * Only such a candidate can become the certain meaning. */
    bool is_synonym;
    /* The typed text begins with the whole of a word that the concept lists, as "houses" begins
     * with "house". Both must also agree in whether they have accents. This breaks ties between
     * candidates. */
    bool typed_in_full;
};

/* A word or phrase of the query. Arrays of segments are indexed by the position of their first
 * word, so the elements for a phrase's other words are unused. */
struct segment {
    struct candidate candidates[CANDIDATES_MAX];
    size_t count, word_count; /* of candidates, and of query words in the segment */
};

struct analysis {
    struct fc_stemmer *stemmer;
    struct fc_expansion_word *words;
    size_t count;
    uint32_t scores[FC_STEM_LANGUAGES]; /* the evidence for each language */
    /* For each word, the languages in which it is a stop word, and in which the thesaurus has it.
     */
    uint32_t stop_languages[FC_EXPANSION_WORDS_MAX];
    uint32_t known[FC_EXPANSION_WORDS_MAX];
};

/* -- languages --------------------------------------------------------------------------------- */

static void score_languages(struct analysis *analysis, int reader_language)
{
    enum { READER_BONUS = 6 };
    struct fc_language_guess guess = {};
    for (size_t i = 0; i < analysis->count; i++)
        fc_language_guess_add(&guess,
                              fc_span(analysis->words[i].word.text, analysis->words[i].word.len));
    memcpy(analysis->scores, guess.scores, sizeof guess.scores);
    if (reader_language >= 0)
        analysis->scores[reader_language] += READER_BONUS;
}

/* Returns the highest score among the languages in the mask, or 0 if it is empty. */
static uint32_t max_score(const uint32_t *scores, uint32_t languages)
{
    uint32_t best = 0;
    for (; languages; languages &= languages - 1)
        if (scores[__builtin_ctz(languages)] > best)
            best = scores[__builtin_ctz(languages)];
    return best;
}

static uint32_t best_score(const struct analysis *analysis, uint32_t languages)
{
    return max_score(analysis->scores, languages);
}

/* -- concepts ---------------------------------------------------------------------------------- */

/* Records that the segment matches the thesaurus word `found`. Matches for the same concept are
 * combined in one candidate. `found->loose` is the thesaurus's mark for an ambiguous word. */
static void add_candidate(struct segment *segment, const struct fc_concept_word *found, bool exact,
                          bool typed_in_full)
{
    size_t i = 0;
    while (i < segment->count && segment->candidates[i].concept != found->concept)
        i++;
    if (i == CANDIDATES_MAX)
        return;
    if (i == segment->count)
        segment->candidates[segment->count++] = (struct candidate){.concept = found->concept};

    struct candidate *candidate = &segment->candidates[i];
    uint32_t language = 1u << found->language;
    candidate->languages |= language;
    candidate->is_synonym = candidate->is_synonym || !found->related;
    candidate->typed_in_full = candidate->typed_in_full || typed_in_full;
    /* An exact match overrides what matches of the stem say about ambiguity. */
    if (exact)
        candidate->ambiguous &= ~language;
    if (found->loose && (exact || !(candidate->exact & language)))
        candidate->ambiguous |= language;
    if (exact)
        candidate->exact |= language;
}

/* Joins `count` words with spaces. Returns the length, or 0 if they do not fit. */
static size_t join_words(const struct analysis *analysis, size_t from, size_t count,
                         char out[FC_PHRASE_BYTES_MAX])
{
    size_t len = 0;
    for (size_t i = from; i < from + count; i++) {
        const struct fc_word *word = &analysis->words[i].word;
        if (len + word->len + 1 > FC_PHRASE_BYTES_MAX)
            return 0;
        if (i > from)
            out[len++] = ' ';
        memcpy(out + len, word->text, word->len);
        len += word->len;
    }
    return len;
}

bool fc_expansion_has_short_endings(int language)
{
    return strstr("en de fr nl it es pt da sv no ca", fc_stem_language_code(language)) != nullptr;
}

bool fc_expansion_is_inflected(int language, struct fc_span typed, struct fc_span word)
{
    /* All in characters. */
    enum {
        DROPPED_MAX = 2,
        COMMON_MIN = 4,
        TYPED_MIN = 3,
        SHORT_ENDING_MAX = 3,
        LONG_ENDING_MAX = 8
    };
    size_t common = 0;
    while (common < typed.len && common < word.len && typed.data[common] == word.data[common])
        common++;

    /* Inflection replaces the end of `word` with another ending: "cities" drops one character of
     * "city" and adds three. The more is dropped, the more must remain. */
    const size_t dropped = fc_utf8_length(fc_span(word.data + common, word.len - common));
    if (dropped > DROPPED_MAX)
        return false;
    if (dropped > 1 && fc_utf8_length(fc_span(word.data, common)) < COMMON_MIN)
        return false;
    if (dropped > 0 && fc_utf8_length(typed) < TYPED_MIN)
        return false;

    const size_t added = fc_utf8_length(fc_span(typed.data + common, typed.len - common));
    const size_t added_max =
        fc_expansion_has_short_endings(language) ? SHORT_ENDING_MAX : LONG_ENDING_MAX;
    return added <= added_max;
}

/* Looks up the `count` query words at position `from` as one phrase, in each of `languages`, and
 * fills `segment` with their meanings. The thesaurus is searched by stem, so a single word must
 * also pass the stricter test of being an inflected form of the listed word. */
static void find_candidates(const struct analysis *analysis, size_t from, size_t count,
                            uint32_t languages, struct segment *segment)
{
    char text[FC_PHRASE_BYTES_MAX], folded[UINT8_MAX];
    struct fc_span typed = fc_span(text, join_words(analysis, from, count, text));
    const struct fc_word *first = &analysis->words[from].word;
    /* `end - at` is the word's length in bytes as typed, and `len` its length when folded. Removing
     * an accent makes a word shorter, so equal lengths mean that it had none. */
    bool typed_unaccented = first->end - first->at == first->len;
    const bool is_currency = count == 1 && fc_currency_is_word(typed);
    *segment = (struct segment){.word_count = count};
    for (; languages; languages &= languages - 1) {
        int language = __builtin_ctz(languages);
        struct fc_phrase_stems stems;
        struct fc_concept_word found;
        uint32_t at = 0;
        fc_concept_stems(analysis->stemmer, language, typed, &stems);
        if (stems.words == 0)
            continue;
        struct fc_span stem = fc_span(stems.text, stems.len);
        while (fc_concept_find(analysis->stemmer, language, stem, &at, &found)) {
            struct fc_span listed = fc_span(folded, fc_fold(found.text, folded, sizeof folded));
            if (count == 1 && !fc_expansion_is_inflected(language, typed, listed))
                continue;
            const bool exact = count == 1 && fc_span_eq(typed, listed);
            /* "euros" is a form of "euro", but not of "Europa", nor "francs" of "France". */
            if (is_currency && !fc_currency_is_word(listed))
                continue;
            const bool listed_unaccented = found.text.len == listed.len;
            const bool typed_in_full =
                fc_span_begins(typed, listed) && listed_unaccented == typed_unaccented;
            add_candidate(segment, &found, exact, typed_in_full);
        }
    }
}

enum { INNER_STOP_WORDS_MAX = 2, PHRASE_WORDS_MAX = FC_CONCEPT_WORDS_MAX + INNER_STOP_WORDS_MAX };

/* Sets `languages[n - 1]` to the languages in which the thesaurus may have the n words at `from` as
 * a phrase. This is a quick filter that saves most full lookups. */
static void find_phrase_languages(const struct analysis *analysis, size_t from, size_t words_max,
                                  uint32_t languages[PHRASE_WORDS_MAX])
{
    memset(languages, 0, PHRASE_WORDS_MAX * sizeof *languages);
    for (int language = 0; language < FC_STEM_LANGUAGES; language++) {
        struct fc_concept_phrase phrase = {};
        for (size_t i = 0; i < words_max; i++) {
            const struct fc_word *word = &analysis->words[from + i].word;
            fc_concept_phrase_add(
                &phrase, fc_stem(analysis->stemmer, language, fc_span(word->text, word->len)),
                analysis->stop_languages[from + i] & 1u << language);
            if (fc_concept_phrase_may_exist(&phrase, language))
                languages[i] |= 1u << language;
        }
    }
}

/* Fills `segment` with the longest phrase at position `from` that the thesaurus has. If there is
 * none, the segment is one word without candidates. */
static void find_longest_match(const struct analysis *analysis, size_t from,
                               struct segment *segment)
{
    uint32_t languages[PHRASE_WORDS_MAX];
    const size_t remaining = analysis->count - from;
    const size_t words_max = remaining < PHRASE_WORDS_MAX ? remaining : PHRASE_WORDS_MAX;
    find_phrase_languages(analysis, from, words_max, languages);
    for (size_t count = words_max; count > 0; count--) {
        bool ends_in_stop_word = count > 1 && analysis->words[from + count - 1].is_stop_word;
        if (ends_in_stop_word || !languages[count - 1])
            continue;
        find_candidates(analysis, from, count, languages[count - 1], segment);
        if (segment->count > 0)
            return;
    }
    *segment = (struct segment){.word_count = 1};
}

/* -- stop words -------------------------------------------------------------------------------- */

/* A stop word of one language may be a real word in another: "kitas" is a Lithuanian stop word, but
 * "Kitas in Berlin" is German. So the word at `at` stops being a stop word if it has a meaning in a
 * language that the other words make more likely. It is then also taken out of the languages'
 * scores. Short stop words are left alone. */
static void drop_false_stop_word(struct analysis *analysis, size_t at)
{
    enum { SHORT_BYTES_MAX = 4 };
    struct fc_language_guess own = {};
    uint32_t other_scores[FC_STEM_LANGUAGES], likelier = 0;
    struct segment segment;
    if (!analysis->stop_languages[at] || analysis->words[at].word.len <= SHORT_BYTES_MAX)
        return;

    /* Score the languages as if this word were not in the query. */
    fc_language_guess_count(&own, analysis->known[at]);
    for (size_t i = 0; i < FC_STEM_LANGUAGES; i++)
        other_scores[i] = analysis->scores[i] - own.scores[i];
    uint32_t stop_score = max_score(other_scores, analysis->stop_languages[at]);
    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        if (other_scores[i] > stop_score)
            likelier |= 1u << i;
    find_candidates(analysis, at, 1, likelier, &segment);
    if (segment.count == 0)
        return;

    memcpy(analysis->scores, other_scores, sizeof other_scores);
    analysis->known[at] &= ~analysis->stop_languages[at];
    analysis->stop_languages[at] = 0;
}

enum fc_word_case fc_word_case_of(struct fc_span text)
{
    if (text.len == 0 || !fc_ascii_upper(text.data[0]))
        return FC_CASE_LOWER;
    if (text.len > 1 && fc_span_is_made_of(text, FC_ASCII_UPPER))
        return FC_CASE_UPPER;
    return FC_CASE_CAPITALISED;
}

/* Whether its capitals set the word apart from the others: "IT services", "parking in Most". */
static bool is_written_as_name(const struct analysis *analysis, size_t at)
{
    const struct fc_expansion_word *word = &analysis->words[at];
    bool has_lower = false, are_all_upper = true;
    for (size_t i = 0; i < analysis->count; i++) {
        has_lower |= analysis->words[i].written == FC_CASE_LOWER;
        are_all_upper &= analysis->words[i].written == FC_CASE_UPPER;
    }
    if (word->written == FC_CASE_UPPER)
        return !are_all_upper;
    if (word->written == FC_CASE_LOWER || at == 0)
        return false;
    return at + 1 == analysis->count || (has_lower && word->word.len > 1);
}

/* Whether the other words speak for a language that has this stop word, against the user's own.
 * Without a sign of Portuguese, "nas" is a product. A tie is enough for an unknown word between two
 * others, as in "metro di Roma". */
static bool is_stop_word_supported(const struct analysis *analysis, size_t at, int own_language)
{
    const struct fc_word *word = &analysis->words[at].word;
    struct fc_language_guess others = {};
    if (analysis->stop_languages[at] & 1U << own_language)
        return true;
    if (at + 1 == analysis->count && word->len == 1)
        return false; /* "vitamin e" */
    for (size_t i = 0; i < analysis->count; i++)
        if (i != at)
            fc_language_guess_count(&others, analysis->known[i]);
    const uint32_t score = max_score(others.scores, analysis->stop_languages[at]);
    const bool is_inner = at > 0 && at + 1 < analysis->count;
    if (is_inner && !(fc_known_word(fc_span(word->text, word->len)).languages & 1U << own_language))
        return score >= others.scores[own_language];
    return score > others.scores[own_language];
}

/* Marks the stop words of the languages that score at least 3/4 of the best, unless they may be
 * names. If the query has no other words, none is marked. */
static void mark_stop_words(struct analysis *analysis, int own_language)
{
    size_t stop_count = 0;
    for (size_t i = 0; i < analysis->count; i++) {
        const struct fc_word *word = &analysis->words[i].word;
        struct fc_known_word known = fc_known_word(fc_span(word->text, word->len));
        analysis->stop_languages[i] = known.stop_languages;
        analysis->known[i] = known.stop_languages | known.languages;
        drop_false_stop_word(analysis, i);
    }

    const uint32_t all_languages = UINT32_MAX >> (32 - FC_STEM_LANGUAGES);
    uint32_t best = best_score(analysis, all_languages);
    for (size_t i = 0; i < analysis->count; i++) {
        uint32_t score = best_score(analysis, analysis->stop_languages[i]);
        analysis->words[i].is_stop_word = analysis->stop_languages[i] && 4 * score >= 3 * best &&
                                          !is_written_as_name(analysis, i) &&
                                          is_stop_word_supported(analysis, i, own_language);
        if (analysis->words[i].is_stop_word)
            stop_count++;
    }
    if (stop_count == analysis->count)
        for (size_t i = 0; i < analysis->count; i++)
            analysis->words[i].is_stop_word = false;
}

/* -- choosing ---------------------------------------------------------------------------------- */

/* Whether the thesaurus links the concepts as near, or they share a subject field. The field is not
 * enough if `a` is specific. */
static bool are_related(uint16_t a, uint16_t b)
{
    struct fc_concept concept = fc_concept(a);
    return (concept.field == fc_concept(b).field && !concept.specific) ||
           fc_concepts_are_near(a, b);
}

/* Whether a segment other than `self` may mean something related to the concept. */
static bool has_related_segment(const struct segment *segments, size_t count, size_t self,
                                uint16_t concept)
{
    for (size_t i = 0; i < count; i += segments[i].word_count)
        for (size_t k = 0; i != self && k < segments[i].count; k++)
            if (are_related(concept, segments[i].candidates[k].concept))
                return true;
    return false;
}

/* Whether the word is ambiguous in the most likely of the languages that have it. */
static bool is_ambiguous(const struct analysis *analysis, const struct candidate *candidate)
{
    return candidate->ambiguous &&
           best_score(analysis, candidate->ambiguous) == best_score(analysis, candidate->languages);
}

/* Whether the candidate should be ignored because the word more probably belongs to another
 * language. For example, "datos" means dates in Lithuanian, but that is irrelevant in a Spanish
 * query, because Spanish has the word too. The rule applies to single words, not to phrases. */
static bool is_in_unlikely_language(const struct analysis *analysis, const struct segment *segment,
                                    size_t at, const struct candidate *candidate)
{
    return segment->word_count == 1 &&
           best_score(analysis, candidate->languages) < best_score(analysis, analysis->known[at]);
}

/* A candidate that matches only by stem is normally dropped if another has the exact word. This
 * function tests for the one exception: the candidate is a specific concept, and the exact word
 * belongs to an ordinary concept that the thesaurus links to it as "near". For example, the
 * specific concept may list "matrimonio", while the ordinary one lists the typed "matrimonios". */
static bool narrows_exact_candidate(const struct segment *segment,
                                    const struct candidate *candidate)
{
    struct fc_concept concept = fc_concept(candidate->concept);
    for (size_t i = 0; concept.specific && i < segment->count; i++) {
        const struct candidate *other = &segment->candidates[i];
        if (!(other->exact & candidate->languages) || fc_concept(other->concept).specific)
            continue;
        for (size_t k = 0; k < FC_CONCEPT_NEAR_MAX; k++)
            if (concept.near[k] == other->concept)
                return true;
    }
    return false;
}

/* Whether a candidate in a likely language lists the word exactly as it was typed. */
static bool has_exact_candidate(const struct analysis *analysis, const struct segment *segment,
                                size_t at, bool include_specific)
{
    for (size_t i = 0; i < segment->count; i++) {
        const struct candidate *candidate = &segment->candidates[i];
        if (candidate->exact && (include_specific || !fc_concept(candidate->concept).specific) &&
            !is_in_unlikely_language(analysis, segment, at, candidate))
            return true;
    }
    return false;
}

/* Returns a weight above 0; the heaviest candidate wins. The criteria, most important first:
 * - the thesaurus has the exact word, not only its stem;
 * - another query word has a related meaning (`supported`);
 * - the score of the candidate's most likely language;
 * - the word was typed in full;
 * - the number of languages in which the word has this meaning. */
static uint32_t weigh_candidate(const struct analysis *analysis, const struct candidate *candidate,
                                bool supported)
{
    enum { EXACT = 1 << 14, SUPPORTED = 1 << 13, PER_SCORE_POINT = 1 << 6, TYPED_IN_FULL = 1 << 5 };
    uint32_t weight = 1 + PER_SCORE_POINT * best_score(analysis, candidate->languages);
    if (candidate->exact)
        weight += EXACT;
    if (supported)
        weight += SUPPORTED;
    if (candidate->typed_in_full)
        weight += TYPED_IN_FULL;
    return weight + (uint32_t)__builtin_popcount(candidate->languages);
}

/* Returns the best concept for the segment at `at`, or FC_CONCEPT_NONE if there is none or a tie.
 * To compete, a candidate must:
 * - list the exact word, if a rival does (but see narrows_exact_candidate);
 * - be in a language that is likely for this word;
 * - be a specific concept if `specific` is true, and otherwise an ordinary one;
 * - list the word as a synonym, and not just as a related word;
 * - be `supported` by a related meaning elsewhere in the query, if the word is ambiguous.
 * weigh_candidate ranks the candidates that remain. */
static uint16_t choose_concept(const struct analysis *analysis, const struct segment *segments,
                               size_t at, bool specific)
{
    const struct segment *segment = &segments[at];
    uint16_t chosen = FC_CONCEPT_NONE;
    uint32_t best = 0;
    /* An exact word of a specific concept does not rule out ordinary concepts, because one of them
     * may still be the broader meaning. */
    const bool has_exact = has_exact_candidate(analysis, segment, at, specific);
    for (size_t i = 0; i < segment->count; i++) {
        const struct candidate *candidate = &segment->candidates[i];
        if (has_exact && !candidate->exact && !narrows_exact_candidate(segment, candidate))
            continue;
        if (is_in_unlikely_language(analysis, segment, at, candidate) ||
            fc_concept(candidate->concept).specific != specific)
            continue;
        bool supported = has_related_segment(segments, analysis->count, at, candidate->concept);
        if (!candidate->is_synonym || (!supported && is_ambiguous(analysis, candidate)))
            continue;

        const uint32_t weight = weigh_candidate(analysis, candidate, supported);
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
static uint16_t choose_own_concept(const struct analysis *analysis, size_t at)
{
    struct analysis single = {
        .stemmer = analysis->stemmer, .words = &analysis->words[at], .count = 1};
    struct segment segment;
    if (analysis->words[at].is_stop_word)
        return FC_CONCEPT_NONE;
    memcpy(single.scores, analysis->scores, sizeof single.scores);
    single.stop_languages[0] = analysis->stop_languages[at];
    single.known[0] = analysis->known[at];
    find_longest_match(&single, 0, &segment);
    /* Only an ordinary concept is wanted, not a specific one. */
    return choose_concept(&single, &segment, 0, false);
}

/* Fills `word->other_concepts`. A word without a certain meaning gets its first candidates. A word
 * with a certain meaning gets only its broader one. */
static void find_other_concepts(const struct analysis *analysis, const struct segment *segment,
                                size_t at, struct fc_expansion_word *word)
{
    size_t count = 0;
    for (size_t i = 0; i < segment->count && count < FC_EXPANSION_OTHERS; i++) {
        const struct candidate *candidate = &segment->candidates[i];
        if ((word->concept == FC_CONCEPT_NONE || candidate->concept == word->broader) &&
            !is_in_unlikely_language(analysis, segment, at, candidate))
            word->other_concepts[count++] = candidate->concept;
    }
    while (count < FC_EXPANSION_OTHERS)
        word->other_concepts[count++] = FC_CONCEPT_NONE;
}

static uint32_t languages_of(const struct segment *segment, uint16_t concept)
{
    for (size_t i = 0; i < segment->count; i++) {
        const struct candidate *candidate = &segment->candidates[i];
        if (candidate->concept == concept)
            return candidate->exact ? candidate->exact : candidate->languages;
    }
    return 0;
}

void fc_expansion_find_concepts(struct fc_stemmer *stemmer, int reader_language,
                                struct fc_expansion_word *words, size_t count)
{
    struct analysis analysis = {.stemmer = stemmer, .words = words, .count = count};
    struct segment segments[FC_EXPANSION_WORDS_MAX];
    score_languages(&analysis, reader_language);
    mark_stop_words(&analysis, reader_language >= 0 ? reader_language : fc_stem_language(nullptr));

    for (size_t i = 0; i < count; i += segments[i].word_count) {
        segments[i] = (struct segment){.word_count = 1};
        if (!words[i].is_stop_word)
            find_longest_match(&analysis, i, &segments[i]);
    }

    for (size_t i = 0; i < count; i += segments[i].word_count) {
        uint16_t specific = choose_concept(&analysis, segments, i, true);
        uint16_t general = choose_concept(&analysis, segments, i, false);
        for (size_t k = 0; k < segments[i].word_count; k++) {
            struct fc_expansion_word *word = &words[i + k];
            word->concept = specific;
            word->broader = general;
            if (specific == FC_CONCEPT_NONE) {
                word->concept = general;
                word->broader = FC_CONCEPT_NONE;
            }
            word->languages = languages_of(&segments[i], word->concept);
            word->phrase_offset = (uint8_t)k;
            find_other_concepts(&analysis, &segments[i], i, word);
            if (segments[i].word_count > 1)
                word->own_concept = choose_own_concept(&analysis, i + k);
            else
                word->own_concept = FC_CONCEPT_NONE;
        }
    }
}
