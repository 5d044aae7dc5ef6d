/* The algorithms of JSON Web Encryption (RFC 7518, RFC 8037) that fedcat uses, from OpenSSL and
 * libsodium. Functions that return an error fail with FC_E_NOMEM if the library does. */
#ifndef FC_NODE_FORMATS_RESTRICTED_JWA_H
#define FC_NODE_FORMATS_RESTRICTED_JWA_H

#include "store/util/crypto.h"

enum { FC_JWA_KEY_BYTES = 32, FC_JWA_IV_BYTES = 12, FC_JWA_TAG_BYTES = 16 };

struct fc_jwa_key { /* an AES-256 key or a shared secret */
    uint8_t b[FC_JWA_KEY_BYTES];
};

/* A key encrypted with AES Key Wrap, which adds 8 bytes for its integrity check. */
struct fc_jwa_wrapped {
    uint8_t b[FC_JWA_KEY_BYTES + 8];
};

/* Whether an X25519 public key is in canonical form and not of low order. */
bool fc_jwa_point_valid(const struct fc_key *point);

/* X25519 (RFC 7748). FC_E_ARG for a point that is not valid. */
enum fc_err fc_jwa_agree(const struct fc_box_key *secret, const struct fc_key *point,
                         struct fc_jwa_key *shared);

/* Concat KDF with SHA-256 (RFC 7518, section 4.6.2). */
struct fc_jwa_kdf {
    const char *algorithm, *party_u, *party_v;
    uint32_t bits; /* how many leading bits of the result will be used; at most 256 */
};

void fc_jwa_derive(const struct fc_jwa_key *shared, const struct fc_jwa_kdf *kdf,
                   struct fc_jwa_key *key);

/* Encrypts `key` with the key-encryption key `kek`, using AES Key Wrap (RFC 3394). */
enum fc_err fc_jwa_wrap(const uint8_t kek[FC_JWA_KEY_BYTES], const struct fc_jwa_key *key,
                        struct fc_jwa_wrapped *wrapped);

/* Unwraps the first of `wrapped` that was made with `kek`. Returns FC_E_DENIED if none was. */
enum fc_err fc_jwa_unwrap(const uint8_t kek[FC_JWA_KEY_BYTES], const struct fc_jwa_wrapped *wrapped,
                          size_t count, struct fc_jwa_key *key);

/* AES-256-GCM, in place, of at most INT_MAX bytes. */
struct fc_jwa_gcm {
    uint8_t iv[FC_JWA_IV_BYTES];
    uint8_t tag[FC_JWA_TAG_BYTES]; /* set by encryption */
    struct fc_span aad;
};

enum fc_err fc_jwa_encrypt(const struct fc_jwa_key *key, struct fc_jwa_gcm *gcm, uint8_t *data,
                           size_t len);

/* FC_E_SIGNATURE if the tag is wrong. `data` is wiped after an error. */
enum fc_err fc_jwa_decrypt(const struct fc_jwa_key *key, const struct fc_jwa_gcm *gcm,
                           uint8_t *data, size_t len);

#endif
