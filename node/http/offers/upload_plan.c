#include "node/http/offers/upload_plan.h"

#include <string.h>

#include "node/control/render/buyer_filters_json.h"
#include "node/control/rpc/withheld.h"
#include "node/http/v1/v1.h"
#include "node/os/clock.h"
#include "store/model/description/document.h"
#include "store/util/append.h"

/* All problems and validation results are counted, but only this many are described. */
enum { PROBLEMS_LISTED = 200, RESULTS_LISTED = 50 };

static void add_problem(void *ctx, const char *, const struct fc_sheet_problem *problem)
{
    struct fc_upload_plan *upload = ctx;
    if (++upload->problem_count > PROBLEMS_LISTED)
        return;
    fc_json_object(upload->problems, nullptr);
    fc_sheet_problem_json(upload->problems, problem);
    fc_json_end(upload->problems);
}

/* -- blocks and takedowns ---------------------------------------------------------------------- */

struct takedown {
    const struct fc_hash *participant;
    struct fc_hash key_hash;
    /* FC_RULE_BLOCK if the governors have blocked the key, or this node's operator has taken the
     * entry down. FC_RULE_LIFT if a block was lifted, and the entry has had no document since. */
    enum fc_rule_kind ruling;
    bool is_withheld; /* its current version is */
};

static enum fc_err read_takedown(void *ctx, struct fc_replica *replica)
{
    struct takedown *takedown = ctx;
    struct fc_buf storage = {}, content = {};
    struct fc_withheld withheld = {};
    struct fc_entry entry;
    takedown->ruling = fc_withheld_block_of(replica, takedown->participant, &takedown->key_hash);
    takedown->is_withheld = fc_replica_entry(replica, takedown->participant, &takedown->key_hash,
                                             &storage, &entry) == FC_OK &&
                            fc_replica_content(replica, takedown->participant, &takedown->key_hash,
                                               &content) == FC_E_WITHHELD;
    if (takedown->is_withheld)
        fc_withheld_read(replica, takedown->participant, &entry, &withheld);
    if (withheld.known && fc_hash_is_zero(&withheld.record))
        takedown->ruling = FC_RULE_BLOCK;
    fc_buf_finish(&storage);
    fc_buf_finish(&content);
    return FC_OK;
}

static bool is_blocked(void *ctx, const struct fc_hash *key_hash)
{
    struct fc_upload_plan *upload = ctx;
    struct takedown takedown = {.participant = &upload->participant, .key_hash = *key_hash};
    return fc_job_feed_look(&upload->job, read_takedown, &takedown) == FC_OK && takedown.ruling;
}

/* An offer whose key is blocked fails. One that was only taken down gets a warning. */
static enum fc_err check_takedown(struct fc_upload_plan *upload, struct fc_sheet_offer *offer)
{
    struct takedown takedown = {.participant = &upload->participant,
                                .key_hash = fc_key_hash(fc_span_str(offer->key))};
    struct fc_sheet_problem problem = {.worksheet = offer->worksheet,
                                       .row = offer->row,
                                       .column = "",
                                       .heading = "",
                                       .value = offer->title,
                                       .published = ""};
    const enum fc_err err = fc_job_feed_look(&upload->job, read_takedown, &takedown);
    if (takedown.ruling == FC_RULE_BLOCK) {
        problem.code = "blocked";
        problem.message = "this offer is blocked: it cannot be published until the block is lifted";
        offer->change = FC_SHEET_FAILED;
    } else if (takedown.is_withheld && !takedown.ruling) {
        problem.code = "taken_down";
        problem.warning = true;
        problem.message = "this offer was taken down: only a corrected version will be shown";
    }
    if (problem.code)
        add_problem(upload, nullptr, &problem);
    return err;
}

/* -- reading ----------------------------------------------------------------------------------- */

static bool is_too_large(const struct fc_upload_plan *upload)
{
    return upload->offer_count > FC_UPLOAD_OFFERS_MAX || upload->bytes > FC_UPLOAD_BYTES_MAX;
}

static enum fc_err see_offer(void *ctx, struct fc_sheet_offer *offer)
{
    struct fc_upload_plan *upload = ctx;
    const bool publishes = offer->change == FC_SHEET_ADDED || offer->change == FC_SHEET_CHANGED;
    upload->offer_count++;
    upload->bytes += publishes ? offer->document.len : 0;
    if (is_too_large(upload))
        return FC_E_BOUND;
    return publishes ? check_takedown(upload, offer) : FC_OK;
}

/* Appends the document that a change replaces, if there is one. */
static enum fc_err read_old(struct fc_upload_plan *upload, const struct fc_change *change,
                            struct fc_feed_entry *entry, struct fc_buf *document)
{
    *entry = (struct fc_feed_entry){};
    if (change->effects & FC_CHANGE_NEW)
        return FC_OK;
    const enum fc_err err = fc_plan_feed_find(upload->job.feed, &change->key_hash, entry, document);
    return err == FC_E_MISSING ? FC_OK : err;
}

struct summary {
    struct fc_upload_plan *upload;
    struct fc_hasher hasher;
};

static enum fc_err sum_up_change(void *ctx, const struct fc_change *change)
{
    struct summary *summary = ctx;
    struct fc_feed_entry entry;
    struct fc_buf old = {};
    const enum fc_err err = read_old(summary->upload, change, &entry, &old);
    const struct fc_hash parts[] = {change->key_hash, fc_sha256(fc_buf_span(&old)),
                                    fc_sha256(change->document),
                                    fc_sha256(fc_span_str(change->group ? change->group : ""))};
    fc_hasher_add(&summary->hasher, fc_span(parts, sizeof parts));
    ++*(change->effects & FC_CHANGE_NEW ? &summary->upload->added : &summary->upload->changed);
    fc_buf_finish(&old);
    return err;
}

enum fc_err fc_upload_plan_read(struct fc_upload_plan *upload)
{
    struct fc_sheet_plan *sheets = &upload->sheets;
    struct summary summary = {.upload = upload};
    upload->problems = fc_json_create();
    fc_json_array(upload->problems, nullptr);
    upload->options.input = FC_PLAN_ROWS;
    upload->options.input_findings = sheets->options.findings = &upload->findings;
    sheets->files = &upload->file;
    sheets->file_count = 1;
    sheets->ctx = upload;
    sheets->problem = add_problem;
    sheets->see_offer = see_offer;
    sheets->is_blocked = is_blocked;

    enum fc_err err = fc_job_feed_open(&upload->job, &upload->participant);
    if (err == FC_OK)
        err = fc_plan_create(upload->job.feed, &upload->options, &sheets->plan);
    if (err != FC_OK)
        return err;
    err = fc_sheet_plan_read(sheets);
    /* A file that the reader refuses is no error, because the preview must show the reason. */
    upload->is_refused = (err == FC_E_FORMAT || err == FC_E_BOUND) && upload->offer_count == 0;
    if (err == FC_OK || upload->is_refused)
        err = fc_plan_review(sheets->plan);
    fc_hasher_init(&summary.hasher, "fedcat sheet");
    if (err == FC_OK)
        err = fc_plan_each(sheets->plan, sum_up_change, &summary);
    upload->hash = fc_hasher_end(&summary.hasher);
    return err;
}

/* -- the preview ------------------------------------------------------------------------------- */

struct verdict_counts {
    size_t violating, with_warnings_only;
};

/* Validates the offer against the rule set and writes its verdict. Details are included for the
 * first RESULTS_LISTED offers that violate a rule, and for as many that have only warnings. */
static enum fc_err verdict_json(struct fc_json *json, struct fc_document_validator *validator,
                                const struct fc_change *offer, struct verdict_counts *counts)
{
    struct fc_conformance result;
    const struct fc_judge_input input = {.content = offer->document};
    enum fc_err err = fc_document_validator_run(validator, &input, &result);
    if (err != FC_OK)
        return err;

    bool with_details = false;
    if (result.outcome == FC_CONFORMANCE_VIOLATES) {
        counts->violating++;
        with_details = counts->violating <= RESULTS_LISTED;
    } else if (result.warnings > 0) {
        counts->with_warnings_only++;
        with_details = counts->with_warnings_only <= RESULTS_LISTED;
    }
    if (with_details)
        fc_conformance_json(json, &result);
    else
        fc_json_text(json, "verdict", fc_conformance_outcome_name(result.outcome));
    return FC_OK;
}

static enum fc_err buyer_filters_json(struct fc_json *json, const struct fc_change *offer)
{
    struct fc_document document;
    enum fc_err err = fc_document_check(nullptr, offer->document, &document, nullptr);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;
    err = fc_buyer_filters_json(json, &document.about, FC_STATUS_ACTIVE, fc_clock_wall_ms());
    fc_document_finish(&document);
    return err;
}

static void fields_json(struct fc_json *json, const char *fields)
{
    struct fc_buf text = {};
    for (const char *end; (end = strchr(fields, FC_CHANGE_FIELD_END)); fields = end + 1)
        fc_buf_format(&text, "%s%.*s", text.len > 0 ? ", " : "", (int)(end - fields), fields);
    fc_json_span(json, "fields", text.len > 0 ? fc_buf_span(&text) : fc_span_str(""));
    fc_buf_finish(&text);
}

struct preview {
    struct fc_upload_plan *upload;
    struct fc_json *json;
    struct fc_document_validator *validator; /* may be NULL */
    struct verdict_counts counts;
    size_t held;
};

static enum fc_err offer_json(void *ctx, const struct fc_change *offer)
{
    struct preview *preview = ctx;
    struct fc_json *json = preview->json;
    struct fc_feed_entry entry;
    struct fc_buf old = {};
    enum fc_err err = read_old(preview->upload, offer, &entry, &old);
    fc_json_object(json, nullptr);
    fc_json_text(json, "change", offer->effects & FC_CHANGE_NEW ? "added" : "changed");
    fc_json_text(json, "key", offer->key);
    fc_json_text(json, "title", offer->title);
    fc_json_text(json, "worksheet", offer->worksheet);
    fc_json_uint(json, "row", offer->row);
    fields_json(json, offer->fields);
    if (offer->group)
        fc_json_text(json, "group", offer->group);
    if (offer->effects & FC_CHANGE_MOVES)
        fc_json_text(json, "moves_from",
                     entry.audience == FC_PLAN_PUBLIC ? "public" : "restricted");
    if (err == FC_OK && old.len > 0)
        err = fc_sheet_differences_json(json, offer->key,
                                        (struct fc_span[]){fc_buf_span(&old), offer->document},
                                        &preview->upload->sheets.options.locale);
    if (err == FC_OK)
        err = buyer_filters_json(json, offer);
    if (err == FC_OK && preview->validator)
        err = verdict_json(json, preview->validator, offer, &preview->counts);
    fc_json_end(json);
    fc_buf_finish(&old);
    return err;
}

static void add_finding(void *ctx, const struct fc_plan_finding *found)
{
    struct preview *preview = ctx;
    preview->held += found->is_first;
    add_problem(preview->upload, nullptr, &found->finding.problem);
}

static enum fc_err problems_json(struct preview *preview)
{
    struct fc_upload_plan *upload = preview->upload;
    struct fc_buf problems = {};
    fc_plan_each_finding(upload->sheets.plan, add_finding, preview);
    fc_json_end(upload->problems);
    const enum fc_err err = fc_json_write(upload->problems, &problems);
    fc_json_uint(preview->json, "problem_count", upload->problem_count);
    if (err == FC_OK)
        fc_json_made(preview->json, "problems", fc_buf_span(&problems));
    fc_plan_findings_json(preview->json, upload->sheets.plan);
    fc_buf_finish(&problems);
    return err;
}

enum fc_err fc_upload_plan_json(struct fc_json *json, struct fc_upload_plan *upload,
                                struct fc_ruleset *rules)
{
    const struct fc_sheet_plan *sheets = &upload->sheets;
    struct preview preview = {.upload = upload, .json = json};
    fc_json_object(json, nullptr);
    fc_json_hash(json, "plan", &upload->hash);
    fc_json_bool(json, "refused", upload->is_refused);
    enum fc_err err = problems_json(&preview);
    fc_json_uint(json, "added", upload->added);
    fc_json_uint(json, "changed", upload->changed);
    fc_json_uint(json, "unchanged", sheets->unchanged + fc_plan_unchanged(sheets->plan));
    fc_json_uint(json, "failed", sheets->failed + preview.held);
    fc_json_uint(json, "held", preview.held);
    fc_json_uint(json, "skipped", sheets->skipped);
    fc_sheet_columns_json(json, &sheets->options.locale);

    if (err == FC_OK && rules)
        err = fc_document_validator_create(rules, &preview.validator);
    fc_json_array(json, "offers");
    if (err == FC_OK)
        err = fc_plan_each(sheets->plan, offer_json, &preview);
    fc_json_end(json);
    fc_json_uint(json, "violating", preview.counts.violating);
    fc_json_end(json);
    fc_document_validator_destroy(preview.validator);
    return err;
}

void fc_upload_plan_finish(struct fc_upload_plan *upload)
{
    fc_sheet_plan_finish(&upload->sheets);
    fc_plan_destroy(upload->sheets.plan);
    fc_job_feed_finish(&upload->job);
    fc_hazard_findings_finish(&upload->findings);
    fc_json_destroy(upload->problems);
}
