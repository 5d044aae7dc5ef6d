/* Recognises text that a spreadsheet program has taken for a number or a date and reformatted, such
 * as the ID 007 or the version 1.10. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/formats/sheet/words/local.h"
#include "store/util/ascii.h"

static const char digits[] = "0123456789";

/* Counts the digits from the first to the last that is not zero. */
static size_t significant_digits(const char *text, size_t len)
{
    size_t count = 0, seen = 0;
    for (size_t i = strspn(text, "0.,"); i < len; i++) {
        if (fc_ascii_digit((uint8_t)text[i]))
            seen++;
        if (text[i] > '0')
            count = seen;
    }
    return count;
}

/* Parses DIGITS[.DIGITS][EXPONENT], with a point or a comma. `range` gets the lowest and the
 * highest number that a spreadsheet program could have written as this text. */
bool fc_local_parse_number(const char *text, double *value, double range[2])
{
    char copy[FC_LOCAL_BYTES];
    const size_t integer_len = strspn(text, digits);
    const bool has_separator = text[integer_len] == '.' || text[integer_len] == ',';
    const size_t decimals = has_separator ? strspn(text + integer_len + 1, digits) : 0;
    /* `exponent` points to the "E", or to the end of the text if there is none. */
    const char *exponent = decimals > 0 ? text + integer_len + 1 + decimals : text + integer_len;
    char *end;
    if (integer_len == 0 || (*exponent && *exponent != 'e' && *exponent != 'E') ||
        strlen(text) >= sizeof copy)
        return false;

    memcpy(copy, text, strlen(text) + 1);
    if (has_separator)
        copy[integer_len] = '.';
    *value = strtod(copy, &end);
    if (*end || !isfinite(*value))
        return false;

    /* Work out how far the original number may be from this text. Spreadsheet programs round
     * numbers of more than 15 digits. */
    double tolerance = *value < 1e15 ? 0 : *value * 1e-14;

    /* A program's scientific notation has a sign after the E, and is off by up to half of its last
     * digit: 1.23E+15 stands for anything from 1.225E+15 to 1.235E+15. The factor is slightly above
     * 0.5 to allow for floating-point error. */
    if (*exponent && !fc_ascii_digit((uint8_t)exponent[1]))
        tolerance =
            fmax(tolerance, 0.5000001 * pow(10, strtod(exponent + 1, nullptr) - (double)decimals));

    /* Text with more than 15 significant digits cannot have come from such a program. */
    if (significant_digits(text, (size_t)(exponent - text)) > FC_LOCAL_PRECISION)
        tolerance = -INFINITY; /* makes the range empty */
    if (range) {
        range[0] = *value - tolerance;
        range[1] = *value + tolerance;
    }
    return true;
}

const char *fc_local_canonical(const char *text, char out[FC_LOCAL_BYTES])
{
    double value, range[2];
    unsigned long parts[3];
    if (fc_local_parse_number(text, &value, range) && range[0] <= range[1]) {
        (void)snprintf(out, FC_LOCAL_BYTES, "%.*g", FC_LOCAL_PRECISION, value);
        return out;
    }

    /* A German locale reads the version 1.2.3 as a date, and writes 01.02.03 or 2003-02-01. Reduce
     * all three to "1.2.3". `parts` is day, month and year, so an ISO date fills it backwards. */
    const bool iso = strspn(text, digits) == 4;
    const char separator = iso ? '-' : '.';
    const char *at = text;
    for (size_t i = 0; i < 3; i++) {
        const size_t len = strspn(at, digits);
        if (len == 0 || len > 4 || at[len] != (i == 2 ? '\0' : separator))
            return text;
        parts[iso ? 2 - i : i] = strtoul(at, nullptr, 10);
        at += len + 1;
    }
    const unsigned long day = parts[0], month = parts[1], year = parts[2];
    const bool is_likely_year = year < 100 || (year >= 1930 && year <= 2099);
    if (day < 1 || day > 31 || month < 1 || month > 12 || !is_likely_year)
        return text;
    (void)snprintf(out, FC_LOCAL_BYTES, "%lu.%lu.%lu", day, month, year % 100);
    return out;
}

/* Whether `text` may be what a spreadsheet program made of `original`. There are three cases:
 * - a version became a date, as 1.2.3 becomes 01.02.03;
 * - a separator was dropped, as 1.125 becomes 1125;
 * - a number was shortened or rounded, as 1.10 becomes 1.1 and 007 becomes 7. */
bool fc_local_is_reformatted(const char *original, const char *text)
{
    char plain[2][FC_LOCAL_BYTES];
    double value, range[2];
    const size_t len = strlen(text), integer_len = strspn(original, digits);
    /* Text that is not a number may be a date that was made from a version such as 1.2.3. Programs
     * pad dates, so shorter text does not count. */
    if (!fc_local_parse_number(text, &value, range))
        return len >= strlen("01.02.03") && strcmp(fc_local_canonical(original, plain[0]),
                                                   fc_local_canonical(text, plain[1])) == 0;

    /* `range` now has the numbers that could have been rounded to `text`, and `value` is reused for
     * the original. A spreadsheet program would have dropped leading and trailing zeros, so text
     * that has them is a deliberate edit. */
    const bool has_leading_zero = text[0] == '0' && fc_ascii_digit((uint8_t)text[1]);
    const bool has_trailing_zero =
        strpbrk(text, ".,") && !strpbrk(text, "eE") && text[len - 1] == '0';
    if (has_leading_zero || has_trailing_zero || !fc_local_parse_number(original, &value, nullptr))
        return false;

    /* Another locale takes the point of 1.125 for a thousands separator, and writes 1125: the same
     * digits without the separator. */
    const bool regrouped = len == integer_len + 3 && strncmp(original, text, integer_len) == 0 &&
                           original[integer_len] &&
                           strcmp(original + integer_len + 1, text + integer_len) == 0;
    return regrouped || (value >= range[0] && value <= range[1]);
}
