#include "node/control/cli/passphrase.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

#include "node/state/home/keyfile.h"
#include "store/util/os/entropy.h"
#include "store/util/os/file.h"

enum { PASSPHRASE_BYTES_MAX = 1024 };

/* What is wrong with the passphrase itself is never said of the key. */
static enum fc_err refuse(struct fc_cli *cli, const char *why)
{
    fc_cli_warn(cli, "%s", why);
    cli->status = FC_EXIT_FAILED;
    return FC_E_PASSPHRASE;
}

/* Its first line, as editors on any system end one. */
static enum fc_err read_first_line(const char *path, struct fc_buf *out)
{
    struct stat stat_buf;
    /* A pipe (<(...), /dev/fd) has no permissions worth asking about. */
    if (stat(path, &stat_buf) == 0 && S_ISREG(stat_buf.st_mode) && (stat_buf.st_mode & 077) != 0)
        return FC_E_PERMISSION;
    enum fc_err err = fc_file_read(path, PASSPHRASE_BYTES_MAX, out);
    const uint8_t *end = err == FC_OK && out->len ? memchr(out->data, '\n', out->len) : NULL;
    if (end) {
        out->len = (size_t)(end - out->data);
        out->len -= out->len > 0 && end[-1] == '\r';
    }
    return err;
}

static enum fc_err from_file(struct fc_cli *cli, struct fc_buf *out)
{
    enum fc_err err = read_first_line(cli->passphrase_file, out);
    if (err != FC_OK) {
        fc_cli_fail(cli, err, "cannot read the passphrase file %s", cli->passphrase_file);
    } else if (out->len == 0) {
        fc_cli_warn(cli, "the first line of the passphrase file %s is empty", cli->passphrase_file);
        cli->status = FC_EXIT_FAILED;
        err = FC_E_PASSPHRASE;
    }
    return err;
}

/* Reads a line, unless a signal comes that would end the process: it is still pending then. */
static ssize_t read_line(int tty, const sigset_t *ending, char *line, size_t size)
{
    struct pollfd either[] = {{.fd = tty, .events = POLLIN}, {.events = POLLIN}};
    ssize_t got = -1;
    either[1].fd = signalfd(-1, ending, SFD_CLOEXEC);
    if (either[1].fd >= 0 && poll(either, 2, -1) > 0 && either[1].revents == 0)
        got = read(tty, line, size);
    if (either[1].fd >= 0)
        close(either[1].fd);
    return got;
}

/* One line from the terminal with echo off, which is on again however this ends. */
static enum fc_err ask(int tty, const char *prompt, struct fc_buf *out)
{
    struct termios before, silent;
    sigset_t ending, mask;
    if (tcgetattr(tty, &before) != 0)
        return FC_E_PASSPHRASE;
    silent = before;
    silent.c_lflag &= ~(tcflag_t)ECHO;
    silent.c_lflag |= ECHONL;
    sigemptyset(&ending);
    sigaddset(&ending, SIGINT);
    sigaddset(&ending, SIGQUIT);
    sigaddset(&ending, SIGTERM);
    sigaddset(&ending, SIGHUP);
    sigprocmask(SIG_BLOCK, &ending, &mask);
    char line[PASSPHRASE_BYTES_MAX];
    ssize_t got = -1;
    enum fc_err err = tcsetattr(tty, TCSAFLUSH, &silent) == 0 ? FC_OK : FC_E_IO;
    if (err == FC_OK) {
        err = fc_file_write_all(tty, fc_span_str(prompt));
        got = err == FC_OK ? read_line(tty, &ending, line, sizeof line) : -1;
    }
    if (tcsetattr(tty, TCSAFLUSH, &before) != 0 || got < 0)
        err = FC_E_IO;
    sigprocmask(SIG_SETMASK, &mask, NULL);
    if (err == FC_OK) {
        size_t len = got > 0 && line[got - 1] == '\n' ? (size_t)got - 1 : (size_t)got;
        fc_buf_append(out, line, len);
        err = fc_buf_check(out);
    }
    fc_wipe(line, sizeof line);
    return err;
}

static enum fc_err from_terminal(struct fc_cli *cli, const char *prompt, bool confirm,
                                 struct fc_buf *out)
{
    int tty = open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);
    /* With --passphrase-file, only the new passphrase of a sealed key is still asked for. */
    if (tty < 0 && cli->passphrase_file) {
        return refuse(cli, "the new passphrase must be typed, but there is no terminal to prompt "
                           "on: run this command at a terminal");
    }
    if (tty < 0) {
        return refuse(cli, "a passphrase is required, but there is no terminal to prompt on: use "
                           "--passphrase-file");
    }
    struct fc_buf again = {0};
    enum fc_err err = ask(tty, prompt, out);
    for (int tries = 0; err == FC_OK && confirm && out->len == 0 && tries < 2; tries++)
        err = ask(tty, "It must not be empty. Passphrase: ", out);
    if (err == FC_OK && confirm && out->len > 0)
        err = ask(tty, "Repeat the passphrase: ", &again);
    if (err != FC_OK)
        fc_cli_fail(cli, err, "cannot read the passphrase");
    else if (out->len == 0)
        err = refuse(cli, "the passphrase must not be empty");
    else if (confirm && !fc_span_eq(fc_buf_span(out), fc_buf_span(&again)))
        err = refuse(cli, "the passphrases do not match: nothing was changed");
    fc_keyfile_wipe_buf(&again);
    close(tty);
    return err;
}

/* Appends it, without the line's end. `confirm` asks twice. The caller wipes `out`. Prints why
 * there is none, with the exit status in `cli`. */
static enum fc_err get(struct fc_cli *cli, const char *prompt, bool confirm, struct fc_buf *out)
{
    return cli->passphrase_file ? from_file(cli, out) : from_terminal(cli, prompt, confirm, out);
}

void fc_passphrase_keep(struct fc_cli *cli, struct fc_buf *kept)
{
    cli->passphrase = kept;
}

void fc_passphrase_forget(struct fc_cli *cli)
{
    if (cli->passphrase)
        fc_keyfile_wipe_buf(cli->passphrase);
    cli->passphrase = NULL;
}

static bool is_kept(const struct fc_cli *cli)
{
    return cli->passphrase && cli->passphrase->len > 0;
}

/* Takes it over when it was right and is wanted for more. */
static void keep(const struct fc_cli *cli, struct fc_buf *passphrase)
{
    if (cli->passphrase && passphrase->len > 0) {
        fc_keyfile_wipe_buf(cli->passphrase);
        *cli->passphrase = *passphrase;
        *passphrase = (struct fc_buf){0};
    }
}

static void set(enum fc_exit *status, enum fc_exit value)
{
    if (status)
        *status = value;
}

/* Says why a key does not open, and hands the error on. */
static enum fc_err told(struct fc_cli *cli, const char *path, enum fc_err err)
{
    const char *file = cli->passphrase_file;
    if (err == FC_E_PASSPHRASE) {
        fc_cli_warn(cli, "%s: wrong passphrase%s%s", path, file ? " in " : "", file ? file : "");
        cli->status = FC_EXIT_FAILED;
    } else if (err != FC_OK) {
        fc_cli_fail(cli, err, "%s", path);
    }
    return err;
}

static enum fc_err ask_for_key(struct fc_cli *cli, const char *path, struct fc_buf *passphrase)
{
    char *prompt = NULL;
    if (asprintf(&prompt, "Passphrase for %s: ", path) < 0) {
        fc_cli_fail(cli, FC_E_NOMEM, "%s", path);
        return FC_E_NOMEM;
    }
    enum fc_err err = get(cli, prompt, false, passphrase);
    free(prompt);
    return err;
}

/* Reads the public part of a file whose secret is needed. */
static enum fc_err read_key(struct fc_cli *cli, const char *path, struct fc_keyfile *key)
{
    enum fc_err err = told(cli, path, fc_keyfile_read(path, key));
    if (err != FC_OK || !key->has_command)
        return err;
    fc_cli_warn(cli, "%s holds no secret: it is a governor key that signs by running a command",
                path);
    cli->status = FC_EXIT_USAGE;
    return FC_E_ARG;
}

enum fc_err fc_passphrase_open_key(struct fc_cli *cli, const char *path, struct fc_keyfile *key,
                                   enum fc_exit *status)
{
    struct fc_buf passphrase = {0};
    enum fc_err err = read_key(cli, path, key);
    if (err == FC_OK && key->sealed) {
        if (is_kept(cli) && fc_keyfile_open(path, fc_buf_span(cli->passphrase), key) == FC_OK)
            return FC_OK;
        err = ask_for_key(cli, path, &passphrase);
    }
    if (err == FC_OK)
        err = told(cli, path, fc_keyfile_open(path, fc_buf_span(&passphrase), key));
    if (err == FC_OK)
        keep(cli, &passphrase);
    fc_keyfile_wipe_buf(&passphrase);
    if (err != FC_OK)
        set(status, cli->status);
    return err;
}

static enum fc_err make_key(struct fc_cli *cli, const char *path, enum fc_key_kind kind,
                            struct fc_buf *passphrase, struct fc_key *public_key)
{
    uint8_t seed[32];
    enum fc_err err = fc_entropy_fill(seed, sizeof seed);
    if (err == FC_OK)
        err = fc_keyfile_create(path, kind, seed, fc_buf_span(passphrase), public_key);
    fc_wipe(seed, sizeof seed);
    if (err == FC_OK)
        keep(cli, passphrase);
    return told(cli, path, err);
}

enum fc_err fc_passphrase_create_key(struct fc_cli *cli, const char *path, enum fc_key_kind kind,
                                     bool sealed, struct fc_key *public_key, enum fc_exit *status)
{
    struct fc_buf passphrase = {0};
    enum fc_err err = FC_OK;
    if (access(path, F_OK) == 0) {
        fc_cli_warn(cli, "%s: the key already exists and was not changed", path);
        set(status, FC_EXIT_FAILED);
        return FC_E_KNOWN;
    }
    if (sealed && is_kept(cli))
        fc_buf_append(&passphrase, cli->passphrase->data, cli->passphrase->len);
    else if (sealed)
        err = get(cli, "New passphrase for the key: ", true, &passphrase);
    if (err == FC_OK)
        err = make_key(cli, path, kind, &passphrase, public_key);
    fc_keyfile_wipe_buf(&passphrase);
    if (err != FC_OK)
        set(status, cli->status);
    return err;
}

enum fc_exit fc_passphrase_seal_key(struct fc_cli *cli, const char *path)
{
    struct fc_keyfile key;
    struct fc_buf old = {0}, next = {0};
    enum fc_err err = read_key(cli, path, &key);
    bool again = err == FC_OK && key.sealed;
    if (again)
        err = ask_for_key(cli, path, &old);
    if (err == FC_OK && again) { /* before the next one is typed for nothing */
        err = told(cli, path, fc_keyfile_open(path, fc_buf_span(&old), &key));
        fc_keyfile_wipe(&key);
    }
    if (err == FC_OK) {
        err = again ? from_terminal(cli, "New passphrase for the key: ", true, &next)
                    : get(cli, "Passphrase for the key: ", true, &next);
    }
    if (err == FC_OK)
        err = told(cli, path, fc_keyfile_seal(path, fc_buf_span(&old), fc_buf_span(&next)));
    fc_keyfile_wipe_buf(&old);
    fc_keyfile_wipe_buf(&next);
    return err == FC_OK ? FC_EXIT_OK : cli->status;
}
