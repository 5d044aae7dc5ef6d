/* `fedcat audit`: prints the audit log, which records who changed what over HTTP. Each line of the
 * log is one event, as a JSON object. */
#include "node/control/cli/client.h"
#include "node/state/access/audit_log.h"
#include "store/util/date.h"
#include "store/util/json/members.h"

enum { ID_DIGITS = 64, SHORT_ID_DIGITS = 12 };

struct input {
    const char *user, *participant, *since;
};

struct listing {
    struct fc_cli *cli;
    struct fc_client *client; /* only for looking up participants' names; may be NULL */
    struct input input;
    size_t damaged; /* the number of lines that could not be parsed */
};

static const struct fc_option options[] = {
    {"user", 0, "WHO", "Only this user's changes (user id, subject, name or token name)",
     FC_TEXT(user)},
    {"participant", 'p', "ID", "Only changes to this participant (id or id prefix)",
     FC_TEXT(participant)},
    {"since", 0, "DATE", "Only changes from this day on, in UTC, such as 2026-03-01",
     FC_TEXT(since)},
    {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    struct fc_date date;
    /* Only YYYY-MM-DD is accepted, because is_selected compares it with timestamps as text. */
    if (input->since && (strlen(input->since) != 10 ||
                         !fc_date_parse(fc_span_str(input->since), FC_DATE_RFC3339, &date)))
        argp_error(state, "--since takes a date such as 2026-03-01");
    if (input->participant && input->participant[strspn(input->participant, "0123456789abcdef")])
        argp_error(state,
                   "--participant takes an id, or its first digits; see fedcat participants");
}

/* Matches the user's subject, name, id, or an id prefix of at least SHORT_ID_DIGITS. */
static bool is_by_user(const struct fc_json_value *event, const char *user)
{
    /* Text that is too short for a prefix is compared with the whole id, so that it cannot match
     * one. */
    const size_t compared = strlen(user) < SHORT_ID_DIGITS ? ID_DIGITS : strlen(user);
    return strncmp(fc_json_text_of(event, "user"), user, compared) == 0 ||
           strcmp(fc_json_text_of(event, "subject"), user) == 0 ||
           strcmp(fc_json_text_of(event, "name"), user) == 0;
}

static bool is_selected(const struct input *input, const struct fc_json_value *event)
{
    const char *user = input->user, *participant = input->participant;
    if (user && !is_by_user(event, user))
        return false;
    if (participant &&
        strncmp(fc_json_text_of(event, "participant"), participant, strlen(participant)) != 0)
        return false;
    return !input->since || strcmp(fc_json_text_of(event, "time"), input->since) >= 0;
}

/* Prints a path with its ids and hashes cut to 12 digits, as other listings show them. */
static void print_path(const char *path)
{
    while (*path) {
        size_t length = strcspn(path + 1, "/") + 1; /* a segment with its leading slash */
        bool is_hash = length == 1 + ID_DIGITS && strspn(path + 1, "0123456789abcdef") == ID_DIGITS;
        printf("%.*s", is_hash ? 1 + SHORT_ID_DIGITS : (int)length, path);
        path += length;
    }
}

static void print_event(struct fc_client *client, const struct fc_json_value *event,
                        uint64_t status)
{
    const char *name = fc_json_text_of(event, "name"), *path = fc_json_text_of(event, "path");
    const char *participant = fc_json_text_of(event, "participant"),
               *key = fc_json_text_of(event, "key_hash");
    printf("%s  %03u  %s ", fc_json_text_of(event, "time"), (unsigned)status,
           fc_json_text_of(event, "method"));
    print_path(path);
    /* Omit ids that the path already shows. An absent id is empty, and so is omitted too. */
    if (!strstr(path, participant))
        printf("  participant %.12s", participant);
    if (!strstr(path, key))
        printf("  key %.12s", key);
    printf("  by %s", fc_json_text_of(event, "by"));
    if (name[0])
        printf(" %.12s \"%s\"", fc_json_text_of(event, "user"), name);

    /* An event that changed a user's access has that user and the roles in "access". */
    const struct fc_json_value *access = fc_json_get(event, "access");
    if (access)
        printf("  for %.12s \"%s\":", fc_json_text_of(access, "user"),
               fc_json_text_of(access, "name"));
    for (size_t i = 0; i < FC_GRANT_ROLES; i++)
        if (fc_json_as_bool(fc_json_get(access, fc_grant_role_names[i])))
            printf(" %s", fc_grant_role_names[i]);

    /* Append the participant's name. If the event has no valid id, fc_client_name gets a NULL
     * client and returns an empty name. */
    struct fc_hash id;
    const struct fc_name_suffix participant_name =
        fc_client_name(fc_cli_hash(participant, &id) == FC_OK ? client : nullptr, &id);
    printf("%s%s\n", participant_name.text[0] ? "  participant" : "", participant_name.text);
}

static void print_line(void *ctx, struct fc_span line)
{
    struct listing *listing = ctx;
    struct fc_json_value *event = nullptr;
    uint64_t status = 0;
    bool valid = fc_json_parse(line, &event, nullptr) == FC_OK &&
                 fc_json_get_uint(event, "status", &status) == FC_OK;
    if (!valid)
        listing->damaged++;
    if (valid && is_selected(&listing->input, event)) {
        if (listing->cli->json)
            printf("%.*s\n", (int)line.len, (const char *)line.data);
        else
            print_event(listing->client, event, status);
    }
    fc_json_free(event);
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct listing listing = {.cli = cli};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &listing.input);
    if (status != FC_EXIT_OK)
        return status;
    listing.client = fc_client_try(cli);
    enum fc_err err = fc_audit_read(&cli->home, print_line, &listing);
    fc_client_close(listing.client);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/audit", cli->home.path);
    if (listing.damaged == 0)
        return FC_EXIT_OK;
    fc_cli_warn(cli, "%s/audit: damaged lines were skipped: %zu", cli->home.path, listing.damaged);
    return FC_EXIT_PARTLY;
}

const struct fc_command fc_command_audit = {
    .name = "audit",
    .summary = "List what users did over HTTP (fedcat log lists signed records)",
    .help = "Lists the audit log, oldest first, with the HTTP status of each request. The log "
            "records sign-ins, changes, and a signed-in user's attempts at changes that were "
            "refused. A line with the method KEEP-KEY records that the operator kept a feed key "
            "with fedcat repair.\n\n"
            "The log is stored in audit/. It names an entry by the hash of the entry's key.",
    .example = "fedcat audit --since 2026-03-01 --user shop",
    .options = options,
    .check = check,
    .run = run,
};
