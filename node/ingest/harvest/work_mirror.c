/* The harvest of a source whose mapping gives the rows of a register. Its rows take the place of
 * the passes of work_publish.c: they are always public, and an absent one ends instead of being
 * deleted. A file of exchange rates is mirrored likewise, as one entry. */
#include <inttypes.h>
#include <stdio.h>

#include "node/formats/lists/drift.h"
#include "node/ingest/harvest/internal.h"
#include "node/ingest/harvest/work.h"
#include "node/ingest/lists/list_entries.h"
#include "node/ingest/register/register_import.h"
#include "node/os/clock.h"

struct mirroring {
    struct fc_harvest_work *work;
    enum fc_err err;
};

static void on_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    struct fc_harvest_work *work = ((struct mirroring *)ctx)->work;
    char place[FC_SHEET_PLACE_BYTES];
    fc_register_format_record(problem, place);
    if (!problem->warning && problem->row <= 1)
        (void)fc_error_set(&work->error, FC_E_FORMAT, "the mapping's rows: %s", problem->message);
    else if (!problem->warning && work->report.faults.count < FC_WORK_ERRORS_REPORTED)
        (void)fc_faults_add(&work->report.faults, place, problem->message);
    else if (problem->warning && (!problem->note || strcmp(problem->code, "offer_edited") == 0))
        fc_price_list_warn(&work->download.list, problem->message);
}

static void add_key(struct mirroring *mirroring, const char *key)
{
    const struct fc_hash hash = fc_key_hash(fc_span_str(key));
    if (mirroring->err == FC_OK)
        mirroring->err = fc_harvest_keys_add(&mirroring->work->new_keys, &hash);
}

static void on_line(void *ctx, const struct fc_register_line *line, enum fc_register_change change)
{
    struct mirroring *mirroring = ctx;
    struct fc_harvest_counts *counts = &mirroring->work->report.counts;
    counts->fresh += change == FC_REGISTER_NEW;
    counts->changed += change == FC_REGISTER_CHANGED;
    counts->unchanged += change == FC_REGISTER_UNCHANGED;
    counts->failed += change == FC_REGISTER_FAILED;
    if (change == FC_REGISTER_SKIPPED) {
        char reason[300];
        (void)snprintf(reason, sizeof reason,
                       "no member is called %.200s, and it has no company number or website",
                       line->holder);
        fc_price_list_skip(&mirroring->work->download.list, reason);
    } else if (change != FC_REGISTER_FAILED) {
        add_key(mirroring, line->row.key);
    }
}

static void on_absent(void *ctx, const struct fc_own_row *own)
{
    add_key(ctx, own->row.key);
}

/* The rules name a register by its whole URL, and those from release 0.7 may have an API key in it.
 * Only the URL's hash is published again. */
static const char *named_url(const struct fc_source *source)
{
    return source->exposure.url[0] ? source->exposure.url : source->catalogue;
}

static enum fc_err import_rows(struct fc_harvest_work *work, struct fc_register_result *result)
{
    const struct fc_harvest_options *options = work->options;
    const struct fc_price_list *list = &work->download.list;
    struct mirroring mirroring = {work, FC_OK};
    const struct fc_register_import import = {.publisher = &work->publisher,
                                              .mirror_url = named_url(work->source),
                                              .bytes = fc_buf_span(&list->register_sheet),
                                              .options = {.encoding = "utf-8",
                                                          .is_mapped = true,
                                                          .ctx = &mirroring,
                                                          .problem = on_problem},
                                              .now_ms = fc_clock_wall_ms(),
                                              .dry_run = options->dry_run,
                                              .limit = &options->limit,
                                              .has_gaps = fc_work_lacks_public_page(work) ||
                                                          !fc_price_list_is_complete(list),
                                              .line = on_line,
                                              .absent = on_absent};
    work->publisher.audience = (struct fc_audience){.is_public = true};
    const enum fc_err err = fc_register_import(&import, result);
    if (err != FC_OK && !result->is_unreadable)
        (void)fc_error_set(&work->error, err, "the node rejected the changes: %s",
                           fc_client_explain(work->publisher.client, err));
    return err == FC_OK ? mirroring.err : err;
}

/* The list counts as checked only if the feed now says all that the register does. */
static enum fc_err save_outcome(struct fc_harvest_work *work,
                                const struct fc_register_result *result)
{
    const bool is_confirmed = work->report.counts.failed == 0 && result->kept == 0 &&
                              !fc_work_lacks_public_page(work) &&
                              fc_price_list_is_complete(&work->download.list);
    const uint64_t checked_ms =
        fc_price_list_checked_ms(&work->download.list, work->source->started_ms);
    const struct fc_list_check check = {is_confirmed ? checked_ms : 0,
                                        work->list_settings.settings.max_age_days, false};
    enum fc_err err = fc_list_entry_publish(&work->publisher, named_url(work->source), check);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->new_keys, &work->old_keys);
    if (err == FC_OK)
        err = fc_source_keys_save(work->home, work->source->name, FC_SOURCE_KEYS, &work->new_keys);
    if (err == FC_OK)
        err = fc_crawl_commit(&work->download.crawl);
    /* The register itself has undone whatever an old backup brought back. */
    if (err == FC_OK && is_confirmed && work->source->restored.needs_check)
        err = fc_restored_source_end_checks(work->home, work->source);
    return err;
}

static enum fc_err mirror_rates(struct fc_harvest_work *work)
{
    const bool is_dry_run = work->options->dry_run;
    fc_list_drift_check_date(&work->download.list, work->source->started_ms);
    enum fc_err err = fc_rates_publish(&work->publisher, &work->download.list, false, is_dry_run,
                                       &work->report.counts);
    if (err != FC_OK)
        return fc_error_set(&work->error, err, "the node rejected the changes: %s",
                            fc_client_explain(work->publisher.client, err));
    if (is_dry_run)
        return fc_crawl_discard(&work->download.crawl);
    err = fc_crawl_commit(&work->download.crawl);
    if (err == FC_OK && work->source->restored.needs_check)
        err = fc_restored_source_end_checks(work->home, work->source);
    return err;
}

enum fc_err fc_work_mirror(struct fc_harvest_work *work)
{
    struct fc_price_list *list = &work->download.list;
    struct fc_register_result result = {};
    enum fc_err err = FC_OK;
    if (work->nothing_public || work->source->access == FC_SOURCE_FILTERED ||
        fc_source_group(work->source))
        err = fc_error_set(&work->error, FC_E_FORMAT,
                           "a register is always public, and so are exchange rates: add the source "
                           "again with --public, and without --for");
    if (err == FC_OK)
        err = fc_work_open_publisher(work);
    if (err == FC_OK && list->is_rates)
        return mirror_rates(work);
    if (err == FC_OK)
        err = fc_work_check_drift(work, list);
    if (err == FC_OK)
        err = import_rows(work, &result);
    if (err != FC_OK)
        return err == FC_E_FORMAT ? fc_download_reject(&work->download, err) : err;

    list->waiting_rows = result.waiting;
    list->ended_rows = result.ended;
    work->report.counts.changed += result.ended;
    list->kept_rows = result.kept;
    work->deletion.too_many = result.too_many;
    fc_work_count_list_failures(work);
    if (work->options->dry_run)
        return fc_crawl_discard(&work->download.crawl);
    return save_outcome(work, &result);
}
