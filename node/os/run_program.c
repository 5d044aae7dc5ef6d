#include "node/os/run_program.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/os/clock.h"
#include "store/util/crypto.h"

enum { POLL_MS = 10 };

/* Splits `text` in place. `words` has room for every word and the closing NULL. */
static bool split(char *text, char **words)
{
    char quote = 0, *to = text;
    size_t count = 0;
    bool in_word = false;
    for (const char *at = text; *at; at++) {
        char byte = *at;
        bool blank = !quote && strchr(" \t\r\n", byte);
        if (!blank && !in_word)
            words[count++] = to;
        if (blank && in_word)
            *to++ = 0;
        else if (quote ? byte == quote : byte == '\'' || byte == '"')
            quote = (char)(quote ? 0 : byte);
        else if (!blank)
            *to++ = byte;
        in_word = !blank;
    }
    *to = 0;
    words[count] = NULL;
    return count > 0 && !quote;
}

/* Returns 0 or an errno value. */
static int start(char *const *words, int output, pid_t *pid)
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    sigset_t none, all;
    sigemptyset(&none);
    sigfillset(&all);
    if (posix_spawn_file_actions_init(&files) != 0)
        return ENOMEM;
    if (posix_spawnattr_init(&attributes) != 0) {
        posix_spawn_file_actions_destroy(&files);
        return ENOMEM;
    }
    bool ready =
        posix_spawn_file_actions_adddup2(&files, output, 1) == 0 &&
        posix_spawn_file_actions_addopen(&files, 0, "/dev/null", O_RDONLY, 0) == 0 &&
        posix_spawn_file_actions_addopen(&files, 2, "/dev/null", O_WRONLY, 0) == 0 &&
        posix_spawn_file_actions_addclosefrom_np(&files, 3) == 0 &&
        posix_spawn_file_actions_addchdir_np(&files, "/") == 0 &&
        posix_spawnattr_setsigmask(&attributes, &none) == 0 &&
        posix_spawnattr_setsigdefault(&attributes, &all) == 0 &&
        posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF |
                                                  POSIX_SPAWN_SETPGROUP) == 0;
    int error = ready ? posix_spawnp(pid, words[0], &files, &attributes, words, environ) : ENOMEM;
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    return error;
}

/* Reads until the program has exited, not until the pipe closes: an agent that it started may keep
 * the pipe open. The program is left to be reaped, so that its id stays reserved. */
static enum fc_err collect(pid_t pid, int input, uint64_t until_ms, size_t len_max,
                           struct fc_buf *out)
{
    struct pollfd pipe_end = {.fd = input, .events = POLLIN};
    for (;;) {
        uint8_t chunk[4096];
        siginfo_t info = {0};
        if (waitid(P_PID, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) != 0)
            return FC_E_IO;
        bool exited = info.si_pid != 0;
        ssize_t len = -1;
        if (poll(&pipe_end, 1, exited ? 0 : POLL_MS) > 0)
            len = read(input, chunk, sizeof chunk);
        if (len == 0)
            pipe_end.fd = -1;
        if (len > 0)
            fc_buf_append(out, chunk, (size_t)len);
        fc_wipe(chunk, sizeof chunk);
        if (out->len > len_max)
            return FC_E_BOUND;
        if (exited && len <= 0)
            return fc_buf_check(out);
        if (fc_clock_mono_us() / 1000 >= until_ms)
            return FC_E_AGAIN;
    }
}

static enum fc_err supervise(pid_t pid, int input, uint64_t timeout_ms, size_t bytes_max,
                             struct fc_buf *out, struct fc_error *fault)
{
    int status = 0;
    enum fc_err err =
        collect(pid, input, fc_clock_mono_us() / 1000 + timeout_ms, out->len + bytes_max, out);
    if (err == FC_E_AGAIN || err == FC_E_BOUND)
        (void)kill(-pid, SIGKILL);
    while (waitpid(pid, &status, 0) < 0 && errno == EINTR)
        continue;
    if (err == FC_E_AGAIN)
        fc_error_set(fault, err, "did not finish within %" PRIu64 " s", timeout_ms / 1000);
    else if (err == FC_E_BOUND)
        fc_error_set(fault, err, "printed more than %zu bytes", bytes_max);
    else if (err != FC_OK)
        fc_error_set(fault, err, "failed: %s", fc_err_text(err));
    else if (WIFSIGNALED(status))
        err = fc_error_set(fault, FC_E_IO, "was ended by signal %d", WTERMSIG(status));
    else if (status != 0)
        err = fc_error_set(fault, FC_E_IO, "exited with status %d", WEXITSTATUS(status));
    return err;
}

static enum fc_err run_words(char *const *words, uint64_t timeout_ms, size_t bytes_max,
                             struct fc_buf *out, struct fc_error *fault)
{
    int ends[2];
    pid_t pid = 0;
    enum fc_err err = FC_E_MISSING;
    int error = pipe2(ends, O_CLOEXEC) == 0 ? 0 : errno;
    if (error == 0) {
        error = start(words, ends[1], &pid);
        close(ends[1]);
        if (error == 0)
            err = supervise(pid, ends[0], timeout_ms, bytes_max, out, fault);
        close(ends[0]);
    }
    if (error != 0)
        fc_error_set(fault, err, "cannot be started: %s", strerror(error));
    return err;
}

enum fc_err fc_program_run(const char *line, uint64_t timeout_ms, size_t bytes_max,
                           struct fc_buf *out, struct fc_error *fault)
{
    char *text = strdup(line);
    char **words = (char **)calloc(strlen(line) / 2 + 2, sizeof *words);
    enum fc_err err = !text || !words ? FC_E_NOMEM : split(text, words) ? FC_OK : FC_E_ARG;
    fc_error_clear(fault);
    if (err == FC_E_ARG)
        fc_error_set(fault, err, "is empty or has an unclosed quotation mark");
    else if (err == FC_OK)
        err = run_words(words, timeout_ms, bytes_max, out, fault);
    free((void *)words);
    free(text);
    return err;
}
