/* <numFmt> defines a format. Each <xf> is a style that refers to one: a named style in
 * <cellStyleXfs>, or a cell's in <cellXfs>. Each <dxf> is a style for conditional formatting, and
 * may contain a <numFmt> of its own. */
#include "node/formats/table/xlsx_styles.h"

#include <stdlib.h>

#include "node/formats/table/formatted_cell.h"
#include "node/formats/table/number_format.h"

enum { BUILT_IN_FORMATS = 164 }; /* ids below this are predefined */

static uint32_t store_code(const struct fc_xlsx_styles *styles, const char *code)
{
    return fc_formatted_cell_add_code(styles->builder, fc_span_str(code));
}

static uint32_t format_at(const struct fc_xlsx_style_list *list, const char *index,
                          uint32_t otherwise)
{
    const unsigned long at = strtoul(index, nullptr, 10);
    return at < list->count ? list->formats[at] : otherwise;
}

/* A style without a format of its own has that of its named style. */
static uint32_t format_of_style(const struct fc_xlsx_styles *styles, const char **attributes)
{
    const char *text = fc_package_attribute(attributes, "numFmtId");
    const unsigned long id = strtoul(text, nullptr, 10);
    if (!text[0])
        return format_at(&styles->named, fc_package_attribute(attributes, "xfId"), 0);
    return id < FC_XLSX_STYLES_MAX ? styles->formats[id] : styles->undefined;
}

static void define_format(struct fc_xlsx_styles *styles, const char **attributes)
{
    struct fc_xlsx_style_list *conditional = &styles->conditional;
    const unsigned long id = strtoul(fc_package_attribute(attributes, "numFmtId"), nullptr, 10);
    const uint32_t format = store_code(styles, fc_package_attribute(attributes, "formatCode"));
    if (styles->list == conditional && conditional->count > 0)
        conditional->formats[conditional->count - 1] = format;
    else if (id < FC_XLSX_STYLES_MAX)
        styles->formats[id] = format;
}

static void start_element(void *ctx, const char *name, const char **attributes)
{
    struct fc_xlsx_styles *styles = ctx;
    struct fc_xlsx_style_list *list = styles->list;
    if (strcmp(name, "numFmt") == 0)
        define_format(styles, attributes);
    else if (strcmp(name, "cellStyleXfs") == 0)
        styles->list = &styles->named;
    else if (strcmp(name, "cellXfs") == 0)
        styles->list = &styles->cells;
    else if (strcmp(name, "dxfs") == 0)
        styles->list = &styles->conditional;
    if (!list || list->count == FC_XLSX_STYLES_MAX)
        return;
    if (strcmp(name, "xf") == 0 || strcmp(name, "dxf") == 0) {
        list->formats[list->count] = name[0] == 'x' ? format_of_style(styles, attributes) : 0;
        list->count++;
    }
}

void fc_xlsx_styles_read(struct fc_xlsx_styles *styles, struct fc_package *package,
                         const char *path)
{
    styles->builder = package->builder;
    styles->undefined = store_code(styles, FC_FORMAT_UNDEFINED);
    for (size_t id = 0; id < FC_XLSX_STYLES_MAX; id++)
        styles->formats[id] = id < BUILT_IN_FORMATS
                                  ? store_code(styles, fc_number_format_built_in(id))
                                  : styles->undefined;
    (void)fc_package_parse(package, path,
                           &(struct fc_package_events){.ctx = styles, .start = start_element});
}

uint32_t fc_xlsx_styles_format(const struct fc_xlsx_styles *styles, const char *index)
{
    return format_at(&styles->cells, index, styles->cells.count > 0 ? styles->undefined : 0);
}

uint32_t fc_xlsx_styles_conditional_format(const struct fc_xlsx_styles *styles, const char *index)
{
    return index[0] ? format_at(&styles->conditional, index, 0) : 0;
}
