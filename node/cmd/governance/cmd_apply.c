#include <stdlib.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/output_files.h"
#include "node/governance/application.h"
#include "node/governance/governance.h"
#include "node/state/config/public_address.h"

/* `apply`: a request for a certificate, signed by the keys it names, as a file for governors. */
struct input {
    const char *key_name, *feed, *recovery, *name, *country, *url, *node_key, *federation, *out,
        *participant;
    const char *endpoints[FC_ENDPOINTS_MAX];
    uint32_t endpoint_count;
};

static const struct fc_option options[] = {
    {"name", 'n', "LEGAL NAME", "The participant's legal name", FC_TEXT(name)},
    {"country", 0, "CC", "The participant's country code, two capital letters", FC_TEXT(country)},
    {"url", 0, "DID|URL", "The participant's website URL or DID", FC_TEXT(url)},
    {"keys", 'k', "NAME", "Name of the feed and recovery keys in keys/ (default: operator)",
     FC_TEXT(key_name)},
    {"feed", 0, "FILE", "Feed key file, if the key is not in keys/", FC_TEXT(feed)},
    {"recovery", 0, "FILE", "Recovery key file, if the key is not in keys/", FC_TEXT(recovery)},
    {"endpoint", 'e', "tcp://HOST:PORT",
     "Public endpoint of the participant's node (may be repeated; default: outgoing connections "
     "only)",
     FC_TEXTS(endpoints, endpoint_count)},
    {"node-key", 0, "KEY|none", "Its first node's key (default: this node's)", FC_TEXT(node_key)},
    {"participant", 'p', "ID",
     "The participant to renew. Needed only if its feed key was replaced, and this node cannot "
     "find the participant by its recovery key",
     FC_TEXT(participant)},
    {"federation", 'f', "ID|FILE", "The federation's id, or a file that contains its first charter",
     FC_TEXT(federation)},
    {"out", 'o', "FILE", "Output file (default: application.fcr)", FC_TEXT(out)},
    {0}};

static void check_options(struct argp_state *state)
{
    struct input *input = state->input;
    if (!input->name || !input->country || !input->url)
        argp_error(state, "--name, --country and --url are required");
    if (input->endpoint_count == 1 && fc_address_is_none(input->endpoints[0]))
        input->endpoint_count = 0;
}

static enum fc_exit federation(struct fc_cli *cli, const char *text, struct fc_hash *id)
{
    struct fc_ledger *ledger = NULL;
    if (text && fc_cli_hash(text, id) == FC_OK)
        return FC_EXIT_OK;
    enum fc_exit status = FC_EXIT_OK;
    if (text) {
        /* A charter still short of signatures names its federation all the same. */
        struct fc_record_file file;
        struct fc_charter charter;
        enum fc_err err = fc_record_file_read(text, &file);
        if (err != FC_OK)
            return fc_governance_unread(cli, err, text);
        const struct fc_record *record = fc_record_file_last(&file, FC_RECORD_CHARTER);
        if (record && fc_charter_parse(record, &charter) == FC_OK) {
            *id = charter.version == 1 ? record->hash : charter.federation;
        } else {
            fc_cli_warn(cli, "%s contains no charter; --federation takes an id or a charter file",
                        text);
            status = FC_EXIT_USAGE;
        }
        fc_record_file_finish(&file);
        return status;
    }
    status = fc_governance_open(cli, NULL, &ledger);
    if (status == FC_EXIT_OK) {
        const struct fc_held *first = fc_ledger_charter_version(ledger, 1);
        if (first)
            *id = first->record.hash;
        else
            status =
                fc_cli_fail(cli, FC_E_MISSING, "this node has no charter; specify --federation");
    }
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit node_key(struct fc_cli *cli, const char *text, struct fc_key *key)
{
    char *path = NULL;
    struct fc_keyfile file;
    if (text && strcmp(text, "none") == 0)
        return FC_EXIT_OK;
    if (text && fc_cli_key(text, key) == FC_OK)
        return FC_EXIT_OK;
    enum fc_err err = text ? FC_OK : fc_home_key_path(&cli->home, "node", "", &path);
    if (err == FC_OK)
        err = fc_keyfile_read(text ? text : path, &file);
    if (err != FC_OK) {
        enum fc_exit status = fc_cli_fail(cli, err, "node key %s", text ? text : path);
        free(path);
        return status;
    }
    *key = file.public_key;
    free(path);
    return FC_EXIT_OK;
}

static enum fc_exit check(struct fc_cli *cli, const struct input *input,
                          const struct fc_applicant *applicant)
{
    enum fc_exit status = fc_applicant_check(cli, applicant);
    if (status == FC_EXIT_OK && input->endpoint_count > 0 && input->node_key &&
        strcmp(input->node_key, "none") == 0) {
        fc_cli_warn(cli, "--endpoint cannot be combined with --node-key none");
        status = FC_EXIT_USAGE;
    }
    return status;
}

static enum fc_exit write_application(struct fc_cli *cli, const char *path,
                                      const struct fc_buf *record,
                                      const struct fc_hash *participant)
{
    enum fc_err err = fc_output_write(cli, NULL, path, fc_buf_span(record), 0644);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_text(json, "file", path);
        fc_json_hash(json, "participant", participant);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    printf("participant %s\nWrote %s: send it to a governor, who signs with\n  fedcat review %s\n",
           fc_hex_of(participant), path, path);
    return FC_EXIT_OK;
}

/* Signs it, for the participant that is named or that this node knows by its recovery key. */
static enum fc_exit make(struct fc_cli *cli, const struct input *input,
                         struct fc_applicant *applicant, struct fc_buf *record,
                         struct fc_hash *participant)
{
    struct fc_ledger *ledger = NULL;
    struct fc_hash renewed;
    if (input->participant && fc_cli_hash(input->participant, &renewed) != FC_OK) {
        fc_cli_warn(cli, "\"%.80s\" is not a participant id: expected 64 hexadecimal digits",
                    input->participant);
        return FC_EXIT_USAGE;
    }
    if (!input->participant)
        fc_governance_try(cli, NULL, &ledger);
    applicant->renewed = input->participant ? &renewed : NULL;
    applicant->ledger = ledger;
    enum fc_exit status = fc_application_make(cli, applicant, record, participant);
    applicant->renewed = NULL;
    applicant->ledger = NULL;
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.key_name = "operator"};
    struct fc_buf record = {0};
    struct fc_hash participant;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    struct fc_applicant applicant = {
        .name = input.name,
        .country = input.country,
        .url = input.url,
        .endpoints = input.endpoints,
        .endpoint_count = input.endpoint_count,
        .feed = input.feed ? input.feed : input.key_name,
        .recovery = input.recovery ? input.recovery : input.key_name,
    };
    status = check(cli, &input, &applicant);
    if (status == FC_EXIT_OK)
        status = federation(cli, input.federation, &applicant.federation);
    if (status == FC_EXIT_OK)
        status = node_key(cli, input.node_key, &applicant.node_key);
    if (status == FC_EXIT_OK)
        status = make(cli, &input, &applicant, &record, &participant);
    if (status == FC_EXIT_OK)
        status = write_application(cli, input.out ? input.out : "application.fcr", &record,
                                   &participant);
    fc_buf_finish(&record);
    return status;
}

const struct fc_command fc_command_apply = {
    .name = "apply",
    .args = NULL,
    .summary = "Write an application as a file (usually done by join)",
    .help = "The file names the participant, its feed and recovery keys and its first node, and is "
            "signed by both keys. Nothing in it is secret.",
    .example = "fedcat apply --name \"Nimbus Cloud SAS\" --country FR --url "
               "https://nimbus.example --endpoint tcp://cat.nimbus.example:7400 "
               "--federation charter.fcr -o nimbus.fcr",
    .options = options,
    .check = check_options,
    .run = run,
};
