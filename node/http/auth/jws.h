/* The JWTs of an identity provider (RFC 7515, 7519) and the key set that verifies them (RFC 7517).
 * Keys come only from that set, never from a token's header. */
#ifndef FC_NODE_HTTP_AUTH_JWS_H
#define FC_NODE_HTTP_AUTH_JWS_H

#include "node/formats/vc_jwt/did.h"
#include "store/util/json/view.h"

enum { FC_JWKS_KEYS_MAX = 64, FC_JWS_BYTES_MAX = 64 * 1024 };

struct fc_jwks { /* all zero is empty */
    size_t count;
    struct fc_jwks_key {
        struct fc_hash id; /* the hash of its "kid" */
        struct fc_did_key key;
    } keys[FC_JWKS_KEYS_MAX];
};

/* Parses a key set, skipping keys that cannot verify signatures. Returns FC_E_MISSING if no key is
 * usable, FC_E_BOUND if there are too many, FC_E_JSON or FC_E_NOMEM. Call fc_jwks_finish even after
 * an error. */
enum fc_err fc_jwks_read(struct fc_span text, struct fc_jwks *set);
void fc_jwks_finish(struct fc_jwks *set);

/* A parsed token. Nothing in it can be trusted until fc_jws_verify has succeeded. */
struct fc_jws {
    struct fc_arena arena;       /* owns `header` and `claims` */
    struct fc_buf parts[3];      /* decoded: header, claims, signature */
    struct fc_span signed_bytes; /* "header.payload" in the token's text */
    const struct fc_json_view *header, *claims;
    enum fc_jose_alg alg;
};

/* Parses the compact form without verifying it; `text` is borrowed. Returns FC_E_NOMEM, or
 * FC_E_FORMAT if the token is malformed, uses "none", HMAC or critical extensions, or is neither an
 * ID token nor an access token. Call fc_jws_finish even after an error. */
enum fc_err fc_jws_parse(struct fc_span text, struct fc_jws *jws);
void fc_jws_finish(struct fc_jws *jws);

/* Returns FC_E_SIGNATURE unless a key of the set signed the token. */
enum fc_err fc_jws_verify(const struct fc_jws *jws, const struct fc_jwks *set);

/* Returns the member `name` of a JSON object. The result is empty if the member is absent or not a
 * string, or if `object` is NULL. */
struct fc_span fc_jws_string_member(const struct fc_json_view *object, const char *name);

#endif
