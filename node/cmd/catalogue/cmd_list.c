#include <inttypes.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_offers.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/control/cli/rules/signature.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/control/rpc/entry_filter.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/util/config/option.h"

struct input {
    const char *participant, *prefix, *status_name, *reader;
    enum fc_status status; /* 0: any */
    bool detailed;
};

static const struct fc_option options[] = {
    {"participant", 'p', "WHO", "List only this feed (participant id, id prefix or name)",
     FC_TEXT(participant)},
    {"status", 's', "STATUS",
     "List only entries with this status: active, deprecated, ended or revoked",
     FC_TEXT(status_name)},
    {"long", 'l', NULL, "Also summarise each document and verify its signature", FC_FLAG(detailed)},
    {"prefix", 'x', "TEXT", "List only keys with this prefix", FC_TEXT(prefix)},
    {"reader", 0, "WHO", "Include the restricted offers that this participant's reading key opens",
     FC_TEXT_ONCE(reader)},
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    const char *name = input->status_name;
    if (name && !(input->status = fc_status_of(fc_span_str(name)))) {
        argp_error(state, "unknown status \"%s\": expected active, deprecated, ended or revoked",
                   name);
    }
}

struct listing {
    struct fc_cli *cli;
    struct fc_client *client;
    const struct input *input;
    struct fc_entry_filter filter;
    struct fc_roots *roots;
    bool has_parts; /* the current feed */
    int version_width;
};

static enum fc_err print_entry(struct listing *listing, const struct fc_message_entry *entry,
                               const struct fc_files *files)
{
    char state[FC_SHOW_STATE_BYTES], version[FC_VERSION_TEXT_BYTES];
    struct fc_credential credential;
    const bool is_stray = fc_part_is(entry->entry.key);
    if (files) {
        enum fc_err err =
            fc_signature_check(listing->client, files->content, listing->roots, &credential);
        if (err != FC_OK)
            return err;
    }
    if (listing->cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_show_entry_json(json, entry);
        if (is_stray)
            fc_json_bool(json, "stray", true);
        if (files) {
            fc_show_document_json(json, "about", files);
            fc_signature_json(json, &credential);
        }
        fc_json_end(json);
        return fc_cli_print_json_line(json);
    }
    printf("  %-12s %-*s %8" PRIu64 "  ", fc_show_entry_state(entry, state), listing->version_width,
           fc_version_text(entry->entry.version, version), entry->entry.size);
    fc_terminal_put(stdout, entry->entry.key, FC_KEY_BYTES_MAX, false);
    if (is_stray)
        fputs("  stray", stdout);
    if (files) {
        fputs("\n               ", stdout);
        fc_show_document_line(files, stdout);
        printf("  %s", fc_credential_state_name(credential.state));
        if (credential.state == FC_CREDENTIAL_VERIFIED && !fc_signature_is_valid(&credential))
            fputs(", not valid", stdout);
    }
    putchar('\n');
    return FC_OK;
}

static enum fc_err show_entry(void *ctx, const struct fc_message_entry *listed)
{
    struct listing *listing = ctx;
    struct fc_message_entry marked = *listed;
    const struct fc_message_entry *entry = &marked;
    struct fc_buf content = {0};
    struct fc_offer_extras extras = {0};
    enum fc_err err = fc_client_mark_lifted(listing->client, &marked);
    if (err != FC_OK)
        return err;
    if (!listing->input->detailed || fc_restricted_is(entry->entry.key))
        return print_entry(listing, entry, NULL);
    err = fc_client_content(listing->client, &entry->participant, &entry->entry.key_hash, &content);
    if (err == FC_OK)
        err = fc_client_extras(listing->client, &entry->participant, &entry->entry.key_hash, &extras);
    const struct fc_files files = {.key = entry->entry.key,
                                   .content = fc_buf_span(&content),
                                   .status = entry->entry.status,
                                   .extras = fc_offer_extras_view(&extras),
                                   .now_ms = fc_clock_wall_ms()};
    if (err == FC_OK || err == FC_E_MISSING || err == FC_E_WITHHELD)
        err = print_entry(listing, entry, err == FC_OK ? &files : NULL);
    fc_offer_extras_finish(&extras);
    fc_buf_finish(&content);
    return err;
}

static enum fc_err show_unless_part(void *ctx, const struct fc_message_entry *entry)
{
    struct listing *listing = ctx;
    if (!fc_part_is(entry->entry.key))
        return show_entry(listing, entry);
    listing->has_parts = true;
    return FC_OK;
}

static enum fc_err show_stray(void *ctx, const struct fc_message_entry *entry)
{
    struct listing *listing = ctx;
    if (!fc_entry_filter_matches(&listing->filter, &entry->entry))
        return FC_OK;
    return show_entry(listing, entry);
}

static enum fc_err show_feed(void *ctx, const struct fc_message_participant *message)
{
    struct listing *listing = ctx;
    struct fc_show_participant participant;
    struct fc_hash id = message->id;
    char version[FC_VERSION_TEXT_BYTES], age[FC_CLOCK_TEXT_BYTES], state[FC_SHOW_STATE_BYTES];
    uint64_t now_ms = fc_clock_wall_ms(), signed_ms = message->feed.time_ms;
    if (message->feed.version == 0)
        return FC_OK;
    if (!listing->cli->json) {
        fc_show_participant_read(message, &participant);
        fputs(fc_cli_bold(listing->cli), stdout);
        fc_terminal_put(stdout, participant.certificate.name, 60, false);
        printf("%s  version %s, signed %s ago, %" PRIu64 " %s, %s\n", fc_cli_plain(listing->cli),
               fc_version_text(message->feed.version, version),
               fc_clock_age(now_ms > signed_ms ? now_ms - signed_ms : 0, age),
               message->feed.entries, fc_cli_entries(message->feed.entries),
               fc_show_participant_state(&participant, now_ms, state));
    }
    listing->has_parts = false;
    listing->version_width = fc_version_column_width(0, message->feed.version);
    enum fc_err err = fc_client_entries_filtered(listing->client, &id, &listing->filter,
                                                 show_unless_part, listing);
    if (err == FC_OK && listing->has_parts)
        err = fc_client_strays(listing->client, &id, show_stray, listing);
    return err;
}

static enum fc_exit list(struct fc_cli *cli, struct fc_client *client, void *from)
{
    const struct input *input = from;
    struct listing listing = {.cli = cli, .client = client, .input = input};
    struct fc_hash id;
    enum fc_err err;
    listing.filter.status = input->status;
    listing.filter.prefix = fc_span_str(input->prefix ? input->prefix : "");
    if (fc_client_read_as(cli, client, input->reader) != FC_OK)
        return cli->status;
    if (input->participant &&
        fc_client_find_participant(cli, client, input->participant, &id) != FC_OK) {
        return cli->status;
    }
    if (input->detailed)
        fc_client_await_offers(client, FC_AWAIT_READ_US);
    listing.roots = input->detailed ? fc_signature_roots(cli) : NULL;
    if (input->participant) {
        struct fc_message_participant message;
        err = fc_client_participant(client, &id, &message);
        err = err == FC_OK ? show_feed(&listing, &message) : err;
    } else {
        err = fc_client_participants(client, show_feed, &listing);
    }
    fc_roots_destroy(listing.roots);
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "list");
}

const struct fc_command fc_command_list = {
    .name = "list",
    .summary = "List entries by feed, with the age of each feed",
    .help = "A large dataset or a set of rules is stored in several entries, called parts. The "
            "list leaves these parts out. A part that belongs to no dataset and to no set of rules "
            "is listed at the end of its feed, and marked as stray.\n\n"
            "With --json, the command prints one object per line.",
    .example = "fedcat list --participant \"Nordlicht Cloud\" --status active",
    .options = options,
    .check = check,
    .input = &(struct input){0},
    .work = list,
    .run = fc_client_run_command,
};
