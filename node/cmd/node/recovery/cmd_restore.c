/* `fedcat restore`. restore.c does the work. */
#include "node/cmd/node/recovery/catch_up.h"
#include "node/cmd/node/recovery/restore.h"

struct input {
    struct fc_restore restore;
};

static const struct fc_option options[] = {
    {"recovery", 0, "KEY",
     "Replace a dead machine, with the recovery keys of its operator and hosted participants: a "
     "file, or a folder that was written by fedcat key export (may be repeated)",
     FC_TEXTS(restore.recovery, restore.recovery_count)},
    FC_RESTORE_OPTIONS,
    {0}};

static void check(struct argp_state *state)
{
    struct fc_restore *input = &((struct input *)state->input)->restore;
    fc_restore_check_values(state, input);
    if (input->recovery_count == 0 && (input->via_count > 0 || input->replaces || input->stolen))
        argp_error(state, "missing option: --recovery KEY, the operator's recovery key");
    if (!input->path && input->recovery_count == 0 && !input->caught_up)
        argp_error(state, "missing argument: the backup directory");
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.restore.wait_ms = FC_CATCH_UP_WAIT_MS};
    const enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    /* Without a backup to install, find the home as other commands do. */
    if (!input.restore.path)
        fc_home_choose(&cli->home, FC_HOME_NODE);
    const enum fc_exit restored = fc_restore_run(cli, &input.restore);
    /* With recovery keys, the takeover has printed its report. */
    if (input.restore.recovery_count > 0)
        return restored;
    return fc_cli_done(cli, restored, "restored", cli->home.path);
}

const struct fc_command fc_command_restore = {
    .name = "restore",
    .args = "[DIR | URL]",
    .summary = "Machine or database lost: restore it from a backup or a peer",
    .help = "Restores the node from the backup in DIR. If the machine is lost and you have no "
            "backup, name a member's URL instead. A restored node is not ready, and serves no "
            "entries, until it has caught up with its peers.\n\n"
            "If the node still has its keys, leave out --recovery. Only the store is then "
            "restored. If it has its keys but you have no backup, run fedcat repair URL.\n\n"
            "If the machine is lost, add --recovery. The command then creates a node key, "
            "announces the new node, retires the dead one, asks the other nodes for newer versions "
            "of your feeds, and replaces the feed keys. It goes on only if more than half of the "
            "other nodes answer. You can interrupt it and repeat it.",
    .example = "fedcat restore /srv/backup/monday --recovery safe/ --via https://hub.example",
    .options = options,
    .home = FC_HOME_OWN,
    .check = check,
    .run = run,
};
