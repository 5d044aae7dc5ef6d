/* Certificate expiry warnings, which start 30 days before a certificate expires. */
#ifndef FC_NODE_STATE_HOME_CERTIFICATE_EXPIRY_H
#define FC_NODE_STATE_HOME_CERTIFICATE_EXPIRY_H

#include <stdbool.h>
#include <stdint.h>

enum { FC_EXPIRY_SOON_DAYS = 30, FC_EXPIRY_TEXT_BYTES = 64 };

/* Whether a certificate valid until `until_ms` expires within FC_EXPIRY_SOON_DAYS, or has
 * expired. */
bool fc_expiry_soon(uint64_t until_ms, uint64_t now_ms);

/* Writes a text such as "expires in 12 d" or "expired 3 d ago", and returns `out`. */
char *fc_expiry_text(uint64_t until_ms, uint64_t now_ms, char out[FC_EXPIRY_TEXT_BYTES]);

#endif
