#include "store/util/json/numbers.h"

#include <errno.h>
#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/scan.h"

static bool is_number_char(uint8_t c)
{
    return (c >= '0' && c <= '9') || c == '-' || c == '+' || c == '.' || c == 'e' || c == 'E';
}

bool fc_numbers_is_oversized(struct fc_span number)
{
    const char *text = (const char *)number.data;
    for (size_t i = 0; i < number.len; i++)
        if (number.data[i] == '.' || number.data[i] == 'e' || number.data[i] == 'E')
            return isinf(strtod(text, nullptr));
    if (number.len < sizeof "9223372036854775807" - 1)
        return false;
    errno = 0;
    (void)strtoll(text, nullptr, 10);
    return errno == ERANGE;
}

/* Finds the next oversized number from `*at` on, skipping strings, and advances `*at` past it. */
static bool find_oversized(struct fc_span text, size_t *at, struct fc_span *number)
{
    for (size_t i = *at; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == '"') {
            i = (size_t)(fc_json_closing_quote(text.data + i, text.data + text.len) - text.data);
        } else if (c == '-' || (c >= '0' && c <= '9')) {
            size_t from = i;
            while (i < text.len && is_number_char(text.data[i]))
                i++;
            *number = fc_span(text.data + from, i - from);
            /* A number at the very end is skipped, because no byte follows that would stop strtod
             * or strtoll. */
            if (i < text.len && fc_numbers_is_oversized(*number)) {
                *at = i;
                return true;
            }
            i--; /* the byte after the number is examined next */
        }
    }
    return false;
}

/* Copies the text, and replaces each oversized number with the nearest finite double. */
enum fc_err fc_numbers_bring_in(struct fc_span text, struct fc_buf *out)
{
    size_t at = 0, copied = 0;
    struct fc_span number;
    while (find_oversized(text, &at, &number)) {
        char nearest[40];
        double value = strtod((const char *)number.data, nullptr);
        snprintf(nearest, sizeof nearest, "%.17e", isinf(value) ? copysign(DBL_MAX, value) : value);
        fc_buf_append(out, text.data + copied, at - number.len - copied);
        fc_buf_append(out, nearest, strlen(nearest));
        copied = at;
    }
    fc_buf_append(out, text.data + copied, text.len - copied);
    enum fc_err err = fc_buf_check(out);
    return err == FC_OK && copied == 0 ? FC_E_MISSING : err;
}
