#include "node/ingest/harvest/run.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "node/formats/dcat_import/origins.h"
#include "node/formats/dcat_import/split.h"
#include "node/formats/input/diagnostics.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvest/deletion_rule.h"
#include "node/ingest/harvest/internal.h"
#include "node/ingest/harvest/private_entries.h"
#include "node/ingest/harvest/removed_text.h"
#include "node/ingest/harvest/restored_source.h"
#include "node/ingest/harvest/restricted_pass.h"
#include "node/ingest/harvesters/signed_documents.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/import/import.h"
#include "node/ingest/import/import_cache.h"
#include "node/ingest/import/unnamed_keys.h"
#include "node/os/clock.h"
#include "node/state/home/restored.h"
#include "node/state/sources/source.h"
#include "store/core/record/part.h"
#include "store/rdf/contexts/operator_folder.h"
#include "store/util/os/memory_budget.h"
#include "store/util/quick_hash.h"

enum { FAULTS_REPORTED = 500, PASSES = 3, DAY_MS = 24 * 60 * 60 * 1000 };
/* Leaves room below 200 MB for the pages that are touched between two checks. */
enum { RESIDENT_BYTES = 150 * 1024 * 1024 };

struct work {
    const struct fc_home *home;
    struct fc_source *source;
    const struct fc_harvest_order *order;
    struct fc_download gather;
    struct fc_crawl_credential *credential; /* NULL: none */
    struct fc_publisher publisher;
    struct fc_import_report report;
    struct fc_harvest_keys mine, now, absent, other_sources;
    struct fc_harvest_keys others;         /* that the public pass leaves alone */
    struct fc_harvest_keys not_restricted; /* that the restricted pass leaves alone */
    struct fc_harvest_state state;
    struct fc_coverage coverage;
    struct fc_deletion_result deletion;
    struct fc_private_entries held_back;
    struct fc_restricted_pass restricted;
    struct fc_ownership ownership;
    struct fc_restore_risks risks;
    bool was_paused; /* by this harvest, because of `risks` */
    bool had_no_keys;
    bool nothing_public;        /* only the credential sees entries */
    bool complete;              /* what the anonymous crawl lacks is certainly not public */
    size_t own;                 /* entries that came from this federation */
    uint64_t withdrawn;         /* entries that were published and are now held back */
    uint64_t unowned;           /* entries that seem to be from before its key list was lost */
    struct fc_error uncompared; /* why the crawl with the credential failed */
    struct fc_error fault;
};

static bool is_part(const struct work *work)
{
    return work->gather.visit.missing[0] || work->gather.catalogue.pages.part;
}

/* Whether a page or a record could not be read, with or without the credential. */
static bool is_incomplete(const struct work *work)
{
    return is_part(work) || work->uncompared.text[0] || work->restricted.unusable ||
           (work->restricted.crawled && work->restricted.crawl.coverage.partial);
}

static enum fc_err remember(const struct work *work, bool whole)
{
    const struct fc_download *gather = &work->gather;
    return gather->kind->remember
               ? gather->kind->remember(&gather->catalogue, gather->folder, whole)
               : FC_OK;
}

/* -- entries ----------------------------------------------------------------------------------- */

static void keep_fault(void *ctx, const char *place, const char *text)
{
    struct work *work = ctx;
    struct fc_faults *faults = &work->report.faults;
    if (faults->count < FAULTS_REPORTED && !fc_faults_add(faults, place, text))
        fc_report_warning(&work->order->reporter, "%s: %s", place, text);
}

static enum fc_err delete_gone(struct work *work, const struct fc_harvest *harvest)
{
    struct fc_harvest_counts *counts = &work->report.counts;
    const struct fc_deletion_rule rule = {harvest, &work->gather, &work->coverage, &work->state};
    enum fc_err err = fc_deletion_rule_apply(&rule, &work->deletion);
    counts->deleted = work->deletion.deleted;
    counts->gone = counts->deleted + work->deletion.kept.count;
    uint64_t affected = counts->changed + counts->gone + counts->elsewhere + counts->failed;
    if (work->coverage.changes && work->state.entries > affected) /* most were not delivered */
        counts->unchanged = work->state.entries - affected;
    return err;
}

static enum fc_err harvest(struct work *work)
{
    const struct fc_harvester *kind = work->gather.kind;
    enum fc_err (*const bring)(const struct fc_harvest *, const struct fc_rdf *,
                               struct fc_harvest_counts *) =
        kind->documents ? fc_signed_run : fc_harvest_run;
    const struct fc_harvest_order *order = work->order;
    struct fc_harvest harvest = {
        .publisher = &work->publisher,
        .mine = &work->mine,
        .others = &work->others,
        .now = &work->now,
        .absent = &work->absent,
        .keep = true, /* only the deletion rule deletes */
        .part = is_part(work) || work->coverage.changes,
        .dry_run = order->dry_run,
        .limited = order->limited,
        .percent = order->percent,
        .deletes_max = order->deletes_max,
        .ctx = work,
        .fault = keep_fault,
    };
    fc_report_begin(&order->reporter, "entries:");
    enum fc_err err = fc_unnamed_keys_keep(&harvest, &work->gather.catalogue,
                                           !harvest.part && !work->coverage.doubt[0]);
    if (err == FC_OK)
        err = bring(&harvest, work->gather.catalogue.rdf, &work->report.counts);
    fc_report_end(&order->reporter);
    if (err == FC_OK)
        err = delete_gone(work, &harvest);
    return err;
}

/* Call it once the source's last pass has published. */
static enum fc_err list_unowned(struct work *work)
{
    if (work->order->dry_run || work->coverage.changes || work->gather.repeated)
        return FC_OK;
    struct fc_harvest_keys own = {0};
    const struct fc_unowned search = {.publisher = &work->publisher,
                                      .source = work->source,
                                      .own = &own,
                                      .others = &work->other_sources,
                                      .part = is_incomplete(work),
                                      .first = work->had_no_keys,
                                      .documents = work->gather.kind->documents};
    enum fc_err err = fc_harvest_keys_merge(&own, work->nothing_public ? &work->mine : &work->now);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&own, &work->restricted.mine);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&own, &work->ownership.foreign);
    if (err == FC_OK)
        err = fc_unowned_list(&search, &work->unowned);
    free(own.list);
    return err;
}

/* Drops the entries that originated in this federation. */
static enum fc_err settle_origins(struct work *work)
{
    struct fc_message_status status;
    enum fc_err err = fc_client_status(work->publisher.client, &status);
    size_t own_restricted = 0;
    if (err == FC_OK && !work->nothing_public)
        err = fc_dcat_origins_settle(work->gather.catalogue.rdf, &status.federation, &work->own);
    if (err == FC_OK && work->restricted.crawled) {
        err = fc_dcat_origins_settle(work->restricted.crawl.download.catalogue.rdf,
                                     &status.federation, &own_restricted);
    }
    if (work->own > 0)
        fc_report_note(&work->order->reporter, "%s: skipped %zu %s that came from this federation",
                       work->source->name, work->own, work->own == 1 ? "entry" : "entries");
    return err;
}

/* Deletes the entries that this source published and now shows only to the credential. The limit on
 * deletions does not apply: it guards against a broken catalogue, and this one was just read. */
static enum fc_err withdraw(struct work *work)
{
    const struct fc_harvest_names *hidden = &work->held_back.hidden;
    /* A shifted list can hide a public entry from the anonymous crawl, but hardly twice. */
    bool certain = !work->coverage.doubt[0] || !work->state.filtered;
    struct fc_harvest_names names = {0};
    struct fc_harvest_keys keys = {0};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < hidden->count && err == FC_OK; i++) {
        struct fc_span key = fc_span_str(hidden->list[i]);
        struct fc_hash key_hash = fc_key_hash(key);
        if (fc_harvest_keys_have(&work->mine, &key_hash) &&
            (certain || fc_harvest_state_absence(&work->state, &key_hash))) {
            err = fc_part_is(key) ? FC_OK : fc_harvest_names_add(&names, key);
            err = err == FC_OK ? fc_harvest_keys_add(&keys, &key_hash) : err;
        }
    }
    if (fc_source_group(work->source)) /* they move there */
        err = err == FC_OK ? fc_harvest_keys_merge(&work->restricted.closed, &keys) : err;
    else if (work->order->dry_run)
        work->withdrawn = names.count;
    else if (err == FC_OK && names.count > 0)
        err = fc_harvest_delete(&work->publisher, &names, &work->withdrawn);
    size_t kept = 0;
    fc_harvest_keys_sort(&keys);
    for (size_t i = 0; i < work->mine.count; i++)
        if (!fc_harvest_keys_have(&keys, &work->mine.list[i]))
            work->mine.list[kept++] = work->mine.list[i];
    work->mine.count = kept;
    fc_harvest_names_finish(&names);
    free(keys.list);
    return err;
}

static enum fc_err connect_to_node(const struct work *work, struct fc_publisher *publisher)
{
    const char *as = work->source->as[0] ? work->source->as : NULL;
    return work->order->connect(work->order->ctx, as, publisher);
}

static enum fc_err open_publisher(struct work *work)
{
    if (work->report.publisher)
        return FC_OK;
    enum fc_err err = connect_to_node(work, &work->publisher);
    if (err == FC_OK)
        work->report.publisher = &work->publisher;
    return err;
}

static enum fc_err check_restored(struct work *work, const struct fc_ownership_request *request)
{
    enum fc_err err = fc_restore_risks_find(request, &work->ownership, &work->risks);
    if (err != FC_OK || work->order->dry_run)
        return err;
    err = fc_restored_source_decide(work->home, work->source, &work->risks, &work->ownership);
    work->was_paused = err == FC_OK && work->source->restored.pause_reason[0];
    if (!work->was_paused)
        return err;
    return fc_error_set(&work->fault, FC_E_DENIED,
                        "it was paused after a restore; see fedcat source list");
}

static enum fc_err decide_ownership(struct work *work)
{
    struct fc_restricted_pass *pass = &work->restricted;
    const struct fc_ownership_request request = {
        .publisher = &work->publisher,
        .source = work->source,
        .public_records = work->nothing_public ? NULL : work->gather.catalogue.rdf,
        .group_records = pass->crawled ? pass->crawl.download.catalogue.rdf : NULL,
        .hidden = &work->held_back.hidden,
        .other_sources = &work->other_sources,
        .has_documents = work->gather.kind->documents,
        .is_first = work->state.mapping == 0 && pass->crawl.state.mapping == 0,
        .takes_over = work->order->takes_over,
        .own_public = &work->mine,
        .own_restricted = &pass->mine};
    enum fc_err err = settle_origins(work);
    if (err == FC_OK)
        err = fc_ownership_decide(&request, &work->ownership);
    if (err == FC_OK && work->source->restored.needs_check)
        err = check_restored(work, &request);
    if (work->order->dry_run)
        return err;
    return err == FC_OK ? fc_ownership_save(work->home, work->source->name, &work->ownership) : err;
}

/* Connects to the node, and finds the keys that each pass must leave alone. */
static enum fc_err prepare(struct work *work)
{
    enum fc_err err = open_publisher(work);
    if (err == FC_OK && !work->gather.repeated)
        err = decide_ownership(work);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->others, &work->other_sources);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->others, &work->ownership.foreign);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->not_restricted, &work->others);
    return err == FC_OK
               ? fc_restricted_pass_prepare(&work->restricted, &work->publisher, &work->others)
               : err;
}

static enum fc_err bring_in(struct work *work)
{
    if (!work->nothing_public && !work->gather.kind->documents && work->mine.count == 0 &&
        fc_dcat_count(work->gather.catalogue.rdf) == 0) {
        fc_cause_no_entries(&work->gather.catalogue, work->fault.text, sizeof work->fault.text);
        return FC_E_FORMAT;
    }
    enum fc_err err = prepare(work);
    if (err == FC_OK && work->source->access == FC_SOURCE_RESTRICTED) {
        err = fc_harvest_keys_merge(&work->restricted.closed, &work->mine);
        work->mine.count = 0;
    }
    if (err == FC_OK && !work->order->dry_run && !work->nothing_public)
        err = fc_removed_text_begin(&work->publisher, work->source->name, &work->mine,
                                    work->gather.visit.keeps);
    if (err != FC_OK)
        return err;
    err = work->complete ? withdraw(work) : FC_OK;
    if (err == FC_OK && work->gather.repeated) {
        work->report.counts.unchanged = work->mine.count;
        err = fc_harvest_keys_merge(&work->now, &work->mine);
    } else if (err == FC_OK && !work->nothing_public) {
        err = harvest(work);
    }
    if (err == FC_OK && !fc_source_group(work->source))
        err = list_unowned(work);
    work->report.counts.deleted += work->withdrawn;
    if (err != FC_OK)
        fc_error_set(&work->fault, err, "%s%s",
                     err == FC_E_CLOSED ? "" : "the node rejected the changes: ",
                     fc_client_explain(work->publisher.client, err));
    return err;
}

/* Publishes the other records to the source's group, and adds them to the counts. */
static enum fc_err harvest_restricted(struct work *work)
{
    const struct fc_harvest_counts *from = &work->restricted.counts;
    struct fc_harvest_counts *to = &work->report.counts;
    const struct fc_harvest plan = {.publisher = &work->publisher,
                                    .others = &work->not_restricted,
                                    .part = is_part(work) || work->coverage.changes,
                                    .dry_run = work->order->dry_run,
                                    .limited = work->order->limited,
                                    .percent = work->order->percent,
                                    .deletes_max = work->order->deletes_max};
    enum fc_err err = fc_harvest_keys_merge(&work->not_restricted, &work->held_back.shown);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->not_restricted,
                                    work->nothing_public ? &work->mine : &work->now);
    if (err == FC_OK)
        err = fc_restricted_pass_run(&work->restricted, &plan);
    if (err == FC_OK && fc_source_group(work->source))
        err = list_unowned(work);
    to->fresh += from->fresh;
    to->changed += from->changed;
    to->unchanged += from->unchanged;
    to->deleted += from->deleted;
    to->gone += from->deleted;
    to->failed += from->failed;
    if (err != FC_OK) {
        fc_report_note(&work->order->reporter, "%s: %s", work->source->name,
                       fc_client_explain(work->publisher.client, err));
        fc_error_set(&work->fault, err, "its restricted records could not be published: %s",
                     err == FC_E_CLOSED ? fc_client_explain(work->publisher.client, err)
                                        : fc_err_text(err));
    }
    return err;
}

/* -- reporting --------------------------------------------------------------------------------- */

static void count(struct work *work)
{
    struct fc_source_counts *to = &work->source->counts;
    const struct fc_harvest_counts *from = &work->report.counts;
    const struct fc_restricted_pass *pass = &work->restricted;
    *to = (struct fc_source_counts){
        .entries = from->fresh + from->changed + from->unchanged + from->elsewhere + from->failed,
        .fresh = from->fresh,
        .changed = from->changed,
        .unchanged = from->unchanged,
        .deleted = from->deleted,
        .kept = work->deletion.too_many ? work->deletion.kept.count : 0,
        .missing = work->deletion.kept.count,
        .elsewhere = from->elsewhere,
        .failed = from->failed,
        .values = fc_rdf_diagnostics_values(&work->gather.catalogue.odds) + pass->values,
        .held_back = pass->crawled ? 0 : work->held_back.entries,
        .restricted = pass->counts.fresh + pass->counts.changed + pass->counts.unchanged +
                      pass->deletion.kept.count,
        .reduced = work->held_back.reduced.count};
}

/* The last counts stand. If the result stays "partly", only they can say that nothing changed. */
static void count_again(struct fc_source *source, struct fc_source_counts counts)
{
    if (source->end == FC_SOURCE_PARTLY) {
        counts.unchanged += counts.fresh + counts.changed;
        counts.fresh = counts.changed = counts.deleted = 0;
    }
    source->counts = counts;
}

/* A report counts what its harvest delivered; the source also holds the entries that were kept. */
static void count_held(struct work *work, enum fc_err err)
{
    size_t held = err != FC_OK || work->nothing_public ? work->mine.count : work->now.count;
    if (held > work->source->counts.entries)
        work->source->counts.entries = held;
}

static void explain_unowned(struct work *work)
{
    const struct fc_source *source = work->source;
    bool as = source->as[0] != 0;
    fc_error_set(
        &work->fault, FC_OK,
        "%" PRIu64
        " imported %s of the feed may have left this source, but no source owns them. Once all "
        "your sources are harvested, check the list, then delete them: xargs -rd '\\n' fedcat "
        "delete%s%s%s < %s/sources/%s/unowned",
        work->unowned, work->unowned == 1 ? "entry" : "entries", as ? " --as \"" : "", source->as,
        as ? "\"" : "", work->home->path, source->name);
}

static void explain_by_hand(struct work *work)
{
    const struct fc_harvest_names *names = &work->ownership.by_hand_public;
    char example[200] = "";
    if (names->count > 0) {
        const struct fc_span key = fc_span_str(names->list[0]);
        (void)snprintf(example, sizeof example, ", such as %.*s", (int)fc_utf8_fit(key, 160),
                       names->list[0]);
    }
    fc_error_set(&work->fault, FC_OK,
                 "it skipped %zu of its records, because entries with their keys were "
                 "published by hand%s. To replace those, run: fedcat source run %s --take-over",
                 names->count + work->ownership.by_hand_private.count, example, work->source->name);
}

/* Reports the most important problem that the operator may need to fix. */
static void explain(struct work *work)
{
    const struct fc_source_counts *counts = &work->source->counts;
    if (work->restricted.unusable)
        (void)fc_restricted_pass_problem(&work->restricted, &work->fault);
    else if (work->nothing_public && (!work->restricted.crawled || work->mine.count > 0))
        fc_error_set(
            &work->fault, FC_OK,
            "it lists no entries without the token or password, so nothing is published%s%s",
            work->restricted.crawled ? " to everyone" : "",
            work->mine.count > 0
                ? "; entries of earlier harvests stay until fedcat delete removes them"
                : "");
    else if (work->gather.visit.missing[0])
        fc_error_set(&work->fault, FC_OK, "a page is missing, so nothing was deleted: %s",
                     work->gather.visit.missing);
    else if (work->gather.catalogue.pages.part)
        fc_error_set(&work->fault, FC_OK, "pages are missing, so nothing was deleted");
    else if (counts->kept > 0)
        fc_error_set(
            &work->fault, FC_OK,
            "%" PRIu64
            " entries are no longer in the source, too many to delete automatically, so they were "
            "kept. To delete them, run: fedcat source run %s --max-delete 100%%",
            counts->kept, work->source->name);
    else if (work->coverage.doubt[0] && !work->coverage.partial &&
             (counts->missing > 0 || work->gather.catalogue.inventory.has_total))
        fc_error_set(&work->fault, FC_OK, "the harvest may have skipped records: %s",
                     work->coverage.doubt);
    else if (work->unowned > 0)
        explain_unowned(work);
    else if (work->ownership.by_hand_public.count + work->ownership.by_hand_private.count > 0)
        explain_by_hand(work);
    else if (work->uncompared.text[0])
        fc_error_set(
            &work->fault, FC_OK,
            "its public entries are published, but it is unknown which entries are held back: %s",
            work->uncompared.text);
    else if (!fc_restricted_pass_problem(&work->restricted, &work->fault))
        fc_error_clear(&work->fault);
}

static void conclude(struct work *work, enum fc_err err)
{
    struct fc_source *source = work->source;
    bool whole = source->counts.failed + source->counts.values + source->counts.kept == 0;
    source->ended_ms = fc_clock_wall_ms();
    if (err == FC_OK && !work->gather.visit.unchanged) {
        explain(work);
        source->end = whole && !work->fault.text[0] ? FC_SOURCE_GOOD : FC_SOURCE_PARTLY;
    } else if (err == FC_OK) {
        source->end = source->end == FC_SOURCE_PARTLY ? FC_SOURCE_PARTLY : FC_SOURCE_UNCHANGED;
    } else {
        source->end = FC_SOURCE_FAILED;
        if (!work->fault.text[0])
            fc_error_set(&work->fault, err, "%s",
                         err == FC_E_CLOSED ? "the node stopped during the harvest"
                                            : fc_err_text(err));
    }
    source->failures = err == FC_OK ? 0 : source->failures + 1;
    if (err == FC_OK)
        source->good_ms = source->ended_ms;
    if (err != FC_OK || !work->gather.visit.unchanged) /* else the last report still applies */
        fc_error_copy_text(&work->fault, source->text, sizeof source->text);
    source->next_ms = fc_source_next_ms(source, source->ended_ms, work->gather.visit.retry_ms);
}

/* The report is public, and the query of a redirect's target may be a signature. */
static void put_addresses(struct fc_json *json, const struct work *work)
{
    char url[FC_SOURCE_URL_BYTES_MAX + 1];
    const struct fc_crawl *visit = &work->gather.visit;
    fc_json_text(json, "catalogue", fc_source_url(work->source->catalogue, url));
    const char *target = visit->count > 0 ? visit->pages[0].from : NULL;
    size_t len = strcspn(url, "?#");
    char reached[FC_SOURCE_URL_BYTES_MAX + 1];
    reached[strcspn(fc_source_url(target ? target : "", reached), "?#")] = 0;
    url[len] = 0;
    fc_json_text(json, "redirected_to", target && strcmp(url, reached) != 0 ? reached : NULL);
}

static enum fc_err write_report(struct work *work)
{
    const struct fc_source *source = work->source;
    struct fc_buf text = {0};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_time(json, "started", source->started_ms);
    put_addresses(json, work);
    fc_json_time(json, "ended", source->ended_ms);
    fc_json_text(json, "result", fc_source_end_name(source->end));
    fc_json_text(json, "problem", source->text[0] ? source->text : NULL);
    fc_json_uint(json, "bytes", work->gather.visit.bytes);
    fc_json_uint(json, "pages_read", work->gather.visit.count);
    fc_json_uint(json, "entries", source->counts.entries);
    fc_json_uint(json, "kept", source->counts.kept);
    fc_json_uint(json, "elsewhere", source->counts.elsewhere);
    fc_json_uint(json, "held_back", source->counts.held_back);
    fc_json_uint(json, "reduced", source->counts.reduced);
    fc_json_uint(json, "restricted", source->counts.restricted);
    fc_json_bool(json, "changes_only", work->coverage.changes);
    fc_source_missing_json(json, work->deletion.kept.list, work->deletion.kept.count,
                           work->deletion.reason);
    fc_json_array(json, "published_by_hand");
    for (size_t i = 0; i < work->ownership.by_hand_public.count && i < FAULTS_REPORTED; i++)
        fc_json_text(json, NULL, work->ownership.by_hand_public.list[i]);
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

/* -- the whole harvest ------------------------------------------------------------------------- */

/* Locks the source. -1: another process holds the lock, or there is no folder. */
static int lock(const struct fc_home *home, const char *name)
{
    char *path = fc_source_path(home, name, "lock");
    int fd = path ? open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600) : -1;
    free(path);
    if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0) {
        close(fd);
        return -1;
    }
    return fd;
}

/* Whether the refusal of the anonymous crawl shows that the source has nothing public. A bare 403
 * does only if it is repeated, or if the operator has just stopped publishing everything. */
static bool is_refusal_certain(const struct work *work)
{
    const enum fc_crawl_refusal refusal = work->gather.visit.refusal;
    return refusal == FC_REFUSAL_LOGIN ||
           (refusal == FC_REFUSAL_FORBIDDEN && (work->state.refused || work->state.published_all));
}

static enum fc_err explain_refusal(struct work *work)
{
    if (work->gather.visit.refusal == FC_REFUSAL_PASSING) {
        return fc_error_set(&work->fault, FC_E_AGAIN, "without the token or password, %s",
                            work->fault.text);
    }
    return fc_error_set(&work->fault, FC_E_AGAIN,
                        "the server now refuses requests without the token or password. If it does "
                        "so in the next harvest too, the source's entries stop being public");
}

static enum fc_err remember_refusal(struct work *work, enum fc_err crawled)
{
    const bool refused =
        crawled == FC_E_DENIED && work->gather.visit.refusal == FC_REFUSAL_FORBIDDEN;
    if (refused == work->state.refused || work->order->dry_run)
        return FC_OK;
    work->state.refused = refused;
    return fc_harvest_state_write(work->gather.folder, FC_HARVEST_STATE_FILE, &work->state);
}

/* Finds out what the anonymous crawl, which ended with `crawled`, did not get. A source that
 * refuses it (401, 403, 404, a login page) but answers the credential has nothing public. */
static enum fc_err compare(struct work *work, enum fc_err crawled)
{
    struct fc_download *gather = &work->gather;
    bool refused = crawled == FC_E_DENIED || crawled == FC_E_MISSING || crawled == FC_E_FORMAT;
    const bool is_closed = crawled == FC_E_DENIED && is_refusal_certain(work);
    enum fc_err err = remember_refusal(work, crawled);
    if (err != FC_OK)
        return err;
    if (crawled == FC_E_DENIED && !is_closed && work->mine.count > 0)
        return explain_refusal(work);
    if (!refused && (crawled != FC_OK || gather->visit.unchanged))
        return crawled;
    struct fc_error fault = {0};
    err = fc_private_entries_find(gather, !refused, work->credential, &work->restricted.crawl,
                                  &work->held_back, &fault);
    if (!fc_source_group(work->source))
        fc_private_crawl_finish(&work->restricted.crawl);
    else if (err != FC_OK)
        fc_restricted_pass_conceal(&work->restricted, &work->order->reporter, err, &fault);
    else
        work->restricted.crawled = work->restricted.crawl.download.catalogue.rdf != NULL;
    if (err != FC_OK) {
        fc_private_entries_finish(&work->held_back);
        fc_error_set(refused ? &work->fault : &work->uncompared, err, "%s",
                     fault.text[0] ? fault.text : fc_err_text(err));
        return refused ? err : FC_OK;
    }
    work->nothing_public =
        refused || (work->held_back.public_entries == 0 && work->held_back.entries > 0);
    work->complete =
        refused ? is_closed : !is_part(work) && !fc_catalogue_has_gaps(&gather->catalogue);
    return FC_OK;
}

/* The pages are those of the last complete harvest: does the feed still hold what it published? */
static enum fc_err confirm_repeat(void *ctx, bool *repeated)
{
    struct work *work = ctx;
    /* Warnings are not stored, except in the last report. */
    const bool keeps_report =
        work->order->scheduled && !work->gather.anew && work->source->failures == 0;
    enum fc_err err = open_publisher(work);
    *repeated = err == FC_OK && (!work->state.warned || keeps_report) &&
                fc_harvest_memory_digest(&work->publisher, &work->mine, &work->other_sources) ==
                    work->state.feed;
    return err;
}

/* Identifies what the entries depend on besides the pages and the mapping. 0: the pages must always
 * be converted, as when a second crawl is compared with them. */
static uint64_t seed_of(const struct work *work)
{
    const struct fc_source *source = work->source;
    if (source->access == FC_SOURCE_FILTERED || work->gather.kind->recall ||
        fc_contexts_snapshot_take(work->gather.contexts) != FC_OK)
        return 0;
    const uint64_t seed = fc_fnv(fc_contexts_snapshot_fingerprint(), fc_span_str(source->kind));
    return fc_fnv(seed + source->publishes_marked_rows, fc_span_str(source->catalogue));
}

/* If the source's entries were changed in the feed, all its records are needed to repair them, also
 * where the server would answer that nothing is new. */
static enum fc_err check_entries(struct work *work)
{
    struct fc_publisher publisher;
    uint64_t digest = 0;
    if (work->state.owned == 0 || work->gather.anew)
        return FC_OK;
    enum fc_err err = connect_to_node(work, &publisher);
    if (err != FC_OK)
        return err;
    err = fc_ownership_digest(&publisher, work->source->name, &work->mine, &work->other_sources,
                              &digest);
    fc_publisher_disconnect(&publisher);
    work->gather.reread |= digest != work->state.owned;
    return err;
}

static enum fc_err crawl(struct work *work)
{
    const struct fc_source *source = work->source;
    bool filtered = source->access == FC_SOURCE_FILTERED;
    enum fc_err err = fc_credential_create(source, &work->credential, &work->fault);
    if (err == FC_OK)
        err = fc_provider_source_discover(work->home, work->source, work->order->dry_run,
                                          &work->fault);
    if (err == FC_OK)
        err = fc_source_upgrade_kind(work->home, work->source, work->credential,
                                     work->order->dry_run);
    if (err == FC_OK)
        err = fc_private_entries_check_cache(work->gather.folder, filtered);
    if (err != FC_OK)
        return err;
    work->gather.kind = fc_harvester(source->kind);
    if (source->access == FC_SOURCE_RESTRICTED) { /* as if it refused anonymous requests */
        work->gather.visit.folder = work->gather.folder;
        return compare(work, FC_E_DENIED);
    }
    /* Restricted records may change while the public pages do not. */
    work->gather.anew =
        work->gather.anew || fc_source_group(source) || work->restricted.mine.count > 0;
    err = check_entries(work);
    if (err != FC_OK)
        return err;
    work->gather.seed = seed_of(work);
    work->gather.credential = filtered ? NULL : work->credential;
    work->gather.catalogue.audience_stated =
        source->publishes_marked_rows || source->access == FC_SOURCE_PUBLIC;
    err = fc_coverage_download(&work->coverage, &work->state, &work->gather,
                               !filtered && work->mine.count > 0, &work->fault);
    if (err == FC_E_STALE && fc_crawl_forget(&work->gather.visit) != FC_OK)
        fc_error_set(&work->fault, err, "cannot remove the cached pages from its folder");
    return filtered ? compare(work, err) : err;
}

/* Also deletes the cache: pages that become public again must not count as unchanged. */
static enum fc_err publish_nothing(struct work *work)
{
    enum fc_err err = fc_crawl_forget(&work->gather.visit);
    if (err == FC_OK)
        err = bring_in(work);
    if (err == FC_OK && !work->order->dry_run)
        err = fc_harvested_write(work->home, work->source->name, FC_SOURCE_KEYS, &work->mine);
    return err;
}

/* A harvest may be skipped next time only if all of its entries were published. */
static void note_digests(struct work *work)
{
    const struct fc_download *gather = &work->gather;
    const struct fc_harvest_counts *counts = &work->report.counts;
    const bool plain = gather->digest && !gather->fetched.asked &&
                       counts->failed + counts->elsewhere + work->own == 0 &&
                       work->state.entries == work->now.count;
    work->state.feed = plain ? fc_harvest_memory_digest(&work->publisher, &work->now, NULL) : 0;
    work->state.pages = gather->digest;
    work->state.warned = fc_rdf_diagnostics_any(&gather->catalogue.odds);
}

/* What could not be published must be delivered again, so the next harvest does not skip it. */
static enum fc_err write_state(struct work *work)
{
    struct fc_harvest_state *state = &work->state;
    const struct fc_harvest_counts *counts = &work->report.counts;
    /* A resumed harvest has pages from earlier attempts. */
    uint64_t started_ms = work->source->started_ms - (work->source->failures > 0 ? DAY_MS : 0);
    if (work->gather.repeated)
        state->complete_ms = started_ms;
    else if (!work->coverage.changes || counts->failed == 0)
        fc_coverage_advance(&work->coverage, state, &work->gather.catalogue.inventory, started_ms);
    if (work->publisher.full[0] || work->unowned > 0)
        state->complete_ms = 0;
    state->entries =
        counts->fresh + counts->changed + counts->unchanged + counts->elsewhere + counts->failed;
    state->filtered = work->source->access == FC_SOURCE_FILTERED;
    state->published_all = fc_source_publishes_all(work->source);
    if (!work->gather.repeated && !work->coverage.changes)
        note_digests(work);
    enum fc_err err = fc_ownership_digest(&work->publisher, work->source->name, &work->now,
                                          &work->other_sources, &state->owned);
    return err == FC_OK ? fc_harvest_state_write(work->gather.folder, FC_HARVEST_STATE_FILE, state)
                        : err;
}

static enum fc_err harvest_public(struct work *work)
{
    const struct fc_home *home = work->home;
    if (!work->gather.kind) {
        return fc_error_set(&work->fault, FC_E_VERSION,
                            "this version does not support sources of kind \"%s\"",
                            work->source->kind);
    }
    enum fc_err err = fc_harvested_read(home, work->source, &work->mine, &work->other_sources);
    if (err == FC_OK)
        err = fc_harvest_state_read(work->gather.folder, FC_HARVEST_STATE_FILE, &work->state);
    if (err == FC_OK)
        err = fc_restricted_pass_init(&work->restricted, home, work->source, work->gather.folder);
    work->had_no_keys = work->mine.count + work->restricted.mine.count == 0;
    if (err == FC_OK)
        err = crawl(work);
    if (err != FC_OK || work->gather.visit.unchanged)
        return err;
    if (work->nothing_public)
        return publish_nothing(work);
    if (!work->order->dry_run)
        err = remember(work, false);
    if (err == FC_OK)
        err = bring_in(work);
    if (err == FC_E_FORMAT || (err == FC_E_DENIED && work->source->restored.pause_reason[0]))
        return fc_download_reject(&work->gather, err);
    if (work->order->dry_run)
        return err == FC_OK ? fc_crawl_drop(&work->gather.visit) : err;
    if (err == FC_OK && work->deletion.kept.count == 0 && !is_part(work) && !work->coverage.changes)
        err = remember(work, true);
    if (err == FC_OK)
        err = fc_harvested_write(home, work->source->name, FC_SOURCE_KEYS, &work->now);
    if (err == FC_OK)
        err = write_state(work);
    /* After these, the next harvest must not count as unchanged. */
    if (err == FC_OK &&
        (work->uncompared.text[0] || fc_source_contexts_failed(&work->gather.fetched)))
        err = fc_crawl_drop(&work->gather.visit);
    else if (err == FC_OK && work->gather.kind->keeps_pages &&
             work->gather.catalogue.inventory.complete_only) /* its history has gaps */
        err = fc_crawl_forget(&work->gather.visit);
    else if (err == FC_OK)
        err = fc_crawl_done(&work->gather.visit);
    if (err == FC_OK)
        err = fc_removed_text_end(&work->publisher, work->source->name, &work->now,
                                  work->gather.visit.keeps);
    return err;
}

static enum fc_err do_it(struct work *work)
{
    enum fc_err err = harvest_public(work);
    if (err == FC_OK && work->report.publisher)
        err = harvest_restricted(work);
    if (err == FC_OK && work->risks.is_certain && !work->order->dry_run && !is_incomplete(work))
        err = fc_restored_source_end(work->home, work->source);
    return err;
}

static void finish(struct work *work)
{
    if (work->report.publisher)
        fc_publisher_disconnect(&work->publisher);
    fc_import_report_finish(&work->report);
    fc_download_finish(&work->gather);
    fc_private_entries_finish(&work->held_back);
    fc_credential_destroy(work->credential);
    free(work->mine.list);
    free(work->others.list);
    free(work->other_sources.list);
    fc_ownership_finish(&work->ownership);
    fc_restore_risks_finish(&work->risks);
    fc_restricted_pass_finish(&work->restricted);
    free(work->not_restricted.list);
    free(work->now.list);
    free(work->absent.list);
    fc_harvest_state_finish(&work->state);
    fc_harvest_names_finish(&work->deletion.kept);
}

static bool awaits_confirmation(const struct fc_deletion_result *deletion,
                                const struct fc_coverage *coverage)
{
    return deletion->kept.count > 0 && !deletion->too_many && !coverage->partial;
}

/* An operator who sets a limit expects the deletions from this command, so the harvests that
 * confirm them follow at once, and are reported as one. */
static enum fc_err do_and_confirm(struct work *work)
{
    const struct work unused = *work;
    struct fc_harvest_counts *counts = &work->report.counts;
    enum fc_err err = do_it(work);
    for (unsigned pass = 1; pass < PASSES && work->order->limited && !work->order->dry_run;
         pass++) {
        const struct fc_harvest_counts earlier = *counts;
        if (err != FC_OK ||
            !(awaits_confirmation(&work->deletion, &work->coverage) ||
              awaits_confirmation(&work->restricted.deletion, &work->restricted.crawl.coverage)))
            break;
        finish(work);
        *work = unused;
        err = do_it(work);
        uint64_t published = earlier.fresh + earlier.changed;
        counts->unchanged -= published < counts->unchanged ? published : counts->unchanged;
        counts->fresh += earlier.fresh;
        counts->changed += earlier.changed;
        counts->deleted += earlier.deleted;
        counts->gone += earlier.deleted;
    }
    return err;
}

static enum fc_err do_within_limits(struct work *work)
{
    struct fc_provider_harvest provider;
    fc_provider_harvest_begin(&provider, work->home, work->source);
    fc_resident_budget_start(RESIDENT_BYTES);
    enum fc_err err = do_and_confirm(work);
    fc_resident_budget_stop();
    fc_provider_harvest_end(&provider);
    return err;
}

/* Records the harvest as failed in advance; otherwise one that crashes would restart immediately.
 */
static enum fc_err write_begun(const struct fc_home *home, const struct fc_source *source)
{
    struct fc_source begun = *source;
    begun.failures++;
    begun.next_ms = fc_source_next_ms(&begun, source->started_ms, 0);
    return fc_source_write_state(home, &begun);
}

struct fc_source_run {
    struct work work;
    char *folder;
    int lock;
};

enum fc_err fc_source_run_open(const struct fc_home *home, struct fc_source *source,
                               const struct fc_harvest_order *order, struct fc_source_run **out)
{
    *out = NULL;
    if (!order->dry_run && fc_restored_pending(home))
        return FC_E_DENIED;
    char *folder = fc_source_path(home, source->name, "");
    struct fc_source_run *run = calloc(1, sizeof *run);
    const int fd = folder && run ? lock(home, source->name) : -1;
    if (fd < 0) {
        const enum fc_err err = run ? FC_E_LOCKED : FC_E_NOMEM;
        free(folder);
        free(run);
        return err;
    }
    /* Its settings may have changed since the caller read them, --public among them. */
    struct fc_source stored;
    if (fc_source_find(home, source->name, &stored) == FC_OK)
        *source = stored;
    if (order->dry_run) { /* it shows what the source would do if it were resumed */
        source->restored.accepted = FC_RISKS_ALL;
    } else if (source->restored.pause_reason[0] && !source->restored.resumes_itself) {
        close(fd);
        free(folder);
        free(run);
        return FC_E_PROTECTED;
    }
    struct work *work = &run->work;
    *run = (struct fc_source_run){{.home = home, .source = source, .order = order}, folder, fd};
    work->report = (struct fc_import_report){.catalogue = &work->gather.catalogue,
                                             .harvested = true,
                                             .name = source->name,
                                             .dry_run = order->dry_run};
    work->gather = (struct fc_download){.kind = fc_harvester(source->kind),
                                        .url = source->catalogue,
                                        .folder = folder,
                                        .any_address = source->any_address,
                                        .anew = order->anew || order->dry_run,
                                        .reread = order->takes_over,
                                        .reporter = &order->reporter,
                                        .confirm = confirm_repeat,
                                        .ctx = work};
    *out = run;
    return FC_OK;
}

enum fc_err fc_source_run_harvest(struct fc_source_run *run, const char *contexts,
                                  struct fc_harvest_result *result)
{
    struct work *work = &run->work;
    struct fc_source *source = work->source;
    const struct fc_source_counts before = source->counts;
    const bool dry_run = work->order->dry_run;
    work->gather.contexts = contexts;
    if (!dry_run)
        fc_source_reading_mark(run->lock);
    source->started_ms = fc_clock_wall_ms();
    enum fc_err err = dry_run ? FC_OK : write_begun(work->home, source);
    err = err == FC_OK ? do_within_limits(work) : err;
    work->gather.visit.unchanged |= err == FC_OK && work->gather.repeated && work->state.warned;
    if (!work->gather.visit.unchanged)
        count(work);
    else
        count_again(source, before);
    conclude(work, err);
    enum fc_err saved = FC_OK;
    if (!dry_run && (err != FC_OK || !work->gather.visit.unchanged))
        saved = write_report(work);
    count_held(work, err);
    if (saved == FC_OK && !dry_run)
        saved = fc_source_write_state(work->home, source);
    *result = (struct fc_harvest_result){.problem = work->fault.text,
                                         .unchanged =
                                             work->gather.visit.unchanged && !work->gather.repeated,
                                         .report = &work->report,
                                         .reduced = work->held_back.reduced,
                                         .was_paused = work->was_paused,
                                         .ownership = &work->ownership,
                                         .risks = &work->risks,
                                         .kept_reason = work->deletion.reason,
                                         .saved = saved};
    if (!work->restricted.crawled) /* else they are in the group */
        result->hidden = work->held_back.hidden;
    return err;
}

void fc_source_run_close(struct fc_source_run *run)
{
    finish(&run->work);
    free(run->folder);
    close(run->lock);
    free(run);
}
