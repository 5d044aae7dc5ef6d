#include "node/cmd/node/setup/apply_to.h"

#include <stdlib.h>
#include <string.h>

#include "node/cmd/node/setup/next_steps.h"
#include "node/cmd/node/setup/renewal.h"
#include "node/cmd/review/quorum/governance.h"
#include "node/cmd/review/quorum/summary.h"
#include "node/control/cli/client.h"
#include "node/control/cli/passphrase.h"
#include "node/state/pending/outbox.h"
#include "store/util/os/file.h"

/* -- the application --------------------------------------------------------------------------- */

static enum fc_exit sign_new(struct fc_cli *cli, const struct fc_operator *operator,
                             const char * path, const struct fc_hash *federation,
                             struct fc_buf *out)
{
    struct fc_hash participant;
    enum fc_exit status = fc_operator_apply(cli, operator, federation, out, &participant);
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = fc_file_write(path, fc_buf_span(out), 0644, false);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", path);
}

/* -- output ------------------------------------------------------------------------------------ */

static bool was_submitted(const struct fc_join_address *address)
{
    return address->kind == FC_JOIN_URL && address->status == FC_EXIT_OK;
}

/* The first URL that accepted the application; NULL if none did. */
static const char *submitted_to(const struct fc_join *join)
{
    for (size_t i = 0; i < join->count; i++)
        if (was_submitted(&join->addresses[i]))
            return join->addresses[i].text;
    return NULL;
}

static enum fc_exit report_json(const struct fc_join *join, const char *path,
                                const struct fc_certificate *wanted)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_join_json(join, json);
    fc_json_hash(json, "participant", &wanted->participant);
    fc_json_text(json, "application", path);
    fc_json_text(json, "applied_at", submitted_to(join));
    fc_json_text(json, "apply_at", join->url[0] ? join->url : NULL);
    fc_json_end(json);
    return fc_cli_print_json(join->cli, json);
}

/* A URL from a seed is only suggested: anyone who can forge a DNS answer may have chosen it. */
static void print_destination(const struct fc_join *join, const char *path)
{
    const char *separator = "Submitted to";
    if (!submitted_to(join)) {
        if (join->url[0])
            printf("To submit the application online, run: fedcat join %s\nOr use the file. ",
                   join->url);
        printf("Send %s to a governor, who runs fedcat admit on it:\n", path);
        return;
    }
    for (size_t i = 0; i < join->count; i++) {
        if (was_submitted(&join->addresses[i])) {
            printf("%s %s", separator, join->addresses[i].text);
            separator = " and";
        }
    }
    puts(" for its governors to sign:");
}

static enum fc_exit report(const struct fc_join *join, const char *path, const struct fc_buf *bytes,
                           const struct fc_participant *member)
{
    struct fc_cli *cli = join->cli;
    struct fc_record record;
    struct fc_application *application = calloc(1, sizeof *application);
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = application ? fc_record_parse(fc_buf_span(bytes), &record) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_application_parse(&record, application);
    if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", path);
    } else if (cli->json) {
        status = report_json(join, path, &application->wanted);
    } else if (member->certificate) {
        print_destination(join, path);
        printf("%s %.*s\n",
               member->revocation ? "readmit the revoked participant" : "renew the certificate of",
               (int)application->wanted.name.len, (const char *)application->wanted.name.data);
    } else {
        print_destination(join, path);
        fc_summary_print(&record, NULL, stdout);
        puts("The governors will ask you for these keys to confirm that the application is yours.");
        fc_next_start(cli, fc_client_node_runs(cli));
        puts("      The node fetches its certificate automatically once they have signed;\n      "
             "until then fedcat status shows \"not admitted yet\".");
        fflush(stdout);
        fc_cli_note(cli, "\nOnce you are admitted, store the recovery key off this machine: you "
                         "need it to replace a lost or stolen feed key.");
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

static enum fc_exit apply_to(struct fc_join *join, struct fc_ask *ask, struct fc_operator *operator,
                             const char * path)
{
    struct fc_cli *cli = ask->cli;
    const struct fc_hash *federation = &join->boot.federation;
    struct fc_buf application = {0};
    struct fc_renewal renewal;
    enum fc_exit status = fc_renewal_begin(&renewal, cli, federation, operator);
    bool before = status == FC_EXIT_OK && fc_renewal_reuse(&renewal, operator, path, &application);
    if (status == FC_EXIT_OK && !before) {
        fc_renewal_ask_key(&renewal, ask, operator);
        status = ask_operator(ask, operator);
    }
    if (status == FC_EXIT_OK && !before)
        status = fc_operator_make(cli, operator);
    if (status == FC_EXIT_OK)
        status = fc_join_enter(join);
    if (status == FC_EXIT_OK && !before)
        status = sign_new(cli, operator, path, federation, &application);
    if (status == FC_EXIT_OK)
        status = fc_join_submit(join, fc_buf_span(&application));
    if (status == FC_EXIT_OK && submitted_to(join) &&
        fc_outbox_set_sponsor(&cli->home, submitted_to(join)) != FC_OK)
        fc_cli_warn(cli, "cannot write to %s/forwarding", cli->home.path);
    if (status == FC_EXIT_OK)
        status = report(join, path, &application, &renewal.member);
    fc_renewal_finish(&renewal);
    fc_buf_finish(&application);
    return status;
}

enum fc_exit fc_apply_to(struct fc_join *join, struct fc_ask *ask, struct fc_operator *operator)
{
    struct fc_cli *cli = join->cli;
    struct fc_buf passphrase = {0};
    char *path = fc_home_path(&cli->home, "application.fcr");
    if (!path)
        return fc_cli_fail(cli, FC_E_NOMEM, "cannot start");
    fc_passphrase_keep(cli, &passphrase);
    enum fc_exit status = apply_to(join, ask, operator, path);
    fc_passphrase_forget(cli);
    free(path);
    return status;
}
