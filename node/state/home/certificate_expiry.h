/* When certificates start and expire. Warnings begin 30 days before the expiry. */
#ifndef FC_NODE_STATE_HOME_CERTIFICATE_EXPIRY_H
#define FC_NODE_STATE_HOME_CERTIFICATE_EXPIRY_H

#include <stdint.h>

enum { FC_EXPIRY_SOON_DAYS = 30, FC_EXPIRY_TEXT_BYTES = 64 };

enum { FC_ADMISSION_DAYS = 1095 }; /* how long a certificate is valid by default */

/* Whether governors may now sign a certificate with this start: one that is at most a day ahead and
 * at most 60 days ago. */
bool fc_certificate_start_is_plausible(uint64_t start_ms, uint64_t now_ms);

/* Whether a certificate valid until `until_ms` expires within FC_EXPIRY_SOON_DAYS, or has
 * expired. */
bool fc_expiry_soon(uint64_t until_ms, uint64_t now_ms);

/* Writes a text such as "expires in 12 d" or "expired 3 d ago", and returns `out`. */
char *fc_expiry_text(uint64_t until_ms, uint64_t now_ms, char out[FC_EXPIRY_TEXT_BYTES]);

#endif
