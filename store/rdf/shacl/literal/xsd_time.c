#include "store/rdf/shacl/literal/xsd_time.h"

#include "store/util/ascii.h"

enum { DAY_S = 86400, LARGEST_ZONE_OFFSET_S = 14 * 3600 };
static constexpr int64_t huge_number = 100000000000; /* the smallest number with 12 digits */
static constexpr int64_t attoseconds_per_second = 1000000000000000000;

static bool accept(const char **at, char c)
{
    if (**at != c)
        return false;
    (*at)++;
    return true;
}

/* Reads two digits; -1 if they are missing or outside the range. */
static int read_two_digits(const char **at, int low, int high)
{
    const char *text = *at;
    if (!fc_ascii_digit((uint8_t)text[0]) || !fc_ascii_digit((uint8_t)text[1]))
        return -1;
    int value = (text[0] - '0') * 10 + (text[1] - '0');
    *at += 2;
    return value >= low && value <= high ? value : -1;
}

/* As read_two_digits, after a required separator. */
static int read_field(const char **at, char separator, int low, int high)
{
    if (!accept(at, separator))
        return -1;
    return read_two_digits(at, low, high);
}

/* Reads any number of digits. If the number is huge, sets `out->huge` and keeps only its last
 * digits, which decide whether a year is a leap year. */
static int64_t read_number(const char **at, struct fc_xsd_time *out)
{
    int64_t value = 0;
    for (; fc_ascii_digit((uint8_t)**at); ++*at) {
        value = value * 10 + (**at - '0');
        out->huge |= value >= huge_number;
        value %= huge_number;
    }
    return value;
}

/* Reads the fraction of a second, if there is one. Returns false for a point without digits. */
static bool read_fraction(const char **at, struct fc_xsd_time *out)
{
    if (!accept(at, '.'))
        return true;
    const char *start = *at;
    for (int64_t unit = attoseconds_per_second / 10; fc_ascii_digit((uint8_t)**at); unit /= 10) {
        out->attoseconds += unit * (**at - '0');
        (*at)++;
    }
    return *at > start;
}

static int64_t floor_divide(int64_t a, int64_t b)
{
    return a % b < 0 ? a / b - 1 : a / b;
}

/* Returns the day on which a month starts, counted from 1 March of the year 0. `months` is 0 for
 * January of that year. Years start in March here, so that the leap day comes last, and (153 *
 * month + 2) / 5 is the number of days before a month. */
static int64_t first_day_of_month(int64_t months)
{
    int64_t year = floor_divide(months - 2, 12);
    int64_t month = months - 2 - year * 12;
    return year * 365 + floor_divide(year, 4) - floor_divide(year, 100) + floor_divide(year, 400) +
           (153 * month + 2) / 5;
}

/* Reads the parts of a date into `out->seconds`. A missing year is written as one hyphen, and so is
 * a missing month before a day. With the usual separator, that gives "--02-29" for a month and day,
 * and "---29" for a day alone. */
static bool read_date(const char **at, unsigned parts, struct fc_xsd_time *out)
{
    int64_t year = 1972; /* a leap year, for --02-29 */
    int month = 1, day = 1;
    if (parts & FC_XSD_YEAR) {
        bool negative = accept(at, '-');
        const char *start = *at;
        year = read_number(at, out) * (negative ? -1 : 1);
        /* A year has four digits, or more without a leading zero. */
        if (*at - start < 4 || (*at - start > 4 && *start == '0'))
            return false;
    } else if (!accept(at, '-') || (!(parts & FC_XSD_MONTH) && !accept(at, '-'))) {
        return false;
    }

    if (parts & FC_XSD_MONTH)
        month = read_field(at, '-', 1, 12);
    int64_t months = year * 12 + month - 1;
    if (parts & FC_XSD_DAY) {
        int days = (int)(first_day_of_month(months + 1) - first_day_of_month(months));
        day = read_field(at, '-', 1, days);
    }
    out->seconds = (first_day_of_month(months) + day - 1) * DAY_S;
    return month > 0 && day > 0;
}

static bool read_clock(const char **at, bool has_date, struct fc_xsd_time *out)
{
    int hour = read_two_digits(at, 0, 24);
    int minute = read_field(at, ':', 0, 59);
    int second = read_field(at, ':', 0, 59);
    if (hour < 0 || minute < 0 || second < 0 || !read_fraction(at, out))
        return false;
    /* 24:00:00 is the start of the next day, or 00:00:00 if there is no date. */
    out->seconds += (has_date ? hour : hour % 24) * 3600 + minute * 60 + second;
    return hour < 24 || (minute == 0 && second == 0 && out->attoseconds == 0);
}

/* Reads the time zone, if any text is left, and converts `out` to UTC. */
static bool read_zone(const char **at, struct fc_xsd_time *out)
{
    out->has_zone = **at != '\0';
    if (!out->has_zone || accept(at, 'Z'))
        return true;
    bool west = **at == '-';
    int hour = read_field(at, west ? '-' : '+', 0, 14);
    int minute = read_field(at, ':', 0, hour == 14 ? 0 : 59);
    out->seconds += (hour * 3600 + minute * 60) * (west ? 1 : -1);
    return hour >= 0 && minute >= 0;
}

bool fc_xsd_instant_parse(const char *text, unsigned parts, struct fc_xsd_time *out)
{
    bool has_date = parts & (FC_XSD_YEAR | FC_XSD_MONTH | FC_XSD_DAY);
    *out = (struct fc_xsd_time){};
    if (has_date && !read_date(&text, parts, out))
        return false;
    if (parts & FC_XSD_CLOCK) {
        if (has_date && !accept(&text, 'T'))
            return false;
        if (!read_clock(&text, has_date, out))
            return false;
    }
    if (!read_zone(&text, out) || *text != '\0')
        return false;
    return out->has_zone || !(parts & FC_XSD_ZONE);
}

/* Reads a number with its designator, such as "12H". If something else comes next, consumes nothing
 * and returns 0. */
static int64_t read_unit(const char **at, char designator, struct fc_xsd_time *out)
{
    const char *end = *at;
    struct fc_xsd_time tentative = *out;
    int64_t value = read_number(&end, &tentative);
    if (end == *at)
        return 0;
    if (designator == 'S' && !read_fraction(&end, &tentative))
        return 0;
    if (!accept(&end, designator))
        return 0;

    *at = end;
    out->huge = tentative.huge;
    out->attoseconds = tentative.attoseconds;
    return value;
}

bool fc_xsd_duration_parse(const char *text, unsigned parts, struct fc_xsd_time *out)
{
    int64_t sign = accept(&text, '-') ? -1 : 1, months = 0, seconds = 0;
    *out = (struct fc_xsd_time){};
    if (!accept(&text, 'P'))
        return false;

    if (parts & FC_XSD_MONTH) {
        months = read_unit(&text, 'Y', out) * 12;
        months += read_unit(&text, 'M', out);
    }
    if (parts & FC_XSD_DAY) {
        seconds = read_unit(&text, 'D', out) * DAY_S;
        if (accept(&text, 'T')) {
            seconds += read_unit(&text, 'H', out) * 3600;
            seconds += read_unit(&text, 'M', out) * 60;
            seconds += read_unit(&text, 'S', out);
        }
    }

    out->months = sign * months;
    out->seconds = sign * seconds;
    out->attoseconds *= sign;
    /* Both "P" and "T" must be followed by at least one unit. */
    return *text == '\0' && text[-1] != 'P' && text[-1] != 'T';
}

/* Compares `a` plus `shift_s` with `b`. */
static enum fc_xsd_order compare_shifted(const struct fc_xsd_time *a, int64_t shift_s,
                                         const struct fc_xsd_time *b)
{
    __extension__ typedef __int128 wide;
    wide difference = ((wide)a->seconds + shift_s - b->seconds) * attoseconds_per_second +
                      a->attoseconds - b->attoseconds;
    if (difference == 0)
        return FC_XSD_EQUAL;
    return difference < 0 ? FC_XSD_LESS : FC_XSD_GREATER;
}

/* A time without a zone is ordered against one with a zone only if every zone gives that order. */
enum fc_xsd_order fc_xsd_instant_compare(const struct fc_xsd_time *a, const struct fc_xsd_time *b)
{
    int64_t uncertainty_s = a->has_zone == b->has_zone ? 0 : LARGEST_ZONE_OFFSET_S;
    enum fc_xsd_order order = compare_shifted(a, uncertainty_s, b);
    bool certain = !a->huge && !b->huge && order == compare_shifted(a, -uncertainty_s, b);
    return certain ? order : FC_XSD_UNORDERED;
}

/* Section 3.3.6.1: durations are ordered if adding them to each of four dates gives the same order.
 * The dates are 1696-09, 1697-02, 1903-03 and 1903-07. */
enum fc_xsd_order fc_xsd_duration_compare(const struct fc_xsd_time *a, const struct fc_xsd_time *b)
{
    static const int64_t starts[] = {1696 * 12 + 8, 1697 * 12 + 1, 1903 * 12 + 2, 1903 * 12 + 6};
    enum fc_xsd_order order = FC_XSD_UNORDERED;
    if (a->huge || b->huge)
        return FC_XSD_UNORDERED;
    for (size_t i = 0; i < sizeof starts / sizeof *starts; i++) {
        int64_t days =
            first_day_of_month(starts[i] + a->months) - first_day_of_month(starts[i] + b->months);
        enum fc_xsd_order here = compare_shifted(a, days * DAY_S, b);
        if (i > 0 && here != order)
            return FC_XSD_UNORDERED;
        order = here;
    }
    return order;
}
