/* Certificates end; that is told 30 days before, and from then on. */
#ifndef FC_NODE_STATE_HOME_EXPIRY_H
#define FC_NODE_STATE_HOME_EXPIRY_H

#include <stdbool.h>
#include <stdint.h>

enum { FC_EXPIRY_SOON_DAYS = 30, FC_EXPIRY_TEXT_BYTES = 64 };
/* Whether a certificate that is valid until then ends within that time, or has ended. */
bool fc_expiry_soon(uint64_t until_ms, uint64_t now_ms);
/* "ends in 12 d", "ended 3 d ago"; returns `out`. */
char *fc_expiry_text(uint64_t until_ms, uint64_t now_ms, char out[FC_EXPIRY_TEXT_BYTES]);

#endif
