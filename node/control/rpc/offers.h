/* Assembled and attested offers (store/derived/offers), for commands. */
#ifndef FC_NODE_CONTROL_RPC_OFFERS_H
#define FC_NODE_CONTROL_RPC_OFFERS_H

#include "node/control/rpc/service.h"

/* If no node is running, does the pending assembly and attestation jobs now. Returns the store's
 * errors. */
FC_MUST_USE enum fc_err fc_service_catch_up_offers(const struct fc_service *service);

/* Like fc_service_catch_up_offers, but ignores errors, so that a read works even if the store
 * cannot be written. Responses say what is still pending. */
void fc_service_refresh_offers(const struct fc_service *service);

#endif
