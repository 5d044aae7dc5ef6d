/* Handles FC_VERB_GOVERNANCE. The response is JSON that says which charter is settled on this node,
 * and lists the warnings about governance (findings.h). */
#include "node/control/oversight/findings.h"
#include "node/control/rpc/call.h"
#include "store/core/local/settling.h"

/* Writes which charter is settled, and when the next one will be. A node settles a charter by
 * itself once it has been undisputed for `period_ms`; 0 means never. */
static void settlement_json(struct fc_json *json, const struct fc_settlement *settlement,
                            uint64_t period_ms)
{
    const struct fc_held *settled = settlement->settled;
    if (settled) {
        fc_json_hash(json, "settled_charter", &settled->record.hash);
        fc_json_uint(json, "settled_version", settled->charter.version);
    } else {
        fc_json_null(json, "settled_charter");
        fc_json_uint(json, "settled_version", 0);
    }
    fc_json_bool(json, "settled_automatically", settlement->automatic);
    const bool timer_is_running = settlement->next_since_ms != 0 && period_ms != 0;
    fc_json_time(json, "next_settles_at",
                 timer_is_running ? settlement->next_since_ms + period_ms : 0);
}

static void finding_json(void *ctx, const struct fc_finding *finding)
{
    struct fc_json *json = ctx;
    fc_json_object(json, nullptr);
    fc_json_text(json, "kind", fc_finding_name(finding->kind));
    fc_json_hash(json, "subject", &finding->subject);
    fc_json_text(json, "text", finding->text);
    fc_json_end(json);
}

enum fc_err fc_service_governance(struct fc_call *call)
{
    struct fc_settlement settlement;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_settling_state(call->replica, &settlement);
    if (err != FC_OK)
        return err;
    struct fc_json *json = fc_call_json(call);
    fc_json_object(json, "governance");
    settlement_json(json, &settlement, call->service->settle_after_ms);
    fc_json_array(json, "warnings");
    err = fc_findings_each(call->service->home, call->replica, call->now_ms, finding_json, json);
    fc_json_end(json);
    fc_json_end(json);
    return err;
}
