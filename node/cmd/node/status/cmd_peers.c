/* `fedcat peers`: lists the node's connections. */
#include <inttypes.h>

#include "node/control/cli/client_status.h"
#include "node/os/terminal.h"

static const char *sync_text(const struct fc_json_value *peer)
{
    if (!fc_client_peer_is_open(peer))
        return "-";
    return fc_json_bool_of(peer, "in_sync") ? "in sync" : "behind";
}

static void print_peer(const struct fc_json_value *peer)
{
    const struct fc_span name = fc_json_span_of(peer, "name");
    printf("%.12s  ", fc_json_text_of(peer, "key"));
    fc_terminal_put(stdout, name.len > 0 ? name : fc_span_str("-"), 28, true);
    printf("  %-8s  %-3s  %-8s  %6.1f  %8" PRIu64 "  %8" PRIu64 "  ",
           fc_json_text_of(peer, "state"), fc_json_bool_of(peer, "inbound") ? "in" : "out",
           sync_text(peer), fc_json_real_of(peer, "round_trip_us") / 1000,
           fc_json_uint_of(peer, "bytes_in") / 1024, fc_json_uint_of(peer, "bytes_out") / 1024);
    fc_terminal_put(stdout, fc_json_span_of(peer, "endpoint"), 60, false);
    puts(fc_json_bool_of(peer, "named") ? "  (named hub)" : "");
}

static enum fc_exit print_peers(struct fc_cli *cli, const struct fc_json_value *peers)
{
    if (cli->json)
        return fc_cli_print_value(cli, peers);
    printf("%s%-12s  %-28s  %-8s  %-3s  %-8s  %6s  %8s  %8s  %s%s\n", fc_cli_bold(cli), "KEY",
           "OPERATOR", "STATE", "DIR", "SYNC", "RTT ms", "KiB in", "KiB out", "ENDPOINT",
           fc_cli_plain(cli));
    for (size_t i = 0; i < fc_json_count(peers); i++)
        print_peer(fc_json_at(peers, i));
    return FC_EXIT_OK;
}

static enum fc_exit list_peers(struct fc_cli *cli, struct fc_client *client, void *)
{
    struct fc_json_value *answer;
    if (!fc_client_running(client)) {
        fc_cli_warn(cli, "the node is not running, so it has no peers");
        return FC_EXIT_BUSY;
    }
    const enum fc_err err = fc_client_answer(client, FC_VERB_PEERS, nullptr, &answer);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "peers");
    const enum fc_exit status = print_peers(cli, fc_json_get(answer, "peers"));
    fc_json_free(answer);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    return fc_client_probe(cli, argc, argv, nullptr, list_peers);
}

const struct fc_command fc_command_peers = {
    .name = "peers",
    .summary = "List this node's connections (fedcat nodes lists all nodes)",
    .example = "fedcat peers --json",
    .run = run,
};
