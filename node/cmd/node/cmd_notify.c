/* `fedcat notify`: manages the keys of the ZeroMQ socket on which the node announces changes. CURVE
 * is ZeroMQ's public-key encryption, and its "certificates" are plain key files. The node has one
 * key pair, and a list of the public keys of the subscribers that may connect. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/cli.h"
#include "node/daemon/notify/curve_certificates.h"

struct input {
    /* The positional arguments. For `new`, the FILE is in `name`. */
    const char *verb, *name, *file;
};

static const struct fc_option options[] = {
    FC_ARGUMENT(verb, nullptr), FC_ARGUMENT(name, nullptr), FC_ARGUMENT(file, nullptr), {0}};

static bool is_verb(const struct input *input, const char *verb)
{
    return strcmp(input->verb, verb) == 0;
}

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    fc_cli_check_subcommand(
        state, input->verb,
        (const char *const[]){"key", "new", "allow", "list", "remove", nullptr});
    const bool needs_name = !is_verb(input, "key") && !is_verb(input, "list");
    const bool needs_file = is_verb(input, "allow");
    if (needs_name != (input->name != nullptr) || needs_file != (input->file != nullptr))
        argp_error(state, "expected key, new FILE, allow NAME FILE, list or remove NAME");
    if ((is_verb(input, "allow") || is_verb(input, "remove")) && !fc_home_name_fits(input->name))
        argp_error(state, "a subscriber's name has up to %d letters, digits, '-', '_' and '.'",
                   FC_HOME_NAME_BYTES_MAX);
}

static enum fc_exit refuse(const struct fc_cli *cli, enum fc_exit status, const char *problem,
                           const char *subject)
{
    fc_cli_warn(cli, "%s: %s", subject, problem);
    return status;
}

/* `name` is NULL for a key that is not an allowed subscriber's. */
static enum fc_exit print_json(struct fc_cli *cli, const char *name, const struct fc_curve_key *key)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    if (name)
        fc_json_text(json, "name", name);
    fc_json_text(json, "public_key", key->text);
    fc_json_end(json);
    const enum fc_err err = fc_cli_print_json_line(json);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot write the output");
}

static enum fc_exit run_key(struct fc_cli *cli)
{
    struct fc_curve_pair pair;
    enum fc_err err = fc_curve_node_pair(&cli->home, &pair);
    fc_wipe(&pair.secret_key, sizeof pair.secret_key);
    if (err == FC_E_FORMAT)
        return refuse(cli, FC_EXIT_FAILED,
                      "not a secret CURVE certificate; delete it to get a new key pair",
                      FC_CURVE_NODE_FILE);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/" FC_CURVE_NODE_FILE, cli->home.path);
    if (cli->json)
        return print_json(cli, nullptr, &pair.public_key);
    err = fc_curve_write("-", &pair.public_key, nullptr);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot write the output");
}

static enum fc_exit run_new(struct fc_cli *cli, const char *path)
{
    struct fc_curve_pair pair;
    char *secret_path;
    if (asprintf(&secret_path, "%s_secret", path) < 0)
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", path);
    enum fc_err err = fc_curve_generate(&pair);
    if (err == FC_OK)
        err = fc_curve_write(secret_path, &pair.public_key, &pair.secret_key);
    const bool has_secret = err == FC_OK;
    if (has_secret)
        err = fc_curve_write(path, &pair.public_key, nullptr);
    fc_wipe(&pair.secret_key, sizeof pair.secret_key);

    const char *failed_path = has_secret ? path : secret_path;
    enum fc_exit status = FC_EXIT_OK;
    if (err == FC_E_KNOWN)
        status = refuse(cli, FC_EXIT_USAGE, "the file exists; choose another name", failed_path);
    else if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s", failed_path);
    else if (cli->json)
        status = print_json(cli, nullptr, &pair.public_key);
    else
        fc_cli_note(cli, "keep %s secret, and give %s to the node's operator", secret_path, path);
    if (err != FC_OK && has_secret)
        unlink(secret_path);
    free(secret_path);
    return status;
}

/* Refuses a key that another subscriber already has. Such a key would stay allowed after one of its
 * two names was removed. */
static enum fc_exit check_key_is_new(struct fc_cli *cli, const struct fc_curve_key *key)
{
    struct fc_curve_subscriber *list;
    size_t count;
    enum fc_exit status = FC_EXIT_OK;
    const enum fc_err err = fc_curve_subscribers(&cli->home, &list, &count);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/" FC_CURVE_SUBSCRIBERS, cli->home.path);
    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++)
        if (list[i].err == FC_OK && strcmp(list[i].key.text, key->text) == 0)
            status = refuse(cli, FC_EXIT_USAGE, "this subscriber already has the same key",
                            list[i].name);
    free(list);
    return status;
}

static enum fc_exit run_allow(struct fc_cli *cli, const struct input *input)
{
    struct fc_curve_pair pair;
    enum fc_err err = fc_curve_read(input->file, &pair);
    fc_wipe(&pair.secret_key, sizeof pair.secret_key);
    if (err == FC_E_FORMAT)
        return refuse(cli, FC_EXIT_USAGE,
                      "not a CURVE certificate (no valid public-key line); create one with "
                      "fedcat notify new",
                      input->file);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", input->file);
    const enum fc_exit status = check_key_is_new(cli, &pair.public_key);
    if (status != FC_EXIT_OK)
        return status;

    err = fc_curve_allow(&cli->home, input->name, &pair.public_key);
    if (err == FC_E_KNOWN)
        return refuse(cli, FC_EXIT_USAGE, "the name is in use; remove that subscriber first",
                      input->name);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/" FC_CURVE_SUBSCRIBERS, cli->home.path);
    if (!cli->json)
        return FC_EXIT_OK;
    return print_json(cli, input->name, &pair.public_key);
}

static enum fc_exit run_list(struct fc_cli *cli)
{
    struct fc_curve_subscriber *list;
    size_t count;
    enum fc_exit status = FC_EXIT_OK;
    const enum fc_err err = fc_curve_subscribers(&cli->home, &list, &count);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/" FC_CURVE_SUBSCRIBERS, cli->home.path);
    for (size_t i = 0; i < count; i++)
        if (list[i].err != FC_OK)
            status = refuse(cli, FC_EXIT_PARTLY,
                            "its file is not a readable CURVE certificate; remove the subscriber",
                            list[i].name);
        else if (!cli->json)
            printf("%s  %s\n", list[i].key.text, list[i].name);
        else if (print_json(cli, list[i].name, &list[i].key) != FC_EXIT_OK)
            status = FC_EXIT_FAILED;
    free(list);
    return status;
}

static enum fc_exit run_remove(struct fc_cli *cli, const char *name)
{
    const enum fc_err err = fc_curve_remove(&cli->home, name);
    if (err == FC_E_MISSING)
        return refuse(cli, FC_EXIT_MISSING, "no such subscriber; see fedcat notify list", name);
    if (err == FC_OK)
        return fc_cli_done(cli, FC_EXIT_OK, "removed", name);
    return fc_cli_fail(cli, err, "%s", name);
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {};
    const enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (is_verb(&input, "new"))
        return run_new(cli, input.name);
    if (!fc_home_exists(&cli->home))
        return refuse(cli, FC_EXIT_MISSING, "there is no node here; specify --home",
                      cli->home.path);
    if (is_verb(&input, "key"))
        return run_key(cli);
    if (is_verb(&input, "allow"))
        return run_allow(cli, &input);
    return is_verb(&input, "list") ? run_list(cli) : run_remove(cli, input.name);
}

static const struct fc_subcommand subcommands[] = {
    {"key", "Print the node's public certificate, which subscribers need", ""},
    {"new FILE", "Write a subscriber's certificates to FILE and FILE_secret", ""},
    {"allow NAME FILE", "Admit the subscriber whose public certificate is in FILE", ""},
    {"list", "List the admitted subscribers", ""},
    {"remove NAME", "Disconnect a subscriber", ""},
    {0}};

const struct fc_command fc_command_notify = {
    .name = "notify",
    .subcommands = subcommands,
    .summary = "Manage the CURVE certificates for ZeroMQ notifications",
    .help = "A node can notify other programs of changes over ZeroMQ. If notify.curve is true in "
            "fedcat.yaml, each subscriber needs a certificate.\n\n"
            "`key` prints the node's public certificate, which subscribers need. `new` writes a "
            "subscriber's certificates to FILE and FILE_secret, and needs no node. `allow` admits "
            "the subscriber whose public certificate is in FILE, and `remove` disconnects that "
            "subscriber. A running node applies either change within a second.",
    .example = "fedcat notify allow portal portal.key",
    .options = options,
    .check = check,
    .run = run,
};
