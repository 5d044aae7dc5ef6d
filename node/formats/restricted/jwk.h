/* X25519 public keys as JSON Web Keys (RFC 8037), and JSON members that hold base64url. */
#ifndef FC_NODE_FORMATS_RESTRICTED_JWK_H
#define FC_NODE_FORMATS_RESTRICTED_JWK_H

#include "store/util/json/view.h"

/* Appends `"name":"BASE64URL"`. */
void fc_jwk_bytes_write(const char *name, struct fc_span bytes, struct fc_buf *out);

/* Reads a member of exactly `len` bytes, at most 64. `object` may be NULL. */
bool fc_jwk_bytes_read(const struct fc_json_view *object, const char *name, uint8_t *out,
                       size_t len);

/* Appends the key's three members, without braces. */
void fc_jwk_x25519_write(const struct fc_key *key, struct fc_buf *out);

/* Returns false for any other kind of key, a point that is not valid, or NULL. */
bool fc_jwk_x25519_read(const struct fc_json_view *jwk, struct fc_key *key);

#endif
