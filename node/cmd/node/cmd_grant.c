/* `grant`: which signed-in users have which roles for which participants. */
#include <stdlib.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/os/clock.h"
#include "node/state/access/audit_log.h"
#include "node/state/home/token.h"
#include "store/util/date.h"

enum { SHORT_ID_DIGITS = 12 };

struct input {
    const char *verb, *user, *participant, *role;
    bool read;
};

static const struct fc_option options[] = {
    {"participant", 'p', "WHO",
     "The participant (id, id prefix or name). Without this option, fedcat grant revoke removes "
     "all of the user's grants",
     FC_TEXT(participant)},
    {"role", 0, "ROLE",
     "publisher, reader (of restricted offers) or admin (manages colleagues in the browser). "
     "The default for a new grant is publisher. When you list or revoke grants, the default is "
     "all roles",
     FC_TEXT(role)},
    {"read", 0, nullptr, "With add: also grant the role of reader", FC_FLAG(read)},
    FC_ARGUMENT(verb, nullptr),
    FC_ARGUMENT(user, nullptr),
    {0}};

/* Whether --role names this role, or is not given. */
static bool selects_role(const struct input *input, enum fc_grant_role role)
{
    return !input->role || strcmp(input->role, fc_grant_role_names[role]) == 0;
}

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    fc_cli_check_subcommand(state, input->verb,
                            (const char *const[]){"list", "add", "revoke", nullptr});
    const bool needs_user = strcmp(input->verb, "list") != 0;
    const bool has_user = input->user != nullptr;
    if (needs_user != has_user)
        argp_error(state, "add and revoke require a user id or token name; list takes no argument");
    if (strcmp(input->verb, "add") == 0 && !input->participant)
        argp_error(state, "add requires --participant WHO");
    if (!selects_role(input, FC_GRANT_PUBLISHER) && !selects_role(input, FC_GRANT_READER) &&
        !selects_role(input, FC_GRANT_ADMIN))
        argp_error(state, "--role must be publisher, reader or admin");
    if (input->read && strcmp(input->verb, "add") != 0)
        argp_error(state, "--read is only for add; use --role reader");
}

static enum fc_exit print_grant(struct fc_cli *cli, struct fc_client *client,
                                const struct fc_grant *grant)
{
    const char *user = fc_hex_of(&grant->user), *participant = fc_hex_of(&grant->participant);
    char created[FC_DATE_TEXT_BYTES];
    if (!cli->json) {
        printf("user %.*s  participant %.*s  %-9s  %s  %s  %s%s\n", SHORT_ID_DIGITS, user,
               SHORT_ID_DIGITS, participant, fc_grant_role_names[grant->role],
               fc_date_text(grant->created_ms, created),
               grant->name[0] ? grant->name : grant->subject, grant->issuer,
               fc_client_name(client, &grant->participant).text);
        return FC_EXIT_OK;
    }

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "user", user);
    fc_json_text(json, "participant", participant);
    fc_json_text(json, "issuer", grant->issuer[0] ? grant->issuer : nullptr);
    fc_json_text(json, "subject", grant->subject[0] ? grant->subject : nullptr);
    fc_json_text(json, "name", grant->name[0] ? grant->name : nullptr);
    fc_json_time(json, "created", grant->created_ms);
    fc_json_text(json, "role", fc_grant_role_names[grant->role]);
    fc_json_end(json);
    enum fc_err err = fc_cli_print_json_line(json);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot write the output");
}

/* Resolves `who` to an id. A full id needs no node, and may be that of an applicant. On failure,
 * prints the error and returns false. */
static bool find_participant(struct fc_cli *cli, const char *who, struct fc_hash *id)
{
    struct fc_client *client = nullptr;
    if (fc_cli_hash(who, id) == FC_OK)
        return true;
    bool found = fc_client_open(cli, &client) == FC_OK &&
                 fc_client_find_participant(cli, client, who, id) == FC_OK;
    fc_client_close(client);
    return found;
}

/* Finds the holder of the token with this name. */
static bool find_token(const struct fc_cli *cli, const char *name, struct fc_caller *holder)
{
    struct fc_token token;
    bool found = fc_token_read(&cli->home, name, &token) == FC_OK;
    if (found)
        fc_caller_of_token(&token, holder);
    return found;
}

/* Writes a change of an admin grant to the audit log, and ignores other roles. The log shows what
 * administrators do, so it should also show who became one. It records HTTP requests, so the change
 * is written as a successful request with this `method`. */
static enum fc_err audit_admin_change(const struct fc_cli *cli, const char *method,
                                      const struct fc_grant *grant)
{
    struct fc_audit_event event = {.time_ms = fc_clock_wall_ms(),
                                   .method = method,
                                   .path = "grant",
                                   .participant = grant->participant,
                                   .access = {.user = grant->user, .roles[FC_GRANT_ADMIN] = true},
                                   .status = 200};
    memcpy(event.access.name, grant->name, sizeof grant->name);
    if (grant->role != FC_GRANT_ADMIN)
        return FC_OK;
    return fc_audit_append(&cli->home, &event);
}

/* Grants a role to `input->user`, which is a user's id or a token's name. With --read, it also
 * grants the role of reader. */
static enum fc_exit add_grant(struct fc_cli *cli, const struct input *input,
                              const struct fc_hash *participant)
{
    /* `may_apply` says that the user can receive ordinary grants. find_token clears it for a
     * publisher's or reader's token, whose rights come from the token itself. */
    struct fc_caller user = {.may_apply = true};
    struct fc_grant grant = {.participant = *participant};
    /* Find the role that --role names. Without the option this stops at the first, publisher. */
    while (!selects_role(input, grant.role))
        grant.role++;
    if (fc_cli_hash(input->user, &user.id) != FC_OK && !find_token(cli, input->user, &user)) {
        fc_cli_warn(cli, "give a token's name, or a user id of 64 hexadecimal digits; users see "
                         "theirs under \"My account\", and fedcat audit --json lists it");
        return FC_EXIT_USAGE;
    }
    if (!user.may_apply && (grant.role != FC_GRANT_ADMIN || input->read)) {
        fc_cli_warn(cli, "a publisher's or reader's token can only be granted --role admin; for "
                         "other roles, make a new one with fedcat token new");
        return FC_EXIT_USAGE;
    }

    const uint64_t now_ms = fc_clock_wall_ms();
    grant.user = user.id;
    memcpy(grant.name, user.name, sizeof grant.name);
    /* The name was copied into `grant` only for the audit log. It is not stored, because it would
     * hide a name that the user's other grants have. */
    user.name[0] = 0;
    enum fc_err err = fc_grant_add(&cli->home, &user, participant, grant.role, now_ms);
    if (err == FC_OK && input->read)
        err = fc_grant_add(&cli->home, &user, participant, FC_GRANT_READER, now_ms);
    if (err == FC_OK)
        err = audit_admin_change(cli, "POST", &grant);
    if (err == FC_OK)
        return fc_cli_done(cli, FC_EXIT_OK, "granted", fc_hex_of(&user.id));
    if (err != FC_E_BOUND)
        return fc_cli_fail(cli, err, "cannot store the grant");
    fc_cli_warn(cli, "this user has reached the limit of %d grants", FC_CALLER_PARTICIPANTS_MAX);
    return FC_EXIT_USAGE;
}

/* Revokes the matching grants. The user is given by a token's name, or by an id prefix of at least
 * SHORT_ID_DIGITS. A NULL `participant` matches all. */
static enum fc_exit revoke_grants(struct fc_cli *cli, const struct input *input,
                                  const struct fc_hash *participant, const struct fc_grant *grants,
                                  size_t count)
{
    struct fc_caller holder;
    char digits[65];
    const bool by_token = find_token(cli, input->user, &holder);
    if (by_token)
        fc_hex(holder.id.b, sizeof holder.id.b, digits);
    const char *user = by_token ? digits : input->user;

    size_t revoked = 0, len = strlen(user);
    for (size_t i = 0; len >= SHORT_ID_DIGITS && i < count; i++) {
        if (strncmp(fc_hex_of(&grants[i].user), user, len) != 0 ||
            !selects_role(input, grants[i].role) ||
            (participant && !fc_hash_eq(participant, &grants[i].participant)))
            continue;
        enum fc_err err = fc_grant_revoke(&cli->home, &grants[i]);
        if (err == FC_OK)
            err = audit_admin_change(cli, "DELETE", &grants[i]);
        if (err != FC_OK)
            return fc_cli_fail(cli, err, "cannot revoke the grant");
        revoked++;
    }
    if (revoked == 0)
        fc_cli_warn(cli, "there is no such grant; give the user id that fedcat grant list shows");
    return fc_cli_done(cli, revoked > 0 ? FC_EXIT_OK : FC_EXIT_MISSING, "revoked", user);
}

static enum fc_exit list_grants(struct fc_cli *cli, const struct input *input,
                                const struct fc_hash *participant, const struct fc_grant *grants,
                                size_t count)
{
    enum fc_exit status = FC_EXIT_OK;
    struct fc_client *client = fc_client_try(cli);
    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++)
        if (selects_role(input, grants[i].role) &&
            (!participant || fc_hash_eq(participant, &grants[i].participant)))
            status = print_grant(cli, client, &grants[i]);
    fc_client_close(client);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {};
    struct fc_hash id;
    struct fc_grant *grants = nullptr;
    size_t count = 0;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (input.participant && !find_participant(cli, input.participant, &id))
        return cli->status;

    const struct fc_hash *participant = input.participant ? &id : nullptr;
    if (strcmp(input.verb, "add") == 0)
        return add_grant(cli, &input, &id);
    enum fc_err err = fc_grant_list(&cli->home, &grants, &count);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/grants", cli->home.path);
    /* Of the two remaining subcommands, only `revoke` takes a user. */
    if (input.user)
        status = revoke_grants(cli, &input, participant, grants, count);
    else
        status = list_grants(cli, &input, participant, grants, count);
    free(grants);
    return status;
}

static const struct fc_subcommand subcommands[] = {
    {"list", "List the grants", "participant role"},
    {"add USER", "Give a user a role for a participant", "participant read role"},
    {"revoke USER", "Take a user's roles away", "participant role"},
    {0}};

const struct fc_command fc_command_grant = {
    .name = "grant",
    .subcommands = subcommands,
    .summary = "Manage users' rights to publish, read and administer",
    .help = "A grant gives a signed-in user a role for one participant. A publisher can publish "
            "for the participant, a reader can read its restricted offers, and an admin can add "
            "and remove its users in the browser. Users who apply for membership in the browser "
            "get all three roles for their own organisation.\n\n"
            "USER is a token's name, or the id that the user sees under \"My account\". Changes "
            "take effect immediately.",
    .example = "fedcat grant revoke 3fa85f645717 --participant \"Nimbus Cloud\"",
    .options = options,
    .check = check,
    .run = run,
};
