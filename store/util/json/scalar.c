/* JSON formatting of strings and numbers. */
#include <assert.h>
#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/jcs.h"
#include "store/util/json/quote.h"
#include "store/util/json/scan.h"

/* -- texts ------------------------------------------------------------------------------------- */

/* Writes the escape for a quote, a backslash or a control character (RFC 8259, section 7). */
static void put_escaped(struct fc_buf *out, uint8_t c)
{
    static const char digits[] = "0123456789abcdef";
    char text[6] = {'\\', 0};
    /* The string lists pairs: a character, and the letter of its short escape. strchr would also
     * find the terminator, hence the test of `c`. */
    const char *found = strchr("\"\"\\\\\bb\ff\nn\rr\tt", c);
    if (c && found) {
        text[1] = found[1];
        fc_buf_append(out, text, 2);
        return;
    }
    memcpy(text, "\\u00", 4);
    text[4] = digits[c >> 4];
    text[5] = digits[c & 15];
    fc_buf_append(out, text, 6);
}

void fc_json_quote(struct fc_span text, struct fc_buf *out)
{
    if (text.len == 0) {
        fc_buf_append(out, "\"\"", 2);
        return;
    }
    const uint8_t *at = text.data, *end = text.data + text.len;
    const uint8_t *special = fc_json_find_special(at, end);
    if (special == end) { /* nearly always, nothing needs escaping */
        uint8_t *quoted = fc_buf_extend(out, text.len + 2);
        if (quoted) {
            quoted[0] = quoted[text.len + 1] = '"';
            memcpy(quoted + 1, at, text.len);
        }
        return;
    }

    fc_buf_append(out, "\"", 1);
    while (special < end) {
        fc_buf_append(out, at, (size_t)(special - at));
        put_escaped(out, *special);
        at = special + 1;
        special = fc_json_find_special(at, end);
    }
    if (end > at)
        fc_buf_append(out, at, (size_t)(end - at));
    fc_buf_append(out, "\"", 1);
}

/* -- numbers ----------------------------------------------------------------------------------- */

enum { DIGITS_MAX = 17 }; /* enough to distinguish any two doubles */

/* A positive decimal number, whose value is 0.<text> * 10^point. */
struct digits {
    char text[DIGITS_MAX + 1]; /* without trailing zeros */
    int count, point;
};

/* Rounds `value` to `count` significant digits. The result does not depend on the locale's decimal
 * point. */
static void round_to_digits(double value, int count, struct digits *out)
{
    char text[64];
    out->count = 0;
    snprintf(text, sizeof text, "%.*e", count - 1, value);
    for (const char *c = text; *c != 'e'; c++)
        if (*c >= '0' && *c <= '9')
            out->text[out->count++] = *c;
    out->text[out->count] = 0;
    out->point = atoi(strchr(text, 'e') + 1) + 1;
}

static bool parses_to(const struct digits *digits, double value)
{
    char text[64];
    snprintf(text, sizeof text, "%se%d", digits->text, digits->point - digits->count);
    return strtod(text, nullptr) == value;
}

/* The next larger number with the same number of digits. */
static void increment_last_digit(struct digits *digits)
{
    int i = digits->count - 1;
    while (i >= 0 && digits->text[i] == '9')
        digits->text[i--] = '0';
    if (i >= 0) {
        digits->text[i]++;
    } else {
        digits->text[0] = '1';
        digits->point++;
    }
}

/* Whether some decimal number of `count` digits parses back to `value`; if so, `out` holds it.
 * Normally only the nearest one can. But just below a power of two, doubles are twice as dense as
 * above it. There the nearest may fail while the next larger one succeeds, so both are tried. */
static bool round_trips(double value, int count, struct digits *out)
{
    round_to_digits(value, count, out);
    if (parses_to(out, value))
        return true;
    increment_last_digit(out);
    return parses_to(out, value);
}

/* Finds the fewest digits that round-trip. A decimal number of up to 15 digits round-trips through
 * a double (C11, 5.2.4.2.2: DBL_DIG), so a shorter one printed with 15 digits just has trailing
 * zeros, and it is enough to try 15, 16 and 17 in turn. That does not hold below DBL_MIN, where a
 * binary search is used. */
static void find_shortest_digits(double value, struct digits *out)
{
    int low = value < DBL_MIN ? 1 : DBL_DIG, high = DIGITS_MAX;
    while (low < high) {
        int middle = value < DBL_MIN ? (low + high) / 2 : low;
        if (round_trips(value, middle, out))
            high = middle;
        else
            low = middle + 1;
    }
    bool found = round_trips(value, low, out);
    assert(found);
    while (out->count > 1 && out->text[out->count - 1] == '0')
        out->text[--out->count] = 0;
}

char *fc_jcs_number(double value, char out[FC_JCS_NUMBER_BYTES])
{
    static const char zeros[] = "00000000000000000000";
    struct digits digits;
    const char *sign = value < 0 ? "-" : "";
    assert(isfinite(value));
    if (value == 0) {
        memcpy(out, "0", 2); /* of either sign */
        return out;
    }

    find_shortest_digits(fabs(value), &digits);
    const char *text = digits.text;
    int count = digits.count, point = digits.point;
    /* The notation and its thresholds are those of ECMAScript (RFC 8785, 3.2.2.3). */
    if (point > 21 || point <= -6) {
        snprintf(out, FC_JCS_NUMBER_BYTES, "%s%c%s%se%+d", sign, text[0], count > 1 ? "." : "",
                 text + 1, point - 1);
    } else if (point <= 0) {
        snprintf(out, FC_JCS_NUMBER_BYTES, "%s0.%.*s%s", sign, -point, zeros, text);
    } else if (point < count) {
        snprintf(out, FC_JCS_NUMBER_BYTES, "%s%.*s.%s", sign, point, text, text + point);
    } else {
        snprintf(out, FC_JCS_NUMBER_BYTES, "%s%s%.*s", sign, text, point - count, zeros);
    }
    return out;
}
