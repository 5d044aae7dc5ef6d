/* Brings the data that is derived for offers up to date when no node is running.
 *
 * A running node does this in the background (store/derived/offers). It assembles each offer, by
 * copying in facts from the entries that the offer links to, and finds the attestations that apply
 * to it. Without a node, the request handlers have to do that work themselves. */
#ifndef FC_NODE_CONTROL_RPC_OFFERS_H
#define FC_NODE_CONTROL_RPC_OFFERS_H

#include "node/control/rpc/service.h"

/* If no node is running, does the pending assembly and attestation jobs now. Returns the store's
 * errors. */
enum fc_err fc_service_catch_up_offers(const struct fc_service *service);

/* Like fc_service_catch_up_offers, but ignores errors, so that a read works even if the store
 * cannot be written. Responses say what is still pending. */
void fc_service_refresh_offers(const struct fc_service *service);

#endif
