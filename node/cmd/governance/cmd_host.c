/* `fedcat host`: prepares many participants for hosting on this node, from a spreadsheet. For each
 * row that is not yet a member, it creates a feed key, a recovery key and an application. All
 * applications go into one file, for the governors to sign. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/output_files.h"
#include "node/control/cli/passphrase.h"
#include "node/formats/sheet/headings.h"
#include "node/governance/application.h"
#include "node/governance/governance.h"
#include "node/governance/hosted_csv.h"
#include "store/util/os/file.h"

struct input {
    const char *encoding;
    const char *path, *out;
    bool sealed;
};

static const struct fc_option options[] = {
    {"encoding", 0, "NAME", "Encoding of a CSV file, such as windows-1250 (default: detected)",
     FC_TEXT(encoding)},
    {"out", 'o', "FILE", "Output file for the applications (default: applications.fcr)",
     FC_TEXT(out)},
    {"seal", 's', nullptr, "Protect all new recovery keys with one passphrase", FC_FLAG(sealed)},
    FC_ARGUMENT(path, "missing argument: the CSV file of participants"),
    {0}};

/* -- keys -------------------------------------------------------------------------------------- */

/* Creates keys/KIND-NAME.key unless it exists. A `sealed` key is protected by a passphrase. Sets
 * `*created` only for a new key. */
static enum fc_exit ensure_key(struct fc_cli *cli, enum fc_key_kind kind, const char *name,
                               bool sealed, bool *created)
{
    struct fc_key public_key;
    char *path = nullptr;
    enum fc_exit status = fc_cli_key_path(cli, fc_key_kind_name(kind), name, &path);
    if (status == FC_EXIT_OK && access(path, F_OK) != 0)
        *created = fc_passphrase_create_key(cli, path, kind, sealed, &public_key, &status) == FC_OK;
    free(path);
    return status;
}

static void delete_key(struct fc_cli *cli, enum fc_key_kind kind, const char *name)
{
    char *path = nullptr;
    if (fc_cli_key_path(cli, fc_key_kind_name(kind), name, &path) == FC_EXIT_OK)
        fc_keyfile_discard(path);
    free(path);
}

/* Deletes the new keys after a row failed. This is safe because no application has been written. */
static void delete_new_keys(struct fc_cli *cli, const struct fc_hosted *item)
{
    if (item->feed_made)
        delete_key(cli, FC_KEY_FEED, item->key);
    if (item->recovery_made)
        delete_key(cli, FC_KEY_RECOVERY, item->key);
}

/* -- applications ------------------------------------------------------------------------------ */

static enum fc_exit append_application(struct fc_cli *cli, const struct fc_ledger *ledger,
                                       struct fc_hosted *item, struct fc_buf *out)
{
    char *feed = nullptr, *recovery = nullptr;
    enum fc_exit status = fc_cli_key_path(cli, "feed", item->key, &feed);
    if (status == FC_EXIT_OK)
        status = fc_cli_key_path(cli, "recovery", item->key, &recovery);
    const struct fc_applicant applicant = {
        .name = item->name,
        .country = item->country,
        .url = item->url,
        .federation = fc_ledger_charter_version(ledger, 1)->record.hash,
        .feed = feed,
        .recovery = recovery,
        .ledger = nullptr, /* fc_hosted_read found no participant with this recovery key */
    };
    if (status == FC_EXIT_OK)
        status = fc_application_make(cli, &applicant, out, &item->participant);
    free(feed);
    free(recovery);
    return status;
}

/* Creates the keys and the application of each row that is not yet a member, and writes the
 * applications. An item's `key` is the name of its key files. After any failure, all new keys are
 * deleted again. */
static enum fc_exit host_all(struct fc_cli *cli, const struct input *input,
                             const struct fc_ledger *ledger, struct fc_hosted_list *list)
{
    struct fc_buf applications = {};
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < list->count && status == FC_EXIT_OK; i++) {
        if (list->items[i].member)
            continue;
        struct fc_hosted *item = &list->items[i];
        status = ensure_key(cli, FC_KEY_FEED, item->key, false, &item->feed_made);
        if (status == FC_EXIT_OK)
            status =
                ensure_key(cli, FC_KEY_RECOVERY, item->key, input->sealed, &item->recovery_made);
        if (status == FC_EXIT_OK)
            status = append_application(cli, ledger, item, &applications);
    }

    if (status == FC_EXIT_OK && applications.len > 0) {
        enum fc_err err = fc_buf_check(&applications);
        if (err == FC_OK)
            err = fc_output_write(cli, ledger, input->out, fc_buf_span(&applications), 0644);
        status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", input->out);
    }

    for (size_t i = 0; i < list->count && status != FC_EXIT_OK; i++)
        delete_new_keys(cli, &list->items[i]);
    fc_buf_finish(&applications);
    return status;
}

/* -- the command ------------------------------------------------------------------------------- */

static enum fc_exit report(struct fc_cli *cli, const struct input *input,
                           const struct fc_hosted_list *list)
{
    /* Without --json, `json` is NULL and the fc_json calls do nothing. */
    struct fc_json *json = cli->json ? fc_json_create() : nullptr;
    size_t applied = 0;
    fc_json_object(json, nullptr);
    fc_json_array(json, "participants");
    for (size_t i = 0; i < list->count; i++) {
        const struct fc_hosted *item = &list->items[i];
        if (!item->member)
            applied++;
        fc_json_object(json, nullptr);
        fc_json_text(json, "name", item->name);
        fc_json_hash(json, "participant", &item->participant);
        fc_json_text(json, "keys", item->key);
        fc_json_bool(json, "member", item->member);
        fc_json_end(json);
        if (!cli->json && !item->member)
            printf("%s\n    publishes with --as %s\n", item->name, item->key);
    }
    fc_json_end(json);
    fc_json_text(json, "file", applied > 0 ? input->out : nullptr);
    fc_json_end(json);

    if (cli->json)
        return fc_cli_print_json(cli, json);
    printf("%zu applying, %zu already admitted\n", applied, list->count - applied);
    if (applied > 0)
        printf("Wrote %s: governors sign it with\n  fedcat review %s\n", input->out, input->out);
    return FC_EXIT_OK;
}

static enum fc_exit read_table(struct fc_cli *cli, const char *path, const char *encoding,
                               struct fc_workbook *table)
{
    struct fc_buf bytes = {};
    const struct fc_workbook_options read_options = {.encoding = encoding,
                                                     .is_heading = fc_heading_is_known};
    enum fc_err err = fc_file_read(path, FC_WORKBOOK_BYTES_MAX, &bytes);
    if (err == FC_OK)
        err = fc_workbook_read(fc_buf_span(&bytes), &read_options, table);
    fc_buf_finish(&bytes);
    if (err == FC_OK && table->guessed_encoding)
        fc_cli_note(cli,
                    "%s is not UTF-8 and was read as %s: if names look wrong, specify --encoding",
                    path, table->guessed_encoding);
    if (err == FC_OK)
        return FC_EXIT_OK;
    if (!table->error.code)
        return fc_cli_fail(cli, err, "%s", path);
    if (table->error.row)
        fc_cli_warn(cli, "%s: row %u: %s", path, table->error.row, table->error.message);
    else
        fc_cli_warn(cli, "%s: %s", path, table->error.message);
    return FC_EXIT_USAGE;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.out = "applications.fcr"};
    struct fc_workbook table = {};
    struct fc_hosted_list list = {};
    struct fc_ledger *ledger = nullptr;
    struct fc_buf passphrase = {};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;

    /* Cache the passphrase, so that --seal asks only once for all keys. */
    fc_passphrase_keep(cli, &passphrase);
    status = read_table(cli, input.path, input.encoding, &table);
    if (status == FC_EXIT_OK)
        status = fc_governance_open(cli, nullptr, &ledger);
    /* This call only checks that there is a charter, and sets `status` if there is none. */
    if (status == FC_EXIT_OK)
        (void)fc_governance_charter(cli, ledger, &status);
    if (status == FC_EXIT_OK)
        status = fc_hosted_read(cli, input.path, &table, ledger, &list);
    if (status == FC_EXIT_OK)
        status = host_all(cli, &input, ledger, &list);
    if (status == FC_EXIT_OK)
        status = report(cli, &input, &list);

    fc_passphrase_forget(cli);
    fc_hosted_finish(&list);
    fc_workbook_finish(&table);
    fc_ledger_destroy(ledger);
    return status;
}

const struct fc_command fc_command_host = {
    .name = "host",
    .args = "TABLE",
    .summary = "Host many participants on this node, from a spreadsheet",
    .help = "TABLE is a CSV, XLSX or ODS file with one participant per row, and the columns name, "
            "country and url. The headings may be in any EU language.\n\n"
            "Each participant gets a feed key, a recovery key and an application. Governors sign "
            "all the applications at once with fedcat review.\n\n"
            "If any row has an error, the error is reported and nothing is created. Running the "
            "command again adds the new rows.",
    .example = "fedcat host participants.csv && fedcat review applications.fcr",
    .options = options,
    .run = run,
};
