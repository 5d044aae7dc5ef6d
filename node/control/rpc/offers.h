/* Assembled and attested offers (store/derived/offers), for commands. */
#ifndef FC_NODE_CONTROL_RPC_OFFERS_H
#define FC_NODE_CONTROL_RPC_OFFERS_H

#include "node/control/rpc/service.h"

/* Runs the pending jobs if no node is running that would. Store errors. */
FC_MUST_USE enum fc_err fc_service_catch_up_offers(const struct fc_service *service);
/* The same before a read, which goes on if the store cannot be written: answers say what is
 * pending. */
void fc_service_refresh_offers(const struct fc_service *service);

#endif
