#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/cmd/catalogue/export/export_dcat.h"
#include "node/cmd/catalogue/export/export_pipeline.h"
#include "node/cmd/catalogue/export/export_sheet.h"
#include "node/cmd/catalogue/groups/provider.h"
#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/output_files.h"
#include "node/control/render/show.h"
#include "node/control/rpc/groups/own_offer.h"
#include "store/core/record/restricted.h"
#include "store/core/rules/section.h"

struct input {
    const char *participant, *out, *directory, *base, *format, *as;
    enum fc_dcat_syntax dcat; /* 0: NDJSON */
    bool profile, is_sheet, restricted;
    enum fc_sheet_format sheet;
    const char *language;
};

static const struct fc_option options[] = {
    {"participant", 'p', "WHO", "Export only this feed (participant id, id prefix or name)",
     FC_TEXT(participant)},
    {"out", 'o', "FILE", "Output file (default: standard output)", FC_TEXT(out)},
    {"format", 'f', "ndjson|dcat-turtle|dcat-jsonld|csv|xlsx",
     "Output format (default: csv or xlsx if the output file has that extension, and otherwise "
     "ndjson)",
     FC_TEXT(format)},
    {"base", 0, "URL",
     "With DCAT: URL of this node's API, the base of the catalogue's and records' IRIs",
     FC_TEXT(base)},
    {"profile", 0, NULL,
     "With DCAT: omit whatever violates the DCAT-AP 3.0.1 shapes, for portals that reject it",
     FC_FLAG(profile)},
    {"language", 0, "TAG", "With a spreadsheet: language of the headings (default: en)",
     FC_TEXT(language)},
    {"dir", 'd', "DIR", "Write each document to its own file, byte for byte", FC_TEXT(directory)},
    {"restricted", 0, NULL,
     "Export a participant's own restricted offers instead, decrypted, for fedcat publish --for",
     FC_FLAG(restricted)},
    {"as", 0, "NAME",
     "With --restricted: the participant whose restricted offers are exported. Give its name, or "
     "the name of its feed key in keys/ (default: the node's operator)",
     FC_TEXT(as)},
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    const char *format = input->format ? input->format : "ndjson";
    if (fc_export_sheet_format(!input->format && input->out ? input->out : format, &input->sheet)) {
        input->is_sheet = true;
    } else if (strcmp(format, "dcat-turtle") == 0) {
        input->dcat = FC_DCAT_TURTLE;
    } else if (strcmp(format, "dcat-jsonld") == 0) {
        input->dcat = FC_DCAT_JSON_LD;
    } else if (strcmp(format, "ndjson") != 0) {
        argp_error(state,
                   "unknown format \"%s\": expected ndjson, dcat-turtle, dcat-jsonld, csv or xlsx",
                   format);
    }
    if (input->out && input->directory)
        argp_error(state, "--out and --dir are mutually exclusive");
    if ((input->dcat || input->is_sheet) && input->directory)
        argp_error(state, "--dir writes documents unchanged and cannot be combined with --format");
    if (input->restricted && (input->dcat || input->is_sheet || input->directory))
        argp_error(state, "--restricted writes only NDJSON, to one file or to standard output");
    if (input->as && (!input->restricted || input->participant))
        argp_error(state, "--as requires --restricted and cannot be combined with --participant");
    if (input->language && !input->is_sheet)
        argp_error(state, "--language requires --format csv or xlsx");
    if (input->profile && !input->dcat)
        argp_error(state, "--profile requires --format dcat-turtle or dcat-jsonld");
}

struct export
{
    struct fc_cli *cli;
    struct fc_client *client;
    const struct input *input;
    FILE *out;
    struct fc_export_line *line;
    struct fc_progress progress;
    uint64_t written;
    struct fc_export_absent absent;
    uint64_t inactive, restricted; /* with --dir: what the files do not carry */
    bool unwritten; /* what went wrong did so here, as errno tells */
};

/* A line of NDJSON, made by any thread. */
struct made {
    struct fc_buf text;
    enum fc_err err;
};

static void *make_line(void *ctx, const struct fc_export_document *document)
{
    struct made *made = calloc(1, sizeof *made);
    struct fc_json *json = fc_json_create();
    (void)ctx;
    fc_json_object(json, NULL);
    fc_show_entry_json(json, &document->entry);
    fc_json_embed(json, "document", document->content);
    fc_json_end(json);
    if (made) {
        made->err = fc_json_write(json, &made->text);
        fc_buf_append(&made->text, "\n", 1);
        made->err = made->err == FC_OK ? fc_buf_check(&made->text) : made->err;
    }
    fc_json_destroy(json);
    return made;
}

static void forget_line(void *given)
{
    struct made *made = given;
    fc_buf_finish(&made->text);
    free(made);
}

static enum fc_err write_line(void *ctx, const struct fc_export_document *document, void *given)
{
    struct export *export = ctx;
    const struct made *made = given;
    enum fc_err err = made->err;
    (void)document;
    if (err == FC_OK && fwrite(made->text.data, 1, made->text.len, export->out) != made->text.len)
        err = FC_E_IO;
    export->written += err == FC_OK;
    export->unwritten = err != FC_OK;
    return err;
}

/* DIR/<participant>/<H(key)>.<ending>. Unless the entry is active, its status follows as a further
 * ending, so that publishing the folder does not revive it. */
static enum fc_err write_file(const struct export *export, const struct fc_message_entry *entry,
                              struct fc_span content)
{
    const char *directory = export->input->directory;
    char feed[65], name[65], path[PATH_MAX], marked[PATH_MAX + 16];
    const bool is_json = fc_span_contains(entry->entry.media_type, "json");
    fc_hex(entry->participant.b, 8, feed);
    fc_hex(entry->entry.key_hash.b, 16, name);
    snprintf(path, sizeof path, "%s/%s", directory, feed);
    if ((mkdir(directory, 0777) != 0 && errno != EEXIST) ||
        (mkdir(path, 0777) != 0 && errno != EEXIST))
        return FC_E_IO;
    if (snprintf(path, sizeof path, "%s/%s/%s.%s", directory, feed, name,
                 is_json ? "json" : "jwt") >= (int)sizeof path)
        return FC_E_BOUND;
    if (entry->entry.status == FC_STATUS_ACTIVE)
        return fc_output_write(export->cli, NULL, path, content, 0644);

    snprintf(marked, sizeof marked, "%s.%s", path, fc_status_name(entry->entry.status));
    const enum fc_err err = fc_output_write(export->cli, NULL, marked, content, 0644);
    return err == FC_OK ? fc_output_remove(export->cli, path) : err;
}

static enum fc_err export_entry(void *ctx, const struct fc_message_entry *entry, enum fc_err held,
                                struct fc_span content)
{
    struct export *export = ctx;
    fc_progress_show(&export->progress, export->written, 0);
    if (held != FC_OK)
        return fc_export_is_absent(&export->absent, held) ? FC_OK : held;
    if (!export->input->directory)
        return fc_export_line_add(export->line, entry, content);
    enum fc_err err = write_file(export, entry, content);
    export->inactive += entry->entry.status != FC_STATUS_ACTIVE;
    export->written += err == FC_OK;
    export->unwritten = err != FC_OK;
    return err;
}

/* The entries that carry the governors' rules are no documents, and could not be published. */
static bool is_document(const struct fc_message_entry *entry)
{
    struct fc_hash piece;
    return !fc_carrier_piece(entry->entry.key, &piece);
}

static enum fc_err count_restricted(void *ctx, const struct fc_message_entry *entry)
{
    struct export *export = ctx;
    export->restricted += fc_restricted_kind(entry->entry.key) == FC_RESTRICTED_OFFER;
    return FC_OK;
}

static enum fc_err write_feed(struct export *export, const struct fc_hash *participant)
{
    const bool writes_files = export->input->directory != NULL;
    const struct fc_client_documents wanted = {participant, writes_files ? is_document : NULL,
                                               export, export_entry};
    enum fc_err err = fc_client_documents(export->client, &wanted);
    if (err == FC_OK && writes_files)
        err = fc_client_entries_all(export->client, participant, count_restricted, export);
    return err == FC_OK ? fc_export_line_flush(export->line) : err;
}

static void warn_of_losses(const struct export *export)
{
    if (export->inactive > 0)
        fc_cli_warn(export->cli,
                    "%" PRIu64 " deprecated, ended or revoked %s: their file names end in the "
                    "status, and fedcat publish skips them. To leave a federation, use fedcat move",
                    export->inactive, fc_cli_entries(export->inactive));
    if (export->restricted > 0)
        fc_cli_warn(export->cli,
                    "%" PRIu64 " restricted %s left out: a provider exports its own with "
                    "--restricted, and fedcat move takes them along",
                    export->restricted, export->restricted == 1 ? "offer was" : "offers were");
}

static enum fc_err export_feed(void *ctx, const struct fc_message_participant *participant)
{
    struct export *export = ctx;
    struct fc_hash id = participant->id;
    return participant->feed.version == 0 ? FC_OK : write_feed(export, &id);
}

static enum fc_exit export_all(struct export *export)
{
    const struct fc_export_line_plan plan = {export, make_line, write_line, forget_line};
    struct fc_cli *cli = export->cli;
    struct fc_hash id;
    enum fc_err err = fc_export_line_create(&plan, &export->line);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "export");
    fc_progress_start(&export->progress, cli, "documents:");
    if (export->input->participant) {
        if (fc_client_find_participant(cli, export->client, export->input->participant, &id) !=
            FC_OK) {
            return cli->status;
        }
        err = write_feed(export, &id);
    } else {
        err = fc_client_participants(export->client, export_feed, export);
    }
    int saved = errno;
    fc_progress_end(&export->progress);
    fc_export_note(cli, export->written == 1 ? "document" : "documents", export->written,
                   &export->absent);
    warn_of_losses(export);
    errno = saved;
    if (export->unwritten) {
        const char *place = export->input->directory ? export->input->directory
                            : export->input->out     ? export->input->out
                                                     : "standard output";
        return fc_cli_fail(cli, err, "%s", place);
    }
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, export->client, err, "export");
}

static enum fc_exit export_dcat(struct export *export)
{
    struct fc_cli *cli = export->cli;
    struct fc_hash id;
    struct fc_export_dcat how = {.syntax = export->input->dcat,
                                 .base = export->input->base,
                                 .profile = export->input->profile,
                                 .out = export->out};
    char *folder = NULL;
    if (export->input->participant) {
        if (fc_client_find_participant(cli, export->client, export->input->participant, &id) !=
            FC_OK) {
            return cli->status;
        }
        how.participant = &id;
    }
    if (fc_context_folder(cli, &folder) != FC_OK)
        return cli->status;
    how.contexts = folder;
    enum fc_exit status = fc_export_dcat_run(cli, export->client, &how);
    free(folder);
    return status;
}

/* `fedcat export --restricted`: a participant's own restricted offers, decrypted. */

/* `as` is as for --as. FC_EXIT_PARTLY: the output is whole, but some of its lines are errors. */
static enum fc_exit export_restricted(struct fc_cli *cli, struct fc_client *client, const char *as,
                                      FILE *out)
{
    struct fc_own_export export = {0};
    char problem[FC_TEXT_BYTES_MAX + 1] = "";
    enum fc_exit status = fc_provider_find(cli, client, &(struct fc_publisher_options){.as = as},
                                           &export.participant);
    if (status != FC_EXIT_OK)
        return status;
    while (!export.is_done) {
        struct fc_buf arguments = {0};
        struct fc_unpack in;
        fc_own_export_ask(&export, &arguments);
        enum fc_err err = fc_client_call(client, FC_VERB_OWN_EXPORT, &arguments, &in);
        if (err == FC_OK)
            err = fc_own_export_take(&export, &in);
        if (err != FC_OK)
            return fc_client_fail(cli, client, err, "cannot read the restricted offers");
        if (fwrite(export.lines.data, 1, export.lines.len, out) != export.lines.len)
            return fc_cli_fail(cli, FC_E_IO, "cannot write the export");
        if (export.problem.len > 0)
            snprintf(problem, sizeof problem, "%.*s", (int)export.problem.len,
                     (const char *)export.problem.data);
    }
    if (export.failed > 0) {
        fc_cli_warn(cli,
                    "of %" PRIu64 " restricted offers, %" PRIu64 " could not be exported; their "
                    "lines have an \"error\", such as: %s",
                    export.count, export.failed, problem);
        return FC_EXIT_PARTLY;
    }
    fc_cli_note(cli, "%" PRIu64 " restricted %s exported, unencrypted", export.count,
                export.count == 1 ? "entry" : "entries");
    return FC_EXIT_OK;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct export export = {.cli = cli, .input = &input};
    struct fc_output_file file;
    static char room[256 * 1024]; /* else the kernel is called for every page */
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK && (input.is_sheet || input.dcat == FC_DCAT_TURTLE))
        status = fc_cli_check_data_output(cli, input.out);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_client_open(cli, &export.client) != FC_OK)
        return cli->status;
    const char *path = input.out ? input.out : "-";
    enum fc_err err = fc_output_open(cli, path, input.restricted ? 0600 : 0644, &file);
    if (err == FC_OK) {
        export.out = file.draft.stream;
        (void)setvbuf(export.out, room, _IOFBF, sizeof room);
        const char *as = input.as ? input.as : input.participant;
        status = input.restricted ? export_restricted(cli, export.client, as, export.out)
                 : input.is_sheet ? fc_export_sheet(cli, export.client, input.participant,
                                                    input.sheet, input.language, export.out)
                 : input.dcat     ? export_dcat(&export)
                                  : export_all(&export);
        bool whole = status == FC_EXIT_OK || (input.restricted && status == FC_EXIT_PARTLY);
        err = fc_output_file_close(&file, whole);
    }
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s", path);
    fc_export_line_destroy(export.line);
    fc_client_close(export.client);
    if (input.directory)
        return fc_cli_done(cli, status, "directory", input.directory);
    return fc_cli_wrote(cli, status, path);
}

const struct fc_command fc_command_export = {
    .name = "export",
    .summary = "Export entries as NDJSON, files, DCAT-AP or a spreadsheet",
    .help = "NDJSON contains each entry's metadata and document. A credential in compact form "
            "(JWT) appears as a string.\n\n"
            "DCAT-AP is the format that CKAN, piveau and data.europa.eu harvest. This export lists "
            "all active and deprecated entries, each with a record of who signed it and when. "
            "Entries keep all their statements. With --profile, statements that DCAT-AP 3.0.1 does "
            "not allow are left out.\n\n"
            "A spreadsheet has the offers of one participant, by default the node's operator. You "
            "can edit it and import it again.\n\n"
            "Restricted offers are exported only with --restricted, which needs the participant's "
            "reading key.",
    .example = "fedcat export --out catalogue.ndjson",
    .writes_json = true,
    .options = options,
    .check = check,
    .run = run,
};
