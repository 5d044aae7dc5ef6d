/* Recognises an offer that takes the place of one that a register's row names, under another key. A
 * provider could otherwise shed a withdrawal by publishing the offer again. */
#ifndef FC_STORE_DERIVED_OFFERS_SUCCESSORS_H
#define FC_STORE_DERIVED_OFFERS_SUCCESSORS_H

#include "store/derived/offers/attest.h"
#include "store/derived/offers/issuers/register_row.h"

/* Whether one of the document's titles is `title`, ignoring case, accents and white space. Either
 * may be NULL. */
bool fc_offer_has_title(const struct fc_document *document, const char *title);

/* Sets `*is_successor` if the attester's offer has the title of the row's service or of one of its
 * offers, or cites the row's number. Fails with the store's errors or FC_E_NOMEM. */
enum fc_err fc_offer_is_successor(struct fc_attester *attester, const struct fc_register_row *row,
                                  bool *is_successor);

#endif
