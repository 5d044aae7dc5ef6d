#include "node/formats/sentence/lexicon.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>

#include "node/formats/sheet/translation.h"
#include "store/model/codes/codes.h"
#include "store/model/description/attributes.h"
#include "store/util/ascii.h"
#include "store/util/quick_hash.h"
#include "store/util/text.h"

/* In all tables, the words stand between bars. */
static const struct {
    const char *language, *meaning, *words;
} sentence_words[] = {
#include "sentence_words.inc"
};

struct row {
    const char *key, *words;
};

static const struct row number_words[] = {
#include "number_words.inc"
};

static const struct row common_words[] = {
#include "common_words.inc"
};

static const struct row place_words[] = {
#include "place_words.inc"
};

enum {
    PHRASE_BYTES = 96,
    BUCKETS = 4096,
    KEY_BYTES = 3,          /* of a phrase, which choose its bucket */
    ENDING_LETTERS = 4,     /* that a "*" may stand for */
    LONG_ENDING_LETTERS = 9 /* in places, and in the languages that chain their endings */
};

struct entry {
    uint32_t text; /* the offset of the folded phrase in `texts` */
    uint32_t next; /* the next entry of its bucket, from 1 */
    const char *value;
    uint8_t role, language, ending_max;
};

static struct {
    struct fc_buf entries, texts;
    uint32_t buckets[BUCKETS];
} lexicon;

static pthread_once_t once = PTHREAD_ONCE_INIT;

/* -- building ---------------------------------------------------------------------------------- */

static bool is_separator(char c)
{
    return c == ' ' || c == '-' || c == '\'' || c == '.';
}

/* Whether a phrase that is split into tokens would have a boundary between these two bytes. */
static bool is_boundary(char before, char after)
{
    if (after == '\0' || after == '*' || is_separator(after))
        return true;
    return after == '/' || before == '/' || after == '$' ||
           fc_ascii_digit((uint8_t)before) != fc_ascii_digit((uint8_t)after);
}

/* A phrase is filed under the start of its first token. */
static size_t key_length(const char *phrase)
{
    size_t len = 1;
    while (len < KEY_BYTES && !is_boundary(phrase[len - 1], phrase[len]))
        len++;
    return len;
}

static uint32_t *bucket_of(const char *text, size_t len)
{
    return &lexicon.buckets[fc_quick_hash(0, fc_span(text, len)) % BUCKETS];
}

static void add_phrase(struct entry entry, struct fc_span phrase)
{
    char folded[PHRASE_BYTES];
    folded[fc_fold(phrase, folded, sizeof folded - 1)] = '\0';
    const char *text = folded + (folded[0] == '\'');
    if (!text[0])
        return;
    uint32_t *bucket = bucket_of(text, key_length(text));
    entry.text = (uint32_t)lexicon.texts.len;
    entry.next = *bucket;
    fc_buf_append(&lexicon.texts, text, strlen(text) + 1);
    fc_buf_append(&lexicon.entries, &entry, sizeof entry);
    *bucket = (uint32_t)(lexicon.entries.len / sizeof entry);
}

static struct entry new_entry(int language, enum fc_role role, const char *value)
{
    struct entry entry = {.value = value,
                          .role = (uint8_t)role,
                          .language = (uint8_t)language,
                          .ending_max = ENDING_LETTERS};
    if (role == FC_ROLE_COUNTRY || role == FC_ROLE_TOWN ||
        (language != FC_LANGUAGE_COMMON && strstr("et fi hu", fc_heading_language_tag(language))))
        entry.ending_max = LONG_ENDING_LETTERS;
    return entry;
}

static void add_phrases(struct entry entry, const char *words)
{
    for (struct fc_span rest = fc_span_str(words + 1); rest.len > 0;)
        add_phrase(entry, fc_span_take(&rest, '|'));
}

/* `meaning` is the name of a role, which may be followed by a value. */
static void add_row(int language, const char *meaning, const char *words)
{
#define ROLE_NAME(id, name) name,
    static const char *const names[] = {FC_ROLE_TABLE(ROLE_NAME) nullptr};
#undef ROLE_NAME
    const size_t len = strcspn(meaning, " ");
    const int role = fc_span_index(fc_span(meaning, len), names);
    assert(role >= 0);
    const char *value = meaning + len + strspn(meaning + len, " ");
    add_phrases(new_entry(language, (enum fc_role)role, value), words);
}

static void add_numbers(const struct row *row)
{
    for (struct fc_span rest = fc_span_str(row->words + 1); rest.len > 0;) {
        struct fc_span word = fc_span_take(&rest, '|');
        const char *digits = (const char *)fc_span_take(&word, ' ').data;
        add_phrase(new_entry(fc_heading_language(row->key), FC_ROLE_NUMBER, digits), word);
    }
}

static void add_attribute(enum fc_attribute attribute)
{
    const struct fc_attribute_definition *definition = &fc_attributes[attribute];
    for (int language = 0; language < FC_HEADING_LANGUAGES; language++)
        add_phrases(new_entry(language, FC_ROLE_ATTRIBUTE, definition->name),
                    fc_heading_attribute_names(attribute, language));
    if (definition->type != FC_ATTRIBUTE_CODE || !definition->codes)
        return;
    for (struct fc_span codes = fc_span_str(definition->codes); codes.len > 0;)
        for (struct fc_span spellings = fc_span_take(&codes, ' '); spellings.len > 0;)
            add_phrase(new_entry(FC_LANGUAGE_COMMON, FC_ROLE_CODE, definition->name),
                       fc_span_take(&spellings, '='));
}

static void add_categories(void)
{
    const struct fc_sheet_code_names *row;
    for (size_t i = 0; (row = fc_sheet_code_names_at(i)); i++) {
        const struct fc_code *code = fc_code_find(FC_CODES_CATEGORY, fc_span_str(row->code));
        if (code)
            add_phrases(new_entry(fc_heading_language(row->language), FC_ROLE_CATEGORY, code->code),
                        row->names);
    }
}

static void build(void)
{
    for (size_t i = 0; i < sizeof sentence_words / sizeof sentence_words[0]; i++)
        add_row(fc_heading_language(sentence_words[i].language), sentence_words[i].meaning,
                sentence_words[i].words);
    for (size_t i = 0; i < sizeof number_words / sizeof number_words[0]; i++)
        add_numbers(&number_words[i]);
    for (size_t i = 0; i < sizeof common_words / sizeof common_words[0]; i++)
        add_row(FC_LANGUAGE_COMMON, common_words[i].key, common_words[i].words);
    for (size_t i = 0; i < sizeof place_words / sizeof place_words[0]; i++)
        add_row(FC_LANGUAGE_COMMON, place_words[i].key, place_words[i].words);
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
        add_attribute((enum fc_attribute)i);
    add_categories();
    if (lexicon.entries.failed || lexicon.texts.failed)
        memset(lexicon.buckets, 0, sizeof lexicon.buckets);
}

enum fc_err fc_lexicon_load(void)
{
    pthread_once(&once, build);
    if (lexicon.entries.failed || lexicon.texts.failed)
        return FC_E_NOMEM;
    return FC_OK;
}

/* -- matching ---------------------------------------------------------------------------------- */

static struct entry entry_at(uint32_t number)
{
    struct entry entry;
    memcpy(&entry, lexicon.entries.data + ((number - 1) * sizeof entry), sizeof entry);
    return entry;
}

static const char *phrase_of(const struct entry *entry)
{
    return (const char *)lexicon.texts.data + entry->text;
}

/* Compares a token with the start of `phrase`, and returns the rest of the phrase, or NULL. */
static const char *match_token(const struct entry *entry, const char *phrase,
                               const struct fc_token *token, struct fc_lexicon_match *match)
{
    size_t len = 0;
    while (token->text[len] && token->text[len] == phrase[len])
        len++;
    if (len == 0)
        return nullptr;
    match->closeness += 2 * len;
    if (phrase[len] == '*' && token->kind == FC_TOKEN_WORD) {
        match->ending = fc_utf8_length(fc_span_str(token->text + len));
        if (match->ending > entry->ending_max)
            return nullptr;
        return phrase + len + 1;
    }
    const bool is_whole = token->kind == FC_TOKEN_SIGN || is_boundary(phrase[len - 1], phrase[len]);
    if (token->text[len] || !is_whole)
        return nullptr;
    return phrase + len;
}

static bool match_entry(const struct entry *entry, const struct fc_token *tokens, size_t count,
                        struct fc_lexicon_match *match)
{
    const char *phrase = phrase_of(entry);
    *match = (struct fc_lexicon_match){
        .role = (enum fc_role)entry->role, .value = entry->value, .language = entry->language};
    while (*phrase) {
        const struct fc_token *token = &tokens[match->tokens];
        /* The Czech "s 3" means "with 3", and is no "S3". */
        const bool must_be_attached = match->tokens > 0 && !is_separator(phrase[-1]);
        if (match->tokens == count || (match->tokens > 0 && token->starts_clause) ||
            (must_be_attached && !fc_token_is_attached(token)))
            return false;
        phrase = match_token(entry, phrase, token, match);
        if (!phrase)
            return false;
        match->tokens++;
        while (is_separator(*phrase))
            phrase++;
    }
    match->closeness += match->ending == 0;
    return true;
}

void fc_lexicon_find(const struct fc_token *tokens, size_t count, struct fc_lexicon_matches *out)
{
    const size_t key_max = strnlen(tokens->text, KEY_BYTES);
    out->count = 0;
    /* A short stem, such as "ma*", has a shorter key than the words that it matches. */
    for (size_t key_len = key_max; key_len > 0; key_len--) {
        uint32_t number = *bucket_of(tokens->text, key_len);
        while (number > 0 && out->count < FC_LEXICON_MATCHES_MAX) {
            const struct entry entry = entry_at(number);
            out->count += match_entry(&entry, tokens, count, &out->items[out->count]);
            number = entry.next;
        }
    }
}

void fc_lexicon_find_misspelt(const struct fc_token *token, struct fc_lexicon_matches *out)
{
    enum { SHORTEST = 6 }; /* shorter words are one letter away from too many others */
    out->count = 0;
    if (fc_utf8_length(fc_span_str(token->text)) < SHORTEST)
        return;
    uint32_t number = *bucket_of(token->text, KEY_BYTES);
    while (number > 0 && out->count < FC_LEXICON_MATCHES_MAX) {
        const struct entry entry = entry_at(number);
        const struct fc_span word = fc_span(phrase_of(&entry), strcspn(phrase_of(&entry), "*"));
        if (fc_utf8_length(word) >= SHORTEST &&
            fc_word_edits(word, fc_span_str(token->text), 1) <= 1)
            out->items[out->count++] = (struct fc_lexicon_match){.role = (enum fc_role)entry.role,
                                                                 .value = entry.value,
                                                                 .language = entry.language,
                                                                 .tokens = 1};
        number = entry.next;
    }
}

bool fc_lexicon_is_ending(struct fc_span text)
{
    struct fc_token token = {.kind = FC_TOKEN_WORD};
    struct fc_lexicon_matches matches;
    while (text.len > 0 && memchr(",.?!", text.data[text.len - 1], 4))
        text.len--;
    token.text[fc_fold(text, token.text, FC_WORD_BYTES_MAX)] = '\0';
    fc_lexicon_find(&token, 1, &matches);
    for (size_t i = 0; i < matches.count; i++)
        if (matches.items[i].role == FC_ROLE_ENDING)
            return true;
    return false;
}
