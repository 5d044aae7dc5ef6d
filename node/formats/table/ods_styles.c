/* A cell's style names a data style, or inherits one from its parent. A data style may have maps,
 * each of which names another data style for the values that meet a condition. The maps become the
 * first sections of a format code, and the style itself becomes the last. */
#include "node/formats/table/ods_styles.h"

#include "node/formats/table/formatted_cell.h"
#include "node/formats/table/number_format.h"
#include "node/formats/table/zip_package.h"
#include "store/util/append.h"
#include "store/util/crypto.h"

enum {
    STYLES_MAX = 1024 * 1024,
    ANCESTORS_MAX = 32,
    MAPS = 3, /* of one data style; a format code has no room for more */
};

struct cell_style {
    fc_ods_style_name parent, data_style;
    bool is_conditional;
};

struct map {
    fc_ods_style_name data_style;
    char condition[40]; /* such as ">=1000" */
};

struct data_style {
    uint32_t section, code; /* text offsets; `code` is 0 until it is needed */
    size_t map_count;
    struct map maps[MAPS];
};

void fc_ods_styles_finish(struct fc_ods_styles *styles)
{
    fc_hash_map_finish(&styles->cell_styles);
    fc_hash_map_finish(&styles->data_styles);
    fc_hash_map_finish(&styles->hiding_styles);
    fc_buf_finish(&styles->data_style.code);
    fc_buf_finish(&styles->maps);
}

fc_ods_style_name fc_ods_styles_name(const char *text)
{
    fc_ods_style_name name = 0;
    if (text[0])
        memcpy(&name, fc_hash("fedcat.ods.style", fc_span_str(text)).b, sizeof name);
    return name;
}

static fc_ods_style_name name_attribute(const char **attributes, const char *name)
{
    return fc_ods_styles_name(fc_package_attribute(attributes, name));
}

static void *find(const struct fc_hash_map *map, fc_ods_style_name name)
{
    return name ? fc_hash_map_get(map, fc_span(&name, sizeof name)) : nullptr;
}

/* A style in content.xml replaces one of the same name in styles.xml. */
static void define(struct fc_ods_styles *styles, struct fc_hash_map *map, struct fc_span value)
{
    void *old = find(map, styles->current);
    if (map->table.count == STYLES_MAX)
        fc_table_builder_fail_damaged(styles->builder, "it has too many styles");
    if (old)
        memcpy(old, value.data, value.len);
    else if (styles->current && styles->builder->err == FC_OK)
        styles->builder->err = fc_hash_map_add(
            map, fc_span(&styles->current, sizeof styles->current), value.data, value.len);
}

/* -- data styles ------------------------------------------------------------------------------- */

/* Keeps a condition such as "value()>=1000". One that has another form is kept as "=", with which
 * no number can be read. */
static void add_map(struct fc_ods_styles *styles, const char **attributes)
{
    struct map map = {.data_style = name_attribute(attributes, "apply-style-name"),
                      .condition = "="};
    const char *text = fc_package_attribute(attributes, "condition");
    if (strncmp(text, "value()", strlen("value()")) == 0) {
        text += strlen("value()");
        text += strspn(text, " ");
        const bool is_unequal = strncmp(text, "!=", 2) == 0;
        if (strlen(text) < sizeof map.condition && text[0] && strchr("<=>!", text[0]))
            memcpy(map.condition, text, strlen(text));
        if (is_unequal)
            memcpy(map.condition, "<>", 2);
    }
    if (styles->maps.len <= MAPS * sizeof map)
        fc_buf_append(&styles->maps, &map, sizeof map);
}

static void end_data_style(struct fc_ods_styles *styles)
{
    struct data_style style = {};
    struct fc_span section = fc_ods_data_style_section(&styles->data_style);
    if (styles->maps.failed || styles->data_style.code.failed) {
        styles->builder->err = FC_E_NOMEM;
        return;
    }
    if (styles->maps.len > sizeof style.maps) {
        section = fc_span_str(FC_FORMAT_UNDEFINED);
    } else if (styles->maps.len > 0) {
        memcpy(style.maps, styles->maps.data, styles->maps.len);
        style.map_count = styles->maps.len / sizeof(struct map);
    }
    style.section = fc_formatted_cell_add_code(styles->builder, section);
    define(styles, &styles->data_styles, fc_span(&style, sizeof style));
}

static uint32_t join_sections(struct fc_ods_styles *styles, const struct data_style *style)
{
    const struct fc_workbook *book = styles->builder->book;
    struct fc_buf code = {};
    for (size_t i = 0; i < style->map_count; i++) {
        const struct data_style *other = find(&styles->data_styles, style->maps[i].data_style);
        const bool is_plain = other && other->map_count == 0;
        fc_buf_format(&code, "[%s]%s;", style->maps[i].condition,
                      is_plain ? fc_workbook_text(book, other->section) : FC_FORMAT_UNDEFINED);
    }
    fc_buf_text(&code, fc_workbook_text(book, style->section));
    if (code.failed)
        styles->builder->err = FC_E_NOMEM;
    const uint32_t offset = fc_formatted_cell_add_code(styles->builder, fc_buf_span(&code));
    fc_buf_finish(&code);
    return offset;
}

static uint32_t code_of(struct fc_ods_styles *styles, fc_ods_style_name name)
{
    struct data_style *style = find(&styles->data_styles, name);
    if (!style)
        return 0;
    if (!style->code)
        style->code = join_sections(styles, style);
    return style->code;
}

/* LibreOffice gives its style for "General" to percentages and currencies too, omits the text after
 * a fraction, and leaves the symbol of the locale's own currency empty. */
static bool may_omit_unit(const char *code)
{
    return !code[0] || strcmp(code, "0") == 0 || strcmp(code, "General") == 0 ||
           strstr(code, "[$-");
}

/* -- cell styles ------------------------------------------------------------------------------- */

/* Returns the name of the data style that a cell style has or inherits, or 0. */
static fc_ods_style_name data_style_of(const struct fc_ods_styles *styles,
                                       const struct cell_style *style)
{
    for (unsigned i = 0; style && !style->data_style && i < ANCESTORS_MAX; i++)
        style = find(&styles->cell_styles, style->parent);
    return style ? style->data_style : 0;
}

struct fc_ods_format fc_ods_styles_format(struct fc_ods_styles *styles,
                                          fc_ods_style_name cell_style)
{
    const struct cell_style *style = find(&styles->cell_styles, cell_style);
    const uint32_t code = code_of(styles, data_style_of(styles, style));
    return (struct fc_ods_format){.code = code,
                                  .is_incomplete =
                                      (style && style->is_conditional) ||
                                      may_omit_unit(fc_workbook_text(styles->builder->book, code))};
}

static void start_style(struct fc_ods_styles *styles, const char **attributes)
{
    const char *family = fc_package_attribute(attributes, "family");
    const struct cell_style style = {.parent = name_attribute(attributes, "parent-style-name"),
                                     .data_style = name_attribute(attributes, "data-style-name")};
    styles->current = name_attribute(attributes, "name");
    if (!family[0] || strcmp(family, "table-cell") == 0)
        define(styles, &styles->cell_styles, fc_span(&style, sizeof style));
}

/* A map in a cell style is conditional formatting. Most of it only changes colours. */
static void start_conditional_formatting(struct fc_ods_styles *styles, const char **attributes)
{
    struct cell_style *style = find(&styles->cell_styles, styles->current);
    const fc_ods_style_name applied = data_style_of(
        styles, find(&styles->cell_styles, name_attribute(attributes, "apply-style-name")));
    if (style && applied && applied != data_style_of(styles, style))
        style->is_conditional = true;
}

bool fc_ods_styles_hides_table(const struct fc_ods_styles *styles, fc_ods_style_name table_style)
{
    return find(&styles->hiding_styles, table_style) != nullptr;
}

void fc_ods_styles_start(void *ctx, const char *name, const char **attributes)
{
    struct fc_ods_styles *styles = ctx;
    const bool is_map = strcmp(name, "map") == 0;
    if (styles->depth > 0) {
        styles->depth++;
        if (is_map)
            add_map(styles, attributes);
        else
            fc_ods_data_style_start(&styles->data_style, name, attributes);
    } else if (fc_ods_data_style_begin(&styles->data_style, name)) {
        styles->depth = 1;
        styles->current = name_attribute(attributes, "name");
        fc_buf_clear(&styles->maps);
    } else if (strcmp(name, "style") == 0) {
        start_style(styles, attributes);
    } else if (is_map) {
        start_conditional_formatting(styles, attributes);
    } else if (strcmp(name, "table-properties") == 0 &&
               strcmp(fc_package_attribute(attributes, "display"), "false") == 0) {
        define(styles, &styles->hiding_styles, fc_span_str(""));
    }
}

void fc_ods_styles_end(void *ctx, const char *name)
{
    struct fc_ods_styles *styles = ctx;
    if (styles->depth == 0)
        return;
    fc_ods_data_style_end(&styles->data_style, name);
    if (--styles->depth == 0)
        end_data_style(styles);
}

void fc_ods_styles_text(void *ctx, struct fc_span text)
{
    struct fc_ods_styles *styles = ctx;
    if (styles->depth > 0)
        fc_ods_data_style_text(&styles->data_style, text);
}
