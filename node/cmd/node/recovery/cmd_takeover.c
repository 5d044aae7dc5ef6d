/* `fedcat takeover`: moves publishing from a lost node to this standby node. The "owners" are the
 * participants whose recovery keys were given. takeover.c gives their feeds new keys. */
#include "node/cmd/node/recovery/catch_up.h"
#include "node/cmd/node/recovery/takeover.h"

struct input {
    const char *recovery[FC_OWNERS_OPTIONS];
    uint32_t recovery_count;
    struct fc_takeover takeover;
};

static const struct fc_option options[] = {
    {"recovery", 0, "KEY",
     "A participant's recovery key: a file, a folder of them, or a name in keys/ (may be repeated)",
     FC_TEXTS(recovery, recovery_count)},
    FC_TAKEOVER_OPTIONS(takeover),
    {0}};

static void check(struct argp_state *state)
{
    if (((const struct input *)state->input)->recovery_count == 0)
        argp_error(state, "missing option: --recovery KEY, for each participant to take over");
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct fc_owners owners = {};
    struct input input = {.takeover = {.owners = &owners, .wait_ms = FC_CATCH_UP_WAIT_MS}};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (!fc_home_exists(&cli->home)) {
        fc_cli_warn(cli,
                    "%s: no node found; on a new machine, use fedcat repair BACKUP --recovery KEY",
                    cli->home.path);
        return FC_EXIT_MISSING;
    }

    status = fc_owners_open(cli, input.recovery, input.recovery_count, &owners);
    if (status == FC_EXIT_OK)
        status = fc_takeover_on_existing_node(cli, &input.takeover);
    fc_owners_finish(&owners);
    return status;
}

const struct fc_command fc_command_takeover = {
    .name = "takeover",
    .summary = "Publishing node lost: move its feeds to this standby node",
    .help = "The command asks the other nodes for newer versions of the feeds, gives each "
            "participant a new feed key on this node, and reports the last version that is kept. "
            "The old node stops signing when it learns of the takeover. You can repeat the "
            "command.\n\n"
            "Never copy a feed key or its counter to the standby node instead of using this "
            "command.",
    .example = "fedcat takeover --recovery /media/safe/recovery-operator.key",
    .options = options,
    .check = check,
    .run = run,
};
