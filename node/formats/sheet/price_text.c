#include "node/formats/sheet/price_text.h"

#include <stdio.h>

#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/partial_match.h"
#include "store/util/ascii.h"

enum { PRICE_WORDS = 16 }; /* more are a sentence, in which a search for phrases would be slow */

static bool read_amount(struct fc_span text, struct fc_sheet_price *out)
{
    char digits[FC_LOCAL_BYTES];
    if (text.len >= sizeof out->amount)
        return false;
    *(char *)mempcpy(out->amount, text.data, text.len) = '\0';
    return fc_local_parse_price(out->amount, false, digits, out->currency) ||
           fc_local_parse_price(out->amount, true, digits, out->currency);
}

/* Whether the text after a slash can only be a unit, although it is not a known one. That is one
 * word, perhaps after a count: "TB", "vCPU-hour", "1000 requests". */
static bool is_unlisted_unit(const char *text)
{
    const char *word = text + strspn(text, "0123456789/.,- ");
    return word[0] && !strpbrk(word, " ,;:+()[]") &&
           !fc_sheet_unit_has_loose_end(fc_span_str(text));
}

/* Splits "250 €/month" at each slash or space in turn, from the right. */
static bool read_amount_and_unit(const char *text, struct fc_sheet_price *out)
{
    char unit[FC_LOCAL_BYTES];
    for (size_t at = strlen(text); at-- > 1;) {
        if (text[at] != '/' && text[at] != ' ')
            continue;
        const char *rest = text + at + 1 + strspn(text + at + 1, " ");
        if (strlen(rest) >= sizeof out->unit || !read_amount(fc_ascii_trim(fc_span(text, at)), out))
            continue;
        /* Without a slash or a "per", "10 EUR 12 months" may be a monthly price and its term. */
        const bool may_count = text[at] == '/' || !fc_ascii_digit((uint8_t)rest[0]);
        if ((may_count && fc_sheet_normalise_counted_unit(fc_span_str(rest), unit)) ||
            (text[at] == '/' && is_unlisted_unit(rest))) {
            memcpy(out->unit, rest, strlen(rest) + 1);
            return true;
        }
    }
    return false;
}

/* Copies the text with ordinary spaces in place of line breaks and no-break spaces. */
static void copy_as_line(struct fc_span text, char out[FC_PRICE_TEXT_BYTES])
{
    size_t len = 0;
    while (text.len > 0) {
        const size_t space_len = text.data[0] == '\n' ? 1 : fc_local_space_length(text);
        out[len++] = (char)(space_len > 0 ? ' ' : text.data[0]);
        text = fc_span_from(text, space_len > 0 ? space_len : 1);
    }
    out[len] = '\0';
}

static size_t count_spaces(const char *text)
{
    size_t count = 0;
    for (; *text; text++)
        if (*text == ' ' && text[1] != ' ')
            count++;
    return count;
}

/* The text is shorter than FC_PRICE_TEXT_BYTES. */
static bool read_price(struct fc_span text, struct fc_sheet_price *out)
{
    char line[FC_PRICE_TEXT_BYTES];
    copy_as_line(text, line);
    if (count_spaces(line) >= PRICE_WORDS)
        return false;
    if (read_amount(fc_span_str(line), out))
        return true;
    out->conditions.tax = fc_price_words_take_tax(line);
    out->conditions.is_lowest = fc_price_words_take_from(line);
    if (fc_sheet_has_conditions(out->conditions) && read_amount(fc_span_str(line), out))
        return true;
    return read_amount_and_unit(line, out);
}

/* The steps of an import ask about the same cell ten times, and in between about its bare amount
 * and the published one. So each thread remembers the last few texts. */
enum { RECENT_PRICES = 4 };
static thread_local struct recent_price {
    char text[FC_PRICE_TEXT_BYTES];
    size_t len; /* 0 if the slot is free */
    bool is_price;
    struct fc_sheet_price price; /* all zero unless it is one */
} recent_prices[RECENT_PRICES];
static thread_local size_t oldest_price;

static const struct recent_price *recall_or_read(struct fc_span text)
{
    for (size_t i = 0; i < RECENT_PRICES; i++)
        if (fc_span_eq(text, fc_span(recent_prices[i].text, recent_prices[i].len)))
            return &recent_prices[i];
    struct recent_price *slot = &recent_prices[oldest_price];
    oldest_price = (oldest_price + 1) % RECENT_PRICES;
    memcpy(slot->text, text.data, text.len);
    slot->len = text.len;
    slot->price = (struct fc_sheet_price){};
    slot->is_price = read_price(text, &slot->price);
    if (!slot->is_price)
        slot->price = (struct fc_sheet_price){};
    return slot;
}

bool fc_sheet_split_price(struct fc_span text, struct fc_sheet_price *out)
{
    if (text.len == 0 || text.len >= FC_PRICE_TEXT_BYTES) {
        *out = (struct fc_sheet_price){};
        return false;
    }
    const struct recent_price *recent = recall_or_read(text);
    *out = recent->price;
    return recent->is_price;
}

static bool is_price(struct fc_span text)
{
    struct fc_sheet_price price;
    char copy[FC_PRICE_TEXT_BYTES];
    (void)snprintf(copy, sizeof copy, "%.*s", (int)text.len, text.data);
    return fc_sheet_split_price(text, &price) || fc_sheet_is_on_request(copy);
}

struct fc_span fc_sheet_price_remainder(struct fc_span text)
{
    struct fc_sheet_price price;
    /* A whole price may have what counts as a sign elsewhere, as in "+ 19 % VAT". */
    if (fc_sheet_split_price(text, &price))
        return fc_span_str("");
    return fc_sheet_remainder(text, is_price);
}
