/* Runs an operator's program without a shell, and captures its output within a time limit. */
#ifndef FC_NODE_OS_RUN_PROGRAM_H
#define FC_NODE_OS_RUN_PROGRAM_H

#include "store/util/bytes.h"

/* `line` is split into words at blanks; single or double quotes keep blanks in a word, and nothing
 * else is special. The program is looked up in PATH and runs in "/" with no input, and its standard
 * error is discarded. Its standard output is appended to `out`. If it exceeds a limit, its process
 * group is killed.
 *
 * FC_E_ARG: no words, or an open quote; FC_E_MISSING: it cannot be started; FC_E_AGAIN: time ran
 * out; FC_E_BOUND: too much output; FC_E_IO: it failed. Each comes with a message in `error` that
 * quotes neither the line nor the output. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_program_run(const char *line, uint64_t timeout_ms, size_t bytes_max,
                                       struct fc_buf *out, struct fc_error *error);

#define FC_PROGRAM_INPUT  "{in}"
#define FC_PROGRAM_OUTPUT "{out}"

/* The same for a program that a person attends, and that may ask for a PIN. It runs in the current
 * directory, has the terminal while it runs, and shares our standard error. It reads `input` from
 * standard input. If the line has one of the two placeholders, that stands for the path of a file
 * that replaces standard input or output, which are then free for prompts. */
FC_MUST_USE enum fc_err fc_program_run_interactive(const char *line, struct fc_span input,
                                                   uint64_t timeout_ms, size_t bytes_max,
                                                   struct fc_buf *out, struct fc_error *error);

/* Appends a word to a command line, quoted if necessary. */
void fc_program_append_word(struct fc_buf *line, const char *word);

#endif
