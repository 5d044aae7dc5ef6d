/* `reading-key`: the keys that open restricted offers. */

#include "node/cmd/catalogue/groups/key_export.h"
#include "node/cmd/catalogue/groups/provider.h"
#include "node/state/home/marks.h"
#include "node/state/restricted/private_views.h"
#include "node/state/restricted/reading_keys.h"

enum { KEY_DIGITS_MIN = 8 };

struct input {
    struct fc_publisher_options key;
    const char *verb, *argument;
    bool replace, discard_groups;
    struct fc_force force;
};

static const struct fc_option options[] = {
    {"replace", 0, nullptr, "With new: replace the published key, if it was lost or stolen",
     FC_FLAG(replace)},
    {"discard-groups", 0, nullptr,
     "With --replace: first delete all your groups and restricted offers, which cannot be changed "
     "without the lost key",
     FC_FLAG(discard_groups)},
    FC_FORCE_OPTION("Accept the hazard unconfirmed. Without names: delete a key that is in use"),
    FC_PUBLISHER_OPTIONS,
    FC_ARGUMENT(verb, nullptr),
    FC_ARGUMENT(argument, nullptr),
    {0}};

static bool is_verb(const struct input *input, const char *verb)
{
    return strcmp(input->verb, verb) == 0;
}

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    fc_cli_check_subcommand(
        state, input->verb,
        (const char *const[]){"new", "list", "export", "import", "delete", nullptr});
    const bool needs_argument = !is_verb(input, "new") && !is_verb(input, "list");
    const bool has_argument = input->argument != nullptr;
    if (needs_argument != has_argument) {
        argp_error(
            state,
            "export and import require a file, and delete a key; new and list take no argument");
    }
    if ((input->replace && !is_verb(input, "new")) || (input->discard_groups && !input->replace) ||
        (input->force.is_plain && !is_verb(input, "delete"))) {
        argp_error(
            state,
            "--replace is for new, --discard-groups for new --replace, and --force for delete");
    }
}

/* Whether this is the reading key that the participant currently publishes. */
static bool is_current(struct fc_client *client, const struct fc_hash *participant,
                       const struct fc_key *key)
{
    struct fc_key published;
    return fc_provider_fetch_reading_key(client, participant, &published) == FC_OK &&
           fc_key_eq(&published, key);
}

static enum fc_exit print_key(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_hash *participant, const struct fc_key *key,
                              bool current)
{
    if (!cli->json) {
        printf("%s  participant %.12s  %s%s\n", fc_hex_of(key), fc_hex_of(participant),
               current ? "current" : "not current", fc_client_name(client, participant).text);
        return FC_EXIT_OK;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_key(json, "key", key);
    fc_json_hash(json, "participant", participant);
    fc_json_bool(json, "current", current);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static enum fc_exit publish_new(struct fc_cli *cli, struct fc_publisher *publisher,
                                const struct input *input)
{
    struct fc_key key;
    enum fc_exit status = fc_provider_new_reading_key(cli, publisher, &key);
    if (status != FC_EXIT_OK)
        return status;
    fc_cli_note(
        cli, "backups leave reading keys out: save this one with fedcat reading-key export FILE");
    if (input->replace) {
        fc_cli_note(cli, "providers encrypt to the new key once their nodes have seen it. The old "
                         "key still opens everything that was encrypted to it");
    }
    return print_key(cli, publisher->client, &publisher->participant, &key, true);
}

static enum fc_exit run_new(struct fc_cli *cli, struct fc_client *client, const struct input *input)
{
    struct fc_publisher publisher;
    struct fc_key published;
    uint64_t deltas;
    enum fc_exit status = FC_EXIT_OK;
    cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input->force);
    if (fc_publisher_open(cli, client, &input->key, &publisher) != FC_OK)
        return cli->status;

    /* With --replace, proceed as if no key were published. */
    enum fc_err err = FC_E_MISSING;
    if (!input->replace)
        err = fc_provider_fetch_reading_key(client, &publisher.participant, &published);
    /* FC_E_CLOSED means that the node has gone away. Any other result but FC_E_MISSING counts as a
     * published key, even if its entry cannot be read. */
    if (err == FC_E_CLOSED) {
        status = fc_client_fail(cli, client, err, "reading key");
    } else if (err != FC_E_MISSING) {
        fc_cli_warn(cli, "the participant has a reading key already: copy it here with export and "
                         "import, or use --replace if it was lost or stolen");
        status = FC_EXIT_USAGE;
    } else if (input->discard_groups) {
        status = fc_provider_send_until_done(cli, &publisher, FC_GROUP_DISCARD, &deltas);
        /* Without groups, there is no need to wait for `fedcat group confirm` after a recovery. */
        if (status == FC_EXIT_OK)
            (void)!fc_mark_clear(&cli->home, FC_MARK_UNCONFIRMED, publisher.participant.b);
    }
    if (status == FC_EXIT_OK)
        status = publish_new(cli, &publisher, input);
    fc_publisher_close(&publisher);
    return status;
}

static enum fc_exit run_delete(struct fc_cli *cli, struct fc_client *client,
                               const struct input *input, const struct fc_reading_keys *keys)
{
    const struct fc_reading_key *found = nullptr;
    size_t len = strlen(input->argument), matches = 0;
    for (size_t i = 0; i < keys->count && len >= KEY_DIGITS_MIN; i++) {
        if (strncmp(fc_hex_of(&keys->list[i].public_key), input->argument, len) == 0) {
            found = &keys->list[i];
            matches++;
        }
    }
    if (matches != 1) {
        fc_cli_warn(cli, "give at least %d digits of exactly one key in fedcat reading-key list",
                    KEY_DIGITS_MIN);
        return FC_EXIT_MISSING;
    }

    if (!input->force.is_plain && is_current(client, &found->participant, &found->public_key)) {
        fc_cli_warn(cli, "this is the participant's current key. Without a copy, its groups and "
                         "restricted offers are lost; to delete it anyway, add --force");
        return FC_EXIT_USAGE;
    }

    enum fc_err err = fc_reading_key_remove(&cli->home, &found->participant, &found->public_key);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot delete the key");
    /* Delete the decrypted copies of offers that were kept for this key. */
    err = fc_private_views_delete_orphans(&cli->home);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot delete the offers that it opened");
}

static enum fc_exit run_list(struct fc_cli *cli, struct fc_client *client,
                             const struct fc_reading_keys *keys)
{
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < keys->count && status == FC_EXIT_OK; i++) {
        const struct fc_reading_key *key = &keys->list[i];
        status = print_key(cli, client, &key->participant, &key->public_key,
                           is_current(client, &key->participant, &key->public_key));
    }
    if (keys->unusable > 0) {
        fc_cli_warn(cli,
                    "%zu of the files %s/keys/reading-*.key are damaged, or not private to their "
                    "owner (chmod 600)",
                    keys->unusable, cli->home.path);
        return FC_EXIT_PARTLY;
    }
    return status;
}

static enum fc_exit run(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_reading_keys keys;
    struct fc_hash participant;
    if (is_verb(input, "new"))
        return run_new(cli, client, input);
    if (is_verb(input, "import"))
        return fc_cli_done(cli, fc_reading_key_import(cli, client, input->argument), "imported",
                           input->argument);

    bool for_one_participant = is_verb(input, "export") || input->key.as || input->key.key_file;
    enum fc_exit status = FC_EXIT_OK;
    if (for_one_participant)
        status = fc_provider_find(cli, client, &input->key, &participant);
    if (status != FC_EXIT_OK)
        return status;
    if (is_verb(input, "export"))
        return fc_cli_wrote(cli, fc_reading_key_export(cli, client, &participant, input->argument),
                            input->argument);

    enum fc_err err =
        fc_reading_keys_load(&cli->home, for_one_participant ? &participant : nullptr, &keys);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/keys", cli->home.path);
    if (is_verb(input, "list"))
        status = run_list(cli, client, &keys);
    else
        status =
            fc_cli_done(cli, run_delete(cli, client, input, &keys), "deleted", input->argument);
    fc_reading_keys_finish(&keys);
    return status;
}

static const struct fc_subcommand subcommands[] = {
    {"new", "Create a reading key, and publish its public half",
     "as key force replace discard-groups"},
    {"list", "List the reading keys on this node", "as key"},
    {"export FILE", "Write a copy of the reading key", "as key"},
    {"import FILE|DIR", "Add reading keys from a file or a folder", ""},
    {"delete KEY", "Delete a reading key from this node", "as key force"},
    {0}};

const struct fc_command fc_command_reading_key = {
    .name = "reading-key",
    .subcommands = subcommands,
    .summary = "Manage the keys that open restricted offers",
    .help = "`new` creates a participant's reading key and publishes its public half, so that "
            "providers can encrypt offers for the participant.\n\n"
            "`export` writes a copy of the key to a file, and `import` reads such a file. Use them "
            "to keep a copy, or to lend the key to another node. That node can then read for the "
            "participant, but cannot sign for it.\n\n"
            "Backups do not contain reading keys. fedcat key export saves all of them in a folder, "
            "which `import` can also read.",
    .example = "fedcat reading-key export reading.key",
    .options = options,
    .check = check,
    .input = &(struct input){.verb = nullptr},
    .work = run,
    .run = fc_client_run_command,
};
