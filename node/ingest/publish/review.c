#include "node/ingest/publish/review.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/formats/sheet/sheet.h"
#include "node/ingest/publish/publisher.h"
#include "node/os/clock.h"

enum { WARNINGS_SHOWN = 100, REMEDY_BYTES = 512, MESSAGE_BYTES = 1024 + REMEDY_BYTES };

void fc_change_review_finish(struct fc_change_review *review)
{
    fc_hash_map_finish(&review->needed);
    fc_json_destroy(review->findings);
    review->findings = nullptr;
}

static void note_remark(void *publisher, const char *key, const char *text)
{
    fc_report_note(&((const struct fc_publisher *)publisher)->reporter, "%s: %s", key, text);
}

void fc_change_review_fill_options(struct fc_publisher *publisher, bool is_dry_run,
                                   struct fc_plan_options *options)
{
    const struct fc_change_review *review = &publisher->review;
    options->audience = publisher->audience;
    options->accepted = review->accepted;
    options->with_sizes = review->with_sizes;
    options->is_strict = review->is_strict;
    options->now_ms = fc_clock_wall_ms();
    options->is_harvest = review->source != nullptr;
    options->home = publisher->home;
    options->feed_key = publisher->feed_key;
    if (is_dry_run && publisher->reporter.wants_notes) {
        options->remark = note_remark;
        options->remark_ctx = publisher;
    }
}

/* -- remedies ---------------------------------------------------------------------------------- */

const char *fc_change_review_source_options(fc_hazards hazards, char out[FC_REVIEW_OPTION_BYTES])
{
    char *end = out;
    *end = 0;
    if (hazards & FC_HAZARD_HIDDEN) /* they have one name */
        hazards &= ~(fc_hazards)FC_HAZARD_EXPOSES;
    for (enum fc_hazard hazard = 1; hazard <= FC_HAZARD_LAST; hazard <<= 1)
        if ((hazards & hazard) && hazard != FC_HAZARD_REPLACES)
            end = stpcpy(stpcpy(end, end == out ? "--force=" : ","), fc_hazard_name(hazard));
    if (hazards & FC_HAZARD_REPLACES)
        (void)stpcpy(end, end == out ? "--take-over" : " --take-over");
    return out;
}

static void write_remedy(const struct fc_change_review *review, const struct fc_plan_finding *found,
                         char out[REMEDY_BYTES])
{
    const enum fc_hazard hazard = found->finding.hazard;
    char options[FC_REVIEW_OPTION_BYTES];
    if (review->source && hazard == FC_HAZARD_EXPOSES)
        (void)snprintf(out, REMEDY_BYTES,
                       "Add the source again with --for GROUP. If it is meant for everyone, run: "
                       "fedcat source run %s --force=exposes",
                       review->source);
    else if (review->source)
        (void)snprintf(out, REMEDY_BYTES, "If that is right, run: fedcat source run %s %s",
                       review->source, fc_change_review_source_options(hazard, options));
    else if (hazard == FC_HAZARD_EXPOSES)
        (void)snprintf(
            out, REMEDY_BYTES,
            "Add --for GROUP, or --public for everyone; either applies to the whole input");
    else if (hazard == FC_HAZARD_DELETES)
        (void)snprintf(out, REMEDY_BYTES,
                       "If that is right, add --max-delete %s; --dry-run then lists them. To keep "
                       "them, add --keep",
                       found->finding.problem.value);
    else if (hazard == FC_HAZARD_DUPLICATE)
        (void)snprintf(out, REMEDY_BYTES, "If they differ, add --force=duplicate");
    else if (hazard == FC_HAZARD_REPLACES)
        (void)snprintf(out, REMEDY_BYTES, "To replace it anyway, add --force=replaces");
    else if (found->sizes > 0 && !review->with_sizes)
        (void)snprintf(out, REMEDY_BYTES, "To take them along, add --with-sizes");
    else
        (void)snprintf(out, REMEDY_BYTES, "If that is right, add --force=%s",
                       fc_hazard_name(hazard));
}

/* -- concluding -------------------------------------------------------------------------------- */

struct conclusion {
    struct fc_publisher *publisher;
    fc_plan_finding_visit *hold;
    void *ctx;
    uint64_t warnings;
};

/* A harvest's warnings are logged, so they must not quote a restricted offer. */
static void report_warning(struct conclusion *conclusion, const struct fc_plan_finding *found)
{
    const struct fc_publisher *publisher = conclusion->publisher;
    const struct fc_hazard_finding *finding = &found->finding;
    const fc_hazards asked_for = FC_HAZARD_DELETES | FC_HAZARD_CONFLICT |
                                 (publisher->audience.is_public ? FC_HAZARD_EXPOSES : 0);
    if (((finding->hazard & asked_for) && found->kind != FC_OP_DELETE) ||
        conclusion->warnings++ >= WARNINGS_SHOWN)
        return;
    char row[FC_SHEET_PLACE_BYTES];
    const bool has_row = fc_sheet_format_location(&finding->problem, row)[0] && found->place[0];
    (publisher->review.source && found->is_private ? fc_report_note : fc_report_warning)(
        &publisher->reporter, "%s%s%s: warning: %s", has_row ? found->place : finding->key,
        has_row ? ": " : "", has_row ? row : "", finding->problem.message);
}

/* A source's report is public, so it says of a private change only where it is. */
static void report_hold(const struct conclusion *conclusion, const struct fc_plan_finding *found)
{
    struct fc_publisher *publisher = conclusion->publisher;
    struct fc_change_review *review = &publisher->review;
    struct fc_plan_finding shown = *found;
    char remedy[REMEDY_BYTES], message[MESSAGE_BYTES], place[32] = "a record";
    const char *reason = found->finding.problem.message;
    write_remedy(review, found, remedy);
    review->held += found->is_first;
    if (review->source && found->is_private && !publisher->audience.group) {
        fc_report_note(&publisher->reporter, "%s: %s", found->finding.key, reason);
        if (found->finding.problem.row > 0)
            (void)snprintf(place, sizeof place, "row %" PRIu32, found->finding.problem.row);
        shown.place = place;
        reason = "it may not be meant for everyone";
    }
    (void)snprintf(message, sizeof message, "%s, because %s. %s",
                   found->kind ? "held" : "nothing was changed", reason, remedy);
    shown.finding.problem.message = message;
    conclusion->hold(conclusion->ctx, &shown);
}

static void on_finding(void *ctx, const struct fc_plan_finding *found)
{
    struct conclusion *conclusion = ctx;
    struct fc_change_review *review = &conclusion->publisher->review;
    const bool is_warning = found->finding.problem.warning;
    if (!review->findings) {
        review->findings = fc_json_create();
        fc_json_array(review->findings, nullptr);
    }
    if (review->finding_counts[is_warning]++ < FC_PLAN_LISTED_MAX)
        fc_plan_finding_json(review->findings, found);
    if (is_warning)
        report_warning(conclusion, found);
    else
        report_hold(conclusion, found);
}

/* Accepting one hazard can bring up another, as when a service is released and its sizes are not.
 */
static enum fc_err ask_user(struct fc_change_review *review, struct fc_plan *plan)
{
    enum fc_err err = FC_OK;
    fc_hazards asked = 0;
    while (err == FC_OK && (fc_plan_holds(plan) & ~asked)) {
        const fc_hazards open = fc_plan_holds(plan) & ~asked;
        const enum fc_hazard hazard = open & -open;
        asked |= hazard;
        if (review->confirm(review->ctx, plan, hazard))
            err = fc_plan_accept(plan, hazard);
    }
    return err;
}

static enum fc_err note_needed(struct fc_change_review *review, const struct fc_plan *plan)
{
    size_t count;
    const struct fc_hash *duplicated = fc_plan_duplicated(plan, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (fc_plan_protects(plan, &duplicated[i]) &&
            !fc_change_review_needs(review, &duplicated[i]))
            err = fc_hash_map_add(&review->needed, fc_span(&duplicated[i], sizeof *duplicated),
                                  nullptr, 0);
    return err;
}

enum fc_err fc_change_review_conclude(struct fc_publisher *publisher, struct fc_plan *plan,
                                      bool is_dry_run, fc_plan_finding_visit *hold, void *ctx)
{
    struct fc_change_review *review = &publisher->review;
    struct conclusion conclusion = {.publisher = publisher, .hold = hold, .ctx = ctx};
    enum fc_err err = fc_plan_review(plan);
    if (err == FC_OK && review->confirm && !review->is_strict && !is_dry_run)
        err = ask_user(review, plan);
    if (err != FC_OK)
        return err;
    fc_plan_each_finding(plan, on_finding, &conclusion);
    if (conclusion.warnings > WARNINGS_SHOWN)
        fc_report_warning(&publisher->reporter, "%" PRIu64 " more warnings are not shown",
                          conclusion.warnings - WARNINGS_SHOWN);
    review->holds |= fc_plan_holds(plan);
    review->has_stopped |= fc_plan_is_stopped(plan);
    return note_needed(review, plan);
}

bool fc_change_review_needs(const struct fc_change_review *review, const struct fc_hash *key_hash)
{
    return fc_hash_map_get(&review->needed, fc_span(key_hash, sizeof *key_hash)) != nullptr;
}

void fc_change_review_json(struct fc_json *json, const struct fc_change_review *review)
{
    struct fc_buf text = {};
    if (!review->findings)
        return;
    fc_json_end(review->findings);
    if (fc_json_write(review->findings, &text) == FC_OK)
        fc_json_embed(json, "hazards", fc_buf_span(&text));
    fc_buf_finish(&text);
}
