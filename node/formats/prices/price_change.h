/* Compares the prices in two versions of an offer. One wrong price leads every ranking, so each
 * offer is judged on its own, by its monthly cost. */
#ifndef FC_NODE_FORMATS_PRICES_PRICE_CHANGE_H
#define FC_NODE_FORMATS_PRICES_PRICE_CHANGE_H

#include "store/util/bytes.h"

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

/* Compares the documents' costs at `now_ms`. A document that cannot be read has none.
 *
 * Unless `dropped` is NULL, it receives the plans and conditions that `after` lacks, as text for a
 * message. If it is NULL, the texts of an ordinary change may be left empty, which is much faster.
 * Fails only with FC_E_NOMEM. */
enum fc_err fc_price_change_find(struct fc_span before, struct fc_span after, uint64_t now_ms,
                                 struct fc_price_change *out, struct fc_buf *dropped);

#endif
