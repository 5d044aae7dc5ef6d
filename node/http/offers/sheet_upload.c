/* Spreadsheet uploads. The node stores nothing between the preview and the confirmation: the client
 * sends the file again with the preview's hash, and it is published only if the plan still has that
 * hash. */
#include <stdio.h>
#include <stdlib.h>

#include "node/control/i18n/messages.h"
#include "node/http/offers/offers.h"
#include "node/http/offers/upload_plan.h"
#include "node/http/server/keyless_members.h"
#include "node/http/server/review.h"
#include "node/http/server/rules.h"
#include "node/http/v1/v1.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/text.h"

struct upload {
    struct fc_upload_plan plan;
    /* The query parameters "language" and "plan"; the latter is the hash that the preview
     * returned. */
    char language[16], confirmed_hash[65];
    char *publisher; /* the participant's name, for new offers whose row names no publisher */
    struct fc_ruleset *rules; /* for the verdicts in a preview; may be NULL */
    struct fc_json *preview;
    struct fc_http_release release;
    size_t published;
    enum fc_err err; /* the result of the job */
};

static void destroy_upload(void *arg)
{
    struct upload *upload = arg;
    fc_upload_plan_finish(&upload->plan);
    fc_ruleset_release(upload->rules);
    fc_json_destroy(upload->preview);
    free(upload->publisher);
    free(upload);
}

/* Returns true for FC_OK. Otherwise answers the call with the error, and returns false. */
static bool check_or_reply(struct fc_http_call *call, enum fc_err err)
{
    if (err == FC_E_BOUND) {
        fc_http_fail(call, 413, "TOO_MANY",
                     "An upload may have up to %d offers and %d MiB of descriptions. Split the "
                     "sheet, or ask the operator to use fedcat import.",
                     FC_UPLOAD_OFFERS_MAX, FC_UPLOAD_BYTES_MAX >> 20);
    } else if (err == FC_E_DENIED) {
        fc_http_fail(call, 403, "RESTRICTED",
                     "The sheet has offers that are restricted. To change them you need the right "
                     "to read.");
    } else if (err != FC_OK) {
        fc_http_fail_err(call, err, "the sheet cannot be read");
    }
    return err == FC_OK;
}

/* Reports a failed batch. Earlier batches stay published, and another upload finds their offers
 * unchanged. */
static void reply_stopped(struct fc_http_call *call, enum fc_err code, struct fc_span text)
{
    const struct upload *upload = fc_http_kept(call);
    const size_t total = upload->plan.added + upload->plan.changed;
    const struct fc_span cause = text.len > 0 ? text : fc_span_str(fc_err_text(code));
    const unsigned status = fc_http_status_of(code);
    struct fc_buf body = {};
    char detail[512];
    (void)snprintf(detail, sizeof detail,
                   "%zu of %zu offers were published, then it stopped: %.*s. Once that is "
                   "resolved, upload the same file again to publish the rest.",
                   upload->published, total, (int)fc_utf8_fit(cause, 300),
                   (const char *)cause.data);

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "type", "about:blank");
    fc_json_text(json, "title", "Publishing stopped");
    fc_json_uint(json, "status", status);
    fc_json_text(json, "code", fc_err_name(code));
    fc_json_text(json, "detail", detail);
    fc_json_uint(json, "published", upload->published);
    fc_json_end(json);

    if (code == FC_E_AGAIN)
        fc_http_set(call, "Retry-After", "3");
    if (fc_json_write(json, &body) == FC_OK)
        fc_http_reply(call, status, "application/problem+json", &body);
    else
        fc_http_fail_err(call, FC_E_NOMEM, nullptr);
    fc_json_destroy(json);
    fc_buf_finish(&body);
}

/* Takes the result of the previous batch, and sends the next one or the final response. */
static void publish_next_batch(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                               struct fc_span body)
{
    struct upload *upload = fc_http_kept(call);
    (void)body;
    if (code != FC_OK) {
        reply_stopped(call, code, text);
        return;
    }
    upload->published += upload->release.sent;
    if (!fc_http_release_next(call, &upload->release, publish_next_batch)) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_uint(json, "published", upload->published);
        /* Tell the user how many of the group's members cannot read the offers, for lack of a
         * reading key. */
        fc_group_members_keyless_json(json, fc_http_warn_of_keyless(call, &upload->plan.participant,
                                                                    fc_http_audience(call)->group));
        fc_json_end(json);
        fc_http_reply_json(call, 200, json);
    }
}

/* Runs on a job thread. Returns FC_E_STALE if the plan is not that of the preview. */
static void plan_publication(void *arg)
{
    struct upload *upload = arg;
    struct fc_upload_plan *plan = &upload->plan;
    upload->err = fc_upload_plan_read(plan);
    if (upload->err == FC_OK &&
        (plan->is_refused || strcmp(fc_hex_of(&plan->hash), upload->confirmed_hash) != 0))
        upload->err = FC_E_STALE;
    /* An unknown origin holds and deletes nothing, so the upload goes on if this fails. */
    if (upload->err == FC_OK)
        (void)!fc_sheet_plan_remember(&plan->sheets);
}

static void publish(struct fc_http_call *call)
{
    struct upload *upload = fc_http_kept(call);
    if (upload->err == FC_E_STALE) {
        fc_http_fail(call, 412, "CONDITION",
                     "\"plan\" is not that of a preview of this file, or its offers have changed "
                     "since. Nothing was published; preview it again.");
    } else if (check_or_reply(call, upload->err)) {
        /* Start the first batch, as if an empty one had just succeeded. */
        upload->release.plan = upload->plan.sheets.plan;
        publish_next_batch(call, FC_OK, fc_span_str(""), fc_span_str(""));
    }
}

/* Runs on a job thread. */
static void write_preview(void *arg)
{
    struct upload *upload = arg;
    upload->preview = fc_json_create();
    upload->err = fc_upload_plan_read(&upload->plan);
    if (upload->err == FC_OK)
        upload->err = fc_upload_plan_json(upload->preview, &upload->plan, upload->rules);
}

static void reply_preview(struct fc_http_call *call)
{
    struct upload *upload = fc_http_kept(call);
    if (!check_or_reply(call, upload->err))
        return;
    fc_http_reply_json(call, 200, upload->preview);
    upload->preview = nullptr;
}

/* Reads a query parameter that has one of two values. Sets `*out` to 1 or 2 for the first or
 * second, and to 0 if it is absent, as enum fc_sheet_dates and enum fc_sheet_decimal number them.
 * Returns false if it has answered the call with 400. */
static bool query_either(struct fc_http_call *call, const char *name, const char *first,
                         const char *second, int *out)
{
    char word[16];
    if (!fc_offers_query(call, name, word, sizeof word))
        return false;
    *out = 0;
    if (strcmp(word, first) == 0) {
        *out = 1;
    } else if (strcmp(word, second) == 0) {
        *out = 2;
    } else if (word[0]) {
        fc_http_fail(call, 400, "QUERY", "\"%s\" must be %s or %s.", name, first, second);
        return false;
    }
    return true;
}

static bool read_options(struct fc_http_call *call, struct upload *upload)
{
    int dates = 0, decimal = 0;
    if (fc_http_refuse_public_false(call) ||
        !fc_offers_query(call, "language", upload->language, sizeof upload->language) ||
        !fc_offers_query(call, "plan", upload->confirmed_hash, sizeof upload->confirmed_hash) ||
        !query_either(call, "dates", "day-first", "month-first", &dates) ||
        !query_either(call, "decimal", "point", "comma", &decimal) ||
        !fc_http_plan_options(call, &upload->plan.participant, FC_HAZARD_CONFLICT | FC_HAZARD_PRICE,
                              &upload->plan.options)) {
        return false;
    }
    if (upload->language[0] && !fc_rdf_language_ok(fc_span_str(upload->language))) {
        fc_http_fail(call, 400, "QUERY", "\"language\" must be a language tag, such as pl.");
        return false;
    }

    char languages[FC_LANGUAGE_LIST_BYTES];
    fc_languages_read(fc_span_str(""), fc_http_header(call, "Accept-Language"), languages);
    upload->plan.sheets.options = (struct fc_sheet_options){
        .publisher = upload->publisher,
        .language = upload->language[0] ? upload->language : nullptr,
        .dates = (enum fc_sheet_dates)dates,
        .decimal = (enum fc_sheet_decimal)decimal,
        .locale = fc_offers_locale(languages),
    };
    return true;
}

static void start_upload(struct fc_http_call *call, bool publishing)
{
    const struct fc_certificate *certificate = fc_offers_certificate(call);
    if (!certificate)
        return;
    struct upload *upload = fc_http_keep_new(call, sizeof *upload, destroy_upload);
    if (!upload)
        return;
    upload->publisher = strndup((const char *)certificate->name.data, certificate->name.len);
    if (!check_or_reply(call, upload->publisher ? FC_OK : FC_E_NOMEM))
        return;

    fc_job_feed_init(&upload->plan.job, call);
    upload->plan.file = (struct fc_sheet_file){"", fc_http_body(call)};
    upload->plan.participant = certificate->participant;
    upload->plan.options.home = fc_http_home(call);
    upload->plan.options.feed_key = certificate->feed_key;
    if (!read_options(call, upload))
        return;
    if (publishing)
        fc_http_work(call, plan_publication, publish);
    else if (fc_http_ruleset(call, &upload->rules))
        fc_http_work(call, write_preview, reply_preview);
}

void fc_offers_preview_sheet(struct fc_http_call *call)
{
    start_upload(call, false);
}

void fc_offers_publish_sheet(struct fc_http_call *call)
{
    start_upload(call, true);
}
