#include <inttypes.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"

static enum fc_err show(void *ctx, const struct fc_message_participant *message)
{
    struct fc_cli *cli = ctx;
    struct fc_show_participant participant;
    fc_show_participant_read(message, &participant);
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_show_participant_json(json, &participant);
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
    printf("  %8" PRIu64 "  %-8s  %-8s  %s\n", message->feed.entries,
           message->feed.version ? fc_version_text(message->feed.version, version) : "-", age,
           fc_show_participant_state(&participant, now_ms, state));
    return FC_OK;
}

static enum fc_exit list(struct fc_cli *cli, struct fc_client *client, void *input)
{
    (void)input;
    if (!cli->json) {
        printf("%s%-12s  %-32s  %-2s  %8s  %-8s  %-8s  %s%s\n", fc_cli_bold(cli), "ID", "NAME", "",
               "ENTRIES", "VERSION", "SIGNED", "STATE", fc_cli_plain(cli));
    }
    enum fc_err err = fc_client_participants(client, show, cli);
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "participants");
}

const struct fc_command fc_command_participants = {
    .name = "participants",
    .summary = "List the participants and the state of their feeds",
    .help = "States: ok; contested (its owner signed two different heads with the same version); "
            "frozen; revoked; expired; silent (no heartbeat for three intervals). --json prints "
            "one object per line.",
    .example = "fedcat participants --json",
    .work = list,
    .run = fc_client_run_command,
};
