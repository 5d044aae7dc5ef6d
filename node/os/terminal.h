/* Safe terminal output of untrusted text. */
#ifndef FC_NODE_OS_TERMINAL_H
#define FC_NODE_OS_TERMINAL_H

#include <stdio.h>

#include "store/util/bytes.h"

/* Prints text from a record or a peer. Control characters and invalid UTF-8 become '?', and
 * bidirectional controls are dropped. Prints up to `columns` characters, padded to that width if
 * `pad`. Truncated text ends in an ellipsis if `columns` is at least four. */
void fc_terminal_put(FILE *out, struct fc_span text, unsigned columns, bool pad);

/* The same for a whole text that may have several lines: each run of line breaks and tabs, with the
 * blanks after it, becomes one blank. */
void fc_terminal_put_unwrapped(FILE *out, struct fc_span text);

/* If `out` is a terminal, returns a stream that replaces it and makes all text safe in the same
 * way, but keeps line feeds and tabs. Closing it closes `out`. Otherwise, or when out of memory,
 * returns `out`. */
FILE *fc_terminal_filter(FILE *out);

/* Filters stdout and stderr from now on. Returns whether stdout is a terminal, in which case its
 * filter turns the four bytes below into colours. They never occur in UTF-8, so unlike escape
 * sequences they cannot come from an entry. */
bool fc_terminal_filter_standard(void);
#define FC_TERMINAL_PLAIN "\xf8"
#define FC_TERMINAL_BOLD  "\xf9"
#define FC_TERMINAL_RED   "\xfa"
#define FC_TERMINAL_GREEN "\xfb"

#endif
