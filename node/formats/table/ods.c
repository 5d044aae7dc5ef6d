/* ODS reader (OpenDocument 1.3, part 3, section 9). It streams content.xml, where tables contain
 * rows, rows contain cells, and cells contain paragraphs. A cell has a typed value in its
 * attributes, which is preferred, and its displayed text in the paragraphs. Runs of equal cells or
 * rows are stored once, with a repeat count. */
#include <stdlib.h>

#include "node/formats/table/formatted_cell.h"
#include "node/formats/table/ods_styles.h"
#include "node/formats/table/zip_package.h"

struct ods_reader {
    struct fc_workbook_builder *builder;
    struct fc_ods_styles styles;
    /* A cell without a style has its row's default, or else its column's. */
    fc_ods_style_name column_styles[FC_WORKSHEET_COLUMNS_MAX], row_style, cell_style;
    uint32_t styled_columns; /* the number of columns that the table has declared */
    /* The position of the current cell, and the repeat counts of the current row and cell. */
    uint32_t row, column, rows_repeated, columns_repeated;
    unsigned paragraphs;      /* the number of paragraphs read in the current cell */
    unsigned paragraph_depth; /* open elements within a paragraph, including itself */
    unsigned skipped_depth;   /* open elements within a skipped element, including itself */
    bool in_cell;
    bool is_uncalculated; /* the cell has a formula, and no value in its attributes */
    bool is_string, is_percentage;
    double value;             /* of a numeric cell */
    char currency[4];         /* the cell's currency attribute, or "" */
    struct fc_cell cell;      /* the current cell; `cell.text` stays 0 until a value is found */
    struct fc_buf text;       /* the cell's displayed text */
    struct fc_buf code;       /* a format code that is made from that text */
    uint32_t inferred_format; /* the last such code that was stored */
    size_t hidden_zeros;
};

static bool equals(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

/* Reads a repeat or span count, which is 1 by default and at most FC_WORKSHEET_ROWS_MAX. */
static uint32_t count_attribute(const char **attributes, const char *name)
{
    unsigned long count = strtoul(fc_package_attribute(attributes, name), nullptr, 10);
    if (count == 0)
        return 1;
    return count > FC_WORKSHEET_ROWS_MAX ? FC_WORKSHEET_ROWS_MAX : (uint32_t)count;
}

/* Advances a row or column number. It stops once it is beyond the limit, so that repeated empty
 * rows and columns cannot make it wrap around. */
static uint32_t advance(uint32_t position, uint32_t count)
{
    return position > FC_WORKSHEET_ROWS_MAX ? position : position + count;
}

static uint32_t store_text(struct ods_reader *reader, const char *text)
{
    return fc_table_builder_add_text(reader->builder, fc_span_str(text));
}

static fc_ods_style_name style_attribute(const char **attributes, const char *name)
{
    return fc_ods_styles_name(fc_package_attribute(attributes, name));
}

/* Starts a worksheet, which ODS calls a table. */
static void start_table(struct ods_reader *reader, const char **attributes)
{
    fc_table_builder_begin_worksheet(
        reader->builder, store_text(reader, fc_package_attribute(attributes, "name")),
        fc_ods_styles_hides_table(&reader->styles, style_attribute(attributes, "style-name")));
    reader->row = 1;
    reader->styled_columns = 0;
}

/* Whether a row or a column is hidden by hand ("collapse") or by a filter. */
static bool is_hidden(const char **attributes)
{
    const char *visibility = fc_package_attribute(attributes, "visibility");
    return equals(visibility, "collapse") || equals(visibility, "filter");
}

static void start_columns(struct ods_reader *reader, const char **attributes)
{
    const fc_ods_style_name style = style_attribute(attributes, "default-cell-style-name");
    for (uint32_t left = count_attribute(attributes, "number-columns-repeated");
         left > 0 && reader->styled_columns < FC_WORKSHEET_COLUMNS_MAX; left--) {
        reader->builder->hidden_columns[reader->styled_columns] = is_hidden(attributes);
        reader->column_styles[reader->styled_columns++] = style;
    }
}

/* Converts an ISO 8601 duration such as "PT10H30M00S" to seconds. */
static double parse_duration(const char *duration)
{
    double seconds = 0;
    for (const char *at = duration + strcspn(duration, "0123456789"); *at;) {
        char *unit;
        const double count = strtod(at, &unit);
        if (*unit == 'D')
            seconds += count * 24 * 60 * 60;
        else if (*unit == 'H')
            seconds += count * 60 * 60;
        else if (*unit == 'M')
            seconds += count * 60;
        else
            seconds += count;
        at = unit + strcspn(unit, "0123456789");
    }
    return seconds;
}

/* Sets the current cell from the value in its attributes, if there is one. The cell's type says
 * which attribute holds the value (section 19.385), though some programs set the others too. */
static void read_typed_value(struct ods_reader *reader, const char **attributes)
{
    const char *type = fc_package_attribute(attributes, "value-type");
    const char *date = fc_package_attribute(attributes, "date-value");
    const char *time = fc_package_attribute(attributes, "time-value");
    const char *boolean = fc_package_attribute(attributes, "boolean-value");
    const char *number = fc_package_attribute(attributes, "value");
    if (equals(type, "string")) {
        reader->cell.text = store_text(reader, fc_package_attribute(attributes, "string-value"));
        reader->is_string = true;
    } else if (equals(type, "boolean") && boolean[0]) {
        reader->cell.text =
            store_text(reader, equals(boolean, "true") || equals(boolean, "1") ? "TRUE" : "FALSE");
    } else if (equals(type, "time") && time[0] == 'P') {
        reader->cell.text = fc_table_builder_add_time(reader->builder, parse_duration(time));
    } else if (date[0]) {
        /* A date at midnight is stored without its time. */
        const char *midnight = strstr(date, "T00:00:00");
        reader->cell.text = fc_table_builder_add_text(
            reader->builder, fc_span(date, midnight ? (size_t)(midnight - date) : strlen(date)));
    } else if (number[0]) {
        reader->value = strtod(number, nullptr);
        reader->cell.kind = FC_CELL_NUMBER;
        reader->is_percentage = equals(type, "percentage");
        (void)snprintf(reader->currency, sizeof reader->currency, "%s",
                       fc_package_attribute(attributes, "currency"));
    }
    if (type[0])
        reader->is_uncalculated = false;
}

/* Whether LibreOffice has marked the cell as an error. fc_package_attribute() cannot be used,
 * because it ignores the prefix that distinguishes this attribute from office:value-type. */
static bool is_error(const char **attributes)
{
    for (const char **each = attributes; *each; each += 2)
        if (equals(each[0], "calcext:value-type") && equals(each[1], "error"))
            return true;
    return false;
}

static void start_cell(struct ods_reader *reader, const char **attributes)
{
    const char *formula = strchr(fc_package_attribute(attributes, "formula"), '='); /* "of:=..." */
    reader->cell = (struct fc_cell){.kind = is_error(attributes) ? FC_CELL_ERROR : FC_CELL_TEXT};
    reader->is_uncalculated = formula != nullptr;
    reader->is_string = false;
    if (formula)
        reader->cell.link = fc_table_builder_add_formula(reader->builder, reader->row,
                                                         reader->column, fc_span_str(formula + 1));
    if (reader->cell.kind != FC_CELL_ERROR)
        read_typed_value(reader, attributes);
    if (reader->cell.text || reader->cell.kind == FC_CELL_NUMBER)
        reader->cell_style = style_attribute(attributes, "style-name");

    reader->columns_repeated = count_attribute(attributes, "number-columns-repeated");
    /* A cell that is not merged gives a range of one cell, which the builder ignores. */
    const struct fc_cell_range merged = {
        .kind = FC_RANGE_MERGED,
        .first_row = reader->row,
        .last_row = reader->row + count_attribute(attributes, "number-rows-spanned") - 1,
        .first_column = reader->column,
        .last_column = reader->column + count_attribute(attributes, "number-columns-spanned") - 1};
    fc_table_builder_add_range(reader->builder, merged);

    reader->in_cell = true;
    reader->paragraphs = 0;
    fc_buf_clear(&reader->text);
}

static void start_in_paragraph(struct ods_reader *reader, const char *name, const char **attributes)
{
    if (equals(name, "a") && !reader->cell.link)
        reader->cell.link = fc_table_builder_add_link(
            reader->builder, fc_span_str(fc_package_attribute(attributes, "href")));
    else if (equals(name, "tab") || equals(name, "line-break"))
        fc_table_builder_append(reader->builder, &reader->text,
                                fc_span_str(equals(name, "tab") ? "\t" : "\n"));

    if (equals(name, "s")) { /* a run of `c` spaces */
        /* The modulo limits how much text one element can expand to. */
        const uint32_t spaces = count_attribute(attributes, "c") % 256;
        for (uint32_t i = 0; i < spaces; i++)
            fc_table_builder_append(reader->builder, &reader->text, fc_span_str(" "));
    }
}

static bool is_paragraph(const char *name)
{
    return equals(name, "p") || equals(name, "h");
}

/* Whether to ignore an element and its children. Only a cell's own paragraphs are its text, but
 * notes and drawings contain paragraphs too, and links to other files contain tables. */
static bool is_skipped(const struct ods_reader *reader, const char *name)
{
    static const char *const skipped_in_paragraph[] = {"annotation", "note", "ruby-text",
                                                       "frame",      "desc", nullptr};
    if (reader->paragraph_depth > 0)
        return is_paragraph(name) || fc_is_one_of(name, skipped_in_paragraph);
    if (reader->in_cell)
        return !is_paragraph(name) && !equals(name, "list") && !equals(name, "list-item");
    return is_paragraph(name) || equals(name, "shapes") || equals(name, "dde-links");
}

static void start_element(void *ctx, const char *name, const char **attributes)
{
    struct ods_reader *reader = ctx;
    if (reader->skipped_depth > 0 || is_skipped(reader, name)) {
        reader->skipped_depth++;
    } else if (reader->paragraph_depth > 0) {
        reader->paragraph_depth++;
        start_in_paragraph(reader, name, attributes);
    } else if (is_paragraph(name)) {
        reader->paragraph_depth = 1;
        if (reader->paragraphs > 0)
            fc_table_builder_append(reader->builder, &reader->text, fc_span_str("\n"));
        reader->paragraphs++;
    } else if (equals(name, "table-cell") || equals(name, "covered-table-cell")) {
        start_cell(reader, attributes);
    } else if (equals(name, "table-row")) {
        reader->rows_repeated = count_attribute(attributes, "number-rows-repeated");
        reader->row_style = style_attribute(attributes, "default-cell-style-name");
        reader->builder->is_row_hidden = is_hidden(attributes);
        reader->column = 0;
    } else if (equals(name, "table-column")) {
        start_columns(reader, attributes);
    } else if (equals(name, "table")) {
        start_table(reader, attributes);
    } else {
        fc_ods_styles_start(&reader->styles, name, attributes);
    }
}

static struct fc_ods_format format_at(struct ods_reader *reader, uint32_t column)
{
    fc_ods_style_name style = reader->cell_style ? reader->cell_style : reader->row_style;
    if (!style && column < reader->styled_columns)
        style = reader->column_styles[column];
    return fc_ods_styles_format(&reader->styles, style);
}

/* Reads a number by the text that the file has saved as its display. */
static struct fc_cell cell_as_displayed(struct ods_reader *reader)
{
    struct fc_workbook_builder *builder = reader->builder;
    fc_buf_clear(&reader->code);
    if (!fc_ods_data_style_infer(fc_buf_span(&reader->text), reader->value, reader->is_percentage,
                                 reader->currency, &reader->code))
        return fc_formatted_cell_unclear(builder, reader->value,
                                         "it shows another number than it holds");
    if (reader->code.failed && builder->err == FC_OK)
        builder->err = FC_E_NOMEM;
    const struct fc_span code = fc_buf_span(&reader->code);
    if (!fc_span_eq(code, fc_span_str(fc_workbook_text(builder->book, reader->inferred_format))))
        reader->inferred_format = fc_formatted_cell_add_code(builder, code);
    return fc_formatted_cell_of_number(builder, reader->value, reader->inferred_format,
                                       reader->currency);
}

/* A string's paragraphs are formatted already, but the value in its attribute is not. */
static struct fc_cell formatted_cell(struct ods_reader *reader, struct fc_ods_format format)
{
    struct fc_cell cell;
    if (reader->is_string)
        cell = fc_formatted_cell_of_text(reader->builder, reader->cell.text, format.code);
    else if (format.is_incomplete && (reader->text.len > 0 || !format.code))
        cell = cell_as_displayed(reader);
    else
        cell = fc_formatted_cell_of_number(reader->builder, reader->value, format.code,
                                           reader->currency);
    cell.link = reader->cell.link;
    return cell;
}

/* Stores the cell in each column that it repeats in. These may have different styles. */
static void add_formatted_cells(struct ods_reader *reader)
{
    struct fc_ods_format last = {};
    struct fc_cell cell = {};
    for (uint32_t i = 0; i < reader->columns_repeated && reader->builder->err == FC_OK; i++) {
        const struct fc_ods_format format = format_at(reader, reader->column + i);
        if (i == 0 || format.code != last.code || format.is_incomplete != last.is_incomplete)
            cell = formatted_cell(reader, format);
        /* Hidden zeros count towards the limit on cells, since they take as long. */
        if (!cell.text && ++reader->hidden_zeros > FC_WORKBOOK_CELLS_MAX)
            fc_table_builder_fail_damaged(reader->builder, "it repeats too many hidden zeros");
        last = format;
        fc_table_builder_add_cell(reader->builder, reader->row, reader->column + i, cell);
    }
}

static void add_plain_cells(struct ods_reader *reader)
{
    /* If the attributes gave no value, use the displayed text. A formula that has neither was never
     * calculated. */
    if (reader->is_uncalculated && !reader->cell.text && reader->paragraphs == 0)
        reader->cell = fc_table_builder_uncalculated(reader->builder, reader->cell.link);
    if (!reader->cell.text)
        reader->cell.text = fc_table_builder_add_text(reader->builder, fc_buf_span(&reader->text));
    for (uint32_t i = 0;
         reader->cell.text && i < reader->columns_repeated && reader->builder->err == FC_OK; i++)
        fc_table_builder_add_cell(reader->builder, reader->row, reader->column + i, reader->cell);
}

/* Stores the cell, unless it is `covered` by a merged cell. */
static void end_cell(struct ods_reader *reader, bool covered)
{
    const bool has_format =
        reader->cell.kind == FC_CELL_NUMBER || (reader->is_string && reader->cell.text);
    reader->in_cell = false;
    if (!covered && has_format)
        add_formatted_cells(reader);
    else if (!covered)
        add_plain_cells(reader);
    reader->column = advance(reader->column, reader->columns_repeated);
}

/* Copies the row's cells for each repetition of the row. */
static void end_row(struct ods_reader *reader)
{
    const struct fc_workbook *book = reader->builder->book;
    const struct fc_workbook_row last =
        book->row_count > 0 ? book->rows[book->row_count - 1] : (struct fc_workbook_row){};
    /* The builder stores no empty rows, so its last row may be an earlier one, or belong to the
     * previous worksheet. */
    bool has_cells = last.number == reader->row && last.worksheet + 1u == book->worksheet_count;
    for (uint32_t i = 1; has_cells && i < reader->rows_repeated && reader->builder->err == FC_OK;
         i++)
        for (uint32_t j = last.first; j < last.first + last.count; j++)
            fc_table_builder_add_cell(reader->builder, reader->row + i, book->cells[j].column,
                                      book->cells[j]);
    reader->row = advance(reader->row, reader->rows_repeated);
}

static void end_element(void *ctx, const char *name)
{
    struct ods_reader *reader = ctx;
    if (reader->skipped_depth > 0)
        reader->skipped_depth--;
    else if (reader->paragraph_depth > 0)
        reader->paragraph_depth--;
    else if (equals(name, "table-cell"))
        end_cell(reader, false);
    else if (equals(name, "covered-table-cell"))
        end_cell(reader, true);
    else if (equals(name, "table-row"))
        end_row(reader);
    else if (equals(name, "table"))
        fc_table_builder_end_worksheet(reader->builder);
    else
        fc_ods_styles_end(&reader->styles, name);
}

static void add_text(void *ctx, struct fc_span text)
{
    struct ods_reader *reader = ctx;
    if (reader->paragraph_depth > 0 && reader->skipped_depth == 0)
        fc_table_builder_append(reader->builder, &reader->text, text);
    else
        fc_ods_styles_text(&reader->styles, text);
}

void fc_table_read_ods(struct fc_workbook_builder *builder, struct fc_span bytes)
{
    struct ods_reader *reader = calloc(1, sizeof *reader);
    struct fc_package package = {.builder = builder, .zip = bytes};
    if (!reader) {
        builder->err = FC_E_NOMEM;
        return;
    }
    reader->builder = reader->styles.builder = builder;
    (void)fc_package_parse(&package, "styles.xml",
                           &(struct fc_package_events){&reader->styles, fc_ods_styles_start,
                                                       fc_ods_styles_end, fc_ods_styles_text});
    if (!fc_package_parse(
            &package, "content.xml",
            &(struct fc_package_events){reader, start_element, end_element, add_text}))
        fc_table_builder_fail_damaged(builder, "its content is missing");
    fc_ods_styles_finish(&reader->styles);
    fc_buf_finish(&reader->text);
    fc_buf_finish(&reader->code);
    free(reader);
}
