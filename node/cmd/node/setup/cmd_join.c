/* `join`: adds a node to a federation, or gives it more peers to dial. */
#include "node/cmd/node/setup/apply_to.h"
#include "node/control/cli/client.h"

struct input {
    char **addresses;
    int count;
    const char *federation;
    struct fc_operator operator;
};

static enum fc_exit report(struct fc_cli *cli, const struct fc_join *join)
{
    const struct fc_bootfile *boot = &join->boot;
    char hex[65];
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_join_json(join, json);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    fc_hex(boot->federation.b, 32, hex);
    printf("federation %s\n", hex);
    if (boot->node_count + boot->seed_count == 0)
        fc_cli_note(cli,
                    "0 nodes to dial: this is the first node, or its peers must connect to it");
    else
        fc_cli_note(cli, "%u node%s to dial and %u DNS seed%s; %s", boot->node_count,
                    boot->node_count == 1 ? "" : "s", boot->seed_count,
                    boot->seed_count == 1 ? "" : "s",
                    fc_client_node_runs(cli) ? "see fedcat status"
                                             : "peers will accept this node once the governors "
                                               "have admitted its operator (fedcat apply)");
    return FC_EXIT_OK;
}

/* Whether to create the node and apply, rather than only store the addresses. With a seed,
 * --federation does not imply it, because the seed's id has to be confirmed either way. */
static bool applies(const struct fc_cli *cli, const struct input *input)
{
    bool seed = false;
    for (int i = 0; i < input->count; i++) {
        enum fc_join_kind kind = fc_join_kind_of(input->addresses[i]);
        if (kind == FC_JOIN_URL)
            return true;
        seed = seed || kind == FC_JOIN_SEED;
    }
    return input->operator.name ||(seed ? !fc_home_exists(&cli->home) : input->federation != NULL);
}

static const struct fc_option join_options[] = {
    {"federation", 'f', "ID", "The expected federation id, obtained through another channel",
     FC_TEXT(federation)},
    FC_OPERATOR_OPTIONS,
    FC_ARGUMENTS(addresses, count,
                 "missing argument: a member node's URL (such as https://node.example), a "
                 "bootstrap file, a DNS seed (dns:NAME), a charter file or an endpoint"),
    {0}};

static enum fc_exit run_join(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct fc_join join;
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
    status = fc_join_open(&join, cli, input.addresses, (size_t)input.count, input.federation);
    if (status == FC_EXIT_OK)
        status = fc_join_confirm(&join, &ask);
    if (status == FC_EXIT_OK)
        status = apply ? fc_apply_to(&join, &ask, &input.operator) : fc_join_enter(&join);
    if (status == FC_EXIT_OK && !apply)
        status = report(cli, &join);
    fc_ask_finish(&ask);
    fc_join_close(&join);
    return status;
}

const struct fc_command fc_command_join = {
    .name = "join",
    .family = "life",
    .args = "ADDRESS...",
    .summary = "Join a federation: create this node and apply for admission",
    .help =
        "An ADDRESS is a member's URL, a bootstrap file (see fedcat bootstrap), a DNS seed "
        "(dns:NAME or dns://SERVER-IP:PORT/NAME), the federation's first charter, or "
        "tcp://HOST:PORT#NODE-KEY@FEDERATION-ID. All must belong to one federation. Their peers "
        "are merged, and those that fail are reported and skipped. With a URL or --name, or on a "
        "terminal when there is no node yet, the command prompts for missing options, creates the "
        "keys and configuration, writes the application to a file and submits it to each URL. "
        "Running it again resubmits the application, which is how a certificate is renewed; if a "
        "new one must be signed and the recovery key is not in keys/, specify it with --recovery. "
        "Otherwise it only sets the federation of an existing node or adds peers to dial, even "
        "while the node runs.",
    .example = "fedcat join https://catalogue.nimbus.example dns:seed.nimbus.example",
    .options = join_options,
    .home = FC_HOME_NEW_NODE,
    .run = run_join,
};
