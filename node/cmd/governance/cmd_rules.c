/* `fedcat rules set` and `fedcat rules get`: sections of the federation's rules. */
#include "node/cmd/quorum/governance.h"
#include "node/cmd/rules/takedowns.h"
#include "node/control/cli/rules_client.h"
#include "node/ingest/publish/publisher.h"
#include "store/ledger/rules.h"
#include "store/os/file.h"
#include "store/rules/section.h"

struct input {
    struct fc_governance_input common;
    const char *action, *name, *path, *reason;
};

static const struct fc_option options[] = {
    {"reason", 0, "TEXT", "Reason for the change, visible to everyone", FC_TEXT(reason)},
    FC_GOVERNANCE_OPTIONS,
    FC_ARGUMENT(action, "missing subcommand: set or get"),
    FC_ARGUMENT(name, "missing argument: the name of the section"),
    FC_ARGUMENT(path, NULL),
    {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    const char *name = input->name;
    if (strcmp(input->action, input->path ? "set" : "get") != 0)
        argp_error(state, "expected set SECTION FILE, or get SECTION");
    size_t len = name ? strlen(name) : 0;
    if (len == 0 || len > 64 || strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-.") != len)
        argp_error(state, "invalid section name: expected 1 to 64 of a-z, 0-9, \"-\" and \".\"");
}

static struct fc_ruling section_ruling(const struct fc_ledger *ledger, const char *name)
{
    struct fc_hash name_hash = fc_key_hash(fc_span_str(name));
    return fc_ledger_ruling(ledger, &fc_ledger_charter_version(ledger, 1)->record.hash, &name_hash);
}

static enum fc_err carry(struct fc_publisher *publisher, struct fc_span piece)
{
    char key[FC_CARRIER_KEY_BYTES];
    struct fc_hash hash = fc_piece_hash(piece);
    struct fc_op op = {.kind = FC_OP_PUT,
                       .key = fc_carrier_key(&hash, key),
                       .media_type = fc_span_str(FC_CARRIER_MEDIA_TYPE),
                       .size = piece.len,
                       .status = FC_STATUS_ACTIVE};
    op.key_hash = fc_key_hash(op.key);
    struct fc_content content = {.key_hash = op.key_hash, .bytes = piece};
    struct fc_buf arguments = {0};
    uint32_t changed;
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, piece);
    enum fc_err err = fc_client_call(publisher->client, FC_VERB_KEEP_PIECE, &arguments, NULL);
    return err == FC_OK ? fc_publisher_send(publisher, &op, 1, &content, 1, &changed) : err;
}

/* Publishes the file in the operator's feed, where the other governors' nodes find it. */
static enum fc_exit publish(struct fc_cli *cli, struct fc_client *client, const char *path,
                            struct fc_hash *manifest_hash)
{
    static const struct fc_publisher_options operator_key = {0};
    struct fc_buf data = {0}, manifest = {0};
    struct fc_publisher publisher;
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = fc_file_read(path, FC_SECTION_BYTES_MAX, &data);
    if (err == FC_OK)
        err = fc_manifest_write(fc_buf_span(&data), &manifest);
    if (err == FC_E_BOUND) {
        status = fc_cli_fail(cli, err, "%s: a section has at most %d MiB", path,
                             FC_SECTION_BYTES_MAX >> 20);
    } else if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", path);
    } else if (fc_publisher_open(cli, client, &operator_key, &publisher) != FC_OK) {
        status = cli->status;
    } else {
        *manifest_hash = fc_piece_hash(fc_buf_span(&manifest));
        err = carry(&publisher, fc_buf_span(&manifest));
        for (uint32_t i = 0; err == FC_OK && (size_t)i * FC_SECTION_PIECE_BYTES < data.len; i++)
            err = carry(&publisher, fc_piece_at(fc_buf_span(&data), i));
        if (err != FC_OK)
            status = fc_client_fail(cli, client, err, "cannot publish the section");
        fc_publisher_close(&publisher);
    }
    fc_buf_finish(&data);
    fc_buf_finish(&manifest);
    return status;
}

static enum fc_exit write_rule(struct fc_cli *cli, struct fc_client *client,
                               const struct input *input, const struct fc_ledger *ledger,
                               struct fc_buf *record)
{
    struct fc_rule rule = {.kind = FC_RULE_SECTION,
                           .serial = section_ruling(ledger, input->name).next_serial,
                           .section = fc_span_str(input->name),
                           .reason = fc_span_str(input->reason ? input->reason : "")};
    struct fc_buf reason = {0};
    enum fc_err err = fc_rule_write(&rule, &reason);
    struct fc_takedown takedown = {.participant = fc_ledger_charter_version(ledger, 1)->record.hash,
                                   .key = fc_key_hash(rule.section),
                                   .reason = fc_buf_span(&reason)};
    enum fc_exit status = err == FC_OK ? publish(cli, client, input->path, &takedown.commitment)
                                       : fc_cli_fail(cli, err, "--reason");
    if (status == FC_EXIT_OK)
        err = fc_takedowns_write(ledger, &takedown, record);
    if (status == FC_EXIT_OK && err != FC_OK)
        status = fc_cli_fail(cli, err, "cannot create the rule");
    fc_buf_finish(&reason);
    return status;
}

/* Closes the client, because submitting opens its own. */
static enum fc_exit set(struct fc_cli *cli, struct fc_client *client, const struct input *input)
{
    struct fc_ledger *ledger = NULL;
    struct fc_buf record = {0};
    enum fc_exit status = fc_governance_from(cli, client, &ledger);
    if (status == FC_EXIT_OK && fc_governance_charter(cli, ledger, &status))
        status = write_rule(cli, client, input, ledger, &record);
    fc_client_close(client);
    if (status == FC_EXIT_OK)
        status =
            fc_governance_issue_all(cli, &input->common, ledger, fc_buf_span(&record), "rule.fcr");
    fc_buf_finish(&record);
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit get(struct fc_cli *cli, struct fc_client *client, const struct input *input)
{
    struct fc_ledger *ledger = NULL;
    struct fc_buf data = {0};
    enum fc_exit status = fc_governance_from(cli, client, &ledger);
    if (status != FC_EXIT_OK)
        return status;
    struct fc_ruling ruling = section_ruling(ledger, input->name);
    enum fc_err err = ruling.rule.kind == FC_RULE_SECTION
                          ? fc_client_section(client, &ruling.held->takedown.commitment, &data)
                          : FC_E_MISSING;
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    ruling.held ? "section %s has not arrived completely: try again later"
                                : "the rules have no section %s",
                    input->name);
        status = ruling.held ? FC_EXIT_BUSY : FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "section %s", input->name);
    } else if (data.len > 0 && fwrite(data.data, data.len, 1, stdout) != 1) {
        status = fc_cli_fail(cli, FC_E_IO, "standard output");
    }
    fc_buf_finish(&data);
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct fc_client *client = NULL;
    enum fc_exit status = fc_client_begin(cli, argc, argv, &input, &client);
    if (status != FC_EXIT_OK)
        return status;
    if (input.path)
        return set(cli, client, &input);
    status = get(cli, client, &input);
    fc_client_close(client);
    return status;
}

const struct fc_command fc_command_rules = {
    .name = "rules",
    .family = "governance",
    .args = "set SECTION FILE | get SECTION",
    .summary = "Propose or print a section of the federation's signed rules",
    .help =
        "set publishes the file in the operator's feed and writes a rule for governors to sign. "
        "Nodes keep the section in force and pass it on, even if they do not know its name. "
        "get prints it.",
    .example = "fedcat rules set terms terms.txt --key alice.key",
    .options = options,
    .check = check,
    .run = run,
};
