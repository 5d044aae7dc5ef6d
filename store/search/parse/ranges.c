#include "store/search/parse/ranges.h"

#include <math.h>
#include <string.h>

#include "store/index/analyser/price_values.h"
#include "store/model/price/currency.h"
#include "store/search/parse/dates.h"
#include "store/util/ascii.h"
#include "store/util/decimal.h"

static struct fc_span trim_spaces(struct fc_span text)
{
    while (text.len > 0 && text.data[0] == ' ')
        text = fc_span(text.data + 1, text.len - 1);
    while (text.len > 0 && text.data[text.len - 1] == ' ')
        text.len--;
    return text;
}

/* Splits a range into its ends: ">5" has only a low end, and a plain "5" is both ends. A doubled
 * operator such as ">>" is read as a single one. */
bool fc_range_split(struct fc_span text, struct fc_range_ends *out)
{
    size_t operator_len = 0;
    if (text.len == 0)
        return false;
    const uint8_t *dots = memmem(text.data, text.len, "..", 2);
    while (operator_len < text.len && operator_len < 2 && memchr("<>=", text.data[operator_len], 3))
        operator_len++;
    const struct fc_span value =
        trim_spaces(fc_span(text.data + operator_len, text.len - operator_len));
    const bool or_equal = operator_len == 2 && text.data[1] == '=';
    if (operator_len == 2 && !or_equal && text.data[0] != text.data[1])
        return false; /* such as "=>" or "<>" */

    *out = (struct fc_range_ends){.low = value, .high = value};
    if (text.data[0] == '>') {
        *out = (struct fc_range_ends){.low = value, .exclusive = !or_equal};
    } else if (text.data[0] == '<') {
        *out = (struct fc_range_ends){.high = value, .exclusive = !or_equal};
    } else if (dots && operator_len == 0) {
        size_t at = (size_t)(dots - text.data);
        out->low = trim_spaces(fc_span(text.data, at));
        out->high = trim_spaces(fc_span(dots + 2, text.len - at - 2));
    }
    return out->low.len + out->high.len > 0;
}

static constexpr double rounding_error = 1e-6;

double fc_range_lowest_whole(double low, bool is_excluded)
{
    if (is_excluded)
        return floor(low + rounding_error) + 1;
    return ceil(low - rounding_error);
}

double fc_range_highest_whole(double high, bool is_excluded)
{
    if (is_excluded)
        return ceil(high - rounding_error) - 1;
    return floor(high + rounding_error);
}

bool fc_range_days(struct fc_span text, int32_t *low, int32_t *high)
{
    struct fc_range_ends ends;
    int32_t first, last;
    *low = FC_DAYS_BEFORE_ALL;
    *high = FC_DAYS_AFTER_ALL;
    if (!fc_range_split(text, &ends))
        return false;
    if (ends.low.len > 0) {
        /* A date may cover many days: ">=2026" starts on that year's first day, and ">2026" after
         * its last. */
        if (!fc_days_read(ends.low, &first, &last))
            return false;
        *low = ends.exclusive ? last + 1 : first;
    }
    if (ends.high.len > 0) {
        if (!fc_days_read(ends.high, &first, &last))
            return false;
        *high = ends.exclusive ? first - 1 : last;
    }
    return true;
}

/* Sets `currency` from a code or a symbol, unless the text is empty. Returns false if it is
 * neither, or differs from the currency that is already set. */
static bool read_currency(struct fc_span text, char currency[4])
{
    static const char *const signs[][2] = {{"€", "EUR"}, {"£", "GBP"}, {"$", "USD"}};
    char code[4] = "";
    if (text.len == 0)
        return true;
    /* Any three letters are accepted as an ISO 4217 code. */
    for (size_t i = 0; text.len == 3 && i < 3 && fc_ascii_letter((char)text.data[i]); i++)
        code[i] = (char)(text.data[i] & ~0x20); /* to upper case */
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        if (fc_span_eq(text, fc_span_str(signs[i][0])))
            memcpy(code, signs[i][1], sizeof code);
    if (strlen(code) != 3 || (currency[0] && strcmp(currency, code) != 0))
        return false;
    memcpy(currency, code, sizeof code);
    return true;
}

static bool is_digit_or_point(uint8_t c)
{
    return (c >= '0' && c <= '9') || c == '.';
}

/* Reads a number with an optional currency before or after it. */
static bool read_amount(struct fc_span text, char currency[4], double *amount)
{
    size_t start = 0;
    while (start < text.len && !is_digit_or_point(text.data[start]))
        start++;
    size_t end = start;
    while (end < text.len && is_digit_or_point(text.data[end]))
        end++;
    return fc_decimal_read(fc_span(text.data + start, end - start), amount) &&
           read_currency(trim_spaces(fc_span(text.data, start)), currency) &&
           read_currency(trim_spaces(fc_span(text.data + end, text.len - end)), currency);
}

struct amounts {
    double low, high; /* 0 and INFINITY if open */
    bool excludes_low, excludes_high;
    char currency[4];
    enum fc_price_unit unit;
};

static bool read_amounts(struct fc_span text, struct amounts *out)
{
    struct fc_range_ends ends;
    *out = (struct amounts){.high = INFINITY, .unit = FC_PER_NOTHING};
    const uint8_t *slash = text.len > 0 ? memchr(text.data, '/', text.len) : nullptr;
    double scale = 1;
    if (slash) {
        const size_t len = (size_t)(slash - text.data);
        const struct fc_price_unit_parts parts = fc_price_unit_read(fc_span_from(text, len + 1));
        out->unit = fc_price_unit_comparable(&parts);
        scale = fc_price_unit_scale(&parts);
        text.len = len;
        if ((unsigned)out->unit >= FC_PRICE_UNITS)
            return false;
    }
    if (!fc_range_split(text, &ends))
        return false;
    out->excludes_low = ends.exclusive && ends.low.len > 0;
    out->excludes_high = ends.exclusive && ends.high.len > 0;
    const bool is_valid = (ends.low.len == 0 || read_amount(ends.low, out->currency, &out->low)) &&
                          (ends.high.len == 0 || read_amount(ends.high, out->currency, &out->high));
    out->low *= scale;
    out->high *= scale;
    return is_valid;
}

bool fc_range_price_read(struct fc_span text, struct fc_price_range *out)
{
    struct amounts amounts;
    const bool is_valid = read_amounts(text, &amounts);
    /* Prices are encoded as integers in the same order, so the adjacent integer excludes the bound
     * itself. */
    *out = (struct fc_price_range){.low = fc_column_of_price(amounts.low) + amounts.excludes_low,
                                   .high = fc_column_of_price(amounts.high) - amounts.excludes_high,
                                   .unit = amounts.unit};
    memcpy(out->currency, amounts.currency, sizeof out->currency);
    return is_valid && out->low <= out->high;
}

struct whole_range {
    int64_t low,
        high; /* inclusive; `low` is above `high` if there is no whole number between them */
};

/* Multiplies the amounts by `scale`, and gives the whole numbers in that range. `largest` replaces
 * an open or a higher end, so that it fits in an integer. Returns false if the range is reversed or
 * lies below zero, as "<0" does. */
static bool to_whole_numbers(const struct amounts *amounts, double scale, double largest,
                             struct whole_range *out)
{
    const double low = fmin(amounts->low * scale, largest);
    const double high = fmin(amounts->high * scale, largest);
    out->low = (int64_t)fc_range_lowest_whole(low, amounts->excludes_low);
    out->high = (int64_t)fc_range_highest_whole(high, amounts->excludes_high);
    return low <= high && out->high >= 0;
}

bool fc_range_monthly_read(struct fc_span text, unsigned default_rank, struct fc_monthly_range *out)
{
    const double cents_per_unit = 100, most_cents = 1e15;
    struct amounts amounts;
    struct whole_range cents;
    if (!read_amounts(text, &amounts) ||
        !to_whole_numbers(&amounts, cents_per_unit, most_cents, &cents) ||
        (amounts.unit != FC_PER_NOTHING && amounts.unit != FC_PER_MONTH))
        return false;
    unsigned rank = FC_EURO_RANK;
    if (amounts.currency[0])
        rank = fc_currency_rank(amounts.currency);
    else if (default_rank > 0)
        rank = default_rank;
    *out = (struct fc_monthly_range){.currency_rank = rank,
                                     .low = fc_column_of_monthly(rank, (uint64_t)cents.low),
                                     .high = fc_column_of_monthly(rank, (uint64_t)cents.high),
                                     .has_zero = cents.low == 0};
    return rank != 0;
}

bool fc_range_months_read(struct fc_span text, uint32_t *low, uint32_t *high)
{
    const double most_months = 1e9;
    struct amounts amounts;
    struct whole_range months;
    if (!read_amounts(text, &amounts) || amounts.currency[0] || amounts.unit != FC_PER_NOTHING ||
        !to_whole_numbers(&amounts, 1, most_months, &months))
        return false;
    *low = fc_column_of_months((uint32_t)months.low);
    *high = fc_column_of_months((uint32_t)months.high);
    return true;
}

bool fc_range_bbox(struct fc_span text, struct fc_bbox *out)
{
    enum { WEST, SOUTH, EAST, NORTH, SIDES };
    static const double limits[SIDES] = {[WEST] = 180, [SOUTH] = 90, [EAST] = 180, [NORTH] = 90};
    double degrees[SIDES];
    for (size_t side = 0; side < SIDES; side++) {
        struct fc_span number = text;
        if (side != NORTH) {
            const uint8_t *comma = text.len > 0 ? memchr(text.data, ',', text.len) : nullptr;
            if (!comma)
                return false;
            number.len = (size_t)(comma - text.data);
            text = fc_span(comma + 1, text.len - number.len - 1);
        }
        if (!fc_decimal_read(trim_spaces(number), &degrees[side]) ||
            fabs(degrees[side]) > limits[side])
            return false;
    }
    *out = (struct fc_bbox){degrees[WEST], degrees[SOUTH], degrees[EAST], degrees[NORTH]};
    return out->south <= out->north;
}
