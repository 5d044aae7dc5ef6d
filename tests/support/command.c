#include "tests/support/command.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

#include "node/cmd/commands.h"
#include "store/util/os/file.h"
#include "tests/support/require.h"
#include "tests/support/tempdir.h"

enum { WORDS_MAX = 32, OUTPUT_BYTES_MAX = 16 << 20, PATIENCE_S = 120 };

void command_shell_init(struct command_shell *shell)
{
    *shell = (struct command_shell){.dir = tempdir_create()};
}

void command_shell_finish(struct command_shell *shell)
{
    tempdir_destroy(shell->dir);
    free(shell->out);
    free(shell->err);
}

void command_file(const struct command_shell *shell, const char *name, const char *text)
{
    char *path = tempdir_path(shell->dir, name);
    require(fc_file_write(path, fc_span_str(text), 0600, false) == FC_OK);
    free(path);
}

/* Words of a line, which is cut up for them. */
static int split(char *line, char **words)
{
    int count = 0;
    while (*(line += strspn(line, " "))) {
        const char *ends = *line == '\'' ? "'" : " ";
        line += *line == '\'';
        words[count++] = line;
        require(count < WORDS_MAX);
        line += strcspn(line, ends);
        if (*line)
            *line++ = 0;
    }
    words[count] = nullptr;
    return count;
}

/* A file without a name that holds `text`. */
static int scratch(const char *text)
{
    int fd = memfd_create("command", MFD_CLOEXEC);
    require(fd >= 0 && fc_file_write_all(fd, fc_span_str(text ? text : "")) == FC_OK);
    require(lseek(fd, 0, SEEK_SET) == 0);
    return fd;
}

static char *all_of(int fd)
{
    off_t len = lseek(fd, 0, SEEK_END);
    require(len >= 0 && len < OUTPUT_BYTES_MAX);
    char *text = calloc(1, (size_t)len + 1);
    require(text && pread(fd, text, (size_t)len, 0) == len);
    close(fd);
    return text;
}

/* Ends the process as main() would, so that all that watches a program's end is there. */
static void be_program(const struct command_shell *shell, char *line, const int fds[3])
{
    char name[] = "fedcat", *words[WORDS_MAX + 1] = {name};
    char *home = tempdir_path(shell->dir, "node");
    prctl(PR_SET_PDEATHSIG, SIGKILL); /* when the test fails */
    require(chdir(shell->dir) == 0 && setenv("FEDCAT_HOME", home, 1) == 0);
    free(home);
    unsetenv("FEDCAT_PASSPHRASE_FILE");
    for (int i = 0; i < 3; i++)
        require(dup2(fds[i], i) == i);
    exit(fc_cli_main(1 + split(line, words + 1), words, fc_commands));
}

static pid_t begin(const struct command_shell *shell, const char *line, const int fds[3],
                   unsigned patience_s)
{
    char *copy = strdup(line);
    require(copy != nullptr);
    fflush(nullptr);
    pid_t pid = fork();
    require(pid >= 0);
    if (pid == 0) {
        alarm(patience_s);
        setsid(); /* there is no terminal to ask at, wherever the test runs */
        be_program(shell, copy, fds);
    }
    free(copy);
    return pid;
}

pid_t command_start(struct command_shell *shell, const char *line, const char *log)
{
    const int fds[3] = {scratch(nullptr), scratch(nullptr),
                        open(log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600)};
    pid_t pid = begin(shell, line, fds, 0);
    for (int i = 0; i < 3; i++)
        close(fds[i]);
    return pid;
}

int command_run(struct command_shell *shell, const char *input, const char *line)
{
    const int fds[3] = {scratch(input), scratch(nullptr), scratch(nullptr)};
    int status;
    require(waitpid(begin(shell, line, fds, PATIENCE_S), &status, 0) > 0);
    free(shell->out);
    free(shell->err);
    close(fds[0]);
    shell->out = all_of(fds[1]);
    shell->err = all_of(fds[2]);
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/* What a terminal shows until the program behind it ends, answering its prompts. */
static void converse(int terminal, pid_t pid, const char *const *typed, struct fc_buf *shown,
                     int *status)
{
    for (int over = 0; !over;) {
        struct pollfd at = {.fd = terminal, .events = POLLIN};
        over = waitpid(pid, status, WNOHANG) == pid; /* what it showed last is read after that */
        while (poll(&at, 1, over ? 0 : 20) > 0 && (at.revents & POLLIN)) {
            uint8_t *room = fc_buf_extend(shown, 256);
            require(room != nullptr);
            ssize_t got = read(terminal, room, 256);
            require(got >= 0);
            shown->len -= 256 - (size_t)got;
        }
        if (!over && *typed && shown->len > 1 &&
            memcmp(shown->data + shown->len - 2, ": ", 2) == 0) {
            require(fc_file_write_all(terminal, fc_span_str(*typed++)) == FC_OK);
            fc_buf_append(shown, "\n", 1);
        }
    }
}

int command_typed(struct command_shell *shell, const char *line, const char *const *typed)
{
    int terminal = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC), status = 0;
    require(terminal >= 0 && grantpt(terminal) == 0 && unlockpt(terminal) == 0);
    int own = open(ptsname(terminal), O_RDWR | O_NOCTTY | O_CLOEXEC);
    struct fc_buf shown = {};
    struct termios mode;
    char *copy = strdup(line);
    require(own >= 0 && copy != nullptr);
    fflush(nullptr);
    pid_t pid = fork();
    require(pid >= 0);
    if (pid == 0) {
        require(setsid() > 0 && ioctl(own, TIOCSCTTY, 0) == 0);
        be_program(shell, copy, (const int[]){own, own, own});
    }
    converse(terminal, pid, typed, &shown, &status);
    require(tcgetattr(own, &mode) == 0);
    close(own);
    close(terminal);
    free(copy);
    free(shell->out);
    fc_buf_append(&shown, "", 1);
    require(fc_buf_check(&shown) == FC_OK);
    shell->out = (char *)shown.data;
    return !(mode.c_lflag & ECHO) ? -1
           : WIFEXITED(status)    ? WEXITSTATUS(status)
                                  : 128 + WTERMSIG(status);
}

static int says(const char *text, const char *words)
{
    return words ? strstr(text, words) != nullptr : text[0] == 0;
}

int command_cases(struct command_shell *shell, const struct command_case *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        int status = command_run(shell, nullptr, cases[i].line);
        if (status != cases[i].status || !says(shell->out, cases[i].out) ||
            !says(shell->err, cases[i].err)) {
            fprintf(stderr, "fedcat %s: status %d\n--- out\n%s--- err\n%s---\n", cases[i].line,
                    status, shell->out, shell->err);
            return 0;
        }
    }
    return 1;
}

void command_shell_found(struct command_shell *shell)
{
    static const char found[] =
        "federation new --name Test --governor Alice,FR,alice.key --governor Bruno,IT,bruno.key "
        "--governor Carla,DE,carla.key --key alice.key --out charter.fcr";
    static const char *const lines[] = {
        "key new governor --out alice.key",
        "key new governor --out bruno.key",
        "key new governor --out carla.key",
        found,
        "charter sign charter.fcr --key bruno.key",
        "init",
        "join charter.fcr",
        "apply --name 'Nimbus Cloud' --country DE --url https://nimbus.example --out app.fcr",
        "admit app.fcr --key alice.key --key bruno.key --out cert.fcr",
        "submit cert.fcr",
    };
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        const struct command_case one = {lines[i], 0, "", ""};
        require(command_cases(shell, &one, 1));
    }
}

int command_setup(void **state)
{
    static struct command_shell shell;
    command_shell_init(&shell);
    *state = &shell;
    return 0;
}

int command_setup_founded(void **state)
{
    static struct command_shell shell;
    command_shell_init(&shell);
    command_shell_found(&shell);
    *state = &shell;
    return 0;
}

int command_teardown(void **state)
{
    command_shell_finish(*state);
    return 0;
}
