/* The first step of a harvest: download the source, and find out which of its records are public.
 *
 * Most sources are crawled once. An FC_SOURCE_FILTERED source is crawled anonymously, which gives
 * its public records, and again with its credential, which shows the private ones. An
 * FC_SOURCE_RESTRICTED source has only the second crawl. */
#include "node/ingest/harvest/work.h"

#include "node/ingest/harvest/internal.h"
#include "node/ingest/import/dkan_keys.h"
#include "node/ingest/import/import_cache.h"
#include "store/rdf/contexts/operator_folder.h"
#include "store/util/quick_hash.h"

/* Whether the refusal of the anonymous crawl proves that the source has nothing public. A demand
 * for a login does. A bare 403 may come from a firewall, so it counts only if the last harvest got
 * one too, or if the operator has just stopped publishing all that the credential sees. */
static bool is_refusal_certain(const struct fc_harvest_work *work)
{
    const enum fc_crawl_refusal refusal = work->download.crawl.refusal;
    return refusal == FC_REFUSAL_LOGIN ||
           (refusal == FC_REFUSAL_FORBIDDEN &&
            (work->state.anonymous_refused || work->state.published_all));
}

static enum fc_err explain_refusal(struct fc_harvest_work *work)
{
    if (work->download.crawl.refusal == FC_REFUSAL_INCONCLUSIVE) {
        return fc_error_set(&work->error, FC_E_AGAIN, "without the token or password, %s",
                            work->error.text);
    }
    return fc_error_set(&work->error, FC_E_AGAIN,
                        "the server now refuses requests without the token or password. If it does "
                        "so in the next harvest too, the source's entries stop being public");
}

/* Saves whether the anonymous crawl got a bare 403, for the next harvest's is_refusal_certain. */
static enum fc_err remember_refusal(struct fc_harvest_work *work, enum fc_err crawl_err)
{
    const bool refused =
        crawl_err == FC_E_DENIED && work->download.crawl.refusal == FC_REFUSAL_FORBIDDEN;
    if (refused == work->state.anonymous_refused || work->options->dry_run)
        return FC_OK;
    work->state.anonymous_refused = refused;
    return fc_harvest_state_write(work->download.folder, FC_HARVEST_STATE_FILE, &work->state);
}

/* Crawls the source with its credential, and puts the entries that the anonymous crawl lacked in
 * `work->held_back`. `crawl_err` is the result of the anonymous crawl. That crawl counts as refused
 * if it got a 401 or 403 (FC_E_DENIED), a 404 (FC_E_MISSING), or something unreadable such as a
 * login page (FC_E_FORMAT).
 *
 * If the second crawl runs, there are four outcomes:
 * - Both crawls succeed: the entries that only the second one got are private.
 * - Only the second succeeds: the source has nothing public.
 * - Only the first succeeds: the public records are published, and the failure is kept in
 *   `work->private_crawl_error`.
 * - Neither succeeds: the harvest fails with the second crawl's error. */
static enum fc_err find_private_entries(struct fc_harvest_work *work, enum fc_err crawl_err)
{
    struct fc_download *download = &work->download;
    bool refused =
        crawl_err == FC_E_DENIED || crawl_err == FC_E_MISSING || crawl_err == FC_E_FORMAT;
    const bool requires_credential = crawl_err == FC_E_DENIED && is_refusal_certain(work);
    enum fc_err err = remember_refusal(work, crawl_err);
    if (err != FC_OK)
        return err;

    /* A refusal that may be temporary must not withdraw the source's public entries. */
    if (crawl_err == FC_E_DENIED && !requires_credential && work->old_keys.count > 0)
        return explain_refusal(work);
    /* There is nothing to compare after any other failure, or if no page has changed. */
    if (!refused && (crawl_err != FC_OK || download->crawl.unchanged))
        return crawl_err;

    struct fc_error error = {};
    err = fc_private_entries_find(download, !refused, work->credential, &work->restricted.crawl,
                                  &work->held_back, &error);
    if (work->restricted.crawl.download.crawl.retry_ms > work->retry_ms)
        work->retry_ms = work->restricted.crawl.download.crawl.retry_ms;
    /* The downloaded records are kept only if there is a group to publish them to. In that case, an
     * error message that may quote a private record is replaced. */
    if (!fc_source_group(work->source))
        fc_private_crawl_finish(&work->restricted.crawl);
    else if (err != FC_OK)
        fc_restricted_pass_redact_error(&work->restricted, &work->options->reporter, err, &error);
    else
        work->restricted.crawled = work->restricted.crawl.download.catalogue.rdf != nullptr;

    if (err != FC_OK) {
        /* If the anonymous crawl succeeded, the harvest goes on with the public records. */
        fc_private_entries_finish(&work->held_back);
        (void)fc_error_set(refused ? &work->error : &work->private_crawl_error, err, "%s",
                           error.text[0] ? error.text : fc_err_text(err));
        return refused ? err : FC_OK;
    }

    work->nothing_public =
        refused || (work->held_back.public_entries == 0 && work->held_back.hidden_entries > 0);
    /* `saw_all_public` permits the withdrawal of published entries that now seem private. So it
     * requires a certain refusal, or an anonymous crawl that read everything. But once the operator
     * has chosen to restrict a source, a missing page must not keep its private records public. */
    if (refused)
        work->saw_all_public = requires_credential;
    else
        work->saw_all_public =
            !work->state.was_filtered ||
            (!fc_work_lacks_public_page(work) && !fc_catalogue_has_gaps(&download->catalogue));
    return FC_OK;
}

/* Called when the server has sent the same pages as last time. Their conversion is skipped
 * (`*repeated`) only if the source's entries in the feed still have the hash that the last harvest
 * saved. */
enum fc_err fc_work_confirm_repeat(void *ctx, bool *repeated)
{
    struct fc_harvest_work *work = ctx;
    /* Warnings are stored only in the last report. So pages that gave warnings are converted again,
     * unless that report can be kept. */
    const bool keeps_report =
        work->options->scheduled && !work->download.ignore_cache && work->source->failures == 0;
    enum fc_err err = fc_work_open_publisher(work);
    *repeated = err == FC_OK && (!work->state.had_warnings || keeps_report) &&
                fc_harvest_memory_digest(&work->publisher, &work->old_keys, &work->other_sources) ==
                    work->state.feed_digest;
    return err;
}

/* Gives the records of a DKAN portal the keys under which the feed already has them. `dkan_prefix`
 * is empty if the catalogue needs no such treatment. */
enum fc_err fc_work_keep_keys(void *ctx, struct fc_catalogue *catalogue)
{
    struct fc_harvest_work *work = ctx;
    const struct fc_key_owners owners = {&work->old_keys, &work->restricted.own_keys,
                                         &work->other_sources};
    struct fc_publisher publisher;
    if (!catalogue->dkan_prefix[0])
        return FC_OK;
    enum fc_err err = fc_work_connect(work, &publisher);
    if (err != FC_OK)
        return err;
    err = fc_dkan_keys_keep(&publisher, &owners, catalogue);
    fc_publisher_disconnect(&publisher);
    return err;
}

/* Returns the seed for the hash by which the download recognises the same pages as last time. The
 * seed covers the other inputs of the conversion: the operator's JSON-LD contexts and the source's
 * settings. Returns 0 if the pages must always be converted, because a second crawl is compared
 * with them, the harvester has its own state, or the contexts cannot be read. */
static uint64_t digest_seed_of(const struct fc_harvest_work *work)
{
    const struct fc_source *source = work->source;
    if (source->access == FC_SOURCE_FILTERED || source->exposure.is_in_entries ||
        work->download.harvester->load_state ||
        fc_contexts_snapshot_take(work->download.context_folder) != FC_OK)
        return 0;
    const uint64_t seed = fc_fnv(fc_contexts_snapshot_fingerprint(), fc_span_str(source->kind));
    return fc_fnv(seed + source->publishes_marked_rows, fc_span_str(source->catalogue));
}

/* Forces a full reading if someone has changed the source's entries in the feed. All its records
 * are needed to repair them, even if the server would answer that nothing is new. */
static enum fc_err reread_if_entries_changed(struct fc_harvest_work *work)
{
    struct fc_publisher publisher;
    uint64_t digest = 0;
    if (work->state.ownership_digest == 0 || work->download.ignore_cache)
        return FC_OK;
    enum fc_err err = fc_work_connect(work, &publisher);
    if (err != FC_OK)
        return err;
    err = fc_ownership_digest(&publisher, work->source->name, &work->old_keys, &work->other_sources,
                              &digest);
    fc_publisher_disconnect(&publisher);
    work->download.reread |= digest != work->state.ownership_digest;
    return err;
}

enum fc_err fc_work_crawl(struct fc_harvest_work *work)
{
    const struct fc_source *source = work->source;
    bool filtered = source->access == FC_SOURCE_FILTERED;
    enum fc_err err = fc_credential_create(source, &work->credential, &work->error);
    if (err == FC_OK)
        err = fc_provider_source_discover(work->home, work->source, work->credential,
                                          work->options->dry_run, &work->error);
    if (err == FC_OK)
        err = fc_source_upgrade_kind(work->home, work->source, work->credential,
                                     work->options->dry_run);
    if (err == FC_OK)
        err = fc_private_entries_set_cache_mode(work->download.folder, filtered);
    if (err == FC_OK)
        err = fc_work_load_list(work);
    if (err != FC_OK)
        return err;

    work->download.harvester = fc_harvester(source->kind);
    /* A source that is restricted as a whole gets no anonymous crawl. It is treated as if that
     * crawl had been refused. */
    if (source->access == FC_SOURCE_RESTRICTED) {
        work->download.crawl.folder = work->download.folder;
        return find_private_entries(work, FC_E_DENIED);
    }

    /* Restricted records may change while the public pages do not. */
    work->download.ignore_cache = work->download.ignore_cache || fc_source_group(source) ||
                                  work->restricted.own_keys.count > 0 ||
                                  source->exposure.is_in_entries;
    err = reread_if_entries_changed(work);
    if (err != FC_OK)
        return err;

    work->download.digest_seed = digest_seed_of(work);
    work->download.credential = filtered ? nullptr : work->credential;
    /* A spreadsheet can mark rows as restricted. Tell its converter whether the operator has
     * explicitly asked to publish everything. */
    work->download.catalogue.is_reviewed = true;
    work->download.catalogue.audience_stated =
        source->publishes_marked_rows || source->access == FC_SOURCE_PUBLIC;
    /* A harvest of changes needs earlier entries to build on, and cannot be compared with a second
     * crawl. */
    err = fc_coverage_download(&work->coverage, &work->state, &work->download,
                               !filtered && work->old_keys.count > 0, &work->error);
    work->retry_ms = work->download.crawl.retry_ms;
    /* FC_E_STALE means that the harvester cannot continue from the cached pages. */
    if (err == FC_E_STALE && fc_crawl_forget(&work->download.crawl) != FC_OK)
        (void)fc_error_set(&work->error, err, "cannot remove the cached pages from its folder");
    if (!filtered)
        return err;
    return find_private_entries(work, err);
}
