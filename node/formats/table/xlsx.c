/* XLSX reader (ECMA-376, part 1, section 18). */
#include <stdlib.h>

#include "node/formats/table/builder.h"
#include "node/formats/table/zip_package.h"
#include "store/util/ascii.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/text/words.h"

enum {
    PATH_BYTES = 512,
    STYLES = 65536,
    STYLE_DATE = 255,
};

struct style {
    uint8_t form; /* STYLE_DATE, or the number of digits to pad to */
    uint8_t unit;
    uint8_t decimals; /* to pad to */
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
    (void)fc_package_parse(&in->package, path,
                           &(struct fc_part_events){.ctx = in, .start = start_relationship});
}

static const char *resolve(const struct reading *in, const char *from, uint32_t target,
                           char out[PATH_BYTES])
{
    const char *path = fc_workbook_text(in->builder->book, target);
    (void)snprintf(out, PATH_BYTES, "%.*s%s", path[0] == '/' ? 0 : folder_length(from), from,
                   path + (path[0] == '/'));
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

/* 2 for "0.00"; 0 for a format that shows more than digits. */
static uint8_t decimals_of_format(const char *code)
{
    code += strspn(code, "#,0");
    size_t zeros = *code == '.' ? strspn(code + 1, "0") : 0;
    return zeros > 0 && zeros < 20 && !code[1 + zeros] ? (uint8_t)zeros : 0;
}

static uint8_t form_of_format(const char *code)
{
    size_t zeros = strspn(code, "0");
    if (zeros < 20 && (!code[zeros] || decimals_of_format(code) > 0))
        return (uint8_t)zeros;
    for (; *code; code++) {
        const char *close = *code == '"'   ? strchr(code + 1, '"')
                            : *code == '[' ? strchr(code, ']')
                                           : NULL;
        if (close)
            code = close;
        else if (strchr("\\_*", *code) && code[1])
            code++;
        else if (strchr("dDyY", *code))
            return STYLE_DATE;
    }
    return 0;
}

/* The text that a format shows beside positive numbers: the € of 0.00 "€" or [$€-407]0.00. */
static uint8_t unit_of_format(struct reading *in, const char *code)
{
    char unit[32];
    size_t len = 0;
    while (*code && *code != ';') {
        const char *close = *code == '"'   ? strchr(code + 1, '"')
                            : *code == '[' ? strchr(code, ']')
                                           : NULL;
        size_t step = strchr("\\_*", *code) && code[1] ? 2 : 1;
        while (((uint8_t)code[step] & 0xc0) == 0x80)
            step++;
        struct fc_span shown = fc_span(code, *code == '$' || (uint8_t)*code >= 0x80 ? step : 0);
        if (close && *code == '"')
            shown = fc_span(code + 1, (size_t)(close - code) - 1);
        else if (close && code[1] == '$')
            shown = fc_span(code + 2, strcspn(code + 2, "-]"));
        else if (*code == '\\')
            shown = fc_span(code + 1, step - 1);
        for (size_t i = 0; i < shown.len && len < sizeof unit; i++)
            if (!strchr(" ,-", shown.data[i]))
                unit[len++] = (char)shown.data[i];
        code = close ? close + 1 : code + step;
    }
    return len < sizeof unit ? fc_table_builder_unit(in->builder, fc_span(unit, len)) : 0;
}

static void start_style(void *ctx, const char *name, const char **attributes)
{
    struct reading *in = ctx;
    unsigned long format = strtoul(fc_part_attribute(attributes, "numFmtId"), NULL, 10) % STYLES;
    const char *code = fc_part_attribute(attributes, "formatCode");
    if (is(name, "numFmt") && in->style_count == 0)
        in->formats[format] = (struct style){form_of_format(code), unit_of_format(in, code),
                                             decimals_of_format(code)};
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

static void add_range(struct reading *in, const char *reference, uint32_t link)
{
    struct fc_cell_range range = {.link = link};
    uint32_t last_column;
    const char *rest = read_reference(reference, &range.first_row, &range.column);
    range.last_row = range.first_row;
    if (rest && (!*rest || read_reference(rest + 1, &range.last_row, &last_column)))
        fc_table_builder_range(in->builder, range);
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
        add_range(in, fc_part_attribute(attributes, "ref"), link);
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

/* The target of HYPERLINK("...", ...), if it is a constant. */
static uint32_t formula_link(struct reading *in)
{
    static const char start[] = "HYPERLINK(\"";
    struct fc_span formula = fc_buf_span(&in->formula);
    if (!fc_ascii_begins(formula, start))
        return 0;
    const uint8_t *url = formula.data + strlen(start), *end = formula.data + formula.len;
    const uint8_t *quote = memchr(url, '"', (size_t)(end - url));
    return quote && quote + 1 < end && strchr(",;)", quote[1])
               ? fc_table_builder_text(in->builder, fc_span(url, (size_t)(quote - url)))
               : 0;
}

static struct fc_cell value_of_cell(struct reading *in)
{
    char text[64] = "", date[FC_SERIAL_DATE_BYTES], *end;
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
    if (in->style.form == STYLE_DATE && fc_serial_date(number, in->builder->book->epoch_1904, date))
        return (struct fc_cell){.text = store(in, date)};
    return (struct fc_cell){.text = fc_table_builder_number(in->builder, number,
                                                            in->style.form % STYLE_DATE,
                                                            in->style.decimals),
                            .kind = FC_CELL_NUMBER,
                            .unit = in->style.unit};
}

static void end_cell(struct reading *in)
{
    uint32_t link = formula_link(in);
    bool placeholder = in->uncalculated && fc_span_eq(fc_buf_span(&in->value), fc_span_str("0"));
    bool no_result = in->value.len == 0 && !(in->has_value && is(in->type, "str"));
    struct fc_cell cell;
    if (!in->has_formula || !(placeholder || no_result))
        cell = value_of_cell(in);
    else if (link)
        cell = (struct fc_cell){.text = link};
    else
        cell = (struct fc_cell){.text = store(in, "=…"), .kind = FC_CELL_ERROR};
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
        add_range(in, fc_part_attribute(attributes, "ref"), 0);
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
    for (size_t i = 14; i <= 17; i++) /* built-in formats (18.8.30) */
        in->formats[i].form = STYLE_DATE;
    in->formats[22].form = STYLE_DATE;
    in->formats[2].decimals = in->formats[4].decimals = 2;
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
