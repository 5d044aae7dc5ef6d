#include "store/util/decimal.h"

#include <stdlib.h>

#include "store/util/ascii.h"

/* Appends the digits at `*at` to `*value`; returns how many there were. */
static int read_digits(struct fc_span text, size_t *at, double *value)
{
    enum { MOST_DIGITS = 40 };
    int count = 0;
    while (*at < text.len && count < MOST_DIGITS && fc_ascii_digit(text.data[*at])) {
        *value = 10 * *value + (text.data[*at] - '0');
        (*at)++;
        count++;
    }
    return count;
}

/* Consumes `c` if it is the next character, and returns whether it was. */
static bool accept_char(struct fc_span text, size_t *at, char c)
{
    if (*at >= text.len || text.data[*at] != (uint8_t)c)
        return false;
    (*at)++;
    return true;
}

bool fc_decimal_read(struct fc_span text, double *out)
{
    enum { LARGEST_EXPONENT = 40 };
    size_t at = 0;
    double value = 0, exponent = 0, scale = 1;
    bool negative = accept_char(text, &at, '-');
    int digits = read_digits(text, &at, &value);
    int decimals = 0;
    if (accept_char(text, &at, '.'))
        decimals = read_digits(text, &at, &value);

    if (accept_char(text, &at, 'e') || accept_char(text, &at, 'E')) {
        bool negative_exponent = !accept_char(text, &at, '+') && accept_char(text, &at, '-');
        if (read_digits(text, &at, &exponent) == 0 || exponent > LARGEST_EXPONENT)
            return false;
        if (negative_exponent)
            exponent = -exponent;
    }

    /* `value` holds all digits as an integer. For "1.25E1" it is 125, and the shift is -1. */
    int shift = (int)exponent - decimals;
    for (int i = 0; i < abs(shift); i++)
        scale *= 10;
    value = shift < 0 ? value / scale : value * scale;
    *out = negative ? -value : value;
    return digits + decimals > 0 && at == text.len;
}
