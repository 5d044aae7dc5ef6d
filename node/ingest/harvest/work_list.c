/* The steps that a harvest adds for a price list: loading its settings, refusing a list that would
 * replace another, and publishing its list entry. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/formats/lists/drift.h"
#include "node/ingest/harvest/work.h"
#include "node/ingest/lists/list_entries.h"
#include "node/ingest/lists/overlap.h"
#include "store/util/os/file.h"

/* It holds the number of records that the last harvest has skipped. */
static const char skipped_file[] = "skipped";

/* A list is read in full each time, because that is what "checked" tells the buyer. */
enum fc_err fc_work_load_list(struct fc_harvest_work *work)
{
    const struct fc_source *source = work->source;
    if (!fc_source_is_list(source))
        return FC_OK;
    const bool needs_mapping = strcmp(source->kind, FC_SOURCE_KIND_MAPPED) == 0;
    enum fc_err err = fc_list_settings_read(work->home, source->name, &work->list_settings);
    if (err == FC_OK && needs_mapping != (work->list_settings.settings.mapping != nullptr))
        err = FC_E_FORMAT;
    if (err == FC_E_MISSING || err == FC_E_FORMAT)
        return fc_error_set(
            &work->error, FC_E_FORMAT,
            "its file mapping.json is %s: give its settings again, with fedcat source "
            "add %s %s",
            err == FC_E_MISSING ? "missing" : "damaged", source->name,
            needs_mapping ? "--map NAME" : "--max-age 7d");
    work->download.list.settings = work->list_settings.settings;
    work->download.list.settings.url = source->catalogue;
    if (!work->options->dry_run)
        work->download.list.cache_path = fc_source_path(work->home, source->name, "rows");
    work->download.ignore_cache = true;
    work->report.list = &work->download.list;
    return err;
}

/* The crawl with the credential sees the most. NULL if neither crawl has records to publish. */
static struct fc_price_list *fullest_list(struct fc_harvest_work *work)
{
    if (work->restricted.crawled)
        return &work->restricted.crawl.download.list;
    return work->nothing_public ? nullptr : &work->download.list;
}

static enum fc_err check_skipped(struct fc_harvest_work *work, struct fc_price_list *list)
{
    char *path = fc_source_path(work->home, work->source->name, skipped_file);
    char count[24];
    struct fc_buf before = {};
    if (!path)
        return FC_E_NOMEM;
    /* A missing or damaged file only costs one comparison. */
    if (fc_file_read(path, sizeof count - 1, &before) == FC_OK && before.len > 0) {
        (void)snprintf(count, sizeof count, "%.*s", (int)before.len, (const char *)before.data);
        fc_list_drift_check_skipped(list, strtoull(count, nullptr, 10));
    }
    (void)snprintf(count, sizeof count, "%" PRIu64 "\n", list->skipped);
    enum fc_err err = FC_OK;
    if (!work->options->dry_run && !fc_span_eq(fc_buf_span(&before), fc_span_str(count)))
        err = fc_file_write(path, fc_span_str(count), 0600, false);
    fc_buf_finish(&before);
    free(path);
    return err;
}

enum fc_err fc_work_check_drift(struct fc_harvest_work *work, struct fc_price_list *list)
{
    fc_list_drift_check_date(list, work->source->started_ms);
    return check_skipped(work, list);
}

/* The keys stay with their owner, so the harvest skips them. That is reported as their hold. */
static void hold_replacements(struct fc_harvest_work *work, struct fc_download *download)
{
    const struct fc_hazard_findings *findings = &download->catalogue.findings;
    struct fc_change_review *review = &work->publisher.review;
    char text[256];
    (void)snprintf(text, sizeof text,
                   "held, because it would replace an entry of another list or sheet. If that is "
                   "right, run: fedcat source run %s --take-over",
                   work->source->name);
    for (size_t i = 0; i < findings->count; i++) {
        const struct fc_hazard_finding finding = fc_hazard_findings_at(findings, i);
        if (finding.hazard != FC_HAZARD_REPLACES)
            continue;
        fc_price_list_fail(&download->list, finding.key, text);
        review->held++;
    }
    review->holds |= FC_HAZARD_REPLACES;
}

/* If a new source's keys are taken, it has the wrong ones, and none of it is published. */
static enum fc_err guard_download(struct fc_harvest_work *work, struct fc_download *download,
                                  bool *may_replace)
{
    struct fc_list_overlap overlap = {.publisher = &work->publisher,
                                      .list = &download->list,
                                      .documents = download->catalogue.rdf,
                                      .own = {&work->old_keys, &work->restricted.own_keys},
                                      .other_sources = &work->other_sources,
                                      .findings = &download->catalogue.findings};
    const enum fc_err err = fc_list_overlap_find(&overlap, &work->error);
    *may_replace = *may_replace && overlap.has_own_keys;
    if (err != FC_OK || overlap.replaced == 0)
        return err;
    if (work->old_keys.count > 0 || work->restricted.own_keys.count > 0) {
        *may_replace = false;
        hold_replacements(work, download);
        return FC_OK;
    }
    return fc_error_set(
        &work->error, FC_E_FORMAT,
        "nothing was changed, because it would replace %" PRIu64 " %s of another "
        "list. Give this list its own keys with --base, or replace them with source "
        "run --take-over",
        overlap.replaced, overlap.replaced == 1 ? "entry" : "entries");
}

enum fc_err fc_work_check_list(struct fc_harvest_work *work, bool *may_replace)
{
    enum fc_err err = FC_OK;
    *may_replace = work->report.list && fullest_list(work);
    if (!*may_replace)
        return FC_OK;
    if (!work->nothing_public)
        err = guard_download(work, &work->download, may_replace);
    if (err == FC_OK && work->restricted.crawled)
        err = guard_download(work, &work->restricted.crawl.download, may_replace);
    return err == FC_OK ? fc_work_check_drift(work, fullest_list(work)) : err;
}

/* The restricted records' names go only to the reporter, never into the stored report. */
void fc_work_count_list_failures(struct fc_harvest_work *work)
{
    const struct fc_price_list *public_list = &work->download.list, *list = fullest_list(work);
    const struct fc_reporter *reporter = &work->options->reporter;
    work->report.counts.failed += list->failed;
    for (size_t i = 0; i < public_list->failures.count && !work->nothing_public; i++)
        (void)fc_faults_add(&work->report.faults, public_list->failures.items[i].place,
                            public_list->failures.items[i].text);
    for (size_t i = 0; list != public_list && i < list->failures.count; i++)
        fc_report_note(reporter, "%s: %s", list->failures.items[i].place,
                       list->failures.items[i].text);
    for (size_t i = 0; list != public_list && i < list->warnings.count; i++)
        fc_report_note(reporter, "warning: %s", list->warnings.items[i].text);
}

enum fc_err fc_work_end_list(struct fc_harvest_work *work)
{
    const struct fc_restricted_pass *pass = &work->restricted;
    if (!work->report.list || !fullest_list(work))
        return FC_OK;
    const bool is_confirmed =
        work->report.counts.failed == 0 && work->absent.count <= work->deletion.deleted &&
        (!work->nothing_public || work->old_keys.count == 0) &&
        (pass->crawled ? pass->counts.gone <= pass->deletion.deleted : pass->own_keys.count == 0);
    const bool is_public = !work->nothing_public && work->new_keys.count > 0;
    fc_work_count_list_failures(work);
    if (work->options->dry_run || (!is_public && !(pass->crawled && pass->own_keys.count > 0)))
        return FC_OK;
    work->publisher.audience = (struct fc_audience){
        .group = is_public ? nullptr : fc_source_group(work->source), .is_public = is_public};
    const uint64_t checked_ms =
        fc_price_list_checked_ms(fullest_list(work), work->source->started_ms);
    const struct fc_list_check check = {is_confirmed ? checked_ms : 0,
                                        work->list_settings.settings.max_age_days, false};
    const enum fc_err err = fc_list_entry_publish(&work->publisher, work->source->catalogue, check);
    work->publisher.audience = (struct fc_audience){};
    return err;
}
