/* An XLSX format code is a pattern such as #,##0.00 "€" or dd.mm.yyyy. These parts of its syntax
 * matter here:
 * - 0 is a digit that is always shown, and # is an optional one.
 * - Text in quotation marks, and a character after a backslash, are shown as they are.
 * - _x leaves a space as wide as x, and *x fills the cell with x.
 * - [$€-407] is a currency symbol with a locale.
 * - Other brackets hold a colour, a condition or elapsed time.
 * - A semicolon ends the pattern for positive numbers. */
#include "node/formats/table/number_format.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/ascii.h"

enum { PADDING_DIGITS = 20 }; /* a format with more zeros is not taken for padding */

/* The currency of each locale. `id` is the Windows locale identifier in four hexadecimal digits,
 * `tag` is the language tag, and each of the `symbols` stands between bars. */
static const struct {
    const char *id, *tag, *currency, *symbols;
} locales[] = {
#include "locale_currencies.inc"
};

/* Takes the next item of a format code: a quotation, a part in brackets, a character with the
 * escape before it, or a plain character. */
static struct fc_span take_item(const char **code)
{
    const char *start = *code, *close = NULL;
    if (*start == '"' || *start == '[')
        close = strchr(start + 1, *start == '"' ? '"' : ']');
    size_t len = strchr("\\_*", *start) && start[1] ? 2 : 1;
    while (((uint8_t)start[len] & 0xc0) == 0x80) /* UTF-8 continuation bytes */
        len++;
    *code = close ? close + 1 : start + len;
    return fc_span(start, (size_t)(*code - start));
}

/* A format with a day or a year is a date. Any other with a colon, as in "h:mm" or "[h]:mm", is a
 * time. */
static enum fc_number_kind kind_of(const char *code)
{
    enum fc_number_kind kind = FC_NUMBER_PLAIN;
    while (*code) {
        const struct fc_span item = take_item(&code);
        if (item.len == 1 && strchr("dDyY", item.data[0]))
            return FC_NUMBER_DATE;
        /* `code` already points past the item, so this looks for a colon that follows it. */
        if ((item.len == 1 || item.data[0] == '[') && *code == ':')
            kind = FC_NUMBER_TIME;
    }
    return kind;
}

/* Returns the fixed number of decimals, such as 2 for "0.00". Returns 0 for a format that shows
 * more than digits. */
static uint8_t decimals_of(const char *code)
{
    code += strspn(code, "#,0");
    const size_t zeros = *code == '.' ? strspn(code + 1, "0") : 0;
    return zeros > 0 && zeros < PADDING_DIGITS && !code[1 + zeros] ? (uint8_t)zeros : 0;
}

struct fc_number_format fc_number_format_parse(const char *code)
{
    struct fc_number_format format = {.kind = kind_of(code), .decimals = decimals_of(code)};
    /* Leading zeros count as padding only if the code is nothing but a number, such as "000" or
     * "00.00". */
    const size_t zeros = strspn(code, "0");
    if (zeros < PADDING_DIGITS && (!code[zeros] || format.decimals > 0))
        format.digits = (uint8_t)zeros;
    return format;
}

struct fc_number_format fc_number_format_built_in(unsigned id)
{
    if ((id >= 14 && id <= 17) || id == 22)
        return (struct fc_number_format){.kind = FC_NUMBER_DATE};
    if ((id >= 18 && id <= 21) || id == 45 || id == 46)
        return (struct fc_number_format){.kind = FC_NUMBER_TIME};
    /* Format 2 is "0.00", and format 4 is "#,##0.00". */
    return (struct fc_number_format){.decimals = id == 2 || id == 4 ? 2 : 0};
}

/* A unit, such as "€/month", while it is being assembled. */
struct unit_text {
    char bytes[FC_UNIT_BYTES];
    size_t len; /* FC_UNIT_BYTES if the text overflowed */
};

/* The length of the sign, bracket or kind of space with which `text` starts. */
static size_t filler_length(struct fc_span text)
{
    static const char *const fillers[] = {" ", ",", "-", "(", ")", "\u00a0", "\u202f", "\u2212"};
    for (size_t i = 0; i < sizeof fillers / sizeof fillers[0]; i++)
        if (fc_span_begins(text, fc_span_str(fillers[i])))
            return strlen(fillers[i]);
    return 0;
}

/* Appends text, with one space for each run of fillers. */
static void append_words(struct unit_text *unit, struct fc_span text)
{
    while (text.len > 0 && unit->len < FC_UNIT_BYTES) {
        const size_t filler = filler_length(text);
        if (filler == 0)
            unit->bytes[unit->len++] = (char)text.data[0];
        else if (unit->len > 0 && unit->bytes[unit->len - 1] != ' ')
            unit->bytes[unit->len++] = ' ';
        text = fc_span_from(text, filler > 0 ? filler : 1);
    }
}

/* Copies the trimmed unit to `out`. A unit that overflowed is written as "". */
static void write_unit(const struct unit_text *unit, char out[FC_UNIT_BYTES])
{
    const struct fc_span text =
        fc_ascii_trim(fc_span(unit->bytes, unit->len < FC_UNIT_BYTES ? unit->len : 0));
    memcpy(out, text.data, text.len);
    out[text.len] = '\0';
}

/* Returns the currency code for a symbol with a locale, such as "$-1009" or "kr-sv-SE", or just the
 * symbol if the pair is unknown. */
static struct fc_span currency_of(struct fc_span symbol_and_locale)
{
    struct fc_span locale = symbol_and_locale;
    const struct fc_span symbol = fc_span_take(&locale, '-');
    char delimited_symbol[FC_UNIT_BYTES], id[8];
    (void)snprintf(delimited_symbol, sizeof delimited_symbol, "|%.*s|", (int)symbol.len,
                   (const char *)symbol.data);

    /* The locale identifier is the last four digits, padded with zeros. Any digits before them
     * select a calendar. */
    const struct fc_span digits = fc_span_from(locale, locale.len > 4 ? locale.len - 4 : 0);
    memset(id, '0', 4);
    if (digits.len > 0)
        memcpy(id + 4 - digits.len, digits.data, digits.len);

    for (size_t i = 0; i < sizeof locales / sizeof locales[0]; i++) {
        const bool is_locale =
            fc_ascii_eq(fc_span(id, 4), locales[i].id) || fc_ascii_eq(locale, locales[i].tag);
        if (is_locale && strstr(locales[i].symbols, delimited_symbol))
            return fc_span_str(locales[i].currency);
    }
    return symbol;
}

/* Returns the literal text that one item of a format code displays. The result is empty for an item
 * that has none, such as a digit placeholder or a colour. */
static struct fc_span literal_of(struct fc_span item)
{
    const uint8_t first = item.data[0];
    if (first == '"' && item.len >= 2)
        return fc_span(item.data + 1, item.len - 2);
    if (first == '[' && item.len >= 3 && item.data[1] == '$')
        return currency_of(fc_span(item.data + 2, item.len - 3));
    if (first == '\\')
        return fc_span_from(item, 1);
    /* Of the unquoted characters, only "$", spaces and non-ASCII ones such as "€" count as text. */
    return fc_span_head(item, first == '$' || first == ' ' || first >= 0x80 ? item.len : 0);
}

void fc_number_format_unit(const char *code, char out[FC_UNIT_BYTES])
{
    struct unit_text unit = {.len = 0};
    while (*code && *code != ';')
        append_words(&unit, literal_of(take_item(&code)));
    write_unit(&unit, out);
}

void fc_number_format_displayed_unit(struct fc_span displayed, const char *currency,
                                     char out[FC_UNIT_BYTES])
{
    struct unit_text unit = {.len = 0};
    size_t start = 0, end = displayed.len;
    while (start < displayed.len && !fc_ascii_digit(displayed.data[start]))
        start++;
    while (end > start && !fc_ascii_digit(displayed.data[end - 1]))
        end--;
    append_words(&unit, fc_span_head(displayed, start));
    append_words(&unit, fc_span_from(displayed, end));
    write_unit(&unit, out);
    /* The symbol is taken to be the unit's first word: "$/month" becomes "CAD/month". */
    if (currency[0]) {
        unit.len = 0;
        append_words(&unit, fc_span_str(currency));
        append_words(&unit, fc_span_str(out + strcspn(out, " /")));
        write_unit(&unit, out);
    }
}
