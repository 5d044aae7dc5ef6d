/* `token`: who may write over HTTP. */
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/state/home/token.h"
#include "store/util/date.h"

struct input {
    const char *verb, *name, *participant, *role;
    const char *named[16]; /* each --participant */
    uint32_t named_count;
    bool any, read;
};

static const struct fc_option options[] = {
    {"participant", 'p', "WHO",
     "The participant that the token publishes or reads for (id, id prefix or name)",
     FC_TEXTS(named, named_count)},
    {"any", 0, NULL, "Make the token valid for every feed whose key is on this node", FC_FLAG(any)},
    {"read", 0, NULL, "Let a publisher's token also read the participant's restricted offers",
     FC_FLAG(read)},
    {"role", 0, "ROLE",
     "publisher (the default), reader (reads a private node; with --participant also restricted "
     "offers), governor (reviews and signs in the browser) or applicant (may only apply)",
     FC_TEXT(role)},
    FC_ARGUMENT(verb, NULL),
    FC_ARGUMENT(name, NULL),
    {0}};

/* False: the text names no role. */
static bool read_role(const char *text, enum fc_token_role *role)
{
    unsigned at = 0;
    while (text && fc_token_role_names[at] && strcmp(text, fc_token_role_names[at]) != 0)
        at++;
    *role = (enum fc_token_role)at;
    return fc_token_role_names[at] != NULL;
}

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    fc_cli_check_subcommand(state, input->verb,
                            (const char *const[]){"new", "list", "revoke", NULL});
    if ((strcmp(input->verb, "list") == 0) != !input->name)
        argp_error(state, "new and revoke require a token name; list takes no argument");
    enum fc_token_role role;
    if (!read_role(input->role, &role))
        argp_error(state, "--role must be publisher, reader, governor or applicant");
    /* For a publisher's token the last one counts. */
    input->participant = input->named_count > 0 ? input->named[input->named_count - 1] : NULL;
    if (input->named_count > 1 && (input->read || role != FC_TOKEN_PUBLISHER))
        argp_error(state, "--participant can be given only once");
    if (input->read && !input->participant)
        argp_error(state, "--read requires --participant WHO");
    if (role != FC_TOKEN_PUBLISHER &&
        (input->any || (input->participant && role != FC_TOKEN_READER))) {
        argp_error(state, "a token has one role: create another one for publishing");
    }
    if (strcmp(input->verb, "new") == 0 && role == FC_TOKEN_PUBLISHER &&
        !input->participant == !input->any) {
        argp_error(
            state,
            "specify either --participant WHO or --any: the feeds that the token is valid for");
    }
}

static enum fc_exit fail(struct fc_cli *cli, enum fc_err err, const char *name)
{
    switch ((int)err) {
    case FC_E_ARG:
        fc_cli_warn(cli,
                    "invalid token name \"%s\": use up to %d letters, digits, '-', '_' and '.'",
                    name, FC_HOME_NAME_BYTES_MAX);
        return FC_EXIT_USAGE;
    case FC_E_KNOWN:
        fc_cli_warn(cli, "a token named \"%s\" already exists; revoke it first", name);
        return FC_EXIT_USAGE;
    case FC_E_MISSING:
        fc_cli_warn(cli, "there is no token named \"%s\"", name);
        return FC_EXIT_MISSING;
    case FC_E_BOUND:
        fc_cli_warn(cli,
                    "this node has reached the limit of %d tokens; revoke one that is not needed",
                    FC_TOKENS_MAX);
        return FC_EXIT_USAGE;
    }
    return fc_cli_fail(cli, err, "%s", name);
}

static enum fc_exit run_new(struct fc_cli *cli, const struct input *input)
{
    struct fc_token token = {.any = input->any};
    char text[FC_TOKEN_TEXT_BYTES];
    struct fc_client *client = NULL;
    if (strlen(input->name) >= sizeof token.name)
        return fail(cli, FC_E_ARG, input->name);
    memcpy(token.name, input->name, strlen(input->name) + 1);
    (void)read_role(input->role, &token.role);
    token.reads = input->participant && (input->read || token.role == FC_TOKEN_READER);
    if (!input->participant && !fc_home_exists(&cli->home)) {
        fc_cli_warn(cli, "%s: no node found; create one with fedcat init", cli->home.path);
        return FC_EXIT_MISSING;
    }
    if (input->named_count > 1)
        fc_cli_warn(cli, "only the last --participant counts: %s", input->participant);
    if (input->participant) {
        if (fc_client_open(cli, &client) != FC_OK)
            return cli->status;
        enum fc_err found =
            fc_client_find_participant(cli, client, input->participant, &token.participant);
        fc_client_close(client);
        if (found != FC_OK)
            return cli->status;
    }
    enum fc_err err = fc_token_new(&cli->home, &token, text);
    if (err != FC_OK)
        return fail(cli, err, input->name);
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_text(json, "name", token.name);
        fc_json_text(json, "token", text);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    printf("%s\n", text);
    fc_cli_note(cli, "save this token now: the node stores only its hash and cannot show it again");
    return FC_EXIT_OK;
}

static void show(struct fc_cli *cli, struct fc_client *client, const struct fc_token *token)
{
    char scope[65], created[FC_DATE_TEXT_BYTES], used[FC_DATE_TEXT_BYTES];
    bool publisher = token->role == FC_TOKEN_PUBLISHER;
    const char *role = fc_token_role_names[token->role], *feeds = token->any ? "any" : scope;
    const char *reading = publisher ? "  publisher and reader" : "  reader";
    fc_hex(token->participant.b, 32, scope);
    if (!cli->json) {
        printf("%-24s  %-24s  %s  %s%s%s%s\n", token->name,
               publisher || token->reads ? feeds : role, fc_date_text(token->created_ms, created),
               token->used_ms ? "last used " : "not used yet",
               token->used_ms ? fc_date_text(token->used_ms, used) : "",
               token->reads ? reading : "", fc_client_name(client, &token->participant).text);
        return;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "name", token->name);
    fc_json_text(json, "participant", token->any || !(publisher || token->reads) ? NULL : scope);
    fc_json_time(json, "created", token->created_ms);
    fc_json_time(json, "used", token->used_ms);
    fc_json_text(json, "role", role);
    fc_json_bool(json, "reads_restricted", token->reads);
    fc_json_end(json);
    if (fc_cli_print_json_line(json) != FC_OK)
        fc_cli_warn(cli, "cannot write the output");
}

/* What is wrong with one stands beside those that are right. */
static enum fc_exit run_list(struct fc_cli *cli)
{
    struct fc_token *tokens;
    size_t count;
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = fc_token_list(&cli->home, &tokens, &count);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "tokens");
    struct fc_client *client = fc_client_try(cli);
    for (size_t i = 0; i < count; i++) {
        if (tokens[i].fault == FC_OK) {
            show(cli, client, &tokens[i]);
            continue;
        }
        status = FC_EXIT_PARTLY;
        fc_cli_warn(cli, "%s/tokens/%s.token: %s, so the token is rejected: %s", cli->home.path,
                    tokens[i].name, fc_err_text(tokens[i].fault),
                    tokens[i].fault == FC_E_PERMISSION ? "chmod 600, or revoke it" : "revoke it");
    }
    fc_client_close(client);
    free(tokens);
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
    if (strcmp(input.verb, "list") == 0)
        return run_list(cli);
    enum fc_err err = fc_token_revoke(&cli->home, input.name);
    if (err != FC_OK)
        return fail(cli, err, input.name);
    return fc_cli_done(cli, FC_EXIT_OK, "revoked", input.name);
}

static const struct fc_subcommand subcommands[] = {
    {"new NAME", "Create a token, and print it once", "any participant read role"},
    {"list", "List the tokens", ""},
    {"revoke NAME", "Revoke a token, and end its sessions", ""},
    {0}};

const struct fc_command fc_command_token = {
    .name = "token",
    .subcommands = subcommands,
    .summary = "Create, list and revoke tokens for the API and for sign-in",
    .help = "A token is printed only once. The node stores only its hash, in tokens/ with mode "
            "0600. Clients send the token as \"Authorization: Bearer TOKEN\".\n\n"
            "Revoking a token takes effect immediately, without a restart. It also ends the "
            "browser sessions that were started with the token.",
    .example = "fedcat token new shop --participant \"Nimbus Cloud\"",
    .options = options,
    .check = check,
    .run = run,
};
