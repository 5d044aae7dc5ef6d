/* ODS reader (OpenDocument 1.3, part 3, section 9). */
#include <stdlib.h>

#include "node/formats/table/builder.h"
#include "node/formats/table/number_format.h"
#include "node/formats/table/zip_package.h"

struct reading {
    struct fc_workbook_builder *builder;
    char style[32];              /* the one being defined */
    struct fc_buf hidden_styles; /* their names, each in the size of `style` */
    uint32_t row, column, rows_repeated, columns_repeated;
    unsigned paragraphs, paragraph_depth, skipped_depth;
    bool in_cell;
    bool lacks_result; /* the cell has a formula, and no value in its attributes */
    bool is_percentage;
    char currency[FC_UNIT_BYTES]; /* that the cell states; may be "" */
    struct fc_cell cell;          /* its text is set if it has a typed value */
    struct fc_buf text;
};

static bool is(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static uint32_t count_of(const char **attributes, const char *name)
{
    unsigned long count = strtoul(fc_part_attribute(attributes, name), NULL, 10);
    return count == 0 ? 1 : count > FC_WORKSHEET_ROWS_MAX ? FC_WORKSHEET_ROWS_MAX : (uint32_t)count;
}

/* Stops beyond the limit, so that empty rows and columns cannot wrap around. */
static uint32_t advance(uint32_t position, uint32_t count)
{
    return position > FC_WORKSHEET_ROWS_MAX ? position : position + count;
}

static uint32_t store(struct reading *in, const char *text)
{
    return fc_table_builder_text(in->builder, fc_span_str(text));
}

static void start_table(struct reading *in, const char **attributes)
{
    const char *style = fc_part_attribute(attributes, "style-name");
    bool hidden = false;
    for (size_t at = 0; at < in->hidden_styles.len; at += sizeof in->style)
        hidden = hidden || is((const char *)in->hidden_styles.data + at, style);
    fc_table_builder_begin_worksheet(in->builder, store(in, fc_part_attribute(attributes, "name")),
                                     hidden);
    in->row = 1;
}

/* Reads an ISO 8601 duration such as "PT10H30M00S". */
static double seconds_of(const char *duration)
{
    double seconds = 0;
    for (const char *at = duration + strcspn(duration, "0123456789"); *at;) {
        char *unit;
        const double count = strtod(at, &unit);
        if (*unit == 'D')
            seconds += count * 24 * 60 * 60;
        else if (*unit == 'H')
            seconds += count * 60 * 60;
        else
            seconds += *unit == 'M' ? count * 60 : count;
        at = unit + strcspn(unit, "0123456789");
    }
    return seconds;
}

/* A cell's type says which attribute has its value (19.385). Some writers set others too. */
static void read_typed_value(struct reading *in, const char **attributes)
{
    const char *type = fc_part_attribute(attributes, "value-type");
    const char *date = fc_part_attribute(attributes, "date-value");
    const char *time = fc_part_attribute(attributes, "time-value");
    const char *truth = fc_part_attribute(attributes, "boolean-value");
    const char *number = fc_part_attribute(attributes, "value");
    if (is(type, "string")) {
        in->cell.text = store(in, fc_part_attribute(attributes, "string-value"));
    } else if (is(type, "boolean") && truth[0]) {
        in->cell.text = store(in, is(truth, "true") || is(truth, "1") ? "TRUE" : "FALSE");
    } else if (is(type, "time") && time[0] == 'P') {
        in->cell.text = fc_table_builder_time(in->builder, seconds_of(time));
    } else if (date[0]) {
        const char *midnight = strstr(date, "T00:00:00");
        in->cell.text = fc_table_builder_text(
            in->builder, fc_span(date, midnight ? (size_t)(midnight - date) : strlen(date)));
    } else if (number[0]) {
        in->cell.text = fc_table_builder_number(in->builder, strtod(number, NULL), 0, 0);
        in->cell.kind = FC_CELL_NUMBER;
        in->is_percentage = is(type, "percentage");
        (void)snprintf(in->currency, sizeof in->currency, "%s",
                       fc_part_attribute(attributes, "currency"));
    }
    in->lacks_result = in->lacks_result && !type[0];
}

static bool is_error(const char **attributes)
{
    for (const char **each = attributes; *each; each += 2)
        if (is(each[0], "calcext:value-type") && is(each[1], "error"))
            return true;
    return false;
}

static void start_cell(struct reading *in, const char **attributes)
{
    const char *formula = strchr(fc_part_attribute(attributes, "formula"), '='); /* "of:=..." */
    in->cell = (struct fc_cell){.kind = is_error(attributes) ? FC_CELL_ERROR : FC_CELL_TEXT};
    in->lacks_result = formula != NULL;
    if (formula)
        in->cell.link =
            fc_table_builder_formula(in->builder, in->row, in->column, fc_span_str(formula + 1));
    if (in->cell.kind != FC_CELL_ERROR)
        read_typed_value(in, attributes);
    in->columns_repeated = count_of(attributes, "number-columns-repeated");
    const struct fc_cell_range merged = {
        .kind = FC_RANGE_MERGED,
        .first_row = in->row,
        .last_row = in->row + count_of(attributes, "number-rows-spanned") - 1,
        .first_column = in->column,
        .last_column = in->column + count_of(attributes, "number-columns-spanned") - 1};
    fc_table_builder_range(in->builder, merged);
    in->in_cell = true;
    in->paragraphs = 0;
    fc_buf_clear(&in->text);
}

static void start_in_paragraph(struct reading *in, const char *name, const char **attributes)
{
    if (is(name, "a") && !in->cell.link)
        in->cell.link =
            fc_table_builder_link(in->builder, fc_span_str(fc_part_attribute(attributes, "href")));
    else if (is(name, "tab") || is(name, "line-break"))
        fc_table_builder_append(in->builder, &in->text, fc_span_str(is(name, "tab") ? "\t" : "\n"));
    for (uint32_t i = is(name, "s") ? count_of(attributes, "c") % 256 : 0; i > 0; i--)
        fc_table_builder_append(in->builder, &in->text, fc_span_str(" "));
}

static bool is_paragraph(const char *name)
{
    return is(name, "p") || is(name, "h");
}

/* Only a cell's own paragraphs are its text. Notes and drawings of every shape have paragraphs too,
 * and links to other files have tables. */
static bool is_skipped(const struct reading *in, const char *name)
{
    static const char *const within_text[] = {"annotation", "note", "ruby-text",
                                              "frame",      "desc", NULL};
    if (in->paragraph_depth > 0)
        return is_paragraph(name) || fc_is_one_of(name, within_text);
    if (in->in_cell)
        return !is_paragraph(name) && !is(name, "list") && !is(name, "list-item");
    return is_paragraph(name) || is(name, "shapes") || is(name, "dde-links");
}

static void start_element(void *ctx, const char *name, const char **attributes)
{
    struct reading *in = ctx;
    if (in->skipped_depth > 0 || is_skipped(in, name)) {
        in->skipped_depth++;
    } else if (in->paragraph_depth > 0) {
        in->paragraph_depth++;
        start_in_paragraph(in, name, attributes);
    } else if (is_paragraph(name)) {
        in->paragraph_depth = 1;
        fc_table_builder_append(in->builder, &in->text, fc_span("\n", in->paragraphs++ > 0));
    } else if (is(name, "table-cell") || is(name, "covered-table-cell")) {
        start_cell(in, attributes);
    } else if (is(name, "table-row")) {
        in->rows_repeated = count_of(attributes, "number-rows-repeated");
        in->column = 0;
    } else if (is(name, "table")) {
        start_table(in, attributes);
    } else if (is(name, "style")) {
        (void)snprintf(in->style, sizeof in->style, "%s", fc_part_attribute(attributes, "name"));
    } else if (is(name, "table-properties") &&
               is(fc_part_attribute(attributes, "display"), "false")) {
        fc_table_builder_append(in->builder, &in->hidden_styles,
                                fc_span(in->style, sizeof in->style));
    }
}

/* A number that is shown as "007" or "1,10" keeps those zeros. */
static void keep_zeros(struct reading *in)
{
    char shown[40] = "";
    if (in->text.len == 0 || in->text.len >= sizeof shown)
        return;
    memcpy(shown, in->text.data, in->text.len);
    char *end = shown + strspn(shown, "0123456789");
    if (end > shown && (*end == ',' || *end == '.')) {
        *end++ = '.';
        end += strspn(end, "0123456789");
    }
    if (!*end &&
        strtod(shown, NULL) == strtod(fc_workbook_text(in->builder->book, in->cell.text), NULL))
        in->cell.text = store(in, shown);
}

static void read_unit(struct reading *in)
{
    char unit[FC_UNIT_BYTES];
    fc_number_displayed_unit(fc_buf_span(&in->text), in->currency, unit);
    in->cell.unit = in->is_percentage ? 0 : fc_table_builder_unit(in->builder, unit);
}

static void end_cell(struct reading *in, bool covered)
{
    in->in_cell = false;
    if (in->cell.kind == FC_CELL_NUMBER) {
        keep_zeros(in);
        read_unit(in);
    }
    if (in->lacks_result && !in->cell.text && in->paragraphs == 0)
        in->cell = fc_table_builder_uncalculated(in->builder, in->cell.link);
    if (!in->cell.text)
        in->cell.text = fc_table_builder_text(in->builder, fc_buf_span(&in->text));
    for (uint32_t i = 0;
         i < in->columns_repeated && in->cell.text && !covered && in->builder->err == FC_OK; i++)
        fc_table_builder_cell(in->builder, in->row, in->column + i, in->cell);
    in->column = advance(in->column, in->columns_repeated);
}

static void end_row(struct reading *in)
{
    const struct fc_workbook *book = in->builder->book;
    const struct fc_workbook_row last =
        book->row_count > 0 ? book->rows[book->row_count - 1] : (struct fc_workbook_row){0};
    bool filled = last.number == in->row && last.worksheet + 1u == book->worksheet_count;
    for (uint32_t i = 1; filled && i < in->rows_repeated && in->builder->err == FC_OK; i++)
        for (uint32_t j = last.first; j < last.first + last.count; j++)
            fc_table_builder_cell(in->builder, in->row + i, book->cells[j].column, book->cells[j]);
    in->row = advance(in->row, in->rows_repeated);
}

static void end_element(void *ctx, const char *name)
{
    struct reading *in = ctx;
    if (in->skipped_depth > 0)
        in->skipped_depth--;
    else if (in->paragraph_depth > 0)
        in->paragraph_depth--;
    else if (is(name, "table-cell") || is(name, "covered-table-cell"))
        end_cell(in, name[0] == 'c');
    else if (is(name, "table-row"))
        end_row(in);
    else if (is(name, "table"))
        fc_table_builder_end_worksheet(in->builder);
}

static void add_text(void *ctx, struct fc_span text)
{
    struct reading *in = ctx;
    if (in->paragraph_depth > 0 && in->skipped_depth == 0)
        fc_table_builder_append(in->builder, &in->text, text);
}

void fc_read_ods(struct fc_workbook_builder *builder, struct fc_span bytes)
{
    struct reading in = {.builder = builder};
    struct fc_package package = {.builder = builder, .zip = bytes};
    const struct fc_part_events events = {&in, start_element, end_element, add_text};
    if (!fc_package_parse(&package, "content.xml", &events))
        fc_table_builder_damaged(builder, "its content is missing");
    fc_buf_finish(&in.hidden_styles);
    fc_buf_finish(&in.text);
}
