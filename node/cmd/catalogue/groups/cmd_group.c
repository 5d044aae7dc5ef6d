/* `group`: a provider's groups, whose members can read its restricted offers. */
#include <stdlib.h>

#include "node/cmd/catalogue/groups/group_report.h"
#include "node/cmd/catalogue/groups/missing_keys.h"
#include "node/cmd/catalogue/groups/provider.h"
#include "node/formats/restricted/restricted.h"
#include "node/state/home/marks.h"
#include "store/util/sorted.h"

/* The subcommands. The tables `verbs`, `forms` and `actions` follow this order. */
enum verb { NEW, ADD, REMOVE, DELETE, REFRESH, CONFIRM, LIST, SHOW };
static const char *const verbs[] = {"new",     "add",  "remove", "delete", "refresh",
                                    "confirm", "list", "show",   nullptr};

struct input {
    struct fc_publisher_options key;
    const char *verb_name;
    char **arguments; /* the group, then members */
    int argument_count;
    enum verb verb;
    const char *reading_key;
    bool all;
    struct fc_force force;
};

static const struct fc_option options[] = {
    {"all", 0, nullptr,
     "With confirm: resume restricted publishing for every participant on this node", FC_FLAG(all)},
    {"reading-key", 0, "KEY",
     "With confirm MEMBER: its reading key, obtained from the member through another channel",
     FC_TEXT(reading_key)},
    FC_FORCE_OPTION("Accept the hazard unconfirmed"),
    FC_PUBLISHER_OPTIONS,
    FC_ARGUMENT(verb_name, nullptr),
    FC_ARGUMENTS(arguments, argument_count, nullptr),
    {0}};

/* `confirm` has two uses. With a MEMBER, it accepts keys that the governors have set for that
 * member. Without one, it lets restricted publishing resume after a recovery. */
static bool confirms_member(const struct input *input)
{
    return input->verb == CONFIRM && input->argument_count > 0;
}

static void check(struct argp_state *state)
{
    static const struct {
        int arguments_min;
        bool takes_members;
        const char *usage;
    } forms[] = {{1, true, "new NAME [MEMBER...]"},
                 {2, true, "add NAME MEMBER..."},
                 {2, true, "remove NAME MEMBER..."},
                 {1, false, "delete NAME"},
                 {0, false, "refresh"},
                 {0, true, "confirm [MEMBER]"},
                 {0, false, "list"},
                 {1, false, "show NAME"}};

    struct input *input = state->input;
    fc_cli_check_subcommand(state, input->verb_name, verbs);
    /* Convert the subcommand's name to its enum value, starting from NEW. */
    while (input->verb < SHOW && strcmp(input->verb_name, verbs[input->verb]) != 0)
        input->verb++;

    int extra_arguments = input->argument_count - forms[input->verb].arguments_min;
    if (extra_arguments < 0 || (extra_arguments > 0 && !forms[input->verb].takes_members) ||
        (input->verb == CONFIRM && extra_arguments > 1))
        argp_error(state, "expected %s", forms[input->verb].usage);
    if (input->all &&
        (input->verb != CONFIRM || extra_arguments > 0 || input->key.as || input->key.key_file))
        argp_error(state, "--all is only valid with confirm, and without a member, --as or --key");
    if (input->reading_key && !confirms_member(input))
        argp_error(state, "--reading-key is only valid with confirm MEMBER");
    if (!input->reading_key && confirms_member(input))
        argp_error(state,
                   "confirm MEMBER needs --reading-key, because the published key may be the "
                   "governors'. Ask the member for the one that fedcat reading-key list "
                   "shows on its node");
    if (input->verb == CONFIRM)
        return;

    struct fc_span name = fc_span_str(input->argument_count > 0 ? input->arguments[0] : "");
    if (name.len > FC_RESTRICTED_NAME_BYTES_MAX || !fc_utf8_valid(name)) {
        argp_error(state, "a group's name has at most %d bytes of UTF-8",
                   FC_RESTRICTED_NAME_BYTES_MAX);
    }
}

/* Resolves the MEMBER arguments into `ids`, without duplicates, and points the audience at them. */
static enum fc_exit find_members(struct fc_cli *cli, struct fc_publisher *publisher,
                                 const struct input *input, struct fc_hash *ids,
                                 struct fc_audience *audience)
{
    size_t count = (size_t)input->argument_count - 1;
    for (size_t i = 0; i < count; i++) {
        const char *text = input->arguments[i + 1];
        /* A full id is not looked up, because the member's certificate may be gone. */
        if (fc_cli_hash(text, &ids[i]) != FC_OK &&
            fc_client_find_participant(cli, publisher->client, text, &ids[i]) != FC_OK) {
            return cli->status;
        }
    }
    audience->members = ids;
    audience->member_count = fc_sort_unique(ids, count, sizeof *ids, fc_compare_hashes);
    return FC_EXIT_OK;
}

static enum fc_exit report_change(struct fc_cli *cli, struct fc_publisher *publisher,
                                  const struct input *input)
{
    const char *name = input->arguments[0];
    if (input->verb == DELETE) {
        fc_cli_note(cli, "deleted the group %s", name);
        return fc_cli_done(cli, FC_EXIT_OK, "deleted", name);
    }
    if (input->verb == REMOVE) {
        fc_cli_note(cli, "a former member can still read the offers that the group has now, but "
                         "nothing that is published or changed from now on");
    }
    if (cli->quiet && !cli->json)
        return FC_EXIT_OK;
    /* Show the group's members, without its offers. */
    return fc_group_report_show(cli, publisher->client, &publisher->participant, name, false);
}

static enum fc_exit change_group(struct fc_cli *cli, struct fc_publisher *publisher,
                                 const struct input *input)
{
    static const enum fc_group_action actions[] = {FC_GROUP_NEW, FC_GROUP_ADD, FC_GROUP_REMOVE,
                                                   FC_GROUP_DELETE};
    struct fc_audience audience = {.group = input->arguments[0], .action = actions[input->verb]};
    struct fc_hash *ids = calloc((size_t)input->argument_count, sizeof *ids);
    struct fc_key key;
    bool has_signed;
    if (!ids)
        return fc_cli_fail(cli, FC_E_NOMEM, "members");

    /* The request creates a reading key if the participant has none. Note whether it has, to tell
     * the user afterwards. */
    bool had_key =
        fc_provider_fetch_reading_key(publisher->client, &publisher->participant, &key) == FC_OK;
    enum fc_exit status = find_members(cli, publisher, input, ids, &audience);
    if (status == FC_EXIT_OK)
        status = fc_provider_send(cli, publisher, &audience, &has_signed);
    free(ids);
    if (status == FC_EXIT_OK && !had_key && input->verb != DELETE) {
        fc_cli_note(cli, "made a reading key. It is not included in backups, and your groups are "
                         "lost without it: save it with fedcat reading-key export FILE");
    }
    if (status != FC_EXIT_OK)
        return status;
    return report_change(cli, publisher, input);
}

static enum fc_exit refresh(struct fc_cli *cli, struct fc_publisher *publisher)
{
    uint64_t deltas;
    enum fc_exit status = fc_provider_send_until_done(cli, publisher, FC_GROUP_REFRESH, &deltas);
    if (status == FC_EXIT_OK)
        fc_cli_note(cli, deltas > 0 ? "updated the groups" : "the groups are up to date");
    return status;
}

/* Lets a member read again after the governors have set its keys. The user vouches for the member's
 * reading key by giving it with --reading-key. */
static enum fc_exit confirm_member(struct fc_cli *cli, struct fc_publisher *publisher,
                                   const struct input *input)
{
    struct fc_hash member;
    struct fc_audience audience = {
        .action = FC_GROUP_CONFIRM, .members = &member, .member_count = 1};
    uint64_t deltas;
    bool has_signed;
    if (fc_client_find_participant(cli, publisher->client, input->arguments[0], &member) != FC_OK)
        return cli->status;
    if (fc_cli_key(input->reading_key, &audience.reading_key) != FC_OK) {
        fc_cli_warn(cli, "--reading-key: expected the 64 digits that fedcat reading-key list shows "
                         "on the member's node");
        return FC_EXIT_USAGE;
    }

    enum fc_exit status = fc_provider_send(cli, publisher, &audience, &has_signed);
    if (status == FC_EXIT_OK)
        status = fc_provider_send_until_done(cli, publisher, FC_GROUP_REFRESH, &deltas);
    if (status == FC_EXIT_OK)
        fc_cli_note(cli, "participant %.12s%s reads the groups that it is in with the key %s",
                    fc_hex_of(&member), fc_client_name(publisher->client, &member).text,
                    fc_hex_of(&audience.reading_key));
    return fc_cli_done(cli, status, "confirmed", fc_hex_of(&member));
}

/* Lists the groups' members and lets restricted publishing resume. Fails if they cannot be listed,
 * because the user could not have checked them. */
static enum fc_exit confirm_groups(struct fc_cli *cli, struct fc_client *client,
                                   const struct fc_hash *provider)
{
    const char *id = fc_hex_of(provider);
    const struct fc_name_suffix name = fc_client_name(client, provider);
    enum fc_err err = fc_group_report_members(cli, client, provider);
    if (err != FC_OK) {
        fc_cli_warn(cli, "participant %.12s%s: %s", id, name.text, fc_client_explain(client, err));
        return fc_cli_exit(err);
    }
    err = fc_mark_clear(&cli->home, FC_MARK_UNCONFIRMED, provider->b);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/marks", cli->home.path);
    fc_cli_note(cli, "participant %.12s%s can publish to its groups", id, name.text);
    return FC_EXIT_OK;
}

/* Confirms the groups of every participant whose restricted publishing is suspended. */
static enum fc_exit confirm_all(struct fc_cli *cli, struct fc_client *client)
{
    struct fc_buf ids = {};
    fc_gap_report_ids(client, FC_GAP_GROUPS_UNCONFIRMED, &ids);
    enum fc_exit status = ids.failed ? fc_cli_fail(cli, FC_E_NOMEM, "participants") : FC_EXIT_OK;
    for (size_t at = 0; at < ids.len; at += sizeof(struct fc_hash))
        if (confirm_groups(cli, client, (const void *)(ids.data + at)) != FC_EXIT_OK)
            status = FC_EXIT_PARTLY;
    fc_buf_finish(&ids);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_publisher publisher;
    struct fc_hash provider;
    if (input->all)
        return fc_cli_done(cli, confirm_all(cli, client), "confirmed", "all");

    const bool needs_no_signature = input->verb == LIST || input->verb == SHOW ||
                                    (input->verb == CONFIRM && !confirms_member(input));
    if (needs_no_signature) {
        enum fc_exit status = fc_provider_find(cli, client, &input->key, &provider);
        if (status != FC_EXIT_OK)
            return status;
        if (input->verb == CONFIRM)
            return fc_cli_done(cli, confirm_groups(cli, client, &provider), "confirmed",
                               fc_hex_of(&provider));
        if (input->verb == LIST)
            return fc_group_report_list(cli, client, &provider);
        return fc_group_report_show(cli, client, &provider, input->arguments[0], true);
    }

    cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input->force);
    if (fc_publisher_open(cli, client, &input->key, &publisher) != FC_OK)
        return cli->status;
    enum fc_exit status;
    if (input->verb == REFRESH)
        status = fc_cli_done(cli, refresh(cli, &publisher), "refreshed",
                             fc_hex_of(&publisher.participant));
    else if (input->verb == CONFIRM)
        status = confirm_member(cli, &publisher, input);
    else
        status = change_group(cli, &publisher, input);
    fc_publisher_close(&publisher);
    return status;
}

static const struct fc_subcommand subcommands[] = {
    {"new NAME [MEMBER...]", "Create a group", "as key force"},
    {"add NAME MEMBER...", "Add members to a group", "as key force"},
    {"remove NAME MEMBER...", "Remove members, who keep what they could read", "as key force"},
    {"list", "List the groups", "as key"},
    {"show NAME", "List a group's members and offers", "as key"},
    {"delete NAME", "Delete a group", "as key force"},
    {"refresh", "Apply changes of membership and of reading keys now", "as key force"},
    {"confirm [MEMBER]",
     "Resume restricted publishing after a recovery, or confirm a member's keys",
     "as key force all reading-key"},
    {0}};

const struct fc_command fc_command_group = {
    .name = "group",
    .subcommands = subcommands,
    .summary = "Manage the groups that can read your restricted offers",
    .help = "A MEMBER is a participant's name, id or id prefix. A member can read the group's "
            "offers as soon as it has a reading key. A group has at most 4,096 members. The "
            "built-in group \"members\" holds all current members of the federation.\n\n"
            "A member that is removed, revoked or expired keeps what it could already read, but "
            "cannot read anything that is published afterwards. `refresh` applies such changes of "
            "membership now. A running node applies them by itself if it can sign.\n\n"
            "After you recover a feed, restricted publishing may be paused, because the recovery "
            "may have lost the removal of a member. `confirm` lists the members and resumes "
            "publishing.\n\n"
            "If the governors have set a member's keys, that member cannot read new offers until "
            "you run `confirm MEMBER`. Ask the member for its reading key first.",
    .example = "fedcat group new partners \"Nimbus Cloud\" 3fa85f64",
    .options = options,
    .check = check,
    .input = &(struct input){.verb_name = nullptr},
    .work = run,
    .run = fc_client_run_command,
};
