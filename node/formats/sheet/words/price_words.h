/* Reads the words beside an amount that say which price it is: "from 9 EUR", "9 € zzgl. MwSt.". */
#ifndef FC_NODE_FORMATS_SHEET_WORDS_PRICE_WORDS_H
#define FC_NODE_FORMATS_SHEET_WORDS_PRICE_WORDS_H

#include "store/util/bytes.h"

enum fc_sheet_tax { FC_SHEET_TAX_UNSTATED, FC_SHEET_TAX_EXCLUDED, FC_SHEET_TAX_INCLUDED };

struct fc_sheet_conditions {
    bool is_lowest; /* the price starts at the amount */
    enum fc_sheet_tax tax;
};

static inline bool fc_sheet_has_conditions(struct fc_sheet_conditions conditions)
{
    return conditions.is_lowest || conditions.tax != FC_SHEET_TAX_UNSTATED;
}

enum { FC_PRICE_TEXT_BYTES = 128 };

/* Whether price_words.txt lists the text under this meaning. */
bool fc_price_word_is(struct fc_span text, const char *meaning);

/* These two remove their phrase from `text`, if it has one. Only the first tax phrase is removed,
 * with the brackets around it. */
bool fc_price_words_take_from(char text[FC_PRICE_TEXT_BYTES]);
enum fc_sheet_tax fc_price_words_take_tax(char text[FC_PRICE_TEXT_BYTES]);

#endif
