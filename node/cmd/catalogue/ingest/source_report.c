#include "node/cmd/catalogue/ingest/source_report.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/import_report.h"
#include "node/cmd/catalogue/ingest/list_options.h"
#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/cli/faults.h"
#include "node/control/cli/passphrase.h"
#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvest/discover.h"
#include "node/ingest/harvest/download.h"
#include "node/ingest/harvesters/oai/sets.h"
#include "node/state/home/restored.h"
#include "node/state/sources/missing_entries.h"
#include "store/core/record/part.h"

enum { NAMED_MAX = 10 };

enum fc_exit fc_source_refuse(struct fc_cli *cli, const char *url, enum fc_err err,
                              const char *error)
{
    if (err == FC_E_DENIED && strstr(error, "private network"))
        fc_cli_warn(cli, "%s: %s: use --any-address if this is intended", url, error);
    else
        fc_cli_warn(cli, "%s: %s", url, error[0] ? error : fc_err_text(err));
    /* These two codes describe the remote server here, so they do not get their usual exit
     * statuses. */
    if (err == FC_E_AGAIN || err == FC_E_STALE)
        return FC_EXIT_FAILED;
    return fc_cli_exit(err);
}

/* -- source check ------------------------------------------------------------------------------ */

/* What `source check` has found in a catalogue. */
struct preview {
    struct fc_cli *cli;
    struct fc_faults faults; /* the records that cannot become entries */
    uint64_t entries;
    struct fc_oai_sets sets; /* the named subsets that an OAI-PMH server offers */
};

static enum fc_err count_entry(void *ctx, const char *iri, struct fc_span document)
{
    struct preview *preview = ctx;
    (void)document;
    /* A large dataset is split into a main entry and parts. Only the main entry counts. */
    if (!fc_part_is(fc_span_str(iri)))
        preview->entries++;
    return FC_OK;
}

static void record_failure(void *ctx, const char *name, const char *text)
{
    struct preview *preview = ctx;
    fc_faults_keep(&preview->faults, preview->cli, name, text);
}

static void record_undescribed(void *ctx, const char *iri)
{
    record_failure(ctx, iri, "is listed in the catalogue but not described");
}

static void print_sets(const struct fc_oai_sets *sets)
{
    if (sets->count > 0) {
        (void)fprintf(stderr, "%s (to harvest only one, add set=NAME to the URL's query):\n",
                      sets->more ? "its first sets" : "its sets");
    }
    for (size_t i = 0; i < sets->count; i++)
        (void)fprintf(stderr, "  %-24s %s\n", sets->list[i].spec, sets->list[i].name);
}

static void put_sets(const struct fc_oai_sets *sets, struct fc_json *json)
{
    if (sets->count == 0)
        return;
    fc_json_array(json, "sets");
    for (size_t i = 0; i < sets->count; i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "set", sets->list[i].spec);
        fc_json_text(json, "name", sets->list[i].name);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_bool(json, "more_sets", sets->more);
}

static enum fc_exit print_check(struct preview *preview, const struct fc_download *download)
{
    struct fc_cli *cli = preview->cli;
    const struct fc_rdf_diagnostics *diagnostics = &download->catalogue.odds;
    /* A lossy diagnostic means that the parser changed or dropped a value. `crawl.missing`
     * describes a page that could not be downloaded, or is empty. */
    bool is_clean =
        preview->faults.count == 0 && fc_rdf_diagnostics_count_lossy(diagnostics) == 0 &&
        !download->crawl.missing[0] && !download->list.lacks_pages && preview->entries > 0;
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_text(json, "catalogue", download->url);
        fc_json_uint(json, "pages", download->crawl.count);
        fc_json_uint(json, "bytes", download->crawl.bytes);
        fc_json_uint(json, "entries", preview->entries);
        fc_json_text(json, "missing",
                     download->crawl.missing[0] ? download->crawl.missing : nullptr);
        fc_faults_json(json, &preview->faults, "entry");
        fc_rdf_diagnostics_json(json, diagnostics);
        put_sets(&preview->sets, json);
        if (download->harvester->convert_list) {
            fc_json_text(json, "mapping", download->list.settings.mapping);
            fc_price_list_json(json, &download->list);
        }
        fc_json_end(json);
        enum fc_exit status = fc_cli_print_json(cli, json);
        return status != FC_EXIT_OK || is_clean ? status : FC_EXIT_PARTLY;
    }

    printf("%s: %" PRIu64 " %s, %zu page%s, %" PRIu64 " bytes\n", download->url, preview->entries,
           fc_cli_entries(preview->entries), download->crawl.count,
           download->crawl.count == 1 ? "" : "s", download->crawl.bytes);
    (void)fflush(stdout);
    fc_faults_print(&preview->faults, nullptr);
    fc_rdf_diagnostics_print(diagnostics, !cli->quiet);
    if (download->list.settings.mapping)
        fc_cli_note(cli, "it is read with the mapping %s", download->list.settings.mapping);
    fc_list_print_notes(cli, download->url, &download->list);
    if (download->crawl.missing[0])
        fc_cli_warn(cli, "a page is missing: %s", download->crawl.missing);
    else if (download->list.lacks_pages)
        fc_cli_warn(cli, "it announces more records than it delivers");
    return is_clean ? FC_EXIT_OK : FC_EXIT_PARTLY;
}

/* Downloads the catalogue and counts the entries that a harvest would make. Some harvesters deliver
 * finished documents, and fc_newest_each visits the newest version of each. The others deliver a
 * DCAT graph, which is split into entries. */
static enum fc_err download_and_count(struct preview *preview, struct fc_download *download,
                                      struct fc_error *error)
{
    const struct fc_dcat_split split = {preview, count_entry, record_failure};
    enum fc_err err = fc_download_run(download, error);
    for (size_t i = 0; i < download->list.failures.count; i++)
        record_failure(preview, download->list.failures.items[i].place,
                       download->list.failures.items[i].text);
    preview->entries += download->list.register_rows + download->list.is_rates;
    if (err == FC_OK && download->harvester->publishes_documents)
        return fc_newest_each(download->catalogue.rdf, preview, count_entry);
    if (err == FC_OK)
        err = fc_dcat_split(download->catalogue.rdf, &split);
    if (err == FC_OK)
        err = fc_dcat_listed_each_undescribed(download->catalogue.rdf, record_undescribed, preview);
    return err;
}

enum fc_exit fc_source_check(struct fc_cli *cli, const char *url, bool any_address,
                             struct fc_crawl_credential *credential,
                             const struct fc_list_settings *settings)
{
    struct preview preview = {.cli = cli};
    const struct fc_reporter reporter = fc_cli_reporter(cli);
    char folder[PATH_MAX];
    struct fc_discovery discovery = {.url = url,
                                     .any_address = any_address,
                                     .credential = credential,
                                     .mapping = settings->mapping};
    enum fc_err err = fc_discover_catalogue(&discovery);
    struct fc_download download = {.harvester = discovery.harvester,
                                   .url = discovery.found_url,
                                   .given_url = url,
                                   .folder = folder,
                                   .credential = credential,
                                   .any_address = any_address,
                                   .ignore_cache = true,
                                   .reporter = &reporter};
    if (err != FC_OK)
        return fc_source_refuse(cli, url, err, discovery.error.text);
    download.list.settings = *settings;
    download.list.settings.mapping = discovery.mapping;
    download.list.settings.url = discovery.found_url;
    if (fc_download_folder_create(folder) != FC_OK)
        return fc_cli_fail(cli, FC_E_IO, "%s", folder);

    const struct fc_crawl_setup source = {.harvester = discovery.harvester,
                                          .url = discovery.found_url,
                                          .credential = credential,
                                          .any_address = any_address};
    fc_oai_sets_fetch(&source, &preview.sets);
    if (!cli->json && !cli->quiet) /* first, since reading all records may take hours */
        print_sets(&preview.sets);

    err = download_and_count(&preview, &download, &discovery.error);
    enum fc_exit status;
    if (err == FC_OK)
        status = print_check(&preview, &download);
    else
        status = fc_source_refuse(cli, discovery.found_url, err, discovery.error.text);

    fc_download_folder_remove(folder);
    fc_download_finish(&download);
    fc_faults_finish(&preview.faults);
    fc_oai_sets_finish(&preview.sets);
    return status;
}

/* -- source run -------------------------------------------------------------------------------- */

/* Prints the first NAMED_MAX keys after `label`, omitting the parts of large datasets. */
static void print_names(const struct fc_harvest_names *names, const char *label, struct fc_cli *cli)
{
    size_t count = 0;
    for (size_t i = 0; i < names->count; i++)
        if (!fc_part_is(fc_span_str(names->list[i])) && count++ < NAMED_MAX)
            fc_cli_note(cli, "  %s: %s", label, names->list[i]);
    if (count > NAMED_MAX)
        fc_cli_note(cli, "  %s: %zu more", label, count - NAMED_MAX);
}

/* Explains that the source is paused because its settings were restored from a backup. */
static enum fc_exit refuse_paused(struct fc_cli *cli, const struct fc_source *source)
{
    char text[FC_SOURCE_PAUSE_TEXT_BYTES];
    fc_cli_warn(cli, "%s: %s", source->name, fc_source_pause_text(source, text));
    return FC_EXIT_REFUSED;
}

/* Settings from a backup may be out of date. This lists the entries that a harvest with them would
 * make public, move to an old group, or bring back after a deletion. */
static void print_risks(struct fc_cli *cli, const struct fc_source *source,
                        const struct fc_harvest_result *result)
{
    char text[FC_SOURCE_TEXT_BYTES];
    if (fc_restore_risks_describe(result->risks, result->ownership, 0, text) == 0)
        return;
    fc_cli_warn(cli, "%s: %s", source->name, text);
    print_names(&result->ownership->disclosed, "restricted now", cli);
    print_names(&result->ownership->regrouped, "in another group now", cli);
    print_names(&result->risks->deleted,
                result->risks->is_certain ? "deleted" : "deleted or restricted", cli);
}

/* Prints the outcome of a harvest that ended with `err`, and returns the exit status.
 * `result->problem` is the message for `err`. If it is set although `err` is FC_OK, the harvest has
 * succeeded only in part. */
static enum fc_exit print_harvest(struct fc_cli *cli, const struct fc_source *source,
                                  const struct fc_harvest_result *result, enum fc_err err)
{
    char url[FC_SOURCE_URL_BYTES_MAX + 1], text[FC_SOURCE_TEXT_BYTES];
    if (fc_source_exposure_text(source, text))
        fc_cli_warn(cli, "%s: %s", source->name, text);
    if (result->was_paused)
        return refuse_paused(cli, source);
    if (err != FC_OK)
        return fc_source_refuse(cli, fc_source_display_url(source->catalogue, url), err,
                                result->problem);

    if (fc_source_warning(source, text) || fc_source_held_back_text(source, text))
        fc_cli_warn(cli, "%s: %s", source->name, text);
    if (fc_source_excluded_text(source, text))
        fc_cli_note(cli, "%s: %s", source->name, text);
    /* "Held back" records are visible only with the source's credential, and were not published. */
    print_names(&result->hidden, "held back", cli);
    print_names(&result->reduced, "partly held back", cli);

    /* The source has records with these keys, but does not overwrite entries that were published by
     * hand. The two lists differ in whether the source's record is public. */
    print_names(&result->ownership->by_hand_public, "published by hand, and kept", cli);
    print_names(&result->ownership->by_hand_private, "published by hand, and kept", cli);
    if (result->report->dry_run)
        print_risks(cli, source, result);
    if (result->unchanged) {
        fc_cli_note(cli, "%s: unchanged", source->name);
        return FC_EXIT_OK;
    }

    enum fc_exit status = fc_import_report_print(cli, result->report);
    if (source->counts.elsewhere > 0 && !result->problem[0]) {
        fc_cli_note(cli,
                    "%s: skipped %" PRIu64 " of its records, whose keys belong to restricted "
                    "offers or to entries from elsewhere",
                    source->name, source->counts.elsewhere);
    }
    if (result->problem[0])
        fc_cli_warn(cli, "%s: %s", source->name, result->problem);
    /* Report the published entries that the source no longer lists. The detailed report reads saved
     * state, which a dry run does not update. */
    if (!cli->quiet && !cli->json && !result->report->dry_run)
        fc_source_missing_print(&cli->home, source, "", stderr);
    else if (source->counts.missing > 0)
        fc_cli_note(cli, "%" PRIu64 " missing from the source would be kept: %s",
                    source->counts.missing, result->kept_reason);
    return result->problem[0] && status == FC_EXIT_OK ? FC_EXIT_PARTLY : status;
}

static enum fc_err connect_as(void *cli, const char *as, struct fc_publisher *out)
{
    return fc_publisher_connect(cli, &(struct fc_publisher_options){.as = as}, out);
}

static enum fc_err connect_for_dry_run(void *cli, const char *as, struct fc_publisher *out)
{
    return fc_publisher_connect(
        cli, &(struct fc_publisher_options){.as = as, .signs_nothing = true}, out);
}

enum fc_exit fc_source_harvest(struct fc_cli *cli, struct fc_source *source,
                               struct fc_harvest_options options)
{
    struct fc_source_run *run = nullptr;
    struct fc_harvest_result result;
    char *contexts = nullptr;
    options.reporter = fc_cli_reporter(cli);
    options.ctx = cli;
    options.connect = options.dry_run ? connect_for_dry_run : connect_as;

    enum fc_err err = fc_source_run_open(&cli->home, source, &options, &run);
    if (err == FC_E_PROTECTED)
        return refuse_paused(cli, source);
    if (err == FC_E_DENIED)
        fc_cli_warn(cli, "%s: not harvested, because this node was " FC_RESTORED_TEXT,
                    source->name);
    else if (err == FC_E_LOCKED)
        fc_cli_warn(cli, "%s: another process is harvesting it", source->name);
    else if (err != FC_OK)
        fc_cli_fail(cli, err, "%s", source->name);
    if (err != FC_OK)
        return fc_cli_exit(err);

    /* A failure is ignored, because the harvest also works without local contexts. */
    (void)!fc_context_folder(cli, &contexts);
    /* Cache the passphrase, because a harvest may open the feed key more than once. */
    struct fc_buf passphrase = {};
    fc_passphrase_keep(cli, &passphrase);
    err = fc_source_run_harvest(run, contexts, &result);
    fc_passphrase_forget(cli);

    enum fc_exit status =
        cli->is_held_unconfirmed ? FC_EXIT_PARTLY : print_harvest(cli, source, &result, err);
    fc_source_run_close(run);
    free(contexts);
    if (status == FC_EXIT_OK && result.save_err != FC_OK)
        return fc_cli_fail(cli, result.save_err, "%s", source->name);
    return status;
}
