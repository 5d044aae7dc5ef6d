/* Reads what a column says about all its cells besides their field: the brackets in a heading such
 * as "Price (EUR/month, net)", or the text of a number format. */
#ifndef FC_NODE_FORMATS_SHEET_COLUMN_NOTE_H
#define FC_NODE_FORMATS_SHEET_COLUMN_NOTE_H

#include "node/formats/sheet/headings.h"
#include "node/formats/sheet/words/local.h"
#include "node/formats/sheet/words/price_words.h"

struct fc_sheet_note {
    char currency[4];          /* may be "" */
    char unit[FC_LOCAL_BYTES]; /* in its standard form; may be "" */
    enum fc_sheet_tax tax;
    char min_term[FC_LOCAL_BYTES]; /* of a price, in its standard form; may be "" */
    const char *country;           /* in which a price applies; a static code, or NULL */
    /* The first part that is none of these, nor a language or "optional"; or "". It may change the
     * column's meaning, as "planned" does. */
    char remark[FC_LOCAL_BYTES];
};

struct fc_sheet_note fc_sheet_note_read(enum fc_sheet_field_id field, struct fc_span text);

/* Reads a heading for which fc_heading_find gave `meaning`. Only columns that buyers rely on have
 * a note. */
struct fc_sheet_note fc_sheet_note_of_heading(const char *heading,
                                              const struct fc_heading *meaning);

#endif
