/* node/control/change/sheet_plan.h reads the files into a plan. This file adds what only a command
 * has: the import cache, the preview of a dry run, and the batch that sends the plan. */
#include "node/ingest/import/sheet_import.h"

#include <string.h>

#include "node/ingest/import/import_cache.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/util/os/resident_budget.h"

enum { RESIDENT_BYTES = 48 * 1024 * 1024 };
enum { ERRORS, WARNINGS, NOTES }; /* indexes of `problem_counts` */

struct run {
    const struct fc_sheet_import *import;
    struct fc_publisher *publisher;
    struct fc_sheet_result *result;
    struct fc_hazard_findings findings;
    struct fc_sheet_plan sheets;
    struct fc_batch *batch;
    struct fc_harvest_memory *cache; /* may be NULL */
    uint64_t offers;
};

/* -- the import cache -------------------------------------------------------------------------- */

/* The cache needs a list of the feed, which is not worth it for a few rows. A group's rows must not
 * be recognisable on disk. */
static enum fc_err open_cache(struct run *run)
{
    struct fc_plan_feed *feed = fc_plan_feed_of(run->sheets.plan);
    size_t bytes = 0, count;
    for (size_t i = 0; i < run->import->count; i++)
        bytes += run->import->files[i].bytes.len;
    if (run->publisher->audience.group || bytes < fc_plan_feed_size(feed))
        return FC_OK;
    enum fc_err err = fc_plan_feed_load_list(feed);
    if (err == FC_OK)
        err =
            fc_harvest_memory_open(run->publisher->home, &run->publisher->participant, &run->cache);
    const struct fc_feed_entry *list = fc_plan_feed_list(feed, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (list[i].audience == FC_PLAN_PUBLIC)
            err = fc_harvest_memory_add(run->cache, &list[i].key_hash,
                                        list[i].has_document ? list[i].version : 0);
    if (err == FC_OK)
        fc_harvest_memory_seen(run->cache);
    return err;
}

static bool is_current(void *ctx, const char *key, const struct fc_hash *fingerprint)
{
    const struct run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    return fc_harvest_memory_is_current(run->cache, &key_hash,
                                        &(struct fc_dcat_source){.statements = *fingerprint});
}

static enum fc_err remember(struct run *run, const struct fc_sheet_offer *offer)
{
    if (!run->cache || !offer->fingerprint)
        return FC_OK;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(offer->key));
    const struct fc_dcat_source source = {.statements = *offer->fingerprint};
    if (offer->document.len > 0)
        return fc_harvest_memory_note_publishing(run->cache, &key_hash, &source);
    fc_harvest_memory_note_unchanged(run->cache, &key_hash, &source);
    return FC_OK;
}

static enum fc_err send_delta(void *ctx, const struct fc_op *ops, uint32_t op_count,
                              const struct fc_content *contents, uint32_t content_count,
                              uint32_t *changed)
{
    const struct run *run = ctx;
    return fc_harvest_memory_send(
        run->publisher->audience.group ? nullptr : run->cache, run->publisher,
        &(struct fc_harvest_delta){ops, op_count, contents, content_count}, changed);
}

/* -- reporting --------------------------------------------------------------------------------- */

static void on_problem(void *ctx, const char *path, const struct fc_sheet_problem *problem)
{
    const struct run *run = ctx;
    size_t kind = problem->warning ? WARNINGS : ERRORS;
    if (problem->note)
        kind = NOTES;
    run->import->problem(run->import->ctx, path, problem, ++run->result->problem_counts[kind]);
}

static void on_hold(void *ctx, const struct fc_plan_finding *found)
{
    const struct run *run = ctx;
    run->result->counts.failed += found->is_first;
    on_problem(ctx, found->place[0] ? found->place : run->import->files[0].path,
               &found->finding.problem);
}

/* Called for an offer that the batch could not publish. */
static void on_refused(void *ctx, const char *key, const char *text)
{
    struct run *run = ctx;
    run->result->counts.failed++;
    run->result->problem_counts[ERRORS] += !fc_fault_text_is_not_stored(text);
    run->import->rejected(run->import->ctx, key, text, run->result->problem_counts[ERRORS]);
}

static void preview(const struct run *run, const char *outcome, struct fc_change change)
{
    if (run->import->plan->dry_run)
        run->import->preview(run->import->ctx, outcome, &change);
}

static enum fc_err see_offer(void *ctx, struct fc_sheet_offer *offer)
{
    struct run *run = ctx;
    fc_report_step(&run->publisher->reporter, run->offers++, 0);
    if (offer->change == FC_SHEET_SKIPPED)
        preview(run, "skipped",
                (struct fc_change){
                    .key = offer->key, .title = offer->title, .fields = "", .row = offer->row});
    return remember(run, offer);
}

static enum fc_err show_change(void *ctx, const struct fc_change *change)
{
    const struct run *run = ctx;
    if (change->kind != FC_OP_PUT) {
        preview(run, "deleted", *change);
        return FC_OK;
    }
    preview(run, change->effects & FC_CHANGE_NEW ? "added" : "changed", *change);
    fc_filter_notes_add_document(&run->publisher->filter_notes, &run->publisher->reporter,
                                 change->document);
    return FC_OK;
}

static void show_kept(const struct run *run)
{
    const struct fc_buf *gone = &run->sheets.gone;
    for (size_t at = 0; at < gone->len && !run->import->plan->keep;) {
        const char *key = (const char *)gone->data + at;
        const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
        if (!fc_plan_place(run->sheets.plan, &key_hash) ||
            fc_plan_protects(run->sheets.plan, &key_hash))
            preview(run, "kept", (struct fc_change){.key = key, .title = "", .fields = ""});
        at += strlen(key) + 1;
    }
}

/* -- importing --------------------------------------------------------------------------------- */

static enum fc_err read_files(struct run *run)
{
    const struct fc_sheet_import *import = run->import;
    const struct fc_harvest *settings = import->plan;
    struct fc_sheet_plan *sheets = &run->sheets;
    *sheets = (struct fc_sheet_plan){.plan = fc_batch_plan(run->batch),
                                     .files = import->files,
                                     .file_count = import->count,
                                     .options = import->options,
                                     .limit = settings->keep ? (struct fc_deletion_limit){}
                                                             : settings->limit,
                                     .prefix = settings->prefix,
                                     .ctx = run,
                                     .problem = on_problem,
                                     .see_offer = see_offer};
    sheets->options.publisher = run->publisher->name;
    sheets->options.findings = &run->findings;
    enum fc_err err = open_cache(run);
    if (run->cache)
        sheets->is_current = is_current;
    if (err == FC_OK)
        err = fc_sheet_plan_read(sheets);

    struct fc_sheet_result *result = run->result;
    result->counts = (struct fc_harvest_counts){.unchanged = sheets->unchanged,
                                                .failed = sheets->failed,
                                                .earlier = sheets->earlier_count,
                                                .gone = sheets->gone_count};
    result->skipped = sheets->skipped;
    result->has_updates = sheets->has_updates;
    result->is_unreadable =
        (err == FC_E_FORMAT || err == FC_E_BOUND) && result->problem_counts[ERRORS] > 0;
    result->is_invalid = run->publisher->review.is_strict &&
                         result->problem_counts[ERRORS] + result->problem_counts[WARNINGS] > 0;
    return err;
}

static enum fc_err review(struct run *run)
{
    struct fc_plan *plan = run->sheets.plan;
    if (run->result->is_invalid)
        fc_plan_stop(plan);
    enum fc_err err = fc_batch_review(run->batch);
    if (err != FC_OK)
        return err;
    run->result->is_refused = !run->import->approve(run->import->ctx, plan);
    if (run->result->is_refused)
        fc_plan_stop(plan);
    if (fc_plan_is_stopped(plan))
        return FC_OK;
    fc_held_notes_begin(run->publisher, run->import->plan->dry_run);
    err = fc_plan_each(plan, show_change, run);
    show_kept(run);
    return err;
}

enum fc_err fc_sheet_import(const struct fc_sheet_import *import, struct fc_sheet_result *result)
{
    struct run run = {.import = import, .publisher = import->plan->publisher, .result = result};
    struct fc_harvest settings = *import->plan;
    const struct fc_batch_config config = {
        .ctx = &run, .send = send_delta, .fault = on_refused, .hold = on_hold};
    settings.input = FC_PLAN_ROWS;
    settings.findings = &run.findings;
    *result = (struct fc_sheet_result){};
    fc_resident_budget_start(RESIDENT_BYTES);
    fc_report_begin(&run.publisher->reporter, "offers:");
    enum fc_err err = fc_harvest_begin_batch(&settings, config, &run.batch);
    if (err == FC_OK)
        err = read_files(&run);
    fc_report_end(&run.publisher->reporter);
    if (err == FC_OK)
        err = review(&run);

    const bool sends = err == FC_OK && !settings.dry_run;
    err = fc_harvest_end_batch(&settings, run.batch, err, &result->counts);
    if (run.batch)
        result->moved = fc_batch_counts(run.batch).moved;
    if (sends && fc_sheet_plan_remember(&run.sheets) != FC_OK)
        fc_report_warning(&run.publisher->reporter,
                          "cannot record which sheet the entries came from");
    if (sends && run.cache)
        fc_harvest_memory_save(run.cache);
    fc_harvest_memory_close(run.cache);
    fc_sheet_plan_finish(&run.sheets);
    fc_batch_destroy(run.batch);
    fc_hazard_findings_finish(&run.findings);
    fc_resident_budget_stop();
    return err;
}
