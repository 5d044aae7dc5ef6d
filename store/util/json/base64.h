/* Base64 (RFC 4648), mostly by libsodium. All functions append to `out`. The decoders reject
 * white space and unused bits that are not zero; they fail with FC_E_FORMAT or FC_E_NOMEM. */
#ifndef FC_STORE_UTIL_JSON_BASE64_H
#define FC_STORE_UTIL_JSON_BASE64_H

#include "store/util/bytes.h"

/* The standard alphabet (section 4): written with padding, read with or without it. */
void fc_base64_encode(struct fc_span bytes, struct fc_buf *out);
enum fc_err fc_base64_decode(struct fc_span text, struct fc_buf *out);
/* The URL-safe alphabet (section 5), without padding. */
void fc_base64url_encode(struct fc_span bytes, struct fc_buf *out);
enum fc_err fc_base64url_decode(struct fc_span text, struct fc_buf *out);
/* Either alphabet, up to the first padding character. */
enum fc_err fc_base64_any_decode(const char *text, struct fc_buf *out);

#endif
