/* XLSX reader (ECMA-376, part 1, section 18). An XLSX file is a zip "package" of XML files, called
 * parts. Each part may have a relationship file, which maps ids to other parts or to URLs. The
 * reader follows these to the workbook, its styles and shared strings, and then each worksheet.
 *
 * Shared strings are a list of texts that cells refer to by index. A "table" is a range within a
 * worksheet that has a part of its own; it is read only to find its total rows. */
#include <stdlib.h>

#include "node/formats/table/formatted_cell.h"
#include "node/formats/table/xlsx_styles.h"
#include "store/util/ascii.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/text/words.h"

enum {
    PATH_BYTES = 512,
    RANGE_BYTES = sizeof "XFD1048576:XFD1048576",
    TABLES_MAX = 1000, /* in a worksheet; further ones are not examined */
};

/* The state of reading one file. The XML callbacks of all parts share it. Names, paths and strings
 * are uint32_t offsets, which fc_workbook_text resolves. */
struct xlsx_reader {
    struct fc_package package;
    struct fc_workbook_builder *builder;

    /* The relationship file that was read last. The map leads from the first 8 bytes of the hash of
     * a relationship's id to the text offset of its target. */
    struct fc_hash_map targets;
    uint32_t workbook_path, strings_path, styles_path;

    /* The worksheets that the workbook lists. */
    struct {
        uint32_t name, path;
        bool hidden;
    } sheets[FC_WORKSHEETS_MAX + 1]; /* one extra, so that the builder reports the excess */
    size_t sheet_count;
    uint32_t table_paths[TABLES_MAX]; /* of the current worksheet */
    size_t table_count;
    /* The workbook asks to be recalculated on loading, so a formula's result of 0 is only a
     * placeholder. */
    bool uncalculated;

    /* A cell without a style has its row's or its column's number format, as in LibreOffice. But
     * Excel leaves out the style of a cell whose format is "General", wherever it is. */
    bool is_from_excel;
    struct fc_xlsx_styles styles;
    uint32_t column_formats[FC_WORKSHEET_COLUMNS_MAX], row_format;
    uint32_t styled_columns; /* <col> elements have covered those before this one */
    bool row_has_format;
    struct fc_buf conditional_ranges; /* of the current <conditionalFormatting> */
    bool in_phonetic;                 /* inside <rPh>, a pronunciation hint */

    uint32_t *strings; /* the shared strings */
    size_t string_count, string_cap;

    /* The current cell or shared string. */
    struct fc_buf value, formula;
    struct fc_buf *collecting; /* which of the two receives character data, or NULL */
    uint32_t row, column, next_column;
    char type[12]; /* the cell's `t` attribute; see value_of_cell() */
    uint32_t format;
    bool has_value, has_formula; /* the element was present, even if it was empty */
};

static bool equals(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static bool is_true(const char *value)
{
    return equals(value, "1") || equals(value, "true");
}

static uint32_t store_text(struct xlsx_reader *reader, const char *text)
{
    return fc_table_builder_add_text(reader->builder, fc_span_str(text));
}

/* Returns the offset of a relationship's target, or 0 if the id is unknown. */
static uint32_t target_of(const struct xlsx_reader *reader, const char *id)
{
    struct fc_hash key = fc_hash("fedcat.xlsx", fc_span_str(id));
    const uint32_t *target = fc_hash_map_get(&reader->targets, fc_span(key.b, 8));
    return target ? *target : 0;
}

/* Handles an element of a relationship file. Parts that are found by their type are noted directly.
 * All others, such as worksheets and hyperlinks, are referred to by id and go into `targets`. */
static void start_relationship(void *ctx, const char *name, const char **attributes)
{
    struct xlsx_reader *reader = ctx;
    const char *id = fc_package_attribute(attributes, "Id");
    const char *type = strrchr(fc_package_attribute(attributes, "Type"), '/');
    if (!equals(name, "Relationship") || !type || target_of(reader, id))
        return;
    uint32_t target = store_text(reader, fc_package_attribute(attributes, "Target"));
    struct fc_hash key = fc_hash("fedcat.xlsx", fc_span_str(id));
    if (equals(type, "/officeDocument"))
        reader->workbook_path = target;
    else if (equals(type, "/sharedStrings"))
        reader->strings_path = target;
    else if (equals(type, "/styles"))
        reader->styles_path = target;
    else if (equals(type, "/table") && reader->table_count < TABLES_MAX)
        reader->table_paths[reader->table_count++] = target;
    else if (target)
        reader->builder->err =
            fc_hash_map_add(&reader->targets, fc_span(key.b, 8), &target, sizeof target);
}

/* Returns the length of the path's folder, including its final slash, or 0 if it has none. */
static int folder_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? (int)(slash - path) + 1 : 0;
}

/* Replaces the current relationships with those of `part`, which is "" for the package itself. */
static void read_relationships(struct xlsx_reader *reader, const char *part)
{
    char path[PATH_BYTES + 16];
    int folder = folder_length(part);
    (void)snprintf(path, sizeof path, "%.*s_rels/%s.rels", folder, part, part + folder);
    fc_hash_map_finish(&reader->targets);
    reader->table_count = 0;
    (void)fc_package_parse(&reader->package, path,
                           &(struct fc_package_events){.ctx = reader, .start = start_relationship});
}

/* Resolves a relationship's target against the path of the part `from`. Returns `out`. */
static const char *resolve_path(const struct xlsx_reader *reader, const char *from, uint32_t target,
                                char out[PATH_BYTES])
{
    const char *path = fc_workbook_text(reader->builder->book, target);
    int folder = path[0] == '/' ? 0 : folder_length(from);
    /* Each leading "../" removes the last component of the folder. */
    for (; folder > 0 && strncmp(path, "../", 3) == 0; path += 3) {
        const char *slash = memrchr(from, '/', (size_t)folder - 1);
        folder = slash ? (int)(slash - from) + 1 : 0;
    }
    if (path[0] == '/')
        path++;
    (void)snprintf(out, PATH_BYTES, "%.*s%s", folder, from, path);
    return out;
}

static void start_workbook(void *ctx, const char *name, const char **attributes)
{
    struct xlsx_reader *reader = ctx;
    if (equals(name, "workbookPr") && is_true(fc_package_attribute(attributes, "date1904"))) {
        reader->builder->book->epoch_1904 = true;
    } else if (equals(name, "fileVersion")) {
        reader->is_from_excel = equals(fc_package_attribute(attributes, "appName"), "xl");
    } else if (equals(name, "calcPr")) {
        reader->uncalculated = is_true(fc_package_attribute(attributes, "fullCalcOnLoad"));
    } else if (equals(name, "sheet") && reader->sheet_count <= FC_WORKSHEETS_MAX) {
        reader->sheets[reader->sheet_count].name =
            store_text(reader, fc_package_attribute(attributes, "name"));
        reader->sheets[reader->sheet_count].path =
            target_of(reader, fc_package_attribute(attributes, "id"));
        reader->sheets[reader->sheet_count++].hidden =
            strcasestr(fc_package_attribute(attributes, "state"), "hidden") != nullptr;
    }
}

enum { ESCAPE_BYTES = sizeof "_x000D_" - 1 };

/* Returns the code point of the escape that `text` starts with, or 0 if there is no valid one. */
static int parse_escape(const uint8_t *text, size_t len)
{
    char digits[5] = "";
    uint8_t code[2];
    if (text[0] != '_' || len < ESCAPE_BYTES || text[1] != 'x' || text[ESCAPE_BYTES - 1] != '_')
        return 0;
    for (size_t i = 0; i < 4; i++)
        digits[i] = (char)(text[2 + i] | 0x20); /* to lower case */
    if (fc_unhex(digits, code, 2) != FC_OK)
        return 0;
    const bool is_surrogate = (code[0] & 0xf8) == 0xd8;
    return is_surrogate ? 0 : code[0] << 8 | code[1];
}

/* Decodes escapes such as _x000D_ in the current value, in place, and stores the result. */
static uint32_t store_string(struct xlsx_reader *reader)
{
    uint8_t *text = reader->value.data;
    size_t len = 0;
    for (size_t at = 0; at < reader->value.len;) {
        const int point = parse_escape(text + at, reader->value.len - at);
        if (point) {
            len += fc_character_write(point, (char *)text + len);
            at += ESCAPE_BYTES;
        } else {
            text[len++] = text[at++];
        }
    }
    return fc_table_builder_add_text(reader->builder, fc_span(text, len));
}

/* Parses a cell reference such as "AB12". Returns the text after it, or NULL if it is invalid. */
static const char *read_reference(const char *text, uint32_t *row, uint32_t *column)
{
    uint32_t letters = 0;
    char *end;
    /* The letters are a number in base 26, in which A is 1. `| 0x20` converts to lower case. */
    for (; fc_ascii_letter((uint8_t)*text) && letters <= FC_WORKSHEET_COLUMNS_MAX; text++)
        letters = 26 * letters + (uint32_t)((*text | 0x20) - 'a' + 1);
    unsigned long number = strtoul(text, &end, 10);
    if (letters == 0 || number == 0 || number > INT32_MAX)
        return nullptr;
    *row = (uint32_t)number;
    *column = letters - 1;
    return end;
}

/* Parses the "A1" or "A1:C4" that the text starts with into `range`. */
static bool read_range(const char *text, struct fc_cell_range *range)
{
    const char *rest = read_reference(text, &range->first_row, &range->first_column);
    range->last_row = range->first_row;
    range->last_column = range->first_column;
    return rest &&
           (*rest != ':' || read_reference(rest + 1, &range->last_row, &range->last_column));
}

static void add_range(struct xlsx_reader *reader, const char **attributes,
                      struct fc_cell_range range)
{
    if (read_range(fc_package_attribute(attributes, "ref"), &range))
        fc_table_builder_add_range(reader->builder, range);
}

/* Handles <table>. Its last "totalsRowCount" rows are totals (section 18.5.1.2). The count is
 * ignored unless it leaves at least one other row in the table. */
static void start_table(void *ctx, const char *name, const char **attributes)
{
    struct xlsx_reader *reader = ctx;
    struct fc_cell_range range = {.kind = FC_RANGE_TOTALS};
    const unsigned long totals =
        strtoul(fc_package_attribute(attributes, "totalsRowCount"), nullptr, 10);
    if (!equals(name, "table") || !read_range(fc_package_attribute(attributes, "ref"), &range))
        return;
    if (totals > 0 && totals < range.last_row && range.last_row - totals >= range.first_row) {
        range.first_row = range.last_row + 1 - (uint32_t)totals;
        fc_table_builder_add_range(reader->builder, range);
    }
}

/* Handles <hyperlink>. Its URL is the target of a relationship, but any fragment is in the
 * attribute "location". */
static void add_link(struct xlsx_reader *reader, const char **attributes)
{
    uint32_t link = target_of(reader, fc_package_attribute(attributes, "id"));
    const char *fragment = fc_package_attribute(attributes, "location");
    if (link && fragment[0]) {
        fc_buf_clear(&reader->value);
        fc_table_builder_append(reader->builder, &reader->value,
                                fc_span_str(fc_workbook_text(reader->builder->book, link)));
        fc_table_builder_append(reader->builder, &reader->value, fc_span_str("#"));
        fc_table_builder_append(reader->builder, &reader->value, fc_span_str(fragment));
        link = fc_table_builder_add_text(reader->builder, fc_buf_span(&reader->value));
    }
    if (link)
        add_range(reader, attributes, (struct fc_cell_range){.kind = FC_RANGE_LINK, .text = link});
}

/* Handles <cfRule>, which applies to a list of ranges such as "A1:A9 C1". */
static void start_rule(struct xlsx_reader *reader, const char **attributes)
{
    struct fc_cell_range range = {.kind = FC_RANGE_FORMAT};
    range.text = fc_xlsx_styles_conditional_format(&reader->styles,
                                                   fc_package_attribute(attributes, "dxfId"));
    struct fc_span rest = fc_buf_span(&reader->conditional_ranges);
    while (range.text && rest.len > 0 && reader->builder->err == FC_OK) {
        const struct fc_span text = fc_span_take(&rest, ' ');
        if (text.len == 0 || text.len > RANGE_BYTES ||
            !read_range((const char *)text.data, &range) || range.last_row < range.first_row ||
            range.last_column < range.first_column)
            return;
        fc_table_builder_add_range(reader->builder, range);
    }
}

static void start_conditional_formatting(struct xlsx_reader *reader, const char **attributes)
{
    const char *ranges = fc_package_attribute(attributes, "sqref");
    fc_buf_clear(&reader->conditional_ranges);
    fc_table_builder_append(reader->builder, &reader->conditional_ranges,
                            fc_span(ranges, strlen(ranges) + 1));
}

/* Handles <col>, whose bounds count from 1. These elements come in order and do not overlap. */
/* Whether a row or a column is hidden. `extent` names the attribute with its height or width. */
static bool is_hidden(const char **attributes, const char *extent)
{
    const char *size = fc_package_attribute(attributes, extent);
    return is_true(fc_package_attribute(attributes, "hidden")) ||
           (size[0] && !strpbrk(size, "123456789"));
}

static void start_columns(struct xlsx_reader *reader, const char **attributes)
{
    const unsigned long first = strtoul(fc_package_attribute(attributes, "min"), nullptr, 10);
    const unsigned long last = strtoul(fc_package_attribute(attributes, "max"), nullptr, 10);
    const uint32_t format =
        fc_xlsx_styles_format(&reader->styles, fc_package_attribute(attributes, "style"));
    while (reader->styled_columns < last && reader->styled_columns < FC_WORKSHEET_COLUMNS_MAX) {
        const uint32_t column = reader->styled_columns++;
        reader->column_formats[column] = column + 1 >= first ? format : 0;
        reader->builder->hidden_columns[column] =
            column + 1 >= first && is_hidden(attributes, "width");
    }
}

static void start_row(struct xlsx_reader *reader, const char **attributes)
{
    const uint32_t number = (uint32_t)strtoul(fc_package_attribute(attributes, "r"), nullptr, 10);
    reader->row = number ? number : reader->row + 1;
    reader->next_column = 0;
    reader->builder->is_row_hidden = is_hidden(attributes, "ht");
    reader->row_has_format = is_true(fc_package_attribute(attributes, "customFormat"));
    reader->row_format =
        fc_xlsx_styles_format(&reader->styles, fc_package_attribute(attributes, "s"));
}

/* `style` is the cell's attribute "s". */
static uint32_t format_of_cell(const struct xlsx_reader *reader, const char *style)
{
    const bool inherits = !style[0] && !reader->is_from_excel;
    if (inherits && reader->row_has_format)
        return reader->row_format;
    if (inherits && reader->column < reader->styled_columns)
        return reader->column_formats[reader->column];
    return fc_xlsx_styles_format(&reader->styles, style);
}

static void start_cell(struct xlsx_reader *reader, const char **attributes)
{
    /* The attribute "r" gives the cell's position. Without it, the cell follows the previous
     * one. */
    reader->column = reader->next_column;
    (void)read_reference(fc_package_attribute(attributes, "r"), &reader->row, &reader->column);
    reader->next_column = reader->column + 1;
    (void)snprintf(reader->type, sizeof reader->type, "%s", fc_package_attribute(attributes, "t"));
    reader->format = format_of_cell(reader, fc_package_attribute(attributes, "s"));
    reader->has_value = reader->has_formula = false;
    fc_buf_clear(&reader->value);
    fc_buf_clear(&reader->formula);
}

/* Converts the current cell according to its type: "s" is the index of a shared string, "b" a
 * boolean, "d" an ISO date, "e" an error, and "n" or none a number. Any other type is text. */
static struct fc_cell value_of_cell(struct xlsx_reader *reader)
{
    char text[64] = "", *end;
    if (reader->value.len > 0 && reader->value.len < sizeof text)
        memcpy(text, reader->value.data, reader->value.len);
    double number = strtod(text, &end);
    bool numeric = end > text && !*end;

    if (equals(reader->type, "s") && reader->value.len > 0) {
        if (numeric && number >= 0 && number < (double)reader->string_count)
            return fc_formatted_cell_of_text(reader->builder, reader->strings[(size_t)number],
                                             reader->format);
        fc_table_builder_fail_damaged(reader->builder, "a cell refers to a missing string");
    }
    if (equals(reader->type, "b") && numeric)
        return (struct fc_cell){.text = store_text(reader, number != 0 ? "TRUE" : "FALSE")};
    /* A date at midnight is stored without its time. */
    if (equals(reader->type, "d") && strncmp(text + strlen("2026-03-01"), "T00:00:00", 9) == 0)
        reader->value.len = strlen("2026-03-01");
    if (equals(reader->type, "e") || equals(reader->type, "d"))
        return (struct fc_cell){.text = store_string(reader),
                                .kind = equals(reader->type, "e") ? FC_CELL_ERROR : FC_CELL_TEXT};
    if (!numeric || (reader->type[0] && !equals(reader->type, "n")))
        return fc_formatted_cell_of_text(reader->builder, store_string(reader), reader->format);
    return fc_formatted_cell_of_number(reader->builder, number, reader->format, "");
}

/* Stores the current cell. Formulas are never evaluated here: the cell gets the result that was
 * saved in the file. If no result was saved, the cell becomes the formula's hyperlink, or else an
 * error value. */
static void end_cell(struct xlsx_reader *reader)
{
    uint32_t link = fc_table_builder_add_formula(reader->builder, reader->row, reader->column,
                                                 fc_buf_span(&reader->formula));
    bool placeholder =
        reader->uncalculated && fc_span_eq(fc_buf_span(&reader->value), fc_span_str("0"));
    /* An empty <v> is a real result only in a formula that returns a string (type "str"). */
    bool no_result = reader->value.len == 0 && !(reader->has_value && equals(reader->type, "str"));
    struct fc_cell cell;
    if (reader->has_formula && (placeholder || no_result))
        cell = fc_table_builder_uncalculated(reader->builder, link);
    else
        cell = value_of_cell(reader);
    cell.link = link;
    fc_table_builder_add_cell(reader->builder, reader->row, reader->column, cell);
}

/* Handles the elements of worksheets and of the shared strings: <c> is a cell, <v> its value, <f>
 * its formula, <t> text, and <si> a shared string. */
static void start_element(void *ctx, const char *name, const char **attributes)
{
    struct xlsx_reader *reader = ctx;
    if (equals(name, "c")) {
        start_cell(reader, attributes);
    } else if (equals(name, "v") || (equals(name, "t") && !reader->in_phonetic)) {
        reader->collecting = &reader->value;
        reader->has_value = true;
    } else if (equals(name, "f")) {
        reader->collecting = &reader->formula;
        reader->has_formula = true;
    } else if (equals(name, "row")) {
        start_row(reader, attributes);
    } else if (equals(name, "si")) {
        fc_buf_clear(&reader->value);
    } else if (equals(name, "rPh")) {
        reader->in_phonetic = true;
    } else if (equals(name, "mergeCell")) {
        add_range(reader, attributes, (struct fc_cell_range){.kind = FC_RANGE_MERGED});
    } else if (equals(name, "hyperlink")) {
        add_link(reader, attributes);
    } else if (equals(name, "col")) {
        start_columns(reader, attributes);
    } else if (equals(name, "conditionalFormatting")) {
        start_conditional_formatting(reader, attributes);
    } else if (equals(name, "cfRule")) {
        start_rule(reader, attributes);
    }
}

static void end_shared_string(struct xlsx_reader *reader)
{
    if (fc_spill_room(reader->strings, reader->string_count, reader->string_cap))
        reader->strings[reader->string_count++] = store_string(reader);
    else
        reader->builder->err = FC_E_NOMEM;
}

static void end_element(void *ctx, const char *name)
{
    struct xlsx_reader *reader = ctx;
    reader->collecting = nullptr;
    if (equals(name, "c"))
        end_cell(reader);
    else if (equals(name, "rPh"))
        reader->in_phonetic = false;
    else if (equals(name, "si"))
        end_shared_string(reader);
}

static void add_text(void *ctx, struct fc_span text)
{
    struct xlsx_reader *reader = ctx;
    if (reader->collecting)
        fc_table_builder_append(reader->builder, reader->collecting, text);
}

static void read_tables(struct xlsx_reader *reader, const char *worksheet)
{
    char path[PATH_BYTES];
    for (size_t i = 0; i < reader->table_count && reader->builder->err == FC_OK; i++)
        (void)fc_package_parse(&reader->package,
                               resolve_path(reader, worksheet, reader->table_paths[i], path),
                               &(struct fc_package_events){.ctx = reader, .start = start_table});
}

/* Reads the workbook's list of worksheets, then the styles and shared strings, and finally the
 * worksheets, whose cells refer to both. */
static void read_parts(struct xlsx_reader *reader)
{
    const struct fc_package_events cell_events = {reader, start_element, end_element, add_text};
    char workbook[PATH_BYTES] = "xl/workbook.xml", path[PATH_BYTES];
    read_relationships(reader, "");
    if (reader->workbook_path)
        resolve_path(reader, "", reader->workbook_path, workbook);
    read_relationships(reader, workbook);
    if (!fc_package_parse(&reader->package, workbook,
                          &(struct fc_package_events){.ctx = reader, .start = start_workbook}))
        fc_table_builder_fail_damaged(reader->builder, "its list of worksheets is missing");

    if (reader->styles_path)
        fc_xlsx_styles_read(&reader->styles, &reader->package,
                            resolve_path(reader, workbook, reader->styles_path, path));
    if (reader->strings_path)
        (void)fc_package_parse(&reader->package,
                               resolve_path(reader, workbook, reader->strings_path, path),
                               &cell_events);

    for (size_t i = 0; i < reader->sheet_count && reader->builder->err == FC_OK; i++) {
        read_relationships(reader, resolve_path(reader, workbook, reader->sheets[i].path, path));
        fc_table_builder_begin_worksheet(reader->builder, reader->sheets[i].name,
                                         reader->sheets[i].hidden);
        reader->row = reader->styled_columns = 0;
        if (!fc_package_parse(&reader->package, path, &cell_events))
            fc_table_builder_fail_damaged(reader->builder, "a worksheet is missing");
        read_tables(reader, path);
        fc_table_builder_end_worksheet(reader->builder);
    }
}

void fc_table_read_xlsx(struct fc_workbook_builder *builder, struct fc_span bytes)
{
    struct xlsx_reader *reader = calloc(1, sizeof *reader);
    if (!reader) {
        builder->err = FC_E_NOMEM;
        return;
    }
    reader->builder = builder;
    builder->check_format = fc_formatted_cell_check_alternative;
    reader->package = (struct fc_package){.builder = builder, .zip = bytes};
    read_parts(reader);
    fc_hash_map_finish(&reader->targets);
    fc_spill_free(reader->strings, reader->string_cap * sizeof *reader->strings);
    fc_buf_finish(&reader->value);
    fc_buf_finish(&reader->formula);
    fc_buf_finish(&reader->conditional_ranges);
    free(reader);
}
