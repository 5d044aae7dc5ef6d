#include "node/http/interop/interop_publish.h"

#include "node/http/interop/interop.h"
#include "node/http/server/review.h"

/* Checks every ?participant= against the caller. `*named`: there is one. */
static enum fc_err read_named(struct fc_http_call *call, const struct fc_caller *caller,
                              struct fc_hash *participant, bool *named)
{
    struct fc_span text;
    *named = false;
    for (size_t i = 0; fc_http_query_at(call, "participant", i, &text); i++) {
        struct fc_hash id;
        if (!fc_span_unhex(text, id.b, 32))
            return FC_E_ARG;
        if (!fc_caller_publishes(caller, &id))
            return FC_E_PERMISSION;
        if (!*named)
            *participant = id;
        *named = true;
    }
    return FC_OK;
}

enum fc_err fc_interop_caller(struct fc_http_call *call, struct fc_replica *replica,
                              struct fc_hash *participant)
{
    const struct fc_caller *caller = fc_http_caller(call);
    struct fc_participant self;
    bool named = false;
    if (!caller->any_participant && caller->participant_count == 0)
        return FC_E_DENIED;
    *participant = caller->participants[0];
    enum fc_err err = read_named(call, caller, participant, &named);
    if (err != FC_OK || named)
        return err;
    if (!caller->any_participant)
        return caller->participant_count == 1 ? FC_OK : FC_E_ARG;
    if (!fc_interop_operator(fc_http_interop(call), fc_replica_ledger(replica), &self))
        return FC_E_DENIED;
    *participant = self.id;
    return FC_OK;
}

void fc_interop_put(struct fc_http_call *call, struct fc_write write, struct fc_span content,
                    fc_http_then *then)
{
    const struct fc_content plain = {.key_hash = fc_key_hash(write.ops[0].key), .bytes = content};
    write.contents = &plain;
    write.content_count = 1;
    fc_http_write(call, write, then);
}

void fc_interop_change(struct fc_http_call *call, const struct fc_hash *participant,
                       const struct fc_op *ops, uint32_t op_count, fc_http_then *then)
{
    const struct fc_write write = {.participant = *participant, .ops = ops, .op_count = op_count};
    fc_http_write(call, write, then);
}

bool fc_interop_holds(struct fc_http_call *call, struct fc_replica *replica,
                      const struct fc_hash *participant, const struct fc_hash *key_hash,
                      struct fc_span content)
{
    struct fc_buf held = {0};
    bool same = !fc_http_audience(call)->group[0] &&
                fc_replica_content(replica, participant, key_hash, &held) == FC_OK &&
                fc_span_eq(fc_buf_span(&held), content);
    fc_buf_finish(&held);
    return same;
}
