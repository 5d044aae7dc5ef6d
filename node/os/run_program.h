/* Runs an operator's program without a shell, and captures its output within a time limit. */
#ifndef FC_NODE_OS_RUN_PROGRAM_H
#define FC_NODE_OS_RUN_PROGRAM_H

#include "store/util/bytes.h"

/* Runs the command `line`, and appends its standard output to `out`. The line is split into words
 * at blanks; single or double quotes keep blanks in a word, and nothing else is special. The
 * program is looked up in PATH and runs in "/" with no input, and its standard error is discarded.
 * If it exceeds a limit, its process group is killed.
 *
 * Returns FC_E_ARG if the line is empty or has an open quote, FC_E_MISSING if the program cannot be
 * started, FC_E_AGAIN on a timeout, FC_E_BOUND for too much output, and FC_E_IO if the program
 * fails. Each of these comes with a message in `error` that quotes neither the line nor the output.
 * May also return FC_E_NOMEM. */
enum fc_err fc_program_run(const char *line, uint64_t timeout_ms, size_t bytes_max,
                           struct fc_buf *out, struct fc_error *error);

struct fc_confined_program {
    const char *const *words; /* its name and arguments, and NULL */
    struct fc_span input;     /* its standard input */
    uint64_t timeout_ms;
    size_t output_bytes_max, memory_bytes;
};

/* Like fc_program_run, for a program that processes untrusted data. It gets none of our
 * environment, and its memory is limited. The start of its standard error is appended to
 * `messages`. */
enum fc_err fc_program_run_confined(const struct fc_confined_program *program, struct fc_buf *out,
                                    struct fc_buf *messages, struct fc_error *error);

#define FC_PROGRAM_INPUT  "{in}"
#define FC_PROGRAM_OUTPUT "{out}"

/* Like fc_program_run, for a program that may prompt the user, such as for a PIN. It runs in the
 * current directory, has the terminal while it runs, and shares our standard error. It reads
 * `input` from standard input.
 *
 * If `line` contains "{in}", that is replaced by the path of a file that holds `input`. Likewise,
 * "{out}" becomes the path to which the program must write its result. Standard input or output is
 * then free for prompts. */
enum fc_err fc_program_run_interactive(const char *line, struct fc_span input, uint64_t timeout_ms,
                                       size_t bytes_max, struct fc_buf *out,
                                       struct fc_error *error);

/* Appends a word to a command line, quoted if necessary. */
void fc_program_append_word(struct fc_buf *line, const char *word);

#endif
