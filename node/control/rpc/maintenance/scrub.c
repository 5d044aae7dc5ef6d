/* The handler for SCRUB, which erases removed content from the store's files. A running node does
 * that in the background: the answer has a ticket, with which the client polls.
 * Without a running node, the handler does the work itself. */

#include "store/maintenance/scrub.h"
#include "node/control/rpc/call.h"
#include "node/control/rpc/offers.h"
#include "node/state/restricted/private_views.h"

enum fc_err fc_service_scrub(struct fc_call *call)
{
    const struct fc_service *service = call->service;
    uint64_t ticket = fc_unpack_uint(&call->in, UINT64_MAX);
    enum fc_err err = fc_call_ready(call);
    /* Assembled offers hold copies of text from the entries that they link to, so update them
     * first. */
    if (err == FC_OK)
        err = fc_service_catch_up_offers(service);
    if (err != FC_OK)
        return err;

    /* Only a running node has a `scrub` callback. It returns FC_E_AGAIN until the work is done. */
    if (service->scrub)
        err = service->scrub(service->scrub_ctx, &ticket);
    else if (fc_scrub_needed(call->replica))
        err = fc_scrub_run(call->replica);
    /* A stopped node's private views, which hold decrypted restricted offers, are scrubbed here
     * too. */
    if (err == FC_OK && !service->scrub && service->private_views)
        err = fc_private_views_scrub(service->private_views);
    if (err != FC_OK && err != FC_E_AGAIN) {
        fc_call_say(call, "%s",
                    err == FC_E_MISSING ? "the node was restarted meanwhile"
                                        : fc_scrub_error_text(err));
        return err;
    }

    fc_json_uint(fc_call_json(call), "ticket", ticket);
    fc_json_bool(fc_call_json(call), "done", err == FC_OK);
    return FC_OK;
}
