/* The styles of an ODS file, as far as they hide a table or give a cell its number format
 * (OpenDocument 1.3, part 3, section 16). They are in styles.xml and at the start of content.xml.
 */
#ifndef FC_NODE_FORMATS_TABLE_ODS_STYLES_H
#define FC_NODE_FORMATS_TABLE_ODS_STYLES_H

#include "node/formats/table/builder.h"
#include "node/formats/table/ods_data_style.h"
#include "store/util/hash_map.h"

/* Names have any length, so they are kept as hashes. 0 stands for none. */
typedef uint64_t fc_ods_style_name;

struct fc_ods_format {
    uint32_t code; /* as in formatted_cell.h */
    /* The style does not say all that the cell shows, so the text that the file has saved as the
     * cell's display is the better evidence. */
    bool is_incomplete;
};

struct fc_ods_styles { /* set `builder`, and leave the rest zero */
    struct fc_workbook_builder *builder;
    struct fc_hash_map cell_styles, data_styles, hiding_styles; /* by name */
    fc_ods_style_name current;                                  /* the style being defined */
    struct fc_ods_data_style data_style;
    struct fc_buf maps; /* the conditions of that data style */
    unsigned depth;     /* open elements within a data style, including itself */
};

void fc_ods_styles_finish(struct fc_ods_styles *styles);

fc_ods_style_name fc_ods_styles_name(const char *text);

/* The callbacks of fc_package_events, whose `ctx` is the styles. Other elements are ignored. */
void fc_ods_styles_start(void *ctx, const char *name, const char **attributes);
void fc_ods_styles_end(void *ctx, const char *name);
void fc_ods_styles_text(void *ctx, struct fc_span text);

bool fc_ods_styles_hides_table(const struct fc_ods_styles *styles, fc_ods_style_name table_style);

struct fc_ods_format fc_ods_styles_format(struct fc_ods_styles *styles,
                                          fc_ods_style_name cell_style);

#endif
