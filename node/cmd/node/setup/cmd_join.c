/* `join`: adds a node to a federation, or gives it more peers to dial. */
#include <stdlib.h>
#include <string.h>

#include "node/cmd/node/control_report.h"
#include "node/cmd/node/setup/join_addresses.h"
#include "node/cmd/node/setup/next_steps.h"
#include "node/cmd/node/setup/operator_details.h"
#include "node/control/cli/client.h"
#include "node/control/cli/passphrase.h"
#include "node/governance/governance.h"
#include "node/governance/identity.h"
#include "node/governance/summary/record_summary.h"
#include "node/state/config/config.h"
#include "node/state/pending/outbox.h"
#include "store/core/ledger/ledger.h"
#include "store/util/os/file.h"

struct input {
    char **addresses;
    int count;
    const char *federation, *charter;
    struct fc_operator operator;
};

/* Says who controls the federation. This asks the node, and so follows fc_join_enter: the first
 * charter, which is all that is known before, may have been replaced. An endpoint or a DNS seed
 * brings no charter, and nothing is said. Like other notes, it goes to standard error. */
static void note_control(struct fc_cli *cli)
{
    struct fc_client *client = NULL;
    struct fc_control_report control = {0};
    if (cli->quiet || cli->json)
        return;
    if (fc_client_open(cli, &client) == FC_OK)
        fc_control_report_fetch(client, &cli->home, &control);
    fc_client_close(client);
    if (control.sentence[0])
        fc_cli_note(cli, "governors   %s", control.sentence);
}

static enum fc_exit report(struct fc_cli *cli, const struct fc_join_request *join)
{
    const struct fc_bootfile *boot = &join->boot;
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_join_json(join, json);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    printf("federation %s\n", fc_hex_of(&boot->federation));
    note_control(cli);
    if (boot->node_count + boot->seed_count == 0)
        fc_cli_note(cli,
                    "0 nodes to dial: this is the first node, or its peers must connect to it");
    else
        fc_cli_note(cli, "%u node%s to dial and %u DNS seed%s; %s", boot->node_count,
                    boot->node_count == 1 ? "" : "s", boot->seed_count,
                    boot->seed_count == 1 ? "" : "s",
                    fc_client_node_runs(cli) ? "see fedcat status"
                                             : "peers will accept this node once a member has added it (fedcat node add), or the governors have admitted its operator (fedcat apply)");
    return FC_EXIT_OK;
}

/* Whether the home's own keys have been used for an application, or are a member's. */
static bool has_applied(struct fc_cli *cli)
{
    struct fc_config *config = NULL;
    struct fc_ledger *ledger = NULL;
    struct fc_participant member;
    if (fc_home_has(&cli->home, "application.fcr"))
        return true;
    if (fc_config_load(&cli->home, &config, NULL) != FC_OK)
        return false;
    fc_governance_try(cli, NULL, &ledger);
    const bool is_member = fc_identity_by_name(ledger, &cli->home, config->operator_name, &member);
    fc_ledger_destroy(ledger);
    fc_config_free(config);
    return is_member;
}

/* Whether to create the node and apply, rather than only store the addresses. In an existing home,
 * --federation only checks the id, as for an operator's second node. A home that has applied
 * before submits its application again. */
static bool applies(struct fc_cli *cli, const struct input *input)
{
    bool seed = false;
    for (int i = 0; i < input->count; i++) {
        enum fc_join_kind kind = fc_join_kind_of(input->addresses[i]);
        if (kind == FC_JOIN_URL)
            return true;
        seed = seed || kind == FC_JOIN_SEED;
    }
    if (input->operator.name)
        return true;
    if (fc_home_exists(&cli->home))
        return !seed && input->federation && has_applied(cli);
    return seed || input->federation;
}

static const struct fc_option join_options[] = {
    {"federation", 'f', "ID", "The expected federation id, obtained through another channel",
     FC_TEXT(federation)},
    FC_JOIN_CHARTER_OPTION(charter),
    FC_OPERATOR_OPTIONS,
    FC_ARGUMENTS(addresses, count,
                 "missing argument: a member node's URL (such as https://node.example), a "
                 "bootstrap file, a DNS seed (dns:NAME), a charter file or an endpoint"),
    {0}};

/* Joining an existing federation: creates the node and its store, then submits the operator's
 * application or writes it to a file. */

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
static const char *submitted_to(const struct fc_join_request *join)
{
    for (size_t i = 0; i < join->count; i++)
        if (was_submitted(&join->addresses[i]))
            return join->addresses[i].text;
    return NULL;
}

static enum fc_exit report_json(const struct fc_join_request *join, const char *path,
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
static void print_destination(const struct fc_join_request *join, const char *path)
{
    const char *separator = "Submitted to";
    if (!submitted_to(join)) {
        if (join->url[0])
            printf("To submit the application online, run: fedcat join %s\nOr use the file. ",
                   join->url);
        printf("Send %s to a governor, who runs fedcat review on it:\n", path);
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

static enum fc_exit report_application(const struct fc_join_request *join, const char *path,
                                       const struct fc_buf *bytes,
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
        if (application->wanted.endpoint_count == 0 && submitted_to(join))
            printf("Or, to publish without running a node, once they have signed:\n"
                   "  fedcat submit --to %s\n", submitted_to(join));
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

/* Renewal: running `join` again on a node whose operator has applied or is a member. */

struct fc_renewal {
    struct fc_hash federation;
    struct fc_ledger *ledger;     /* NULL: the node has no records */
    struct fc_participant member; /* certificate NULL: the operator is not known as a member */
    bool key_away;                /* the node exists, and its recovery key is not in keys/ */
    bool name_given;
    char name[FC_TEXT_BYTES_MAX + 1], country[3], url[FC_TEXT_BYTES_MAX + 1];
};

static void default_to(const char **value, struct fc_span text, char *copy, size_t bytes)
{
    if (*value)
        return;
    snprintf(copy, bytes, "%.*s", (int)text.len, (const char *)text.data);
    *value = copy;
}

static enum fc_exit refuse_additional_node(struct fc_cli *cli, const struct fc_participant *owner)
{
    struct fc_span name = owner->certificate->certificate.name;
    fc_cli_warn(cli,
                "this node belongs to the member \"%.*s\" but does not have its feed key or "
                "recovery key: renew on the node that has the feed key. To add peers here, run "
                "fedcat join with only a bootstrap file",
                (int)name.len, (const char *)name.data);
    return FC_EXIT_REFUSED;
}

/* Looks the operator up. For a member, fills in the details that `operator` lacks; they then point
 * into `renewal`. Refuses a member's additional node, whose own keys are not the member's. Prints
 * any error. Call fc_renewal_finish even after a failure. */
static enum fc_exit renewal_begin(struct fc_renewal *renewal, struct fc_cli *cli,
                                  const struct fc_hash *federation, struct fc_operator *operator)
{
    struct fc_config *config = NULL;
    struct fc_participant owner;
    *renewal =
        (struct fc_renewal){.federation = *federation, .name_given = operator->name != NULL };
    /* An invalid configuration is reported when the application is signed. */
    if (!fc_home_exists(&cli->home) || fc_config_load(&cli->home, &config, NULL) != FC_OK)
        return FC_EXIT_OK;
    fc_governance_try(cli, NULL, &renewal->ledger);
    renewal->key_away = !fc_identity_has_key(&cli->home, "recovery", config->operator_name);
    bool member =
        fc_identity_by_name(renewal->ledger, &cli->home, config->operator_name, &renewal->member);
    fc_config_free(config);
    if (!member) {
        struct fc_key node_key = fc_identity_key(&cli->home, "node", "");
        return fc_identity_by_node(renewal->ledger, &cli->home, &node_key, &owner) && !operator->recovery
                   ? refuse_additional_node(cli, &owner)
                   : FC_EXIT_OK;
    }
    const struct fc_certificate *held = &renewal->member.certificate->certificate;
    default_to(&operator->name, held->name, renewal->name, sizeof renewal->name);
    default_to(&operator->country, held->country, renewal->country, sizeof renewal->country);
    default_to(&operator->url, held->url, renewal->url, sizeof renewal->url);
    return FC_EXIT_OK;
}

static bool agrees(const char *given, struct fc_span applied)
{
    return !given || fc_span_eq(fc_span_str(given), applied);
}

/* An application from before a recovery is still good, because a renewal keeps the current feed
 * key. After conflicting recoveries it is not: the governors would certify the key that it names.
 */
static bool is_current(const struct fc_renewal *renewal, const struct fc_operator *operator,
                       const struct fc_certificate * applied)
{
    const struct fc_participant *member = &renewal->member;
    if (member->certificate &&
        (member->recovery_frozen || !fc_hash_eq(&member->id, &applied->participant) ||
         !fc_key_eq(&member->certificate->certificate.node_key, &applied->node_key)))
        return false;
    return fc_hash_eq(&applied->federation, &renewal->federation) &&
           agrees(operator->name, applied->name) && agrees(operator->country, applied->country) &&
           agrees(operator->url, applied->url);
}

/* Appends the earlier application at `path` if it can be submitted again, which needs no key. */
static bool renewal_reuse(const struct fc_renewal *renewal, const struct fc_operator *operator,
                          const char * path, struct fc_buf *out)
{
    struct fc_record_file file;
    struct fc_application application;
    bool sign_anew = operator->recovery ||(renewal->name_given && !renewal->key_away);
    if (sign_anew || fc_record_file_read(path, &file) != FC_OK)
        return false;
    const struct fc_record *record = fc_record_file_last(&file, FC_RECORD_APPLICATION);
    bool found = record && fc_application_parse(record, &application) == FC_OK &&
                 is_current(renewal, operator, & application.wanted);
    if (found)
        fc_buf_append(out, record->bytes.data, record->bytes.len);
    fc_record_file_finish(&file);
    return found;
}

/* On a terminal, asks for the recovery key's file if it is needed. */
static void renewal_ask_key(const struct fc_renewal *renewal, struct fc_ask *ask,
                            struct fc_operator *operator)
{
    static const struct fc_question file = {
        "--recovery", "The recovery key is not on this machine. Path of its file", NULL, NULL};
    if (renewal->key_away && ask->terminal)
        fc_ask_text(ask, &file, &operator->recovery);
}

static enum fc_exit apply_to(struct fc_join_request *join, struct fc_ask *ask,
                             struct fc_operator *operator, const char * path)
{
    struct fc_cli *cli = ask->cli;
    const struct fc_hash *federation = &join->boot.federation;
    struct fc_buf application = {0};
    struct fc_renewal renewal;
    enum fc_exit status = renewal_begin(&renewal, cli, federation, operator);
    bool before = status == FC_EXIT_OK && renewal_reuse(&renewal, operator, path, &application);
    if (status == FC_EXIT_OK && !before) {
        renewal_ask_key(&renewal, ask, operator);
        status = ask_operator(ask, operator);
    }
    if (status == FC_EXIT_OK && !before)
        status = fc_operator_make(cli, operator);
    if (status == FC_EXIT_OK)
        status = fc_join_enter(join);
    if (status == FC_EXIT_OK)
        note_control(cli);
    if (status == FC_EXIT_OK && !before)
        status = sign_new(cli, operator, path, federation, &application);
    if (status == FC_EXIT_OK)
        status = fc_join_submit(join, fc_buf_span(&application));
    if (status == FC_EXIT_OK && submitted_to(join) &&
        fc_outbox_set_sponsor(&cli->home, submitted_to(join)) != FC_OK)
        fc_cli_warn(cli, "cannot write to %s/forwarding", cli->home.path);
    if (status == FC_EXIT_OK)
        status = report_application(join, path, &application, &renewal.member);
    fc_ledger_destroy(renewal.ledger);
    fc_buf_finish(&application);
    return status;
}

/* A repeated call keeps existing files and resubmits the same application. Prints any error. */
static enum fc_exit fc_apply_to(struct fc_join_request *join, struct fc_ask *ask,
                                struct fc_operator *operator)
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

static enum fc_exit run_join(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct fc_join_request join;
    struct fc_ask ask;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    fc_ask_begin(&ask, cli);
    bool is_new = !fc_home_exists(&cli->home);
    bool apply = applies(cli, &input) || (is_new && ask.terminal);
    if (!apply && is_new) {
        fc_cli_warn(cli,
                    "%s: no node found; to create one and apply, add --name, --country and --url, "
                    "or run fedcat init first",
                    cli->home.path);
        return FC_EXIT_MISSING;
    }
    status = fc_join_open(&join, cli, input.addresses, (size_t)input.count, input.federation,
                          input.charter);
    if (status == FC_EXIT_OK)
        status = fc_join_confirm(&join, &ask);
    if (status == FC_EXIT_OK)
        status = apply ? fc_apply_to(&join, &ask, &input.operator) : fc_join_enter(&join);
    if (status == FC_EXIT_OK && !apply)
        status = report(cli, &join);
    if (status == FC_EXIT_OK && !ask.terminal && !input.federation && !cli->quiet && !cli->json)
        fc_join_show_federation(&join); /* nobody was asked to confirm it */
    fc_ask_finish(&ask);
    fc_join_close(&join);
    return status;
}

const struct fc_command fc_command_join = {
    .name = "join",
    .args = "ADDRESS...",
    .summary = "Create this node and apply to join a federation",
    .help = "An ADDRESS says where to find the federation. It is the URL of a member's web page, a "
            "bootstrap file (see fedcat bootstrap), a DNS seed (dns:NAME or "
            "dns://SERVER-IP:PORT/NAME), a file with the federation's first charter, or "
            "tcp://HOST:PORT#NODE-KEY@FEDERATION-ID. All addresses must belong to one federation. "
            "The node uses the peers from all of them. An address that fails is reported and "
            "skipped.\n\n"
            "The command applies for membership if you give a URL or --name. If you have no node "
            "yet, it also applies if you give a DNS seed or --federation, or run it at a terminal. "
            "It prompts for missing options, creates the keys and the configuration, writes the "
            "application to a file, and submits it to each URL.\n\n"
            "If you already have a node, and give neither a URL nor --name, the command only tells "
            "the node which federation to join and which peers to connect to. That also works "
            "while the node is running. There is one exception: if the node has applied before, "
            "--federation without a DNS seed makes it apply again.\n\n"
            "To submit the application again, or to renew your certificate, run the command again. "
            "It may need your recovery key to sign a new application. If that key is not in keys/, "
            "name it with --recovery.",
    .example = "fedcat join https://catalogue.nimbus.example dns:seed.nimbus.example",
    .options = join_options,
    .home = FC_HOME_NEW_NODE,
    .run = run_join,
};
