/* The entries that other catalogues' interfaces may list: offers that are neither ended nor
 * revoked. */
#ifndef FC_NODE_HTTP_INTEROP_CURRENT_OFFERS_H
#define FC_NODE_HTTP_INTEROP_CURRENT_OFFERS_H

#include "store/search/parse/query_types.h"

/* Initialises `query` to match them. Returns the errors of fc_query_term. */
enum fc_err fc_current_offers_query(struct fc_query *query);

#endif
