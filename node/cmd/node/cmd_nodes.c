/* `fedcat nodes`: the federation's nodes, and what each has announced about its program. */
#include "node/cmd/governance/privacy_report.h"
#include "node/control/cli/client.h"
#include "node/control/oversight/claimants.h"
#include "node/control/oversight/findings.h"
#include "node/control/render/show.h"
#include "node/governance/ledger_load.h"

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_ledger *ledger,
                               const struct fc_node *node)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_key(json, "key", &node->key);
    fc_json_hash(json, "participant", &node->participant);
    fc_json_span(json, "name", fc_record_name(ledger, &node->participant));
    fc_json_span(json, "region", node->region);
    fc_show_span_json(json, "release", node->release);
    fc_show_span_json(json, "private", node->privacy);
    /* Several members may claim to run the same node. This adds their claims. */
    fc_claimants_json(json, ledger, node);
    fc_json_end(json);
    enum fc_err err = fc_cli_print_json_line(json);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot write the output");
}

static void print_text(const struct fc_ledger *ledger, const struct fc_node *node)
{
    fc_privacy_node_print(ledger, node, stdout);
    fc_claimants_print(ledger, node);
}

static enum fc_exit list(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    struct fc_ledger *ledger = NULL;
    enum fc_exit status = fc_ledger_load_from(cli, client, FC_LEDGER_NODES, &ledger);
    (void)ctx;
    for (size_t i = 0; status == FC_EXIT_OK && i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        if (cli->json)
            status = print_json(cli, ledger, &node);
        else
            print_text(ledger, &node);
    }
    if (status == FC_EXIT_OK && !cli->json) {
        const bool on = fc_privacy_rule_of_home(&cli->home, ledger).on;
        (void)fflush(stdout);
        fc_cli_note(cli, on ? "the privacy rule is on: nodes that follow it require a sign-in"
                            : "as far as this node knows, the privacy rule is off: nodes that "
                              "follow it let anyone read");
    }
    fc_ledger_destroy(ledger);
    return status;
}

const struct fc_command fc_command_nodes = {
    .name = "nodes",
    .summary = "List all nodes of the federation (your own: see node)",
    .help = "Shows what each node has announced: its release, and whether it follows the rule that "
            "makes a federation private. The first releases announce nothing, nor does a node that "
            "cannot sign with its operator's feed key.",
    .example = "fedcat nodes",
    .work = list,
    .run = fc_client_run_command,
};
