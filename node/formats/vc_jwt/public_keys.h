/* Reads public keys from files and self-contained DIDs, and passes each to a callback as a JWK with
 * only the members of its thumbprint (RFC 7638). Only keys that fc_did_jwk_key accepts are passed.
 * The readers return FC_E_FORMAT with details in `error`, FC_E_NOMEM, or the callback's error. */
#ifndef FC_NODE_FORMATS_VC_JWT_PUBLIC_KEYS_H
#define FC_NODE_FORMATS_VC_JWT_PUBLIC_KEYS_H

#include "store/util/json/view_load.h"

/* Where the readers deliver their results. `each` is called with `ctx` for every key. */
struct fc_public_keys {
    struct fc_arena *arena; /* owns the JWKs */
    enum fc_err (*each)(void *ctx, const struct fc_json_view *jwk);
    void *ctx;
    struct fc_error *error;
};

/* Reads the keys in a file, which may be:
 * - the DID document of `did`, from which only the assertion keys are taken;
 * - a JWK or a JWK set;
 * - public keys in PEM;
 * - a certificate chain in PEM, from which only the first certificate's key is taken.
 * A file with a private key, or with no key, is refused. */
enum fc_err fc_public_keys_of_file(const struct fc_public_keys *keys, struct fc_span file,
                                   const char *did);

/* The key in a did:key or did:jwk. */
enum fc_err fc_public_keys_of_did(const struct fc_public_keys *keys, const char *did);

/* Whether signatures can be verified with this JWK. */
bool fc_public_key_is_usable(const struct fc_json_view *jwk);

#endif
