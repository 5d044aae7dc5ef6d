/* The units of prices as people write them: "pro Monat", "€/GB/mois", "per user per year". Their
 * standard form is a period, a quantity, or both: "month", "GB-month", "user-year".
 *
 * Words are looked up in the code list price_terms.txt. A term's `family` is the kind of unit, such
 * as "period". A term without a family, such as "on request", is not a unit. The code "item" covers
 * things that are bought singly, such as "server" or "device". */
#include <stdio.h>

#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/partial_match.h"
#include "store/util/ascii.h"

enum { COUNT_DIGITS = 9 };

/* Looks a text up in the code list of price terms, and then in the translations of
 * service_words.txt. Returns NULL if it is in neither. */
static const struct fc_code *find_term(struct fc_span text)
{
    static const char *const translated[] = {"hour", "month", "year", FC_SERVICE_ONCE};
    const struct fc_code *term = fc_code_find(FC_CODES_PRICE_TERM, text);
    const struct fc_span without_final_dot =
        fc_span(text.data, fc_span_ends(text, ".") ? text.len - 1 : text.len);
    for (size_t i = 0; !term && i < sizeof translated / sizeof translated[0]; i++)
        if (fc_service_word_is(text, translated[i]) ||
            fc_service_word_is(without_final_dot, translated[i]))
            term = fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(translated[i]));
    return term;
}

bool fc_sheet_is_on_request(const char *text)
{
    const struct fc_code *term = fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(text));
    return term && strcmp(term->code, "on-request") == 0;
}

static bool is_period(const struct fc_code *term)
{
    return term && term->family && strcmp(term->family, "period") == 0;
}

static size_t separator_length(struct fc_span text)
{
    return text.len > 0 && strchr("/-*", text.data[0]) ? 1 : fc_local_space_length(text);
}

/* Removes the first word from `*text` and returns it. The word is empty at the end of the text. */
static struct fc_span take_word(struct fc_span *text)
{
    size_t start = 0, len;
    do {
        len = separator_length(fc_span_from(*text, start));
        start += len;
    } while (len > 0);
    size_t end = start;
    while (end < text->len && separator_length(fc_span_from(*text, end)) == 0)
        end++;
    const struct fc_span word = fc_span(text->data + start, end - start);
    *text = fc_span_from(*text, end);
    return word;
}

/* Whether a word in a unit can be ignored, like "per", "and", the "im" of the German "im Monat", or
 * a currency. There is no list of prepositions to ask, but fc_code_find skips them. So a word is a
 * preposition if "WORD month" is still found as a period. */
static bool is_filler(struct fc_span word)
{
    char phrase[FC_LOCAL_BYTES], currency[4];
    (void)snprintf(phrase, sizeof phrase, "%.*s month", (int)word.len, word.data);
    return is_period(fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(phrase))) ||
           fc_service_word_is_and(word) || fc_ascii_eq(word, "im") ||
           fc_local_parse_currency(word, currency);
}

bool fc_sheet_unit_has_loose_end(struct fc_span text)
{
    struct fc_span rest = text, last = take_word(&rest);
    for (struct fc_span word = take_word(&rest); word.len > 0; word = take_word(&rest))
        last = word;
    return fc_sheet_from_first_sign(text).len > 0 ||
           (last.len < text.len && !find_term(last) && is_filler(last));
}

/* Writes the standard form of a unit, and returns false if the text is not a known unit. The text
 * is first looked up as a whole, and then word by word. */
bool fc_sheet_normalise_unit(struct fc_span text, char out[FC_LOCAL_BYTES])
{
    const struct fc_code *period = nullptr, *full_match = find_term(text);
    struct fc_span quantity = {};
    if (text.len >= FC_LOCAL_BYTES / 2 || (full_match && !full_match->family) ||
        fc_sheet_unit_has_loose_end(text))
        return false;
    if (full_match && strcmp(full_match->code, "item") != 0) {
        (void)snprintf(out, FC_LOCAL_BYTES, "%s", full_match->code);
        return true;
    }

    /* Otherwise expect at most one period and one quantity, such as GB. A word for a generic item
     * is kept as it was typed. */
    for (struct fc_span word = take_word(&text); word.len > 0; word = take_word(&text)) {
        const struct fc_code *term = find_term(word);
        if (is_period(term) && !period)
            period = term;
        else if (term && term->family && !is_period(term) && quantity.len == 0)
            quantity = strcmp(term->code, "item") == 0 ? word : fc_span_str(term->code);
        else if (term || !is_filler(word))
            return false;
    }

    (void)snprintf(out, FC_LOCAL_BYTES, "%.*s%s%s", (int)quantity.len,
                   quantity.len > 0 ? (const char *)quantity.data : "",
                   quantity.len > 0 && period ? "-" : "", period ? period->code : "");
    return out[0] != '\0';
}

bool fc_sheet_normalise_counted_unit(struct fc_span text, char out[FC_LOCAL_BYTES])
{
    char bare[FC_LOCAL_BYTES], counted[FC_LOCAL_BYTES], unit[FC_LOCAL_BYTES];
    struct fc_span rest = text, count = take_word(&rest);
    if (fc_sheet_normalise_unit(text, out))
        return true;
    while (count.len > 0 && is_filler(count))
        count = take_word(&rest);
    /* The number must come first, and belongs to the word after it. */
    struct fc_span after = rest;
    if (count.len == 0 || count.len > COUNT_DIGITS || count.data[0] == '0' ||
        !fc_span_is_made_of(count, "0123456789") || !fc_sheet_normalise_unit(rest, unit) ||
        !fc_sheet_normalise_unit(take_word(&after), counted) ||
        strcmp(counted, FC_SERVICE_ONCE) == 0 || strncmp(unit, counted, strlen(counted)) != 0)
        return false;
    (void)snprintf(bare, sizeof bare, "%.*s ", (int)count.len, count.data);
    (void)snprintf(out, FC_LOCAL_BYTES, "%.10s%.48s", strcmp(bare, "1 ") == 0 ? "" : bare, unit);
    return true;
}

bool fc_sheet_is_once(const char *text)
{
    char unit[FC_LOCAL_BYTES];
    return fc_sheet_normalise_unit(fc_span_str(text), unit) && strcmp(unit, FC_SERVICE_ONCE) == 0;
}
