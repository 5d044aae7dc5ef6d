/* Spreadsheet uploads. The node stores nothing between the preview and the confirmation: the client
 * sends the file again with the preview's hash, and it is published only if the plan still has that
 * hash.
 *
 * read_sheet (on a job thread) and fetch_entries (in time slices, with the replica) alternate until
 * the plan is complete; see sheet_plan.h. The plan is then previewed, or published in batches. */
#include <stdio.h>
#include <stdlib.h>

#include "node/http/i18n/messages.h"
#include "node/http/offers/offers.h"
#include "node/http/offers/sheet_plan.h"
#include "node/http/server/keyless_members.h"
#include "node/http/server/rules.h"
#include "node/http/v1/v1.h"
#include "node/os/clock.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/text.h"

/* The limits of one batch, which is one write request to the daemon. */
enum {
    BATCH_OFFERS = 256,
    BATCH_BYTES = FC_REQUEST_BYTES_MAX / 2,
    RESTRICTED_BATCH_BYTES = 1024 * 1024
};

struct upload {
    struct fc_sheet_plan plan;
    const struct fc_home *home;
    struct fc_hash participant;
    struct fc_key feed_key;
    uint32_t batch_offers; /* the most offers in one write */
    /* `base` is the prefix of the keys that are generated for the offers. `language` and
     * `confirmed_hash` are the query parameters "language" and "plan"; the latter is the hash that
     * the preview returned. */
    char base[FC_SHEET_BASE_BYTES], language[16], confirmed_hash[65];
    char *publisher; /* the participant's name, for new offers whose row names no publisher */
    struct fc_feed_sources sources;
    /* `publishing` is false for a preview. The other two flags record the progress of list_slice:
     * whether `last_listed` is valid, and whether it has moved on from the public entries to the
     * restricted offers. */
    bool publishing, has_cursor, listing_restricted;
    struct fc_hash last_listed; /* the key hash after which list_slice continues */
    struct fc_ruleset *rules;   /* for the verdicts in a preview; may be NULL */
    struct fc_json *preview;
    size_t next_offer;           /* the index in the plan at which the next batch starts */
    size_t in_flight, published; /* offers in the current batch, and in those before it */
    enum fc_err err;             /* the result of the last step on a job thread */
};

static void destroy_upload(void *arg)
{
    struct upload *upload = arg;
    fc_sheet_plan_finish(&upload->plan);
    fc_feed_sources_finish(&upload->sources);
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
                     FC_PLAN_OFFERS_MAX, FC_PLAN_BYTES_MAX >> 20);
    } else if (err == FC_E_DENIED) {
        fc_http_fail(call, 403, "RESTRICTED",
                     "The sheet has offers that are restricted. To change them you need the right "
                     "to read, and \"for\" or \"public\".");
    } else if (err != FC_OK) {
        fc_http_fail_err(call, err, "the sheet cannot be read");
    }
    return err == FC_OK;
}

/* Sends the next batch of changed offers to the daemon, and returns their number. If that is 0,
 * nothing was sent and `then` will not run. */
static size_t send_batch(struct fc_http_call *call, struct upload *upload, fc_http_then *then)
{
    struct fc_op ops[BATCH_OFFERS];
    struct fc_content contents[BATCH_OFFERS];
    const struct fc_api_audience *audience = &upload->plan.audience;
    const size_t bytes_max = audience->group[0] ? RESTRICTED_BATCH_BYTES : BATCH_BYTES;
    uint32_t count = 0;
    size_t bytes = 0;
    while (upload->next_offer < upload->plan.offer_count && count < upload->batch_offers &&
           bytes < bytes_max) {
        const struct fc_planned_offer *offer = &upload->plan.offers[upload->next_offer++];
        const struct fc_span key = fc_span_str(offer->key);
        if (offer->document.len == 0)
            continue;
        ops[count] = (struct fc_op){.kind = FC_OP_PUT,
                                    .key = key,
                                    .key_hash = fc_key_hash(key),
                                    .media_type = fc_span_str("application/ld+json"),
                                    .size = offer->document.len,
                                    .status = FC_STATUS_ACTIVE};
        contents[count] =
            (struct fc_content){.key_hash = ops[count].key_hash, .bytes = offer->document};
        bytes += offer->document.len;
        count++;
    }

    /* If the request names no audience, the offers are public, but none may replace a restricted
     * offer. */
    const struct fc_write write = {.participant = upload->participant,
                                   .audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW,
                                   .ops = ops,
                                   .op_count = count,
                                   .contents = contents,
                                   .content_count = count};
    if (count > 0)
        fc_http_write(call, write, then);
    return count;
}

/* Reports a failed batch. Earlier batches stay published, and another upload finds their offers
 * unchanged. */
static void reply_stopped(struct fc_http_call *call, enum fc_err code, struct fc_span text)
{
    const struct upload *upload = fc_http_kept(call);
    const size_t total =
        upload->plan.counts[FC_SHEET_ADDED] + upload->plan.counts[FC_SHEET_CHANGED];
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
    upload->published += upload->in_flight;
    upload->in_flight = send_batch(call, upload, publish_next_batch);
    if (upload->in_flight == 0) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_uint(json, "published", upload->published);
        /* Tell the user how many of the group's members cannot read the offers, for lack of a
         * reading key. */
        fc_group_members_keyless_json(
            json, fc_http_warn_of_keyless(call, &upload->participant, upload->plan.audience.group));
        fc_json_end(json);
        fc_http_reply_json(call, 200, json);
    }
}

static void publish(struct fc_http_call *call, const struct upload *upload)
{
    if (upload->plan.refused ||
        strcmp(fc_hex_of(&upload->plan.hash), upload->confirmed_hash) != 0) {
        fc_http_fail(call, 412, "CONDITION",
                     "\"plan\" is not that of a preview of this file, or its offers have changed "
                     "since. Nothing was published; preview it again.");
        return;
    }
    /* Start the first batch, as if an empty one had just succeeded. */
    publish_next_batch(call, FC_OK, fc_span_str(""), fc_span_str(""));
}

static void write_preview(void *arg)
{
    struct upload *upload = arg;
    upload->preview = fc_json_create();
    upload->err = fc_sheet_plan_json(upload->preview, &upload->plan, upload->rules);
}

static void reply_preview(struct fc_http_call *call)
{
    struct upload *upload = fc_http_kept(call);
    fc_api_reply_json(call, upload->preview, upload->err, "the sheet cannot be read");
    upload->preview = nullptr;
}

/* Runs one round of planning on a job thread. The first round also loads the feed's sources, with
 * the keys of their entries. */
static void read_sheet(void *arg)
{
    struct upload *upload = arg;
    if (!upload->plan.sources) {
        upload->err = fc_feed_sources_read(upload->home, &upload->feed_key, true, &upload->sources);
        upload->plan.sources = &upload->sources;
    }
    if (upload->err == FC_OK)
        upload->err = fc_sheet_plan_read(&upload->plan);
}

struct time_slice {
    struct upload *upload;
    const struct fc_own_feed *feed;
    uint64_t until_us;
};

static enum fc_err list_entry(void *ctx, const struct fc_entry *entry)
{
    const struct time_slice *slice = ctx;
    struct upload *upload = slice->upload;
    upload->has_cursor = true;
    upload->last_listed = entry->key_hash;
    enum fc_err err = fc_sheet_plan_add_listed(&upload->plan, slice->feed, entry);
    if (err == FC_OK && fc_clock_mono_us() > slice->until_us)
        return FC_E_AGAIN;
    return err;
}

static enum fc_err list_restricted(void *ctx, const struct fc_own_offer *offer)
{
    const struct time_slice *slice = ctx;
    enum fc_err err = list_entry(ctx, &offer->entry.entry);
    /* Restricted offers are listed in the order of their encrypted entries, so that hash is the
     * cursor. */
    slice->upload->last_listed = offer->encrypted_key_hash;
    return err;
}

/* Continues listing the feed for the plan: the public entries, and then the restricted offers if
 * the caller may read them. */
static enum fc_err list_slice(struct time_slice *slice)
{
    struct upload *upload = slice->upload;
    const struct fc_hash after = upload->last_listed;
    if (!upload->listing_restricted) {
        enum fc_err err =
            fc_replica_entries(slice->feed->replica, &upload->participant,
                               upload->has_cursor ? &after : nullptr, list_entry, slice);
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
        upload->listing_restricted = true;
        upload->has_cursor = false;
    }
    if (!slice->feed->readable)
        return FC_OK;
    return fc_own_feed_offers(slice->feed, upload->has_cursor ? &after : nullptr, list_restricted,
                              slice);
}

/* Loads what the plan has asked for. Returns FC_E_AGAIN when the time slice is used up. */
static enum fc_err fetch_slice(struct upload *upload, const struct fc_own_feed *feed)
{
    struct fc_sheet_plan *plan = &upload->plan;
    struct time_slice slice = {upload, feed, fc_clock_mono_us() + FC_HTTP_SLICE_US};
    enum fc_err err = FC_OK;
    if (plan->wants_list && !plan->has_list) {
        err = list_slice(&slice);
        plan->has_list = err == FC_OK;
    }
    while (err == FC_OK && plan->fetched_count < plan->entry_count) {
        err = fc_sheet_plan_fetch(plan, feed);
        if (err == FC_OK && fc_clock_mono_us() > slice.until_us)
            err = FC_E_AGAIN;
    }
    return err;
}

/* Loads entries for one time slice, and chooses the next step: another slice, another round of
 * planning, or the result. */
static void fetch_entries(struct fc_http_call *call)
{
    struct upload *upload = fc_http_kept(call);
    struct fc_sheet_plan *plan = &upload->plan;
    struct fc_own_feed feed;
    if (!check_or_reply(call, upload->err) || !fc_own_feed_open(call, &upload->participant, &feed))
        return;
    const enum fc_err err = fetch_slice(upload, &feed);
    if (err == FC_E_AGAIN) {
        fc_http_pause(call, fetch_entries);
        return;
    }
    if (!check_or_reply(call, err))
        return;

    if (plan->stale)
        fc_http_work(call, read_sheet, fetch_entries);
    else if (upload->publishing)
        publish(call, upload);
    else
        fc_http_work(call, write_preview, reply_preview);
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
    bool force = false;
    upload->plan.audience = *fc_http_audience(call);
    if (fc_http_refuse_public_false(call) ||
        !fc_offers_query(call, "language", upload->language, sizeof upload->language) ||
        !fc_offers_query(call, "plan", upload->confirmed_hash, sizeof upload->confirmed_hash) ||
        !query_either(call, "dates", "day-first", "month-first", &dates) ||
        !query_either(call, "decimal", "point", "comma", &decimal) ||
        !fc_http_query_bool(call, "force", &force)) {
        return false;
    }
    if (upload->language[0] && !fc_rdf_language_ok(fc_span_str(upload->language))) {
        fc_http_fail(call, 400, "QUERY", "\"language\" must be a language tag, such as pl.");
        return false;
    }

    const bool audience_stated = upload->plan.audience.group[0] || upload->plan.audience.is_public;
    if (audience_stated) {
        /* A batch must stay within the participant's quota of operations per delta. Moving an offer
         * to another audience takes two operations, and updating the group may take two more. So
         * halve the batch and leave a margin, but send at least one offer. */
        upload->batch_offers = upload->batch_offers > 6 ? upload->batch_offers / 2 - 2 : 1;
    }

    char languages[FC_LANGUAGE_LIST_BYTES];
    fc_languages_read(fc_span_str(""), fc_http_header(call, "Accept-Language"), languages);
    upload->plan.options = (struct fc_sheet_options){
        .base = fc_sheet_key_base(&upload->participant, upload->base),
        .publisher = upload->publisher,
        .language = upload->language[0] ? upload->language : nullptr,
        .dates = (enum fc_sheet_dates)dates,
        .decimal = (enum fc_sheet_decimal)decimal,
        .participant = &upload->participant,
        .force = force,
        .audience_stated = audience_stated,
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

    const uint32_t quota = certificate->quota_ops; /* the most operations in one delta */
    upload->plan.bytes = fc_http_body(call);
    upload->home = fc_http_home(call);
    upload->participant = certificate->participant;
    upload->feed_key = certificate->feed_key;
    upload->batch_offers = quota > 0 && quota < BATCH_OFFERS ? quota : BATCH_OFFERS;
    upload->publishing = publishing;
    if (read_options(call, upload) && (publishing || fc_http_ruleset(call, &upload->rules)))
        fc_http_work(call, read_sheet, fetch_entries);
}

void fc_offers_preview_sheet(struct fc_http_call *call)
{
    start_upload(call, false);
}

void fc_offers_publish_sheet(struct fc_http_call *call)
{
    start_upload(call, true);
}
