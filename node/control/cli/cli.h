/* The command line: what takes a command from a table of them, and what they share.
 *
 * A command parses its options with fc_cli_parse, does its work, and returns an
 * exit status. Output goes to standard output, everything else to standard error. */
#ifndef FC_NODE_CONTROL_CLI_CLI_H
#define FC_NODE_CONTROL_CLI_CLI_H

#include <stdio.h>

#include "node/state/home/home.h"
#include "store/core/record/record.h"
#include "store/util/config/option.h"
#include "store/util/crypto.h"
#include "store/util/json/json.h"

enum fc_exit {
    FC_EXIT_OK = 0,
    FC_EXIT_FAILED = 1,  /* input, output, damage, memory */
    FC_EXIT_USAGE = 2,   /* the command line, a configuration or an input file is wrong */
    FC_EXIT_PARTLY = 3,  /* some went through, some did not; the ones that did not are listed */
    FC_EXIT_MISSING = 4, /* what was asked for is not there */
    FC_EXIT_REFUSED = 5, /* against the federation's rules: signature, quorum, quota, contested */
    FC_EXIT_BUSY = 6,    /* in use by another process, busy, or not running */
};
/* The status for an error. */
enum fc_exit fc_cli_exit(enum fc_err err);

struct fc_cli {
    const struct fc_command_entry *commands;
    const struct fc_command *command;
    const char *directory; /* option; or NULL */
    struct fc_home home;
    bool json, quiet;
    bool colour;                 /* standard output is a terminal and NO_COLOR is not set */
    const char *passphrase_file; /* option, else FEDCAT_PASSPHRASE_FILE, else NULL */
    struct fc_buf *passphrase;   /* one that was typed, for more keys; NULL: each is asked for */
    enum fc_exit status;         /* what fc_cli_fail last returned */
    bool only_reads;             /* a store that the command opens is never written to */
    bool changes_sent;           /* the node or its store was asked to change something */
    bool has_reserved_node;      /* see fc_child_node_reserve */
    bool accepts_unconfirmed;    /* it signs although no peer has confirmed the feed */
    bool is_held_unconfirmed;    /* it has said that it does not */
    char cut_off[200];           /* "CAUSE; REMEDY" if the node went away, else empty */
    bool cut_off_untold;         /* no message has included that yet */
};

struct fc_subcommand {
    const char *form;    /* its lower-case words and then its arguments: "issuer remove ISSUER" */
    const char *summary; /* one line, no full stop */
    const char *options; /* the names of the command's options that it takes, between blanks */
};

struct fc_client;
struct fc_command {
    const char *name;                /* "publish" */
    const char *args;                /* "FILE|DIR...", or NULL */
    const struct fc_subcommand *subcommands; /* instead of `args`; ends with {0} */
    const char *summary;             /* one line, no full stop */
    const char *help;                /* more, after the options; or NULL */
    const char *example;             /* shown by --help */
    const struct fc_option *options; /* of its own; or NULL */
    enum fc_home_use home;
    bool refuses_json; /* it prints a file for another program */
    bool writes_json;  /* its output file can be JSON, so --out - may go with --json */
    /* What goes beyond the table, once all is read: argp_error(state, ...) ends the process.
     * `state->input` is what was given to fc_cli_parse. NULL: nothing. */
    void (*check)(struct argp_state *state);
    enum fc_exit (*run)(struct fc_cli *cli, int argc, char **argv);
    /* For fc_client_run_command; `input` holds the defaults of the options. */
    void *input;
    enum fc_exit (*work)(struct fc_cli *cli, struct fc_client *client, void *input);
};

/* A row of the table of commands, which is ordered by task and ends with {0}. */
struct fc_command_entry {
    const struct fc_command *command;
    const char *task; /* its heading in the help */
    bool common;      /* shown without --all */
};
/* main() of the program with these commands. */
int fc_cli_main(int argc, char **argv, const struct fc_command_entry *commands);

/* Parses the command's own and the common options (--home, --json, --quiet, --passphrase-file).
 * Usage faults and --help end the process, as argp does. FC_EXIT_OK, else the status to return. */
[[nodiscard]] enum fc_exit fc_cli_parse(struct fc_cli *cli, int argc, char **argv, void *input);

/* For a command's `check`: exits with a usage error that lists `words` (NULL-terminated) unless
 * `word` is one of them. `word` is NULL if the subcommand is missing. */
void fc_cli_check_subcommand(struct argp_state *state, const char *word, const char *const *words);

/* For the manual page: options every command takes, and what exit statuses mean. */
const struct fc_option *fc_cli_common_options(void);
const char *fc_cli_exit_text(void);

/* "fedcat publish: <message>" on standard error. */
void fc_cli_warn(const struct fc_cli *cli, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* The same with ": <what the error means>"; returns the exit status for it. errno is told for
 * FC_E_IO. */
enum fc_exit fc_cli_fail(struct fc_cli *cli, enum fc_err err, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* fc_cli_fail for a folder that could not be created. It names a missing parent as the cause. */
enum fc_exit fc_cli_fail_to_create(struct fc_cli *cli, enum fc_err err, const char *folder);
/* fc_cli_fail for a HOME/bootstrap.json that could not be loaded. It names the remedy. */
enum fc_exit fc_cli_fail_bootstrap(struct fc_cli *cli, enum fc_err err);
/* What an error means; for FC_E_CLOSED, how the command was cut off. */
const char *fc_cli_err_text(struct fc_cli *cli, enum fc_err err);
/* A word for people unless --quiet or --json; on standard error. */
void fc_cli_note(const struct fc_cli *cli, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* "entry" after one, else "entries". */
const char *fc_cli_entries(uint64_t count);

/* Colours, empty where there is no terminal: FC_CLI_BOLD(cli) "..." FC_CLI_PLAIN(cli). */
const char *fc_cli_bold(const struct fc_cli *cli);
const char *fc_cli_red(const struct fc_cli *cli);
const char *fc_cli_green(const struct fc_cli *cli);
const char *fc_cli_plain(const struct fc_cli *cli);

/* Prints a JSON value and destroys it; FC_EXIT_OK or the status of a failure. Indented on a
 * terminal, else one line. */
enum fc_exit fc_cli_print_json(struct fc_cli *cli, struct fc_json *json);
/* The same, always on one line, for lists. It reports nothing: FC_E_NOMEM, FC_E_IO. */
enum fc_err fc_cli_print_json_line(struct fc_json *json);
/* Ends a command that has no other output. If it has succeeded, --json prints {"name": "value"}.
 * Returns `status`, or that of a failure to print. */
enum fc_exit fc_cli_done(struct fc_cli *cli, enum fc_exit status, const char *name,
                         const char *value);
/* For data that is not JSON and goes to `path`, or to standard output if that is NULL or "-". The
 * latter contradicts --json: this then says so, and returns FC_EXIT_USAGE. */
[[nodiscard]] enum fc_exit fc_cli_check_data_output(const struct fc_cli *cli, const char *path);
/* fc_cli_done with "file", unless `path` stands for standard output. */
enum fc_exit fc_cli_wrote(struct fc_cli *cli, enum fc_exit status, const char *path);
/* Both report what is wrong with fedcat.yaml and set cli->status; the first one loads it. */
struct fc_config;
enum fc_err fc_cli_config(struct fc_cli *cli, struct fc_config **config);
enum fc_exit fc_cli_config_fail(struct fc_cli *cli, enum fc_err err, const char *fault);

/* 64 hexadecimal digits. FC_E_FORMAT. */
enum fc_err fc_cli_hash(const char *text, struct fc_hash *hash);
enum fc_err fc_cli_key(const char *text, struct fc_key *key);
/* Where a key in the node's keys/ lies (fc_home_key_path); on the heap. Says what is wrong. */
[[nodiscard]] enum fc_exit fc_cli_key_path(struct fc_cli *cli, const char *kind, const char *name,
                                           char **path);

/* A line on standard error that counts up, once two seconds have passed and only on a terminal. */
struct fc_progress {
    const struct fc_cli *cli;
    const char *what;
    uint64_t started_us, shown_us;
    bool shown;
};
void fc_progress_start(struct fc_progress *progress, const struct fc_cli *cli, const char *what);
void fc_progress_show(struct fc_progress *progress, uint64_t done, uint64_t total); /* 0: unknown */
void fc_progress_end(struct fc_progress *progress);

#endif
