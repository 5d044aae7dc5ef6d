/* Requests for admission, and what a governor has signed and others have yet to: kept for governors
 * to find. */
#include <string.h>

#include "node/http/v1/v1.h"
#include "node/state/home/applications.h"
#include "node/state/pending/charter_drafts.h"
#include "node/state/pending/intake.h"
#include "node/state/pending/pairs.h"
#include "store/util/append.h"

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
    fc_http_audit_hash(call, NULL, hash);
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

/* Leaves `out` as it is unless the field has exactly that many bytes in hexadecimal. */
static void query_hex(const struct fc_http_call *call, const char *name, uint8_t *out, size_t len)
{
    struct fc_span text;
    uint8_t bytes[sizeof(struct fc_sig)];
    if (fc_http_query(call, name, &text) && fc_span_unhex(text, bytes, len))
        memcpy(out, bytes, len);
}

/* Returns false if the call has been answered. */
static bool read_intake(struct fc_http_call *call, struct fc_pending_intake *intake)
{
    *intake = (struct fc_pending_intake){.now_ms = fc_http_now_ms(call)};
    query_hex(call, "by", intake->voucher.b, sizeof intake->voucher.b);
    query_hex(call, "signature", intake->signature.b, sizeof intake->signature.b);
    return fc_http_query_bool(call, "forwarded", &intake->forwarded) &&
           fc_http_query_uint(call, "received", FC_NUMBER_MAX, &intake->receipt.received_ms) &&
           fc_http_query_uint(call, "generation", FC_NUMBER_MAX, &intake->receipt.generation);
}

/* A contact that cannot be read does not hold up the admission: nobody has signed it. */
static enum fc_err keep_contact(const struct fc_http_call *call, const struct fc_record *record)
{
    struct fc_contact contact;
    const char *header = fc_http_header(call, FC_CONTACT_HEADER);
    return header && fc_contact_decode(header, &contact)
               ? fc_contact_keep(fc_http_home(call), record, &contact)
               : FC_OK;
}

static void take(struct fc_http_call *call, const struct fc_ledger *ledger,
                 const struct fc_pending_intake *intake, const struct fc_record *record)
{
    const struct fc_home *home = fc_http_home(call);
    const bool governed = fc_record_is_governed(record->type);
    enum fc_err err = governed ? fc_intake_signed(home, ledger, intake, record)
                               : fc_intake_check(home, ledger, intake, record);
    if (err == FC_OK && !governed) {
        /* The node that forwards an application has already applied the limit to its sender. */
        if (!fc_intake_is_vouched(ledger, intake, &record->hash) && !fc_http_share(call))
            return;
        err = fc_intake_keep(home, ledger, intake, record);
    }
    enum fc_err kept = err == FC_OK || err == FC_E_KNOWN ? keep_contact(call, record) : FC_OK;
    answer(call, kept == FC_OK ? err : kept, &record->hash);
}

static void take_pair(struct fc_http_call *call, const struct fc_ledger *ledger,
                      const struct fc_pending_intake *intake, const struct fc_record *certificate,
                      struct fc_span continuation)
{
    const struct fc_home *home = fc_http_home(call);
    enum fc_err err = fc_intake_check_pair(home, ledger, intake, certificate, continuation);
    if (err != FC_OK && err != FC_E_KNOWN) {
        fc_http_fail(call, 422, fc_err_name(err), "The application to move is refused: %s.",
                     fc_pair_problem(err));
        return;
    }
    /* A pair that no governor has signed counts against its sender's limit, as an application. */
    if (err == FC_OK && certificate->signature_count == 0 &&
        !fc_intake_is_vouched(ledger, intake, &certificate->hash) && !fc_http_share(call))
        return;
    if (err == FC_OK)
        err = fc_intake_keep_pair(home, ledger, intake, certificate, continuation);
    answer(call, err, &certificate->hash);
}

/* The body is one record, or a pair. */
static void take_body(struct fc_http_call *call, const struct fc_ledger *ledger,
                      const struct fc_pending_intake *intake, const struct fc_record_file *body)
{
    const struct fc_record *first = &body->records[0];
    const struct fc_span continuation = fc_pair_continuation_in(body, 0);
    if (first->bytes.len + continuation.len != body->bytes.len)
        refuse(call, FC_E_FORMAT);
    else if (continuation.len > 0)
        take_pair(call, ledger, intake, first, continuation);
    else
        take(call, ledger, intake, first);
}

static void post_application(struct fc_http_call *call)
{
    struct fc_pending_intake intake;
    struct fc_record_file body = {0};
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !read_intake(call, &intake))
        return;
    fc_buf_put(&body.bytes, fc_http_body(call));
    enum fc_err err = fc_buf_check(&body.bytes);
    if (err == FC_OK)
        err = fc_record_file_split(&body);
    if (err == FC_OK) {
        fc_intake_lock();
        take_body(call, fc_replica_ledger(replica), &intake, &body);
        fc_intake_unlock();
    } else {
        refuse(call, err);
    }
    fc_record_file_finish(&body);
}

static void post_draft(struct fc_http_call *call)
{
    struct fc_hash hash;
    bool forwarded = false;
    const struct fc_home *home = fc_http_home(call);
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !fc_http_query_bool(call, "forwarded", &forwarded))
        return;
    fc_intake_lock();
    enum fc_err err =
        fc_drafts_keep(home, fc_replica_ledger(replica), fc_http_body(call), forwarded, &hash);
    fc_intake_unlock();
    if (err == FC_E_FORMAT) {
        fc_http_fail(call, 400, fc_err_name(err),
                     "The body is not a charter written by fedcat charter rotate.");
    } else if (err == FC_E_AGAIN) {
        fc_http_fail(call, 503, "APPLICATIONS",
                     "%d copies of charter drafts are already waiting for this node's governors.",
                     FC_CHARTER_DRAFTS_MAX);
    } else {
        answer(call, err, &hash);
    }
}

static const char *const application_parameters[] = {"forwarded", "received", "generation",
                                                     "by", "signature", NULL};
static const char *const draft_parameters[] = {"forwarded", NULL};

static const struct fc_http_route routes[] = {
    {FC_HTTP_POST, "/v1/applications", post_application, FC_APPLICATION_BYTES_MAX,
     FC_HTTP_SIGNED_BODY, application_parameters},
    {FC_HTTP_POST, "/v1/charter/drafts", post_draft, FC_CHARTER_DRAFT_BYTES_MAX,
     FC_HTTP_SIGNED_BODY, draft_parameters},
};
const struct fc_http_group fc_api_v1_applications = {"applications", routes,
                                                     sizeof routes / sizeof routes[0]};
