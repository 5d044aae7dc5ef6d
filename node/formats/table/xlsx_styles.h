/* The number formats of an XLSX file's styles (ECMA-376, part 1, 18.8). A format is the text offset
 * of its code, as in formatted_cell.h. */
#ifndef FC_NODE_FORMATS_TABLE_XLSX_STYLES_H
#define FC_NODE_FORMATS_TABLE_XLSX_STYLES_H

#include "node/formats/table/zip_package.h"

enum { FC_XLSX_STYLES_MAX = 65536 }; /* Excel allows a few less */

/* The formats of a list of styles, by their position. */
struct fc_xlsx_style_list {
    uint32_t formats[FC_XLSX_STYLES_MAX];
    size_t count;
};

struct fc_xlsx_styles { /* all zero if the file has no styles */
    struct fc_workbook_builder *builder;
    uint32_t formats[FC_XLSX_STYLES_MAX]; /* by id */
    uint32_t undefined;                   /* stands for any format or style that is missing */
    struct fc_xlsx_style_list named, cells, conditional;
    struct fc_xlsx_style_list *list; /* the one being read, or NULL */
};

void fc_xlsx_styles_read(struct fc_xlsx_styles *styles, struct fc_package *package,
                         const char *path);

/* Returns the format of the cell style with this index, which is the value of an attribute. */
uint32_t fc_xlsx_styles_format(const struct fc_xlsx_styles *styles, const char *index);

/* Returns the format that a rule of conditional formatting applies, or 0 if it applies none. */
uint32_t fc_xlsx_styles_conditional_format(const struct fc_xlsx_styles *styles, const char *index);

#endif
