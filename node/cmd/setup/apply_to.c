#include "node/cmd/setup/apply_to.h"

#include <stdlib.h>
#include <string.h>

#include "node/cmd/quorum/governance.h"
#include "node/cmd/quorum/member_client.h"
#include "node/cmd/quorum/summary.h"
#include "node/cmd/setup/enter.h"
#include "node/cmd/setup/next_steps.h"
#include "node/control/cli/client.h"
#include "node/control/cli/passphrase.h"
#include "node/os/terminal.h"
#include "node/state/home/record_file.h"
#include "store/os/file.h"

/* -- confirming the federation ----------------------------------------------------------------- */

/* The name is as trustworthy as the id, because the charter hashes to the id. */
static void show_federation(const struct fc_bootfile *boot, const char *source)
{
    struct fc_record record;
    struct fc_charter *charter = calloc(1, sizeof *charter);
    char hex[65];
    fc_hex(boot->federation.b, 32, hex);
    fprintf(stderr, "%s belongs to this federation:\n  ", source);
    if (charter && fc_record_parse(fc_buf_span(&boot->charter), &record) == FC_OK &&
        fc_charter_parse(&record, charter) == FC_OK) {
        fc_terminal_put(stderr, charter->name, FC_TEXT_BYTES_MAX, false);
        fputs("\n  ", stderr);
    }
    fprintf(stderr, "%s\n", hex);
    free(charter);
}

/* Everything else is verified against the id, so the user must confirm that. */
static enum fc_exit compare(struct fc_ask *ask, const struct fc_apply_to *input,
                            const struct fc_bootfile *boot)
{
    struct fc_hash wanted;
    struct fc_cli *cli = ask->cli;
    if (input->federation && fc_cli_hash(input->federation, &wanted) != FC_OK) {
        fc_cli_warn(
            cli, "--federation: \"%.80s\" is not a federation id: expected 64 hexadecimal digits",
            input->federation);
        return FC_EXIT_USAGE;
    }
    if (input->federation && fc_hash_eq(&wanted, &boot->federation))
        return FC_EXIT_OK;
    show_federation(boot, input->source);
    if (input->federation) {
        fc_cli_warn(cli, "refused: this federation does not match --federation");
        return FC_EXIT_REFUSED;
    }
    if (!ask->terminal) {
        fc_cli_warn(cli, "compare this id with one obtained through another channel, then pass it "
                         "with --federation");
        return FC_EXIT_USAGE;
    }
    fputs("Compare this id with one obtained through another channel, such as by phone.\n", stderr);
    if (fc_ask_yes(ask, "Do they match", false))
        return FC_EXIT_OK;
    if (ask->status == FC_EXIT_OK)
        fc_cli_warn(cli, "cancelled: nothing was created");
    return FC_EXIT_REFUSED;
}

/* -- the application --------------------------------------------------------------------------- */

/* Loads this operator's earlier application to the same federation; returns false if none. */
static bool signed_before(const char *path, const struct fc_hash *federation, struct fc_buf *out)
{
    struct fc_record_file file;
    struct fc_application *application = calloc(1, sizeof *application);
    bool found = application && fc_record_file_read(path, &file) == FC_OK;
    if (found) {
        const struct fc_record *record = fc_record_file_last(&file, FC_RECORD_APPLICATION);
        found = record && fc_application_parse(record, application) == FC_OK &&
                fc_hash_eq(&application->wanted.federation, federation);
        if (found)
            fc_buf_append(out, record->bytes.data, record->bytes.len);
        fc_record_file_finish(&file);
    }
    free(application);
    return found;
}

static enum fc_exit sign_new(struct fc_cli *cli, const struct fc_apply_to *input, const char *path,
                             const struct fc_hash *federation, struct fc_buf *out)
{
    struct fc_hash participant;
    enum fc_exit status = fc_operator_apply(cli, &input->operator, federation, out, &participant);
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = fc_file_write(path, fc_buf_span(out), 0644, false);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", path);
}

/* A node belongs to one federation. If it is already in this one, it may be running. */
static enum fc_exit enter(struct fc_cli *cli, const struct fc_apply_to *input,
                          struct fc_bootfile *boot)
{
    struct fc_bootfile old;
    bool of_it = fc_bootfile_load(&cli->home, &old) == FC_OK &&
                 fc_hash_eq(&old.federation, &boot->federation);
    fc_bootfile_finish(&old);
    if (of_it)
        return FC_EXIT_OK;
    if (fc_client_node_runs(cli)) {
        fc_cli_warn(cli, "%s: the node is running; stop it first", cli->home.path);
        return FC_EXIT_BUSY;
    }
    return fc_enter(cli, input->source, boot);
}

/* -- output ------------------------------------------------------------------------------------ */

static enum fc_exit report_json(struct fc_cli *cli, const struct fc_apply_to *input,
                                const struct fc_bootfile *boot, const char *path,
                                const struct fc_certificate *wanted)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_hash(json, "federation", &boot->federation);
    fc_json_uint(json, "nodes", boot->node_count);
    fc_json_bool(json, "charter", boot->charter.len > 0);
    fc_json_hash(json, "participant", &wanted->participant);
    fc_json_text(json, "application", path);
    fc_json_text(json, "applied_at", fc_member_is_url(input->source) ? input->source : NULL);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static enum fc_exit report(struct fc_cli *cli, const struct fc_apply_to *input,
                           const struct fc_bootfile *boot, const char *path,
                           const struct fc_buf *bytes)
{
    struct fc_record record;
    struct fc_application *application = calloc(1, sizeof *application);
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = application ? fc_record_parse(fc_buf_span(bytes), &record) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_application_parse(&record, application);
    if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", path);
    } else if (cli->json) {
        status = report_json(cli, input, boot, path, &application->wanted);
    } else {
        if (fc_member_is_url(input->source))
            printf("Submitted to %s for its governors to sign:\n", input->source);
        else
            printf("Send %s to a governor, who runs fedcat admit on it:\n", path);
        fc_summary_print(&record, NULL, stdout);
        puts("The governors will ask you for these keys to confirm that the application is yours.");
        fc_next_start(cli, fc_client_node_runs(cli));
        puts("      The node fetches its certificate automatically once they have signed;\n      "
             "until then fedcat status shows \"not admitted yet\".");
        fc_cli_note(cli,
                    "\nBack up keys/ elsewhere: you need recovery-*.key to replace a stolen key.");
    }
    free(application);
    return status;
}

/* -- entry point ------------------------------------------------------------------------------- */

static enum fc_exit ask_operator(struct fc_ask *ask, struct fc_operator *operator)
{
    fc_operator_ask(ask, operator, false);
    if (!operator->sealed && !fc_home_exists(&ask->cli->home))
        operator->sealed =
            ask->terminal && fc_ask_yes(ask, "Protect the recovery key with a passphrase", true);
    return fc_ask_end(ask);
}

static enum fc_exit nodes_to_dial(struct fc_cli *cli, struct fc_member *member,
                                  struct fc_bootfile *boot)
{
    struct fc_keyfile key;
    char *path = fc_home_path(&cli->home, "keys/node.key");
    enum fc_err err = path ? fc_keyfile_read(path, &key) : FC_E_NOMEM;
    enum fc_exit status = err == FC_OK ? fc_member_nodes(member, &key.public_key, boot)
                                       : fc_cli_fail(cli, err, "%s", path);
    free(path);
    return status;
}

static enum fc_exit apply_to(struct fc_ask *ask, struct fc_apply_to *input,
                             struct fc_bootfile *boot, struct fc_member *member, const char *path)
{
    struct fc_cli *cli = ask->cli;
    struct fc_buf application = {0};
    enum fc_exit status = FC_EXIT_OK;
    if (member || input->federation)
        status = compare(ask, input, boot);
    bool before = status == FC_EXIT_OK && !input->operator.name &&
                                           signed_before(path, &boot->federation, &application);
    if (status == FC_EXIT_OK && !before)
        status = ask_operator(ask, &input->operator);
    if (status == FC_EXIT_OK && !before)
        status = fc_operator_make(cli, &input->operator);
    if (status == FC_EXIT_OK && member)
        status = nodes_to_dial(cli, member, boot);
    if (status == FC_EXIT_OK)
        status = enter(cli, input, boot);
    if (status == FC_EXIT_OK && !before)
        status = sign_new(cli, input, path, &boot->federation, &application);
    if (status == FC_EXIT_OK && member)
        status = fc_member_hand_in(member, fc_buf_span(&application));
    if (status == FC_EXIT_OK)
        status = report(cli, input, boot, path, &application);
    fc_buf_finish(&application);
    return status;
}

enum fc_exit fc_apply_to(struct fc_cli *cli, struct fc_apply_to *input, struct fc_bootfile *boot)
{
    struct fc_member *member = NULL;
    struct fc_buf passphrase = {0};
    struct fc_ask ask;
    char *path = fc_home_path(&cli->home, "application.fcr");
    enum fc_exit status = path ? FC_EXIT_OK : fc_cli_fail(cli, FC_E_NOMEM, "cannot start");
    if (status == FC_EXIT_OK && fc_member_is_url(input->source)) {
        status = fc_member_open(cli, input->source, &member);
        if (status == FC_EXIT_OK)
            status = fc_member_federation(member, boot);
    }
    fc_ask_begin(&ask, cli);
    fc_passphrase_keep(cli, &passphrase);
    if (status == FC_EXIT_OK)
        status = apply_to(&ask, input, boot, member, path);
    fc_passphrase_forget(cli);
    fc_ask_finish(&ask);
    fc_member_close(member);
    free(path);
    return status;
}
