/* Compares the prices in two versions of an offer. One wrong price leads every ranking, so each
 * offer is judged on its own, by its monthly cost. */
#ifndef FC_NODE_FORMATS_PRICES_PRICE_CHANGE_H
#define FC_NODE_FORMATS_PRICES_PRICE_CHANGE_H

#include "store/model/description/description.h"

enum {
    FC_PRICE_SUSPICIOUS_FACTOR = 10,
    FC_PRICE_COST_BYTES = 96,
    FC_PRICE_CHANGE_BYTES = 320,
};

enum fc_price_verdict {
    FC_PRICE_ORDINARY,
    FC_PRICE_COST_LOST, /* the offer has no monthly cost any more, which gains it nothing */
    /* The cost becomes zero, changes tenfold or in currency, or loses its tax statement or a
     * minimum term above a month. */
    FC_PRICE_SUSPICIOUS,
};

/* The texts are in English, and empty if neither version has a monthly cost. */
struct fc_price_change {
    enum fc_price_verdict verdict;
    char before[FC_PRICE_COST_BYTES], after[FC_PRICE_COST_BYTES]; /* "EUR 29.90 excl. VAT" */
    char text[FC_PRICE_CHANGE_BYTES]; /* a sentence that names both costs */
};

/* Compares the costs at `now_ms`. */
void fc_price_change_find(const struct fc_description *before, const struct fc_description *after,
                          uint64_t now_ms, struct fc_price_change *out);

#endif
