/* What keeps a configuration from being YAML, for people: with the line where it is mended, and
 * what stands there. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_SYNTAX_H
#define FC_NODE_STATE_CONFIG_CONFIG_SYNTAX_H

#include "store/base/bytes.h"

struct fc_config_syntax_error { /* what the parser said */
    bool letter;                /* a byte at `offset`, of this value, is in no text */
    size_t offset;
    int value;
    const char *problem, *context; /* in its words; NULL: none */
    size_t line, context_line;     /* from 1 */
};
enum { FC_CONFIG_SHOWN_BYTES = 64, FC_CONFIG_SYNTAX_ERROR_BYTES = 240 };
/* Returns the line. */
size_t fc_config_syntax_error(const struct fc_config_syntax_error *unread, struct fc_span text,
                              char out[FC_CONFIG_SYNTAX_ERROR_BYTES]);
/* What was written, fit for a terminal and shortened. Returns `out`. */
char *fc_config_show(struct fc_span written, char out[FC_CONFIG_SHOWN_BYTES]);

#endif
