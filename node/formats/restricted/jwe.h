/* JSON Web Encryption (RFC 7516) in the general JSON form, limited to the subset in protocol.md.
 * The content is encrypted with A256GCM. Recipients are not named, there are no unprotected
 * headers, and there is an extra member `id`.
 *
 * A GCM ciphertext can be crafted to decrypt under several keys. The protected header therefore
 * holds the hash of the content key, which ensures that all recipients get the same plaintext. */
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
    struct fc_box_key ephemeral; /* the sender's one-time secret key for ECDH-ES */
    struct fc_hash filler;       /* the seed of the dummy recipients */
};

/* Derives the secrets from the seed and the plaintext, so that a repeated seed does not repeat a
 * key and its IV. */
void fc_jwe_secrets_derive(const uint8_t seed[32], struct fc_span plain,
                           struct fc_jwe_secrets *secrets);

struct fc_jwe_message {
    struct fc_span id; /* written unescaped, so it must be safe in a JSON string */
    const struct fc_jwe_secrets *secrets;
    struct fc_buf *plain; /* overwritten by the ciphertext */
};

/* Appends a JWE for one recipient with the key-encryption key `kek`. After FC_E_NOMEM, nothing has
 * been appended. */
enum fc_err fc_jwe_write_a256kw(const struct fc_jwe_message *message,
                                const uint8_t kek[FC_JWA_KEY_BYTES],
                                const uint8_t kid[FC_JWE_KID_BYTES], struct fc_buf *out);

/* Like fc_jwe_write_a256kw, for `count` public keys. Dummy recipients fill the list up to `slots`,
 * and its order reveals nothing. Returns FC_E_ARG for a key that is not valid. */
enum fc_err fc_jwe_write_ecdh(const struct fc_jwe_message *message, const struct fc_key *readers,
                              size_t count, size_t slots, struct fc_buf *out);

/* A parsed JWE. It borrows from its text. */
struct fc_jwe {
    struct fc_span id;
    struct fc_hash content_key_hash;
    uint8_t kid[FC_JWE_KID_BYTES]; /* the key id; only with A256KW */
    struct fc_key epk;             /* the ephemeral public key; only with ECDH-ES+A256KW */
    struct fc_jwa_wrapped *recipients;
    size_t recipient_count;
    struct fc_jwa_gcm gcm;
    struct fc_span ciphertext; /* still in base64url */
    struct fc_arena arena;
};

/* May return FC_E_FORMAT or FC_E_NOMEM. Call fc_jwe_finish in any case. */
enum fc_err fc_jwe_parse(struct fc_span text, enum fc_jwe_alg alg, size_t recipients_max,
                         struct fc_jwe *jwe);
void fc_jwe_finish(struct fc_jwe *jwe);

/* Derives the key-encryption key from one party's secret key and the other party's public key,
 * `point`. Returns FC_E_ARG if that is invalid. */
enum fc_err fc_jwe_agree(const struct fc_box_key *secret, const struct fc_key *point,
                         struct fc_jwa_key *kek);

/* Decrypts into the empty buffer `plain`, which stays empty after an error. Returns FC_E_DENIED if
 * `kek` belongs to no recipient, and FC_E_SIGNATURE if the tag or the content key is wrong. May
 * also return FC_E_FORMAT or FC_E_NOMEM. */
enum fc_err fc_jwe_decrypt(const struct fc_jwe *jwe, const uint8_t kek[FC_JWA_KEY_BYTES],
                           struct fc_buf *plain);

/* Wipes and frees a buffer. */
void fc_jwe_plain_finish(struct fc_buf *plain);

#endif
