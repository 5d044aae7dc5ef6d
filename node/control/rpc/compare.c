/* COMPARE: starts a full comparison with one peer. STATUS reports the result as the last audit. */
#include "node/control/rpc/call.h"

enum fc_err fc_service_compare(struct fc_call *call)
{
    struct fc_key peer;
    fc_unpack_fixed(&call->in, peer.b, sizeof peer.b);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (!call->service->core || !fc_core_audit_now(call->service->core, &peer))
        return FC_E_MISSING;
    fc_pack_array(&call->body, 0);
    return FC_OK;
}
