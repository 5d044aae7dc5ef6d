/* Solr's date arithmetic: a time followed by operations that add to it or round it down. */
#include <stdlib.h>
#include <time.h>

#include "node/http/ckan/solr.h"
#include "store/util/date.h"

/* UNITS is the number of units, and also stands for an invalid one. */
enum unit { YEAR, MONTH, DAY, HOUR, MINUTE, SECOND, UNITS };

/* Years and months have no fixed length. */
static const int64_t unit_ms[UNITS] = {0, 0, 86400000, 3600000, 60000, 1000};

/* Consumes a unit's name, singular or plural. Returns UNITS if there is none. */
static enum unit read_unit(const char **at)
{
    static const char *const names[UNITS] = {"YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND"};
    for (enum unit unit = YEAR; unit < UNITS; unit++) {
        if (strncmp(*at, names[unit], strlen(names[unit])) == 0) {
            *at += strlen(names[unit]);
            if (**at == 'S')
                (*at)++;
            return unit;
        }
    }
    return UNITS;
}

/* Rounds towards the past, also for a negative time. */
static int64_t round_down(int64_t time_ms, int64_t step_ms)
{
    return time_ms - (time_ms % step_ms + step_ms) % step_ms;
}

/* Applies an operation whose unit is YEAR or MONTH. If `rounds` is set, `count` is 0 and the time
 * moves back to the start of its year or month. Otherwise `count` units are added and the time of
 * day is kept; 31 January plus one month is the last day of February. Returns false if the result
 * is outside the years 1 to 9999. */
static bool apply_calendar_operation(int64_t *time_ms, enum unit unit, int64_t count, bool rounds)
{
    struct tm date;
    int64_t midnight_ms = round_down(*time_ms, unit_ms[DAY]);
    const time_t seconds = (time_t)(midnight_ms / 1000);
    if (!gmtime_r(&seconds, &date))
        return false;
    int64_t months = 12 * (date.tm_year + INT64_C(1900)) + date.tm_mon; /* since the year 0 */
    if (rounds && unit == YEAR)
        months -= date.tm_mon;
    months += unit == YEAR ? 12 * count : count;
    if (months < 12 || months / 12 > 9999)
        return false;

    int32_t year = (int32_t)(months / 12), month = (int32_t)(months % 12) + 1;
    int32_t day = rounds ? 1 : date.tm_mday;
    while (!fc_date_valid((unsigned)year, (unsigned)month, (unsigned)day))
        day--;
    *time_ms =
        fc_date_days(year, month, day) * unit_ms[DAY] + (rounds ? 0 : *time_ms - midnight_ms);
    return true;
}

static bool read_instant(struct fc_span text, int64_t *time_ms)
{
    struct fc_date date;
    if (!fc_date_parse(text, FC_DATE_RFC3339, &date) || date.precision != FC_DATE_TIME)
        return false;
    *time_ms = fc_date_ms(&date);
    return true;
}

/* Consumes and applies one operation, such as "/DAY", "+1MONTH" or "-7DAYS". */
static bool apply_operation(const char **at, int64_t *time_ms)
{
    enum { COUNT_DIGITS = 6 };
    char operation = *(*at)++;
    bool rounds = operation == '/';
    int64_t count = 0;
    if (!rounds) {
        size_t digits = strspn(*at, "0123456789");
        if (!strchr("+-", operation) || digits == 0 || digits > COUNT_DIGITS)
            return false;
        count = strtol(*at, nullptr, 10);
        if (operation == '-')
            count = -count;
        *at += digits;
    }

    enum unit unit = read_unit(at);
    if (unit == UNITS)
        return false;
    if (unit == YEAR || unit == MONTH)
        return apply_calendar_operation(time_ms, unit, count, rounds);
    if (rounds)
        *time_ms = round_down(*time_ms, unit_ms[unit]);
    else
        *time_ms += count * unit_ms[unit];
    return true;
}

bool fc_solr_time(const char *text, int64_t now_ms, int64_t *time_ms)
{
    const char *at = text;
    *time_ms = now_ms;
    if (strncmp(text, "NOW", 3) == 0) {
        at += 3;
    } else {
        /* The time runs up to and including its "Z", and the operations follow. */
        at += strcspn(text, "Z");
        if (*at == 'Z')
            at++;
        if (!read_instant(fc_span(text, (size_t)(at - text)), time_ms))
            return false;
    }

    while (*at)
        if (!apply_operation(&at, time_ms))
            return false;
    return true;
}
