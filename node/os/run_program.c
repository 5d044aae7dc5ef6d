#include "node/os/run_program.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

#include "node/os/clock.h"
#include "store/util/crypto.h"

enum { POLL_MS = 10 };

/* The child's descriptors for {in} and {out}, which follow the three standard ones. */
enum { INPUT_FILE = 3, OUTPUT_FILE = 4, FILE_COUNT = 5 };

struct limits {
    uint64_t timeout_ms;
    size_t bytes_max;
    size_t memory_bytes; /* 0: no limit */
};

/* Splits `text` in place. `words` must have space for every word and the closing NULL. Returns
 * false if there are no words or a quote is left open. */
static bool split_words(char *text, char **words)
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
        else if (quote && byte == quote)
            quote = 0;
        else if (!quote && (byte == '\'' || byte == '"'))
            quote = byte;
        else if (!blank)
            *to++ = byte;
        in_word = !blank;
    }
    *to = 0;
    words[count] = nullptr;
    return count > 0 && !quote;
}

/* How a program is connected. `files[i]` becomes its descriptor i. A value of -1 means /dev/null
 * for a standard stream, and closed for the others. */
struct setup {
    int files[FILE_COUNT];
    bool in_root;                   /* it runs in "/" */
    int terminal;                   /* the terminal whose foreground job it becomes, or -1 */
    const char *const *environment; /* NULL for ours */
};

/* Adds the actions that give the child its terminal, its descriptors and its working directory. */
static bool add_files(posix_spawn_file_actions_t *actions, const struct setup *setup)
{
    if (setup->terminal >= 0 &&
        posix_spawn_file_actions_addtcsetpgrp_np(actions, setup->terminal) != 0)
        return false;
    /* Copy the files to spare descriptors first, because one file may have the number that another
     * is to get. */
    int spare = FILE_COUNT, error = 0;
    for (int i = 0; i < FILE_COUNT; i++)
        if (setup->files[i] >= spare)
            spare = setup->files[i] + 1;
    for (int i = 0; i < FILE_COUNT && error == 0; i++)
        if (setup->files[i] >= 0)
            error = posix_spawn_file_actions_adddup2(actions, setup->files[i], spare + i);
    for (int i = 0; i < FILE_COUNT && error == 0; i++)
        if (setup->files[i] >= 0)
            error = posix_spawn_file_actions_adddup2(actions, spare + i, i);
        else if (i <= STDERR_FILENO)
            error = posix_spawn_file_actions_addopen(actions, i, "/dev/null", O_RDWR, 0);
        else
            error = posix_spawn_file_actions_addclose(actions, i);
    return error == 0 && posix_spawn_file_actions_addclosefrom_np(actions, FILE_COUNT) == 0 &&
           (!setup->in_root || posix_spawn_file_actions_addchdir_np(actions, "/") == 0);
}

/* Starts the program in a process group of its own. Returns 0 or an errno value. */
static int spawn_program(char *const *words, const struct setup *setup, pid_t *pid)
{
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    sigset_t none, all;
    sigemptyset(&none);
    sigfillset(&all);
    if (posix_spawn_file_actions_init(&actions) != 0)
        return ENOMEM;
    if (posix_spawnattr_init(&attributes) != 0) {
        posix_spawn_file_actions_destroy(&actions);
        return ENOMEM;
    }

    bool ready =
        add_files(&actions, setup) && posix_spawnattr_setsigmask(&attributes, &none) == 0 &&
        posix_spawnattr_setsigdefault(&attributes, &all) == 0 &&
        posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF |
                                                  POSIX_SPAWN_SETPGROUP) == 0;
    int error = ready
                    ? posix_spawnp(pid, words[0], &actions, &attributes, words,
                                   setup->environment ? (char *const *)(uintptr_t)setup->environment
                                                      : environ)
                    : ENOMEM;
    posix_spawn_file_actions_destroy(&actions);
    posix_spawnattr_destroy(&attributes);
    return error;
}

/* Reads from the pipe `input` until the program has exited. It does not wait for the pipe to close,
 * because an agent that the program started may keep it open. The caller reaps the program, so
 * until then its process id cannot be reused. */
static enum fc_err collect_output(pid_t pid, int input, uint64_t deadline_ms, size_t len_max,
                                  struct fc_buf *out)
{
    struct pollfd pipe_end = {.fd = input, .events = POLLIN};
    for (;;) {
        uint8_t chunk[64 * 1024];
        siginfo_t info = {};
        if (waitid(P_PID, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) != 0)
            return FC_E_IO;
        bool exited = info.si_pid != 0;
        ssize_t len = -1;
        if (poll(&pipe_end, 1, exited ? 0 : POLL_MS) > 0)
            len = read(input, chunk, sizeof chunk);
        if (len == 0)
            pipe_end.fd = -1; /* end of file: from now on, poll only sleeps */
        if (len > 0)
            fc_buf_append(out, chunk, (size_t)len);
        fc_wipe(chunk, len > 0 ? (size_t)len : 0);
        if (out->len > len_max)
            return FC_E_BOUND;
        if (exited && len <= 0)
            return fc_buf_check(out);
        if (fc_clock_mono_us() / 1000 >= deadline_ms)
            return FC_E_AGAIN;
    }
}

/* Collects the program's output, kills it if it exceeds a limit, reaps it, and describes any
 * failure. */
static enum fc_err supervise(pid_t pid, int input, struct limits limits, struct fc_buf *out,
                             struct fc_error *error)
{
    const uint64_t timeout_ms = limits.timeout_ms;
    const size_t bytes_max = limits.bytes_max;
    int status = 0;
    enum fc_err err = collect_output(pid, input, fc_clock_mono_us() / 1000 + timeout_ms,
                                     out->len + bytes_max, out);
    if (err == FC_E_AGAIN || err == FC_E_BOUND)
        (void)kill(-pid, SIGKILL);
    while (waitpid(pid, &status, 0) < 0 && errno == EINTR)
        continue;

    if (err == FC_E_AGAIN)
        (void)fc_error_set(error, err, "did not finish within %" PRIu64 " s", timeout_ms / 1000);
    else if (err == FC_E_BOUND)
        (void)fc_error_set(error, err, "printed more than %zu bytes", bytes_max);
    else if (err != FC_OK)
        (void)fc_error_set(error, err, "failed: %s", fc_err_text(err));
    else if (WIFSIGNALED(status))
        err = fc_error_set(error, FC_E_IO, "was ended by signal %d", WTERMSIG(status));
    else if (status != 0)
        err = fc_error_set(error, FC_E_IO, "exited with status %d", WEXITSTATUS(status));
    return err;
}

/* The limit on CPU time ends a program that outlives us, and that on files bounds its messages. */
static bool confine(pid_t pid, struct limits limits)
{
    enum { STDERR_BYTES = 1024 * 1024 };
    const rlim_t seconds = (limits.timeout_ms / 1000) + 2;
    const struct rlimit memory = {limits.memory_bytes, limits.memory_bytes},
                        cpu = {seconds, seconds}, files = {STDERR_BYTES, STDERR_BYTES},
                        core = {0, 0};
    (void)prlimit(pid, RLIMIT_CORE, &core, nullptr);
    (void)prlimit(pid, RLIMIT_FSIZE, &files, nullptr);
    (void)prlimit(pid, RLIMIT_CPU, &cpu, nullptr);
    /* It is refused if ours is lower already. */
    return prlimit(pid, RLIMIT_AS, &memory, nullptr) == 0 || errno == EPERM || errno == ESRCH;
}

/* Runs a program. The child's descriptor number `output` is connected to a pipe, whose data is
 * appended to `out`. */
static enum fc_err run_words(char *const *words, struct setup *setup, int output,
                             struct limits limits, struct fc_buf *out, struct fc_error *fault)
{
    int pipe_fds[2];
    pid_t pid = 0;
    if (pipe2(pipe_fds, O_CLOEXEC) != 0)
        return fc_error_set(fault, FC_E_MISSING, "cannot be started: %s", strerror(errno));
    setup->files[output] = pipe_fds[1];
    const int spawn_errno = spawn_program(words, setup, &pid);
    close(pipe_fds[1]);
    if (spawn_errno == 0 && limits.memory_bytes > 0 && !confine(pid, limits))
        (void)kill(-pid, SIGKILL);
    const enum fc_err err =
        spawn_errno == 0
            ? supervise(pid, pipe_fds[0], limits, out, fault)
            : fc_error_set(fault, FC_E_MISSING, "cannot be started: %s", strerror(spawn_errno));
    close(pipe_fds[0]);
    return err;
}

static enum fc_err run_line(const char *line, struct setup *setup, int output, struct limits limits,
                            struct fc_buf *out, struct fc_error *fault)
{
    char *text = strdup(line);
    /* Each word but the last takes at least two bytes, and the list ends with NULL. */
    char **words = (char **)calloc(strlen(line) / 2 + 2, sizeof *words);
    enum fc_err err = FC_E_NOMEM;
    fc_error_clear(fault);
    if (text && words && split_words(text, words))
        err = run_words(words, setup, output, limits, out, fault);
    else if (text && words)
        err = fc_error_set(fault, FC_E_ARG, "is empty or has an unclosed quotation mark");
    free((void *)words);
    free(text);
    return err;
}

enum fc_err fc_program_run(const char *line, uint64_t timeout_ms, size_t bytes_max,
                           struct fc_buf *out, struct fc_error *error)
{
    struct setup setup = {.files = {-1, -1, -1, -1, -1}, .in_root = true, .terminal = -1};
    return run_line(line, &setup, STDOUT_FILENO, (struct limits){timeout_ms, bytes_max}, out,
                    error);
}

/* The controlling terminal and its modes, if this process is its foreground job; otherwise -1. */
static int open_terminal(struct termios *modes)
{
    const int terminal = open("/dev/tty", O_RDWR | O_CLOEXEC);
    if (terminal < 0 || (tcgetpgrp(terminal) == getpgrp() && tcgetattr(terminal, modes) == 0))
        return terminal;
    close(terminal);
    return -1;
}

/* Also restores the modes: a program that is killed at its PIN prompt leaves the echo off. */
static void take_terminal_back(int terminal, const struct termios *modes)
{
    /* This process is now a background job, which SIGTTOU would stop when it changes the
     * terminal. */
    sigset_t blocked, before;
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGTTOU);
    (void)pthread_sigmask(SIG_BLOCK, &blocked, &before);
    (void)tcsetpgrp(terminal, getpgrp());
    (void)tcsetattr(terminal, TCSANOW, modes);
    (void)pthread_sigmask(SIG_SETMASK, &before, nullptr);
    close(terminal);
}

/* Appends the line with the paths of the two files in place of their placeholders, and a NUL. */
static void expand_placeholders(const char *line, struct fc_buf *out)
{
    for (struct fc_span rest = fc_span_str(line); rest.len > 0;) {
        size_t taken = 1;
        if (fc_span_has_at(rest, 0, FC_PROGRAM_INPUT)) {
            fc_buf_format(out, "/dev/fd/%d", INPUT_FILE);
            taken = strlen(FC_PROGRAM_INPUT);
        } else if (fc_span_has_at(rest, 0, FC_PROGRAM_OUTPUT)) {
            fc_buf_format(out, "/dev/fd/%d", OUTPUT_FILE);
            taken = strlen(FC_PROGRAM_OUTPUT);
        } else {
            fc_buf_append(out, rest.data, 1);
        }
        rest = fc_span_from(rest, taken);
    }
    fc_buf_append(out, "", 1);
}

/* Returns an in-memory file with the input, or -1. A pipe would not do, because some programs ask
 * for the size of their input. */
static int make_input_file(struct fc_span input)
{
    const int file = memfd_create("input", MFD_CLOEXEC);
    if (file < 0 || pwrite(file, input.data, input.len, 0) == (ssize_t)input.len)
        return file;
    close(file);
    return -1;
}

enum fc_err fc_program_run_confined(const struct fc_confined_program *program, struct fc_buf *out,
                                    struct fc_buf *messages, struct fc_error *error)
{
    static const char *const environment[] = {"HOME=/nonexistent", nullptr};
    const int input = make_input_file(program->input);
    const int errors = input >= 0 ? make_input_file(fc_span("", 0)) : -1;
    struct setup setup = {.files = {input, -1, errors, -1, -1},
                          .in_root = true,
                          .terminal = -1,
                          .environment = environment};
    const struct limits limits = {program->timeout_ms, program->output_bytes_max,
                                  program->memory_bytes};
    const enum fc_err err =
        errors >= 0 ? run_words((char *const *)(uintptr_t)program->words, &setup, STDOUT_FILENO,
                                limits, out, error)
                    : fc_error_set(error, FC_E_MISSING, "cannot be started: %s", strerror(errno));
    char text[4096];
    const ssize_t len = errors >= 0 ? pread(errors, text, sizeof text, 0) : 0;
    fc_buf_append(messages, text, len > 0 ? (size_t)len : 0);
    if (input >= 0)
        close(input);
    if (errors >= 0)
        close(errors);
    return err;
}

enum fc_err fc_program_run_interactive(const char *line, struct fc_span input, uint64_t timeout_ms,
                                       size_t bytes_max, struct fc_buf *out, struct fc_error *error)
{
    struct termios modes = {};
    struct fc_buf expanded = {};
    /* The child's standard output goes to our standard error, so that its prompts never mix with
     * our own output. If the line has no {out}, run_line replaces that descriptor with the pipe for
     * the result. */
    struct setup setup = {.files = {STDIN_FILENO, STDERR_FILENO, STDERR_FILENO, -1, -1}};
    const int file = make_input_file(input);
    if (file < 0)
        return fc_error_set(error, FC_E_MISSING, "cannot be started: %s", strerror(errno));
    setup.files[strstr(line, FC_PROGRAM_INPUT) ? INPUT_FILE : STDIN_FILENO] = file;
    setup.terminal = open_terminal(&modes);

    expand_placeholders(line, &expanded);
    enum fc_err err = fc_buf_check(&expanded);
    if (err == FC_OK)
        err = run_line((const char *)expanded.data, &setup,
                       strstr(line, FC_PROGRAM_OUTPUT) ? OUTPUT_FILE : STDOUT_FILENO,
                       (struct limits){timeout_ms, bytes_max}, out, error);
    if (setup.terminal >= 0)
        take_terminal_back(setup.terminal, &modes);
    fc_buf_finish(&expanded);
    close(file);
    return err;
}

void fc_program_append_word(struct fc_buf *line, const char *word)
{
    const bool needs_quotes = !*word || strpbrk(word, " \t\r\n'\"");
    fc_buf_format(line, "%s%s", line->len > 0 ? " " : "", needs_quotes ? "'" : "");
    for (const char *at = word; *at; at++)
        /* For a single quote: close the quotes, write it in double quotes, and reopen them. */
        if (*at == '\'')
            fc_buf_format(line, "'\"'\"'");
        else
            fc_buf_append(line, at, 1);
    if (needs_quotes)
        fc_buf_append(line, "'", 1);
}
