/* Takes a price list from files to published offers in three steps: fc_saved_list_add for each
 * file, then fc_saved_list_convert, then fc_saved_list_import. A file of exchange rates takes the
 * same steps, but must be the only file. */
#include "node/cmd/catalogue/ingest/saved_list.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "node/cmd/catalogue/ingest/import_report.h"
#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/formats/lists/detect.h"
#include "node/formats/lists/drift.h"
#include "node/formats/lists/ecb_rates.h"
#include "node/formats/lists/listed_offers.h"
#include "node/formats/lists/response.h"
#include "node/ingest/lists/list_import.h"
#include "node/os/clock.h"

void fc_saved_list_finish(struct fc_saved_list *saved)
{
    fc_price_list_finish(&saved->list);
    fc_buf_finish(&saved->file.program);
    fc_rdf_destroy(saved->documents);
    fc_hazard_findings_finish(&saved->findings);
}

/* Prints the message in `error`, or else the general text of `err`. Returns the exit status. */
static enum fc_exit report_error(struct fc_cli *cli, const char *path, enum fc_err err,
                                 struct fc_error *error)
{
    if (!error->text[0])
        return fc_cli_fail(cli, err, "%s", path);
    fc_cli_warn(cli, "%s: %s", path, fc_sheet_printable(error->text));
    return err == FC_E_MISSING ? FC_EXIT_FAILED : FC_EXIT_USAGE;
}

static enum fc_exit add_rates(struct fc_cli *cli, struct fc_saved_list *saved, const char *path,
                              struct fc_span bytes)
{
    const struct fc_list_settings *settings = &saved->list.settings;
    struct fc_error error = {};
    enum fc_err err;
    if (saved->path)
        err = fc_error_set(&error, FC_E_FORMAT, "import a file of exchange rates on its own");
    else if (settings->mapping || settings->service || settings->base)
        err = fc_error_set(&error, FC_E_FORMAT,
                           "it holds exchange rates, so --map, --service and --base do not apply");
    else
        err = fc_ecb_rates_read(bytes, fc_clock_wall_ms(), &saved->list, &error);
    saved->path = path;
    if (err != FC_OK)
        return report_error(cli, path, err, &error);
    fc_list_drift_check_date(&saved->list, fc_clock_wall_ms());
    return FC_EXIT_OK;
}

enum fc_exit fc_saved_list_add(struct fc_cli *cli, struct fc_saved_list *saved, const char *path,
                               struct fc_span bytes)
{
    struct fc_list_settings *settings = &saved->list.settings;
    struct fc_list_format format = {.is_list = true, .mapping = settings->mapping};
    struct fc_error error = {};
    struct fc_buf json = {};
    if (saved->list.is_rates || fc_ecb_rates_detect(bytes))
        return add_rates(cli, saved, path, bytes);
    /* The first list's format holds for all later files. Until then, a file may be in some other
     * format that import reads, so a failure to detect is only a warning. */
    if (!saved->path && !settings->mapping && fc_list_detect(bytes, &format, &error) != FC_OK)
        fc_cli_warn(cli, "%s: %s", path, error.text);
    if (!format.is_list)
        return FC_EXIT_OK;
    settings->mapping = format.mapping;
    saved->path = saved->path ? saved->path : path;
    enum fc_err err = fc_response_normalise(bytes, format.mapping != nullptr, &json, &error);
    if (err == FC_OK && !format.mapping && !fc_listed_offers_detect(fc_buf_span(&json)))
        err = fc_error_set(&error, FC_E_FORMAT, "it is no list of offers: import it separately");
    if (err == FC_OK)
        err = fc_price_list_add(&saved->list, "", fc_buf_span(&json), &error);
    fc_buf_finish(&json);
    return err == FC_OK ? FC_EXIT_OK : report_error(cli, path, err, &error);
}

enum { CACHE_ID_BYTES = 8 };

/* Each pair of a mapping and a base has its own cache file, which is named after their hash. */
void fc_saved_list_use_cache(const struct fc_cli *cli, struct fc_saved_list *saved)
{
    const struct fc_list_settings *settings = &saved->list.settings;
    char name[40] = "imports/rows-";
    if (!settings->mapping)
        return;
    const struct fc_hash cache_id = fc_hash2("fedcat.rows.1", fc_span_str(settings->mapping),
                                             fc_span_str(settings->base ? settings->base : ""));
    char *folder = fc_home_path(&cli->home, "imports");
    fc_hex(cache_id.b, CACHE_ID_BYTES, name + strlen(name));
    if (folder && (mkdir(folder, 0700) == 0 || errno == EEXIST))
        saved->list.cache_path = fc_home_path(&cli->home, name);
    free(folder);
}

enum fc_exit fc_saved_list_convert(struct fc_cli *cli, struct fc_saved_list *saved,
                                   bool audience_stated)
{
    struct fc_error error = {};
    enum fc_err err = fc_rdf_create(&saved->documents);
    if (saved->list.settings.service && !saved->list.settings.mapping)
        err = fc_error_set(&error, FC_E_ARG, "--service is only for a list with a mapping");
    if (err == FC_OK && !saved->list.is_rates)
        err = fc_list_convert_saved(&saved->list, audience_stated, saved->documents,
                                    &saved->findings, &error);
    if (err == FC_OK && saved->list.is_register)
        err = fc_error_set(&error, FC_E_ARG,
                           "it is a register, not a price list. A mirror reads it with fedcat "
                           "source add URL, and an issuer with fedcat register import");
    if (err != FC_OK)
        return report_error(cli, saved->path, err, &error);
    if (saved->list.lacks_pages)
        fc_price_list_warn(&saved->list,
                           "the list has more pages, so nothing is deleted: import them all "
                           "together, or use fedcat source add");
    return FC_EXIT_OK;
}

void fc_saved_list_print(const struct fc_cli *cli, const struct fc_saved_list *saved)
{
    for (size_t i = 0; i < saved->list.failures.count; i++) {
        const struct fc_list_note *failure = &saved->list.failures.items[i];
        fc_cli_warn(cli, "%s: %s: %s", saved->path, failure->place,
                    fc_sheet_printable(failure->text));
    }
    fc_list_print_notes(cli, saved->path, &saved->list);
}

/* -- importing --------------------------------------------------------------------------------- */

struct import {
    struct fc_cli *cli;
    const struct fc_saved_list *saved;
    struct fc_import_report report;
};

static void keep_fault(void *ctx, const char *place, const char *text)
{
    struct import *import = ctx;
    fc_faults_keep(&import->report.faults, import->cli, place, text);
}

static enum fc_exit report_import(struct import *import, const struct fc_harvest *plan,
                                  enum fc_err err)
{
    const struct fc_price_list *list = &import->saved->list;
    struct fc_harvest_counts *counts = &import->report.counts;
    struct fc_cli *cli = import->cli;

    counts->failed += list->failed;
    for (size_t i = 0; i < list->failures.count; i++)
        keep_fault(import, list->failures.items[i].place, list->failures.items[i].text);
    const enum fc_exit status = fc_import_report_print(cli, &import->report);
    /* With --keep or an incomplete list, fc_list_import deletes nothing whatever the limit is. */
    const bool max_delete_would_help = counts->gone > counts->deleted && !plan->keep &&
                                       list->failed == 0 && !list->lacks_pages &&
                                       !plan->publisher->review.holds;
    if (max_delete_would_help)
        fc_cli_note(cli,
                    "kept %" PRIu64 " %s that the list no longer has. If it is complete, add "
                    "--max-delete %" PRIu64,
                    counts->gone, fc_cli_entries(counts->gone), counts->gone);
    return err == FC_OK ? status : fc_client_fail(cli, plan->publisher->client, err, "stopped");
}

enum fc_exit fc_saved_list_import(struct fc_cli *cli, struct fc_saved_list *saved,
                                  struct fc_harvest plan, const struct fc_audience *audience)
{
    const struct fc_catalogue no_catalogue = {};
    struct import import = {.cli = cli,
                            .saved = saved,
                            .report = {.publisher = plan.publisher,
                                       .catalogue = &no_catalogue,
                                       .list = &saved->list,
                                       .name = saved->path,
                                       .dry_run = plan.dry_run}};
    struct fc_error error = {};
    plan.deleted = &import.report.deleted;
    plan.ctx = &import;
    plan.fault = keep_fault;
    if (saved->list.is_rates && audience->group) {
        fc_cli_warn(cli, "%s: exchange rates are always public: omit --for", saved->path);
        return FC_EXIT_USAGE;
    }
    enum fc_exit status = fc_audience_apply(cli, plan.publisher, audience);
    if (status != FC_EXIT_OK)
        return status;
    fc_report_begin(&plan.publisher->reporter, "offers:");
    const enum fc_err err = fc_list_import(&plan, &saved->list, saved->documents, &saved->findings,
                                           &import.report.counts, &error);
    fc_report_end(&plan.publisher->reporter);
    if (error.text[0])
        fc_cli_warn(cli, "%s: %s", saved->path, error.text);
    status = error.text[0] ? FC_EXIT_REFUSED : report_import(&import, &plan, err);
    fc_import_report_finish(&import.report);
    return status;
}
