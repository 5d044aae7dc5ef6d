/* A number in fedcat.yaml, from its text. It is read whole or refused: YAML itself leaves "1,024" a
 * text, and who took the digits at its beginning would go on with 1. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_NUMBER_H
#define FC_NODE_STATE_CONFIG_CONFIG_NUMBER_H

#include <stdbool.h>
#include <stdint.h>

/* 1024, +1024 or 0x400. A number too large for `out` is the greatest there is. */
bool fc_config_count(const char *text, uint64_t *out);
/* 120, 120 s, 2 min, 1 h or 1 d: whole seconds. */
bool fc_config_seconds(const char *text, uint64_t *out);

#endif
