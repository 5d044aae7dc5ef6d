/* Splits the text of one charge, such as "ab 9,99 €/Monat netto", into its parts. */
#ifndef FC_NODE_FORMATS_SHEET_PRICE_TEXT_H
#define FC_NODE_FORMATS_SHEET_PRICE_TEXT_H

#include "node/formats/sheet/words/local.h"
#include "node/formats/sheet/words/price_words.h"

struct fc_sheet_price {
    char amount[FC_LOCAL_BYTES]; /* as it was typed, with its currency: "9,99 €" */
    char unit[FC_LOCAL_BYTES];   /* as it was typed; may be unknown, or "" */
    char currency[4];            /* may be "" */
    struct fc_sheet_conditions conditions;
};

/* Returns whether all of the text is a charge. If not, `out` is zeroed. */
bool fc_sheet_split_price(struct fc_span text, struct fc_sheet_price *out);

/* Returns what follows the charge, or "on request", that the text starts with. Returns all of the
 * text if it starts with neither. */
struct fc_span fc_sheet_price_remainder(struct fc_span text);

#endif
