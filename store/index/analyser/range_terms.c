/* Index terms for filtering by range: an entry's dates, the periods that it covers, and its
 * bounding box. They are stored in columns, each of which holds one 32-bit number for every
 * document. 0 means "no value", so FC_DAY_ZERO is added to days to keep those before 1970
 * positive. */
#include <stdlib.h>

#include "store/index/analyser/filter_terms.h"
#include "store/util/date.h"
#include "store/util/pack.h"

struct day_range { /* days since 1970 plus FC_DAY_ZERO, inclusive */
    uint32_t first, last;
};

/* Parses a date, and finds the days that it covers: "2026-02" is all of February. Returns false if
 * `text` is NULL or invalid. */
static bool read_date(const char *text, struct fc_date *date, struct day_range *days)
{
    if (!text || !fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, date))
        return false;
    int32_t year = (int32_t)date->year;
    int32_t month = date->precision >= FC_DATE_MONTH ? (int32_t)date->month : 1;
    int32_t first =
        fc_date_days(year, month, date->precision >= FC_DATE_DAY ? (int32_t)date->day : 1);
    int32_t day_after = first + 1;
    if (date->precision < FC_DATE_DAY) {
        const bool ends_year = date->precision == FC_DATE_YEAR || month == 12;
        day_after = ends_year ? fc_date_days(year + 1, 1, 1) : fc_date_days(year, month + 1, 1);
    }
    *days = (struct day_range){(uint32_t)(first + FC_DAY_ZERO),
                               (uint32_t)(day_after - 1 + FC_DAY_ZERO)};
    return true;
}

/* Filters use the day as the document writes it, whereas sorting uses the time in UTC. */
static void add_dates(struct fc_buf *terms, const struct fc_description *about)
{
    struct fc_date date;
    struct day_range days;
    if (read_date(about->issued, &date, &days))
        fc_terms_add_number(terms, FC_COLUMN_ISSUED, days.first);
    if (!read_date(about->modified, &date, &days))
        return;

    int64_t seconds = ((int64_t)days.first - FC_DAY_ZERO) * 86400;
    if (date.precision == FC_DATE_TIME) {
        int64_t zone = 3600 * (int64_t)date.zone_hours + 60 * (int64_t)date.zone_minutes;
        seconds += 3600 * date.hour + 60 * date.minute + date.second;
        if (date.zone == '+')
            seconds -= zone;
        else if (date.zone == '-')
            seconds += zone;
    }
    /* Clamp the time to the column's range. 0 means no value, and UINT32_MAX would become 0 when it
     * is inverted for an ascending sort. */
    if (seconds < 1)
        seconds = 1;
    if (seconds > UINT32_MAX - 1)
        seconds = UINT32_MAX - 1;
    fc_terms_add_number(terms, FC_COLUMN_MODIFIED, days.first);
    fc_terms_add_number(terms, FC_COLUMN_MODIFIED_AT, (uint32_t)seconds);
}

/* A missing start or end is open, and reversed ends are swapped. Returns false if both are
 * missing. */
static bool read_period(const struct fc_desc_period *period, struct day_range *out)
{
    struct fc_date date;
    struct day_range start = {1, 1}, end = {UINT32_MAX - 1, UINT32_MAX - 1};
    bool has_start = read_date(period->start, &date, &start);
    bool has_end = read_date(period->end, &date, &end);
    *out = start.first <= end.last ? (struct day_range){start.first, end.last}
                                   : (struct day_range){end.first, start.last};
    return has_start || has_end;
}

static int compare_first_days(const void *a, const void *b)
{
    const struct day_range *left = a, *right = b;
    return (left->first > right->first) - (left->first < right->first);
}

/* Stores the start of the earliest period and the end of the latest in columns. Each gap between
 * the periods becomes an FC_FILTER_GAP term with its first and last day, so that a search can rule
 * out a range that falls into the gap. */
static void add_periods(struct fc_buf *terms, const struct fc_description *about)
{
    struct day_range single;
    struct day_range *periods =
        about->period_count > 1 ? calloc(about->period_count, sizeof *periods) : &single;
    size_t count = 0;
    if (!periods) {
        terms->failed = true;
        return;
    }
    for (uint32_t i = 0; i < about->period_count; i++)
        if (read_period(&about->periods[i], &periods[count]))
            count++;
    if (count > 1)
        qsort(periods, count, sizeof *periods, compare_first_days);

    uint32_t last = 0;
    for (size_t i = 0; i < count; i++) {
        uint8_t gap[9] = {FC_FILTER_GAP};
        if (i > 0 && periods[i].first > last + 1) {
            fc_put_be32(gap + 1, last + 1);
            fc_put_be32(gap + 5, periods[i].first - 1);
            fc_terms_add_item(terms, FC_TAG_FILTER, gap, sizeof gap);
        }
        if (periods[i].last > last)
            last = periods[i].last;
    }

    if (count > 0) {
        fc_terms_add_number(terms, FC_COLUMN_START, periods[0].first);
        fc_terms_add_number(terms, FC_COLUMN_END, last);
    }
    if (periods != &single)
        free(periods);
}

/* Stores the box around all of the entry's areas in columns. An entry with several areas also gets
 * an FC_FILTER_AREA term without a value, as a marker, and one with the sides of each area. */
static void add_areas(struct fc_analyser *analyser, const struct fc_description *about)
{
    static constexpr uint8_t several_areas = FC_FILTER_AREA;
    struct fc_buf *terms = &analyser->terms;
    struct fc_column_box box = fc_column_of_box(about->bbox);
    fc_terms_add_number(terms, FC_COLUMN_WEST, box.west);
    fc_terms_add_number(terms, FC_COLUMN_SOUTH, box.south);
    fc_terms_add_number(terms, FC_COLUMN_EAST, box.east);
    fc_terms_add_number(terms, FC_COLUMN_NORTH, box.north);

    if (about->area_count == 1)
        return;
    fc_terms_add_item(terms, FC_TAG_FILTER, &several_areas, 1);
    for (uint32_t i = 0; i < about->area_count; i++) {
        uint8_t sides[16];
        box = fc_column_of_box(&about->areas[i]);
        fc_put_be32(sides, box.west);
        fc_put_be32(sides + 4, box.south);
        fc_put_be32(sides + 8, box.east);
        fc_put_be32(sides + 12, box.north);
        fc_terms_add_filter(analyser, FC_FILTER_AREA, fc_span(sides, sizeof sides));
    }
}

void fc_range_terms_add(struct fc_analyser *analyser, const struct fc_description *about)
{
    add_dates(&analyser->terms, about);
    add_periods(&analyser->terms, about);
    if (about->bbox)
        add_areas(analyser, about);
}
