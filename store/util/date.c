/* The calendar arithmetic is Howard Hinnant's ("chrono-Compatible Low-Level Date Algorithms"):
 * years begin in March, so that the leap day is their last, and an era has 400 years. */
#include "store/util/date.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { DAY_SECONDS = 86400, ERA_DAYS = 146097, DAYS_BEFORE_1970 = 719468 };

bool fc_date_valid(unsigned year, unsigned month, unsigned day)
{
    static const uint8_t days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    bool leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    return month >= 1 && month <= 12 && day >= 1 &&
           day <= (month == 2 && leap ? 29u : days[month - 1]);
}

int32_t fc_date_days(int32_t year, int32_t month, int32_t day)
{
    year -= month <= 2;
    int32_t era = (year >= 0 ? year : year - 399) / 400, of_era = year - era * 400;
    int32_t of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;
    return era * ERA_DAYS + of_era * 365 + of_era / 4 - of_era / 100 + of_year - DAYS_BEFORE_1970;
}

/* Splits Unix seconds into `date`. Returns the year, which may be negative. This replaces
 * gmtime_r(), which takes a process-wide lock: every search hit has two times to format. */
static int64_t split(int64_t seconds, struct fc_date *date)
{
    unsigned of_day = (unsigned)((seconds % DAY_SECONDS + DAY_SECONDS) % DAY_SECONDS);
    int64_t days = seconds / DAY_SECONDS - (seconds % DAY_SECONDS < 0) + DAYS_BEFORE_1970;
    int64_t era = days / ERA_DAYS - (days % ERA_DAYS < 0);
    unsigned of_era = (unsigned)(days - era * ERA_DAYS);
    unsigned years = (of_era - of_era / 1460 + of_era / 36524 - of_era / (ERA_DAYS - 1)) / 365;
    unsigned of_year = of_era - (365 * years + years / 4 - years / 100);
    unsigned month = (5 * of_year + 2) / 153;
    *date = (struct fc_date){.month = month < 10 ? month + 3 : month - 9,
                             .day = of_year - (153 * month + 2) / 5 + 1,
                             .hour = of_day / 3600,
                             .minute = of_day / 60 % 60,
                             .second = of_day % 60};
    return era * 400 + years + (month >= 10);
}

static size_t count_digits(struct fc_span text)
{
    size_t count = 0;
    while (count < text.len && text.data[count] >= '0' && text.data[count] <= '9')
        count++;
    return count;
}

/* Consumes exactly `digits` digits. */
static bool number(struct fc_span *text, size_t digits, unsigned *value)
{
    if (count_digits(*text) < digits)
        return false;
    for (*value = 0; digits > 0; digits--, text->len--)
        *value = *value * 10 + (unsigned)(*text->data++ - '0');
    return true;
}

/* Consumes one character if it is in `set`. */
static inline bool skip(struct fc_span *text, const char *set)
{
    if (text->len == 0)
        return false;
    while (*set && (uint8_t)*set != text->data[0])
        set++;
    if (!*set)
        return false;
    *text = fc_span(text->data + 1, text->len - 1);
    return true;
}

static bool parse_day(struct fc_span *text, enum fc_date_syntax syntax, struct fc_date *date)
{
    bool iso = syntax == FC_DATE_ISO8601;
    size_t digits = 4;
    if (syntax == FC_DATE_XSD) {
        (void)skip(text, "-");
        digits = count_digits(*text);
        if (digits < 4 || digits > 9 || (digits > 4 && text->data[0] == '0'))
            return false;
    }
    if (!number(text, digits, &date->year))
        return false;
    if (text->len == 0)
        return iso;
    bool dash = skip(text, "-");
    date->precision = FC_DATE_MONTH;
    if ((!dash && !iso) || !number(text, 2, &date->month))
        return false;
    if (text->len == 0)
        return iso && dash && fc_date_valid(date->year, date->month, 1);
    date->precision = FC_DATE_DAY;
    unsigned year = syntax == FC_DATE_PREFIX ? FC_DATE_LEAP_YEAR : date->year;
    return (!dash || skip(text, "-")) && number(text, 2, &date->day) &&
           fc_date_valid(year, date->month, date->day);
}

static bool parse_time(struct fc_span *text, enum fc_date_syntax syntax, struct fc_date *date)
{
    date->precision = FC_DATE_TIME;
    if (!number(text, 2, &date->hour) || !skip(text, ":") || !number(text, 2, &date->minute) ||
        (skip(text, ":") ? !number(text, 2, &date->second) : syntax != FC_DATE_ISO8601))
        return false;
    bool midnight = date->hour == 24 && date->minute == 0 && date->second == 0;
    if (skip(text, ".")) {
        date->fraction = fc_span(text->data - 1, 1 + count_digits(*text));
        for (unsigned digit; number(text, 1, &digit);)
            midnight = midnight && digit == 0;
    }
    unsigned slack = syntax == FC_DATE_RFC3339;
    return date->fraction.len != 1 &&
           ((midnight && syntax == FC_DATE_XSD) ||
            (date->hour < 24 + slack && date->minute < 60 && date->second < 60 + slack));
}

static bool parse_zone(struct fc_span text, enum fc_date_syntax syntax, struct fc_date *date)
{
    if (text.len == 0)
        return true;
    date->zone = (char)(text.data[0] == 'z' ? 'Z' : text.data[0]);
    if (skip(&text, syntax == FC_DATE_XSD ? "Z" : "Zz"))
        return text.len == 0;
    if (!skip(&text, "+-") || !number(&text, 2, &date->zone_hours))
        return false;
    bool colon = skip(&text, ":");
    if ((!colon && syntax != FC_DATE_ISO8601) ||
        ((colon || text.len > 0) && !number(&text, 2, &date->zone_minutes)))
        return false;
    return text.len == 0 && date->zone_hours <= 14 && date->zone_minutes < 60 &&
           (date->zone_hours < 14 || date->zone_minutes == 0 || syntax == FC_DATE_RFC3339);
}

bool fc_date_parse(struct fc_span text, enum fc_date_syntax syntax, struct fc_date *date)
{
    *date = (struct fc_date){.precision = FC_DATE_YEAR};
    if (!parse_day(&text, syntax, date))
        return false;
    bool has_time = skip(&text, syntax == FC_DATE_XSD ? "T" : "Tt ");
    if (syntax == FC_DATE_PREFIX)
        return has_time || text.len == 0;
    return (!has_time || parse_time(&text, syntax, date)) && parse_zone(text, syntax, date);
}

int64_t fc_date_ms(const struct fc_date *date)
{
    int64_t days = fc_date_days((int32_t)date->year, date->month ? (int32_t)date->month : 1,
                                date->day ? (int32_t)date->day : 1);
    int64_t east =
        ((int64_t)date->zone_hours * 60 + date->zone_minutes) * (date->zone == '-' ? -1 : 1);
    int64_t ms = (((days * 24 + date->hour) * 60 + date->minute - east) * 60 + date->second) * 1000;
    for (int64_t i = 1, weight = 100; i < (int64_t)date->fraction.len; i++, weight /= 10)
        ms += weight * (date->fraction.data[i] - '0');
    return ms;
}

bool fc_time_read(const char *text, uint64_t *out_ms)
{
    struct fc_date date;
    if (!fc_date_parse(fc_span_str(text), FC_DATE_RFC3339, &date) || date.year < 1970)
        return false;
    int64_t ms = fc_date_ms(&date);
    if (ms >= 0)
        *out_ms = (uint64_t)ms;
    return ms >= 0;
}

static char *put_pair(char *at, int64_t value, char after)
{
    *at++ = (char)('0' + value / 10);
    *at++ = (char)('0' + value % 10);
    *at = after;
    return at + (after != 0);
}

void fc_time_text(int64_t seconds, char out[FC_DATE_TEXT_BYTES])
{
    struct fc_date date;
    int64_t year = split(seconds, &date);
    out[0] = 0;
    if (year != (int)year)
        return;
    char *at = year >= 1000 && year <= 9999
                   ? put_pair(put_pair(out, year / 100, 0), year % 100, '-')
                   : out + snprintf(out, FC_DATE_TEXT_BYTES, "%d-", (int)year);
    at = put_pair(put_pair(at, date.month, '-'), date.day, 'T');
    *put_pair(put_pair(put_pair(at, date.hour, ':'), date.minute, ':'), date.second, 'Z') = 0;
}

char *fc_date_text(uint64_t wall_ms, char out[FC_DATE_TEXT_BYTES])
{
    if (wall_ms / 1000 > 253402300799u) /* only a faulty record has such a time */
        snprintf(out, FC_DATE_TEXT_BYTES, "@%" PRIu64, wall_ms);
    else
        fc_time_text((int64_t)(wall_ms / 1000), out);
    return out;
}

static const char month_names[] = "JanFebMarAprMayJunJulAugSepOctNovDec";

char *fc_http_date(uint64_t time_ms, char out[FC_DATE_TEXT_BYTES])
{
    static const char weekdays[] = "ThuFriSatSunMonTueWed"; /* 1970 began on a Thursday */
    struct fc_date date;
    int64_t year = split((int64_t)(time_ms / 1000), &date);
    snprintf(out, FC_DATE_TEXT_BYTES, "%.3s, %02u %.3s %04u %02u:%02u:%02u GMT",
             weekdays + 3 * (time_ms / 1000 / DAY_SECONDS % 7), date.day % 100,
             month_names + 3 * (size_t)(date.month - 1), (unsigned)year % 10000, date.hour,
             date.minute, date.second);
    return out;
}

bool fc_http_date_read(const char *text, uint64_t *time_ms)
{
    char day[3], month[4], year[5], time[9], iso[FC_DATE_TEXT_BYTES];
    int end = 0;
    if (sscanf(text, "%*3c, %2[0-9] %3s %4[0-9] %8s GMT%n", day, month, year, time, &end) != 4 ||
        end == 0 || text[end] != 0)
        return false;
    const char *found = strlen(month) == 3 ? strstr(month_names, month) : NULL;
    if (!found || (found - month_names) % 3 != 0)
        return false;
    snprintf(iso, sizeof iso, "%s-%02u-%s%sT%s", year, (unsigned)(found - month_names) / 3 % 12 + 1,
             day[1] ? "" : "0", day, time);
    return fc_time_read(iso, time_ms);
}
