#include "store/search/parse/dates.h"

#include "store/util/date.h"

enum { PARTS_MAX = 3, YEAR_DIGITS = 4, ISO_LEN = 10 };

struct part {
    int32_t value;
    unsigned digits;
};

/* Splits "31.12.2026" into 31, 12 and 2026, and returns the number of parts. Returns 0 unless the
 * text consists of numbers with one kind of separator. */
static unsigned read_parts(struct fc_span text, struct part parts[PARTS_MAX])
{
    unsigned count = 0;
    uint8_t sign = 0;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        bool digit = c >= '0' && c <= '9';
        if (digit && (i == 0 || parts[count - 1].digits < YEAR_DIGITS)) {
            if (i == 0)
                parts[count++] = (struct part){0};
            parts[count - 1].value = 10 * parts[count - 1].value + (c - '0');
            parts[count - 1].digits++;
        } else if (!digit && i > 0 && parts[count - 1].digits > 0 && count < PARTS_MAX &&
                   (sign ? c == sign : c == '-' || c == '.' || c == '/')) {
            sign = c;
            parts[count++] = (struct part){0};
        } else {
            return 0;
        }
    }
    return count > 0 && parts[count - 1].digits > 0 ? count : 0;
}

/* Like the index, this takes 29 February of a common year for 1 March. */
static bool to_epoch_day(int32_t year, int32_t month, int32_t day_of_month, int32_t *day)
{
    if (year > 9999 || !fc_date_valid(FC_DATE_LEAP_YEAR, (unsigned)month, (unsigned)day_of_month))
        return false;
    *day = fc_date_days(year, month, day_of_month);
    return true;
}

bool fc_days_read(struct fc_span text, int32_t *first, int32_t *last)
{
    struct part parts[PARTS_MAX];
    if (text.len > ISO_LEN && text.data[ISO_LEN] == 'T')
        text.len = ISO_LEN;
    unsigned count = read_parts(text, parts);
    if (count == 0)
        return false;
    bool ahead = parts[0].digits == YEAR_DIGITS;
    unsigned year = ahead ? 0 : count - 1, date = ahead ? count - 1 : 0;
    for (unsigned i = 0; i < count; i++)
        if (i == year ? parts[i].digits != YEAR_DIGITS : parts[i].digits > 2)
            return false;
    int32_t y = parts[year].value;
    if (count == PARTS_MAX) {
        bool good = to_epoch_day(y, parts[1].value, parts[date].value, first);
        *last = *first;
        return good;
    }
    int32_t from = count == 1 ? 1 : parts[1 - year].value, to = count == 1 ? 12 : from;
    int32_t next_year = to == 12 ? y + 1 : y, next_month = to == 12 ? 1 : to + 1;
    if (!to_epoch_day(y, from, 1, first) || !to_epoch_day(next_year, next_month, 1, last))
        return false;
    --*last;
    return true;
}
