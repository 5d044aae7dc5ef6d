#include <inttypes.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"

struct listing {
    struct fc_cli *cli;
    struct fc_client *client;
    bool lacks_counts;
    int version_width;
};

static enum fc_err measure(void *ctx, const struct fc_message_participant *message)
{
    int *version_width = ctx;
    *version_width = fc_version_column_width(*version_width, message->feed.version);
    return FC_OK;
}

static enum fc_err show(void *ctx, const struct fc_message_participant *message)
{
    struct listing *listing = ctx;
    struct fc_cli *cli = listing->cli;
    struct fc_show_participant participant;
    uint64_t strays;
    const enum fc_err counted = fc_client_stray_count(listing->client, &message->id, &strays);
    if (counted != FC_OK && counted != FC_E_AGAIN && counted != FC_E_BOUND) {
        return counted;
    }
    listing->lacks_counts = listing->lacks_counts || counted == FC_E_AGAIN;
    fc_show_participant_read(message, &participant);
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_show_participant_json(json, &participant);
        if (counted == FC_OK) {
            fc_json_uint(json, "stray_entries", strays);
        } else {
            fc_json_null(json, "stray_entries");
        }
        fc_json_end(json);
        return fc_cli_print_json_line(json);
    }
    char version[FC_VERSION_TEXT_BYTES], age[FC_CLOCK_TEXT_BYTES] = "-";
    char state[FC_SHOW_STATE_BYTES];
    uint64_t now_ms = fc_clock_wall_ms(), signed_ms = message->feed.time_ms;
    if (signed_ms) {
        fc_clock_age(now_ms > signed_ms ? now_ms - signed_ms : 0, age);
    }
    printf("%.12s  ", fc_hex_of(&message->id));
    fc_terminal_put(stdout, participant.certificate.name, 32, true);
    fputs("  ", stdout);
    fc_terminal_put(stdout, participant.certificate.country, 2, true);
    printf("  %8" PRIu64 "  %-*s  %-8s  %s", message->feed.entries, listing->version_width,
           message->feed.version ? fc_version_text(message->feed.version, version) : "-", age,
           fc_show_participant_state(&participant, now_ms, state));
    if (message->imposed.what) {
        fputs(message->imposed.is_current ? ", " FC_IMPOSED_TEXT : ", keys once set by the governors", stdout);
    }
    if (counted == FC_E_BOUND) {
        fputs(", stray entries not counted (too many parts; see fedcat list)", stdout);
    } else if (strays > 0) {
        printf(", %" PRIu64 " stray %s", strays, fc_cli_entries(strays));
    }
    putchar('\n');
    return FC_OK;
}

static enum fc_exit list(struct fc_cli *cli, struct fc_client *client, void *input)
{
    (void)input;
    struct listing listing = {
        .cli = cli, .client = client, .version_width = fc_version_column_width(0, 0)};
    enum fc_err err = FC_OK;
    if (!cli->json) {
        err = fc_client_participants(client, measure, &listing.version_width);
        printf("%s%-12s  %-32s  %-2s  %8s  %-*s  %-8s  %s%s\n", fc_cli_bold(cli), "ID", "NAME", "",
               "ENTRIES", listing.version_width, "VERSION", "SIGNED", "STATE", fc_cli_plain(cli));
    }
    if (err == FC_OK) {
        err = fc_client_participants(client, show, &listing);
    }
    if (err == FC_OK && listing.lacks_counts && !cli->json) {
        fc_cli_note(cli, "stray entries are not counted until the search index is built");
    }
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "participants");
}

const struct fc_command fc_command_participants = {
    .name = "participants",
    .summary = "List the participants and the state of their feeds",
    .help = "A feed's state is ok, frozen, revoked, expired, silent or contested. Silent means "
            "that the feed has missed three heartbeats. Contested means that its owner has signed "
            "two different heads with the same version. The note \"" FC_IMPOSED_TEXT "\" "
            "means that the governors have replaced the participant's keys, now or earlier, so "
            "its entries may not be its own.\n\n"
            "The list also counts stray entries. A large dataset or a set of rules is stored in "
            "parts, and a stray entry is a part that belongs to no dataset and to no set of rules. "
            "fedcat list shows such entries.\n\n"
            "With --json, the command prints one object per line.",
    .example = "fedcat participants --json",
    .work = list,
    .run = fc_client_run_command,
};
