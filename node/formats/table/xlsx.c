/* XLSX reader (ECMA-376, part 1, section 18). */
#include <stdlib.h>

#include "node/formats/table/builder.h"
#include "node/formats/table/number_format.h"
#include "node/formats/table/zip_package.h"
#include "store/util/ascii.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/text/words.h"

enum {
    PATH_BYTES = 512,
    STYLES = 65536,
    BUILT_IN_FORMATS = 164,
    TABLES_MAX = 1000, /* in a worksheet; further ones are not examined */
};

struct style {
    struct fc_number_format format;
    uint8_t unit;
};

struct reading {
    struct fc_package package;
    struct fc_workbook_builder *builder;
    struct fc_hash_map targets; /* relationship id -> stored text */
    uint32_t workbook_path, strings_path, styles_path;
    struct {
        uint32_t name, path;
        bool hidden;
    } sheets[FC_WORKSHEETS_MAX + 1];
    size_t sheet_count;
    uint32_t table_paths[TABLES_MAX]; /* of the current worksheet */
    size_t table_count;
    bool uncalculated; /* the writer stored 0 for the results of formulas */
    struct style formats[STYLES], styles[STYLES];
    size_t style_count;
    bool in_cell_styles, in_phonetic;
    uint32_t *strings;
    size_t string_count, string_cap;
    /* The current cell or shared string. */
    struct fc_buf value, formula, *collecting;
    uint32_t row, column, next_column;
    char type[12];
    struct style style;
    bool has_value, has_formula;
};

static bool is(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static bool is_true(const char *value)
{
    return is(value, "1") || is(value, "true");
}

static uint32_t store(struct reading *in, const char *text)
{
    return fc_table_builder_text(in->builder, fc_span_str(text));
}

static uint32_t target_of(const struct reading *in, const char *id)
{
    struct fc_hash key = fc_hash("fedcat.xlsx", fc_span_str(id));
    const uint32_t *target = fc_hash_map_get(&in->targets, fc_span(key.b, 8));
    return target ? *target : 0;
}

static void start_relationship(void *ctx, const char *name, const char **attributes)
{
    struct reading *in = ctx;
    const char *id = fc_part_attribute(attributes, "Id");
    const char *type = strrchr(fc_part_attribute(attributes, "Type"), '/');
    if (!is(name, "Relationship") || !type || target_of(in, id))
        return;
    uint32_t target = store(in, fc_part_attribute(attributes, "Target"));
    struct fc_hash key = fc_hash("fedcat.xlsx", fc_span_str(id));
    if (is(type, "/officeDocument"))
        in->workbook_path = target;
    else if (is(type, "/sharedStrings"))
        in->strings_path = target;
    else if (is(type, "/styles"))
        in->styles_path = target;
    else if (is(type, "/table") && in->table_count < TABLES_MAX)
        in->table_paths[in->table_count++] = target;
    else if (target)
        in->builder->err = fc_hash_map_add(&in->targets, fc_span(key.b, 8), &target, sizeof target);
}

static int folder_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? (int)(slash - path) + 1 : 0;
}

static void read_relationships(struct reading *in, const char *part)
{
    char path[PATH_BYTES + 16];
    int folder = folder_length(part);
    (void)snprintf(path, sizeof path, "%.*s_rels/%s.rels", folder, part, part + folder);
    fc_hash_map_finish(&in->targets);
    in->table_count = 0;
    (void)fc_package_parse(&in->package, path,
                           &(struct fc_part_events){.ctx = in, .start = start_relationship});
}

static const char *resolve(const struct reading *in, const char *from, uint32_t target,
                           char out[PATH_BYTES])
{
    const char *path = fc_workbook_text(in->builder->book, target);
    int folder = path[0] == '/' ? 0 : folder_length(from);
    for (; folder > 0 && strncmp(path, "../", 3) == 0; path += 3) {
        const char *slash = memrchr(from, '/', (size_t)folder - 1);
        folder = slash ? (int)(slash - from) + 1 : 0;
    }
    (void)snprintf(out, PATH_BYTES, "%.*s%s", folder, from, path + (path[0] == '/'));
    return out;
}

static void start_workbook(void *ctx, const char *name, const char **attributes)
{
    struct reading *in = ctx;
    if (is(name, "workbookPr") && is_true(fc_part_attribute(attributes, "date1904"))) {
        in->builder->book->epoch_1904 = true;
    } else if (is(name, "calcPr")) {
        in->uncalculated = is_true(fc_part_attribute(attributes, "fullCalcOnLoad"));
    } else if (is(name, "sheet") && in->sheet_count <= FC_WORKSHEETS_MAX) {
        in->sheets[in->sheet_count].name = store(in, fc_part_attribute(attributes, "name"));
        in->sheets[in->sheet_count].path = target_of(in, fc_part_attribute(attributes, "id"));
        in->sheets[in->sheet_count++].hidden =
            strcasestr(fc_part_attribute(attributes, "state"), "hidden") != NULL;
    }
}

static struct style style_of(struct reading *in, const char *code)
{
    char unit[FC_UNIT_BYTES] = "";
    const struct fc_number_format format = fc_number_format_parse(code);
    if (format.kind == FC_NUMBER_PLAIN)
        fc_number_format_unit(code, unit);
    return (struct style){format, fc_table_builder_unit(in->builder, unit)};
}

static void start_style(void *ctx, const char *name, const char **attributes)
{
    struct reading *in = ctx;
    unsigned long format = strtoul(fc_part_attribute(attributes, "numFmtId"), NULL, 10) % STYLES;
    const char *code = fc_part_attribute(attributes, "formatCode");
    if (is(name, "numFmt") && in->style_count == 0)
        in->formats[format] = style_of(in, code);
    else if (is(name, "cellXfs") || is(name, "cellStyleXfs"))
        in->in_cell_styles = is(name, "cellXfs");
    else if (is(name, "xf") && in->in_cell_styles && in->style_count < STYLES)
        in->styles[in->style_count++] = in->formats[format];
}

/* Stores the current value, in which _x000D_ stands for a character. */
static uint32_t store_string(struct reading *in)
{
    enum { ESCAPE = 7 };
    uint8_t *text = in->value.data, code[2];
    size_t len = 0;
    for (size_t at = 0; at < in->value.len;) {
        char digits[5] = "";
        if (text[at] == '_' && in->value.len - at >= ESCAPE && text[at + 1] == 'x' &&
            text[at + ESCAPE - 1] == '_')
            for (size_t i = 0; i < 4; i++)
                digits[i] = (char)(text[at + 2 + i] | 0x20);
        if (digits[0] && fc_unhex(digits, code, 2) == FC_OK && (code[0] | code[1]) &&
            (code[0] & 0xf8) != 0xd8) {
            len += fc_character_write(code[0] << 8 | code[1], (char *)text + len);
            at += ESCAPE;
        } else {
            text[len++] = text[at++];
        }
    }
    return fc_table_builder_text(in->builder, fc_span(text, len));
}

/* Parses "AB12". Returns what follows, or NULL. */
static const char *read_reference(const char *text, uint32_t *row, uint32_t *column)
{
    uint32_t letters = 0;
    char *end;
    for (; fc_ascii_letter((uint8_t)*text) && letters <= FC_WORKSHEET_COLUMNS_MAX; text++)
        letters = 26 * letters + (uint32_t)((*text | 0x20) - 'a' + 1);
    unsigned long number = strtoul(text, &end, 10);
    if (letters == 0 || number == 0 || number > INT32_MAX)
        return NULL;
    *row = (uint32_t)number;
    *column = letters - 1;
    return end;
}

/* Parses "A1" or "A1:C4" into `range`. */
static bool read_range(const char *text, struct fc_cell_range *range)
{
    const char *rest = read_reference(text, &range->first_row, &range->first_column);
    range->last_row = range->first_row;
    range->last_column = range->first_column;
    return rest && (!*rest || read_reference(rest + 1, &range->last_row, &range->last_column));
}

static void add_range(struct reading *in, const char **attributes, struct fc_cell_range range)
{
    if (read_range(fc_part_attribute(attributes, "ref"), &range))
        fc_table_builder_range(in->builder, range);
}

/* The last rows of a table may be totals (18.5.1.2). */
static void start_table(void *ctx, const char *name, const char **attributes)
{
    struct reading *in = ctx;
    struct fc_cell_range range = {.kind = FC_RANGE_TOTALS};
    const unsigned long totals = strtoul(fc_part_attribute(attributes, "totalsRowCount"), NULL, 10);
    if (is(name, "table") && read_range(fc_part_attribute(attributes, "ref"), &range) &&
        totals > 0 && totals < range.last_row && range.last_row - totals >= range.first_row) {
        range.first_row = range.last_row + 1 - (uint32_t)totals;
        fc_table_builder_range(in->builder, range);
    }
}

static void add_link(struct reading *in, const char **attributes)
{
    uint32_t link = target_of(in, fc_part_attribute(attributes, "id"));
    const char *fragment = fc_part_attribute(attributes, "location");
    if (link && fragment[0]) {
        fc_buf_clear(&in->value);
        fc_table_builder_append(in->builder, &in->value,
                                fc_span_str(fc_workbook_text(in->builder->book, link)));
        fc_table_builder_append(in->builder, &in->value, fc_span_str("#"));
        fc_table_builder_append(in->builder, &in->value, fc_span_str(fragment));
        link = fc_table_builder_text(in->builder, fc_buf_span(&in->value));
    }
    if (link)
        add_range(in, attributes, (struct fc_cell_range){.kind = FC_RANGE_LINK, .link = link});
}

static void start_cell(struct reading *in, const char **attributes)
{
    in->column = in->next_column;
    (void)read_reference(fc_part_attribute(attributes, "r"), &in->row, &in->column);
    in->next_column = in->column + 1;
    (void)snprintf(in->type, sizeof in->type, "%s", fc_part_attribute(attributes, "t"));
    in->style = in->styles[strtoul(fc_part_attribute(attributes, "s"), NULL, 10) % STYLES];
    in->has_value = in->has_formula = false;
    fc_buf_clear(&in->value);
    fc_buf_clear(&in->formula);
}

static struct fc_cell value_of_number(struct reading *in, double number)
{
    enum { DAY_S = 24 * 60 * 60 };
    char date[FC_SERIAL_DATE_BYTES];
    const struct fc_number_format *format = &in->style.format;
    if (format->kind == FC_NUMBER_DATE &&
        fc_serial_date(number, in->builder->book->epoch_1904, date))
        return (struct fc_cell){.text = store(in, date)};
    if (format->kind == FC_NUMBER_TIME && number >= 0)
        return (struct fc_cell){.text = fc_table_builder_time(in->builder, number * DAY_S)};
    return (struct fc_cell){
        .text = fc_table_builder_number(in->builder, number, format->digits, format->decimals),
        .kind = FC_CELL_NUMBER,
        .unit = in->style.unit};
}

static struct fc_cell value_of_cell(struct reading *in)
{
    char text[64] = "", *end;
    if (in->value.len > 0 && in->value.len < sizeof text)
        memcpy(text, in->value.data, in->value.len);
    double number = strtod(text, &end);
    bool numeric = end > text && !*end;
    if (is(in->type, "s") && in->value.len > 0) {
        if (numeric && number >= 0 && number < (double)in->string_count)
            return (struct fc_cell){.text = in->strings[(size_t)number]};
        fc_table_builder_damaged(in->builder, "a cell refers to a missing string");
    }
    if (is(in->type, "b") && numeric)
        return (struct fc_cell){.text = store(in, number != 0 ? "TRUE" : "FALSE")};
    if (is(in->type, "d") && strncmp(text + strlen("2026-03-01"), "T00:00:00", 9) == 0)
        in->value.len = strlen("2026-03-01");
    if (!numeric || (in->type[0] && !is(in->type, "n")))
        return (struct fc_cell){.text = store_string(in),
                                .kind = is(in->type, "e") ? FC_CELL_ERROR : FC_CELL_TEXT};
    return value_of_number(in, number);
}

static void end_cell(struct reading *in)
{
    uint32_t link =
        fc_table_builder_formula(in->builder, in->row, in->column, fc_buf_span(&in->formula));
    bool placeholder = in->uncalculated && fc_span_eq(fc_buf_span(&in->value), fc_span_str("0"));
    bool no_result = in->value.len == 0 && !(in->has_value && is(in->type, "str"));
    struct fc_cell cell = in->has_formula && (placeholder || no_result)
                              ? fc_table_builder_uncalculated(in->builder, link)
                              : value_of_cell(in);
    cell.link = link;
    fc_table_builder_cell(in->builder, in->row, in->column, cell);
}

/* For worksheets and for the shared strings. */
static void start_element(void *ctx, const char *name, const char **attributes)
{
    struct reading *in = ctx;
    if (is(name, "c")) {
        start_cell(in, attributes);
    } else if (is(name, "v") || (is(name, "t") && !in->in_phonetic)) {
        in->collecting = &in->value;
        in->has_value = true;
    } else if (is(name, "f")) {
        in->collecting = &in->formula;
        in->has_formula = true;
    } else if (is(name, "row")) {
        uint32_t number = (uint32_t)strtoul(fc_part_attribute(attributes, "r"), NULL, 10);
        in->row = number ? number : in->row + 1;
        in->next_column = 0;
    } else if (is(name, "si")) {
        fc_buf_clear(&in->value);
    } else if (is(name, "rPh")) {
        in->in_phonetic = true;
    } else if (is(name, "mergeCell")) {
        add_range(in, attributes, (struct fc_cell_range){.kind = FC_RANGE_MERGED});
    } else if (is(name, "hyperlink")) {
        add_link(in, attributes);
    }
}

static void end_element(void *ctx, const char *name)
{
    struct reading *in = ctx;
    in->collecting = NULL;
    if (is(name, "c"))
        end_cell(in);
    else if (is(name, "rPh"))
        in->in_phonetic = false;
    else if (is(name, "si") && fc_spill_room(in->strings, in->string_count, in->string_cap))
        in->strings[in->string_count++] = store_string(in);
    else if (is(name, "si"))
        in->builder->err = FC_E_NOMEM;
}

static void add_text(void *ctx, struct fc_span text)
{
    struct reading *in = ctx;
    if (in->collecting)
        fc_table_builder_append(in->builder, in->collecting, text);
}

static void read_tables(struct reading *in, const char *worksheet)
{
    char path[PATH_BYTES];
    for (size_t i = 0; i < in->table_count && in->builder->err == FC_OK; i++)
        (void)fc_package_parse(&in->package, resolve(in, worksheet, in->table_paths[i], path),
                               &(struct fc_part_events){.ctx = in, .start = start_table});
}

static void read_parts(struct reading *in)
{
    const struct fc_part_events cells = {in, start_element, end_element, add_text};
    char workbook[PATH_BYTES] = "xl/workbook.xml", path[PATH_BYTES];
    read_relationships(in, "");
    if (in->workbook_path)
        resolve(in, "", in->workbook_path, workbook);
    read_relationships(in, workbook);
    if (!fc_package_parse(&in->package, workbook,
                          &(struct fc_part_events){.ctx = in, .start = start_workbook}))
        fc_table_builder_damaged(in->builder, "its list of worksheets is missing");
    for (unsigned id = 0; id < BUILT_IN_FORMATS; id++)
        in->formats[id].format = fc_number_format_built_in(id);
    if (in->styles_path)
        (void)fc_package_parse(&in->package, resolve(in, workbook, in->styles_path, path),
                               &(struct fc_part_events){.ctx = in, .start = start_style});
    if (in->strings_path)
        (void)fc_package_parse(&in->package, resolve(in, workbook, in->strings_path, path), &cells);
    for (size_t i = 0; i < in->sheet_count && in->builder->err == FC_OK; i++) {
        read_relationships(in, resolve(in, workbook, in->sheets[i].path, path));
        fc_table_builder_begin_worksheet(in->builder, in->sheets[i].name, in->sheets[i].hidden);
        in->row = 0;
        if (!fc_package_parse(&in->package, path, &cells))
            fc_table_builder_damaged(in->builder, "a worksheet is missing");
        read_tables(in, path);
        fc_table_builder_end_worksheet(in->builder);
    }
}

void fc_read_xlsx(struct fc_workbook_builder *builder, struct fc_span bytes)
{
    struct reading *in = calloc(1, sizeof *in);
    if (!in) {
        builder->err = FC_E_NOMEM;
        return;
    }
    in->builder = builder;
    in->package = (struct fc_package){.builder = builder, .zip = bytes};
    read_parts(in);
    fc_hash_map_finish(&in->targets);
    fc_spill_free(in->strings, in->string_cap * sizeof *in->strings);
    fc_buf_finish(&in->value);
    fc_buf_finish(&in->formula);
    free(in);
}
