/* Routes for an entry's verdict under the federation's rules, and for reports of the violations of
 * a participant or a source.
 *
 * The argument `false` in the calls of the verdict functions means "do not wait for the rule set to
 * load". They return FC_E_AGAIN instead, and the client is asked to retry. */
#include "node/control/rpc/verdicts.h"
#include "node/http/v1/sources.h"
#include "node/http/v1/v1.h"

/* Sends `body`, or the response for `err`. Frees `body` either way. */
static void reply_report(struct fc_http_call *call, enum fc_err err, struct fc_buf *body,
                         const char *not_found_message)
{
    if (err == FC_OK) {
        fc_buf_append(body, "\n", 1);
        fc_http_set(call, "Cache-Control", "no-cache");
        fc_http_reply(call, 200, "application/json", body);
    } else if (err == FC_E_MISSING) {
        fc_http_fail(call, 404, "MISSING", "%s", not_found_message);
    } else if (err == FC_E_AGAIN) {
        fc_http_set(call, "Retry-After", "2");
        fc_http_fail(call, 503, "AGAIN", "The federation's rules are being loaded.");
    } else {
        fc_http_fail_err(call, err, "the verdicts cannot be read");
    }
    fc_buf_finish(body);
}

static void get_verdict(struct fc_http_call *call)
{
    struct fc_hash participant, key_hash;
    struct fc_buf body = {};
    if (!fc_http_param_hash(call, "participant", &participant) ||
        !fc_http_param_hash(call, "key", &key_hash))
        return;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    enum fc_err err = fc_verdict_explain(replica, &participant, &key_hash, false, &body);
    reply_report(call, err, &body, "This feed has no such entry.");
}

/* Returns false after sending an error response. */
static bool read_limit(struct fc_http_call *call, uint32_t *rows)
{
    static const char *const names[] = {"limit", nullptr};
    uint64_t limit = FC_VERDICT_REPORT_ROWS;
    bool valid = fc_http_query_only(call, names) &&
                 fc_http_query_uint(call, "limit", FC_VERDICT_REPORT_ROWS_MAX, &limit);
    *rows = (uint32_t)limit;
    return valid;
}

static void get_participant_report(struct fc_http_call *call)
{
    struct fc_message_participant participant;
    struct fc_verdict_scope scope = {};
    struct fc_buf body = {};
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !fc_api_participant(call, replica, &scope.participant, &participant) ||
        !read_limit(call, &scope.rows))
        return;
    if (fc_http_again(call, "application/json")) /* answered from the response cache */
        fc_http_set(call, "Cache-Control", "no-cache");
    else
        reply_report(call, fc_verdict_report(replica, &scope, false, &body), &body, "");
}

static void get_source_report(struct fc_http_call *call)
{
    struct fc_source source;
    struct fc_buf body = {};
    uint32_t rows;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !read_limit(call, &rows))
        return;
    if (!fc_api_source_find(call, &source))
        reply_report(call, FC_E_MISSING, &body,
                     "No source has this name; see /v1/sources for the list.");
    else
        reply_report(
            call,
            fc_verdicts_report_source(replica, fc_http_home(call), &source, rows, false, &body),
            &body, "The participant that this source publishes as is not admitted.");
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/participants/{participant}/entries/{key}/verdict", get_verdict, 0,
     FC_HTTP_READER},
    {FC_HTTP_GET, "/v1/participants/{participant}/violations", get_participant_report, 0,
     FC_HTTP_READER},
    {FC_HTTP_GET, "/v1/sources/{name}/violations", get_source_report, 0, FC_HTTP_READER},
};

const struct fc_http_group fc_api_v1_verdicts = {"verdicts", routes,
                                                 sizeof routes / sizeof routes[0]};
