/* `fedcat repair`: finds out what is wrong with a node, and calls the procedures that fix it. */
#include "node/cmd/node/repair/internal.h"

#include <unistd.h>

#include "node/state/home/submissions.h"

struct input {
    struct fc_restore restore;
    bool keeps_key, is_dry_run, says_yes;
};

static const struct fc_option options[] = {
    {"dry-run", 0, nullptr, "Only say what is wrong and what would be done, and verify BACKUP",
     FC_FLAG(is_dry_run)},
    {"yes", 'y', nullptr, "Go ahead without asking. This never confirms a key or the time",
     FC_FLAG(says_yes)},
    {"keep-key", 0, nullptr,
     "State that nobody else has the feed keys, and that no copy of this machine runs",
     FC_FLAG(keeps_key)},
    {"recovery", 0, "KEY",
     "Saved recovery keys, for a new machine, a standby or new feed keys: a file, or a folder such "
     "as fedcat key export writes (may be repeated)",
     FC_TEXTS(restore.recovery, restore.recovery_count)},
    FC_RESTORE_OPTIONS,
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    fc_restore_check_values(state, &input->restore);
    if (input->keeps_key && input->restore.stolen)
        argp_error(state, "--keep-key and --stolen contradict each other");
}

static enum fc_exit repair_files(struct fc_repair *repair)
{
    enum fc_exit status = fc_repair_check_backup(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_bootstrap_file(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_missing_store(repair);
    if (status == FC_EXIT_OK && !repair->has_replaced_machine)
        status = fc_repair_damaged_store(repair);
    return status;
}

static enum fc_exit repair_signing(struct fc_repair *repair)
{
    enum fc_exit status = FC_EXIT_OK;
    /* A member's page knows the peers' addresses, and whether they have retired this node. */
    if (!repair->is_dry_run)
        status = fc_repair_fetch_records(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_start_node(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_unfinished_catch_up(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_paused_signing(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_keep_keys(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_replace_keys(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_await_documents(repair);
    return status;
}

static enum fc_exit run_steps(struct fc_repair *repair)
{
    struct fc_cli *cli = repair->cli;
    struct fc_submissions submissions;
    enum fc_exit status = repair_files(repair);
    /* A restore with recovery keys has caught up and replaced the feed keys itself. */
    if (status != FC_EXIT_OK || repair->has_replaced_machine)
        return status;

    bool needs_node = true;
    repair->is_nodeless =
        fc_submissions_read(&cli->home, &submissions) && !fc_client_node_runs(cli);
    if (repair->is_nodeless)
        status = fc_repair_nodeless_home(repair, &needs_node);
    if (status == FC_EXIT_OK && needs_node)
        status = repair_signing(repair);
    if (status == FC_EXIT_OK)
        status = fc_repair_erasure(repair);
    return status;
}

static enum fc_exit repair_and_report(struct fc_repair *repair)
{
    enum fc_exit status = run_steps(repair);
    const bool was_started = repair->node.child != 0;
    fc_child_node_stop(&repair->node.child);
    if (status == FC_EXIT_OK && !repair->is_nodeless)
        fc_repair_report_other_conditions(repair);

    if (repair->left > 0) {
        fc_repair_say("result", "%u %s left to repair", repair->left,
                      repair->left == 1 ? "problem is" : "problems are");
        return status == FC_EXIT_USAGE ? status : FC_EXIT_PARTLY;
    }
    if (status != FC_EXIT_OK)
        return status;
    fc_repair_say("result", "%s%s", repair->repaired > 0 ? "repaired" : "nothing to repair",
                  was_started && !repair->is_nodeless ? ". The node is stopped again: start it"
                                                      : "");
    return FC_EXIT_OK;
}

/* The procedures print for people, so with --json their output goes to standard error. */
static enum fc_exit repair_with_json(struct fc_repair *repair)
{
    struct fc_cli *cli = repair->cli;
    const int output = dup(STDOUT_FILENO);
    if (output < 0 || dup2(STDERR_FILENO, STDOUT_FILENO) < 0)
        return fc_cli_fail(cli, FC_E_IO, "cannot redirect the output");
    cli->json = false;
    repair->json = fc_json_create();
    fc_json_object(repair->json, nullptr);
    fc_json_array(repair->json, "findings");
    const enum fc_exit status = repair_and_report(repair);
    fc_json_end(repair->json);
    fc_json_uint(repair->json, "left", repair->left);
    fc_json_end(repair->json);

    (void)fflush(stdout);
    (void)dup2(output, STDOUT_FILENO);
    close(output);
    const enum fc_exit printed = fc_cli_print_json(cli, repair->json);
    return printed == FC_EXIT_OK ? status : printed;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.restore.wait_ms = FC_CATCH_UP_WAIT_MS};
    const enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    struct fc_repair repair = {.cli = cli,
                               .options = &input.restore,
                               .keeps_key = input.keeps_key,
                               .is_dry_run = input.is_dry_run,
                               .says_yes = input.says_yes};
    return cli->json ? repair_with_json(&repair) : repair_and_report(&repair);
}

const struct fc_command fc_command_repair = {
    .name = "repair",
    .args = "[BACKUP | URL]",
    .summary = "Find out what is wrong with this node, and fix it",
    .help = "The command says what is wrong, what it would do and what would be lost, and asks "
            "before each step. It repairs a damaged or lost database, a rollback to a disk "
            "snapshot, paused signing, and lost or stolen keys.\n\n"
            "To rebuild a node on a new machine, name a backup or a member's URL, and add "
            "--recovery. To move publishing to a standby node, run the command there with "
            "--recovery.\n\n"
            "If the node is stopped, the command starts it, and stops it again at the end. You can "
            "interrupt the command and repeat it. The exit status is 0 if nothing is left to "
            "repair, and otherwise 3.",
    .example = "fedcat repair",
    .options = options,
    .home = FC_HOME_NEW_NODE,
    .check = check,
    .run = run,
};
