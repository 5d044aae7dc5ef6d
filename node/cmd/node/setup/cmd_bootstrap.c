/* `bootstrap`: writes a bootstrap file, or the TXT records of a DNS seed. */
#include <string.h>

#include "node/cmd/node/setup/newcomer_charters.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/control/cli/output_files.h"
#include "node/state/config/config.h"
#include "node/state/config/seed_record.h"
#include "store/util/os/file.h"

enum { TXT_STRING_BYTES = 255, TTL_SECONDS = 300 };

struct input {
    /* `out` is the output file, and `txt` is the name of the DNS seed whose records to print. Each
     * is NULL if its option was not given. */
    const char *out, *txt;
    char *seeds[FC_BOOTFILE_SEEDS_MAX];
    uint32_t seed_count;
};

static const struct fc_option options[] = {
    {"out", 'o', "FILE", "Output file (default: standard output)", FC_TEXT(out)},
    {"seed", 0, "NAME", "Add this DNS seed to the file (may be repeated)",
     FC_TEXTS(seeds, seed_count)},
    {"txt", 0, "NAME", "Print the TXT records to publish for the DNS seed NAME instead",
     FC_TEXT(txt)},
    {0}};

static void check_seed(struct argp_state *state, const char *text)
{
    struct fc_seed_address seed;
    if (text && !fc_seed_address_parse(text, &seed))
        argp_error(state, "invalid DNS seed \"%.300s\"; example: seed.example.org", text);
}

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    check_seed(state, input->txt);
    for (uint32_t i = 0; i < input->seed_count; i++)
        check_seed(state, input->seeds[i]);
    if (input->txt && input->seed_count > 0)
        argp_error(state, "--seed is for a bootstrap file, and cannot be used with --txt");
}

/* Adds the seeds of the command line, of the configuration, and those that the node joined with. */
static enum fc_exit add_seeds(struct fc_cli *cli, const struct input *input,
                              const struct fc_config *config, struct fc_bootfile *boot)
{
    struct fc_bootfile joined;
    enum fc_err load_err = fc_bootfile_load(&cli->home, &joined), err = FC_OK;
    if (load_err != FC_OK && load_err != FC_E_MISSING)
        return fc_cli_fail_bootstrap(cli, load_err);

    for (uint32_t i = 0; i < input->seed_count && err == FC_OK; i++)
        err = fc_bootfile_add_seed(boot, input->seeds[i]);
    for (uint32_t i = 0; i < config->bootstrap.seeds_count && err == FC_OK; i++)
        err = fc_bootfile_add_seed(boot, config->bootstrap.seeds[i]);
    for (uint32_t i = 0; i < joined.seed_count && err == FC_OK; i++)
        err = fc_bootfile_add_seed(boot, joined.seeds[i].text);
    fc_bootfile_finish(&joined);
    if (err == FC_E_BOUND)
        fc_cli_warn(cli, "the file lists only the first %d seeds", FC_BOOTFILE_SEEDS_MAX);
    if (err == FC_OK || err == FC_E_BOUND)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "seeds");
}

/* Prints a line of a zone file, splitting the text into DNS strings of at most TXT_STRING_BYTES.
 * The text has no character that would need escaping. */
static void print_zone_line(FILE *out, const char *name, struct fc_span text)
{
    fprintf(out, "%s. %d IN TXT", name, TTL_SECONDS);
    for (size_t at = 0; at < text.len; at += TXT_STRING_BYTES) {
        size_t len = text.len - at < TXT_STRING_BYTES ? text.len - at : TXT_STRING_BYTES;
        fprintf(out, " \"%.*s\"", (int)len, (const char *)text.data + at);
    }
    fputc('\n', out);
}

/* Prints a TXT record of the DNS seed `name` for each endpoint in `boot`. `self` is this node's
 * key. The records of this node also contain `url`, the address of its public page. */
static enum fc_err print_records(const struct fc_cli *cli, const char *name, const char *url,
                                 const struct fc_key *self, const struct fc_bootfile *boot,
                                 FILE *out)
{
    struct fc_seed_address seed;
    struct fc_buf text = {};
    if (!fc_seed_address_parse(name, &seed))
        return FC_E_ARG;

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "name", seed.query.name);
    fc_json_array(json, "records");
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < boot->node_count && err == FC_OK; i++) {
        struct fc_seed_record record = {.federation = boot->federation, .node = boot->nodes[i]};
        if (fc_key_eq(&record.node.key, self))
            snprintf(record.url, sizeof record.url, "%s", url);
        fc_buf_clear(&text);
        fc_seed_record_write(&record, &text);
        err = fc_buf_check(&text);
        if (cli->json)
            fc_json_span(json, nullptr, fc_buf_span(&text));
        else
            print_zone_line(out, seed.query.name, fc_buf_span(&text));
    }
    fc_json_end(json);
    fc_json_end(json);
    if (err == FC_OK && cli->json)
        err = fc_json_print(json, out, false);
    fc_json_destroy(json);
    fc_buf_finish(&text);
    return err;
}

/* Names the listed nodes, other than this one, to which this node has no open session. */
static void note_unconnected(struct fc_cli *cli, struct fc_client *client,
                             const struct fc_key *self, const struct fc_bootfile *boot)
{
    bool connected[FC_BOOTFILE_NODES_MAX] = {false};
    struct fc_json_value *answer =
        fc_client_running(client) ? fc_client_report(client, FC_VERB_PEERS) : nullptr;
    if (!answer) {
        fc_cli_note(cli,
                    "This node is not running, so it cannot tell which of these nodes are up.");
        return;
    }

    const struct fc_json_value *peers = fc_json_get(answer, "peers");
    for (size_t i = 0; i < fc_json_count(peers); i++) {
        const struct fc_json_value *peer = fc_json_at(peers, i);
        for (uint32_t j = 0; j < boot->node_count; j++)
            if (fc_client_peer_is_open(peer) &&
                fc_json_text_is(peer, "key", fc_hex_of(&boot->nodes[j].key)))
                connected[j] = true;
    }
    fc_json_free(answer);

    for (uint32_t i = 0; i < boot->node_count; i++)
        if (!connected[i] && !fc_key_eq(&boot->nodes[i].key, self))
            fc_cli_note(cli,
                        "%s: not connected to this node; check that it is up before you publish it",
                        boot->nodes[i].endpoint);
}

static enum fc_exit write_output(struct fc_cli *cli, struct fc_client *client,
                                 const struct input *input, const struct fc_config *config,
                                 const struct fc_bootfile *boot)
{
    struct fc_client_status status = {};
    struct fc_output_file file;
    enum fc_err err = FC_OK;
    if (input->txt)
        err = fc_client_status(client, &status);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "status");

    err = fc_output_open(cli, input->out ? input->out : "-", 0644, &file);
    if (err == FC_OK) {
        enum fc_err print_err;
        if (input->txt)
            print_err = print_records(cli, input->txt, config->http.public_url, &status.node_key,
                                      boot, file.draft.stream);
        else
            print_err = fc_bootfile_print(boot, file.draft.stream);
        err = fc_output_file_close(&file, print_err == FC_OK);
        if (print_err != FC_OK)
            err = print_err;
    }

    if (err == FC_OK && input->txt)
        note_unconnected(cli, client, &status.node_key, boot);
    if (boot->node_count == 0)
        fc_cli_note(cli, "The file lists no nodes, because none has a public endpoint.");
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", input->out ? input->out : "output");
}

static enum fc_exit bootstrap(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_bootfile boot = {};
    struct fc_config *config = nullptr;
    struct fc_unpack in;
    if (fc_cli_config(cli, &config) != FC_OK)
        return cli->status;
    enum fc_err err = fc_client_call(client, FC_VERB_BOOTSTRAP, nullptr, &in);
    if (err == FC_OK)
        err = fc_bootfile_parse(fc_span(in.data, in.len), &boot, nullptr);
    if (err == FC_OK && !input->txt)
        err = fc_newcomer_charters_export(cli, client, &boot);

    enum fc_exit status;
    if (err == FC_OK)
        status = add_seeds(cli, input, config, &boot);
    else
        status = fc_client_fail(cli, client, err, "bootstrap");
    if (status == FC_EXIT_OK && input->txt && boot.node_count == 0) {
        fc_cli_warn(cli, "no node has a public endpoint: set \"announce\" and start this node");
        status = FC_EXIT_MISSING;
    }
    if (status == FC_EXIT_OK)
        status = fc_cli_wrote(cli, write_output(cli, client, input, config, &boot), input->out);
    fc_bootfile_finish(&boot);
    fc_config_free(config);
    return status;
}

const struct fc_command fc_command_bootstrap = {
    .name = "bootstrap",
    .summary = "Write a bootstrap file for new nodes to join with",
    .help = "The file contains the federation's id and charters, the endpoints and keys of "
            "this node and some others, and the DNS seeds that this node knows. With --txt, the "
            "same nodes are printed as lines of a DNS zone file.",
    .example = "fedcat bootstrap --seed seed.nimbus.example --out bootstrap.json",
    .writes_json = true,
    .options = options,
    .check = check,
    .input = &(struct input){},
    .work = bootstrap,
    .run = fc_client_run_command,
};
