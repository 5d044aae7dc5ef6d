#include "node/control/cli/cli.h"
#include "node/control/cli/names.h"
#include "node/control/cli/subcommands.h"
#include "node/os/terminal.h"
#include "node/state/home/overwrite_guard.h"
#include "store/util/os/file.h"
#include "store/util/text/nearest.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char exit_text[] =
    "Exit status: 0 success; 1 failure (I/O error, damaged data); 2 invalid usage or input; 3 "
    "partial failure, listed at the end; 4 not found; 5 refused by the federation's rules; 6 in "
    "use by another process or not running.";

const char *fc_cli_exit_text(void)
{
    return exit_text;
}

void fc_cli_check_subcommand(struct argp_state *state, const char *word, const char *const *words)
{
    char list[128] = "";
    size_t len = 0;
    if (fc_is_one_of(word, words)) {
        return;
    }
    for (size_t i = 0; words[i] && len < sizeof list; i++) {
        const char *before = words[i + 1] ? ", " : " or ";
        len += (size_t)snprintf(list + len, sizeof list - len, "%s%s", i ? before : "", words[i]);
    }
    if (!word) {
        argp_error(state, "missing subcommand: %s", list);
        return;
    }
    const char *nearest = fc_nearest_of(word, words);
    if (nearest) {
        argp_error(state, "unknown subcommand \"%s\"; did you mean %s? Expected %s", word, nearest,
                   list);
    } else {
        argp_error(state, "unknown subcommand \"%s\": expected %s", word, list);
    }
}

/* Before any work is done, so that a refusal leaves nothing half finished. */
static enum fc_exit check_outputs(const struct fc_cli *cli, const void *input)
{
    const struct fc_option *option = cli->command->options;
    if (strcmp(cli->command->name, "key") == 0) /* it replaces no file at all */
        return FC_EXIT_OK;
    for (; option && option->kind != FC_OPTION_NONE; option++) {
        const char *path = NULL;
        if (option->kind == FC_OPTION_TEXT &&
            fc_is_one_of(option->name, (const char *const[]){"out", "content", NULL}))
            memcpy(&path, (const char *)input + option->place, sizeof path);
        const char *what = path ? fc_protected_file(path, cli->passphrase_file) : NULL;
        if (what) {
            fc_cli_warn(cli, "%s is %s and is never overwritten: name another output file", path,
                        what);
            return FC_EXIT_USAGE;
        }
        if (path && cli->json && !cli->command->writes_json && strcmp(path, "-") == 0) {
            fc_cli_warn(cli, "--%s - and --json would share standard output: name a file",
                        option->name);
            return FC_EXIT_USAGE;
        }
    }
    return FC_EXIT_OK;
}

enum fc_exit fc_cli_parse(struct fc_cli *cli, int argc, char **argv, void *input)
{
    const struct fc_command *command = cli->command;
    char *doc = NULL;
    /* argp would exit at an unknown option, and has no way to add to its message. */
    const char *typed = NULL;
    const char *nearest = fc_names_nearest_option(command, argc, argv, &typed);
    if (nearest) {
        fc_cli_warn(cli, "unrecognized option '%s'; did you mean --%s?", typed, nearest);
        exit(FC_EXIT_USAGE);
    }
    if (fc_subcommand_help(command, argc, argv))
        exit(FC_EXIT_OK);
    if (asprintf(&doc, "%s.\v%s%sExample:\n  %s\n\n%s", command->summary,
                 command->help ? command->help : "", command->help ? "\n\n" : "", command->example,
                 exit_text) < 0) {
        return fc_cli_fail(cli, FC_E_NOMEM, "cannot start");
    }
    struct fc_buf usage = {0};
    fc_command_usage(command, "\n", &usage);
    struct fc_options options = {
        .args = usage.len > 1 && !usage.failed ? (const char *)usage.data : NULL,
        .doc = doc,
        .own = command->options,
        .common = fc_cli_common_options(),
        .input = input,
        .common_input = cli,
        .check = command->check,
    };
    error_t error = fc_options_read(&options, argc, argv);
    free(doc);
    fc_buf_finish(&usage);
    if (error) {
        fc_cli_warn(cli, "%s", strerror(error));
        return FC_EXIT_USAGE;
    }
    if (cli->json && command->refuses_json) {
        fc_cli_warn(cli, "this output is not JSON: leave out --json");
        return FC_EXIT_USAGE;
    }
    enum fc_err err = fc_home_init(&cli->home, cli->directory);
    if (err != FC_OK) {
        return fc_cli_fail(cli, err, "cannot determine the node's directory (use --home)");
    }
    fc_home_choose(&cli->home, command->home);
    return check_outputs(cli, input);
}

static void print_help(FILE *out, const struct fc_command_entry *commands, bool all)
{
    const char *task = "";
    fputs("Usage: fedcat COMMAND [OPTION...]\nA peer-to-peer node of a federated catalogue with no "
          "central operator.\n",
          out);
    for (const struct fc_command_entry *at = commands; at->command; at++) {
        if (!all && !at->common)
            continue;
        if (strcmp(task, at->task) != 0)
            fprintf(out, "\n%s\n", task = at->task);
        fprintf(out, "  %-13s %s\n", at->command->name, at->command->summary);
    }
    fprintf(out, "\nfedcat help COMMAND shows a command's options and an example.\n"
                 "fedcat help filters lists the filters of a search.\n%s",
            all ? "" : "fedcat help --all lists every command.\n");
}

static int run(const struct fc_command_entry *commands, const struct fc_command *command, int argc,
               char **argv)
{
    struct fc_cli cli = {
        .commands = commands,
        .command = command,
        .passphrase_file = getenv("FEDCAT_PASSPHRASE_FILE"),
        .colour = fc_terminal_filter_standard() && !getenv("NO_COLOR"),
    };
    char *name = NULL;
    enum fc_exit status = FC_EXIT_FAILED;
    if (fc_crypto_init() != FC_OK || asprintf(&name, "fedcat %s", command->name) < 0) {
        fputs("fedcat: cannot start\n", stderr);
    } else {
        argv[1] = name;
        argp_err_exit_status = FC_EXIT_USAGE;
        status = command->run(&cli, argc - 1, argv + 1);
    }
    if (cli.cut_off_untold && status != FC_EXIT_OK) {
        fc_cli_warn(&cli, "%s", cli.cut_off);
    } else if (cli.cut_off_untold) { /* the work was done, so only the cause applies */
        fc_cli_warn(&cli, "%.*s; the output may be incomplete", (int)strcspn(cli.cut_off, ";"),
                    cli.cut_off);
    }
    if (fflush(stdout) != 0 && status == FC_EXIT_OK) {
        fc_cli_warn(&cli, "cannot write the output: %s", strerror(errno));
        status = FC_EXIT_FAILED;
    }
    fc_home_give_back(&cli.home);
    fc_home_finish(&cli.home);
    free(name);
    return (int)status;
}

/* Common options before the command ("fedcat --home DIR run"): how many arguments they are. */
static int leading_options(int argc, char **argv)
{
    int count = 0;
    while (1 + count < argc && argv[1 + count][0] == '-') {
        const char *option = argv[1 + count];
        bool takes_next = strcmp(option, "--home") == 0 || strcmp(option, "--passphrase-file") == 0;
        count += takes_next ? 2 : 1;
    }
    return 1 + count < argc ? count : 0;
}

int fc_cli_main(int argc, char **argv, const struct fc_command_entry *commands)
{
    static char help[] = "--help";
    if (argc < 2) {
        print_help(stderr, commands, false);
        return FC_EXIT_USAGE;
    }
    const int before_help = leading_options(argc, argv);
    if (strcmp(argv[1 + before_help], "help") == 0) { /* help needs none of the options */
        memmove(argv + 1, argv + 1 + before_help, (size_t)(argc - before_help) * sizeof *argv);
        argc -= before_help;
    }
    if (fc_is_one_of(argv[1], (const char *const[]){"--help", "-h", "help", NULL})) {
        if (argc == 2 || argv[2][0] == '-') {
            print_help(stdout, commands, argc > 2 && strcmp(argv[2], "--all") == 0);
            return FC_EXIT_OK;
        }
        argv[1] = argv[2];
        argv[2] = help;
        if (strcmp(argv[1], "filters") == 0) /* the command's output is the help that is wanted */
            argc = 2;
    }
    if (strcmp(argv[1], "--version") == 0) {
        puts("fedcat " FEDCAT_VERSION);
        return FC_EXIT_OK;
    }
    int options = leading_options(argc, argv);
    char *name = argv[1 + options];
    memmove(argv + 2, argv + 1, (size_t)options * sizeof *argv); /* argp wants them after it */
    const struct fc_command *command = fc_names_command(commands, name);
    if (command)
        return run(commands, command, argc, argv);
    const char *nearest = fc_names_nearest_command(commands, name);
    if (nearest && strcmp(nearest, name) != 0)
        fprintf(stderr, "fedcat: unknown command \"%s\"; did you mean %s? See fedcat help --all\n",
                name, nearest);
    else
        fprintf(stderr, "fedcat: unknown command \"%s\"; see fedcat help --all\n", name);
    return FC_EXIT_USAGE;
}

enum fc_exit fc_cli_exit(enum fc_err err)
{
    switch (err) {
    case FC_OK:
    case FC_E_KNOWN:
        return FC_EXIT_OK;
    case FC_E_ARG:
    case FC_E_BOUND:
    case FC_E_FORMAT:
    case FC_E_JSON:
    case FC_E_SUBJECT:
    case FC_E_PROTECTED:
        return FC_EXIT_USAGE;
    case FC_E_MISSING:
    case FC_E_UNKNOWN:
    case FC_E_WITHHELD:
        return FC_EXIT_MISSING;
    case FC_E_FEDERATION:
    case FC_E_SIGNATURE:
    case FC_E_QUORUM:
    case FC_E_STALE:
    case FC_E_GAP:
    case FC_E_FUTURE:
    case FC_E_QUOTA:
    case FC_E_CONTESTED:
    case FC_E_REVOKED:
    case FC_E_FROZEN:
    case FC_E_DENIED:
    case FC_E_DISPUTED:
    case FC_E_EXCLUDED:
    case FC_E_ROOT:
    case FC_E_COUNTER:
        return FC_EXIT_REFUSED;
    case FC_E_LOCKED:
    case FC_E_AGAIN:
    case FC_E_CLOSED:
        return FC_EXIT_BUSY;
    case FC_E_NOMEM:
    case FC_E_FULL:
    case FC_E_IO:
    case FC_E_CORRUPT:
    case FC_E_VERSION:
    case FC_E_MAP_FULL:
    case FC_E_PASSPHRASE:
    case FC_E_PERMISSION:
    case FC_E_NO_KEY:
        return FC_EXIT_FAILED;
    }
    return FC_EXIT_FAILED;
}

__attribute__((format(printf, 2, 0))) static void say(const struct fc_cli *cli, const char *format,
                                                      va_list args)
{
    fprintf(stderr, "fedcat %s: ", cli->command->name);
    vfprintf(stderr, format, args);
}

const char *fc_cli_entries(uint64_t count)
{
    return count == 1 ? "entry" : "entries";
}

void fc_cli_warn(const struct fc_cli *cli, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    say(cli, format, args);
    va_end(args);
    fputc('\n', stderr);
}

/* What helps, where the error alone tells. */
static const char *remedy(enum fc_err err)
{
    if (err == FC_E_COUNTER)
        return "; the key might sign a version twice; run fedcat repair";
    if (err == FC_E_PERMISSION)
        return "; the file must be owned by you and readable only by you: chmod 600";
    if (err == FC_E_CORRUPT)
        return "; run fedcat repair";
    if (err == FC_E_BOUND)
        return "; see limits.md in the documentation";
    return err == FC_E_LOCKED ? "; another fedcat process has locked it" : "";
}

enum fc_exit fc_cli_fail_bootstrap(struct fc_cli *cli, enum fc_err err)
{
    if (err != FC_E_JSON && err != FC_E_FORMAT)
        return fc_cli_fail(cli, err, "%s/bootstrap.json", cli->home.path);
    fc_cli_warn(cli, "%s/bootstrap.json is empty or damaged; run fedcat repair, which sets it aside",
                cli->home.path);
    cli->status = fc_cli_exit(err);
    return cli->status;
}

const char *fc_cli_err_text(struct fc_cli *cli, enum fc_err err)
{
    if (err != FC_E_CLOSED || !cli->cut_off[0])
        return fc_file_err_text(err);
    cli->cut_off_untold = false;
    return cli->cut_off;
}

enum fc_exit fc_cli_fail_to_create(struct fc_cli *cli, enum fc_err err, const char *folder)
{
    if (err != FC_E_MISSING)
        return fc_cli_fail(cli, err, "cannot create the folder %s", folder);
    fc_cli_warn(cli, "cannot create the folder %s, because the folder above it does not exist: "
                "create or mount that first", folder);
    cli->status = fc_cli_exit(err);
    return cli->status;
}

enum fc_exit fc_cli_fail(struct fc_cli *cli, enum fc_err err, const char *format, ...)
{
    int saved = errno;
    va_list args;
    va_start(args, format);
    say(cli, format, args);
    va_end(args);
    if (err == FC_E_IO && saved != 0) {
        fprintf(stderr, ": %s: %s\n", fc_err_text(err), strerror(saved));
    } else {
        fprintf(stderr, ": %s%s\n", fc_cli_err_text(cli, err), remedy(err));
    }
    cli->status = fc_cli_exit(err);
    if (cli->status == FC_EXIT_OK) {
        cli->status = FC_EXIT_FAILED; /* what is there already may be no fault elsewhere */
    }
    return cli->status;
}

enum fc_exit fc_cli_key_path(struct fc_cli *cli, const char *kind, const char *name, char **path)
{
    enum fc_err err = fc_home_key_path(&cli->home, kind, name, path);
    if (err == FC_OK) {
        return FC_EXIT_OK;
    }
    if (err != FC_E_ARG) {
        return fc_cli_fail(cli, err, "key \"%s\"", name);
    }
    if (name[0]) {
        fc_cli_warn(cli,
                    "invalid key name \"%.80s\": use up to %d letters, digits, '-', '_' and '.'",
                    name, FC_HOME_NAME_BYTES_MAX);
    } else {
        fc_cli_warn(cli, "a %s key needs a name: fedcat key new %s NAME", kind, kind);
    }
    cli->status = FC_EXIT_USAGE;
    return cli->status;
}

void fc_cli_note(const struct fc_cli *cli, const char *format, ...)
{
    if (cli->quiet || cli->json) {
        return;
    }
    va_list args;
    va_start(args, format);
    vfprintf(stderr, format, args);
    va_end(args);
    fputc('\n', stderr);
}
