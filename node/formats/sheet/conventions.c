/* Parses the dates and numbers in cells, whose meaning depends on a convention. Under
 * FC_FIRST_CONVENTION, the day comes before the month and numbers have a decimal point. Under
 * FC_SECOND_CONVENTION, the month comes first and numbers have a decimal comma. The two constants
 * are also used as bits in a set.
 *
 * Text is parsed under both conventions. If the results differ, as for 01/02/2026 or 1,250, the
 * convention that layout.c chose for the column decides. If the column has none, the cell is
 * reported as ambiguous. */
#include <stdlib.h>

#include "node/formats/sheet/service.h"
#include "store/util/date.h"

enum { BOTH_CONVENTIONS = FC_FIRST_CONVENTION | FC_SECOND_CONVENTION };

/* Parses the text under each convention, into out[0] and out[1]. Returns the set of conventions
 * under which it is valid. */
unsigned fc_sheet_parse_both_ways(const struct fc_heading *column, const char *language,
                                  const char *text, char out[2][FC_LOCAL_BYTES])
{
    enum fc_sheet_value_type type = fc_sheet_fields[column->field].type;
    unsigned valid = 0;
    struct fc_sheet_price price;
    /* Of a price such as "from 250 €/month", parse only the amount. */
    if (type == FC_VALUE_PRICE && fc_sheet_split_price(fc_span_str(text), &price))
        text = price.amount;
    for (unsigned i = 0; i < 2; i++) {
        const bool is_second = i == 1; /* month first, or a decimal comma */
        char currency[4];
        bool parsed = false;
        if (type == FC_VALUE_DATE)
            parsed = fc_local_parse_date(text, is_second, language, out[i]);
        else if (type == FC_VALUE_BYTES)
            parsed = fc_local_parse_size(text, is_second, column->note, out[i]);
        else if (type == FC_VALUE_PRICE)
            parsed = fc_local_parse_price(text, is_second, out[i], currency);
        else if (column->field == FC_COL_ATTRIBUTE)
            parsed = fc_local_parse_leading_number(text, is_second, out[i]);
        if (parsed)
            valid |= is_second ? FC_SECOND_CONVENTION : FC_FIRST_CONVENTION;
    }
    return valid;
}

/* Appends a letter for a price's conditions to its amount, so that changing them is an edit. */
static void append_conditions(const char *item, char amount[FC_LOCAL_BYTES])
{
    struct fc_sheet_price price;
    const size_t len = strlen(amount);
    if (fc_sheet_split_price(fc_span_str(item), &price) &&
        fc_sheet_has_conditions(price.conditions))
        (void)snprintf(amount + len, FC_LOCAL_BYTES - len, "%c",
                       (price.conditions.is_lowest ? 'A' : 'a') + (int)price.conditions.tax);
}

/* Returns a form of the item that stays the same when a spreadsheet program reformats it, so that
 * reformatting does not count as an edit. For example, the date 31.03.2026 becomes 2026-03-31. An
 * ambiguous item follows the convention of `column`, or else the first convention. `column` is NULL
 * if the item comes from a published entry and not from a sheet. */
const char *fc_sheet_normalise_item(enum fc_sheet_field_id field,
                                    const struct fc_sheet_column *column, const char *item,
                                    char out[FC_LOCAL_BYTES])
{
    const struct fc_heading bare = {.field = field};
    char values[2][FC_LOCAL_BYTES];
    if (field == FC_COL_ATTRIBUTE)
        return fc_local_canonical(item, out);
    const unsigned valid =
        fc_sheet_parse_both_ways(column ? &column->meaning : &bare, "", item, values);
    if (!valid)
        return fc_local_canonical(item, out);
    const bool prefers_second = column && column->convention == FC_SECOND_CONVENTION;
    const bool is_second =
        valid == FC_SECOND_CONVENTION || (valid == BOTH_CONVENTIONS && prefers_second);
    const char *value = is_second ? values[1] : values[0];

    /* A spreadsheet program may store a time without a zone in a date cell. It then comes back
     * rounded to the second, and midnight comes back as a plain date. Do the same here, so that
     * both forms are equal. */
    const char *time_part = strchr(value, 'T');
    uint64_t time_ms;
    if (time_part && fc_time_read(value, &time_ms) && !strpbrk(time_part, "Z+-")) {
        fc_time_text((int64_t)(time_ms + 500) / 1000, out);
        const bool is_midnight = strstr(out, "T00:00:00") != nullptr;
        out[is_midnight ? strlen("2026-03-01") : strlen("2026-03-01T12:00:00")] = '\0';
    } else {
        memcpy(out, value, strlen(value) + 1);
    }
    if (fc_sheet_fields[field].type == FC_VALUE_PRICE)
        append_conditions(item, out);
    return out;
}

/* A date cell that has lost its format shows its serial number, a count of days. Converts such a
 * number to a date if it is plausible: the range covers about 1927 to 2119. */
static bool read_serial(const struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                        char out[FC_LOCAL_BYTES])
{
    char *end;
    const double serial = strtod(cell->text, &end);
    return cell->kind == FC_CELL_NUMBER && !*end && serial >= 10000 && serial < 80000 &&
           fc_table_format_serial_date(serial, reading->book.epoch_1904, out);
}

/* Returns the convention that a date or number in the cell must follow, or 0 if either will do.
 * Usually that is the column's. A date within other text, such as a certificate, follows only the
 * user's option. Numeric cells always have a decimal point. */
static unsigned required_convention(const struct fc_sheet_reading *reading,
                                    const struct fc_sheet_cell *cell, bool is_date)
{
    const bool is_date_column = fc_sheet_fields[cell->column->meaning.field].type == FC_VALUE_DATE;
    if (is_date && !is_date_column)
        return (unsigned)reading->options->dates;
    return cell->kind == FC_CELL_NUMBER && !is_date ? FC_FIRST_CONVENTION
                                                    : cell->column->convention;
}

/* Removes the zeros with which a format has padded a number. Returns any other text as it is. */
static const char *without_padding(const char *text, char out[FC_LOCAL_BYTES])
{
    char *end;
    const double number = strtod(text, &end);
    if (end == text || *end)
        return text;
    (void)snprintf(out, FC_LOCAL_BYTES, "%.15g", number);
    return out;
}

/* Parses `text`, which is all or part of the cell, as the date, size or price that `field` holds.
 * Returns its standard form, or NULL after reporting an error. */
const char *fc_sheet_parse_date_or_number(struct fc_sheet_reading *reading,
                                          const struct fc_sheet_cell *cell,
                                          enum fc_sheet_field_id field, const char *text)
{
    const bool is_date = fc_sheet_fields[field].type == FC_VALUE_DATE;
    char values[2][FC_LOCAL_BYTES], unpadded[FC_LOCAL_BYTES];
    const struct fc_sheet_column *column = cell->column;

    /* `heading.note` is the default unit, such as the MB of "Size (MB)". A unit that the cell's
     * number format shows takes precedence. */
    struct fc_heading heading = column->meaning;
    heading.field = field;
    if (fc_local_is_size_unit(fc_sheet_format_unit_of(cell)))
        (void)snprintf(heading.note, sizeof heading.note, "%s", cell->unit);

    unsigned valid = fc_sheet_parse_both_ways(
        &heading, fc_sheet_layout_of(reading, cell->row)->language,
        cell->kind == FC_CELL_NUMBER ? without_padding(text, unpadded) : text, values);
    if (is_date && !valid && read_serial(reading, cell, values[0]))
        return fc_sheet_copy_text(&reading->model, fc_span_str(values[0]));

    unsigned required = required_convention(reading, cell, is_date);
    /* The numbers within a plan were no evidence for the column's convention. */
    const bool is_in_plan = !is_date && strcmp(text, cell->text) != 0 && !reading->options->decimal;
    if (required && (!is_in_plan || valid == BOTH_CONVENTIONS))
        valid &= required;
    if (valid == 0 && is_date)
        fc_sheet_report(reading, cell, "invalid_date", false,
                        "\"%.60s\" is not a valid date: write it like 2026-03-31", text);
    else if (valid == 0)
        fc_sheet_report(reading, cell, "invalid_number", false,
                        "\"%.60s\" is not a valid number: write it like %s", text,
                        field == FC_COL_SIZE ? "1500000 or 1.5 MB"
                                             : "12.50, 0, 250 EUR/month or \"on request\"");
    else if (valid == BOTH_CONVENTIONS && strcmp(values[0], values[1]) != 0)
        fc_sheet_report(reading, cell, is_date ? "ambiguous_date" : "ambiguous_number", false,
                        "\"%s\" is ambiguous: it can mean %s or %s. Write it %s", text, values[0],
                        values[1],
                        is_date ? "like that, or specify --dates dmy or --dates mdy"
                                : "with another number of decimals, or specify --decimal point or "
                                  "--decimal comma");
    else
        return fc_sheet_copy_text(
            &reading->model, fc_span_str(valid == FC_SECOND_CONVENTION ? values[1] : values[0]));
    return nullptr;
}
