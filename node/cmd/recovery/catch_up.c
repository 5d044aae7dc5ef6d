#include "node/cmd/recovery/catch_up.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/control/cli/client.h"
#include "node/os/clock.h"
#include "node/state/home/restored.h"
#include "store/os/file.h"

enum {
    POLL_US = 50 * 1000,
    STEADY_US = 1000 * 1000, /* lets other peers connect, in case the first is behind */
    LOG_BYTES = 4096,        /* a node that fails to start logs a few lines */
};
static const char log_name[] = "catch-up.log";

/* fork and not posix_spawn, which cannot ask for a signal when the parent dies. */
static pid_t spawn(const struct fc_cli *cli, int log)
{
    char program[] = "fedcat", run[] = "run", home[] = "--home";
    char *arguments[] = {program, run, home, cli->home.path, NULL};
    if (setenv(FC_RESTORED_VARIABLE, "1", 1) != 0)
        return -1;
    pid_t parent = getpid(), child = fork();
    if (child != 0) {
        (void)unsetenv(FC_RESTORED_VARIABLE);
        return child;
    }
    if (prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 && getppid() == parent &&
        dup2(log, STDOUT_FILENO) >= 0 && dup2(log, STDERR_FILENO) >= 0)
        execv("/proc/self/exe", arguments);
    _exit(FC_EXIT_FAILED);
}

static enum fc_exit report_exit(const struct fc_cli *cli, const char *path)
{
    struct fc_buf text = {0};
    if (fc_file_read(path, LOG_BYTES, &text) == FC_OK && text.len > 0)
        (void)fwrite(text.data, 1, text.len, stderr);
    fc_buf_finish(&text);
    fc_cli_warn(cli, "the node does not start (see %s); fix that and run this command again", path);
    return FC_EXIT_FAILED;
}

enum fc_exit fc_catch_up_start(struct fc_cli *cli, struct fc_catch_up *run)
{
    if (fc_client_node_runs(cli))
        return FC_EXIT_OK;
    char *path = fc_home_path(&cli->home, log_name);
    int log = path ? open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600) : -1;
    pid_t child = log < 0 ? -1 : spawn(cli, log);
    enum fc_exit status =
        child > 0 ? FC_EXIT_OK : fc_cli_fail(cli, fc_file_error(errno), "cannot start the node");
    if (log >= 0)
        close(log);
    while (status == FC_EXIT_OK && !fc_client_node_runs(cli)) {
        if (waitpid(child, NULL, WNOHANG) != 0)
            status = report_exit(cli, path);
        usleep(POLL_US);
    }
    run->child = status == FC_EXIT_OK ? child : 0;
    free(path);
    return status;
}

enum fc_exit fc_catch_up_wait(struct fc_cli *cli, struct fc_catch_up *run, uint64_t wait_ms)
{
    struct fc_client *client = NULL;
    struct fc_message_status now;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    uint64_t progress_us = fc_clock_mono_us(), unsteady_us = progress_us, bytes_in = 0;
    enum fc_err err;
    run->peers = 0;
    while ((err = fc_client_status(client, &now)) == FC_OK) {
        uint64_t now_us = fc_clock_mono_us();
        bool synced = now.core.in_sync_with > 0 && now.core.loading == 0;
        bool done = synced && !fc_restored_pending(&cli->home);
        if (!synced || now.core.in_sync_with < now.core.open)
            unsteady_us = now_us;
        if (now.core.loading > 0 && now.bytes_in != bytes_in)
            progress_us = now_us;
        bytes_in = now.bytes_in;
        bool late = (now_us - progress_us) / 1000 >= wait_ms;
        if (done && (late || now_us - unsteady_us >= STEADY_US))
            run->peers = now.core.in_sync_with;
        if (late || run->peers > 0)
            break;
        usleep(POLL_US);
    }
    enum fc_exit status =
        err == FC_OK ? FC_EXIT_OK
                     : fc_client_fail(cli, client, err, "the node stopped while catching up");
    fc_client_close(client);
    return status;
}

void fc_catch_up_stop(struct fc_catch_up *run)
{
    if (run->child > 0 && kill(run->child, SIGTERM) == 0)
        waitpid(run->child, NULL, 0);
    run->child = 0;
}
