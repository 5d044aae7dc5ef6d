/* `fedcat nodes`: the federation's nodes, and what each has announced about its program. */
#include <unistd.h>

#include "node/cmd/governance/privacy_report.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/control/oversight/claimants.h"
#include "node/control/oversight/findings.h"
#include "node/control/render/show.h"
#include "node/governance/ledger_load.h"
#include "node/os/terminal.h"
#include "node/state/access/privacy_state.h"

enum { NAME_COLUMNS = 28, COUNTRY_COLUMNS = 7 };

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_ledger *ledger,
                               const struct fc_node *node)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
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

/* `peers` is NULL if the node is not running. */
static const char *link_state(const struct fc_json_value *peers, const struct fc_key *key)
{
    const char *state = peers ? "not linked" : "-";
    for (size_t i = 0; i < fc_json_count(peers); i++) {
        const struct fc_json_value *peer = fc_json_at(peers, i);
        if (!fc_json_text_is(peer, "key", fc_hex_of(key)))
            continue;
        if (fc_client_peer_is_open(peer))
            return fc_json_bool_of(peer, "in_sync") ? "in sync" : "catching up";
        state = "connecting";
    }
    return state;
}

static void print_row(const struct fc_ledger *ledger, const struct fc_node *node, const char *link)
{
    struct fc_participant member;
    const bool is_known = fc_ledger_participant(ledger, &node->participant, &member) == FC_OK;
    printf("%.12s  ", fc_hex_of(&node->key));
    fc_terminal_put(stdout, fc_record_name(ledger, &node->participant), NAME_COLUMNS, true);
    printf("  ");
    fc_terminal_put(stdout, is_known ? member.certificate->certificate.country : fc_span_str("-"),
                    COUNTRY_COLUMNS, true);
    printf("  %-11s  ", link);
    fc_privacy_release_print(node, stdout);
}

/* The table for a terminal. Scripts get lines without headings, countries and links. */
static void print_table(struct fc_client *client, const struct fc_ledger *ledger)
{
    struct fc_client_status status;
    const bool has_status = fc_client_status(client, &status) == FC_OK;
    struct fc_json_value *answer =
        has_status && status.running ? fc_client_report(client, FC_VERB_PEERS) : nullptr;
    const struct fc_json_value *peers = fc_json_get(answer, "peers");
    printf("%-12s  %-*s  %-*s  %-11s  %-10s  %s\n", "NODE", NAME_COLUMNS, "OPERATOR",
           COUNTRY_COLUMNS, "COUNTRY", "LINK", "RELEASE", "PRIVACY");
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        const bool is_self = has_status && fc_key_eq(&node.key, &status.node_key);
        print_row(ledger, &node, is_self ? "this node" : link_state(peers, &node.key));
        fc_claimants_print(ledger, &node);
    }
    fc_json_free(answer);
}

static enum fc_exit print_lines(struct fc_cli *cli, const struct fc_ledger *ledger)
{
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; status == FC_EXIT_OK && i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        if (cli->json) {
            status = print_json(cli, ledger, &node);
        } else {
            fc_privacy_node_print(ledger, &node, stdout);
            fc_claimants_print(ledger, &node);
        }
    }
    return status;
}

static enum fc_exit list(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    struct fc_ledger *ledger = nullptr;
    enum fc_exit status = fc_ledger_load_from(cli, client, FC_LEDGER_NODES, &ledger);
    (void)ctx;
    if (status == FC_EXIT_OK && !cli->json && isatty(STDOUT_FILENO))
        print_table(client, ledger);
    else if (status == FC_EXIT_OK)
        status = print_lines(cli, ledger);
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
    .summary = "List all nodes of the federation (fedcat node lists your own)",
    .help = "Shows what each node has announced about itself: its release, and whether it follows "
            "the rule that makes a federation private. Nothing is shown for a node that "
            "cannot sign with its operator's feed key.\n\n"
            "At a terminal, the list also shows each operator's country, and whether this node is "
            "connected to each node.",
    .example = "fedcat nodes",
    .work = list,
    .run = fc_client_run_command,
};
