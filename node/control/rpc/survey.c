/* Handlers that ask other nodes. SURVEY starts or continues a survey, which asks them whether they
 * hold anything newer (net/core/survey.h). COMPARE starts a full comparison with one peer, which
 * STATUS reports as an audit. BRANCH starts or polls a comparison of one feed with a peer's copy.
 * All need a running node, without which `service->core` is NULL. */
#include "net/core/survey.h"
#include "net/core/branch_check.h"
#include "node/control/rpc/call.h"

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
    struct fc_json *json = fc_call_json(call);
    fc_json_array(json, "nodes");
    for (uint32_t i = 0; i < count; i++) {
        static const struct fc_certificate no_certificate;
        struct fc_participant owner;
        err =
            fc_ledger_participant(fc_replica_ledger(call->replica), &nodes[i].participant, &owner);
        const struct fc_certificate *certificate =
            err == FC_OK ? &owner.certificate->certificate : &no_certificate;
        fc_json_object(json, nullptr);
        fc_json_key(json, "key", &nodes[i].key);
        fc_json_hash(json, "participant", &nodes[i].participant);
        fc_json_span(json, "name", certificate->name);
        fc_json_key(json, "recovery_key", &certificate->recovery_key);
        fc_json_uint(json, "state", nodes[i].state);
        fc_json_bool(json, "same_operator", nodes[i].same_operator);
        fc_json_end(json);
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
    struct fc_json *json = fc_call_json(call);
    struct fc_unpack items;
    fc_unpack_init(&items, fc_buf_span(&result->items));
    fc_json_uint(json, "state", result->state);
    fc_json_uint(json, "count", result->count);
    fc_json_array(json, "differences");
    for (uint32_t i = 0; i < result->listed; i++) {
        fc_unpack_array(&items, 2, 2);
        fc_json_object(json, nullptr);
        fc_json_uint(json, "kind", fc_unpack_uint(&items, FC_DIFFERENCE_ONLY_HERE));
        fc_json_span(json, "key", fc_unpack_bin(&items, FC_KEY_BYTES_MAX));
        fc_json_end(json);
    }
    return items.err;
}
