/* Certificates end; that is told 30 days before, and from then on. */
#ifndef FC_NODE_STATE_HOME_ENDS_H
#define FC_NODE_STATE_HOME_ENDS_H

#include <stdbool.h>
#include <stdint.h>

enum { FC_ENDS_SOON_DAYS = 30, FC_ENDS_TEXT_BYTES = 64 };
/* Whether a certificate that is valid until then ends within that time, or has ended. */
bool fc_ends_soon(uint64_t until_ms, uint64_t now_ms);
/* "ends in 12 d", "ended 3 d ago"; returns `out`. */
char *fc_ends_text(uint64_t until_ms, uint64_t now_ms, char out[FC_ENDS_TEXT_BYTES]);

#endif
