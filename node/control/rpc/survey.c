/* Handlers that ask other nodes. SURVEY starts or continues a survey, which asks them whether they
 * hold anything newer (net/core/survey.h). COMPARE starts a full comparison with one peer, which
 * STATUS reports as an audit. BRANCH starts or polls a comparison of one feed with a peer's copy.
 * All need a running node, without which `service->core` is NULL. */
#include "net/core/survey.h"
#include "net/core/branch_check.h"
#include "node/control/rpc/call.h"
#include "store/util/append.h"

enum fc_err fc_service_survey(struct fc_call *call)
{
    struct fc_survey_node nodes[FC_SURVEY_NODES_MAX];
    bool restart = fc_unpack_uint(&call->in, 1) == 1;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (!call->service->core)
        return FC_E_CLOSED;

    uint32_t count = fc_core_survey(call->service->core, restart, nodes);
    fc_pack_array(&call->body, count);
    for (uint32_t i = 0; i < count; i++) {
        static const struct fc_certificate no_certificate;
        struct fc_participant owner;
        err =
            fc_ledger_participant(fc_replica_ledger(call->replica), &nodes[i].participant, &owner);
        const struct fc_certificate *certificate =
            err == FC_OK ? &owner.certificate->certificate : &no_certificate;
        fc_pack_array(&call->body, 6);
        fc_pack_bin(&call->body, fc_span(nodes[i].key.b, sizeof nodes[i].key.b));
        fc_message_put_hash(&call->body, &nodes[i].participant);
        fc_pack_uint(&call->body, nodes[i].state);
        /* whether this node's operator runs that node too */
        fc_pack_uint(&call->body, nodes[i].same_operator);
        fc_pack_bin(&call->body, fc_span(certificate->recovery_key.b, sizeof(struct fc_key)));
        fc_pack_str(&call->body, certificate->name);
    }
    return FC_OK;
}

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

enum fc_err fc_service_branch(struct fc_call *call)
{
    struct fc_core *core = call->service->core;
    struct fc_key peer;
    fc_unpack_fixed(&call->in, peer.b, sizeof peer.b);
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const bool restart = fc_unpack_uint(&call->in, 1) == 1;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && !core)
        err = FC_E_CLOSED;
    /* Another command may have started a check of its own meanwhile. */
    if (err == FC_OK && (restart || !fc_core_branch_result(core, &peer, &participant)))
        err = fc_core_check_branch(core, &peer, &participant);
    if (err != FC_OK)
        return err;

    const struct fc_branch_result *result = fc_core_branch_result(core, &peer, &participant);
    fc_pack_array(&call->body, 3);
    fc_pack_uint(&call->body, result->state);
    fc_pack_uint(&call->body, result->count);
    fc_pack_array(&call->body, result->listed);
    fc_buf_put(&call->body, fc_buf_span(&result->items));
    return FC_OK;
}
