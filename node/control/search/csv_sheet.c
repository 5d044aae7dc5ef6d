#include "node/control/search/csv_sheet.h"

#include <assert.h>

#include "node/control/i18n/locale.h"
#include "node/control/rpc/entry_warnings.h"
#include "store/util/append.h"

void fc_csv_sheet_init(struct fc_csv_sheet *sheet, const struct fc_words *words)
{
    *sheet = (struct fc_csv_sheet){.words = words};
    sheet->writer.separator = fc_locale_has_decimal_comma(words) ? ';' : ',';
}

void fc_csv_sheet_finish(struct fc_csv_sheet *sheet)
{
    fc_buf_finish(&sheet->writer.body);
    fc_buf_finish(&sheet->cell);
    fc_arena_finish(&sheet->arena);
}

void fc_csv_sheet_add(struct fc_csv_sheet *sheet, const char *text)
{
    if (!text)
        return;
    if (sheet->cell.len > 0)
        fc_buf_text(&sheet->cell, " · ");
    fc_buf_text(&sheet->cell, text);
}

void fc_csv_sheet_text(struct fc_csv_sheet *sheet, const char *text)
{
    assert(sheet->cell_count < FC_CSV_CELLS);
    fc_csv_sheet_add(sheet, text);
    const char *copy = fc_arena_copy(&sheet->arena, fc_buf_span(&sheet->cell));
    sheet->failed |= !copy || sheet->cell.failed;
    sheet->cells[sheet->cell_count++] = copy;
    fc_buf_clear(&sheet->cell);
}

void fc_csv_sheet_heading(struct fc_csv_sheet *sheet, const char *label, const char *unit)
{
    fc_csv_sheet_add(sheet, label);
    if (unit[0])
        fc_buf_format(&sheet->cell, " (%s)", unit);
    fc_csv_sheet_text(sheet, nullptr);
}

static void put_digits(struct fc_csv_sheet *sheet, char *digits)
{
    char *point = strchr(digits, '.');
    if (point && sheet->writer.separator != ',')
        *point = ',';
    fc_csv_sheet_text(sheet, digits);
}

void fc_csv_sheet_number(struct fc_csv_sheet *sheet, double number, int decimals)
{
    char digits[48];
    (void)snprintf(digits, sizeof digits, "%.*f", decimals, number);
    put_digits(sheet, digits);
}

void fc_csv_sheet_attribute(struct fc_csv_sheet *sheet, const struct fc_attribute_values *values,
                            enum fc_attribute attribute)
{
    char storage[FC_ATTRIBUTE_TEXT_BYTES], text[FC_ATTRIBUTE_TEXT_BYTES] = "";
    if (values && values->of[attribute].is_known)
        (void)snprintf(text, sizeof text, "%s",
                       fc_attribute_text(attribute, &values->of[attribute], storage));
    if (fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY)
        put_digits(sheet, text);
    else
        fc_csv_sheet_text(sheet, text);
}

void fc_csv_sheet_marks(struct fc_csv_sheet *sheet, const struct fc_fact_rows *rows,
                        uint32_t warnings, bool is_restricted)
{
    for (unsigned i = 0; i < FC_WARNINGS; i++)
        if (warnings >> i & 1)
            fc_csv_sheet_add(sheet,
                             fc_word_of(sheet->words, "state", fc_span_str(fc_warnings[i].name)));
    if (is_restricted)
        fc_csv_sheet_add(sheet, fc_word(sheet->words, "state.restricted"));
    for (uint32_t i = 0; i < rows->mark_count; i++) {
        const struct fc_row_item *mark = &rows->marks[i];
        fc_csv_sheet_add(sheet, mark->text ? mark->text : mark->warning);
        if (mark->text && mark->warning)
            fc_buf_format(&sheet->cell, " (%s)", mark->warning);
    }
    for (uint32_t i = 0; i < rows->remarks.count; i++)
        fc_csv_sheet_add(sheet, rows->remarks.items[i]);
    fc_csv_sheet_text(sheet, nullptr);
}

void fc_csv_sheet_attribute_headings(struct fc_csv_sheet *sheet)
{
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
        fc_csv_sheet_heading(sheet,
                             fc_word_of(sheet->words, "field", fc_span_str(fc_attributes[i].name)),
                             fc_attribute_unit_symbol((enum fc_attribute)i));
}

void fc_csv_sheet_attributes(struct fc_csv_sheet *sheet, const struct fc_attribute_values *values)
{
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
        fc_csv_sheet_attribute(sheet, values, (enum fc_attribute)i);
}

void fc_csv_sheet_cost(struct fc_csv_sheet *sheet, struct fc_span monthly, const char *currency)
{
    struct fc_json_value *listed = nullptr;
    if (monthly.len > 0)
        sheet->failed |= fc_json_parse(monthly, &listed, nullptr) != FC_OK;
    const struct fc_json_value *money = listed;
    const char *own = fc_json_get_text(listed, "currency");
    if (currency && own && strcmp(own, currency) != 0)
        money = fc_json_get(listed, "converted");
    if (money)
        fc_csv_sheet_number(sheet, fc_json_as_real(fc_json_get(money, "amount")), 2);
    else
        fc_csv_sheet_text(sheet, nullptr);
    fc_csv_sheet_text(sheet, fc_json_get_text(money, "currency"));
    fc_json_free(listed);
}

void fc_csv_sheet_end_row(struct fc_csv_sheet *sheet)
{
    fc_table_writer_row(&sheet->writer, sheet->cells, sheet->cell_count);
    sheet->cell_count = 0;
    fc_arena_clear(&sheet->arena);
}

enum fc_err fc_csv_sheet_flush(struct fc_csv_sheet *sheet, struct fc_buf *out)
{
    sheet->failed |= sheet->writer.body.failed;
    fc_buf_put(out, fc_buf_span(&sheet->writer.body));
    fc_buf_clear(&sheet->writer.body);
    return sheet->failed ? FC_E_NOMEM : fc_buf_check(out);
}
