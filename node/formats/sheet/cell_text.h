/* What a sheet shows of an entry. An export writes this text, and an import compares cells with it
 * to find what was edited. Strings live in the model. */
#ifndef FC_NODE_FORMATS_SHEET_CELL_TEXT_H
#define FC_NODE_FORMATS_SHEET_CELL_TEXT_H

#include "node/formats/sheet/model.h"

#define FC_SHEET_THEMES    "http://publications.europa.eu/resource/authority/data-theme/"
#define FC_SHEET_COUNTRIES "http://publications.europa.eu/resource/authority/country/"
/* Excel holds 32,767 characters in a cell. Longer text is cut and ends with the mark. */
#define FC_SHEET_CUT_MARK " […]"
enum { FC_SHEET_SHOWN_BYTES = 32000 };

enum fc_sheet_kind { FC_SHEET_DATASET, FC_SHEET_API, FC_SHEET_SERVICE };
enum fc_sheet_kind fc_sheet_kind_of(const struct fc_sheet_node *subject);

/* One value; "" if a cell cannot show it, as with a place that has only coordinates. */
const char *fc_sheet_shown_value(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                 const struct fc_sheet_statement *value);
/* Whether the value belongs in a column for this language, which is "" for untagged text. */
bool fc_sheet_in_language(enum fc_sheet_field_id field, const struct fc_sheet_statement *value,
                          const char *language);
/* A whole cell: all values of a list, else the first. `node` has the property, or is NULL. */
const char *fc_sheet_shown(struct fc_sheet_model *model, const struct fc_sheet_node *node,
                           enum fc_sheet_field_id field, const char *language);

/* A cell of the rows that show an entry. The first row has the offer and its first file, and each
 * further file has its own. */
struct fc_sheet_text {
    const struct fc_sheet_text *next;
    enum fc_sheet_field_id field;
    const char *language, *text; /* either may be "" */
    size_t row;                  /* from 0 */
};
/* All cells except the ID and the token, in the order of their rows. */
const struct fc_sheet_text *fc_sheet_show_entry(struct fc_sheet_model *model);

/* Iterates over the items of a list in a cell. They are separated by semicolons, bars or line
 * breaks, or else by commas; an item in quotation marks may contain these. */
struct fc_sheet_items {
    const char *at, *separators;
    bool urls;
    enum fc_sheet_value_type type;
    const char *known_end; /* up to here, all items are known to the type */
};
struct fc_sheet_items fc_sheet_items(enum fc_sheet_field_id field, const char *text);
const char *fc_sheet_next_item(struct fc_sheet_model *model, struct fc_sheet_items *items);
void fc_sheet_append_item(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                          const char *item, struct fc_buf *text);

#endif
