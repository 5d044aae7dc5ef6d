#include "node/os/spawn_self.h"

#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/os/clock.h"
#include "store/util/os/file.h"

enum { NICE_VALUE = 10, POLL_MS = 5 };

/* `streams` become standard input, output and error. */
static pid_t spawn(const char *const *arguments, const int streams[3])
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    sigset_t none;
    pid_t pid = 0;
    sigemptyset(&none);
    if (posix_spawn_file_actions_init(&files) != 0)
        return 0;
    if (posix_spawnattr_init(&attributes) != 0) {
        posix_spawn_file_actions_destroy(&files);
        return 0;
    }
    bool started = posix_spawn_file_actions_adddup2(&files, streams[0], 0) == 0 &&
                   posix_spawn_file_actions_adddup2(&files, streams[1], 1) == 0 &&
                   posix_spawn_file_actions_adddup2(&files, streams[2], 2) == 0 &&
                   posix_spawn_file_actions_addclosefrom_np(&files, 3) == 0 &&
                   posix_spawnattr_setsigmask(&attributes, &none) == 0 &&
                   posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK) == 0 &&
                   posix_spawn(&pid, "/proc/self/exe", &files, &attributes,
                               (char *const *)(uintptr_t)arguments, environ) == 0;
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    return started ? pid : 0;
}

pid_t fc_spawn_self(const char *const *arguments)
{
    int null = open("/dev/null", O_RDWR | O_CLOEXEC);
    if (null < 0)
        return 0;
    pid_t pid = spawn(arguments, (const int[]){null, null, null});
    close(null);
    if (pid > 0)
        (void)setpriority(PRIO_PROCESS, (id_t)pid, NICE_VALUE);
    return pid;
}

static enum fc_err wait_for_exit(pid_t pid, struct fc_self_run *run)
{
    uint64_t deadline_us = fc_clock_mono_us() + run->timeout_ms * 1000;
    int status = 0;
    pid_t ended;
    while ((ended = waitpid(pid, &status, WNOHANG)) == 0) {
        if (fc_clock_mono_us() >= deadline_us || run->stop(run->ctx)) {
            (void)kill(pid, SIGKILL);
            (void)waitpid(pid, nullptr, 0);
            return FC_E_AGAIN;
        }
        (void)poll(nullptr, 0, POLL_MS);
    }
    run->status = WEXITSTATUS(status);
    return ended == pid && WIFEXITED(status) ? FC_OK : FC_E_IO;
}

static enum fc_err read_output_file(int fd, size_t bytes_max, struct fc_buf *out)
{
    off_t size = lseek(fd, 0, SEEK_END);
    if (size <= 0)
        return size == 0 ? FC_OK : FC_E_IO;
    if ((uint64_t)size > bytes_max)
        return FC_E_BOUND;
    uint8_t *to = fc_buf_extend(out, (size_t)size);
    if (!to)
        return FC_E_NOMEM;
    return pread(fd, to, (size_t)size, 0) == size ? FC_OK : FC_E_IO;
}

enum fc_err fc_spawn_self_and_wait(struct fc_self_run *run)
{
    /* The input fits into the pipe, and the outputs go to in-memory files, so neither process can
     * block the other. */
    int pipe_fds[2];
    if (run->input.len > PIPE_BUF)
        return FC_E_ARG;
    if (pipe2(pipe_fds, O_CLOEXEC) != 0)
        return FC_E_IO;
    enum fc_err err = fc_file_write_all(pipe_fds[1], run->input);
    close(pipe_fds[1]);

    const int streams[] = {pipe_fds[0], memfd_create("output", MFD_CLOEXEC),
                           memfd_create("errors", MFD_CLOEXEC)};
    pid_t pid = 0;
    if (err == FC_OK && streams[1] >= 0 && streams[2] >= 0)
        pid = spawn(run->arguments, streams);
    err = FC_E_IO;
    if (pid > 0)
        err = wait_for_exit(pid, run);
    if (err == FC_OK)
        err = read_output_file(streams[1], run->bytes_max, &run->output);
    if (err == FC_OK)
        err = read_output_file(streams[2], run->bytes_max, &run->errors);
    for (int i = 0; i < 3; i++)
        if (streams[i] >= 0)
            close(streams[i]);
    return err;
}
