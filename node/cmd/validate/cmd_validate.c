/* `fedcat validate`: parses the options, loads the shapes or the federation's rules, and runs the
 * validation. */
#include <stdlib.h>
#include <sys/stat.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/validate/internal.h"
#include "node/cmd/validate/report.h"
#include "node/cmd/validate/scheduler.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/formats/input/shape_paths.h"
#include "store/derived/rules/ruleset.h"
#include "store/model/document/text.h"
#include "store/rdf/shacl/report/shape_mistakes.h"

/* How often each of --shapes and --import may be given. */
enum { OPTION_FILES = 256 };

struct input {
    char **paths;
    int path_count;
    const char *shapes[OPTION_FILES], *imports[OPTION_FILES];
    uint32_t shape_count, import_count;
    const char *base, *report, *format;
    bool merge, allow_warnings, strict;
    struct fc_file_format file_format;
    enum fc_validate_format report_format;
};

static const struct fc_option options[] = {
    {"shapes", 's', "FILE",
     "SHACL shapes, or a vocabulary that they need; may be repeated (default: the federation's "
     "rules)",
     FC_TEXTS(shapes, shape_count)},
    {"import", 0, "IRI=FILE", "Use this file where the shapes import IRI; may be repeated",
     FC_TEXTS(imports, import_count)},
    {"base", 0, "IRI", "Base for relative IRIs in the input and the shapes", FC_TEXT(base)},
    {"report", 0, "text|turtle|json", "Format of the report (default: text)", FC_TEXT(report)},
    {"format", 'f', "turtle|ntriples|rdfxml|jsonld|nquads|trig",
     "Input format; the other formats of fedcat import also work (default: detected from the "
     "file's name or "
     "content)",
     FC_TEXT(format)},
    {"merge", 0, nullptr, "Validate all files as one graph, such as the pages of a catalogue",
     FC_FLAG(merge)},
    {"allow-warnings", 0, nullptr, "Accept data whose only results are warnings and infos",
     FC_FLAG(allow_warnings)},
    {"strict", 0, nullptr, "Also fail after any other message", FC_FLAG(strict)},
    FC_ARGUMENTS(paths, path_count, "missing argument: a file, a folder, or - for standard input"),
    {0}};

static void check_options(struct argp_state *state)
{
    static const char *const reports[] = {[FC_VALIDATE_TEXT] = "text",
                                          [FC_VALIDATE_TURTLE] = "turtle",
                                          [FC_VALIDATE_JSON] = "json",
                                          nullptr};
    struct input *input = state->input;
    char names[256];
    if (input->report && !fc_is_one_of(input->report, reports))
        argp_error(state, "unknown report format \"%s\": expected text, turtle or json",
                   input->report);
    for (enum fc_validate_format i = 0; input->report && i <= FC_VALIDATE_JSON; i++)
        if (strcmp(input->report, reports[i]) == 0)
            input->report_format = i;
    if (input->format && !fc_file_format_named(input->format, &input->file_format))
        argp_error(state, "unknown format \"%s\": expected %s", input->format,
                   fc_file_format_names(names, sizeof names));
    if (input->base && !fc_iri_ok(input->base))
        argp_error(state, "invalid --base %s: expected a URL such as https://data.example/catalog",
                   input->base);
    if (input->import_count > 0 && input->shape_count == 0)
        argp_error(state, "--import needs --shapes");
}

static enum fc_exit fail_to_load(struct fc_cli *cli, const struct fc_shape_files *loaded,
                                 enum fc_err err)
{
    const char *name = loaded->failed_file ? loaded->failed_file : "shapes";
    struct stat status;
    if (loaded->error.line > 0)
        fc_cli_warn(cli, "%s:%u: %s", name, loaded->error.line, loaded->error.text);
    else if (loaded->error.text[0])
        fc_cli_warn(cli, "%s: %s", name, loaded->error.text);
    else if (loaded->failed_file && stat(name, &status) == 0 && S_ISDIR(status.st_mode))
        fc_cli_warn(cli, "%s is a folder: give each file of shapes with its own --shapes", name);
    else
        (void)fc_cli_fail(cli, err, "%s", name);
    return err == FC_E_NOMEM ? FC_EXIT_FAILED : FC_EXIT_USAGE;
}

static void add_shape_mistake(void *outcome, const char *text)
{
    fc_validate_notice(outcome, FC_VALIDATE_MALFORMED_SHAPE, "%s", text);
}

/* Reports how the shapes were loaded, and which of them cannot be used. */
static enum fc_err report_shapes(const struct fc_shape_paths *paths,
                                 const struct fc_shacl_shapes *shapes,
                                 struct fc_validate_report *report)
{
    struct fc_validate_outcome outcome = {};
    size_t count;
    const struct fc_shacl_notice *notices = fc_shacl_notices(shapes, &count);
    for (size_t i = 0; i < paths->count; i++) {
        const struct fc_shape_file *file = &paths->files[i];
        /* An `optional` file is loaded only if the shapes import it. `iri` is set if the user named
         * it with --import IRI=FILE; otherwise it was found in the folder of a given file. */
        if (file->used && file->optional && !file->iri)
            fc_cli_note(report->cli, "using %s for the import <%s>", file->name, file->imported_as);
        else if (!file->used && file->iri)
            fc_cli_warn(report->cli, "warning: no file imports <%s>, so %s is not used", file->iri,
                        file->name);
    }

    fc_validate_diagnostics(&outcome, &paths->loaded.diagnostics);
    for (size_t i = 0; i < paths->loaded.missing_count; i++) {
        const struct fc_missing_import *missing = &paths->loaded.missing[i];
        fc_validate_notice(&outcome, FC_VALIDATE_MISSING_IMPORT,
                           "%s imports <%s>, which was not found, so its shapes and terms are "
                           "missing. Nothing is downloaded: save it beside that file, or use "
                           "--import IRI=FILE",
                           missing->file, missing->iri);
    }
    for (size_t i = 0; i < count; i++)
        fc_validate_notice(&outcome,
                           notices[i].kind == FC_SHACL_NOTICE_MALFORMED
                               ? FC_VALIDATE_MALFORMED_SHAPE
                               : FC_VALIDATE_UNCHECKED,
                           "%s", notices[i].text);

    const size_t notice_count = outcome.notice_count;
    enum fc_err err = fc_shape_mistakes_report(paths->loaded.shapes, add_shape_mistake, &outcome);
    if (err == FC_OK)
        err = fc_shape_mistakes_report(paths->loaded.vocabulary, add_shape_mistake, &outcome);
    /* The compiler's notices count only where their shapes apply, which the validator tells. */
    report->lacks_constraints =
        paths->loaded.missing_count > 0 || outcome.notice_count > notice_count;
    const enum fc_err report_err = fc_validate_report_add_outcome(report, &outcome);
    return err == FC_OK ? report_err : err;
}

static bool has_shapes(const struct fc_shape_paths *paths)
{
    for (size_t i = 0; i < paths->count; i++)
        if (paths->files[i].used && paths->files[i].has_shapes)
            return true;
    return false;
}

/* Returns the base IRI for the data. If one file is both the data and the shapes, this is the base
 * with which the shapes were read, so that its relative IRIs mean the same in both. */
static const char *data_base(const struct input *input, const struct fc_shape_paths *paths)
{
    const bool same = input->path_count == 1 && strcmp(input->paths[0], input->shapes[0]) == 0;
    return same ? paths->files[0].base : input->base;
}

static enum fc_exit run_with_shapes(const struct input *input, struct fc_validate_plan *plan,
                                    struct fc_validate_report *report)
{
    const struct fc_shape_request request = {input->shapes,  input->shape_count,
                                             input->imports, input->import_count,
                                             input->base,    &plan->reading.contexts};
    struct fc_shape_paths paths = {.files = nullptr};
    struct fc_shacl_shapes *shapes = nullptr;
    enum fc_exit status = FC_EXIT_USAGE;
    enum fc_err err = fc_shape_paths_load(&request, &paths);
    if (err == FC_OK)
        err = fc_shacl_compile(paths.loaded.shapes, paths.loaded.vocabulary, &shapes);
    if (err == FC_OK)
        err = report_shapes(&paths, shapes, report);
    if (err != FC_OK) {
        status = fail_to_load(report->cli, &paths.loaded, err);
    } else if (!has_shapes(&paths)) {
        fc_cli_warn(report->cli, "%s has no SHACL shapes: --shapes takes the rules, not the data",
                    input->shapes[0]);
    } else {
        plan->reading.base = data_base(input, &paths);
        plan->shapes = (struct fc_validate_shapes){shapes, &paths.loaded.names,
                                                   report->format == FC_VALIDATE_TURTLE};
        status = fc_validate_run(plan, report);
    }
    fc_shacl_shapes_destroy(shapes);
    fc_shape_paths_finish(&paths);
    return status;
}

static enum fc_exit run_with_rules(struct fc_validate_plan *plan, struct fc_validate_report *report)
{
    struct fc_cli *cli = report->cli;
    struct fc_client *client = nullptr;
    struct fc_error error = {};
    struct fc_validate_outcome outcome = {};
    if (fc_client_open(cli, &client) != FC_OK) {
        fc_cli_warn(cli, "to validate without a node, specify --shapes FILE");
        return cli->status;
    }
    enum fc_err err = fc_client_ruleset(client, nullptr, &plan->rules, &error);
    fc_client_close(client);
    if (err != FC_OK) {
        fc_cli_warn(cli, "%s: specify --shapes FILE", error.text);
        return fc_cli_exit(err);
    }

    for (uint32_t i = 0; fc_ruleset_warning(plan->rules, i); i++)
        fc_validate_notice(&outcome, FC_VALIDATE_UNCHECKED, "%s",
                           fc_ruleset_warning(plan->rules, i));
    err = fc_validate_report_add_outcome(report, &outcome);
    enum fc_exit status;
    if (err == FC_OK)
        status = fc_validate_run(plan, report);
    else
        status = fc_cli_fail(cli, err, "the rules");
    fc_ruleset_release(plan->rules);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.paths = nullptr};
    char *folder = nullptr;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_context_folder(cli, &folder) != FC_OK)
        return cli->status;

    struct fc_validate_plan plan = {
        .paths = input.paths,
        .path_count = (size_t)input.path_count,
        .merge = input.merge,
        .reading = {.format = input.file_format, .contexts.folder = folder, .base = input.base},
    };
    struct fc_validate_report report = {
        .cli = cli,
        .format = cli->json && !input.report ? FC_VALIDATE_JSON : input.report_format,
        .allow_warnings = input.allow_warnings || input.shape_count == 0,
        .strict = input.strict,
        .rules = input.shape_count == 0,
    };
    if (report.rules)
        status = run_with_rules(&plan, &report);
    else
        status = run_with_shapes(&input, &plan, &report);
    fc_validate_report_finish(&report);
    free(folder);
    return status;
}

const struct fc_command fc_command_validate = {
    .name = "validate",
    .args = "FILE|DIR|-...",
    .summary = "Check files against rules (fedcat verify checks the database)",
    .help = "Reads every format that fedcat publish and fedcat import read. For each violation, "
            "the report names the entry, the line, what is wrong, what is allowed, and how to fix "
            "it. Credentials are also checked against the W3C data model.\n\n"
            "With --shapes, the command needs no node. If the shapes use owl:imports, it looks for "
            "the imported files among the given files and in their folders. Nothing is "
            "downloaded.\n\n"
            "The exit status is 0 if the data conforms, 3 if it does not or was not fully checked, "
            "and 2 if a file cannot be read. With --shapes, data that has only warnings does not "
            "conform, as in SHACL, "
            "unless you give --allow-warnings. With the federation's rules, such data conforms.",
    .example = "fedcat validate catalog.ttl --shapes dcat-ap-shapes.ttl",
    .options = options,
    .check = check_options,
    .run = run,
};
