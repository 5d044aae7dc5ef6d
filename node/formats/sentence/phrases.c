/* Groups a sentence's tokens into phrases. The longest phrase of the lexicon wins, in the
 * sentence's language or else in English. */
#include <stdlib.h>

#include "node/formats/sentence/internal.h"
#include "store/model/codes/schemes.h"
#include "store/util/ascii.h"

static int english(void)
{
    return fc_heading_language("en");
}

/* -- the language ------------------------------------------------------------------------------ */

/* How much of the sentence a language knows. */
struct coverage {
    size_t known; /* the number of tokens in its phrases */
    size_t next;  /* the first token after the last of those phrases */
};

static void cover(struct coverage *coverage, size_t first, size_t count)
{
    if (coverage->next < first)
        coverage->next = first;
    if (first + count > coverage->next) {
        coverage->known += first + count - coverage->next;
        coverage->next = first + count;
    }
}

/* Whether the match suggests that the sentence is in its language.
 *
 * A stem with any ending also fits many typing errors: "Germny" fits the Lithuanian filler "ger*".
 * If that chose the language, the word would be dropped without a note. So inflected words that
 * ask for nothing count only for the reader's language. */
static bool is_evidence(const struct fc_lexicon_match *match, int readers_language)
{
    if (match->role == FC_ROLE_ENDING || match->role == FC_ROLE_COMPANY ||
        match->role == FC_ROLE_LETTER)
        return false;
    const bool asks_for_nothing = match->role == FC_ROLE_FILLER || match->role == FC_ROLE_HOSTED;
    return !asks_for_nothing || match->ending == 0 || match->language == readers_language;
}

/* Chooses the language that knows most words together with English, then the one that knows most
 * by itself, and then the reader's. */
static void choose_language(struct fc_reading *reading)
{
    struct coverage alone[FC_HEADING_LANGUAGES] = {}, with_english[FC_HEADING_LANGUAGES] = {};
    struct fc_lexicon_matches matches;
    const int english_index = english();
    int readers_language = fc_heading_language(reading->request->language);
    if (readers_language < 0)
        readers_language = english_index;
    for (size_t i = 0; i < reading->tokens.count; i++) {
        fc_lexicon_find(&reading->tokens.items[i], reading->tokens.count - i, &matches);
        for (size_t k = 0; k < matches.count; k++) {
            const struct fc_lexicon_match *match = &matches.items[k];
            const bool is_common = match->language == FC_LANGUAGE_COMMON;
            if (!is_evidence(match, readers_language))
                continue;
            for (int language = 0; language < FC_HEADING_LANGUAGES; language++) {
                if (is_common || match->language == language)
                    cover(&alone[language], i, match->tokens);
                if (is_common || match->language == language || match->language == english_index)
                    cover(&with_english[language], i, match->tokens);
            }
        }
    }
    int best = readers_language;
    for (int language = 0; language < FC_HEADING_LANGUAGES; language++) {
        const size_t known = with_english[language].known;
        if (known > with_english[best].known ||
            (known == with_english[best].known && alone[language].known > alone[best].known))
            best = language;
    }
    reading->language = best;
    reading->prefers_english = alone[english_index].known > alone[best].known;
}

/* -- phrases of the lexicon -------------------------------------------------------------------- */

/* Whether the match is possible in this place. */
static bool is_usable(const struct fc_reading *reading, const struct fc_token *token,
                      const struct fc_lexicon_match *match)
{
    const bool is_first = token == reading->tokens.items;
    if (match->role == FC_ROLE_LETTER)
        return !is_first && fc_token_is_attached(token) && token[-1].kind == FC_TOKEN_NUMBER;
    if (match->role == FC_ROLE_ENDING || match->role == FC_ROLE_COMPANY)
        return false;
    return match->language == FC_LANGUAGE_COMMON || match->language == reading->language ||
           match->language == english();
}

static bool fits_better(const struct fc_lexicon_match *match, const struct fc_lexicon_match *best)
{
    if (match->tokens != best->tokens)
        return match->tokens > best->tokens;
    return match->closeness > best->closeness;
}

static void add_role(struct fc_phrase *phrase, enum fc_role role, const char *value)
{
    /* "only" is listed as `filler` and as `filler only`, and keeps that value. */
    if (value[0] || !(phrase->roles & UINT64_C(1) << role))
        phrase->values[role] = value;
    phrase->roles |= UINT64_C(1) << role;
    if (role == FC_ROLE_NUMBER) {
        phrase->number = (double)strtoul(value, nullptr, 10);
        phrase->is_spelled = true;
    }
    if (role == FC_ROLE_TOWN)
        phrase->town = fc_town_find(fc_span_str(value), nullptr);
}

/* Gives the phrase the roles of the matches that fit best, and returns one of those. Its `tokens`
 * is 0 if there is none. The Portuguese "no" is not the English one, so a phrase has the roles of
 * only one of the two languages. */
static struct fc_lexicon_match take_best(const struct fc_reading *reading,
                                         const struct fc_token *token,
                                         const struct fc_lexicon_matches *matches,
                                         struct fc_phrase *phrase)
{
    const int preferred = reading->prefers_english ? english() : reading->language;
    struct fc_lexicon_match best = {};
    bool has_preferred = false;
    for (size_t i = 0; i < matches->count; i++)
        if (is_usable(reading, token, &matches->items[i]) && fits_better(&matches->items[i], &best))
            best = matches->items[i];
    for (size_t i = 0; i < matches->count; i++)
        if (matches->items[i].language == preferred && !fits_better(&best, &matches->items[i]))
            has_preferred = true;
    for (size_t i = 0; i < matches->count; i++) {
        const struct fc_lexicon_match *match = &matches->items[i];
        const bool is_overruled =
            has_preferred && match->language != preferred && match->language != FC_LANGUAGE_COMMON;
        if (is_usable(reading, token, match) && !fits_better(&best, match) && !is_overruled)
            add_role(phrase, match->role, match->value);
    }
    return best;
}

/* Returns the number of tokens in the phrase that starts at `first`, or 0. */
static size_t read_listed(const struct fc_reading *reading, size_t first, struct fc_phrase *phrase)
{
    struct fc_lexicon_matches matches;
    const struct fc_token *token = &reading->tokens.items[first];
    fc_lexicon_find(token, reading->tokens.count - first, &matches);
    return take_best(reading, token, &matches, phrase).tokens;
}

/* -- words that are not listed as they stand --------------------------------------------------- */

/* Reads "guenstig" as "günstig", and "Koebenhavn" as "København". */
static bool read_written_out(const struct fc_reading *reading, const struct fc_token *token,
                             struct fc_phrase *phrase)
{
    struct fc_token plain = {.kind = FC_TOKEN_WORD};
    struct fc_lexicon_matches matches;
    size_t len = 0;
    for (const char *at = token->text; *at; at++) {
        plain.text[len++] = *at;
        if ((strchr("aou", at[0]) && at[1] == 'e') || (at[0] == 'a' && at[1] == 'a'))
            at++;
    }
    fc_lexicon_find(&plain, 1, &matches);
    return take_best(reading, token, &matches, phrase).tokens > 0;
}

#define CONTENT_ROLES                                                                              \
    (FC_ROLE(CHEAPEST) | FC_ROLE(ATTRIBUTE) | FC_ROLE(MEMORY) | FC_ROLE(STORAGE) | FC_ROLE(GPU) |  \
     FC_ROLE(SERVER) | FC_ROLE(VIRTUAL_MACHINE) | FC_ROLE(CATEGORY) | FC_ROLE(ENGINE) |            \
     FC_ROLE(DEDICATED) | FC_ROLE(SOVEREIGN))

/* Only the names of things are corrected. A wrong guess at a negation, a comparison or a place
 * would change what is asked. */
static bool read_misspelt(const struct fc_reading *reading, const struct fc_token *token,
                          struct fc_phrase *phrase)
{
    struct fc_lexicon_matches matches;
    struct fc_phrase corrected = *phrase;
    fc_lexicon_find_misspelt(token, &matches);
    (void)take_best(reading, token, &matches, &corrected);
    corrected.roles &= CONTENT_ROLES;
    if (corrected.roles != 0)
        *phrase = corrected;
    return corrected.roles != 0;
}

/* Reads a word such as "Monatspreis" or "vierkern" as two phrases, which both cover all of it. */
static bool read_compound(const struct fc_reading *reading, const struct fc_token *token,
                          struct fc_phrase halves[2])
{
    enum { SHORTEST = 2, SHORTEST_SECOND = 3 };
    const uint64_t second_roles = CONTENT_ROLES | FC_ROLE(LAW) | FC_ROLE(PRICE) | FC_ROLE(HOSTED) |
                                  FC_ROLE(COMMITMENT) | FC_ROLE(NUMBER) | FC_ROLE(CLOUD);
    const uint64_t first_roles = second_roles | FC_ROLE(PERIOD) | FC_ROLE(COUNTRY) | FC_ROLE(CODE);
    const size_t len = strlen(token->text);
    for (size_t cut = SHORTEST; cut + SHORTEST_SECOND <= len; cut++) {
        struct fc_token first = {.kind = FC_TOKEN_WORD}, second = first;
        struct fc_phrase found[2] = {halves[0], halves[0]};
        struct fc_lexicon_matches matches;
        memcpy(first.text, token->text, cut);
        memcpy(second.text, token->text + cut, len - cut);
        fc_lexicon_find(&second, 1, &matches);
        (void)take_best(reading, token, &matches, &found[1]);
        if (!(found[1].roles & second_roles))
            continue;
        fc_lexicon_find(&first, 1, &matches);
        /* One letter may link the two. */
        if (take_best(reading, token, &matches, &found[0]).ending > 1 ||
            !(found[0].roles & first_roles) || (found[0].roles & FC_ROLE(FILLER)))
            continue;
        found[1].starts_clause = false;
        memcpy(halves, found, sizeof found);
        return true;
    }
    return false;
}

/* -- names and codes --------------------------------------------------------------------------- */

static struct fc_span tokens_text(const struct fc_reading *reading, size_t first, size_t count)
{
    const struct fc_token *tokens = &reading->tokens.items[first];
    return fc_span(reading->request->text.data + tokens->at, tokens[count - 1].end - tokens->at);
}

static uint64_t roles_at(const struct fc_reading *reading, size_t token)
{
    struct fc_phrase phrase = {};
    if (token < reading->tokens.count)
        (void)read_listed(reading, token, &phrase);
    return phrase.roles;
}

#define MEASURE_ROLES                                                                              \
    (FC_ROLE(UNIT) | FC_ROLE(CURRENCY) | FC_ROLE(ATTRIBUTE) | FC_ROLE(MEMORY) | FC_ROLE(GPU) |     \
     FC_ROLE(DEDICATED) | FC_ROLE(TIMES) | FC_ROLE(PERIOD))

/* Whether the token carries on a name such as "n2-standard-4". The "80GB" of "A100-80GB" and the
 * "Server" of "H100-Server" do not. */
static bool continues_name(const struct fc_reading *reading, size_t index)
{
    const struct fc_token *token = &reading->tokens.items[index];
    if (index == reading->tokens.count || !token->is_joined || token->kind > FC_TOKEN_NUMBER)
        return false;
    if (token->mark != '-')
        return token->mark == 0 || token->mark == '.' || token->mark == '_';
    if (token->kind == FC_TOKEN_NUMBER)
        return !(roles_at(reading, index + 1) & FC_ROLE(UNIT));
    return strlen(token->text) < 3 || roles_at(reading, index) == 0;
}

/* Returns the number of tokens in a name of letters and digits that starts at `first`, or 0.
 * "EUR250", "max4" and the "c16" of "4c16g" are no names. */
static size_t name_length(const struct fc_reading *reading, size_t first, uint64_t roles)
{
    const struct fc_token *token = &reading->tokens.items[first];
    if (token->kind != FC_TOKEN_WORD || first + 1 == reading->tokens.count ||
        token[1].kind != FC_TOKEN_NUMBER)
        return 0;
    const bool is_series = roles & FC_ROLE(GPU_SERIES);
    const bool is_prefix = strlen(token->text) >= 3 && roles != 0;
    const bool follows_number =
        first > 0 && fc_token_is_attached(token) && token[-1].kind == FC_TOKEN_NUMBER;
    if (!is_series && (!fc_token_is_attached(&token[1]) || is_prefix || follows_number))
        return 0;
    size_t count = 2;
    while (continues_name(reading, first + count))
        count++;
    return count;
}

static const struct fc_code *find_category(struct fc_span text)
{
    return fc_code_find(FC_CODES_CATEGORY, text);
}

/* Returns the number of tokens in the longest name from a code list that starts at `first`, without
 * the list's own fillers at its end. */
static size_t code_length(const struct fc_reading *reading, size_t first,
                          const struct fc_code *(*find)(struct fc_span text),
                          const struct fc_code **code)
{
    enum { LONGEST = 7 };
    size_t found = 0;
    *code = nullptr;
    for (size_t count = 1; count <= LONGEST && first + count <= reading->tokens.count; count++) {
        const struct fc_token *last = &reading->tokens.items[first + count - 1];
        if (last->kind == FC_TOKEN_SYNTAX || (count > 1 && last->starts_clause))
            break;
        const struct fc_code *longer = find(tokens_text(reading, first, count));
        if (!longer || longer == *code)
            continue;
        /* The 2 in "HDS 2 vCPU" is no edition. */
        if (*code && last->kind == FC_TOKEN_NUMBER &&
            (roles_at(reading, first + count) & MEASURE_ROLES))
            break;
        *code = longer;
        found = count;
    }
    return found;
}

static void replace_roles(struct fc_phrase *phrase, enum fc_role role, const char *value)
{
    phrase->roles = 0;
    add_role(phrase, role, value);
}

/* Reads the phrase that starts with a word, and returns the number of its tokens, or 0. */
static size_t read_words(const struct fc_reading *reading, size_t first, struct fc_phrase *phrase)
{
    const struct fc_code *code;
    size_t count = read_listed(reading, first, phrase);
    const size_t name_count = name_length(reading, first, phrase->roles);
    /* The code lists would skip these words, but "attested" matters. */
    const uint64_t small_roles = FC_ROLES_SMALL | FC_ROLE(AND) | FC_ROLE(ATTESTED);
    const bool is_small = (phrase->roles & small_roles) && name_count == 0;
    if (name_count > count) {
        *phrase = (struct fc_phrase){.token = first, .is_name = true};
        count = name_count;
    }
    if (is_small)
        return count;
    /* "C5" is a scheme and no name, but a word of the tables keeps its meaning. */
    const size_t shortest = count + (phrase->roles != 0);
    size_t code_count = code_length(reading, first, fc_scheme_find_exact, &code);
    enum fc_role role = FC_ROLE_SCHEME;
    if (!code) {
        code_count = code_length(reading, first, find_category, &code);
        role = FC_ROLE_CATEGORY;
    }
    if (!code || code_count < shortest)
        return count;
    replace_roles(phrase, role, code->code);
    phrase->is_name = false;
    return code_count;
}

/* Adds the endings of "EU-ban", "GB:n" and "50 €-ig" to the phrase that ends before `next`, and
 * returns the index of the token after them. */
static size_t read_ending(const struct fc_reading *reading, size_t next, struct fc_phrase *phrase)
{
    struct fc_lexicon_matches matches;
    const struct fc_token *token = &reading->tokens.items[next];
    if (next == reading->tokens.count || !token->is_joined || !token->mark ||
        !strchr("-:'", token->mark) || (phrase->roles & FC_ROLES_SMALL))
        return next;
    fc_lexicon_find(token, 1, &matches);
    for (size_t i = 0; i < matches.count; i++) {
        if (matches.items[i].role != FC_ROLE_ENDING)
            continue;
        phrase->is_locative = strcmp(matches.items[i].value, "in") == 0;
        return next + 1;
    }
    return next;
}

/* Appends the phrase that starts at the token `first`, and returns the index of the next token. */
static size_t read_phrase(struct fc_reading *reading, size_t first)
{
    const struct fc_token *token = &reading->tokens.items[first];
    struct fc_phrase *phrase = &reading->phrases[reading->phrase_count++];
    size_t count = 0;
    *phrase = (struct fc_phrase){.token = first};
    if (token->kind == FC_TOKEN_SYNTAX)
        phrase->roles = FC_ROLE(SYNTAX);
    else if (token->kind == FC_TOKEN_WORD)
        count = read_words(reading, first, phrase);
    else
        count = read_listed(reading, first, phrase);
    if (count == 0 && token->kind == FC_TOKEN_NUMBER) {
        phrase->roles = FC_ROLE(NUMBER);
        phrase->number = fc_token_number(token);
    }
    const bool is_unknown = count == 0 && token->kind == FC_TOKEN_WORD;
    if (count == 0)
        count = 1;
    phrase->at = token->at;
    phrase->starts_clause = token->starts_clause;
    /* A compound takes two phrases, and each further token needs one. */
    const bool has_room =
        reading->phrase_count + reading->tokens.count - first <= FC_SENTENCE_TOKENS_MAX;
    if (is_unknown && !read_written_out(reading, token, phrase) &&
        !read_misspelt(reading, token, phrase) && has_room &&
        read_compound(reading, token, phrase)) {
        phrase->end = token->end;
        phrase = &reading->phrases[reading->phrase_count++];
    }
    const size_t next = read_ending(reading, first + count, phrase);
    phrase->end = reading->tokens.items[next - 1].end;
    return next;
}

/* -- numbers in words -------------------------------------------------------------------------- */

void fc_phrases_join(struct fc_reading *reading, size_t first, size_t last, enum fc_role role,
                     const char *value)
{
    struct fc_phrase *phrases = reading->phrases;
    phrases[first].end = phrases[last].end;
    phrases[first].is_locative = phrases[last].is_locative;
    phrases[first].roles = UINT64_C(1) << role;
    phrases[first].values[role] = value;
    memmove(&phrases[first + 1], &phrases[last + 1],
            (reading->phrase_count - last - 1) * sizeof *phrases);
    reading->phrase_count -= last - first;
}

/* Returns the value of two number words in a row, or 0 if they are two numbers. */
static double combined(double first, double second)
{
    if (second >= 100 && first < second)
        return first * second;
    if (first >= 100 && second < first)
        return first + second;
    /* "thirty two", and the French "soixante-douze" */
    if (first >= 20 && second < 20)
        return first + second;
    return 0;
}

static void join_number_words(struct fc_reading *reading)
{
    for (size_t i = 0; i < reading->phrase_count; i++) {
        struct fc_phrase *phrase = &reading->phrases[i];
        while (phrase->is_spelled) {
            const size_t next = fc_phrase_after(reading, i, FC_ROLE(NUMBER), FC_ROLE(AND));
            /* An article such as "a" is a number only before a unit. */
            if (next == FC_NO_PHRASE || !reading->phrases[next].is_spelled ||
                fc_phrase_is(reading, next, FC_ROLES_SMALL) ||
                combined(phrase->number, reading->phrases[next].number) == 0)
                break;
            phrase->number = combined(phrase->number, reading->phrases[next].number);
            fc_phrases_join(reading, i, next, FC_ROLE_NUMBER, "");
        }
    }
}

void fc_phrases_read(struct fc_reading *reading)
{
    choose_language(reading);
    for (size_t token = 0; token < reading->tokens.count;)
        token = read_phrase(reading, token);
    join_number_words(reading);
}
