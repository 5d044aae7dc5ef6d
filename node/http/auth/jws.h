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
        struct fc_hash id; /* of its "kid" */
        struct fc_did_key key;
    } keys[FC_JWKS_KEYS_MAX];
};
/* Keys that cannot verify signatures are skipped. Finish the set also after an error. FC_E_JSON;
 * FC_E_MISSING: no usable key; FC_E_BOUND; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_jwks_read(struct fc_span text, struct fc_jwks *set);
void fc_jwks_finish(struct fc_jwks *set);

struct fc_jws {
    struct fc_arena arena;
    struct fc_buf parts[3]; /* decoded: header, claims, signature */
    struct fc_span signed_bytes;
    const struct fc_json_view *header, *claims;
    enum fc_jose_alg alg;
};
/* Parses the compact form without verifying it; `text` is borrowed. Finish it also after an error.
 * FC_E_FORMAT, also for "none", HMAC, critical extensions and types other than ID and access
 * tokens; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_jws_open(struct fc_span text, struct fc_jws *jws);
void fc_jws_finish(struct fc_jws *jws);
/* FC_E_SIGNATURE: no key of the set signed it. */
FC_MUST_USE enum fc_err fc_jws_verify(const struct fc_jws *jws, const struct fc_jwks *set);

/* The string `name` of an object; empty if there is none. */
struct fc_span fc_jws_text(const struct fc_json_view *object, const char *name);

#endif
