/* `fedcat clock`: shows whether the node trusts its clock, and lets the owner vouch for it. */
#include <inttypes.h>

#include "node/cmd/node/clock_dissenters.h"
#include "node/control/cli/client_signing.h"
#include "node/os/clock.h"
#include "store/util/date.h"

struct input {
    bool confirms;
};

static const struct fc_option options[] = {
    {"confirm", 0, nullptr,
     "State that this machine's time is right, and resume unattended signing", FC_FLAG(confirms)},
    {0}};

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_json_value *answer)
{
    static const char *const names[] = {"agreeing", "disagreeing", "differing", "signing",
                                        "reason"};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_time(json, "time", fc_clock_wall_ms());
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        fc_json_copy(json, names[i], fc_json_get(answer, names[i]));
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static void print_text(const struct fc_json_value *answer)
{
    char date[FC_DATE_TEXT_BYTES];
    printf("time        %s\n", fc_date_text(fc_clock_wall_ms(), date));
    printf("operators   %" PRIu64 " agree, %" PRIu64 " disagree\n",
           fc_json_uint_of(answer, "agreeing"), fc_json_uint_of(answer, "disagreeing"));
    fc_clock_dissenters_print(answer);
    if (fc_json_text_is(answer, "signing", fc_signing_state_name(FC_GATE_OPEN)))
        puts("signing     runs");
    else
        printf("signing     paused: %s\n", fc_json_text_of(answer, "reason"));
}

static enum fc_exit show_clock(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_json_value *answer;
    enum fc_exit status = FC_EXIT_OK;
    if (!fc_client_running(client)) {
        fc_cli_warn(cli, "the node is not running, so it has no peers to compare its clock with");
        return FC_EXIT_BUSY;
    }
    const enum fc_err err = fc_client_signing_answer(client, input->confirms, &answer);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "clock");
    if (cli->json)
        status = print_json(cli, answer);
    else
        print_text(answer);
    fc_json_free(answer);
    return status;
}

const struct fc_command fc_command_clock = {
    .name = "clock",
    .summary = "Compare this machine's time with that of its peers, or confirm it",
    .help = "A node signs some things by itself, such as heartbeats. After it starts, or after its "
            "clock jumps, it suspends that signing until other operators' nodes have confirmed "
            "that its time is right and that its own feeds are up to date.\n\n"
            "Use --confirm if no other node can be reached, or if the other nodes' clocks are "
            "wrong. Your confirmation lasts until the clock jumps, or until the node has been "
            "stopped for five minutes.\n\n"
            "Do not use --confirm after a rollback to a disk snapshot. The node could then sign a "
            "second version with a number that it has already used, which forks its feed.",
    .example = "fedcat clock --confirm",
    .options = options,
    .input = &(struct input){},
    .work = show_clock,
    .run = fc_client_run_command,
};
