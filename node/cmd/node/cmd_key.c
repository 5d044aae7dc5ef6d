#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/groups/key_export.h"
#include "node/cmd/node/token_key.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/passphrase.h"

/* `key new KIND NAME`, `key show FILE|NAME`, `key list`. */
struct input {
    const char *verb, *kind, *name, *out;
    bool sealed;
    struct fc_token_key_options token;
};

static const struct fc_option options[] = {
    {"seal", 's', NULL, "Protect the new key with a passphrase", FC_FLAG(sealed)},
    {"out", 'o', "FILE", "Write the new key to this file instead of the node's keys/",
     FC_TEXT(out)},
    {"public", 0, "KEY",
     "For a governor key on a token: its public key, as 64 hexadecimal digits or a PEM file. Put "
     "the signing command at the end of the command line, after two hyphens (--)",
     FC_TEXT(token.public_key)},
    {"timeout", 0, "TIME", "How long that command may take for one signature (default: 60s)",
     FC_DURATION(token.timeout_ms)},
    FC_ARGUMENT(verb, NULL),
    FC_ARGUMENT(kind, NULL),
    FC_ARGUMENT(name, NULL),
    {0}};

static void check_token(struct argp_state *state)
{
    const struct input *input = state->input;
    const struct fc_token_key_options *token = &input->token;
    if (!token->public_key && token->word_count == 0 && token->timeout_ms == 0)
        return;
    if (strcmp(input->verb, "new") != 0 || strcmp(input->kind, "governor") != 0)
        argp_error(state, "only a new governor key can sign with a command");
    if (!token->public_key || token->word_count == 0)
        argp_error(state, "a key on a token requires --public KEY, and its command after --");
    if (input->sealed)
        argp_error(state, "--seal does not apply: the file of a key on a token holds no secret");
}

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
    check_token(state);
}

static enum fc_exit print_key(struct fc_cli *cli, const char *path, const struct fc_keyfile *key,
                              const char *command)
{
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_text(json, "file", path);
        fc_json_text(json, "kind", fc_key_kind_name(key->kind));
        fc_json_key(json, "key", &key->public_key);
        fc_json_bool(json, "sealed", key->sealed);
        fc_json_text(json, "command", command);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    printf("%s  %-8s %s%s\n", fc_hex_of(&key->public_key), fc_key_kind_name(key->kind), path,
           key->sealed ? "  sealed" : "");
    if (command)
        printf("  signs with: %s\n", command);
    return FC_EXIT_OK;
}

static enum fc_exit show_path(struct fc_cli *cli, const char *path)
{
    struct fc_keyfile key;
    struct fc_sign_command command;
    enum fc_err err = fc_keyfile_read_command(path, &key, &command);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);
    return print_key(cli, path, &key, key.has_command ? command.line : NULL);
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
    if (input->out && input->name)
        fc_cli_warn(cli, "\"%s\" is ignored, because --out names the file%s", input->name,
                    kind == FC_KEY_GOVERNOR && !input->token.public_key
                        ? "; the new key is in that file. For a key on a token, add --public" : "");
    char *path = NULL;
    enum fc_exit status = FC_EXIT_OK;
    if (!input->out) {
        status = fc_cli_key_path(cli, input->kind, input->name ? input->name : "", &path);
        enum fc_err err = status == FC_EXIT_OK ? fc_home_create(&cli->home) : FC_OK;
        status = err == FC_OK ? status : fc_cli_fail(cli, err, "%s", cli->home.path);
    }
    struct fc_keyfile made = {.kind = kind, .sealed = input->sealed};
    const char *file = input->out ? input->out : path;
    if (status == FC_EXIT_OK && input->token.public_key) {
        status = fc_token_key_create(cli, &input->token, file, &made.public_key);
        if (status == FC_EXIT_OK)
            status = show_path(cli, file);
    } else if (status == FC_EXIT_OK &&
               fc_passphrase_create_key(cli, file, kind, input->sealed, &made.public_key,
                                        &status) == FC_OK) {
        status = print_key(cli, file, &made, NULL);
    }
    free(path);
    return status;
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

/* Takes the words after "--" as the command, and returns the number of those before it. Without
 * --public, "--" only ends the options, as it does in every command. */
static int split_off_command(int argc, char **argv, struct fc_token_key_options *token)
{
    bool has_public = false;
    for (int i = 1; i < argc; i++) {
        if (has_public && strcmp(argv[i], "--") == 0) {
            token->words = argv + i + 1;
            token->word_count = argc - i - 1;
            return i;
        }
        has_public = has_public || strncmp(argv[i], "--pub", strlen("--pub")) == 0;
    }
    return argc;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    argc = split_off_command(argc, argv, &input.token);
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
    if (strcmp(input.verb, "export") == 0)
        return fc_cli_done(cli, fc_keys_export(cli, input.kind), "directory", input.kind);
    return run_list(cli);
}

static const struct fc_subcommand subcommands[] = {
    {"new KIND [NAME] [-- COMMAND...]", "Create a governor, feed, recovery or node key",
     "out public seal timeout"},
    {"show FILE", "Print a key's kind and public half", ""},
    {"seal FILE", "Set or change a key's passphrase", ""},
    {"list", "List the keys in this home", ""},
    {"export DIR", "Copy the reading, recovery and governor keys, which backups leave out", ""},
    {0}};

const struct fc_command fc_command_key = {
    .name = "key",
    .subcommands = subcommands,
    .summary = "Create, show, passphrase-protect, list and export keys",
    .help = "There are four kinds of key. A governor key signs charters and certificates. A feed "
            "key signs a participant's entries. A recovery key replaces a lost feed key. A node "
            "key identifies the node to its peers. For the keys that open restricted offers, see "
            "fedcat reading-key.\n\n"
            "Key files are created with mode 0600, and are rejected if other users can read them. "
            "`seal` sets or changes the passphrase of an existing key. `export` copies the "
            "reading, recovery and governor keys to a folder, because backups leave them out.\n\n"
            "A governor key can stay on a hardware token. Create its key file with --public, and "
            "give the COMMAND that signs with the token. COMMAND must read 32 bytes and write "
            "their Ed25519 signature. If it needs files instead of standard input and output, "
            "write {in} and {out} for their names.",
    .example = "fedcat key new governor alice --seal",
    .options = options,
    .home = FC_HOME_OWN,
    .check = check,
    .run = run,
};
