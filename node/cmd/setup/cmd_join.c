/* `join` takes a node into a federation's reach; `bootstrap` writes what others join with. */
#include <string.h>

#include "node/cmd/quorum/member_client.h"
#include "node/cmd/setup/apply_to.h"
#include "node/cmd/setup/enter.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/state/config/bootfile.h"
#include "store/os/file.h"

struct input {
    const char *source, *federation; /* join */
    struct fc_operator operator;
    const char *out; /* bootstrap */
};

static enum fc_err read_source(struct fc_cli *cli, const char *source, struct fc_bootfile *out)
{
    struct fc_buf bytes = {0};
    char fault[200] = "";
    *out = (struct fc_bootfile){0};
    enum fc_err err;
    if (strncmp(source, "tcp://", 6) == 0) {
        err = fc_bootfile_from_endpoint(source, out);
        if (err != FC_OK) {
            fc_cli_warn(cli, "invalid endpoint: expected tcp://HOST:PORT#NODE-KEY@FEDERATION-ID");
            cli->status = FC_EXIT_USAGE;
        }
        return err;
    }
    err = fc_file_read(source, FC_BOOTFILE_BYTES_MAX, &bytes);
    if (err == FC_OK) {
        err = fc_bootfile_parse(fc_buf_span(&bytes), out, fault, sizeof fault);
    }
    fc_buf_finish(&bytes);
    if (fault[0]) {
        fc_cli_warn(cli, "%s: %s", source, fault);
        cli->status = fc_cli_exit(err);
    } else if (err != FC_OK) {
        fc_cli_fail(cli, err, "%s", source);
    }
    return err;
}

static enum fc_exit report(struct fc_cli *cli, const struct fc_bootfile *boot)
{
    char hex[65];
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_hash(json, "federation", &boot->federation);
        fc_json_uint(json, "nodes", boot->node_count);
        fc_json_bool(json, "charter", boot->charter.len > 0);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    fc_hex(boot->federation.b, 32, hex);
    printf("federation %s\n", hex);
    fc_cli_note(cli,
                boot->node_count
                    ? "%u nodes to dial; they will accept this node once the governors have "
                      "admitted its operator (fedcat apply)"
                    : "%u nodes to dial: this is the first node, or its peers must connect to it",
                boot->node_count);
    return FC_EXIT_OK;
}

/* Without more than a source: the node is there, and applies by fedcat apply. */
static enum fc_exit join(struct fc_cli *cli, const char *source)
{
    struct fc_bootfile boot;
    if (!fc_home_exists(&cli->home)) {
        fc_cli_warn(cli, "%s: no node found; create one with fedcat init", cli->home.path);
        return FC_EXIT_MISSING;
    }
    if (fc_client_node_runs(cli)) {
        fc_cli_warn(cli, "%s: the node is running; stop it first", cli->home.path);
        return FC_EXIT_BUSY;
    }
    if (read_source(cli, source, &boot) != FC_OK) {
        return cli->status;
    }
    enum fc_exit status = fc_enter(cli, source, &boot);
    if (status == FC_EXIT_OK) {
        status = report(cli, &boot);
    }
    fc_bootfile_finish(&boot);
    return status;
}

static enum fc_exit join_and_apply(struct fc_cli *cli, const struct input *input)
{
    struct fc_bootfile boot = {0};
    struct fc_apply_to wanted = {
        .source = input->source, .federation = input->federation, .operator= input->operator};
    enum fc_exit status = FC_EXIT_OK;
    if (!fc_member_is_url(input->source) && read_source(cli, input->source, &boot) != FC_OK) {
        status = cli->status;
    }
    if (status == FC_EXIT_OK) {
        status = fc_apply_to(cli, &wanted, &boot);
    }
    fc_bootfile_finish(&boot);
    return status;
}

static const struct fc_option join_options[] = {
    {"federation", 'f', "ID", "The expected federation id, obtained through another channel",
     FC_TEXT(federation)},
    FC_OPERATOR_OPTIONS,
    FC_ARGUMENT(source, "missing argument: a member node's URL (such as https://node.example), a "
                        "bootstrap file, a charter file or an endpoint"),
    {0}};

static enum fc_exit run_join(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK) {
        return status;
    }
    return fc_member_is_url(input.source) || input.operator.name || input.federation
               ? join_and_apply(cli, &input)
               : join(cli, input.source);
}

const struct fc_command fc_command_join = {
    .name = "join",
    .family = "life",
    .args = "https://NODE|FILE|ENDPOINT",
    .summary = "Join a federation: create this node and apply for admission",
    .help =
        "With a URL, shows which federation the node at that URL belongs to, prompts for missing "
        "options, creates the keys and configuration, and submits the application to that "
        "node. Running it again resubmits the application, which is how a certificate is "
        "renewed. FILE is a bootstrap file (see fedcat bootstrap) or the federation's first "
        "charter; ENDPOINT is tcp://HOST:PORT#NODE-KEY@FEDERATION-ID. With either of these and "
        "--name, the application is written to a file. Without further options, the node must "
        "already exist, and the command only sets its federation or adds nodes to dial.",
    .example = "fedcat join https://catalogue.nimbus.example",
    .options = join_options,
    .home = FC_HOME_NEW_NODE,
    .run = run_join,
};

static const struct fc_option bootstrap_options[] = {
    {"out", 'o', "FILE", "Output file (default: standard output)", FC_TEXT(out)}, {0}};

static enum fc_err read_bootstrap(struct fc_unpack *in, struct fc_bootfile *boot)
{
    enum fc_err err = FC_OK;
    fc_unpack_array(in, 3, 3);
    boot->federation = fc_message_get_hash(in);
    uint32_t nodes = fc_unpack_array(in, 0, FC_BOOTFILE_NODES_MAX);
    for (uint32_t i = 0; i < nodes && in->err == FC_OK && err == FC_OK; i++) {
        struct fc_key key;
        fc_unpack_array(in, 2, 2);
        fc_unpack_fixed(in, key.b, sizeof key.b);
        uint32_t endpoints = fc_unpack_array(in, 0, FC_ENDPOINTS_MAX);
        for (uint32_t j = 0; j < endpoints && in->err == FC_OK && err == FC_OK; j++) {
            err = fc_bootfile_add(boot, &key, fc_unpack_str(in, FC_TEXT_BYTES_MAX));
        }
    }
    uint32_t records = fc_unpack_array(in, 0, 1);
    if (records == 1) {
        struct fc_span charter = fc_unpack_bin(in, FC_RECORD_BYTES_MAX);
        fc_buf_append(&boot->charter, charter.data, charter.len);
    }
    if (err == FC_OK) {
        err = fc_unpack_end(in);
    }
    return err == FC_OK ? fc_buf_check(&boot->charter) : err;
}

static enum fc_exit print_bootstrap(struct fc_cli *cli, const struct fc_bootfile *boot,
                                    const char *path)
{
    struct fc_file_draft draft;
    enum fc_err err = fc_file_draft_open(path ? path : "-", &draft);
    if (err == FC_OK) {
        enum fc_err printed = fc_bootfile_print(boot, draft.stream);
        err = fc_file_draft_close(&draft, 0644, printed == FC_OK);
        err = printed == FC_OK ? err : printed;
    }
    if (boot->node_count == 0) {
        fc_cli_note(cli, "The file lists no nodes, because none has a public endpoint.");
    }
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", path ? path : "output");
}

static enum fc_exit bootstrap(struct fc_cli *cli, struct fc_client *client, void *input)
{
    struct fc_bootfile boot = {0};
    struct fc_unpack in;
    enum fc_err err = fc_client_call(client, FC_VERB_BOOTSTRAP, NULL, &in);
    if (err == FC_OK) {
        err = read_bootstrap(&in, &boot);
    }
    enum fc_exit status = err == FC_OK
                              ? print_bootstrap(cli, &boot, ((const struct input *)input)->out)
                              : fc_client_fail(cli, client, err, "bootstrap");
    fc_bootfile_finish(&boot);
    return status;
}

static enum fc_exit run_bootstrap(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    return fc_client_run(cli, argc, argv, &input, bootstrap);
}

const struct fc_command fc_command_bootstrap = {
    .name = "bootstrap",
    .family = "life",
    .summary = "Write a bootstrap file for new nodes to join with",
    .help = "The file contains the federation's id and first charter, and the endpoints and keys "
            "of this node and some others.",
    .example = "fedcat bootstrap --out bootstrap.json",
    .options = bootstrap_options,
    .run = run_bootstrap,
};
