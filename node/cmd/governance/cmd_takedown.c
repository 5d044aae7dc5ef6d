
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/governance/governance.h"
#include "node/governance/takedowns.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/core/ledger/rules.h"

/* `takedown`: one content dropped and refused, everywhere by governors or on this node alone. */
struct input {
    struct fc_governance_input common;
    const char *participant, *key, *reason;
    bool local, lift, this_version;
};

static const struct fc_option options[] = {
    {"local", 0, NULL, "Take down on this node only, without governors", FC_FLAG(local)},
    {"lift", 0, NULL, "Lift the block on the key; with --local, undo the takedown", FC_FLAG(lift)},
    {"this-version", 0, NULL, "Take down the current version only, without blocking the key",
     FC_FLAG(this_version)},
    {"reason", 0, "TEXT", "Reason for the takedown, visible to everyone", FC_TEXT(reason)},
    FC_GOVERNANCE_SIGNING_OPTIONS,
    FC_ARGUMENT(participant, NULL),
    FC_ARGUMENT(key, "missing argument: expected PARTICIPANT KEY"),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    struct fc_rule rule;
    if (input->this_version && (input->lift || input->local))
        argp_error(state, "--this-version cannot be combined with --lift or --local");
    if (input->reason && !input->local && fc_rule_read(fc_span_str(input->reason), &rule))
        argp_error(state, "--reason must not end in \"[rule N: ...]\", which marks a rule");
}

static enum fc_err keep_commitment(void *ctx, const struct fc_message_entry *entry)
{
    *(struct fc_hash *)ctx = entry->entry.commitment;
    return FC_OK;
}

/* The commitment of the entry as it is held here: a takedown names one content, not a key. */
static enum fc_err commitment(struct fc_client *client, const struct fc_hash *participant,
                              const char *key, struct fc_hash *out)
{
    return fc_client_find(client, participant, fc_span_str(key), keep_commitment, out);
}

static enum fc_exit local(struct fc_cli *cli, struct fc_client *client, const struct input *input,
                          const struct fc_hash *participant)
{
    struct fc_buf arguments = {0};
    struct fc_hash key_hash = fc_key_hash(fc_span_str(input->key)), ignored;
    enum fc_err err = input->lift ? FC_OK : commitment(client, participant, input->key, &ignored);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, input->key);
    fc_pack_array(&arguments, 4);
    fc_message_put_hash(&arguments, participant);
    fc_message_put_hash(&arguments, &key_hash);
    fc_pack_str(&arguments, fc_span_str(input->reason ? input->reason : ""));
    fc_pack_uint(&arguments, !input->lift);
    err = fc_client_call(client, FC_VERB_TAKEDOWN_LOCAL, &arguments, NULL);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, input->key);
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_hash(json, "participant", participant);
        fc_json_text(json, "key", input->key);
        fc_json_bool(json, "withheld", !input->lift);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    fc_cli_note(cli, input->lift
                         ? "takedown lifted; the content will be fetched from peers"
                         : "withheld on this node; the entry remains and is marked as taken down");
    return FC_EXIT_OK;
}

/* Adds the rule's tag to the reason, which then borrows from `text`. */
static enum fc_exit add_rule(struct fc_cli *cli, const struct input *input,
                             const struct fc_ledger *ledger, struct fc_takedown *takedown,
                             struct fc_buf *text)
{
    struct fc_ruling ruling = fc_ledger_ruling(ledger, &takedown->participant, &takedown->key);
    struct fc_rule rule = {.kind = input->lift ? FC_RULE_LIFT : FC_RULE_BLOCK,
                           .serial = fc_ledger_next_serial(ledger, &takedown->participant,
                                                           &takedown->key),
                           .reason = takedown->reason};
    if (input->lift && ruling.rule.kind != FC_RULE_BLOCK) {
        fc_cli_warn(cli,
                    "%s is not blocked (see fedcat blocks); to undo a takedown on this node, add "
                    "--local",
                    input->key);
        return FC_EXIT_USAGE;
    }
    enum fc_err err = fc_rule_write(&rule, text);
    takedown->reason = fc_buf_span(text);
    if (err != FC_E_BOUND)
        return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "cannot create the takedown");
    fc_cli_warn(cli, "--reason is too long: shorten it by %zu bytes",
                text->len - FC_TEXT_BYTES_MAX);
    return FC_EXIT_USAGE;
}

static enum fc_exit write_records(struct fc_cli *cli, struct fc_client *client,
                                  const struct input *input, const struct fc_ledger *ledger,
                                  struct fc_takedown takedown, struct fc_buf *records)
{
    struct fc_buf reason = {0};
    enum fc_exit status =
        input->this_version ? FC_EXIT_OK : add_rule(cli, input, ledger, &takedown, &reason);
    enum fc_err err = FC_OK;
    if (status == FC_EXIT_OK && !input->lift)
        err = fc_takedowns_of_parts(client, ledger, &takedown, records);
    if (status == FC_EXIT_OK && err == FC_OK)
        err = fc_takedowns_write(ledger, &takedown, records);
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "cannot create the takedown");
    fc_buf_finish(&reason);
    return status;
}

/* Closes the client, for handing the record in opens one of its own. */
static enum fc_exit federation_wide(struct fc_cli *cli, struct fc_client **client,
                                    const struct input *input, const struct fc_hash *participant)
{
    struct fc_ledger *ledger = NULL;
    struct fc_buf records = {0};
    struct fc_takedown takedown = {.participant = *participant,
                                   .key = fc_key_hash(fc_span_str(input->key)),
                                   .commitment = fc_rule_no_content(),
                                   .reason = fc_span_str(input->reason ? input->reason : "")};
    enum fc_err err =
        input->lift ? FC_OK : commitment(*client, participant, input->key, &takedown.commitment);
    if (err != FC_OK)
        return fc_client_fail(cli, *client, err, input->key);
    enum fc_exit status = fc_governance_from(cli, *client, &ledger);
    if (status == FC_EXIT_OK && fc_governance_charter(cli, ledger, &status))
        status = write_records(cli, *client, input, ledger, takedown, &records);
    fc_client_close(*client);
    *client = NULL;
    if (status == FC_EXIT_OK)
        status = fc_governance_issue_all(cli, &input->common, ledger, fc_buf_span(&records),
                                         input->lift ? "lift.fcr" : "takedown.fcr");
    fc_buf_finish(&records);
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct fc_client *client = NULL;
    struct fc_hash participant;
    enum fc_exit status = fc_client_begin(cli, argc, argv, &input, &client);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_client_find_participant(cli, client, input.participant, &participant) != FC_OK)
        status = cli->status;
    else if (input.local)
        status = local(cli, client, &input, &participant);
    else
        status = federation_wide(cli, &client, &input, &participant);
    fc_client_close(client);
    return status;
}

const struct fc_command fc_command_takedown = {
    .name = "takedown",
    .args = "PARTICIPANT KEY",
    .summary = "Propose to take an entry down, or hide it on this node",
    .help = "A takedown deletes the entry's document, and the document is not accepted again. The "
            "entry remains without its document, so that the feed's proofs stay valid. A takedown "
            "of a dataset also covers the parts in which a large dataset is stored.\n\n"
            "With --local, the takedown applies only to this node. Otherwise, the command writes a "
            "record for governors to sign. That record also blocks later versions of the entry, "
            "until the governors lift the block.",
    .example = "fedcat takedown \"Nimbus Cloud SAS\" https://nimbus.example/offers/7 --local "
               "--reason \"court order 12/2026\"",
    .options = options,
    .check = check,
    .run = run,
};
