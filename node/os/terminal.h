/* Text of strangers on a terminal. */
#ifndef FC_NODE_OS_TERMINAL_H
#define FC_NODE_OS_TERMINAL_H

#include <stdio.h>

#include "store/base/bytes.h"

/* Text from a record or a peer, for a terminal: control characters and broken UTF-8 become '?'.
 * What turns the direction of text is left out. Up to `columns` characters, padded to them when
 * `pad`; what is cut ends in an ellipsis, from four columns on. */
void fc_terminal_put(FILE *out, struct fc_span text, unsigned columns, bool pad);

#endif
