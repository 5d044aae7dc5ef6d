/* JSON Web Encryption (RFC 7516) in general JSON form, as protocol.md narrows it: A256GCM,
 * unnamed recipients, no unprotected headers, and an `id`. GCM does not commit to its key, so the
 * protected header holds the content key's hash: all recipients get the same plaintext. */
#ifndef FC_NODE_FORMATS_RESTRICTED_JWE_H
#define FC_NODE_FORMATS_RESTRICTED_JWE_H

#include "node/formats/restricted/jwa.h"
#include "store/util/arena.h"
#include "store/util/json/view.h"

enum fc_jwe_alg { FC_JWE_A256KW, FC_JWE_ECDH_ES_A256KW };
enum { FC_JWE_KID_BYTES = 16 };

/* The random values of one JWE. Wipe them after use. */
struct fc_jwe_secrets {
    struct fc_jwa_key content_key;
    struct fc_hash content_key_hash;
    uint8_t iv[FC_JWA_IV_BYTES];
    struct fc_box_key ephemeral;
    struct fc_hash filler; /* the seed of the dummy recipients */
};

/* Derives the secrets from the seed and the plaintext, so that a repeated seed does not repeat a
 * key and its IV. */
void fc_jwe_secrets_derive(const uint8_t seed[32], struct fc_span plain,
                           struct fc_jwe_secrets *secrets);

struct fc_jwe_message {
    struct fc_span id; /* needs no escapes in JSON */
    const struct fc_jwe_secrets *secrets;
    struct fc_buf *plain; /* overwritten by the ciphertext */
};

/* Appends a JWE for one recipient with the key-encryption key `kek`. After FC_E_NOMEM, nothing has
 * been appended. */
FC_MUST_USE enum fc_err fc_jwe_write_a256kw(const struct fc_jwe_message *message,
                                            const uint8_t kek[FC_JWA_KEY_BYTES],
                                            const uint8_t kid[FC_JWE_KID_BYTES],
                                            struct fc_buf *out);

/* Like fc_jwe_write_a256kw, for `count` public keys. Dummy recipients fill the list up to `slots`,
 * and its order reveals nothing. Returns FC_E_ARG for a key that is not valid. */
FC_MUST_USE enum fc_err fc_jwe_write_ecdh(const struct fc_jwe_message *message,
                                          const struct fc_key *readers, size_t count, size_t slots,
                                          struct fc_buf *out);

/* A parsed JWE. It borrows from its text. */
struct fc_jwe {
    struct fc_span id;
    struct fc_hash content_key_hash;
    uint8_t kid[FC_JWE_KID_BYTES]; /* of A256KW */
    struct fc_key epk;             /* of ECDH-ES+A256KW */
    struct fc_jwa_wrapped *recipients;
    size_t recipient_count;
    struct fc_jwa_gcm gcm;
    struct fc_span ciphertext; /* still in base64url */
    struct fc_arena arena;
};

/* May return FC_E_FORMAT or FC_E_NOMEM. Call fc_jwe_finish in any case. */
FC_MUST_USE enum fc_err fc_jwe_parse(struct fc_span text, enum fc_jwe_alg alg,
                                     size_t recipients_max, struct fc_jwe *jwe);
void fc_jwe_finish(struct fc_jwe *jwe);

/* The key that wraps the content key between one party's secret key and the other's public key.
 * FC_E_ARG for a point that is not valid. */
FC_MUST_USE enum fc_err fc_jwe_agree(const struct fc_box_key *secret, const struct fc_key *point,
                                     struct fc_jwa_key *kek);

/* Decrypts into the empty `plain`, which stays empty after an error. FC_E_DENIED: `kek` is no
 * recipient's; FC_E_SIGNATURE: a wrong tag or content key; FC_E_FORMAT; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_jwe_decrypt(const struct fc_jwe *jwe,
                                       const uint8_t kek[FC_JWA_KEY_BYTES], struct fc_buf *plain);

/* Wipes and frees a buffer. */
void fc_jwe_plain_finish(struct fc_buf *plain);

#endif
