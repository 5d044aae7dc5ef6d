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
    unsigned count = 1;
    uint8_t separator = 0;
    parts[0] = (struct part){};
    for (size_t i = 0; i < text.len; i++) {
        const uint8_t c = text.data[i];
        struct part *part = &parts[count - 1];
        if (c >= '0' && c <= '9') {
            if (part->digits == YEAR_DIGITS)
                return 0;
            part->value = 10 * part->value + (c - '0');
            part->digits++;
            continue;
        }
        if (!separator && (c == '-' || c == '.' || c == '/'))
            separator = c;
        if (!separator || c != separator || part->digits == 0 || count == PARTS_MAX)
            return 0;
        parts[count++] = (struct part){};
    }
    if (parts[count - 1].digits == 0)
        return 0;
    return count;
}

/* Converts a date to days since 1970-01-01. It accepts 29 February in any year. In a common year
 * that means 1 March, as it does in the search index. */
static bool to_epoch_day(int32_t year, int32_t month, int32_t day_of_month, int32_t *day)
{
    if (year > 9999 || !fc_date_valid(FC_DATE_LEAP_YEAR, (unsigned)month, (unsigned)day_of_month))
        return false;
    *day = fc_date_days(year, month, day_of_month);
    return true;
}

/* Finds the first and last day of a range of months in one year. */
static bool months_to_days(int32_t year, int32_t first_month, int32_t last_month, int32_t *first,
                           int32_t *last)
{
    if (!to_epoch_day(year, first_month, 1, first))
        return false;
    if (last_month == 12)
        return to_epoch_day(year, 12, 31, last);
    if (!to_epoch_day(year, last_month + 1, 1, last))
        return false;
    --*last;
    return true;
}

bool fc_days_read(struct fc_span text, int32_t *first, int32_t *last)
{
    struct part parts[PARTS_MAX];
    /* The time of "2026-12-31T10:00" is ignored. */
    if (text.len > ISO_LEN && text.data[ISO_LEN] == 'T')
        text.len = ISO_LEN;
    unsigned count = read_parts(text, parts);
    if (count == 0)
        return false;

    const bool year_is_first = parts[0].digits == YEAR_DIGITS;
    const unsigned year_index = year_is_first ? 0 : count - 1;
    if (parts[year_index].digits != YEAR_DIGITS)
        return false;
    for (unsigned i = 0; i < count; i++)
        if (i != year_index && parts[i].digits > 2)
            return false;

    const int32_t year = parts[year_index].value;
    if (count == 1)
        return months_to_days(year, 1, 12, first, last);
    if (count == 2) {
        const int32_t month = parts[year_is_first ? 1 : 0].value;
        return months_to_days(year, month, month, first, last);
    }
    const int32_t day_of_month = parts[year_is_first ? 2 : 0].value;
    const bool is_valid = to_epoch_day(year, parts[1].value, day_of_month, first);
    *last = *first;
    return is_valid;
}
