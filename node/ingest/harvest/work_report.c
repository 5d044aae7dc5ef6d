/* The last step of a harvest: count what it did, explain what went wrong, and store the report. */
#include "node/ingest/harvest/work.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/os/clock.h"

/* Sets the source's counters from this harvest. Some of their names need explaining:
 * - `missing`: entries that the source no longer lists, and that were not deleted.
 * - `kept`: the same, if the reason is that there were too many to delete.
 * - `elsewhere`: records whose keys belong to another owner.
 * - `values`: values that the conversion skipped or repaired.
 * - `held_back`: private entries that were not published, even to a group.
 * - `reduced`: public entries of which the credential sees more. */
static void set_counts(struct fc_harvest_work *work)
{
    struct fc_source_counts *to = &work->source->counts;
    const struct fc_harvest_counts *from = &work->report.counts;
    const struct fc_restricted_pass *pass = &work->restricted;
    const uint64_t skipped = work->skipped_private + work->ownership.excluded_public;
    const uint64_t elsewhere = from->elsewhere > skipped ? from->elsewhere - skipped : 0;
    *to = (struct fc_source_counts){
        .entries = from->fresh + from->changed + from->unchanged + elsewhere + from->failed,
        .fresh = from->fresh,
        .changed = from->changed,
        .unchanged = from->unchanged,
        .deleted = from->deleted,
        .kept = work->deletion.too_many ? work->deletion.kept.count : 0,
        .held = work->publisher.review.held,
        .missing = work->deletion.kept.count,
        .elsewhere = elsewhere,
        .failed = from->failed,
        .values = fc_rdf_diagnostics_count_lossy(&work->download.catalogue.odds) + pass->bad_values,
        .held_back = pass->crawled ? 0 : work->held_back.hidden_entries,
        .restricted = pass->counts.fresh + pass->counts.changed + pass->counts.unchanged +
                      pass->deletion.kept.count,
        .excluded = to->excluded,
        .reduced = work->held_back.reduced.count};
}

/* Gives an unchanged source the counts of its last harvest. Normally its outcome becomes
 * "unchanged", which shows that the counts are old. But the outcome FC_SOURCE_PARTLY stays, because
 * the problem remains. In that case the counts themselves must show that nothing changed. */
static void reuse_counts(struct fc_source *source, struct fc_source_counts counts)
{
    if (source->outcome == FC_SOURCE_PARTLY) {
        counts.unchanged += counts.fresh + counts.changed;
        counts.fresh = counts.changed = counts.deleted = 0;
    }
    source->counts = counts;
}

/* Raises the source's entry count to the number that it has in the feed. The report counts only
 * what this harvest delivered, without the missing entries that were kept. */
static void raise_entry_count(struct fc_harvest_work *work, enum fc_err err)
{
    size_t held =
        err != FC_OK || work->nothing_public ? work->old_keys.count : work->new_keys.count;
    if (held > work->source->counts.entries)
        work->source->counts.entries = held;
}

static void explain_unowned(struct fc_harvest_work *work)
{
    const struct fc_source *source = work->source;
    bool has_participant = source->as[0] != 0;
    (void)fc_error_set(
        &work->error, FC_OK,
        "%" PRIu64
        " imported %s of the feed may have left this source, but no source owns them. Once all "
        "your sources are harvested, check the list, then delete them: xargs -rd '\\n' fedcat "
        "delete%s%s%s --home %s < %s/sources/%s/unowned",
        work->unowned, work->unowned == 1 ? "entry" : "entries", has_participant ? " --as \"" : "",
        source->as, has_participant ? "\"" : "", work->home->path, work->home->path, source->name);
}

static void explain_by_hand(struct fc_harvest_work *work)
{
    const struct fc_harvest_names *names = &work->ownership.by_hand_public;
    char example[200] = "";
    if (names->count > 0) {
        const struct fc_span key = fc_span_str(names->list[0]);
        (void)snprintf(example, sizeof example, ", such as %.*s", (int)fc_utf8_fit(key, 160),
                       names->list[0]);
    }
    (void)fc_error_set(
        &work->error, FC_OK,
        "it skipped %zu of its records, because entries with their keys were "
        "published by hand%s. To replace those, run: fedcat source run %s --take-over",
        names->count + work->ownership.by_hand_private.count, example, work->source->name);
}

static void explain_unconfirmed_mirror(struct fc_harvest_work *work)
{
    static const char effect[] = "so no row was ended, and the copy does not count as checked";
    const struct fc_price_list *list = &work->download.list;
    if (work->source->counts.failed > 0)
        (void)fc_error_set(&work->error, FC_OK, "%" PRIu64 " of its records failed, %s",
                           work->source->counts.failed, effect);
    else if (work->download.crawl.missing[0])
        (void)fc_error_set(&work->error, FC_OK, "a page is missing, %s: %s", effect,
                           work->download.crawl.missing);
    else if (!fc_price_list_is_complete(list))
        (void)fc_error_set(&work->error, FC_OK,
                           "it announces %" PRIu64 " records but has %" PRIu64 ", %s",
                           list->announced, list->records, effect);
    else if (work->deletion.too_many)
        (void)fc_error_set(&work->error, FC_OK,
                           "%" PRIu64 " %s absent, too many to end automatically, %s. If that is "
                           "right, run: fedcat source run %s --max-delete %" PRIu64,
                           list->kept_rows, list->kept_rows == 1 ? "row is" : "rows are", effect,
                           work->source->name, list->kept_rows);
    else
        fc_error_clear(&work->error);
}

static void explain_holds(struct fc_harvest_work *work)
{
    const struct fc_change_review *review = &work->publisher.review;
    char options[FC_REVIEW_OPTION_BYTES];
    (void)fc_error_set(&work->error, FC_OK,
                       "it held %" PRIu64 " of its changes, for which fedcat source run %s gives "
                       "the reasons. If they are right, run: fedcat source run %s %s",
                       review->held, work->source->name, work->source->name,
                       fc_change_review_source_options(review->holds, options));
}

/* After a successful harvest, writes the most important problem that the operator may need to fix
 * to `work->error`, or clears it if there is none. */
static void explain_problem(struct fc_harvest_work *work)
{
    const struct fc_source_counts *counts = &work->source->counts;
    if (fc_work_is_mirror(work))
        explain_unconfirmed_mirror(work);
    else if (work->restricted.group_unusable)
        (void)fc_restricted_pass_describe_problem(&work->restricted, &work->error);
    else if (work->nothing_public && (!work->restricted.crawled || work->old_keys.count > 0))
        (void)fc_error_set(
            &work->error, FC_OK,
            "it lists no entries without the token or password, so nothing is published%s%s",
            work->restricted.crawled ? " to everyone" : "",
            work->old_keys.count > 0
                ? "; entries of earlier harvests stay until fedcat delete removes them"
                : "");
    else if (work->publisher.review.held > 0)
        explain_holds(work);
    else if (work->download.crawl.missing[0])
        (void)fc_error_set(&work->error, FC_OK, "a page is missing, so nothing was deleted: %s",
                           work->download.crawl.missing);
    else if (work->download.catalogue.pages.part)
        (void)fc_error_set(&work->error, FC_OK, "pages are missing, so nothing was deleted");
    else if (work->download.list.failed > 0)
        (void)fc_error_set(&work->error, FC_OK,
                           "%" PRIu64 " of its records failed, so nothing was deleted",
                           work->download.list.failed);
    else if (counts->kept > 0)
        (void)fc_error_set(
            &work->error, FC_OK,
            "%" PRIu64
            " entries are no longer in the source, too many to delete automatically, so they were "
            "kept. To delete them, run: fedcat source run %s --max-delete 100%%",
            counts->kept, work->source->name);
    else if (work->coverage.doubt[0] && !work->coverage.partial &&
             (counts->missing > 0 || work->download.catalogue.inventory.has_total))
        (void)fc_error_set(&work->error, FC_OK, "the harvest may have skipped records: %s",
                           work->coverage.doubt);
    else if (work->unowned > 0)
        explain_unowned(work);
    else if (work->ownership.by_hand_public.count + work->ownership.by_hand_private.count > 0)
        explain_by_hand(work);
    else if (work->private_crawl_error.text[0])
        (void)fc_error_set(
            &work->error, FC_OK,
            "its public entries are published, but it is unknown which entries are held back: %s",
            work->private_crawl_error.text);
    else if (!fc_restricted_pass_describe_problem(&work->restricted, &work->error))
        fc_error_clear(&work->error);
}

/* Sets the source's outcome, its message and the time of its next harvest. FC_SOURCE_PARTLY means
 * that the harvest succeeded but has a problem to report. */
static void set_result(struct fc_harvest_work *work, enum fc_err err)
{
    struct fc_source *source = work->source;
    bool is_clean = source->counts.failed + source->counts.values + source->counts.kept == 0;
    source->ended_ms = fc_clock_wall_ms();
    if (err == FC_OK && !work->download.crawl.unchanged) {
        explain_problem(work);
        source->outcome = is_clean && !work->error.text[0] ? FC_SOURCE_GOOD : FC_SOURCE_PARTLY;
    } else if (err == FC_OK) {
        source->outcome =
            source->outcome == FC_SOURCE_PARTLY ? FC_SOURCE_PARTLY : FC_SOURCE_UNCHANGED;
    } else {
        source->outcome = FC_SOURCE_FAILED;
        if (!work->error.text[0])
            (void)fc_error_set(&work->error, err, "%s",
                               err == FC_E_CLOSED ? "the node stopped during the harvest"
                                                  : fc_err_text(err));
    }

    source->failures = err == FC_OK ? 0 : source->failures + 1;
    if (err == FC_OK)
        source->last_good_ms = source->ended_ms;
    if (err != FC_OK || !work->download.crawl.unchanged) /* else the last report still applies */
        fc_error_copy_text(&work->error, source->text, sizeof source->text);
    /* Nobody watches a scheduled harvest, so its source must show the warning. */
    if (!source->text[0])
        (void)snprintf(source->text, sizeof source->text, "%s", work->download.list.drift);
    source->next_ms = fc_source_next_ms(source, source->ended_ms, work->retry_ms);
}

/* Writes the catalogue's URL and where it redirects. The target's query is left out, because it may
 * be a signature and the report is public. */
static void put_addresses(struct fc_json *json, const struct fc_harvest_work *work)
{
    char url[FC_SOURCE_URL_BYTES_MAX + 1];
    const struct fc_crawl *crawl = &work->download.crawl;
    fc_json_text(json, "catalogue", fc_source_display_url(work->source->catalogue, url));

    const char *target = crawl->count > 0 ? crawl->pages[0].redirected_url : nullptr;
    char reached[FC_SOURCE_URL_BYTES_MAX + 1];
    (void)fc_source_display_url(target ? target : "", reached);
    reached[strcspn(reached, "?#")] = 0;
    url[strcspn(url, "?#")] = 0;
    fc_json_text(json, "redirected_to", target && strcmp(url, reached) != 0 ? reached : nullptr);
}

static enum fc_err write_report(struct fc_harvest_work *work)
{
    const struct fc_source *source = work->source;
    struct fc_buf text = {};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_time(json, "started", source->started_ms);
    put_addresses(json, work);
    fc_json_time(json, "ended", source->ended_ms);
    fc_json_text(json, "result", fc_source_outcome_name(source->outcome));
    fc_json_text(json, "problem", source->text[0] ? source->text : nullptr);
    fc_json_uint(json, "bytes", work->download.crawl.bytes);
    fc_json_uint(json, "pages_read", work->download.crawl.count);
    fc_json_uint(json, "entries", source->counts.entries);
    fc_json_uint(json, "kept", source->counts.kept);
    fc_json_uint(json, "held", source->counts.held);
    fc_json_uint(json, "elsewhere", source->counts.elsewhere);
    fc_json_uint(json, "held_back", source->counts.held_back);
    fc_json_uint(json, "reduced", source->counts.reduced);
    fc_json_uint(json, "restricted", source->counts.restricted);
    fc_json_bool(json, "changes_only", work->coverage.changes_only);
    fc_source_missing_json(json, work->deletion.kept.list, work->deletion.kept.count,
                           work->deletion.reason);
    fc_json_array(json, "published_by_hand");
    for (size_t i = 0; i < work->ownership.by_hand_public.count && i < FC_WORK_ERRORS_REPORTED; i++)
        fc_json_text(json, nullptr, work->ownership.by_hand_public.list[i]);
    fc_json_end(json);
    fc_import_report_json(json, &work->report);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, &text);
    if (err == FC_OK)
        err = fc_source_add_report(work->home, source->name, fc_buf_span(&text));
    fc_json_destroy(json);
    fc_buf_finish(&text);
    return err;
}

enum fc_err fc_work_report(struct fc_harvest_work *work, struct fc_source_counts before,
                           enum fc_err err)
{
    struct fc_source *source = work->source;
    const bool dry_run = work->options->dry_run;
    /* If the server sent the same pages again, they were not converted, so their warnings are only
     * in the last report. Treat the source as unchanged, which keeps that report. */
    if (err == FC_OK && work->download.repeated && work->state.had_warnings)
        work->download.crawl.unchanged = true;
    if (!work->download.crawl.unchanged)
        set_counts(work);
    else
        reuse_counts(source, before);
    set_result(work, err);

    enum fc_err save_err = FC_OK;
    if (!dry_run && (err != FC_OK || !work->download.crawl.unchanged))
        save_err = write_report(work);
    raise_entry_count(work, err);
    if (save_err == FC_OK && !dry_run)
        save_err = fc_source_write_state(work->home, source);
    return save_err;
}
