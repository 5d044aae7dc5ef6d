/* JSON formatting of strings and numbers. */
#include <assert.h>
#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/jcs.h"
#include "store/util/json/scan.h"

/* -- texts ------------------------------------------------------------------------------------- */

/* The characters that a string must escape: RFC 8259, 7. */
static void put_escaped(struct fc_buf *out, uint8_t c)
{
    static const char digits[] = "0123456789abcdef";
    char text[6] = {'\\', 0};
    const char *found = strchr("\"\"\\\\\bb\ff\nn\rr\tt", c); /* character, letter; a NUL ends it */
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
    const uint8_t *at = text.data, *end = text.data + text.len, *mark = fc_json_mark(at, end);
    uint8_t *room = mark == end ? fc_buf_extend(out, text.len + 2) : NULL;
    if (room) { /* nearly always */
        room[0] = room[text.len + 1] = '"';
        memcpy(room + 1, at, text.len);
        return;
    }
    fc_buf_append(out, "\"", 1);
    for (; mark < end; at = mark + 1, mark = fc_json_mark(at, end)) {
        fc_buf_append(out, at, (size_t)(mark - at));
        put_escaped(out, *mark);
    }
    if (end > at)
        fc_buf_append(out, at, (size_t)(end - at));
    fc_buf_append(out, "\"", 1);
}

/* -- numbers ----------------------------------------------------------------------------------- */

enum { DIGITS_MAX = 17 }; /* enough to distinguish any two doubles */

/* value = 0.d1d2d3... * 10^point */
struct digits {
    char text[DIGITS_MAX + 1]; /* without trailing zeros */
    int count, point;
};

/* Ignores the locale-dependent decimal point of printf and strtod. */
static void round_to(double value, int count, struct digits *out)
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

static bool reads_as(const struct digits *digits, double value)
{
    char text[64];
    snprintf(text, sizeof text, "%se%d", digits->text, digits->point - digits->count);
    return strtod(text, NULL) == value;
}

/* The next larger number with the same number of digits. */
static void step_up(struct digits *digits)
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

/* Whether a number with this many digits round-trips. If any does, the nearest does, except at a
 * power of two: doubles below it are twice as dense, so the nearest may fail where the next larger
 * succeeds. */
static bool fits(double value, int count, struct digits *out)
{
    round_to(value, count, out);
    if (reads_as(out, value))
        return true;
    step_up(out);
    return reads_as(out, value);
}

/* A decimal number of up to 15 digits round-trips through a double (C11, 5.2.4.2.2: DBL_DIG), so a
 * shorter one printed with 15 digits has trailing zeros. That does not hold below DBL_MIN. */
static void shortest(double value, struct digits *out)
{
    int low = value < DBL_MIN ? 1 : DBL_DIG, high = DIGITS_MAX;
    while (low < high) {
        int middle = value < DBL_MIN ? (low + high) / 2 : low;
        if (fits(value, middle, out))
            high = middle;
        else
            low = middle + 1;
    }
    bool found = fits(value, low, out);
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
    shortest(fabs(value), &digits);
    const char *text = digits.text;
    int count = digits.count, point = digits.point;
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
