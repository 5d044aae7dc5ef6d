#include "store/model/price/unit.h"

#include <math.h>

#include "store/util/ascii.h"
#include "store/util/decimal.h"

enum { PERIODS_MAX = 9999 };

static const struct fc_code *find_term(struct fc_span text)
{
    return fc_code_find(FC_CODES_PRICE_TERM, text);
}

bool fc_price_term_is(const struct fc_code *term, const char *code)
{
    return term && strcmp(term->code, code) == 0;
}

bool fc_price_term_is_in(const struct fc_code *term, const char *family)
{
    return term && term->family && strcmp(term->family, family) == 0;
}

struct factor {
    const char *code;
    double value;
};

/* Returns 0 for an unlisted code, because a list ends with {0}. */
static double factor_of(const struct factor *factors, const char *code)
{
    while (factors->code && strcmp(factors->code, code) != 0)
        factors++;
    return factors->value;
}

double fc_price_term_gigabytes(const struct fc_code *term)
{
    static const struct factor sizes[] = {
        {"MB", 0.001}, {"GB", 1}, {"GiB", 1.073741824}, {"TB", 1000}, {"TiB", 1099.511627776}, {0}};
    return term ? factor_of(sizes, term->code) : 0;
}

/* -- reading ----------------------------------------------------------------------------------- */

static bool is_separator(uint8_t c)
{
    return c == ' ' || c == '/' || c == '-' || c == '_' || c == '*';
}

/* Removes the last word from `*text`, and returns it. */
static struct fc_span take_last_word(struct fc_span *text)
{
    while (text->len > 0 && is_separator(text->data[text->len - 1]))
        text->len--;
    const size_t end = text->len;
    while (text->len > 0 && !is_separator(text->data[text->len - 1]))
        text->len--;
    if (end == 0)
        return *text; /* it is empty, and may have no data to point into */
    return fc_span(text->data + text->len, end - text->len);
}

/* Returns 0 if the text is not a number above 0 and up to PERIODS_MAX. */
static double read_period_count(struct fc_span text)
{
    double number;
    if (fc_decimal_read(text, &number) && number > 0 && number <= PERIODS_MAX)
        return number;
    return 0;
}

struct period {
    const char *name; /* NULL if there is none */
    double count;
};

/* Reads an ISO 8601 duration of one part, such as "P3M" or "PT1H", in either case. */
static struct period read_duration(struct fc_span text)
{
    /* Each letter stands for the name at its position. "M" is a minute only after "PT". */
    static const struct duration_form {
        const char *prefix, *letters, *names[4];
    } dates = {"P", "ymwd", {"year", "month", "week", "day"}},
      times = {"PT", "hms", {"hour", "minute", "second"}};
    if (text.len < 3 || !fc_ascii_begins(text, dates.prefix))
        return (struct period){};
    const struct duration_form *form = fc_ascii_begins(text, times.prefix) ? &times : &dates;
    const size_t prefix_len = strlen(form->prefix);
    const char *letter = strchr(form->letters, text.data[text.len - 1] | 0x20); /* in lower case */
    const double count =
        read_period_count(fc_span(text.data + prefix_len, text.len - prefix_len - 1));
    if (!letter || count == 0)
        return (struct period){};
    return (struct period){form->names[letter - form->letters], count};
}

/* Removes a final period from `*text`, with the number before it. */
static struct period take_period(struct fc_span *text)
{
    struct fc_span rest = *text;
    const struct fc_span word = take_last_word(&rest);
    const struct period duration = read_duration(word);
    if (duration.name) {
        *text = rest;
        return duration;
    }
    const struct fc_code *term = find_term(word);
    if (!fc_price_term_is_in(term, "period"))
        return (struct period){};
    *text = rest;
    const double count = read_period_count(take_last_word(&rest));
    if (count == 0)
        return (struct period){term->code, 1};
    *text = rest;
    return (struct period){term->code, count};
}

static bool is_preposition(struct fc_span word)
{
    static const char *const words[] = {"per", "pro", "par", "por", "je",   "a",
                                        "al",  "and", "und", "et",  nullptr};
    return fc_ascii_is_one_of(word, words);
}

/* Trims separators and one preposition from each end: "per user per" becomes "user". */
static struct fc_span without_prepositions(struct fc_span text)
{
    struct fc_span rest = text;
    if (is_preposition(take_last_word(&rest)))
        text = rest;
    while (text.len > 0 && is_separator(text.data[text.len - 1]))
        text.len--;
    while (text.len > 0 && is_separator(text.data[0]))
        text = fc_span(text.data + 1, text.len - 1);
    rest = text;
    if (is_preposition(fc_span_take(&rest, ' ')))
        return rest;
    return text;
}

/* Sets the term and the quantity from a text such as "user" or "100 GB". */
static void read_counted(struct fc_price_unit_parts *parts)
{
    const struct fc_span text = parts->counted;
    size_t digits = 0;
    double number = 1;
    while (digits < text.len && (fc_ascii_digit(text.data[digits]) || text.data[digits] == '.'))
        digits++;
    parts->term = find_term(text);
    if (parts->term || text.len == 0)
        return;
    if (digits > 0 && fc_decimal_read(fc_span(text.data, digits), &number) && number > 0) {
        parts->term = find_term(fc_span_from(text, digits));
        if (parts->term)
            parts->quantity = number;
    }
}

struct fc_price_unit_parts fc_price_unit_read(struct fc_span text)
{
    struct fc_price_unit_parts parts = {.quantity = 1};
    const struct fc_code *whole_term = find_term(text);
    if (fc_price_term_is_in(whole_term, "period"))
        return (struct fc_price_unit_parts){
            .period_text = text, .quantity = 1, .period = whole_term->code, .periods = 1};
    if (fc_price_term_is_in(whole_term, "type"))
        return (struct fc_price_unit_parts){.counted = text, .term = whole_term, .quantity = 1};

    struct fc_span rest = text;
    const struct period period = take_period(&rest);
    parts.period = period.name;
    parts.is_fractional = period.count > floor(period.count);
    if (parts.is_fractional) {
        parts.counted = without_prepositions(text);
        return parts;
    }
    parts.counted = without_prepositions(rest);
    parts.periods = (uint32_t)period.count;
    parts.period_text = fc_span_from(text, rest.len);
    read_counted(&parts);
    return parts;
}

/* -- comparing --------------------------------------------------------------------------------- */

/* Returns 0 for a period that is longer than an hour. */
static double periods_per_hour(const char *period)
{
    if (strcmp(period, "second") == 0)
        return 60 * 60;
    if (strcmp(period, "minute") == 0)
        return 60;
    if (strcmp(period, "hour") == 0)
        return 1;
    return 0;
}

double fc_price_unit_scale(const struct fc_price_unit_parts *parts)
{
    if (fc_price_unit_comparable(parts) == FC_PER_HOUR)
        return periods_per_hour(parts->period);
    return 1;
}

enum fc_price_unit fc_price_unit_comparable(const struct fc_price_unit_parts *parts)
{
    const bool is_plain = parts->counted.len == 0 || fc_price_term_is_in(parts->term, "item");
    if (parts->quantity != 1)
        return FC_PER_OTHER;
    if (!parts->period && (is_plain || fc_price_term_is_in(parts->term, "type")))
        return FC_PER_NOTHING;
    if (!parts->period || parts->periods != 1)
        return FC_PER_OTHER;
    const bool is_monthly = strcmp(parts->period, "month") == 0;
    if (is_monthly && fc_price_term_is(parts->term, "GB"))
        return FC_PER_GB_MONTH;
    if (!is_plain)
        return FC_PER_OTHER;
    if (is_monthly)
        return FC_PER_MONTH;
    if (periods_per_hour(parts->period) > 0)
        return FC_PER_HOUR;
    if (strcmp(parts->period, "year") == 0)
        return FC_PER_YEAR;
    return FC_PER_OTHER;
}

enum fc_price_unit fc_price_unit_find(struct fc_span text)
{
    const struct fc_price_unit_parts parts = fc_price_unit_read(text);
    return fc_price_unit_comparable(&parts);
}

double fc_price_unit_months(struct fc_span text)
{
    static const struct factor hours[] = {{"second", 1.0 / 3600},
                                          {"minute", 1.0 / 60},
                                          {"hour", 1},
                                          {"day", 24},
                                          {"week", 7 * 24},
                                          {"month", FC_HOURS_PER_MONTH},
                                          {"quarter", 3 * FC_HOURS_PER_MONTH},
                                          {"year", 12 * FC_HOURS_PER_MONTH},
                                          {0}};
    const struct period period = take_period(&text);
    if (!period.name || without_prepositions(text).len > 0)
        return 0;
    return period.count * factor_of(hours, period.name) / FC_HOURS_PER_MONTH;
}

uint32_t fc_price_whole_months(double months)
{
    /* Both 28 and 31 days are a month. */
    const double shortest = 0.9, tolerance = 0.05, longest = 1e6;
    if (months < shortest)
        return 0;
    return (uint32_t)ceil(fmin(months, longest) - tolerance);
}
