#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/cmd/catalogue/export/export_sheet.h"
#include "node/cmd/catalogue/ingest/import_report.h"
#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/catalogue/ingest/rules_check.h"
#include "node/cmd/catalogue/ingest/saved_list.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/key_report.h"
#include "node/control/cli/mistyped_option.h"
#include "node/formats/convert/schema_org.h"
#include "node/formats/convert/sheet.h"
#include "node/formats/dcat_import/split.h"
#include "node/formats/input/catalogue_file.h"
#include "node/formats/input/no_entries.h"
#include "node/formats/table/workbook.h"
#include "node/ingest/import/dkan_keys.h"
#include "node/ingest/import/unnamed_keys.h"
#include "node/state/home/restored.h"
#include "store/model/document/text.h"
#include "store/util/config/quantity.h"
#include "store/util/os/spill.h"
#include "store/util/url.h"

enum { COLUMNS_MAX = 100 }; /* that --column may rename */

struct input {
    struct fc_publisher_options key;
    struct fc_audience audience;
    char **paths;
    int path_count;
    char *columns[COLUMNS_MAX];
    uint32_t column_count;
    const char *format, *base, *prefix, *max_delete;
    struct fc_file_format file_format;
    bool keep, dry_run, strict, with_sizes;
    struct fc_deletion_limit limit;
    struct fc_force force;
    bool template;
    const char *dates, *decimal;
    struct fc_sheet_options sheet;
    struct fc_list_options list;
    const char *from;
};

struct work {
    struct fc_cli *cli;
    struct fc_publisher publisher;
    struct fc_catalogue catalogue;
    struct fc_import_report report;
    struct fc_spill_text *sheet_texts; /* of the files, if they are spreadsheets */
    struct fc_sheet_file *sheets;
    size_t sheet_count;
    struct fc_saved_list saved; /* if the files are a price list */
    bool edits_restricted; /* see struct fc_harvest */
    bool has_text; /* one of the files is not empty */
};

static const struct fc_option options[] = {
    {"format", 'f', "turtle|ntriples|rdfxml|jsonld|nquads|trig",
     "Input format; other choices are iso19139, datacite, oai_dc, ogc-records, ckan, datajson, "
     "croissant, html or sheet (default: detected from the file's name or content)",
     FC_TEXT(format)},
    {"base", 0, "IRI",
     "Base for relative IRIs in the input, and for the IDs in a spreadsheet or price list",
     FC_TEXT(base)},
    {"prefix", 0, "IRI",
     "Only keys with this prefix belong to this catalogue; use it to import several catalogues "
     "into one feed",
     FC_TEXT(prefix)},
    {"keep", 0, NULL, "Keep entries that are no longer in the catalogue", FC_FLAG(keep)},
    {"max-delete", 0, "N|N%",
     "Allow this many deletions, and change nothing if there are more (default: 10 entries or 10% "
     "of this catalogue, whichever is more, but at most half of it)",
     FC_TEXT(max_delete)},
    {"strict", 0, NULL,
     "Change nothing if anything is held, would have to be repaired or omitted, or does not "
     "conform to the federation's rules",
     FC_FLAG(strict)},
    {"dry-run", 0, NULL, "Only show what would be done", FC_FLAG(dry_run)},
    FC_FORCE_OPTION("Accept these hazards. Without names: conflict for a spreadsheet, and replaces "
                    "and loses for a price list"),
    FC_WITH_SIZES_OPTION("Let a service that is deleted or restricted take its sizes along"),
    {"template", 0, NULL, "Write an empty spreadsheet to FILE (.csv or .xlsx) instead of importing",
     FC_FLAG(template)},
    {"language", 0, "TAG", "Language of a spreadsheet's text, or of the template's headings",
     FC_TEXT(sheet.language)},
    {"worksheet", 0, "NAME", "Read only this worksheet (default: all that are visible)",
     FC_TEXT(sheet.worksheet)},
    {"column", 0, "OLD=NEW",
     "Rename a spreadsheet's heading, as in 'Net=Price (EUR/month)' (may be repeated)",
     FC_TEXTS(columns, column_count)},
    {"encoding", 0, "NAME", "Encoding of a CSV file, such as windows-1250 (default: detected)",
     FC_TEXT(sheet.encoding)},
    {"dates", 0, "dmy|mdy", "Whether 01/02/2026 in a spreadsheet starts with the day or the month",
     FC_TEXT(dates)},
    {"decimal", 0, "point|comma", "Decimal separator of the numbers in a spreadsheet",
     FC_TEXT(decimal)},
    FC_LIST_OPTIONS,
    {"from", 0, "URL", "Tell buyers that a price list was saved from this URL", FC_TEXT(from)},
    FC_AUDIENCE_OPTIONS,
    FC_PUBLISHER_OPTIONS,
    FC_ARGUMENTS(paths, path_count, "missing argument: a file, or - for standard input"),
    {0}};

/* 0 if the option is absent; else 1 or 2. */
static int choice(struct argp_state *state, const char *option, const char *value,
                  const char *first, const char *second)
{
    if (value && strcmp(value, first) != 0 && strcmp(value, second) != 0)
        argp_error(state, "%s must be %s or %s", option, first, second);
    return !value ? 0 : strcmp(value, first) == 0 ? 1 : 2;
}

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    char names[256];
    fc_audience_check_options(state, &input->audience);
    input->sheet.dates = (enum fc_sheet_dates)choice(state, "--dates", input->dates, "dmy", "mdy");
    input->sheet.decimal =
        (enum fc_sheet_decimal)choice(state, "--decimal", input->decimal, "point", "comma");
    input->sheet.base = input->base ? input->base : input->prefix;
    if (input->sheet.language && !fc_rdf_language_ok(fc_span_str(input->sheet.language)))
        argp_error(state, "invalid --language %s: expected a tag such as de",
                   input->sheet.language);
    for (uint32_t i = 0; i < input->column_count; i++) {
        const char *equals = strrchr(input->columns[i], '=');
        if (!equals || equals == input->columns[i] || !equals[1 + strspn(equals + 1, " ")])
            argp_error(state, "invalid --column %s: expected OLD=NEW, as in 'Net=Price (EUR/month)'",
                       input->columns[i]);
    }
    input->sheet.columns = input->columns;
    input->sheet.column_count = input->column_count;
    if (input->template && input->path_count > 1)
        argp_error(state, "--template writes one file");
    enum fc_sheet_format unused;
    if (input->format && fc_export_sheet_format(input->format, &unused))
        input->format = fc_sheet_converter.name;
    if (input->format && !fc_file_format_named(input->format, &input->file_format))
        argp_error(state, "unknown format \"%s\": expected %s", input->format,
                   fc_file_format_names(names, sizeof names));
    input->file_format.connectors = true;
    if (input->base && !fc_iri_ok(input->base))
        argp_error(state, "invalid --base %s: expected a URL such as https://data.example/catalog",
                   input->base);
    fc_list_options_check(state, &input->list);
    if (input->from && (!fc_url_is_web(fc_span_str(input->from)) || !fc_iri_ok(input->from) ||
                        strlen(input->from) >= FC_URL_BYTES || fc_url_split(fc_span_str(input->from)).user.data))
        argp_error(state, "--from must be an http or https URL without a password");
    if (input->list.map && input->format)
        argp_error(state, "--map and --format are mutually exclusive");
    input->limit.is_given = input->max_delete != NULL;
    if (input->max_delete &&
        fc_number_share(input->max_delete, &input->limit.max, &input->limit.is_percent) != FC_OK)
        argp_error(state, "--max-delete must be a number of entries or a percentage such as 20%%");
}

/* Reading the files. */

static enum fc_exit fail_at(struct fc_cli *cli, const char *path, const struct fc_error *fault)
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
    struct fc_error fault = {0};
    struct fc_cli *cli = work->cli;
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
    if (fc_url_is_web(fc_span_str(path))) {
        fc_cli_warn(cli,
                    "%s is a URL, and import reads only files: download it first, or use "
                    "fedcat source add",
                    path);
        return fc_cli_exit(err);
    }
    if (stat(path, &status) != 0 || !S_ISDIR(status.st_mode))
        return fc_cli_fail(cli, err, "%s", path);
    fc_cli_warn(cli, "%s is a folder: name its files, as in %s%s*.xml, or a zip or tar file of it",
                path, path, path[strlen(path) - 1] == '/' ? "" : "/");
    return fc_cli_exit(err);
}

static bool is_sheet(const struct input *input, const char *path, struct fc_span bytes)
{
    if (input->format)
        return input->file_format.converter == &fc_sheet_converter;
    const bool is_expected = fc_workbook_is_named(path) || input->column_count > 0;
    return fc_sheet_is(bytes) || (is_expected && !fc_rdf_guess("", bytes));
}

/* Takes over the text. Spreadsheets are read later, together with the entries that they edit. */
static enum fc_exit keep_sheet(struct work *work, const struct input *input, const char *path,
                               struct fc_spill_text *text)
{
    if (!work->sheets) {
        work->sheets = calloc((size_t)input->path_count, sizeof *work->sheets);
        work->sheet_texts =
            work->sheets ? calloc((size_t)input->path_count, sizeof *work->sheet_texts) : NULL;
    }
    if (!work->sheets || !work->sheet_texts)
        return fc_cli_fail(work->cli, FC_E_NOMEM, "%s", path);
    fc_spill_rest(text->bytes, text->cap);
    work->sheets[work->sheet_count] = (struct fc_sheet_file){path, fc_spill_text_span(text)};
    work->sheet_texts[work->sheet_count++] = *text;
    *text = (struct fc_spill_text){0};
    return FC_EXIT_OK;
}

static enum fc_exit convert_list(struct work *work, const struct input *input)
{
    if (!input->dry_run && !input->audience.group)
        fc_saved_list_use_cache(work->cli, &work->saved);
    const enum fc_exit status = fc_saved_list_convert(work->cli, &work->saved, fc_audience_is_set(&input->audience));
    if (status != FC_EXIT_OK || !input->strict || work->saved.list.failed == 0)
        return status;
    fc_saved_list_print(work->cli, &work->saved);
    fc_cli_warn(work->cli, "nothing was imported; fix the input or omit --strict");
    return FC_EXIT_USAGE;
}

/* All files into one graph: they are the pages of one catalogue. */
static enum fc_exit read_catalogue(struct work *work, const struct input *input)
{
    struct fc_cli *cli = work->cli;
    enum fc_exit status = fc_mistyped_option_check_paths(cli, input->paths, input->path_count);
    for (int i = 0; i < input->path_count && status == FC_EXIT_OK; i++) {
        struct fc_spill_text text = {0};
        enum fc_err err = fc_spill_text_load(&text, input->paths[i]);
        if (err != FC_OK)
            status = fail_to_load(cli, input->paths[i], err);
        else if (!input->format && (i == 0 || work->saved.path))
            status = fc_saved_list_add(cli, &work->saved, input->paths[i], fc_spill_text_span(&text));
        if (status == FC_EXIT_OK && !work->saved.path)
            status = is_sheet(input, input->paths[i], fc_spill_text_span(&text))
                         ? keep_sheet(work, input, input->paths[i], &text)
                         : parse_bytes(work, input, input->paths[i], fc_spill_text_span(&text));
        fc_spill_text_finish(&text);
    }
    if (status == FC_EXIT_OK && input->column_count > 0 && !work->sheets) {
        fc_cli_warn(cli, "%s is no spreadsheet, so --column does not apply: omit it",
                    input->paths[0]);
        return FC_EXIT_USAGE;
    }
    if (status == FC_EXIT_OK && work->saved.path)
        return convert_list(work, input);
    if (status == FC_EXIT_OK && (input->from || fc_list_options_given(&input->list))) {
        fc_cli_warn(cli, "%s is no price list, so --from, --service and --max-age do not apply: omit them, "
                    "or name its mapping with --map", input->paths[0]);
        return FC_EXIT_USAGE;
    }
    if (status == FC_EXIT_OK && work->sheets && work->sheet_count < (size_t)input->path_count) {
        fc_cli_warn(cli, "%s is a spreadsheet: import it separately from other catalogues",
                    work->sheets[0].path);
        return FC_EXIT_USAGE;
    }
    if (status != FC_EXIT_OK || work->sheets)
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
    fc_faults_keep(&work->report.faults, work->cli, place, text);
}

static enum fc_exit report(struct work *work, enum fc_err err)
{
    struct fc_cli *cli = work->cli;
    fc_report_end(&work->publisher.reporter);
    enum fc_exit status = fc_import_report_print(cli, &work->report);
    return err == FC_OK ? status : fc_client_fail(cli, work->publisher.client, err, "stopped");
}

/* A file without entries is a success only if it is empty and follows no import, or serves to delete
 * entries. */
static enum fc_exit explain_nothing(struct work *work, const struct input *input,
                                    enum fc_exit status)
{
    char cause[400];
    bool fails = !work->publisher.review.holds && work->report.counts.deleted == 0 &&
                 (work->has_text || work->report.unattributed.count > 0);
    (fails ? fc_cli_warn : fc_cli_note)(work->cli, "%s: %s", input->paths[0],
                                        fc_no_entries_explain(&work->catalogue, cause, sizeof cause));
    return fails && status == FC_EXIT_OK ? FC_EXIT_USAGE : status;
}

static enum fc_exit keep_dkan_keys(struct work *work)
{
    const enum fc_err err =
        fc_dkan_keys_keep(&work->publisher, &(struct fc_key_owners){0}, &work->catalogue);
    return err == FC_OK ? FC_EXIT_OK
                        : fc_client_fail(work->cli, work->publisher.client, err, "stopped");
}

/* If --for was forgotten, the catalogue's new entries must not become public either. */
static enum fc_exit set_audience(struct work *work, const struct input *input)
{
    struct fc_cli *cli = work->cli;
    if (work->saved.path) /* its import does this */
        return FC_EXIT_OK;
    if (input->audience.group || input->audience.is_public || work->sheets)
        return fc_audience_apply(cli, &work->publisher, &input->audience);
    work->publisher.audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW;
    char key[FC_DCAT_UNNAMED_BYTES];
    const struct fc_harvest everything = {.publisher = &work->publisher};
    enum fc_err err = fc_unnamed_find_restricted(&everything, &work->catalogue, key);
    work->edits_restricted = err == FC_OK && key[0];
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, work->publisher.client, err, "stopped");
}

static void set_review(struct work *work, const struct input *input)
{
    struct fc_change_review *review = &work->publisher.review;
    fc_hazards plain = work->sheets ? FC_HAZARD_CONFLICT : 0;
    if (work->saved.path)
        plain = FC_HAZARD_REPLACES | FC_HAZARD_LOSES;
    review->accepted = fc_force_accepted(&input->force, plain);
    review->with_sizes = input->with_sizes;
    review->is_strict = input->strict;
}

static enum fc_exit bring_in(struct work *work, const struct input *input)
{
    /* Records in other formats do not show that they are a whole catalogue, or which one. */
    bool only_adds = work->catalogue.converted && !input->limit.is_given;
    struct fc_harvest harvest = {
        .publisher = &work->publisher,
        .prefix = input->prefix,
        .deleted = &work->report.deleted,
        .unattributed = &work->report.unattributed,
        .keep = input->keep || only_adds || fc_catalogue_has_gaps(&work->catalogue),
        .part = work->catalogue.pages.part,
        .dry_run = input->dry_run,
        .limit = input->limit,
        .input = work->catalogue.has_rows ? FC_PLAN_ROWS : FC_PLAN_CATALOGUE,
        .findings = &work->catalogue.findings,
        .edits_restricted = work->edits_restricted,
        .ctx = work,
        .fault = keep_fault,
    };
    const struct fc_sheet_import sheets = {.plan = &harvest,
                                           .options = input->sheet,
                                           .files = work->sheets,
                                           .count = work->sheet_count};
    set_review(work, input);
    if (work->saved.path)
        return fc_saved_list_import(work->cli, &work->saved, harvest, &input->audience);
    if (work->sheets)
        return fc_sheet_import_print(work->cli, sheets);
    work->report.publisher = &work->publisher;
    work->report.catalogue = &work->catalogue;
    work->report.name = input->paths[0];
    work->report.dry_run = input->dry_run;
    work->report.keep = input->keep;
    fc_report_begin(&work->publisher.reporter, "entries:");
    enum fc_err err =
        fc_unnamed_keys_keep(&harvest, &work->catalogue, !harvest.part && !harvest.keep);
    if (err == FC_OK)
        err = fc_harvest_run(&harvest, work->catalogue.rdf, &work->report.counts);
    enum fc_exit status = report(work, err);
    if (err == FC_OK && only_adds && !input->keep && work->report.counts.gone > 0)
        fc_cli_note(work->cli,
                    "%" PRIu64 " entries from earlier imports are not in this input and were kept. "
                    "If it is the whole catalogue, delete them with --max-delete %" PRIu64,
                    work->report.counts.gone, work->report.counts.gone);
    return fc_dcat_count(work->catalogue.rdf) > 0 ? status : explain_nothing(work, input, status);
}

/* An import that began on a restored node's old entries could sign once the newer ones have arrived,
 * and undo them. */
static enum fc_exit check_feed_is_current(const struct work *work)
{
    if (!fc_restored_pending(&work->cli->home))
        return FC_EXIT_OK;
    struct fc_json_value *report = fc_client_report(work->publisher.client, FC_VERB_KEY_PROBLEMS);
    const bool is_behind =
        fc_key_report_has(report, &work->publisher.participant, FC_KEY_REASON_FEED_BEHIND);
    fc_json_free(report);
    if (!is_behind)
        return FC_EXIT_OK;
    fc_cli_warn(work->cli, "nothing was imported: %s",
                fc_key_reason_text(FC_KEY_REASON_FEED_BEHIND));
    return FC_EXIT_REFUSED;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct work work = {.cli = cli};
    struct fc_client *client = NULL;
    char *folder = NULL;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK && input.template)
        return fc_cli_wrote(cli, fc_export_template(cli, input.paths[0], input.sheet.language),
                            input.paths[0]);
    if (status == FC_EXIT_OK && fc_context_folder(cli, &folder) != FC_OK)
        status = cli->status;
    work.catalogue.contexts.folder = folder;
    work.catalogue.strict = input.strict;
    work.catalogue.is_reviewed = true;
    work.catalogue.audience_stated = fc_audience_is_set(&input.audience);
    work.saved.list.settings = (struct fc_list_settings){.base = input.sheet.base, .url = input.from};
    if (status == FC_EXIT_OK)
        status = fc_list_options_apply(cli, &input.list, &work.saved.file, &work.saved.list.settings);
    if (status == FC_EXIT_OK)
        status = read_catalogue(&work, &input);
    if (status == FC_EXIT_OK && fc_client_open(cli, &client) != FC_OK)
        status = cli->status;
    const struct fc_import_content content = {.catalogue = work.catalogue.rdf,
                                              .list_documents = work.saved.documents};
    if (status == FC_EXIT_OK && !work.sheets)
        status = fc_import_check_conformity(cli, client, &content, input.strict);
    if (status == FC_EXIT_OK) {
        cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input.force);
        input.key.signs_nothing = input.dry_run;
        if (fc_publisher_open(cli, client, &input.key, &work.publisher) == FC_OK) {
            status = input.dry_run ? FC_EXIT_OK : check_feed_is_current(&work);
            status = status == FC_EXIT_OK ? keep_dkan_keys(&work) : status;
            status = status == FC_EXIT_OK ? set_audience(&work, &input) : status;
            status = status == FC_EXIT_OK ? bring_in(&work, &input) : status;
            if (input.audience.group && work.publisher.sent_puts)
                fc_audience_print_limits(cli, input.audience.group);
            fc_publisher_close(&work.publisher);
        } else {
            status = cli->status;
        }
    }
    fc_client_close(client);
    fc_import_report_finish(&work.report);
    fc_catalogue_finish(&work.catalogue);
    for (size_t i = 0; i < work.sheet_count; i++)
        fc_spill_text_finish(&work.sheet_texts[i]);
    fc_saved_list_finish(&work.saved);
    free(work.sheet_texts);
    free(work.sheets);
    free(folder);
    return status;
}

const struct fc_command fc_command_import = {
    .name = "import",
    .args = "FILE|-...",
    .summary = "Publish a spreadsheet, a price list or a DCAT catalogue",
    .help = "A spreadsheet (CSV, XLSX or ODS) has a row for each offer or file. --template writes "
            "an empty spreadsheet, and --dry-run lists what an import would change.\n\n"
            "A price list is a saved response of a provider's API (see fedcat source maps), an "
            "OfferCatalog of schema.org, or a list of TM Forum's product offerings.\n\n"
            "A DCAT catalogue can be in Turtle, TriG, N-Triples, N-Quads, RDF/XML or JSON-LD, as "
            "written by CKAN and piveau. These other formats are converted to DCAT: ISO 19139 and "
            "19115-3 (also in saved CSW responses), OGC API - Records, CKAN's JSON, data.json, "
            "DataCite, and schema.org datasets (also as Croissant and in web pages). Each dataset, "
            "data service, series or other resource becomes one entry, whose key is the resource's "
            "IRI. The entry includes the resource's distributions and everything else that "
            "describes it.\n\n"
            "Files may be in gzip, zip or tar archives. Several files are treated as pages of one "
            "catalogue. Importing the same catalogue again changes nothing.\n\n"
            "Entries from an earlier import that are no longer in the catalogue are deleted. For "
            "spreadsheets and converted formats, that happens only if you give --max-delete. If "
            "pages of the catalogue are missing, nothing is deleted. With --for, only the entries "
            "of that group are compared and deleted.\n\n"
            "Entries that came from other catalogues, sheets or sources are kept. With --prefix, an "
            "entry from any earlier import counts as this catalogue's if, and only if, its key has "
            "that prefix. Entries that were published in other ways are left alone.\n\n"
            "A doubtful change, such as a price that falls to a tenth, is held, and the rest is "
            "published. The message names the option that accepts it, and the exit status is 3.",
    .example = "curl -s https://data.example/catalog.rdf | fedcat import --format rdfxml -",
    .options = options,
    .check = check,
    .run = run,
};
