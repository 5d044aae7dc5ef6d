#include "node/http/server/views.h"

#include "node/http/server/inside.h"

/* If the views cannot be opened, a reader gets an error, and never silently the public response. */
static void reply_views_unavailable(struct fc_http_call *call, enum fc_err err)
{
    if (err == FC_E_BOUND) {
        fc_http_fail(call, 403, "VIEWS",
                     "You read with more reading keys than the limit of %d. Ask the node's "
                     "operator for a token for one participant, or to delete replaced keys.",
                     FC_QUERY_VIEWS_MAX);
        return;
    }
    fc_http_set(call, "Retry-After", "5");
    fc_http_fail(call, 503, "VIEWS", "Restricted offers cannot be read at the moment: %s.",
                 err == FC_E_AGAIN ? "they are being decrypted and indexed" : fc_err_text(err));
}

/* On a route with FC_HTTP_VIEWS, the access check has already filled in `call->identity`. */
bool fc_http_is_reader(const struct fc_http_call *call)
{
    return (call->route->flags & FC_HTTP_VIEWS) && call->identity.caller.reads_for_count > 0;
}

bool fc_http_readable(struct fc_http_call *call, struct fc_readable *readable)
{
    const struct fc_caller *caller = &call->identity.caller;
    *readable = (struct fc_readable){.replica = fc_http_replica(call)};
    /* fc_http_replica has answered the call if it returned NULL. */
    if (!readable->replica || !fc_http_is_reader(call))
        return readable->replica != nullptr;

    call->touched_views = true; /* makes the response private */
    if (!call->has_views) {
        enum fc_err err =
            fc_private_snapshot_begin(call->server->setup.private_views, readable->replica,
                                      caller->reads_for, caller->reads_for_count, &call->views);
        if (err != FC_OK) {
            reply_views_unavailable(call, err);
            return false;
        }
        call->has_views = true;
    }
    readable->views = call->views.views;
    readable->view_count = call->views.count;
    return true;
}

bool fc_http_readable_for(struct fc_http_call *call, const struct fc_hash *participant,
                          const struct fc_hash *key_hash, struct fc_readable *readable)
{
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    *readable = (struct fc_readable){.replica = fc_http_replica(call)};
    /* fc_http_replica has answered the call if it returned NULL. */
    if (!readable->replica || !fc_http_is_reader(call))
        return readable->replica != nullptr;

    enum fc_err err =
        fc_replica_entry(readable->replica, participant, key_hash, &entry_buf, &entry);
    fc_buf_finish(&entry_buf);
    return err != FC_E_MISSING || fc_http_readable(call, readable);
}

void fc_http_mark_decrypted(struct fc_http_call *call)
{
    call->touched_views = true;
}
