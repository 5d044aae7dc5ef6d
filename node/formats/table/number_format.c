#include "node/formats/table/number_format.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/util/ascii.h"

enum { PADDING_DIGITS = 20 }; /* a format with more zeros is not taken for padding */

/* The currency of each locale. `id` is the Windows locale identifier in four hexadecimal digits,
 * `tag` is the language tag, and each of the `symbols` stands between bars. */
static const struct {
    const char *id, *tag, *currency, *symbols;
} locales[] = {
#include "locale_currencies.inc"
};

/* A string that is being written to an array of FC_SHOWN_BYTES. */
struct text {
    char *bytes;
    size_t len;
};

static void append(struct text *text, struct fc_span piece)
{
    if (piece.len > 0 && text->len + piece.len < FC_SHOWN_BYTES) {
        memcpy(text->bytes + text->len, piece.data, piece.len);
        text->len += piece.len;
    }
    text->bytes[text->len] = '\0';
}

static void append_literals(struct text *text, struct fc_span code)
{
    while (code.len > 0)
        append(text, fc_format_code_literal(fc_format_code_take(&code)));
}

/* -- the unit ---------------------------------------------------------------------------------- */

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
static void append_words(struct text *unit, struct fc_span words)
{
    while (words.len > 0) {
        const size_t filler = filler_length(words);
        if (filler == 0)
            append(unit, fc_span_head(words, 1));
        else if (unit->len > 0 && unit->bytes[unit->len - 1] != ' ')
            append(unit, fc_span_str(" "));
        words = fc_span_from(words, filler > 0 ? filler : 1);
    }
}

/* Returns the currency code for a symbol with a locale, such as "$-1009" or "kr-sv-SE", or just the
 * symbol if the pair is unknown. */
static struct fc_span currency_of(struct fc_span symbol_and_locale)
{
    struct fc_span locale = symbol_and_locale;
    const struct fc_span symbol = fc_span_take(&locale, '-');
    char delimited_symbol[16], id[8];
    if (symbol.len == 0 || symbol.len + sizeof "||" > sizeof delimited_symbol)
        return symbol;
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

static void append_unit(struct text *unit, struct fc_span code, const char *currency)
{
    while (code.len > 0) {
        const struct fc_span item = fc_format_code_take(&code);
        struct fc_span words = fc_format_code_literal(item);
        if (item.data[0] == '[' && words.len > 0)
            words = currency[0] ? fc_span_str(currency)
                                : currency_of(fc_span(item.data + 2, item.len - 3));
        append_words(unit, words);
    }
}

static void write_unit(const struct fc_format_section *section, const char *currency,
                       struct fc_shown *out)
{
    struct text unit = {out->unit, 0};
    append_unit(&unit, section->before, currency);
    append_unit(&unit, section->after, currency);
    if (unit.len > 0 && out->unit[unit.len - 1] == ' ')
        out->unit[unit.len - 1] = '\0';
}

/* -- the number -------------------------------------------------------------------------------- */

/* Moves the decimal point in the number's text. Multiplying would add binary noise. */
static double scale(double value, int exponent)
{
    char text[FC_NUMBER_BYTES];
    if (exponent == 0 || !isfinite(value))
        return value;
    (void)snprintf(text, sizeof text, "%.14e", value);
    char *power = strchr(text, 'e') + 1;
    (void)snprintf(power, sizeof text - (size_t)(power - text), "%ld",
                   strtol(power, nullptr, 10) + exponent);
    return strtod(text, nullptr);
}

static void append_zeros(struct text *text, size_t present, size_t wanted)
{
    for (; present < wanted && wanted < PADDING_DIGITS; present++)
        append(text, fc_span_str("0"));
}

/* A number in exponent notation is never padded. */
static void append_padded(struct text *text, const char *number,
                          const struct fc_format_section *section)
{
    const bool is_padded = !strchr(number, 'e');
    const char *point = strchr(number, '.'), *digits = number + (number[0] == '-');
    append(text, fc_span(number, (size_t)(digits - number)));
    if (is_padded)
        append_zeros(text, strcspn(digits, "."), section->digits);
    append(text, fc_span_str(digits));
    if (!is_padded || section->decimals == 0 || section->decimals >= PADDING_DIGITS)
        return;
    append(text, fc_span_str(point ? "" : "."));
    append_zeros(text, point ? strlen(point + 1) : 0, section->decimals);
}

/* Whether the text before a number has a minus sign, and not the hyphen of "DS-". */
static bool has_minus(const char *text)
{
    for (const char *at = text; *at; at++)
        if ((*at == '-' || strncmp(at, "\u2212", strlen("\u2212")) == 0) &&
            (at == text || !fc_ascii_alnum((uint8_t)at[-1])))
            return true;
    return false;
}

/* A negative number keeps its sign even if the format has only brackets or a colour for it. The
 * dash that accounting formats show for zero is no sign. */
static void show_number(const struct fc_format_section *section, double value, const char *currency,
                        struct fc_shown *out)
{
    struct text text = {out->text, 0};
    append_literals(&text, section->before);
    const bool has_dash = has_minus(out->text);
    if (has_dash && value > 0)
        value = -value;
    (void)snprintf(out->number, sizeof out->number, "%.15g", value == 0 ? 0 : value);
    write_unit(section, currency, out);

    const bool is_rearranged = value < 0 || has_dash || !out->unit[0];
    if (is_rearranged)
        text.len = 0;
    append_padded(&text, out->number, section);
    if (!is_rearranged) {
        append_literals(&text, section->after);
    } else if (out->unit[0]) {
        append(&text, fc_span_str(" "));
        append(&text, fc_span_str(out->unit));
    }
}

/* Fills the placeholders from the right. The first one takes all the digits that are left over. */
static void show_pattern(const struct fc_format_section *section, double value,
                         struct fc_shown *out)
{
    struct text text = {out->text, 0};
    char number[FC_NUMBER_BYTES];
    size_t places = 0;
    (void)snprintf(number, sizeof number, "%.15g", value);
    struct fc_span digits = fc_span_str(number);
    for (struct fc_span rest = section->code; rest.len > 0;)
        places += fc_format_code_is_placeholder(fc_format_code_take(&rest));
    if (places == 0 || !fc_span_is_made_of(digits, "0123456789")) {
        out->kind = FC_SHOWN_UNCLEAR;
        return;
    }
    for (struct fc_span rest = section->code; rest.len > 0;) {
        const struct fc_span item = fc_format_code_take(&rest);
        if (!fc_format_code_is_placeholder(item)) {
            append(&text, fc_format_code_literal(item));
        } else if (digits.len > --places) {
            append(&text, fc_span_head(digits, digits.len - places));
            digits = fc_span_from(digits, digits.len - places);
        } else if (item.data[0] == '0') {
            append(&text, item);
        }
    }
}

/* Hiding zeros is the usual way to leave a formula's cell empty. */
static void show_literal(const struct fc_format_section *section, double value,
                         struct fc_shown *out)
{
    append_literals(&(struct text){out->text, 0}, section->code);
    if (value != 0 && fc_ascii_trim(fc_span_str(out->text)).len == 0)
        out->kind = FC_SHOWN_HIDDEN;
}

static bool has_literals(struct fc_span code)
{
    while (code.len > 0)
        if (fc_ascii_trim(fc_format_code_literal(fc_format_code_take(&code))).len > 0)
            return true;
    return false;
}

void fc_number_format_show(const char *code, double value, const char *currency,
                           struct fc_shown *out)
{
    const struct fc_format_section general = {.kind = FC_FORMAT_NUMBER};
    const struct fc_format_section section =
        code[0] ? fc_format_code_for_number(code, value) : general;
    out->text[0] = out->number[0] = out->unit[0] = '\0';
    out->kind = FC_SHOWN_UNCLEAR;
    value = scale(value, section.exponent);
    switch (isfinite(value) ? section.kind : FC_FORMAT_UNCLEAR) {
    case FC_FORMAT_UNCLEAR:
        break;
    case FC_FORMAT_LITERAL:
        out->kind = FC_SHOWN_AS_TEXT;
        show_literal(&section, value, out);
        break;
    case FC_FORMAT_NUMBER:
        out->kind = FC_SHOWN_AS_NUMBER;
        show_number(&section, value, currency, out);
        break;
    case FC_FORMAT_PATTERN:
        out->kind = FC_SHOWN_AS_TEXT;
        show_pattern(&section, value, out);
        break;
    case FC_FORMAT_DATE:
        out->kind = FC_SHOWN_AS_DATE;
        break;
    case FC_FORMAT_TIME:
        out->kind = FC_SHOWN_AS_TIME;
        break;
    case FC_FORMAT_TEXT:
        /* Programs disagree on whether a number gets the words of a format for text. */
        if (has_literals(section.code))
            break;
        out->kind = FC_SHOWN_AS_NUMBER;
        show_number(&general, value, "", out);
        break;
    }
}

bool fc_number_format_changes_text(const char *code, struct fc_format_section *section)
{
    if (!code[0] || !fc_format_code_for_text(code, section))
        return false;
    if (section->kind == FC_FORMAT_TEXT)
        return has_literals(section->code);
    return section->kind == FC_FORMAT_LITERAL || section->kind == FC_FORMAT_UNCLEAR;
}

/* The currency of the ids 5 to 8, 42 and 44, and the order in dates, depend on the reader's locale,
 * so the codes here are only equivalent. The ids from 27 to 36 and from 50 on are those of East
 * Asian and Thai locales. */
const char *fc_number_format_built_in(unsigned long id)
{
    static const struct {
        uint8_t first, last;
        const char *code;
    } formats[] = {
        {0, 1, ""},      {2, 2, "0.00"},    {3, 3, ""},      {4, 4, "0.00"},   {5, 8, ""},
        {9, 9, "0%"},    {10, 10, "0.00%"}, {11, 13, ""},    {14, 17, "ymd"},  {18, 21, "h:mm"},
        {22, 22, "ymd"}, {23, 26, ""},      {27, 31, "ymd"}, {32, 35, "h:mm"}, {36, 36, "ymd"},
        {37, 38, ""},    {39, 40, "0.00"},  {41, 42, ""},    {43, 44, "0.00"}, {45, 47, "h:mm"},
        {48, 49, ""},    {50, 58, "ymd"},   {59, 62, ""},    {67, 68, "0%"},   {69, 70, ""},
        {71, 74, "ymd"}, {75, 76, "h:mm"},  {77, 77, "ymd"}, {78, 80, "h:mm"}, {81, 81, "ymd"},
    };
    for (size_t i = 0; i < sizeof formats / sizeof formats[0]; i++)
        if (id >= formats[i].first && id <= formats[i].last)
            return formats[i].code;
    return FC_FORMAT_UNDEFINED;
}
