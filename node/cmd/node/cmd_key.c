#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/groups/key_export.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/passphrase.h"

/* `key new KIND NAME`, `key show FILE|NAME`, `key list`. */
struct input {
    const char *verb, *kind, *name, *out;
    bool sealed;
};

static const struct fc_option options[] = {
    {"seal", 's', NULL, "Protect the new key with a passphrase", FC_FLAG(sealed)},
    {"out", 'o', "FILE", "Write the new key to this file instead of the node's keys/",
     FC_TEXT(out)},
    FC_ARGUMENT(verb, NULL),
    FC_ARGUMENT(kind, NULL),
    FC_ARGUMENT(name, NULL),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    fc_cli_check_subcommand(state, input->verb,
                            (const char *const[]){"new", "show", "seal", "list", "export", NULL});
    if (strcmp(input->verb, "list") != 0 && !input->kind) {
        argp_error(state, "missing argument: %s requires a %s", input->verb,
                   strcmp(input->verb, "new") == 0      ? "key kind"
                   : strcmp(input->verb, "export") == 0 ? "folder"
                                                        : "key file");
    }
}

static enum fc_exit print_key(struct fc_cli *cli, const char *path, const struct fc_keyfile *key)
{
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_text(json, "file", path);
        fc_json_text(json, "kind", fc_key_kind_name(key->kind));
        fc_json_key(json, "key", &key->public_key);
        fc_json_bool(json, "sealed", key->sealed);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    printf("%s  %-8s %s%s\n", fc_hex_of(&key->public_key), fc_key_kind_name(key->kind), path,
           key->sealed ? "  sealed" : "");
    return FC_EXIT_OK;
}

static enum fc_exit run_new(struct fc_cli *cli, const struct input *input)
{
    enum fc_key_kind kind = FC_KEY_NODE;
    while (kind <= FC_KEY_GOVERNOR && strcmp(fc_key_kind_name(kind), input->kind) != 0)
        kind++;
    if (kind > FC_KEY_GOVERNOR) {
        fc_cli_warn(cli, "unknown key kind \"%s\": expected governor, feed, recovery or node",
                    input->kind);
        return FC_EXIT_USAGE;
    }
    char *path = NULL;
    enum fc_exit status = FC_EXIT_OK;
    if (!input->out) {
        status = fc_cli_key_path(cli, input->kind, input->name ? input->name : "", &path);
        enum fc_err err = status == FC_EXIT_OK ? fc_home_create(&cli->home) : FC_OK;
        status = err == FC_OK ? status : fc_cli_fail(cli, err, "%s", cli->home.path);
    }
    struct fc_keyfile made = {.kind = kind, .sealed = input->sealed};
    const char *file = input->out ? input->out : path;
    if (status == FC_EXIT_OK && fc_passphrase_create_key(cli, file, kind, input->sealed,
                                                         &made.public_key, &status) == FC_OK) {
        status = print_key(cli, file, &made);
    }
    free(path);
    return status;
}

static enum fc_exit show_path(struct fc_cli *cli, const char *path)
{
    struct fc_keyfile key;
    enum fc_err err = fc_keyfile_read(path, &key);
    return err == FC_OK ? print_key(cli, path, &key) : fc_cli_fail(cli, err, "%s", path);
}

static enum fc_exit seal(struct fc_cli *cli, const char *path)
{
    struct fc_keyfile key;
    if (fc_keyfile_read(path, &key) == FC_OK && key.kind == FC_KEY_READING) {
        fc_cli_warn(cli, "a reading key cannot have a passphrase: the node uses it unattended");
        return FC_EXIT_USAGE;
    }
    enum fc_exit status = fc_passphrase_seal_key(cli, path);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_keyfile_read(path, &key) == FC_OK && key.kind == FC_KEY_FEED) {
        fc_cli_note(cli, "a running node cannot sign with a passphrase-protected feed key: publish "
                         "with the commands, which ask for the passphrase");
    }
    return show_path(cli, path);
}

static enum fc_exit run_list(struct fc_cli *cli)
{
    enum fc_exit status = FC_EXIT_OK;
    for (int kind = FC_KEY_NODE; kind <= FC_KEY_GOVERNOR; kind++) {
        const char *kind_name = fc_key_kind_name((enum fc_key_kind)kind);
        char **names = NULL;
        size_t count = 0;
        char *path = NULL;
        if (kind == FC_KEY_NODE && fc_home_exists(&cli->home) &&
            fc_home_key_path(&cli->home, "node", "", &path) == FC_OK) {
            status = show_path(cli, path);
            free(path);
        }
        if (fc_home_keys(&cli->home, kind_name, &names, &count) != FC_OK)
            return fc_cli_fail(cli, FC_E_IO, "%s/keys", cli->home.path);
        for (size_t i = 0; i < count; i++) {
            if (fc_home_key_path(&cli->home, kind_name, names[i], &path) == FC_OK) {
                enum fc_exit shown = show_path(cli, path);
                status = shown == FC_EXIT_OK ? status : shown;
                free(path);
            }
        }
        fc_home_names_free(names, count);
    }
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (strcmp(input.verb, "new") == 0)
        return run_new(cli, &input);
    if (strcmp(input.verb, "seal") == 0)
        return seal(cli, input.kind);
    if (strcmp(input.verb, "show") == 0)
        return show_path(cli, input.kind);
    fc_home_choose(&cli->home, FC_HOME_NODE);
    return strcmp(input.verb, "export") == 0 ? fc_keys_export(cli, input.kind) : run_list(cli);
}

const struct fc_command fc_command_key = {
    .name = "key",
    .args = "new KIND [NAME] | show FILE | seal FILE | list | export DIR",
    .summary = "Create, show, passphrase-protect, list and export keys",
    .help = "Kinds: governor (signs charters and certificates), feed (signs a participant's "
            "entries), recovery (replaces a lost feed key), node (identifies the node to peers). "
            "Key files are created with mode 0600 and rejected if other users can read them. seal "
            "sets or changes the passphrase of an existing key. export copies the reading, "
            "recovery and governor keys, which backups leave out, to a folder. For reading keys, "
            "see fedcat reading-key.",
    .example = "fedcat key new governor alice --seal",
    .options = options,
    .home = FC_HOME_OWN,
    .check = check,
    .run = run,
};
