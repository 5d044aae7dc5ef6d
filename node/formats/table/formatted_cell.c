#include "node/formats/table/formatted_cell.h"

#include <stdlib.h>

#include "node/formats/table/number_format.h"
#include "store/util/text.h"

enum { REASON_BYTES = 160, QUOTED_CODE_BYTES = 80, DAY_S = 24 * 60 * 60 };

#define HIDDEN "its number format hides its value"

static uint32_t store_text(struct fc_workbook_builder *builder, const char *text)
{
    return fc_table_builder_add_text(builder, fc_span_str(text));
}

/* Strings that are stored one after the other are adjacent, which is how fc_cell_number and the
 * like find them. */
static struct fc_cell unclear_cell(struct fc_workbook_builder *builder, const char *value,
                                   const char *reason)
{
    char problem[2 * REASON_BYTES];
    (void)snprintf(problem, sizeof problem,
                   "%s: give the cell a plain format such as 0.00, and type what it should say",
                   reason);
    const uint32_t text = store_text(builder, value);
    if (!text || !store_text(builder, problem))
        return (struct fc_cell){};
    return (struct fc_cell){.text = text, .kind = FC_CELL_UNCLEAR};
}

struct fc_cell fc_formatted_cell_unclear(struct fc_workbook_builder *builder, double value,
                                         const char *reason)
{
    char number[FC_NUMBER_BYTES];
    (void)snprintf(number, sizeof number, "%.15g", value);
    return unclear_cell(builder, number, reason);
}

static const char *describe_unclear(const struct fc_workbook_builder *builder, uint32_t format,
                                    char out[REASON_BYTES])
{
    const char *code = fc_workbook_text(builder->book, format);
    (void)snprintf(out, REASON_BYTES, "its number format %.*s cannot be interpreted for its value",
                   (int)fc_utf8_fit(fc_span_str(code), QUOTED_CODE_BYTES), code);
    return out;
}

/* An overlong code is cut so that it is still too long. */
uint32_t fc_formatted_cell_add_code(struct fc_workbook_builder *builder, struct fc_span code)
{
    const size_t len = fc_utf8_fit(code, 2 * (size_t)FC_FORMAT_CODE_BYTES_MAX);
    return fc_table_builder_add_text(builder, fc_span_head(code, len));
}

static struct fc_cell number_cell(struct fc_workbook_builder *builder, const struct fc_shown *shown)
{
    struct fc_cell cell = {.text = store_text(builder, shown->text), .kind = FC_CELL_NUMBER};
    cell.has_unit =
        shown->unit[0] && store_text(builder, shown->number) && store_text(builder, shown->unit);
    return cell;
}

struct fc_cell fc_formatted_cell_of_number(struct fc_workbook_builder *builder, double value,
                                           uint32_t format, const char *currency)
{
    char date[FC_SERIAL_DATE_BYTES], reason[REASON_BYTES];
    struct fc_shown shown;
    fc_number_format_show(fc_workbook_text(builder->book, format), value, currency, &shown);
    switch (shown.kind) {
    case FC_SHOWN_AS_NUMBER:
        return number_cell(builder, &shown);
    case FC_SHOWN_AS_TEXT:
        return (struct fc_cell){.text = store_text(builder, shown.text)};
    case FC_SHOWN_AS_DATE:
        if (fc_table_format_serial_date(value, builder->book->epoch_1904, date))
            return (struct fc_cell){.text = store_text(builder, date)};
        return fc_formatted_cell_unclear(builder, value, "it has a date's format, but is no date");
    case FC_SHOWN_AS_TIME:
        if (value >= 0)
            return (struct fc_cell){.text = fc_table_builder_add_time(builder, value * DAY_S)};
        break;
    case FC_SHOWN_HIDDEN:
        return fc_formatted_cell_unclear(builder, value, HIDDEN);
    case FC_SHOWN_UNCLEAR:
        break;
    }
    return fc_formatted_cell_unclear(builder, value, describe_unclear(builder, format, reason));
}

struct fc_cell fc_formatted_cell_of_text(struct fc_workbook_builder *builder, uint32_t text,
                                         uint32_t format)
{
    struct fc_format_section section;
    struct fc_buf shown = {};
    char reason[REASON_BYTES];
    if (!text || !fc_number_format_changes_text(fc_workbook_text(builder->book, format), &section))
        return (struct fc_cell){.text = text};

    const char *value = fc_workbook_text(builder->book, text);
    const bool is_clear = section.kind != FC_FORMAT_UNCLEAR;
    for (struct fc_span rest = section.code; rest.len > 0 && is_clear;) {
        const struct fc_span item = fc_format_code_take(&rest);
        fc_table_builder_append(builder, &shown,
                                item.data[0] == '@' ? fc_span_str(value)
                                                    : fc_format_code_literal(item));
    }
    struct fc_cell cell = {.text = fc_table_builder_add_text(builder, fc_buf_span(&shown))};
    if (!cell.text)
        cell = unclear_cell(builder, fc_workbook_text(builder->book, text),
                            is_clear ? HIDDEN : describe_unclear(builder, format, reason));
    fc_buf_finish(&shown);
    return cell;
}

void fc_formatted_cell_check_alternative(struct fc_workbook_builder *builder, struct fc_cell *cell,
                                         uint32_t format)
{
    const struct fc_workbook *book = builder->book;
    struct fc_shown other;
    if (cell->kind != FC_CELL_NUMBER)
        return;
    const char *unit = fc_cell_unit(book, cell);
    const double number = strtod(fc_cell_number(book, cell), nullptr);
    /* The stored value is gone, so a cell that was scaled in another way counts as unclear. */
    const double value = strchr(unit, '%') ? number / 100 : number;
    fc_number_format_show(fc_workbook_text(book, format), value, "", &other);
    if (other.kind == FC_SHOWN_AS_NUMBER && strtod(other.number, nullptr) == number &&
        strcmp(other.unit, unit) == 0)
        return;
    const uint16_t column = cell->column;
    const struct fc_cell unclear = fc_formatted_cell_unclear(
        builder, number, "conditional formatting may show it with another unit or scale");
    if (unclear.text)
        *cell = unclear;
    cell->column = column;
}
