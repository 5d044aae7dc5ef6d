/* A label is a name of a concept in one language, and a vocabulary (or scheme) is one of the
 * operator's thesauri, such as GEMET. The steps are:
 * 1. The expansion words, in which compounds are split, are joined into tokens, one per typed word.
 * Each language gets a score for how likely the query is to be in it.
 * 2. From left to right, the longest run of tokens that is a label is found. The concepts with that
 * label are its candidates.
 * 3. Candidates are rejected if they are in an unlikely language, or contradict what the built-in
 * thesaurus made of the same words.
 * 4. The best remaining candidate of each vocabulary is chosen.
 *
 * Sets of languages are bit masks. */
#include "store/search/thesaurus/label_match.h"

#include "store/index/thesaurus/concepts.h"
#include "store/util/text.h"

enum {
    /* the stemmer's languages, and one for labels without a tag */
    LANGUAGES = FC_LABEL_UNTAGGED + 1,
    ALL_LANGUAGES = (1 << FC_STEM_LANGUAGES) - 1,
    CANDIDATES_MAX = 16,
    SHORT_LETTERS = 5,         /* most false friends are this short */
    READER_LANGUAGE_BONUS = 6, /* added to the score of the user's own language */
};

struct token { /* a typed word */
    struct fc_word word;
    size_t first, end; /* the range of its expansion words */
    /* The languages in which it is a stop word, and those in which any thesaurus has it. */
    uint32_t stop_word_in, known_in;
};

/* The state of fc_label_match. `words` is its input and `matches` its output; both have
 * `word_count` elements, one for each expansion word. `tokens` has the same words with their
 * compounds rejoined. */
struct matcher {
    const struct fc_thesaurus *thesaurus;
    struct fc_stemmer *stemmer;
    const struct fc_expansion_word *words;
    struct fc_label_match *matches;
    size_t word_count, token_count;
    struct token tokens[FC_EXPANSION_WORDS_MAX];
    struct fc_language_guess guess; /* a score for each language, from all tokens */
    int reader_language;            /* the user's language, or -1 */
};

struct candidate {
    uint32_t concept, languages; /* `languages` are those of its matching labels */
    /* Whether a label matches without inflection, and whether one of the matching labels is a
     * preferred name of the concept. */
    bool exact, preferred;
};

struct phrase { /* consecutive tokens, and the concepts that have them as a label */
    const struct token *first, *last;
    struct candidate candidates[CANDIDATES_MAX];
    size_t count;
    bool overflow; /* it has too many candidates, so it is not expanded */
};

static struct fc_span token_text(const struct token *token)
{
    return fc_span(token->word.text, token->word.len);
}

/* -- tokens and their languages ---------------------------------------------------------------- */

/* Makes one token of each typed word. The parts of a compound point to the same typed text, and are
 * rejoined. */
static void read_tokens(struct matcher *matcher)
{
    for (size_t first = 0, end = 0; first < matcher->word_count; first = end) {
        struct fc_span typed = matcher->matches[first].typed;
        while (end < matcher->word_count && matcher->matches[end].typed.data == typed.data)
            end++;
        struct token *token = &matcher->tokens[matcher->token_count++];
        *token = (struct token){.word = matcher->words[first].word, .first = first, .end = end};
        /* For a compound, read the whole word again from the typed text. */
        if (end > first + 1) {
            struct fc_word_reader reader = fc_word_reader(typed);
            (void)fc_word_next(&reader, &token->word);
        }

        struct fc_known_word known = fc_known_word(token_text(token));
        token->stop_word_in = known.stop_languages;
        token->known_in =
            known.stop_languages | known.languages |
            (fc_thesaurus_word_languages(matcher->thesaurus, token_text(token)) & ALL_LANGUAGES);
        fc_language_guess_count(&matcher->guess, token->known_in);
    }
}

/* Returns the highest score that `guess` gives to any of `languages`. `reader_language` gets a
 * bonus, unless it is -1. */
static uint32_t best_language_score(const struct fc_language_guess *guess, int reader_language,
                                    uint32_t languages)
{
    uint32_t best = 0;
    for (; languages; languages &= languages - 1) {
        int language = __builtin_ctz(languages);
        uint32_t score =
            guess->scores[language] + (language == reader_language ? READER_LANGUAGE_BONUS : 0);
        if (score > best)
            best = score;
    }
    return best;
}

/* Whether the token, in this query, is probably not a word of any of `languages`. That is so if a
 * more likely language has it too. It is also so if the token is short and the other words are in
 * another language: "gift" in "gift for children" is not German. */
static bool is_in_other_language(const struct matcher *matcher, const struct token *token,
                                 uint32_t languages)
{
    struct fc_language_guess others = {};
    if (best_language_score(&matcher->guess, matcher->reader_language, languages) <
        best_language_score(&matcher->guess, matcher->reader_language, token->known_in)) {
        return true;
    }
    if (fc_utf8_length(token_text(token)) > SHORT_LETTERS)
        return false;
    for (size_t i = 0; i < matcher->token_count; i++)
        if (&matcher->tokens[i] != token)
            fc_language_guess_count(&others, matcher->tokens[i].known_in);
    /* Going by the other words alone, and ignoring the reader's language, do `languages` score less
     * than half of the best? */
    return 2 * best_language_score(&others, -1, languages) <
           best_language_score(&others, -1, ALL_LANGUAGES);
}

/* -- candidates -------------------------------------------------------------------------------- */

/* Reads a label's next word, skipping the stop words of the languages in `skip_stop_words`. */
static bool next_key_word(struct fc_word_reader *reader, uint32_t skip_stop_words,
                          struct fc_word *word)
{
    while (fc_word_next(reader, word))
        if (!(fc_small_word(fc_span(word->text, word->len)) & skip_stop_words))
            return true;
    return false;
}

/* Whether each token is the label's word or an inflection of it. `*exact` tells whether none was
 * inflected. `key` is the phrase's lookup key, whose `content_words` counts the words that are not
 * stop words. */
static bool matches_label(const struct phrase *phrase, const struct fc_concept_phrase *key,
                          const struct fc_thesaurus_label *label, bool *exact)
{
    int language = fc_label_stem_language(label->language);
    /* As in the key, stop words are ignored if at least two other words remain. */
    uint32_t skip = key->content_words > 1 ? 1u << language : 0;
    struct fc_word_reader reader = fc_word_reader(label->text);
    struct fc_word word;
    *exact = true;
    for (const struct token *token = phrase->first; token <= phrase->last; token++) {
        if (token->stop_word_in & skip)
            continue;
        if (!next_key_word(&reader, skip, &word) ||
            !fc_expansion_is_inflected(language, token_text(token), fc_span(word.text, word.len))) {
            return false;
        }
        *exact = *exact && fc_span_eq(token_text(token), fc_span(word.text, word.len));
    }
    return !next_key_word(&reader, skip, &word);
}

/* Records a matching label for its concept. Exact matches supersede inflected ones. */
static void add_candidate(struct phrase *phrase, const struct fc_thesaurus_label *label, bool exact)
{
    size_t i = 0;
    while (i < phrase->count && phrase->candidates[i].concept != label->concept)
        i++;
    if (i == CANDIDATES_MAX) {
        phrase->overflow = true;
        return;
    }

    struct candidate *candidate = &phrase->candidates[i];
    const bool is_new = i == phrase->count;
    if (is_new)
        phrase->count++;
    if (is_new || (exact && !candidate->exact))
        *candidate = (struct candidate){.concept = label->concept, .exact = exact};
    if (exact == candidate->exact) {
        candidate->languages |=
            label->language == FC_LABEL_UNTAGGED ? ALL_LANGUAGES : 1u << label->language;
        candidate->preferred = candidate->preferred || label->preferred;
    }
}

/* Adds the concepts that have the phrase as a label to its candidates. `keys` has the phrase's
 * lookup key, which is made from its stems, in each language. An acronym must be typed exactly as
 * it is written. */
static void find_candidates(const struct matcher *matcher,
                            const struct fc_concept_phrase keys[LANGUAGES], struct phrase *phrase)
{
    struct fc_span typed = matcher->matches[phrase->first->first].typed;
    for (int language = 0; language < LANGUAGES; language++) {
        struct fc_thesaurus_label label;
        bool exact;
        if (keys[language].content_words == 0)
            continue;
        struct fc_hash_probe probe =
            fc_thesaurus_probe(matcher->thesaurus, &keys[language], language);
        while (fc_thesaurus_probe_next(matcher->thesaurus, &probe, &label)) {
            if (label.language == language && (!label.acronym || fc_span_eq(typed, label.text)) &&
                matches_label(phrase, &keys[language], &label, &exact)) {
                add_candidate(phrase, &label, exact);
            }
        }
    }
}

/* Finds the longest label that starts at token `from`, by extending the keys one token at a time. A
 * label cannot end in a stop word. If there is no label, `longest->count` is 0. */
static void find_longest(const struct matcher *matcher, size_t from, struct phrase *longest)
{
    struct fc_concept_phrase keys[LANGUAGES] = {{0}};
    uint32_t languages = fc_thesaurus_counts(matcher->thesaurus).languages;
    *longest = (struct phrase){.first = &matcher->tokens[from], .last = &matcher->tokens[from]};
    for (size_t i = from; i < matcher->token_count && i < from + FC_LABEL_WORDS_MAX; i++) {
        struct phrase phrase = {.first = longest->first, .last = &matcher->tokens[i]};
        for (uint32_t rest = languages; rest; rest &= rest - 1) {
            fc_label_key_add(&keys[__builtin_ctz(rest)], matcher->stemmer, __builtin_ctz(rest),
                             token_text(phrase.last), phrase.last->stop_word_in);
        }
        if (!matcher->words[phrase.last->end - 1].is_stop_word)
            find_candidates(matcher, keys, &phrase);
        if (phrase.count > 0)
            *longest = phrase;
    }
}

/* -- agreement with the built-in table --------------------------------------------------------- */

/* The text names the given concept, names another one, or is marked as ambiguous. */
enum { SAME = 1, OTHER = 2, AMBIGUOUS = 4 };

/* What the built-in table has for a text, compared with `concept`: a set of the flags above. */
static unsigned compare_with_built_in(struct fc_stemmer *stemmer, int language, struct fc_span text,
                                      uint16_t concept)
{
    struct fc_phrase_stems stems;
    struct fc_concept_word found;
    unsigned flags = 0;
    uint32_t at = 0;
    fc_concept_stems(stemmer, language, text, &stems);
    while (stems.words > 0 &&
           fc_concept_find(stemmer, language, fc_span(stems.text, stems.len), &at, &found)) {
        /* A `related` word is not a name of its concept, and a `loose` one is ambiguous. */
        if (found.related)
            continue;
        if (found.loose)
            flags |= AMBIGUOUS;
        flags |= found.concept == concept ? SAME : OTHER;
    }
    return flags;
}

/* Whether the candidate means something other than `concept`, which the built-in table chose for
 * the same words. The candidate's preferred labels in other languages are looked up in that table.
 * The answer is yes if more of them name another concept than name `concept`.
 *
 * For example, GEMET's "cloud" is "Wolke" in German, so it is about weather, not computing. */
static bool has_other_meaning(const struct matcher *matcher, const struct candidate *candidate,
                              uint16_t concept)
{
    struct fc_thesaurus_label label;
    int votes = 0;
    for (uint32_t i = 0;
         fc_thesaurus_label(matcher->thesaurus, candidate->concept, i, &label) && label.preferred;
         i++) {
        if (label.language != FC_LABEL_UNTAGGED && !(candidate->languages & 1u << label.language)) {
            unsigned flags =
                compare_with_built_in(matcher->stemmer, label.language, label.text, concept);
            if (flags & SAME)
                votes--;
            else if (flags & OTHER)
                votes++;
        }
    }
    return votes > 0;
}

/* Whether the built-in table marks the word as ambiguous in any of these languages. */
static bool is_ambiguous(const struct matcher *matcher, const struct token *token,
                         uint32_t languages)
{
    for (languages &= token->known_in; languages; languages &= languages - 1) {
        if (compare_with_built_in(matcher->stemmer, __builtin_ctz(languages), token_text(token),
                                  FC_CONCEPT_NONE) &
            AMBIGUOUS) {
            return true;
        }
    }
    return false;
}

/* Whether a candidate passes step 3: its language is plausible, and it does not conflict with the
 * built-in table. */
static bool is_acceptable(const struct matcher *matcher, const struct phrase *phrase,
                          const struct candidate *candidate)
{
    size_t first = phrase->first->first, end = phrase->last->end;
    const struct fc_expansion_word *word = &matcher->words[first];
    bool single = phrase->first == phrase->last;
    if (single && is_in_other_language(matcher, phrase->first, candidate->languages))
        return false;

    /* The built-in table has also divided the words into phrases, and `phrase_offset` is a word's
     * position in its built-in phrase. If the phrase of the label's last word starts after the
     * label does, the label spans several phrases, and is accepted. A label that covers only a part
     * of one phrase is rejected. */
    const bool spans_built_in_phrases = matcher->words[end - 1].phrase_offset < end - 1 - first;
    if (spans_built_in_phrases)
        return true;
    const bool starts_inside_phrase = word->phrase_offset > 0;
    const bool ends_inside_phrase =
        end < matcher->word_count && matcher->words[end].phrase_offset > 0;
    if (starts_inside_phrase || ends_inside_phrase)
        return false;

    /* The label covers exactly one built-in word or phrase, so the meanings must agree. If the
     * table chose none, only a single ambiguous word is rejected. */
    if (word->concept != FC_CONCEPT_NONE)
        return !has_other_meaning(matcher, candidate, word->concept);
    return !single || !is_ambiguous(matcher, phrase->first, candidate->languages);
}

/* -- choosing ---------------------------------------------------------------------------------- */

enum { DETAIL_BITS = 8, PREFERRED_BIT = 1 << (DETAIL_BITS - 1), EXACT_BIT = 1 << 30 };

/* Returns 0 for a rejected candidate. Otherwise it packs four criteria into one number, the most
 * important in the highest bits:
 * 1. whether the label matches exactly;
 * 2. the score of its most likely language;
 * 3. whether it is a preferred label;
 * 4. the number of languages in which the words have this meaning.
 * The last two fill the low DETAIL_BITS, and decide only within a vocabulary. */
static uint32_t weigh_candidate(const struct matcher *matcher, const struct phrase *phrase,
                                const struct candidate *candidate)
{
    if (!is_acceptable(matcher, phrase, candidate))
        return 0;
    const uint32_t score =
        best_language_score(&matcher->guess, matcher->reader_language, candidate->languages);
    uint32_t weight = score << DETAIL_BITS | (uint32_t)__builtin_popcount(candidate->languages);
    if (candidate->exact)
        weight |= EXACT_BIT;
    if (candidate->preferred)
        weight |= PREFERRED_BIT;
    return weight;
}

/* Each vocabulary contributes its best concept, or none on a tie. */
static void choose_concepts(const struct matcher *matcher, const struct phrase *phrase,
                            struct fc_label_match *match)
{
    uint32_t weights[CANDIDATES_MAX], schemes[CANDIDATES_MAX], best = 0;
    for (size_t i = 0; i < phrase->count; i++) {
        weights[i] = weigh_candidate(matcher, phrase, &phrase->candidates[i]);
        schemes[i] = fc_thesaurus_scheme(matcher->thesaurus, phrase->candidates[i].concept);
        if (weights[i] > best)
            best = weights[i];
    }

    for (size_t i = 0; i < phrase->count && match->concept_count < FC_LABEL_CONCEPTS_MAX; i++) {
        /* A winner must equal the overall best in exactness and language, and beat all others of
         * its vocabulary. */
        bool wins = weights[i] > 0 && weights[i] >> DETAIL_BITS == best >> DETAIL_BITS;
        for (size_t k = 0; k < phrase->count && wins; k++)
            if (k != i && schemes[k] == schemes[i] && weights[k] >= weights[i])
                wins = false;
        if (wins) {
            match->concepts[match->concept_count++] = phrase->candidates[i].concept;
            match->words = (uint8_t)(phrase->last->end - phrase->first->first);
        }
    }
}

void fc_label_match(const struct fc_thesaurus *thesaurus, struct fc_stemmer *stemmer,
                    int reader_language, const struct fc_expansion_word *words,
                    struct fc_label_match *matches, size_t count)
{
    struct matcher matcher = {.thesaurus = thesaurus,
                              .stemmer = stemmer,
                              .words = words,
                              .matches = matches,
                              .word_count = count,
                              .reader_language = reader_language};
    for (size_t i = 0; i < count; i++)
        matches[i].words = matches[i].concept_count = 0;
    read_tokens(&matcher);

    for (size_t i = 0; i < matcher.token_count; i++) {
        struct phrase phrase;
        if (words[matcher.tokens[i].first].is_stop_word)
            continue;
        find_longest(&matcher, i, &phrase);
        if (!phrase.overflow)
            choose_concepts(&matcher, &phrase, &matches[phrase.first->first]);
        i += (size_t)(phrase.last - phrase.first);
    }
}

bool fc_label_has_word(const struct fc_thesaurus *thesaurus, struct fc_stemmer *stemmer,
                       struct fc_span word)
{
    if (!thesaurus)
        return false;
    if (fc_thesaurus_word_languages(thesaurus, word))
        return true;
    for (uint32_t rest = fc_thesaurus_counts(thesaurus).languages; rest; rest &= rest - 1) {
        struct fc_concept_phrase key = {};
        struct fc_thesaurus_label label;
        char text[FC_PHRASE_BYTES_MAX];
        fc_label_key_add(&key, stemmer, __builtin_ctz(rest), word, 0);
        struct fc_hash_probe probe = fc_thesaurus_probe(thesaurus, &key, __builtin_ctz(rest));
        while (fc_thesaurus_probe_next(thesaurus, &probe, &label)) {
            if (fc_expansion_is_inflected(fc_label_stem_language(label.language), word,
                                          fc_span(text, fc_fold(label.text, text, sizeof text)))) {
                return true;
            }
        }
    }
    return false;
}
