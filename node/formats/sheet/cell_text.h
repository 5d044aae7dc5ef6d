/* Renders an entry as the text of cells. An export writes this text, and an import compares cells
 * with it to find what was edited. Returned strings are valid until the model loads its next
 * entry. */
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

/* Renders one value. Returns "" if a cell cannot show it, as with a place that has only
 * coordinates. */
const char *fc_sheet_render_value(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                  const struct fc_sheet_statement *value);

/* Whether the value belongs in a column for this language, which is "" for untagged text. */
bool fc_sheet_is_in_language(enum fc_sheet_field_id field, const struct fc_sheet_statement *value,
                             const char *language);

/* Renders the cell for a property of `node`: all values if the field is a list, and otherwise the
 * first. Returns "" if `node` is NULL. */
const char *fc_sheet_render_cell(struct fc_sheet_model *model, const struct fc_sheet_node *node,
                                 enum fc_sheet_field_id field, const char *language);

/* One cell of a rendered entry. A file is a distribution of the offer. Row 0 holds the offer and
 * its first file, and each further file has a row of its own. */
struct fc_sheet_text {
    const struct fc_sheet_text *next;
    enum fc_sheet_field_id field;
    const char *language, *text; /* either may be "" */
    size_t row;                  /* from 0 */
};

/* Returns a list of all the entry's cells except the ID and the export token (row_token.c), ordered
 * by row. */
const struct fc_sheet_text *fc_sheet_render_entry(struct fc_sheet_model *model);

/* The same, but with the first plan under "Price", as in the exports of release 0.4 and earlier. */
const struct fc_sheet_text *fc_sheet_render_legacy_entry(struct fc_sheet_model *model);

/* Iterates over the items of a list in a cell. They are separated by semicolons, bars or line
 * breaks, or else by commas; an item in quotation marks may contain these. */
struct fc_sheet_items {
    const char *at;         /* the remaining text */
    const char *separators; /* NULL if the field is not a list */
    bool urls;              /* the items may be URLs */
    enum fc_sheet_value_type type;
    /* A list such as "DE, FR and IT" is split at the comma and the "and" only if every item is a
     * known value. fc_sheet_item_length records here how far it has checked that, so that it need
     * not check again for each item. */
    const char *known_end;
};

/* Starts iterating over `text`, which is borrowed. */
struct fc_sheet_items fc_sheet_items(enum fc_sheet_field_id field, const char *text);

/* Returns the next non-empty item, or NULL at the end. */
const char *fc_sheet_next_item(struct fc_sheet_model *model, struct fc_sheet_items *items);

/* Appends an item to the list in `text`, in quotation marks if it would otherwise be read back
 * differently. */
void fc_sheet_append_item(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                          const char *item, struct fc_buf *text);

#endif
