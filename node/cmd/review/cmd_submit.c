#include <stdlib.h>

#include "node/cmd/catalogue/hubs/submit_to_hubs.h"
#include "node/cmd/review/internal.h"
#include "node/control/cli/bundle.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/mistyped_option.h"
#include "node/governance/member_client.h"
#include "node/governance/summary/record_summary.h"
#include "node/governance/rotation_guard.h"
#include "store/util/os/file.h"

/* `submit FILE...`: hands records and signed deltas to this node, which passes them on. */
struct input {
    char **paths;
    int count;
    bool allow_rival;
    const char *urls[FC_SUBMIT_HUBS_MAX];
    uint32_t url_count;
};

static const struct fc_option options[] = {
    {"allow-rival", 0, NULL,
     "Submit a charter although its predecessor already has another successor; this halts "
     "governance",
     FC_FLAG(allow_rival)},
    {"to", 0, "URL",
     "Send the changes that were signed on this machine to the hub at this URL, instead of "
     "submitting files (may be repeated)",
     FC_TEXTS(urls, url_count)},
    FC_ARGUMENTS(paths, count, NULL),
    {0}};

static void check_options(struct argp_state *state)
{
    const struct input *input = state->input;
    if (input->count == 0 && input->url_count == 0)
        argp_error(state, "missing argument: the files to submit, or --to URL");
    if (input->url_count > 0 && (input->count > 0 || input->allow_rival))
        argp_error(state, "--to sends this home's own versions, and takes no files");
    if (input->count > 0 && fc_member_is_url(input->paths[0]))
        argp_error(state, "to send your offers to a hub, write --to before its URL");
}

static enum fc_exit print_taken(struct fc_cli *cli, const char *path, const char *kind,
                                const struct fc_record_file *file, const enum fc_submitted *became)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "file", path);
    fc_json_text(json, "taken", kind);
    fc_json_array(json, "records");
    for (size_t i = 0; file && i < file->count; i++) {
        if (became[i] == FC_SUBMITTED_NOT)
            continue;
        fc_json_object(json, NULL);
        fc_json_text(json, "type", fc_record_type_name(file->records[i].type));
        fc_json_hash(json, "hash", &file->records[i].hash);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

/* Whether the node has not applied the delta, because it lacks documents. */
static bool is_held(struct fc_unpack *answer)
{
    fc_unpack_array(answer, 2, 2);
    (void)fc_unpack_uint(answer, UINT64_MAX);
    return fc_unpack_uint(answer, 1) == 1;
}

static enum fc_exit send_delta(struct fc_cli *cli, const char *path, const struct fc_bundle *bundle)
{
    struct fc_client *client = NULL;
    struct fc_buf arguments = {0};
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    fc_pack_array(&arguments, 2);
    fc_pack_bin(&arguments, bundle->delta);
    fc_message_put_contents(&arguments, bundle->contents, bundle->content_count);
    enum fc_exit status = FC_EXIT_OK;
    struct fc_unpack answer;
    enum fc_err err = fc_client_call(client, FC_VERB_SUBMIT_DELTA, &arguments, &answer);
    if (err == FC_E_KNOWN)
        fc_cli_note(cli, "%s: already stored", path);
    else if (err != FC_OK)
        status = fc_client_fail(cli, client, err, path);
    else if (is_held(&answer))
        status = fc_client_fail(cli, client, FC_E_MISSING, path);
    else if (cli->json)
        status = print_taken(cli, path, "delta", NULL, NULL);
    else
        fc_cli_note(cli, "%s: accepted", path);
    fc_client_close(client);
    return status;
}

static enum fc_exit submit_delta(struct fc_cli *cli, const char *path, struct fc_span bytes)
{
    struct fc_bundle bundle;
    enum fc_err err = fc_bundle_parse(bytes, &bundle);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);
    enum fc_exit status = FC_EXIT_USAGE;
    if (bundle.is_signed)
        status = send_delta(cli, path, &bundle);
    else
        fc_cli_warn(cli, "%s is not signed yet: run fedcat sign %s on the machine with the key",
                    path, path);
    fc_bundle_finish(&bundle);
    return status;
}

/* Each record is told: taken in, held already, or why not. */
static enum fc_exit submit_all(struct fc_cli *cli, const char *path,
                               const struct fc_record_file *file, bool allow_rival)
{
    enum fc_submitted *became = calloc(file->count, sizeof *became);
    char line[FC_RECORD_LINE_BYTES];
    struct fc_ledger *ledger = NULL;
    size_t held = 0;
    if (!became)
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", path);
    enum fc_exit status = fc_rotation_submit(cli, fc_buf_span(&file->bytes), allow_rival, became);
    for (size_t i = 0; i < file->count; i++) {
        const struct fc_record *record = &file->records[i];
        held += became[i] != FC_SUBMITTED_NOT;
        if (became[i] != FC_SUBMITTED_NEW || cli->json || cli->quiet)
            continue;
        fc_cli_note(cli, "%s: accepted", fc_record_line(record, line));
        if (record->type != FC_RECORD_REVOCATION && record->type != FC_RECORD_TAKEDOWN)
            continue;
        if (!ledger)
            fc_governance_try(cli, NULL, &ledger);
        fputs("    ", stderr);
        fc_summary_print(record, ledger, stderr);
    }
    fc_ledger_destroy(ledger);
    if (cli->json && held > 0) {
        enum fc_exit printed = print_taken(cli, path, "records", file, became);
        status = status == FC_EXIT_OK ? printed : status;
    }
    free(became);
    return status;
}

static enum fc_exit submit_records(struct fc_cli *cli, const char *path, struct fc_buf *bytes,
                                   bool allow_rival)
{
    struct fc_record_file file = {.bytes = *bytes};
    *bytes = (struct fc_buf){0};
    enum fc_exit status = FC_EXIT_USAGE;
    enum fc_err err = fc_record_file_split(&file);
    if (err != FC_OK)
        status = fc_governance_unread(cli, err, path);
    else if (fc_record_file_last(&file, FC_RECORD_APPLICATION))
        fc_cli_warn(cli, "%s is an application: send it to a governor, who runs fedcat review",
                    path);
    else
        status = submit_all(cli, path, &file, allow_rival);
    fc_record_file_finish(&file);
    return status;
}

enum fc_exit fc_submit_file(struct fc_cli *cli, const char *path, bool allow_rival)
{
    struct fc_buf bytes = {0};
    enum fc_err err = fc_file_read(path, FC_RECORD_FILE_BYTES_MAX, &bytes);
    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s", path);
    else if (fc_bundle_is(fc_buf_span(&bytes)))
        status = submit_delta(cli, path, fc_buf_span(&bytes));
    else
        status = submit_records(cli, path, &bytes, allow_rival);
    fc_buf_finish(&bytes);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK && input.url_count > 0)
        return fc_submit_to_hubs(cli, input.urls, input.url_count);
    if (status == FC_EXIT_OK)
        status = fc_mistyped_option_check_paths(cli, input.paths, input.count);
    for (int i = 0; i < input.count && status == FC_EXIT_OK; i++)
        status = fc_submit_file(cli, input.paths[i], input.allow_rival);
    return status;
}

const struct fc_command fc_command_submit = {
    .name = "submit",
    .args = "[FILE...]",
    .summary = "Submit signed files to this node, or your offers to a hub",
    .help = "Accepts charters, certificates, revocations and takedowns that have all required "
            "signatures. It also accepts deltas written by fedcat sign.\n\n"
            "With --to, a provider publishes through hubs without running a node. The command "
            "fetches the provider's certificate, and checks that no hub has a version of the feed "
            "that this machine lacks. It then sends everything that fedcat publish, fedcat import "
            "and fedcat source run have signed on this machine. Run it every hour, so that the "
            "feed gets its heartbeats.",
    .example = "fedcat submit nimbus-certificate.fcr",
    .options = options,
    .check = check_options,
    .run = run,
};
