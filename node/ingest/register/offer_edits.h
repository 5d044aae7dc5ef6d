/* Finds the offers that were edited after a register listed them, and lets the issuer accept the
 * edits. All three functions return the errors of the node, or FC_E_NOMEM. */
#ifndef FC_NODE_INGEST_REGISTER_OFFER_EDITS_H
#define FC_NODE_INGEST_REGISTER_OFFER_EDITS_H

#include "node/ingest/register/own_rows.h"

/* Sets each readable row's `member` and `offers_now`. */
enum fc_err fc_own_rows_look_up_offers(struct fc_own_rows *rows, struct fc_client *client);

/* Whether a row's offer was edited, once it has been looked up. */
static inline bool fc_own_row_offer_was_edited(const struct fc_own_row *own, uint32_t index)
{
    return own->offers_now &&
           fc_register_offer_was_edited(&own->row.offers[index], &own->offers_now[index]);
}

/* Records offers as they are now. A key is that of a row, for all its offers, or that of an offer,
 * for all rows that name it. */
enum fc_err fc_own_rows_accept(struct fc_row_update *update);

#endif
