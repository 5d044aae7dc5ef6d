/* Translates the data styles of an ODS file (OpenDocument 1.3, part 3, 16.29), which are its number
 * formats, to sections of format codes (format_code.h). The codes mean the same as the styles, but
 * leave out what only affects the look. */
#ifndef FC_NODE_FORMATS_TABLE_ODS_DATA_STYLE_H
#define FC_NODE_FORMATS_TABLE_ODS_DATA_STYLE_H

#include "store/util/bytes.h"

struct fc_ods_data_style {
    struct fc_buf code; /* the caller frees it */
    bool is_percentage, has_percent_sign;
    bool is_complete; /* the style's children do not matter */
    enum { FC_ODS_IN_OTHER, FC_ODS_IN_TEXT, FC_ODS_IN_SYMBOL } inside;
    char locale[16]; /* of the current currency symbol, such as "-en-CA" */
    /* Of the current number: the placeholders before the point that are still to be written, and
     * how many of all are zeros. `tail` is what follows them. */
    unsigned places, zeros;
    bool has_embedded_text;
    char tail[64];
};

/* Starts a style if `name` is the element of one, and returns whether it is. */
bool fc_ods_data_style_begin(struct fc_ods_data_style *style, const char *name);

/* These take the XML within the style's element. */
void fc_ods_data_style_start(struct fc_ods_data_style *style, const char *name,
                             const char **attributes);
void fc_ods_data_style_text(struct fc_ods_data_style *style, struct fc_span text);
void fc_ods_data_style_end(struct fc_ods_data_style *style, const char *name);

/* Returns the finished section, which is valid until the next style begins. */
struct fc_span fc_ods_data_style_section(struct fc_ods_data_style *style);

/* Appends a code for a cell that has no usable style, made from the text that the file has saved
 * as its display. `currency` is the cell's code, or "". Returns false if that text shows another
 * number than `value`. */
bool fc_ods_data_style_infer(struct fc_span displayed, double value, bool is_percentage,
                             const char *currency, struct fc_buf *code);

#endif
