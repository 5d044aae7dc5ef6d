#include "node/control/rpc/offers.h"

#include "node/control/rpc/call.h"
#include "node/formats/vc_proofs/issuer_checks.h"
#include "store/derived/offers/batch.h"
#include "store/derived/offers/lookup.h"

enum fc_err fc_service_catch_up_offers(const struct fc_service *service)
{
    if (!fc_service_is_offline(service))
        return FC_OK;
    return fc_offers_catch_up(service->replica, &fc_issuer_checks);
}

void fc_service_refresh_offers(const struct fc_service *service)
{
    const enum fc_err err = fc_service_catch_up_offers(service);
    (void)err;
}

/* Handles PENDING_OFFERS, which returns roughly how many offers wait for that work. */
enum fc_err fc_service_pending_offers(struct fc_call *call)
{
    struct fc_offers_state state;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    fc_service_refresh_offers(call->service);
    err = fc_offers_state(call->replica, &state);
    if (err == FC_OK)
        fc_json_uint(fc_call_json(call), "pending_offers", state.pending);
    return err;
}

/* Handles EXTRAS, which returns an offer's supplement (the facts that it takes from linked
 * entries), its attestations, and who speaks in the offer. */
enum fc_err fc_service_extras(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const struct fc_hash key_hash = fc_message_get_hash(&call->in);
    struct fc_offer_extras extras = {};
    struct fc_buf content = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_offer_extras_get(call->replica, &participant, &key_hash, &extras);
    if (err == FC_OK &&
        fc_replica_content(call->replica, &participant, &key_hash, &content) == FC_OK)
        err = fc_offer_provenance_get(call->replica, &participant, fc_buf_span(&content), &extras);
    fc_pack_array(&call->body, 4);
    fc_pack_bin(&call->body, fc_buf_span(&extras.supplement));
    fc_pack_bin(&call->body, fc_buf_span(&extras.attestations));
    fc_pack_bin(&call->body, fc_buf_span(&extras.provenance));
    fc_pack_uint(&call->body, extras.is_assembled);
    fc_buf_finish(&content);
    fc_offer_extras_finish(&extras);
    return err;
}
