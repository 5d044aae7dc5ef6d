#include "store/base/date.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static char *put_digits(char *at, unsigned value, unsigned count)
{
    for (unsigned i = count; i > 0; i--, value /= 10) {
        at[i - 1] = (char)('0' + value % 10);
    }
    return at + count;
}

/* Years begin in March here, so that the odd day is their last. An era has 400 of them. */
static char *put_date(char *at, uint64_t days_since_1970)
{
    enum { ERA = 146097, FOUR_YEARS = 1461, CENTURY = 36524, BEFORE_1970 = 719468 };
    unsigned days = (unsigned)(days_since_1970 + BEFORE_1970), of_era = days % ERA;
    unsigned years =
        (of_era - of_era / (FOUR_YEARS - 1) + of_era / CENTURY - of_era / (ERA - 1)) / 365;
    unsigned of_year = of_era - (365 * years + years / 4 - years / 100);
    unsigned month = (5 * of_year + 2) / 153, day = of_year - (153 * month + 2) / 5 + 1;
    at = put_digits(at, days / ERA * 400 + years + (month >= 10), 4);
    *at++ = '-';
    at = put_digits(at, month < 10 ? month + 3 : month - 9, 2);
    *at++ = '-';
    return put_digits(at, day, 2);
}

/* The C library's way there takes a lock that all threads share, and each hit of a search has two
 * times. */
char *fc_date_text(uint64_t wall_ms, char out[FC_DATE_TEXT_BYTES])
{
    uint64_t seconds = wall_ms / 1000;
    unsigned of_day = (unsigned)(seconds % 86400);
    if (seconds > 253402300799u) {
        /* Years past 9999 come only from nonsense in a record; they are shown as such. */
        snprintf(out, FC_DATE_TEXT_BYTES, "@%" PRIu64, wall_ms);
        return out;
    }
    char *at = put_date(out, seconds / 86400);
    *at++ = 'T';
    at = put_digits(at, of_day / 3600, 2);
    *at++ = ':';
    at = put_digits(at, of_day / 60 % 60, 2);
    *at++ = ':';
    at = put_digits(at, of_day % 60, 2);
    memcpy(at, "Z", 2);
    return out;
}
