#include "node/ingest/harvest/folder_guard.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/wait.h>

#include "node/ingest/harvest/download.h"

/* Runs in the child: waits until the parent's end of the pipe closes, then removes the folder. It
 * blocks all signals, to survive those that end the parent, and closes the inherited descriptors,
 * so as not to hold the parent's locks and connections. */
[[noreturn]] static void await_and_remove(int pipe, const char *folder)
{
    sigset_t all;
    char byte;
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_BLOCK, &all, nullptr);
    if (dup2(pipe, STDIN_FILENO) < 0)
        _exit(1);
    closefrom(STDOUT_FILENO);
    while (read(STDIN_FILENO, &byte, 1) < 0 && errno == EINTR) {
    }
    fc_download_folder_remove(folder);
    _exit(0);
}

enum fc_err fc_folder_guard_start(struct fc_folder_guard *guard, const char *folder)
{
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0)
        return FC_E_IO;
    const pid_t child = fork();
    if (child == 0)
        await_and_remove(ends[0], folder);
    (void)close(ends[0]);
    if (child < 0) {
        (void)close(ends[1]);
        return FC_E_IO;
    }
    *guard = (struct fc_folder_guard){.child = child, .pipe = ends[1]};
    return FC_OK;
}

void fc_folder_guard_finish(struct fc_folder_guard *guard)
{
    if (guard->child == 0)
        return;
    (void)close(guard->pipe);
    while (waitpid(guard->child, nullptr, 0) < 0 && errno == EINTR) {
    }
    guard->child = 0;
}
