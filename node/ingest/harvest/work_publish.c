/* The second step of a harvest changes the feed to match what was downloaded.
 *
 * fc_work_publish is the public pass. It decides which keys the source may write, withdraws the
 * entries that have become private, publishes the public records, and deletes the entries that are
 * gone. fc_work_publish_restricted then publishes the private records to the source's group, if it
 * has one. A record is private if the portal shows it only with the source's credential.
 *
 * `work->old_keys` and `work->new_keys` are the source's public keys before and after the harvest.
 * If the source has nothing public, `new_keys` is not filled in, and `old_keys` stays its key
 * list. */
#include "node/control/cli/client_status.h"
#include "node/formats/input/no_entries.h"
#include "node/ingest/harvest/work.h"

#include <stdlib.h>

#include "node/formats/dcat_import/origins.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/harvest/internal.h"
#include "node/ingest/harvest/removed_text.h"
#include "node/ingest/harvesters/signed_documents.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/import/unnamed_keys.h"
#include "store/core/record/part.h"

static void record_entry_error(void *ctx, const char *place, const char *text)
{
    struct fc_harvest_work *work = ctx;
    struct fc_faults *errors = &work->report.faults;
    if (errors->count < FC_WORK_ERRORS_REPORTED && !fc_faults_add(errors, place, text))
        fc_report_warning(&work->options->reporter, "%s: %s", place, text);
}

/* Deletes the entries that are proven to have left the source, and updates the report's counts. */
static enum fc_err delete_gone(struct fc_harvest_work *work, const struct fc_harvest *harvest)
{
    struct fc_harvest_counts *counts = &work->report.counts;
    const struct fc_deletion_rule rule = {harvest, &work->download, &work->coverage, &work->state};
    enum fc_err err = fc_deletion_rule_apply(&rule, &work->deletion);
    counts->deleted = work->deletion.deleted;
    counts->gone = counts->deleted + work->deletion.kept.count;
    /* A harvest of changes does not deliver the unchanged entries, so derive their number. */
    uint64_t affected = counts->changed + counts->gone + counts->elsewhere + counts->failed;
    if (work->coverage.changes_only && work->state.entries > affected)
        counts->unchanged = work->state.entries - affected;
    return err;
}

/* A source whose audience nobody has chosen updates what it has published, and adds only what is
 * public without its credential. */
static enum fc_err hold_back_new(struct fc_harvest_work *work)
{
    const struct fc_harvest_names *hidden = &work->held_back.hidden;
    struct fc_harvest_keys known = {};
    enum fc_err err = fc_harvest_keys_merge(&known, &work->old_keys);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&known, &work->public_pass_skips);
    if (err == FC_OK)
        err = fc_private_entries_find_new(&work->download, &known, &work->held_back);
    for (size_t i = 0; i < hidden->count && err == FC_OK; i++) {
        const struct fc_hash key_hash = fc_key_hash(fc_span_str(hidden->list[i]));
        err = fc_harvest_keys_add(&work->public_pass_skips, &key_hash);
    }
    fc_harvest_keys_sort(&work->public_pass_skips);
    work->skipped_private = hidden->count;
    free(known.list);
    return err;
}

static enum fc_err publish_records(struct fc_harvest_work *work)
{
    const struct fc_harvester *harvester = work->download.harvester;
    enum fc_err (*const import_entries)(const struct fc_harvest *, const struct fc_rdf *,
                                        struct fc_harvest_counts *) =
        harvester->publishes_documents ? fc_signed_documents_publish : fc_harvest_run;
    const struct fc_harvest_options *options = work->options;
    /* The import may write the source's keys (`mine`) and new ones, but not `others`. It puts the
     * source's new key list in `now`. `part` says that undelivered entries may still exist. */
    struct fc_harvest harvest = {
        .publisher = &work->publisher,
        .mine = &work->old_keys,
        .others = &work->public_pass_skips,
        .now = &work->new_keys,
        .absent = &work->absent,
        .keep = true, /* only the deletion rule deletes */
        .part = fc_work_lacks_public_page(work) || work->coverage.changes_only,
        .dry_run = options->dry_run,
        .limit = options->limit,
        .input = work->download.catalogue.has_rows ? FC_PLAN_ROWS : FC_PLAN_RECORDS,
        .findings = &work->download.catalogue.findings,
        .ctx = work,
        .fault = record_entry_error,
    };

    fc_report_begin(&options->reporter, "entries:");
    /* Match the records that have no IRI to their existing entries, so that they keep their keys.
     * The last argument says whether every record is known to have been delivered. */
    enum fc_err err = fc_unnamed_keys_keep(&harvest, &work->download.catalogue,
                                           !harvest.part && !work->coverage.doubt[0]);
    if (err == FC_OK && work->source->access == FC_SOURCE_UNCONFIRMED)
        err = hold_back_new(work);
    if (err == FC_OK)
        err = import_entries(&harvest, work->download.catalogue.rdf, &work->report.counts);
    fc_report_end(&options->reporter);
    if (err == FC_OK)
        err = delete_gone(work, &harvest);
    if (work->publisher.review.held > 0)
        fc_coverage_note_held(&work->coverage);
    return err;
}

/* Lists the entries that seem to be this source's but that no source owns (unowned.c). Call it once
 * the source's last pass has published. */
static enum fc_err list_unowned(struct fc_harvest_work *work)
{
    if (work->options->dry_run || work->coverage.changes_only || work->download.repeated)
        return FC_OK;
    struct fc_harvest_keys own = {};
    char list_key[FC_LIST_KEY_BYTES];
    const struct fc_unowned search = {
        .publisher = &work->publisher,
        .list_key = work->report.list ? fc_list_key(work->source->catalogue, list_key) : nullptr,
        .source = work->source,
        .own = &own,
        .others = &work->other_sources,
        .partial = fc_work_is_incomplete(work),
        .first_harvest = work->had_no_keys,
        .has_signed_documents = work->download.harvester->publishes_documents};
    enum fc_err err =
        fc_harvest_keys_merge(&own, work->nothing_public ? &work->old_keys : &work->new_keys);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&own, &work->restricted.own_keys);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&own, &work->ownership.foreign);
    if (err == FC_OK)
        err = fc_unowned_write_list(&search, &work->unowned);
    free(own.list);
    return err;
}

/* Drops the records that the source itself has harvested from this federation, to prevent a
 * loop. */
static enum fc_err drop_records_from_own_federation(struct fc_harvest_work *work)
{
    struct fc_client_status status;
    enum fc_err err = fc_client_status(work->publisher.client, &status);
    size_t restricted_dropped = 0;
    if (err == FC_OK && !work->nothing_public)
        err = fc_dcat_origins_apply(work->download.catalogue.rdf, &status.federation,
                                    &work->from_federation);
    if (err == FC_OK && work->restricted.crawled) {
        err = fc_dcat_origins_apply(work->restricted.crawl.download.catalogue.rdf,
                                    &status.federation, &restricted_dropped);
    }
    if (work->from_federation > 0)
        fc_report_note(&work->options->reporter,
                       "%s: skipped %zu %s that came from this federation", work->source->name,
                       work->from_federation, work->from_federation == 1 ? "entry" : "entries");
    return err;
}

/* Withdraws the public entries that the source now shows only with its credential, and removes them
 * from `work->old_keys`. If the source has a group, they are handed to the restricted pass, which
 * moves them there. Otherwise they are deleted. The limit on deletions does not apply, because it
 * guards against a broken catalogue, and this one was just read. */
static enum fc_err withdraw_private(struct fc_harvest_work *work)
{
    const struct fc_harvest_names *hidden = &work->held_back.hidden;
    /* If the anonymous crawl may have skipped records (`coverage.doubt`), an entry may only seem
     * private. It is then withdrawn only if an earlier harvest missed it too, or if this is the
     * first harvest that separates public from private records. */
    bool certain = !work->coverage.doubt[0] || !work->state.was_filtered;
    struct fc_harvest_names names = {};
    struct fc_harvest_keys keys = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < hidden->count && err == FC_OK; i++) {
        struct fc_span key = fc_span_str(hidden->list[i]);
        struct fc_hash key_hash = fc_key_hash(key);
        if (fc_harvest_keys_have(&work->old_keys, &key_hash) &&
            (certain || fc_harvest_state_find_absence(&work->state, &key_hash))) {
            /* The parts of a large dataset are deleted with it, so they need not be named. */
            if (!fc_part_is(key))
                err = fc_harvest_names_add(&names, key);
            if (err == FC_OK)
                err = fc_harvest_keys_add(&keys, &key_hash);
        }
    }

    if (fc_source_group(work->source)) { /* the restricted pass moves them to the group */
        if (err == FC_OK)
            err = fc_harvest_keys_merge(&work->restricted.no_longer_public, &keys);
    } else if (work->options->dry_run) {
        work->withdrawn += names.count;
    } else if (err == FC_OK && names.count > 0) {
        err = fc_harvest_delete(&work->publisher, &names, &work->withdrawn);
    }

    /* The source no longer owns them as public entries. */
    size_t kept = 0;
    fc_harvest_keys_sort(&keys);
    for (size_t i = 0; i < work->old_keys.count; i++)
        if (!fc_harvest_keys_have(&keys, &work->old_keys.list[i]))
            work->old_keys.list[kept++] = work->old_keys.list[i];
    work->old_keys.count = kept;
    fc_harvest_names_finish(&names);
    free(keys.list);
    return err;
}

enum fc_err fc_work_connect(const struct fc_harvest_work *work, struct fc_publisher *publisher)
{
    const char *as = work->source->as[0] ? work->source->as : nullptr;
    const enum fc_err err = work->options->connect(work->options->ctx, as, publisher);
    publisher->is_unattended = work->options->is_unattended;
    publisher->review.source = work->source->name;
    publisher->review.accepted = work->options->accepted;
    if (work->options->takes_over)
        publisher->review.accepted |= FC_HAZARD_REPLACES;
    return err;
}

enum fc_err fc_work_open_publisher(struct fc_harvest_work *work)
{
    if (work->report.publisher)
        return FC_OK;
    enum fc_err err = fc_work_connect(work, &work->publisher);
    if (err == FC_OK)
        work->report.publisher = &work->publisher;
    return err;
}

/* Checks whether a source that was restored from a backup would undo later deletions or
 * restrictions. If the operator has not accepted that, pauses the source and returns
 * FC_E_DENIED. */
static enum fc_err check_restored(struct fc_harvest_work *work,
                                  const struct fc_ownership_request *request)
{
    enum fc_err err = fc_restore_risks_find(request, &work->ownership, &work->risks);
    if (err != FC_OK || work->options->dry_run)
        return err;
    err = fc_restored_source_pause_or_resume(work->home, work->source, &work->risks,
                                             &work->ownership);
    work->was_paused = err == FC_OK && work->source->restored.pause_reason[0];
    if (!work->was_paused)
        return err;
    return fc_error_set(&work->error, FC_E_DENIED,
                        "it was paused after a restore; see fedcat source list");
}

/* Decides which of the downloaded keys the source may write, and saves the decision. */
static enum fc_err decide_ownership(struct fc_harvest_work *work, bool may_replace)
{
    struct fc_restricted_pass *pass = &work->restricted;
    const struct fc_ownership_request request = {
        .publisher = &work->publisher,
        .source = work->source,
        .public_records = work->nothing_public ? nullptr : work->download.catalogue.rdf,
        .group_records = pass->crawled ? pass->crawl.download.catalogue.rdf : nullptr,
        .hidden = &work->held_back.hidden,
        .other_sources = &work->other_sources,
        .has_signed_documents = work->download.harvester->publishes_documents,
        /* A state has no mapping version until a harvest has read all pages. */
        .is_first_harvest =
            work->state.mapping_version == 0 && pass->crawl.state.mapping_version == 0,
        .takes_over = work->options->takes_over || may_replace,
        .restores_deleted = work->options->takes_over,
        .own_public = &work->old_keys,
        .own_restricted = &pass->own_keys};
    enum fc_err err = drop_records_from_own_federation(work);
    if (err == FC_OK)
        err = fc_ownership_decide(&request, &work->ownership);
    if (err == FC_OK && work->source->restored.needs_check)
        err = check_restored(work, &request);
    work->source->counts.excluded = work->ownership.manual.deleted.count;
    if (work->options->dry_run)
        return err;
    if (err == FC_OK)
        err = fc_manual_deletions_save(work->home, work->source->name, &work->ownership.manual);
    if (err != FC_OK)
        return err;
    return fc_ownership_save(work->home, work->source->name, &work->ownership);
}

/* Connects to the node, and finds the keys that each pass must leave alone. */
static enum fc_err prepare_passes(struct fc_harvest_work *work)
{
    bool may_replace = false;
    enum fc_err err = fc_work_open_publisher(work);
    if (err == FC_OK)
        err = fc_work_check_list(work, &may_replace);
    if (err == FC_OK && !work->download.repeated)
        err = decide_ownership(work, may_replace);
    if (err == FC_OK)
        err = fc_work_delete_exposed(work);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->public_pass_skips, &work->other_sources);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->public_pass_skips, &work->ownership.foreign);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->public_pass_skips, &work->ownership.manual.deleted);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->restricted_pass_skips, &work->public_pass_skips);
    if (err != FC_OK)
        return err;
    return fc_restricted_pass_prepare(&work->restricted, &work->publisher,
                                      &work->public_pass_skips);
}

enum fc_err fc_work_publish(struct fc_harvest_work *work)
{
    /* An empty catalogue is an error, unless the source had entries before. */
    if (!work->nothing_public && !work->download.harvester->publishes_documents &&
        work->old_keys.count == 0 && fc_dcat_count(work->download.catalogue.rdf) == 0) {
        fc_no_entries_explain(&work->download.catalogue, work->error.text, sizeof work->error.text);
        return FC_E_FORMAT;
    }

    enum fc_err err = prepare_passes(work);
    /* A source that is restricted as a whole hands all its public entries to the restricted pass,
     * which moves or deletes them. */
    if (err == FC_OK && work->source->access == FC_SOURCE_RESTRICTED) {
        err = fc_harvest_keys_merge(&work->restricted.no_longer_public, &work->old_keys);
        work->old_keys.count = 0;
    }
    if (err == FC_OK && !work->options->dry_run && !work->nothing_public)
        err = fc_removed_text_begin(&work->publisher, work->source->name, &work->old_keys,
                                    work->download.crawl.keeps_bodies);
    if (err != FC_OK)
        return err;

    err = work->saw_all_public ? withdraw_private(work) : FC_OK;
    /* If the server sent the same pages as last time, all entries stay as they are. */
    if (err == FC_OK && work->download.repeated) {
        work->report.counts.unchanged = work->old_keys.count;
        err = fc_harvest_keys_merge(&work->new_keys, &work->old_keys);
    } else if (err == FC_OK && !work->nothing_public) {
        err = publish_records(work);
    }
    if (err == FC_OK && !fc_source_group(work->source))
        err = list_unowned(work);

    work->report.counts.deleted += work->withdrawn;
    if (err != FC_OK)
        (void)fc_error_set(&work->error, err, "%s%s",
                           err == FC_E_CLOSED ? "" : "the node rejected the changes: ",
                           fc_client_explain(work->publisher.client, err));
    return err;
}

enum fc_err fc_work_publish_restricted(struct fc_harvest_work *work)
{
    const struct fc_harvest_counts *restricted = &work->restricted.counts;
    struct fc_harvest_counts *total = &work->report.counts;
    const struct fc_harvest plan = {.publisher = &work->publisher,
                                    .others = &work->restricted_pass_skips,
                                    .part = fc_work_lacks_public_page(work) ||
                                            work->coverage.changes_only,
                                    .dry_run = work->options->dry_run,
                                    .limit = work->options->limit};

    /* The restricted pass must also skip every key that is public, in the source or in the feed. */
    enum fc_err err =
        fc_harvest_keys_merge(&work->restricted_pass_skips, &work->held_back.public_keys);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&work->restricted_pass_skips,
                                    work->nothing_public ? &work->old_keys : &work->new_keys);
    if (err == FC_OK)
        err = fc_restricted_pass_run(&work->restricted, &plan);
    if (err == FC_OK && fc_source_group(work->source))
        err = list_unowned(work);

    total->fresh += restricted->fresh;
    total->changed += restricted->changed;
    total->unchanged += restricted->unchanged;
    total->deleted += restricted->deleted;
    total->gone += restricted->deleted;
    total->failed += restricted->failed;

    /* The node's explanation may quote a private record, so it goes only to the reporter. The
     * stored message has it only if the connection was lost (FC_E_CLOSED). */
    if (err != FC_OK) {
        fc_report_note(&work->options->reporter, "%s: %s", work->source->name,
                       fc_client_explain(work->publisher.client, err));
        (void)fc_error_set(&work->error, err, "its restricted records could not be published: %s",
                           err == FC_E_CLOSED ? fc_client_explain(work->publisher.client, err)
                                              : fc_err_text(err));
    }
    return err;
}
