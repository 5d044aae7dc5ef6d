/* Safe terminal output of untrusted text. */
#ifndef FC_NODE_OS_TERMINAL_H
#define FC_NODE_OS_TERMINAL_H

#include <stdio.h>

#include "store/base/bytes.h"

/* Prints text from a record or a peer. Control characters and invalid UTF-8 become '?', and
 * bidirectional controls are dropped. Prints up to `columns` characters, padded to that width if
 * `pad`. Truncated text ends in an ellipsis if `columns` is at least four. */
void fc_terminal_put(FILE *out, struct fc_span text, unsigned columns, bool pad);
/* The same for a whole text that may have several lines: each run of line breaks and tabs, with the
 * blanks after it, becomes one blank. */
void fc_terminal_put_unwrapped(FILE *out, struct fc_span text);

#endif
