#include "node/control/rpc/verdicts.h"

#include <stdio.h>

#include "node/control/rpc/call.h"
#include "node/state/sources/published.h"
#include "store/derived/rules/verdict_batch.h"

enum fc_err fc_verdicts_report_source(struct fc_replica *replica, const struct fc_home *home,
                                      const struct fc_source *source, uint32_t rows, bool wait,
                                      struct fc_buf *out)
{
    struct fc_buf hashes = {};
    enum fc_err err = fc_source_keys_read(home, source->name, FC_SOURCE_KEYS, &hashes);
    const struct fc_span keys = fc_buf_span(&hashes);
    struct fc_verdict_scope scope = {.keys = &keys, .rows = rows};
    if (err == FC_OK)
        err = fc_source_participant(home, source, fc_replica_ledger(replica), &scope.participant);
    if (err == FC_OK)
        err = fc_verdict_report(replica, &scope, wait, out);
    fc_buf_finish(&hashes);
    return err;
}

enum fc_err fc_service_judge_pending(const struct fc_service *service)
{
    if (!fc_service_is_offline(service))
        return FC_OK;
    return fc_verdict_catch_up(service->replica);
}

static enum fc_err explain_wait(struct fc_call *call, enum fc_err err)
{
    if (err == FC_E_AGAIN)
        fc_call_say(call, "the node is loading the federation's rules: try again in a moment");
    return err;
}

/* Handles VERDICT, which explains one entry's verdict as JSON. The handlers in this file pass
 * `false` for `wait`, so they fail with FC_E_AGAIN while the rules are being loaded. */
enum fc_err fc_service_verdict(struct fc_call *call)
{
    struct fc_hash participant = fc_message_get_hash(&call->in);
    struct fc_hash key_hash = fc_message_get_hash(&call->in);
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_verdict_explain(call->replica, &participant, &key_hash, false, &call->body);
    return explain_wait(call, err);
}

static enum fc_err report_source(struct fc_call *call, struct fc_span name, uint32_t rows,
                                 struct fc_buf *out)
{
    char text[FC_SOURCE_URL_BYTES_MAX + 1];
    struct fc_source source;
    snprintf(text, sizeof text, "%.*s", (int)name.len, (const char *)name.data);
    enum fc_err err = fc_source_find(call->service->home, text, &source);
    bool found = err == FC_OK;
    if (found)
        err = fc_verdicts_report_source(call->replica, call->service->home, &source, rows, false,
                                        out);
    if (err == FC_E_MISSING)
        fc_call_say(call, "%s",
                    found ? "the source's participant is not admitted; see fedcat participants"
                          : "there is no such source; see fedcat source list");
    return err;
}

/* Handles VIOLATIONS, which reports on the entries of either a participant or a source. */
enum fc_err fc_service_violations(struct fc_call *call)
{
    struct fc_verdict_scope scope = {};
    bool of_participant = fc_message_get_hash_or_nil(&call->in, &scope.participant);
    struct fc_span source = fc_unpack_str(&call->in, FC_SOURCE_URL_BYTES_MAX);
    scope.rows = (uint32_t)fc_unpack_uint(&call->in, FC_VERDICT_REPORT_ROWS_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_service_judge_pending(call->service);
    if (err == FC_OK && of_participant)
        err = fc_verdict_report(call->replica, &scope, false, &call->body);
    else if (err == FC_OK && source.len > 0)
        err = report_source(call, source, scope.rows, &call->body);
    else if (err == FC_OK)
        err = FC_E_ARG;
    return explain_wait(call, err);
}
