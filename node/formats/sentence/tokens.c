#include "node/formats/sentence/tokens.h"

#include <stdio.h>

#include "node/formats/sentence/lexicon.h"
#include "node/formats/sentence/sentence.h"
#include "store/search/parse/fields.h"
#include "store/search/parse/machine_ranges.h"
#include "store/util/ascii.h"
#include "store/util/decimal.h"

/* -- query syntax ------------------------------------------------------------------------------ */

static size_t blanks_length(struct fc_span text)
{
    size_t len = 0;
    while (fc_blank_at(text, len) > 0)
        len += fc_blank_at(text, len);
    return len;
}

/* The length up to the first blank outside quotes. */
static size_t operand_length(struct fc_span text)
{
    size_t len = 0;
    while (len < text.len && fc_blank_at(text, len) == 0) {
        const uint8_t *closing = nullptr;
        if (text.data[len] == '"')
            closing = memchr(text.data + len + 1, '"', text.len - len - 1);
        if (closing)
            len = (size_t)(closing - text.data);
        len++;
    }
    return len;
}

static bool is_filter(struct fc_span operand)
{
    static const char *const options[] = {"sort", "currency", "unstated", "match", nullptr};
    enum fc_query_field field;
    struct fc_span value = operand;
    const struct fc_span name = fc_span_take(&value, ':');
    if (value.len == 0)
        return false;
    if (fc_query_field_find(name, &field) != FC_OK && fc_field_named(name, &field) != FC_OK)
        return fc_ascii_is_one_of(name, options);
    /* Finnish and Swedish write the ending of an abbreviation after a colon, as in "GPU:lla". */
    return fc_field_attribute(field) == FC_ATTRIBUTES || !fc_lexicon_is_ending(value);
}

static bool is_syntax(struct fc_span operand)
{
    if (operand.len < 2)
        return false;
    if (operand.data[0] == '"')
        return memchr(operand.data + 1, '"', operand.len - 1) != nullptr;
    if (operand.data[0] == '-')
        return !fc_ascii_digit(operand.data[1]) && !fc_span_has_at(operand, 1, "€");
    return fc_span_ends(operand, "*") || fc_span_ends(operand, "~") ||
           fc_span_contains(operand, "://") || is_filter(operand);
}

/* Returns the length of an operator and the blanks around it, if something follows it; or 0. */
static size_t operator_length(struct fc_span text, const char *name)
{
    const size_t end = blanks_length(text) + strlen(name);
    if (!fc_span_has_at(text, end - strlen(name), name))
        return 0;
    const size_t blanks = blanks_length(fc_span_from(text, end));
    if (blanks == 0 || end + blanks == text.len)
        return 0;
    return end + blanks;
}

size_t fc_syntax_length(struct fc_span text)
{
    size_t len = operator_length(text, "NOT");
    bool has_operator = len > 0;
    for (;;) {
        const size_t start = len;
        len += operand_length(fc_span_from(text, len));
        if (fc_span_contains(fc_span(text.data + start, len - start), "near:"))
            len += fc_circle_radius_length(fc_span_from(text, len));
        const struct fc_span rest = fc_span_from(text, len);
        const size_t joint = operator_length(rest, "OR") + operator_length(rest, "AND");
        if (joint == 0)
            break;
        has_operator = true;
        len += joint;
    }
    if (has_operator || is_syntax(fc_span_head(text, len)))
        return len;
    return 0;
}

struct fc_span fc_unapplied_wish(struct fc_span text)
{
    if (!fc_span_has_at(text, 0, FC_SENTENCE_UNAPPLIED_OPEN))
        return fc_span_str("");
    const struct fc_span rest = fc_span_from(text, strlen(FC_SENTENCE_UNAPPLIED_OPEN));
    for (size_t len = 0; len < rest.len; len++)
        if (fc_span_has_at(rest, len, FC_SENTENCE_UNAPPLIED_CLOSE))
            return fc_span_head(rest, len);
    return fc_span_str("");
}

/* -- numbers ----------------------------------------------------------------------------------- */

static size_t number_length(struct fc_span text)
{
    size_t len = 0;
    while (len < text.len) {
        const bool is_separator = text.data[len] == '.' || text.data[len] == ',';
        const bool digit_follows = len + 1 < text.len && fc_ascii_digit(text.data[len + 1]);
        if (!fc_ascii_digit(text.data[len]) && !(is_separator && digit_follows))
            break;
        len++;
    }
    return len;
}

/* People mix the conventions, so the language is no guide. Three digits after the only separator
 * are thousands, except in "0.005" and in an availability such as "99.995". */
static bool is_decimal_separator(const char *number, const char *separator)
{
    if (strpbrk(separator + 1, ".,"))
        return false;
    if (strlen(separator + 1) != 3)
        return true;
    return number[0] == '0' || (separator - number == 2 && strncmp(number, "99", 2) == 0);
}

double fc_token_number(const struct fc_token *token)
{
    char plain[sizeof token->text];
    size_t len = 0;
    double value = 0;
    for (const char *at = token->text; *at; at++)
        if (fc_ascii_digit((uint8_t)*at))
            plain[len++] = *at;
        else if (is_decimal_separator(token->text, at))
            plain[len++] = '.';
    (void)fc_decimal_read(fc_span(plain, len), &value);
    return value;
}

/* -- tokens ------------------------------------------------------------------------------------ */

static void set_token(struct fc_token *token, enum fc_token_kind kind, struct fc_span text,
                      size_t len)
{
    token->kind = kind;
    token->end = (uint16_t)(token->at + len);
    (void)snprintf(token->text, sizeof token->text, "%.*s", (int)text.len, (const char *)text.data);
}

static bool read_sign(struct fc_span rest, struct fc_token *token)
{
    /* Each pair is a sign as it is typed, and as the tables have it. */
    static const char *const signs[][2] = {{"<=", "≤"}, {">=", "≥"}, {"<", "<"}, {">", ">"},
                                           {"≤", "≤"},  {"≥", "≥"},  {"€", "€"}, {"$", "$"},
                                           {"£", "£"},  {"¢", "¢"},  {"%", "%"}, {"+", "+"},
                                           {"/", "/"},  {"&", "&"},  {"×", "×"}};
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (fc_span_has_at(rest, 0, signs[i][0])) {
            set_token(token, FC_TOKEN_SIGN, fc_span_str(signs[i][1]), strlen(signs[i][0]));
            return true;
        }
    }
    return false;
}

static bool read_word(struct fc_span rest, const struct fc_token *previous, struct fc_token *token)
{
    struct fc_word word;
    size_t len = 0;
    while (len < rest.len && !fc_ascii_digit(rest.data[len]))
        len++;
    /* The "x" of "2xA100" is a word of its own. */
    if (previous && previous->kind == FC_TOKEN_NUMBER && fc_token_is_attached(token) &&
        fc_ascii_begins(rest, "x"))
        len = 1;
    struct fc_word_reader reader = fc_word_reader(fc_span_head(rest, len));
    if (!fc_word_next(&reader, &word) || word.at > 0)
        return false;
    set_token(token, FC_TOKEN_WORD, fc_span(word.text, word.len), word.end);
    return true;
}

/* Reads the token at `token->at`. Returns false if a blank or punctuation is there. */
static bool read_token(struct fc_span text, const struct fc_token *previous, struct fc_token *token)
{
    const struct fc_span rest = fc_span_from(text, token->at);
    const bool follows_blank = token->at == 0 || fc_ascii_space(text.data[token->at - 1]);
    if (fc_blank_at(rest, 0) > 0)
        return false;
    const struct fc_span wish = fc_unapplied_wish(rest);
    if (wish.len > 0) {
        set_token(token, FC_TOKEN_SYNTAX, fc_span_str(""),
                  wish.len + strlen(FC_SENTENCE_UNAPPLIED_OPEN FC_SENTENCE_UNAPPLIED_CLOSE));
        return true;
    }
    if (follows_blank && fc_syntax_length(rest) > 0) {
        set_token(token, FC_TOKEN_SYNTAX, fc_span_str(""), fc_syntax_length(rest));
        return true;
    }
    if (fc_ascii_digit(rest.data[0])) {
        const size_t len = number_length(rest);
        set_token(token, FC_TOKEN_NUMBER, fc_span_head(rest, len), len);
        /* "20,-" is a round amount. */
        if (fc_span_has_at(rest, len, ",-") || fc_span_has_at(rest, len, ".-"))
            token->end += 2;
        return true;
    }
    return read_sign(rest, token) || read_word(rest, previous, token);
}

/* Records the character at `next->at`, which belongs to no token, and moves past it. */
static void skip_character(struct fc_span text, struct fc_token *next)
{
    const struct fc_span rest = fc_span_from(text, next->at);
    if (fc_blank_at(rest, 0) > 0)
        next->is_joined = false;
    else if (fc_span_has_at(rest, 0, "–") || fc_span_has_at(rest, 0, "‑"))
        next->mark = '-';
    else if (rest.data[0] < 0x80)
        next->mark = (char)rest.data[0];
    else
        next->mark = '\'';
    if (rest.data[0] != '\0' && strchr(",;?!()\n", rest.data[0]))
        next->starts_clause = true;
    do
        next->at++;
    while (next->at < text.len && (text.data[next->at] & 0xC0) == 0x80);
}

/* The full stops in "max. 50" and "U.S. provider" end nothing. */
static bool follows_full_stop(const struct fc_token *previous, const struct fc_token *token)
{
    return token->mark == '.' && !token->is_joined && token->kind == FC_TOKEN_WORD &&
           strlen(previous->text) > 2;
}

bool fc_tokens_read(struct fc_span text, struct fc_tokens *out)
{
    const struct fc_token *previous = nullptr;
    struct fc_token token = {.starts_clause = true};
    out->count = 0;
    while (token.at < text.len) {
        if (!read_token(text, previous, &token)) {
            skip_character(text, &token);
            continue;
        }
        if (out->count == FC_SENTENCE_TOKENS_MAX)
            return false;
        if (previous && follows_full_stop(previous, &token))
            token.starts_clause = true;
        out->items[out->count] = token;
        previous = &out->items[out->count++];
        token = (struct fc_token){.at = token.end, .is_joined = true};
    }
    return true;
}
