#include "node/control/cli/child_node.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/os/socket.h"
#include "node/state/home/restored.h"
#include "store/util/os/file.h"

enum {
    POLL_US = 10 * 1000,
    LOG_BYTES = 4096, /* a node that fails to start logs a few lines */
};

static const char log_name[] = "catch-up.log";

bool fc_node_is_running(const struct fc_cli *cli)
{
    int fd = -1;
    char *path = fc_home_path(&cli->home, "fedcat.sock");
    bool runs = path && fc_socket_connect(path, &fd) == FC_OK;
    if (runs)
        close(fd);
    free(path);
    return runs;
}

/* Runs `fedcat run` with its output in `log`. Uses fork, because posix_spawn cannot ask for a
 * signal when the parent dies. */
static pid_t spawn_node(const struct fc_cli *cli, int log)
{
    char program[] = "fedcat", run[] = "run", home[] = "--home";
    char *arguments[] = {program, run, home, cli->home.path, nullptr};
    /* The variable tells the node that it is running only to catch up, before it has feed keys. */
    if (setenv(FC_RESTORED_VARIABLE, "1", 1) != 0)
        return -1;
    pid_t parent = getpid(), child = fork();
    if (child != 0) {
        (void)unsetenv(FC_RESTORED_VARIABLE);
        return child;
    }
    /* Checking the parent again catches one that died before prctl took effect. */
    if (prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 && getppid() == parent &&
        dup2(log, STDOUT_FILENO) >= 0 && dup2(log, STDERR_FILENO) >= 0)
        execv("/proc/self/exe", arguments);
    _exit(FC_EXIT_FAILED);
}

void fc_child_node_report_exit(const struct fc_cli *cli, const char *what)
{
    struct fc_buf text = {};
    char *path = fc_home_path(&cli->home, log_name);
    if (path && fc_file_read(path, LOG_BYTES, &text) == FC_OK && text.len > 0)
        (void)fwrite(text.data, 1, text.len, stderr);
    fc_buf_finish(&text);
    fc_cli_warn(cli, "the node %s (see %s); fix that and run this command again", what,
                path ? path : log_name);
    free(path);
}

enum fc_exit fc_child_node_start(struct fc_cli *cli, pid_t *started)
{
    if (fc_node_is_running(cli))
        return FC_EXIT_OK;
    char *path = fc_home_path(&cli->home, log_name);
    int log = path ? open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600) : -1;
    pid_t child = log < 0 ? -1 : spawn_node(cli, log);
    enum fc_exit status =
        child > 0 ? FC_EXIT_OK : fc_cli_fail(cli, fc_file_error(errno), "cannot start the node");
    if (log >= 0)
        close(log);

    while (status == FC_EXIT_OK && !fc_node_is_running(cli)) {
        if (waitpid(child, nullptr, WNOHANG) != 0) {
            fc_child_node_report_exit(cli, "does not start");
            status = FC_EXIT_FAILED;
        }
        usleep(POLL_US);
    }
    *started = status == FC_EXIT_OK ? child : 0;
    free(path);
    return status;
}

void fc_child_node_stop(pid_t *started)
{
    if (*started > 0 && kill(*started, SIGTERM) == 0)
        waitpid(*started, nullptr, 0);
    *started = 0;
}

/* Returns the open log with a lock on it, or -1. */
static int lock_log(const struct fc_home *home, int flags, int lock)
{
    char *path = fc_home_path(home, log_name);
    int log = path ? open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC | flags, 0600) : -1;
    free(path);
    if (log >= 0 && flock(log, lock) != 0) {
        close(log);
        errno = EWOULDBLOCK;
        log = -1;
    }
    return log;
}

int fc_child_node_reserve(const struct fc_home *home)
{
    return lock_log(home, O_CREAT, LOCK_EX);
}

bool fc_child_node_is_reserved(const struct fc_home *home)
{
    const int log = lock_log(home, 0, LOCK_SH | LOCK_NB);
    if (log < 0)
        return errno == EWOULDBLOCK;
    close(log);
    return false;
}
