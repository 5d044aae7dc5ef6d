#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/control/cli/cli.h"
#include "node/formats/dcat_import/split.h"
#include "node/formats/files/catalogue_file.h"
#include "node/formats/files/cause.h"
#include "node/formats/schema_org/to_dcat.h"
#include "node/ingest/import/import_report.h"
#include "node/ingest/import/unnamed_keys.h"
#include "node/ingest/publish/context_folder.h"
#include "store/base/list.h"
#include "store/config/quantity.h"
#include "store/document/text.h"
#include "store/os/spill.h"

struct input {
    struct fc_publisher_options key;
    char **paths;
    int path_count;
    const char *format, *base, *prefix, *limit;
    struct fc_file_format file_format;
    bool keep, dry_run, limited, percent, strict;
    uint64_t deletes_max;
};

struct work {
    struct fc_publisher publisher;
    struct fc_progress progress;
    struct fc_catalogue catalogue;
    struct fc_import_report report;
    bool has_text; /* one of the files is not empty */
};

static const struct fc_option options[] = {
    {"format", 'f', "turtle|ntriples|rdfxml|jsonld|nquads|trig",
     "Input format, also iso19139, datacite, ogc-records, ckan, datajson, croissant or html "
     "(default: detected from the file's name or content)",
     FC_TEXT(format)},
    {"base", 0, "IRI", "Base for relative IRIs in the input", FC_TEXT(base)},
    {"prefix", 0, "IRI",
     "Only keys with this prefix belong to this catalogue; use it to import several into one feed",
     FC_TEXT(prefix)},
    {"keep", 0, NULL, "Keep entries that are no longer in the catalogue", FC_FLAG(keep)},
    {"max-delete", 0, "N|N%",
     "Abort if more entries than this would be deleted (default: 10% or 10 entries, but never all)",
     FC_TEXT(limit)},
    {"strict", 0, NULL, "Reject the catalogue if any value would have to be repaired or omitted",
     FC_FLAG(strict)},
    {"dry-run", 0, NULL, "Only show what would be done", FC_FLAG(dry_run)},
    FC_PUBLISHER_OPTIONS,
    FC_ARGUMENTS(paths, path_count, "missing argument: a file, or - for standard input"),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    char names[256];
    if (input->format && !fc_file_format_named(input->format, &input->file_format))
        argp_error(state, "unknown format \"%s\": expected %s", input->format,
                   fc_file_format_names(names, sizeof names));
    if (input->base && !fc_iri_ok(input->base))
        argp_error(state, "invalid --base %s: expected a URL such as https://data.example/catalog",
                   input->base);
    input->limited = input->limit != NULL;
    if (input->limit &&
        fc_number_share(input->limit, &input->deletes_max, &input->percent) != FC_OK)
        argp_error(state, "--max-delete must be a number of entries or a percentage such as 20%%");
}

/* Reading the files. */

static enum fc_exit fail_at(struct fc_cli *cli, const char *path, const struct fc_rdf_fault *fault)
{
    if (fault->line && fault->column)
        fc_cli_warn(cli, "%s:%u:%u: %s", path, fault->line, fault->column, fault->text);
    else if (fault->line)
        fc_cli_warn(cli, "%s:%u: %s", path, fault->line, fault->text);
    else
        fc_cli_warn(cli, "%s: %s", path, fault->text);
    return FC_EXIT_USAGE;
}

static enum fc_exit parse_bytes(struct work *work, const struct input *input, const char *path,
                                struct fc_span bytes)
{
    struct fc_rdf_fault fault = {0};
    struct fc_cli *cli = work->report.cli;
    const struct fc_catalogue_file file = {path, input->base, bytes};
    enum fc_err err = fc_catalogue_file_add(&work->catalogue, &file, &input->file_format, &fault);
    work->has_text = work->has_text || bytes.len > 0;
    if (err == FC_E_ARG) {
        fc_cli_warn(
            cli, "%s: cannot detect the format from the file's name or content: specify --format",
            path);
        return FC_EXIT_USAGE;
    }
    if (err == FC_E_FORMAT && input->strict) {
        fc_rdf_diagnostics_print(&work->catalogue.odds, true);
        if (fault.text[0])
            (void)fail_at(cli, path, &fault);
        fc_cli_warn(cli, "%s: nothing was imported; fix the input or omit --strict", path);
        return FC_EXIT_USAGE;
    }
    return err == FC_OK    ? FC_EXIT_OK
           : fault.text[0] ? fail_at(cli, path, &fault)
                           : fc_cli_fail(cli, err, "%s", path);
}

static enum fc_exit fail_to_load(struct fc_cli *cli, const char *path, enum fc_err err)
{
    struct stat status;
    if (stat(path, &status) != 0 || !S_ISDIR(status.st_mode))
        return fc_cli_fail(cli, err, "%s", path);
    fc_cli_warn(cli, "%s is a folder: name its files, as in %s%s*.xml, or a zip or tar file of it",
                path, path, path[strlen(path) - 1] == '/' ? "" : "/");
    return fc_cli_exit(err);
}

/* All files into one graph: they are the pages of one catalogue. */
static enum fc_exit read_catalogue(struct work *work, const struct input *input)
{
    struct fc_cli *cli = work->report.cli;
    enum fc_exit status = FC_EXIT_OK;
    for (int i = 0; i < input->path_count && status == FC_EXIT_OK; i++) {
        struct fc_spill_text text = {0};
        enum fc_err err = fc_spill_text_load(&text, input->paths[i]);
        status = err == FC_OK ? parse_bytes(work, input, input->paths[i], fc_spill_text_span(&text))
                              : fail_to_load(cli, input->paths[i], err);
        fc_spill_text_finish(&text);
    }
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = fc_schema_org_to_dcat(&work->catalogue);
    if (err == FC_OK)
        err = fc_catalogue_close(&work->catalogue);
    if (err == FC_OK && fc_catalogue_lacks_context(&work->catalogue) &&
        fc_dcat_count(work->catalogue.rdf) == 0) {
        fc_rdf_diagnostics_print(&work->catalogue.odds, false);
        return FC_EXIT_USAGE;
    }
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", input->paths[0]);
}

/* Bringing them in. */

static void keep_fault(void *ctx, const char *place, const char *text)
{
    struct work *work = ctx;
    fc_faults_keep(&work->report.faults, work->report.cli, place, text);
}

static void progress(void *ctx, uint64_t done, uint64_t total)
{
    struct work *work = ctx;
    fc_progress_show(&work->progress, done, total);
}

static enum fc_exit report(struct work *work, const struct input *input, enum fc_err err)
{
    struct fc_cli *cli = work->report.cli;
    const struct fc_harvest_counts *counts = &work->report.counts;
    fc_progress_end(&work->progress);
    if (err == FC_E_DENIED && counts->fresh + counts->changed + counts->unchanged == 0) {
        fc_cli_warn(cli,
                    "%s: %" PRIu64 " of %" PRIu64
                    " entries are no longer in the catalogue; nothing was changed. Use "
                    "--max-delete to delete them or --keep to keep them",
                    input->paths[0], counts->gone, counts->held);
        return FC_EXIT_REFUSED;
    }
    enum fc_exit status = fc_import_report_print(&work->report);
    return err == FC_OK ? status : fc_client_fail(cli, work->publisher.client, err, "stopped");
}

/* A file without entries is a success only if it is empty, or serves to delete entries. */
static enum fc_exit explain_nothing(struct work *work, const struct input *input,
                                    enum fc_exit status)
{
    char cause[400];
    bool fails = status != FC_EXIT_REFUSED && work->has_text && work->report.counts.deleted == 0;
    (fails ? fc_cli_warn : fc_cli_note)(work->report.cli, "%s: %s", input->paths[0],
                                        fc_cause_no_entries(&work->catalogue, cause, sizeof cause));
    return fails && status == FC_EXIT_OK ? FC_EXIT_USAGE : status;
}

static enum fc_exit bring_in(struct work *work, const struct input *input)
{
    /* Records in other formats do not show that they are a whole catalogue, or which one. */
    bool only_adds = work->catalogue.converted && !input->limited;
    struct fc_harvest harvest = {
        .publisher = &work->publisher,
        .prefix = input->prefix,
        .keep = input->keep || only_adds || fc_catalogue_has_gaps(&work->catalogue),
        .part = work->catalogue.pages.part,
        .dry_run = input->dry_run,
        .limited = input->limited,
        .deletes_max = input->deletes_max,
        .percent = input->percent,
        .ctx = work,
        .fault = keep_fault,
        .progress = progress,
    };
    work->report.publisher = &work->publisher;
    work->report.catalogue = &work->catalogue;
    work->report.name = input->paths[0];
    work->report.dry_run = input->dry_run;
    work->report.keep = input->keep;
    fc_progress_start(&work->progress, work->report.cli, "entries:");
    enum fc_err err =
        fc_unnamed_keys_keep(&harvest, &work->catalogue, !harvest.part && !harvest.keep);
    if (err == FC_OK)
        err = fc_harvest_run(&harvest, work->catalogue.rdf, &work->report.counts);
    enum fc_exit status = report(work, input, err);
    if (err == FC_OK && only_adds && !input->keep && work->report.counts.gone > 0)
        fc_cli_note(work->report.cli,
                    "%" PRIu64 " entries from earlier imports are not in this input and were kept. "
                    "If it is the whole catalogue, delete them with --max-delete %" PRIu64,
                    work->report.counts.gone, work->report.counts.gone);
    return fc_dcat_count(work->catalogue.rdf) > 0 ? status : explain_nothing(work, input, status);
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct work work = {.report.cli = cli};
    struct fc_client *client = NULL;
    char *folder = NULL;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK && fc_context_folder(cli, &folder) != FC_OK)
        status = cli->status;
    work.catalogue.contexts.folder = folder;
    work.catalogue.strict = input.strict;
    if (status == FC_EXIT_OK)
        status = read_catalogue(&work, &input);
    if (status == FC_EXIT_OK && fc_client_open(cli, &client) != FC_OK)
        status = cli->status;
    if (status == FC_EXIT_OK) {
        if (fc_publisher_open(cli, client, &input.key, &work.publisher) == FC_OK) {
            status = bring_in(&work, &input);
            fc_publisher_close(&work.publisher);
        } else {
            status = cli->status;
        }
    }
    fc_client_close(client);
    fc_import_report_finish(&work.report);
    fc_catalogue_finish(&work.catalogue);
    free(folder);
    return status;
}

const struct fc_command fc_command_import = {
    .name = "import",
    .family = "catalogue",
    .args = "FILE|-...",
    .summary = "Import a DCAT catalogue into a feed, signing only the changes",
    .help = "Reads Turtle, TriG, N-Triples, N-Quads, RDF/XML and JSON-LD, as written by CKAN and "
            "piveau. Converts ISO 19139 and 19115-3 (also in saved CSW responses), OGC API - "
            "Records, CKAN's JSON, data.json, DataCite, and schema.org datasets (also Croissant "
            "and in web pages) to DCAT. Files may be in gzip, zip or tar archives. Each dataset, "
            "data service, series or other resource in the catalogue becomes "
            "one entry, with its distributions and everything else that describes it; its IRI is "
            "the key. Importing the same catalogue again changes nothing. Previously imported "
            "entries that are no longer in the catalogue are deleted (for converted formats, only "
            "with --max-delete); entries published in other "
            "ways are left alone. Several files are treated as pages of one catalogue; if pages "
            "are missing, nothing is deleted.",
    .example = "curl -s https://data.example/catalog.rdf | fedcat import --format rdfxml -",
    .options = options,
    .check = check,
    .run = run,
};
