/* A harvest has two passes. The public pass downloads the source (work_crawl.c), publishes its
 * public records (work_publish.c), and saves the key list, the harvest state and the page cache.
 * The restricted pass then publishes the other records to the source's group. work_report.c stores
 * the outcome.
 *
 * There are two shortcuts. The source is "unchanged" if the server says so for every page, and
 * "repeated" if it sends the pages again but they have the last harvest's digest.
 *
 * The node is connected only when needed; `work->report.publisher` is set once it is. */
#include "node/ingest/harvest/source_run.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include "node/ingest/harvest/internal.h"
#include "node/ingest/harvest/removed_text.h"
#include "node/ingest/harvest/work.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/import/import_cache.h"
#include "node/os/clock.h"
#include "node/state/home/restored.h"
#include "store/util/os/resident_budget.h"

/* HARVESTS_MAX is the most harvests in a row that harvest_and_confirm runs. */
enum { HARVESTS_MAX = 3, DAY_MS = 24 * 60 * 60 * 1000 };

/* The budget for resident memory. A harvest should stay below 200 MB, and the margin is for the
 * memory that is touched between two checks of the budget. */
enum { RESIDENT_BYTES = 150 * 1024 * 1024 };

struct fc_source_run {
    struct fc_harvest_work work;
    char *folder;
    int lock;
};

/* Lets the protocol's harvester save its own state, such as a connector's offer ids. It is called
 * before publishing, and again with `all_published` once the feed matches the whole source. */
static enum fc_err save_harvester_state(const struct fc_harvest_work *work, bool all_published)
{
    const struct fc_download *download = &work->download;
    if (!download->harvester->save_state)
        return FC_OK;
    return download->harvester->save_state(&download->catalogue, download->folder, all_published);
}

/* Returns a descriptor that holds the source's lock, or -1 if another process holds it or there is
 * no folder. */
static int lock_source(const struct fc_home *home, const char *name)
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

/* Ends the public pass of a source that has nothing public. It also deletes the cache: pages that
 * become public again must not count as unchanged. */
static enum fc_err publish_nothing(struct fc_harvest_work *work)
{
    enum fc_err err = fc_crawl_forget(&work->download.crawl);
    if (err == FC_OK)
        err = fc_work_publish(work);
    if (err == FC_OK && !work->options->dry_run)
        err = fc_source_keys_save(work->home, work->source->name, FC_SOURCE_KEYS, &work->old_keys);
    return err;
}

/* Stores the two hashes by which the next harvest recognises a repeat: one of the pages, and one of
 * the entries that they left in the feed.
 *
 * The second is set to 0, which rules out a repeat, unless two conditions hold. The entries must
 * depend on the pages alone, and not on a downloaded JSON-LD context. And every record must have
 * been published: none failed, was left to another owner (`elsewhere`), or was skipped because it
 * came from this federation. */
static void record_digests(struct fc_harvest_work *work)
{
    const struct fc_download *download = &work->download;
    const struct fc_harvest_counts *counts = &work->report.counts;
    const bool is_repeatable = download->digest && !download->fetched_contexts.was_used &&
                               counts->failed + counts->elsewhere + work->from_federation == 0 &&
                               work->state.entries == work->new_keys.count;
    work->state.feed_digest =
        is_repeatable ? fc_harvest_memory_digest(&work->publisher, &work->new_keys, nullptr) : 0;
    work->state.pages_digest = download->digest;
    /* Note whether the conversion gave any warnings. */
    work->state.had_warnings = fc_rdf_diagnostics_any(&download->catalogue.odds);
}

/* Saves the harvest state. A harvest of changes in which entries failed does not advance it, so
 * that the next harvest asks for them again. */
static enum fc_err write_state(struct fc_harvest_work *work)
{
    struct fc_harvest_state *state = &work->state;
    const struct fc_harvest_counts *counts = &work->report.counts;
    /* After a failure, this harvest may have reused pages from earlier attempts, so date it a day
     * earlier. */
    uint64_t started_ms = work->source->started_ms - (work->source->failures > 0 ? DAY_MS : 0);
    if (work->download.repeated)
        state->complete_ms = started_ms;
    else if (!work->coverage.changes_only || counts->failed == 0)
        fc_coverage_advance(&work->coverage, state, &work->download.catalogue.inventory,
                            started_ms);
    /* Make the next harvest a complete one if the node refused entries because a quota was full, if
     * the feed has entries that this source may have lost track of (unowned.c), or if records wait
     * for an audience. */
    if (work->publisher.full[0] || work->unowned > 0 || work->skipped_private > 0)
        state->complete_ms = 0;

    state->entries =
        counts->fresh + counts->changed + counts->unchanged + counts->elsewhere + counts->failed;
    state->was_filtered = work->source->access == FC_SOURCE_FILTERED;
    state->published_all = fc_source_publishes_all(work->source);
    if (!work->download.repeated && !work->coverage.changes_only)
        record_digests(work);
    enum fc_err err = fc_ownership_digest(&work->publisher, work->source->name, &work->new_keys,
                                          &work->other_sources, &state->ownership_digest);
    if (err != FC_OK)
        return err;
    return fc_harvest_state_write(work->download.folder, FC_HARVEST_STATE_FILE, state);
}

/* The first pass: downloads the source, publishes its public records and saves its state. */
static enum fc_err harvest_public(struct fc_harvest_work *work)
{
    const struct fc_home *home = work->home;
    if (!work->download.harvester) {
        return fc_error_set(&work->error, FC_E_VERSION,
                            "this version does not support sources of kind \"%s\"",
                            work->source->kind);
    }

    enum fc_err err =
        fc_source_keys_load(home, work->source, &work->old_keys, &work->other_sources);
    if (err == FC_OK)
        err = fc_harvest_state_read(work->download.folder, FC_HARVEST_STATE_FILE, &work->state);
    if (err == FC_OK)
        err = fc_restricted_pass_init(&work->restricted, home, work->source, work->download.folder);
    work->had_no_keys = work->old_keys.count + work->restricted.own_keys.count == 0;
    if (err == FC_OK)
        err = fc_work_crawl(work);
    if (err != FC_OK || work->download.crawl.unchanged)
        return err;
    if (fc_work_is_mirror(work))
        return fc_work_mirror(work);
    if (work->nothing_public)
        return publish_nothing(work);

    if (!work->options->dry_run)
        err = save_harvester_state(work, false);
    if (err == FC_OK)
        err = fc_work_publish(work);
    /* The catalogue is unusable, or the checks after a restore have just paused the source. */
    if (err == FC_E_FORMAT || (err == FC_E_DENIED && work->source->restored.pause_reason[0]))
        return fc_download_reject(&work->download, err);
    if (work->options->dry_run)
        return err == FC_OK ? fc_crawl_discard(&work->download.crawl) : err;

    /* Save the harvester's state as complete only if the feed now matches the whole source. */
    if (err == FC_OK && work->deletion.kept.count == 0 && !fc_work_lacks_public_page(work) &&
        !work->coverage.changes_only && work->publisher.review.held == 0)
        err = save_harvester_state(work, true);
    if (err == FC_OK)
        err = fc_source_keys_save(home, work->source->name, FC_SOURCE_KEYS, &work->new_keys);
    if (err == FC_OK)
        err = write_state(work);

    /* Decide what the page cache keeps. If the crawl with the credential failed, or the download of
     * a JSON-LD context did, this harvest's pages are discarded, so that the next does not count as
     * unchanged. If the cache holds a history of changes, but the server cannot list changes
     * reliably (`complete_only`), the whole cache is dropped. Otherwise the pages are recorded as
     * processed. */
    if (err == FC_OK && (work->private_crawl_error.text[0] ||
                         fc_source_contexts_failed(&work->download.fetched_contexts)))
        err = fc_crawl_discard(&work->download.crawl);
    else if (err == FC_OK && work->download.harvester->keeps_pages &&
             work->download.catalogue.inventory.complete_only)
        err = fc_crawl_forget(&work->download.crawl);
    else if (err == FC_OK)
        err = fc_crawl_commit(&work->download.crawl);
    if (err == FC_OK)
        err = fc_removed_text_end(&work->publisher, work->source->name, &work->new_keys,
                                  work->download.crawl.keeps_bodies);
    return err;
}

static enum fc_err harvest_once(struct fc_harvest_work *work)
{
    enum fc_err err = harvest_public(work);
    if (fc_work_is_mirror(work))
        return err == FC_OK ? fc_work_end_exposure(work) : err;
    if (err == FC_OK && work->report.publisher)
        err = fc_work_publish_restricted(work);
    if (err == FC_OK && work->report.publisher)
        err = fc_work_end_list(work);
    if (err == FC_OK && work->report.publisher)
        err = fc_work_end_exposure(work);
    if (err == FC_OK && work->report.publisher && !work->options->dry_run)
        err = fc_manual_deletions_end(&work->publisher, work->source,
                                      &work->restricted.no_longer_public);
    /* Pages with a held price or record must not count as unchanged in the next harvest. */
    if (err == FC_OK && work->publisher.review.held + work->skipped_private > 0 &&
        !work->options->dry_run && !work->nothing_public)
        err = fc_crawl_forget(&work->download.crawl);
    /* A complete harvest ends the checks of a source that was restored from a backup.
     * `risks.is_certain` is set only if those checks ran, and could read the restricted offers. */
    if (err == FC_OK && work->risks.is_certain && !work->options->dry_run &&
        !fc_work_is_incomplete(work))
        err = fc_restored_source_end_checks(work->home, work->source);
    return err;
}

static void finish_work(struct fc_harvest_work *work)
{
    if (work->report.publisher)
        fc_publisher_disconnect(&work->publisher);
    fc_import_report_finish(&work->report);
    fc_download_finish(&work->download);
    fc_list_settings_finish(&work->list_settings);
    fc_private_entries_finish(&work->held_back);
    fc_credential_destroy(work->credential);
    free(work->old_keys.list);
    free(work->public_pass_skips.list);
    free(work->other_sources.list);
    fc_ownership_finish(&work->ownership);
    fc_restore_risks_finish(&work->risks);
    fc_restricted_pass_finish(&work->restricted);
    free(work->restricted_pass_skips.list);
    free(work->new_keys.list);
    free(work->absent.list);
    fc_harvest_state_finish(&work->state);
    fc_harvest_names_finish(&work->deletion.kept);
}

/* Whether missing entries were kept that another harvest might prove to be gone. */
static bool awaits_confirmation(const struct fc_deletion_result *deletion,
                                const struct fc_coverage *coverage)
{
    return deletion->kept.count > 0 && !deletion->too_many && !coverage->partial;
}

/* Harvests, and repeats that if missing entries need another harvest before they can be deleted.
 * This is done only if the operator gave a deletion limit, and so expects the deletions from this
 * command. The harvests are reported as one. */
static enum fc_err harvest_and_confirm(struct fc_harvest_work *work)
{
    const struct fc_harvest_work initial = *work;
    struct fc_harvest_counts *counts = &work->report.counts;
    enum fc_err err = harvest_once(work);
    for (unsigned harvests = 1;
         harvests < HARVESTS_MAX && work->options->limit.is_given && !work->options->dry_run;
         harvests++) {
        const struct fc_harvest_counts earlier = *counts;
        if (err != FC_OK ||
            !(awaits_confirmation(&work->deletion, &work->coverage) ||
              awaits_confirmation(&work->restricted.deletion, &work->restricted.crawl.coverage)))
            break;
        finish_work(work);
        *work = initial;
        err = harvest_once(work);

        /* The entries that the earlier harvests published are unchanged for this one, and must not
         * be counted twice. */
        uint64_t published = earlier.fresh + earlier.changed;
        counts->unchanged -= published < counts->unchanged ? published : counts->unchanged;
        counts->fresh += earlier.fresh;
        counts->changed += earlier.changed;
        counts->deleted += earlier.deleted;
        counts->gone += earlier.deleted;
    }
    return err;
}

/* Harvests within the memory budget, and within the request limits for a source that a provider
 * added in the browser. */
static enum fc_err harvest_within_limits(struct fc_harvest_work *work)
{
    struct fc_provider_harvest provider;
    fc_provider_harvest_begin(&provider, work->home, work->source);
    fc_resident_budget_start(RESIDENT_BYTES);
    enum fc_err err = harvest_and_confirm(work);
    fc_resident_budget_stop();
    fc_provider_harvest_end(&provider);
    return err;
}

/* Records the harvest as failed in advance; otherwise one that crashes would restart immediately.
 */
static enum fc_err record_start(const struct fc_home *home, const struct fc_source *source)
{
    struct fc_source begun = *source;
    begun.failures++;
    begun.next_ms = fc_source_next_ms(&begun, source->started_ms, 0);
    return fc_source_write_state(home, &begun);
}

enum fc_err fc_source_run_open(const struct fc_home *home, struct fc_source *source,
                               const struct fc_harvest_options *options, struct fc_source_run **out)
{
    *out = nullptr;
    if (!options->dry_run && fc_restored_pending(home))
        return FC_E_DENIED;
    char *folder = fc_source_path(home, source->name, "");
    struct fc_source_run *run = calloc(1, sizeof *run);
    const int fd = folder && run ? lock_source(home, source->name) : -1;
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
    /* A restore may have paused the source until the operator accepts the risks of its old
     * settings. A dry run ignores that, to show what the source would do if it were resumed. */
    if (options->dry_run) {
        source->restored.accepted_risks = FC_RISKS_ALL;
    } else if (source->restored.pause_reason[0] && !source->restored.resumes_itself) {
        close(fd);
        free(folder);
        free(run);
        return FC_E_PROTECTED;
    }

    struct fc_harvest_work *work = &run->work;
    *run = (struct fc_source_run){{.home = home, .source = source, .options = options}, folder, fd};
    work->report = (struct fc_import_report){.catalogue = &work->download.catalogue,
                                             .harvested = true,
                                             .name = source->name,
                                             .dry_run = options->dry_run};
    work->download = (struct fc_download){.harvester = fc_harvester(source->kind),
                                          .url = source->catalogue,
                                          .given_url = source->url,
                                          .folder = folder,
                                          .any_address = source->any_address,
                                          .ignore_cache = options->ignore_cache || options->dry_run,
                                          .reread = options->takes_over,
                                          .reporter = &options->reporter,
                                          .confirm_repeat = fc_work_confirm_repeat,
                                          .keep_keys = fc_work_keep_keys,
                                          .ctx = work};
    *out = run;
    return FC_OK;
}

enum fc_err fc_source_run_harvest(struct fc_source_run *run, const char *contexts,
                                  struct fc_harvest_result *result)
{
    struct fc_harvest_work *work = &run->work;
    struct fc_source *source = work->source;
    const struct fc_source_counts before = source->counts;
    const bool dry_run = work->options->dry_run;
    work->download.context_folder = contexts;
    if (!dry_run)
        fc_source_mark_harvesting(run->lock);
    source->started_ms = fc_clock_wall_ms();
    enum fc_err err = dry_run ? FC_OK : record_start(work->home, source);
    if (err == FC_OK)
        err = harvest_within_limits(work);

    const enum fc_err save_err = fc_work_report(work, before, err);
    *result = (struct fc_harvest_result){.problem = work->error.text,
                                         .unchanged = work->download.crawl.unchanged &&
                                                      !work->download.repeated,
                                         .report = &work->report,
                                         .reduced = work->held_back.reduced,
                                         .was_paused = work->was_paused,
                                         .ownership = &work->ownership,
                                         .risks = &work->risks,
                                         .kept_reason = work->deletion.reason,
                                         .save_err = save_err};
    /* Report the private entries as hidden, unless they went to the source's group. */
    if (!work->restricted.crawled)
        result->hidden = work->held_back.hidden;
    return err;
}

void fc_source_run_close(struct fc_source_run *run)
{
    finish_work(&run->work);
    free(run->folder);
    close(run->lock);
    free(run);
}
