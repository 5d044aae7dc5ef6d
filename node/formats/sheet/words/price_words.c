#include "node/formats/sheet/words/price_words.h"

#include "store/util/ascii.h"
#include "store/util/text/words.h"

/* The words are folded, and stand between bars. */
static const struct {
    const char *meaning, *words;
} rows[] = {
#include "price_words.inc"
};

enum {
    PHRASE_BYTES = 48,
    BESIDE_BYTES = 24, /* of a tax phrase, on either side of its keyword */
};

/* A text as it stands in `rows`, with its bars. */
struct key {
    char text[PHRASE_BYTES + 3];
};

/* Returns false if the text cannot be in `rows`. */
static bool make_key(struct fc_span text, struct key *key)
{
    char spaced[PHRASE_BYTES];
    if (text.len == 0 || text.len >= PHRASE_BYTES || memchr(text.data, '|', text.len))
        return false;
    for (size_t i = 0; i < text.len; i++)
        spaced[i] = (char)(text.data[i] == '.' ? ' ' : text.data[i]);
    key->text[0] = '|';
    const size_t len = fc_fold(fc_span(spaced, text.len), key->text + 1, PHRASE_BYTES);
    memcpy(key->text + 1 + len, "|", 2);
    return true;
}

static bool key_means(const struct key *key, const char *meaning)
{
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (strcmp(rows[i].meaning, meaning) == 0)
            return strstr(rows[i].words, key->text) != nullptr;
    return false;
}

bool fc_price_word_is(struct fc_span text, const char *meaning)
{
    struct key key;
    return make_key(text, &key) && key_means(&key, meaning);
}

bool fc_price_words_take_from(char text[FC_PRICE_TEXT_BYTES])
{
    for (size_t len = strcspn(text, "0123456789"); len > 0; len--) {
        if (text[len - 1] == ' ' && fc_price_word_is(fc_span(text, len), "from")) {
            memmove(text, text + len, strlen(text + len) + 1);
            return true;
        }
    }
    return false;
}

static bool is_rate(struct fc_span text)
{
    text = fc_ascii_trim(text);
    return text.len > 1 && fc_span_ends(text, "%") &&
           fc_span_is_made_of(fc_span(text.data, text.len - 1), "0123456789., ");
}

/* Whether the text names the tax, perhaps with its rate: "VAT", "19 % MwSt.", "IVA 22%". */
static bool names_tax(struct fc_span text)
{
    for (size_t at = 1; at < text.len; at++) {
        const struct fc_span before = fc_span(text.data, at), after = fc_span_from(text, at);
        if ((is_rate(before) && fc_price_word_is(after, "tax")) ||
            (is_rate(after) && fc_price_word_is(before, "tax")))
            return true;
    }
    return fc_price_word_is(text, "tax");
}

static enum fc_sheet_tax tax_of_pair(struct fc_span word, struct fc_span name)
{
    if (fc_price_word_is(word, "without") && names_tax(name))
        return FC_SHEET_TAX_EXCLUDED;
    if (fc_price_word_is(word, "with") && names_tax(name))
        return FC_SHEET_TAX_INCLUDED;
    return FC_SHEET_TAX_UNSTATED;
}

static enum fc_sheet_tax tax_of_phrase(struct fc_span text)
{
    enum fc_sheet_tax tax = FC_SHEET_TAX_UNSTATED;
    if (fc_price_word_is(text, "net"))
        return FC_SHEET_TAX_EXCLUDED;
    if (fc_price_word_is(text, "gross"))
        return FC_SHEET_TAX_INCLUDED;
    for (size_t at = 1; at < text.len && tax == FC_SHEET_TAX_UNSTATED; at++) {
        if (!strchr(" .+", text.data[at - 1]))
            continue;
        tax = tax_of_pair(fc_span(text.data, at), fc_span_from(text, at));
        if (tax == FC_SHEET_TAX_UNSTATED)
            tax = tax_of_pair(fc_span_from(text, at), fc_span(text.data, at));
    }
    return tax;
}

static bool may_start_phrase(const char *text, size_t at)
{
    if (strchr(" (/", text[at]) || fc_ascii_digit((uint8_t)text[at]))
        return false;
    return at == 0 || text[at] == '+' || strchr(" (/", text[at - 1]) ||
           fc_span_ends(fc_span(text, at), "€");
}

/* Removes text[start..end), with its brackets and the comma or slash that leads to it. */
static void remove_phrase(char *text, size_t start, size_t end)
{
    if (start > 0 && text[start - 1] == '(' && text[end] == ')') {
        start--;
        end++;
    }
    while (start > 0 && strchr(" ,/", text[start - 1]))
        start--;
    if (start == 0)
        end += strspn(text + end, " ,");
    memmove(text + start, text + end, strlen(text + end) + 1);
}

/* Finds the first word that every tax phrase has: the tax's name, "net" or "gross". Single letters
 * with full stops are joined, as in "T.T.C.". */
static bool find_keyword(const char *text, struct fc_word *word)
{
    struct fc_word_reader reader = fc_word_reader(fc_span_str(text));
    while (fc_word_next(&reader, word)) {
        size_t end = word->end;
        while (word->len == 1 && text[end] == '.' && fc_ascii_letter((uint8_t)text[end + 1]))
            end += 2;
        struct key key;
        if (make_key(fc_span(text + word->at, end - word->at), &key) &&
            (key_means(&key, "tax") || key_means(&key, "net") || key_means(&key, "gross")))
            return true;
    }
    return false;
}

/* Tries the texts around the keyword, the longest first. */
enum fc_sheet_tax fc_price_words_take_tax(char text[FC_PRICE_TEXT_BYTES])
{
    struct fc_word keyword;
    if (!find_keyword(text, &keyword))
        return FC_SHEET_TAX_UNSTATED;
    const size_t first = keyword.at > BESIDE_BYTES ? keyword.at - BESIDE_BYTES : 0;
    const size_t last = keyword.end + strnlen(text + keyword.end, BESIDE_BYTES);
    for (size_t start = first; start <= keyword.at; start++) {
        for (size_t end = last; end >= keyword.end && may_start_phrase(text, start); end--) {
            if (!strchr(" ,/)", text[end]) || text[end - 1] == ' ')
                continue;
            const enum fc_sheet_tax tax = tax_of_phrase(fc_span(text + start, end - start));
            if (tax != FC_SHEET_TAX_UNSTATED) {
                remove_phrase(text, start, end);
                return tax;
            }
        }
    }
    return FC_SHEET_TAX_UNSTATED;
}
