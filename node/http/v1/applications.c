/* Requests for admission, and what a governor has signed and others have yet to: kept for governors
 * to find. */
#include <string.h>

#include "node/http/v1/v1.h"
#include "node/state/home/applications.h"
#include "node/state/home/cosigned.h"

static void refuse(struct fc_http_call *call, enum fc_err err)
{
    switch ((int)err) {
    case FC_E_AGAIN:
        fc_http_set(call, "Retry-After", "86400");
        fc_http_fail(call, 503, "APPLICATIONS",
                     "%d applications, all less than %d hours old, are already waiting for this "
                     "node's governors. Submit yours to another node.",
                     FC_APPLICATIONS_MAX, FC_APPLICATION_SAFE_HOURS);
        return;
    case FC_E_ARG:
    case FC_E_FORMAT:
        fc_http_fail(call, 400, fc_err_name(err),
                     "The body is neither an application written by fedcat apply, nor a "
                     "certificate, revocation or takedown that needs more signatures.");
        return;
    case FC_E_FEDERATION:
        fc_http_fail(call, 422, fc_err_name(err), "The record belongs to another federation.");
        return;
    case FC_E_STALE:
        fc_http_fail(call, 422, fc_err_name(err),
                     "The record was written under a charter other than the current one.");
        return;
    case FC_E_SIGNATURE:
        fc_http_fail(call, 422, fc_err_name(err),
                     "Invalid signature: an application must be signed by the feed key and the "
                     "recovery key it names, and other records by a current governor.");
        return;
    }
    fc_http_fail_err(call, err, "the application was not stored");
}

static void answer(struct fc_http_call *call, enum fc_err err, const struct fc_hash *hash)
{
    if (err != FC_OK && err != FC_E_KNOWN) {
        refuse(call, err);
        return;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_hash(json, "application", hash);
    fc_json_bool(json, "known", err == FC_E_KNOWN);
    fc_json_text(json, "detail",
                 "The application is waiting for the governors who use this node. The certificate "
                 "will arrive by gossip.");
    fc_json_end(json);
    fc_http_reply_json(call, 202, json);
}

/* Whoever has a governor's signature may leave as many as there is room for. */
static void keep_signed(struct fc_http_call *call, const struct fc_ledger *ledger,
                        const struct fc_record *record)
{
    struct fc_buf whole = {0};
    enum fc_err err = fc_cosigned_check(fc_http_home(call), ledger, record, &whole);
    if (err == FC_OK) {
        err = fc_applications_keep(fc_http_home(call), fc_buf_span(&whole), &record->hash,
                                   fc_http_now_ms(call));
    }
    fc_buf_finish(&whole);
    answer(call, err, &record->hash);
}

static void post_application(struct fc_http_call *call)
{
    struct fc_hash hash, federation;
    struct fc_record record;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica) {
        return;
    }
    if (fc_record_parse(fc_http_body(call), &record) == FC_OK &&
        fc_record_is_governed(record.type)) {
        keep_signed(call, fc_replica_ledger(replica), &record);
        return;
    }
    federation = fc_replica_federation(replica);
    enum fc_err err =
        fc_applications_check(fc_http_home(call), &federation, fc_http_body(call), &hash);
    if (err == FC_OK && !fc_http_share(call)) {
        return;
    }
    if (err == FC_OK) {
        err = fc_applications_keep(fc_http_home(call), fc_http_body(call), &hash,
                                   fc_http_now_ms(call));
    }
    answer(call, err, &hash);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_POST, "/v1/applications", post_application, FC_APPLICATION_BYTES_MAX, 0},
};
const struct fc_http_group fc_api_v1_applications = {"applications", routes,
                                                     sizeof routes / sizeof routes[0]};
