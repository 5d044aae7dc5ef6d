/* Handlers for REINDEX, and for INDEX_RENEWAL, which reports on a second index that is being built
 * beside the one in use. */
#include "node/control/rpc/call.h"
#include "node/control/rpc/offers.h"
#include "node/state/restricted/private_views.h"
#include "store/index/postings/rebuild.h"

static void show_progress(void *ctx, const struct fc_index_progress *at)
{
    const struct fc_service *service = ctx;
    if (service->progress)
        service->progress(service->progress_ctx, at->done, at->total);
}

/* A running node only begins, and then builds the index a part at a time. */
static enum fc_err make_index(struct fc_call *call)
{
    struct fc_private_views *views = call->service->private_views;
    bool running = call->service->core != nullptr;
    enum fc_err err = running ? fc_replica_index_renew(call->replica)
                              : fc_replica_reindex(call->replica, show_progress, call->service);
    if (err == FC_OK)
        err = fc_service_catch_up_offers(call->service);
    if (err == FC_OK && views)
        err = fc_private_views_reindex(views);
    return err == FC_OK && views && !running ? fc_private_views_catch_up(views) : err;
}

enum fc_err fc_service_index_renewal(struct fc_call *call)
{
    const struct fc_service *service = call->service;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    const bool filling = fc_replica_index_renewal(call->replica) == FC_RENEWAL_FILLING;
    err = service->index_fault != FC_OK ? service->index_fault : service->store_fault;
    if (err != FC_OK && (filling || fc_replica_index_state(call->replica) != FC_INDEX_READY)) {
        fc_call_say(call,
                    "the node cannot write the index now; it will go on by itself when it can");
        return err;
    }
    struct fc_index_progress at = {};
    err = fc_replica_renewal_progress(call->replica, &at);
    struct fc_json *json = fc_call_json(call);
    fc_json_bool(json, "filling", filling);
    fc_json_uint(json, "done", at.done);
    fc_json_uint(json, "total", at.total);
    return err;
}

/* It writes in transactions of its own, which a verb that only reads may open. */
enum fc_err fc_service_reindex(struct fc_call *call)
{
    struct fc_digest digest;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (fc_replica_writing(call->replica))
        return FC_E_AGAIN;
    call->service->index_fault = FC_OK; /* it may be older than the remedy */
    err = make_index(call);
    if (err == FC_OK)
        err = fc_replica_digest(call->replica, &digest);
    if (err == FC_OK)
        fc_json_uint(fc_call_json(call), "entries", digest.entries);
    return err;
}
