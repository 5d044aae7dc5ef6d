/* Chooses between two kinds of harvest, and checks what arrived.
 *
 * A complete harvest reads the whole source. A harvest of changes asks only for the records
 * modified since `state->since_ms`. It is allowed for a day after a complete harvest that left no
 * doubt (`state->complete_ms`), and only while no entry is absent, that is, missing from the source
 * but not yet deleted. If the changes do not show which records were withdrawn, a complete harvest
 * follows at once.
 *
 * The check uses the inventory: the totals, record identifiers and deletions that the source
 * reported. Any sign of skipped records is written to `coverage->doubt`, and the harvest then does
 * not count as evidence that an entry is gone. */
#include "node/ingest/harvest/coverage.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/formats/dcat_import/listed.h"
#include "node/os/clock.h"
#include "store/model/codes/codes.h"
#include "store/rdf/graph/names.h"
#include "store/util/quick_hash.h"

/* How often unchanged pages are read again to confirm an absence. More would only give the same
 * result again. */
enum { REREADS_MAX = 3 };

/* Estimates the number of delivered records from the graph, for a harvester that does not list them
 * in the inventory. `total` is the number that the pages announce with hydra:totalItems.
 *
 * Hydra does not say what that total counts. Most portals count datasets, some count everything
 * that the catalogue lists, and fedcat counts its catalogue records. So all three are counted here,
 * and a dataset on two pages counts once. Returns `total` if any count matches it, and otherwise
 * the number of datasets. */
static uint64_t count_records_in_graph(const struct fc_rdf *rdf, uint64_t total)
{
    size_t count;
    uint64_t datasets = 0, listed = 0, records = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    const struct fc_dcat_lists lists = fc_dcat_lists_in(rdf);
    fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    fc_rdf_id dataset = fc_rdf_find_iri(rdf, FC_DCAT "Dataset");
    fc_rdf_id topic = fc_rdf_find_iri(rdf, FC_FOAF "primaryTopic");
    bool several_catalogues = false; /* if so, an entry may be counted twice */
    fc_rdf_id last_catalogue = FC_RDF_NONE;

    for (size_t i = 0; i < count; i++) {
        if (triples[i].p == type && triples[i].o == dataset)
            datasets++;
        if (triples[i].p == topic && fc_rdf_kind(rdf, triples[i].s) == FC_RDF_IRI)
            records++;
        if (fc_dcat_lists(&lists, &triples[i])) {
            several_catalogues = several_catalogues ||
                                 (last_catalogue != FC_RDF_NONE && last_catalogue != triples[i].s);
            last_catalogue = triples[i].s;
            listed++;
        }
    }
    return (listed == total && !several_catalogues) || records == total ? total : datasets;
}

/* Some harvesters guess that a full page is followed by another, and mark that request as optional.
 * Returns whether such a request has failed. The failure need not mean that the list has ended. */
static bool has_lost_guessed_page(const struct fc_download *download)
{
    for (size_t i = 0; i < download->crawl.count && download->harvester->missing_page_impact; i++)
        if (download->crawl.pages[i].lost &&
            download->harvester->missing_page_impact(download->crawl.pages[i].url) ==
                FC_SOURCE_PAGE_OPTIONAL)
            return true;
    return false;
}

/* Fills in `coverage` from a finished download, and sorts its inventory. `total_min` and
 * `total_max` are the smallest and largest totals that the pages announced. The first sign of
 * skipped records becomes `coverage->doubt`. */
static void assess_coverage(struct fc_coverage *coverage, const struct fc_harvest_state *state,
                            struct fc_download *download)
{
    struct fc_catalogue *catalogue = &download->catalogue;
    const struct fc_inventory *inventory = &catalogue->inventory;
    char *doubt = coverage->doubt;
    const size_t size = sizeof coverage->doubt;

    fc_harvest_state_sort_inventory(&catalogue->inventory);
    uint64_t total = inventory->has_total ? inventory->total_max : catalogue->pages.total;
    uint64_t delivered = fc_harvest_state_count_listed(inventory);
    if (delivered == 0 && total > 0)
        delivered = count_records_in_graph(catalogue->rdf, total);
    coverage->has_total = inventory->has_total || total > 0;
    /* The crawl failed to get a page, or the pages refer to others that were not read, or a JSON-LD
     * context or a file in an archive was unreadable. */
    coverage->partial =
        download->crawl.missing[0] || catalogue->pages.part || fc_catalogue_has_gaps(catalogue);

    doubt[0] = 0;
    if (coverage->partial)
        (void)snprintf(doubt, size, "a part of the source could not be read");
    else if (inventory->total_min != inventory->total_max)
        (void)snprintf(doubt, size,
                       "the source's total varied between %" PRIu64 " and %" PRIu64
                       " while it was read",
                       inventory->total_min, total);
    else if (delivered < total)
        (void)snprintf(doubt, size,
                       "the source announced %" PRIu64 " records but delivered %" PRIu64, total,
                       delivered);
    else if (download->harvester->may_cap_total && total == FC_HARVESTER_CAPPED_TOTAL)
        (void)snprintf(doubt, size,
                       "it announces exactly 10,000, the limit of many servers, and may have more; "
                       "divide it among several sources, each with a filter in its URL");
    else if (inventory->interrupted && !coverage->has_total)
        (void)snprintf(doubt, size, "the source sent an error in place of its next page");
    else if (has_lost_guessed_page(download))
        (void)snprintf(doubt, size, "the source refused the page after a full one");
    else if (state->had_total && !coverage->has_total && !coverage->changes_only)
        (void)snprintf(doubt, size, "the source no longer announces its total");
}

/* Returns a number that identifies how this program converts records: a hash of its code lists and
 * its release. Converted values are signed into the entries, and any release may have corrected a
 * mapping. So when the number changes, the whole source is read once, even if it is unchanged. */
static uint64_t mapping_version(void)
{
    return fc_fnv(fc_codes_version(), fc_span_str(FEDCAT_VERSION));
}

/* Returns whether this harvest may request only the changes. If so, their URL is stored in
 * `coverage`. */
static bool prepare_changes_request(struct fc_coverage *coverage,
                                    const struct fc_harvest_state *state,
                                    const struct fc_download *download)
{
    uint64_t now_ms = fc_clock_wall_ms();
    if (!download->harvester->changes_url || download->ignore_cache || download->reread)
        return false;
    if (state->mapping_version != mapping_version() || state->absences.count > 0)
        return false;

    bool recently_complete =
        state->complete_ms <= now_ms && now_ms - state->complete_ms < FC_COVERAGE_COMPLETE_EVERY_MS;
    if (!recently_complete || state->since_ms <= FC_COVERAGE_OVERLAP_MS)
        return false;
    return download->harvester->changes_url(download->url, state->since_ms - FC_COVERAGE_OVERLAP_MS,
                                            coverage->changes_url);
}

/* Whether the changes account for every record that may have been withdrawn. They do if the
 * source's announced size equals the number of known records, or, where no size is announced, if
 * the source reports all its deletions. */
static bool do_changes_suffice(const struct fc_coverage *coverage,
                               const struct fc_harvest_state *state,
                               const struct fc_inventory *inventory)
{
    if (inventory->has_size)
        return !coverage->partial &&
               inventory->size == fc_harvest_state_count_known(state, inventory);
    return inventory->reports_deletions;
}

/* Tries a harvest of changes. If the server rejects the request, or the changes do not suffice, it
 * resets `download` and clears `coverage->changes_only`. The caller must then run a complete
 * harvest. */
static enum fc_err download_changes(struct fc_coverage *coverage, struct fc_harvest_state *state,
                                    struct fc_download *download, struct fc_error *error)
{
    const struct fc_download initial = *download;
    coverage->changes_only = true;
    download->url = coverage->changes_url;
    enum fc_err err = fc_download_run(download, error);
    download->url = initial.url;
    if (err == FC_OK && download->crawl.unchanged)
        return FC_OK;
    if (err == FC_OK) {
        assess_coverage(coverage, state, download);
        if (do_changes_suffice(coverage, state, &download->catalogue.inventory))
            return FC_OK;
    } else if (err != FC_E_FORMAT && err != FC_E_DENIED && err != FC_E_MISSING) {
        return err;
    }

    /* The changes do not suffice, or the server may not support the request. */
    err = fc_crawl_discard(&download->crawl);
    fc_download_finish(download);
    *download = initial;
    coverage->changes_only = false;
    state->complete_ms = 0; /* so that the complete harvest is resumed if it is interrupted */
    if (err != FC_OK)
        return err;
    return fc_harvest_state_write(download->folder, FC_HARVEST_STATE_FILE, state);
}

/* Whether unchanged pages should be read again, because an absence is not proven yet. */
static bool awaits_confirmation(const struct fc_harvest_state *state)
{
    for (size_t i = 0; i < state->absences.count; i++)
        if (!state->absences.list[i].proven)
            return state->rereads < REREADS_MAX;
    return false;
}

enum fc_err fc_coverage_download(struct fc_coverage *coverage, struct fc_harvest_state *state,
                                 struct fc_download *download, bool changes_allowed,
                                 struct fc_error *error)
{
    enum fc_err err = FC_OK;
    *coverage = (struct fc_coverage){.changes_only = false};
    if (changes_allowed && prepare_changes_request(coverage, state, download))
        err = download_changes(coverage, state, download, error);
    if (err != FC_OK || coverage->changes_only)
        return err;

    download->reread = download->reread || awaits_confirmation(state) ||
                       state->mapping_version != mapping_version();
    /* If the server sends the same pages as last time, the download can skip their conversion and
     * set `download->repeated`. Giving it the old pages' hash permits that. The last harvest must
     * have been complete, and have left no entry absent. It must also have stored a `feed_digest`,
     * which it does only if its result can be reused. */
    if (state->feed_digest && !download->reread && state->complete_ms > 0 &&
        state->absences.count == 0)
        download->known_digest = state->pages_digest;
    err = fc_download_run(download, error);
    if (err != FC_OK || download->crawl.unchanged || download->repeated)
        return err;

    state->rereads = download->was_reread ? state->rereads + 1 : 0;
    assess_coverage(coverage, state, download);
    return FC_OK;
}

void fc_coverage_note_held(struct fc_coverage *coverage)
{
    if (!coverage->doubt[0])
        (void)snprintf(coverage->doubt, sizeof coverage->doubt, "a change was held");
}

void fc_coverage_advance(const struct fc_coverage *coverage, struct fc_harvest_state *state,
                         const struct fc_inventory *inventory, uint64_t started_ms)
{
    if (!coverage->changes_only) {
        /* A partial harvest may have missed the total, so it does not clear this flag. */
        state->had_total = coverage->has_total || (state->had_total && coverage->partial);
        /* A time of 0 makes the next harvest a complete one too. That is needed if records may have
         * been skipped, or if the server cannot list changes (`complete_only`). */
        state->complete_ms = coverage->doubt[0] || inventory->complete_only ? 0 : started_ms;
        state->since_ms = 0;
        if (!coverage->partial)
            state->mapping_version = mapping_version();
        state->server_clock = inventory->time_ms > 0;
    }

    /* The next harvest of changes starts from the latest time that the server reported, if it
     * reports times, but no later than the start of this harvest. */
    uint64_t time_ms =
        state->server_clock && inventory->time_ms < started_ms ? inventory->time_ms : started_ms;
    if (!coverage->doubt[0] && time_ms > state->since_ms)
        state->since_ms = time_ms;
}
