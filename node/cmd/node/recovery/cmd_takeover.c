/* `fedcat takeover`: moves publishing from a lost node to this standby node. The "owners" are the
 * participants whose recovery keys were given. takeover.c gives their feeds new keys. */
#include "node/cmd/node/recovery/catch_up.h"
#include "node/cmd/node/recovery/internal.h"
#include "node/cmd/node/recovery/takeover.h"
#include "node/state/home/restored.h"

struct input {
    const char *recovery[FC_OWNERS_OPTIONS];
    uint32_t recovery_count;
    uint64_t wait_ms;
    bool caught_up, stolen;
};

static const struct fc_option options[] = {
    {"recovery", 0, "KEY",
     "A participant's recovery key: a file, a folder of them, or a name in keys/ (may be repeated)",
     FC_TEXTS(recovery, recovery_count)},
    FC_TAKEOVER_OPTIONS,
    {0}};

static void check(struct argp_state *state)
{
    if (((const struct input *)state->input)->recovery_count == 0)
        argp_error(state, "missing option: --recovery KEY, for each participant to take over");
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.wait_ms = FC_CATCH_UP_WAIT_MS};
    struct fc_owners owners = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (!fc_home_exists(&cli->home)) {
        fc_cli_warn(cli, "%s: no node found; on a new machine, use fedcat restore --recovery KEY",
                    cli->home.path);
        return FC_EXIT_MISSING;
    }

    struct fc_takeover takeover = {.owners = &owners,
                                   .wait_ms = input.wait_ms,
                                   .caught_up = input.caught_up,
                                   .stolen = input.stolen};
    status = fc_owners_open(cli, input.recovery, input.recovery_count, &owners);
    /* With --caught-up, no peer will confirm this node's data. Pause any restored sources for which
     * that is unsafe. fc_restored_accept then lets the node serve its entries without waiting for a
     * peer. */
    if (status == FC_EXIT_OK && input.caught_up)
        status = fc_backup_sources_pause_unconfirmed(cli);
    if (status == FC_EXIT_OK && input.caught_up) {
        enum fc_err err = fc_restored_accept(&cli->home);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "%s/restored", cli->home.path);
    }
    if (status == FC_EXIT_OK)
        status = fc_takeover_run(cli, &takeover);

    if (takeover.no_peer)
        fc_cli_warn(cli, "nothing was taken over: this node is not in sync with any peer (see "
                         "fedcat status). If no other node is left, add --caught-up; versions "
                         "that this node lacks are then lost");
    else if (takeover.too_few)
        fc_cli_warn(cli, "nothing was taken over: " FC_TAKEOVER_TOO_FEW);
    fc_owners_finish(&owners);
    return status;
}

const struct fc_command fc_command_takeover = {
    .name = "takeover",
    .summary = "Publishing node lost: move its feeds to this standby node",
    .help = "Asks the other nodes for newer versions, gives each participant a new feed key on "
            "this node, and reports the last version that is kept. The old node stops signing when "
            "it learns of this. Never copy a feed key or its counter instead. The command can be "
            "repeated.",
    .example = "fedcat takeover --recovery /media/safe/recovery-operator.key",
    .options = options,
    .check = check,
    .run = run,
};
