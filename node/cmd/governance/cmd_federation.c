
#include "node/control/cli/cli.h"
#include "node/governance/founding_charter.h"
#include "node/governance/governance.h"

/* `federation new`: the first charter, whose hash is the federation's id for ever. */
struct input {
    struct fc_governance_input common;
    const char *verb, *name;
    char *governors[FC_GOVERNORS_MAX];
    uint32_t governor_count;
    uint64_t quorum, admit, heartbeat_ms, entries, bytes, ops, nodes;
};

static const struct fc_option options[] = {
    {"name", 'n', "NAME", "Name of the federation", FC_TEXT(name)},
    {"governor", 'g', "NAME,COUNTRY,KEY",
     "A governor; KEY is 64 hexadecimal digits or a key file (may be repeated)",
     FC_TEXTS(governors, governor_count)},
    {"quorum", 0, "N", "Signatures required for the next charter (default: more than half)",
     FC_NUMBER(quorum, FC_GOVERNORS_MAX)},
    {"admit", 0, "N", "Signatures required to admit, revoke and take down (default: the quorum)",
     FC_NUMBER(admit, FC_GOVERNORS_MAX)},
    {"heartbeat", 0, "TIME", "How often an idle feed is re-signed (default: 6h)",
     FC_DURATION(heartbeat_ms)},
    {"quota-entries", 0, "N", "Maximum entries per participant (default: 2500000)",
     FC_NUMBER(entries, FC_NUMBER_MAX)},
    {"quota-bytes", 0, "N", "Maximum bytes of documents per participant (default: 16 GiB)",
     FC_SIZE(bytes, FC_NUMBER_MAX)},
    {"quota-ops", 0, "N", "Maximum operations per delta (default: 8192)",
     FC_NUMBER(ops, FC_OPS_MAX)},
    {"quota-nodes", 0, "N", "Maximum nodes per operator (default: 8)", FC_NUMBER(nodes, 1000)},
    FC_GOVERNANCE_SIGNING_OPTIONS,
    FC_ARGUMENT(verb, NULL),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    fc_cli_check_subcommand(state, input->verb, (const char *const[]){"new", NULL});
    if (!input->name || input->governor_count == 0)
        argp_error(state, "--name and at least one --governor are required");
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.heartbeat_ms = FC_FOUNDING_HEARTBEAT_MS,
                          .entries = FC_FOUNDING_ENTRIES,
                          .bytes = FC_FOUNDING_BYTES,
                          .ops = FC_OPS_MAX,
                          .nodes = FC_FOUNDING_NODES};
    struct fc_buf body = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    const struct fc_founding terms = {.name = input.name,
                                      .governors = input.governors,
                                      .governor_count = input.governor_count,
                                      .quorum = input.quorum,
                                      .admit = input.admit,
                                      .heartbeat_ms = input.heartbeat_ms,
                                      .entries = input.entries,
                                      .bytes = input.bytes,
                                      .ops = input.ops,
                                      .nodes = input.nodes};
    status = fc_founding_body(cli, &terms, &body);
    if (status == FC_EXIT_OK)
        status = fc_governance_issue(cli, &input.common, NULL, FC_RECORD_CHARTER,
                                     fc_buf_span(&body), fc_span(NULL, 0), "charter.fcr");
    fc_buf_finish(&body);
    return status;
}

static const struct fc_subcommand subcommands[] = {
    {"new", "Write the first charter",
     "key out submit name governor quorum admit heartbeat quota-bytes quota-entries quota-nodes "
     "quota-ops"},
    {0}};

const struct fc_command fc_command_federation = {
    .name = "federation",
    .subcommands = subcommands,
    .summary = "Write a first charter without a node (usually done by setup)",
    .help = "The governors sign the file one after the other, with fedcat review. The hash of this "
            "first charter is the federation's id. Anyone who knows the id can verify the "
            "federation's data.",
    .example =
        "fedcat federation new --name \"Example Data Space\" --governor Alice,FR,keys/alice.key "
        "--governor Bruno,IT,keys/bruno.key --governor Carla,DE,keys/carla.key -o charter.fcr",
    .options = options,
    .check = check,
    .run = run,
};
