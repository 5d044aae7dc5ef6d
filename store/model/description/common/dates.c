/* Dates as ISO 8601: when an entry was issued and modified, its validity and the time it covers. */
#include <stdlib.h>

#include "store/model/description/describer.h"
#include "store/util/ascii.h"
#include "store/util/date.h"

enum { DATE_BYTES = 64 };

static size_t digits_at(const char *text)
{
    return strspn(text, "0123456789");
}

/* Converts "31.03.2026", "31/03/2026" or "2026/3/31"; returns NULL for other forms. If the year is
 * last, the day comes first in a date with dots. Other separators are used with both orders, so
 * "06/05/2024" is not converted. */
static const char *from_numbers(struct fc_describer *describer, const char *text)
{
    unsigned numbers[3];
    const bool year_first = digits_at(text) == 4;
    const bool has_dots = text[digits_at(text)] == '.';
    size_t len = 0;
    for (size_t i = 0; i < 3; i++) {
        if (i > 0) {
            if (*text == '\0' || !strchr("./-", *text))
                return nullptr;
            text++;
        }
        len = digits_at(text);
        if (len == 0 || len > 4)
            return nullptr;
        numbers[i] = (unsigned)strtoul(text, nullptr, 10);
        text += len;
    }

    const bool has_year = year_first || len == 4;
    const bool date_ends = *text == '\0' || *text == ' ' || *text == 'T'; /* a time may follow */
    const bool is_range = strchr(text, '/') || strstr(text, " - ");
    if (!has_year || !date_ends || is_range)
        return nullptr;

    const unsigned year = numbers[year_first ? 0 : 2];
    unsigned month = numbers[1];
    unsigned day = numbers[year_first ? 2 : 0];
    if (!year_first && month > 12) {
        month = numbers[0];
        day = numbers[1];
    }
    const bool is_ambiguous = !year_first && !has_dots && day <= 12 && day != month;
    if (is_ambiguous || !fc_date_valid(year, month, day))
        return nullptr;
    return fc_desc_printf(describer, "%04u-%02u-%02u", year, month, day);
}

/* Converts Unix time in seconds (10 digits) or milliseconds (13), as ArcGIS and Socrata write
 * it. */
static const char *from_unix_time(struct fc_describer *describer, const char *text, size_t len)
{
    char out[FC_DATE_TEXT_BYTES];
    if (digits_at(text) != len || (len != 10 && len != 13))
        return nullptr;
    fc_time_text(strtoll(text, nullptr, 10) / (len == 13 ? 1000 : 1), out);
    return fc_desc_copy(describer, out, strlen(out));
}

const char *fc_desc_iso_date(struct fc_describer *describer, const char *text)
{
    size_t len = text ? strnlen(text, DATE_BYTES) : 0;
    struct fc_date date;
    if (len < 4 || len == DATE_BYTES)
        return nullptr;
    if (!fc_date_parse(fc_span(text, len), FC_DATE_ISO8601, &date)) {
        const char *other = from_numbers(describer, text);
        return other ? other : from_unix_time(describer, text, len);
    }
    if (len >= 8 && digits_at(text) >= 8) /* "20260331" */
        return fc_desc_printf(describer, "%04u-%02u-%02u", date.year, date.month, date.day);
    if (date.precision == FC_DATE_TIME && text[10] != 'T') /* "2026-03-31 10:00" */
        return fc_desc_printf(describer, "%.10sT%s", text, text + 11);
    return text;
}

/* Returns the text of a literal, or of an OWL-Time instant. */
static const char *date_text(struct fc_describer *describer, struct fc_desc_object *object)
{
    const char *text = fc_desc_first_scalar(describer, object->node, FC_PROP_INSTANT);
    return text ? text : fc_desc_scalar(describer, object);
}

static void warn_no_date(struct fc_describer *describer, const char *text)
{
    fc_desc_add_string(describer, &describer->warnings,
                       fc_desc_printf(describer, "\"%s\" is not a date; write dates as YYYY-MM-DD",
                                      fc_summary_truncate(describer, text, DATE_BYTES)));
}

/* Returns the earliest date that the node has for the property, or with `latest` the latest. A
 * property stands for several synonyms, and only the most preferred synonym that has a date counts.
 * Warns of values that are not dates. */
const char *fc_desc_read_date(struct fc_describer *describer, const struct fc_desc_node *node,
                              enum fc_property property, bool latest)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, property);
    const char *best = nullptr;
    for (uint32_t i = 0; i < objects.count; i++) {
        if (best && objects.items[i].synonym_rank != objects.items[i - 1].synonym_rank)
            break; /* the remaining properties are less preferred */
        const char *text = date_text(describer, &objects.items[i]);
        const char *date = fc_desc_iso_date(describer, text);
        if (text && !date && !describer->failed)
            warn_no_date(describer, text);
        if (!date)
            continue;
        if (!best || (latest ? strcmp(date, best) > 0 : strcmp(date, best) <= 0))
            best = date;
    }
    return best;
}

/* Parses "2019/2021-06", "2019/..", "2019-2021" or "2019 - 2021". A single date becomes both
 * ends. */
static struct fc_desc_period parse_period(struct fc_describer *describer, const char *text)
{
    const char *date = fc_desc_iso_date(describer, text);
    if (!text || date)
        return (struct fc_desc_period){date, date};
    const char *separator = strstr(text, " - ");
    size_t separator_len = separator ? 3 : 1;
    if (!separator)
        separator = strchr(text, '/');
    if (!separator && digits_at(text) == 4 && text[4] == '-')
        separator = text + 4;
    if (!separator || separator - text >= DATE_BYTES)
        return (struct fc_desc_period){};
    return (struct fc_desc_period){
        fc_desc_iso_date(describer, fc_desc_copy(describer, text, (size_t)(separator - text))),
        fc_desc_iso_date(describer, separator + separator_len)};
}

static struct fc_desc_period period_of_node(struct fc_describer *describer,
                                            const struct fc_desc_node *node)
{
    const char *start = fc_desc_read_date(describer, node, FC_PROP_START, false);
    return (struct fc_desc_period){start, fc_desc_read_date(describer, node, FC_PROP_END, true)};
}

/* Reads a period that is given either as a node with a start and an end, or as a text. A text that
 * is no period is marked as unused, which leaves it to the full-text search. */
static struct fc_desc_period period_of(struct fc_describer *describer,
                                       struct fc_desc_object *object)
{
    struct fc_desc_period period = period_of_node(describer, object->node);
    if (!period.start && !period.end) {
        period = parse_period(describer, fc_desc_scalar(describer, object));
        object->is_used = period.start || period.end;
    }
    return period;
}

static int compare_periods(const void *a, const void *b)
{
    const struct fc_desc_period *left = a;
    const struct fc_desc_period *right = b;
    int order = fc_desc_compare(left->start, right->start);
    return order ? order : fc_desc_compare(left->end, right->end);
}

/* Collects the periods that the entry covers. `direct_period` is the start and end that a dataset
 * states without a nested period. */
static void describe_periods(struct fc_describer *describer, struct fc_desc_period direct_period)
{
    struct fc_desc_objects objects =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_PERIOD);
    struct fc_desc_list periods = {};
    for (uint32_t i = 0; i < objects.count; i++) {
        struct fc_desc_period period = period_of(describer, &objects.items[i]);
        if (period.start || period.end)
            fc_desc_append(describer, &periods, &period, sizeof period);
    }
    if (direct_period.start || direct_period.end)
        fc_desc_append(describer, &periods, &direct_period, sizeof direct_period);

    if (periods.count > 1) {
        qsort(periods.items, periods.count, sizeof direct_period, compare_periods);
        fc_desc_dedup(describer, &periods, sizeof direct_period, compare_periods);
    }
    describer->result->periods = periods.items;
    describer->result->period_count = periods.count;
}

/* Returns the start or end of validity from the verifiable credential around the subject, else from
 * the subject itself, else `fallback`. */
static const char *read_validity_date(struct fc_describer *describer, enum fc_property property,
                                      const char *fallback)
{
    bool latest = property == FC_PROP_VALID_UNTIL;
    const char *date = fc_desc_read_date(describer, describer->credential, property, latest);
    if (!date)
        date = fc_desc_read_date(describer, describer->subject, property, latest);
    return date ? date : fallback;
}

void fc_describe_dates(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    bool is_dataset = describer->class == FC_CLASS_DATASET;
    /* A dataset's own start and end are the time that it covers; any other subject's are its
     * validity. */
    struct fc_desc_period direct_period = period_of_node(describer, describer->subject);
    struct fc_desc_period valid = is_dataset ? (struct fc_desc_period){} : direct_period;
    struct fc_desc_objects stated =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_VALIDITY);
    if (stated.count > 0) {
        valid = period_of(describer, stated.items);
        /* For a single date, parse_period returns the same pointer twice. That date is the end. */
        valid.start = valid.start == valid.end ? nullptr : valid.start;
    }
    describe_periods(describer, is_dataset ? direct_period : (struct fc_desc_period){});

    about->issued = fc_desc_read_date(describer, describer->subject, FC_PROP_ISSUED, false);
    if (!about->issued)
        about->issued = fc_desc_read_date(describer, describer->subject, FC_PROP_RELEASED, false);
    about->modified = fc_desc_read_date(describer, describer->subject, FC_PROP_MODIFIED, true);
    about->valid_from = read_validity_date(describer, FC_PROP_VALID_FROM, valid.start);
    about->valid_until = read_validity_date(describer, FC_PROP_VALID_UNTIL, valid.end);
}
