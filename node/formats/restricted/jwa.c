#include "node/formats/restricted/jwa.h"

#include <assert.h>
#include <limits.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <sodium.h>

/* Whether the little-endian number is at least p - 1, where p = 2^255 - 19 is the curve's prime.
 * The point p - 1 has low order, and larger numbers are not canonical. */
static bool is_minus_one_or_above(const uint8_t u[32])
{
    if (u[31] != 0x7f)
        return u[31] > 0x7f;
    for (size_t i = 1; i < 31; i++)
        if (u[i] != 0xff)
            return false;
    return u[0] >= 0xec;
}

bool fc_jwa_point_valid(const struct fc_key *point)
{
    /* With p - 1, these are all points of order 1, 2, 4 or 8 on the curve and its twist. */
    static const struct fc_key low_order[] = {
        {{0}},
        {{1}},
        {{0xe0, 0xeb, 0x7a, 0x7c, 0x3b, 0x41, 0xb8, 0xae, 0x16, 0x56, 0xe3,
          0xfa, 0xf1, 0x9f, 0xc4, 0x6a, 0xda, 0x09, 0x8d, 0xeb, 0x9c, 0x32,
          0xb1, 0xfd, 0x86, 0x62, 0x05, 0x16, 0x5f, 0x49, 0xb8, 0x00}},
        {{0x5f, 0x9c, 0x95, 0xbc, 0xa3, 0x50, 0x8c, 0x24, 0xb1, 0xd0, 0xb1,
          0x55, 0x9c, 0x83, 0xef, 0x5b, 0x04, 0x44, 0x5c, 0xc4, 0x58, 0x1c,
          0x8e, 0x86, 0xd8, 0x22, 0x4e, 0xdd, 0xd0, 0x9f, 0x11, 0x57}},
    };
    for (size_t i = 0; i < sizeof low_order / sizeof *low_order; i++)
        if (fc_key_eq(point, &low_order[i]))
            return false;
    return !is_minus_one_or_above(point->b);
}

enum fc_err fc_jwa_agree(const struct fc_box_key *secret, const struct fc_key *point,
                         struct fc_jwa_key *shared)
{
    if (!fc_jwa_point_valid(point) || crypto_scalarmult(shared->b, secret->b, point->b) != 0)
        return FC_E_ARG;
    return FC_OK;
}

static void hash_number(crypto_hash_sha256_state *state, uint32_t number)
{
    uint8_t bytes[4];
    fc_put_be32(bytes, number);
    crypto_hash_sha256_update(state, bytes, sizeof bytes);
}

static void hash_text(crypto_hash_sha256_state *state, const char *text)
{
    size_t len = strlen(text);
    hash_number(state, (uint32_t)len);
    crypto_hash_sha256_update(state, (const uint8_t *)text, len);
}

void fc_jwa_derive(const struct fc_jwa_key *shared, const struct fc_jwa_kdf *kdf,
                   struct fc_jwa_key *key)
{
    crypto_hash_sha256_state state;
    assert(kdf->bits <= 8 * sizeof key->b);
    crypto_hash_sha256_init(&state);
    hash_number(&state, 1); /* the first and only round */
    crypto_hash_sha256_update(&state, shared->b, sizeof shared->b);
    hash_text(&state, kdf->algorithm);
    hash_text(&state, kdf->party_u);
    hash_text(&state, kdf->party_v);
    hash_number(&state, kdf->bits);
    crypto_hash_sha256_final(&state, key->b);
    fc_wipe(&state, sizeof state);
}

/* Freeing a context wipes its key. */
static void free_cipher(EVP_CIPHER_CTX *ctx)
{
    EVP_CIPHER_CTX_free(ctx);
    ERR_clear_error(); /* leave nothing in OpenSSL's per-thread error queue */
}

static EVP_CIPHER_CTX *create_cipher(const EVP_CIPHER *cipher, const uint8_t *key,
                                     const uint8_t *iv, bool encrypt)
{
    EVP_CIPHER_CTX *ctx = EVP_CIPHER_CTX_new();
    if (ctx && EVP_CipherInit_ex2(ctx, cipher, key, iv, encrypt, nullptr) == 1)
        return ctx;
    free_cipher(ctx);
    return nullptr;
}

enum fc_err fc_jwa_wrap(const uint8_t kek[FC_JWA_KEY_BYTES], const struct fc_jwa_key *key,
                        struct fc_jwa_wrapped *wrapped)
{
    int len = 0;
    EVP_CIPHER_CTX *ctx = create_cipher(EVP_aes_256_wrap(), kek, nullptr, true);
    bool done = ctx && EVP_CipherUpdate(ctx, wrapped->b, &len, key->b, sizeof key->b) == 1 &&
                len == sizeof wrapped->b;
    free_cipher(ctx);
    return done ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_jwa_unwrap(const uint8_t kek[FC_JWA_KEY_BYTES], const struct fc_jwa_wrapped *wrapped,
                          size_t count, struct fc_jwa_key *key)
{
    uint8_t plain[sizeof wrapped->b + 8]; /* OpenSSL asks for the input's size plus a block */
    EVP_CIPHER_CTX *ctx = create_cipher(EVP_aes_256_wrap(), kek, nullptr, false);
    enum fc_err err = ctx ? FC_E_DENIED : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_E_DENIED; i++) {
        int len = 0;
        if (EVP_CipherUpdate(ctx, plain, &len, wrapped[i].b, sizeof wrapped[i].b) == 1 &&
            len == sizeof key->b) {
            memcpy(key->b, plain, sizeof key->b);
            err = FC_OK;
        }
    }
    fc_wipe(plain, sizeof plain);
    free_cipher(ctx);
    return err;
}

static bool run_gcm(EVP_CIPHER_CTX *ctx, struct fc_span aad, uint8_t *data, size_t len)
{
    int written;
    assert(aad.len <= INT_MAX && len <= INT_MAX);
    return ctx &&
           (aad.len == 0 ||
            EVP_CipherUpdate(ctx, nullptr, &written, aad.data, (int)aad.len) == 1) &&
           (len == 0 || EVP_CipherUpdate(ctx, data, &written, data, (int)len) == 1);
}

static bool finish_gcm(EVP_CIPHER_CTX *ctx)
{
    uint8_t unused[EVP_MAX_BLOCK_LENGTH];
    int written;
    return EVP_CipherFinal_ex(ctx, unused, &written) == 1;
}

enum fc_err fc_jwa_encrypt(const struct fc_jwa_key *key, struct fc_jwa_gcm *gcm, uint8_t *data,
                           size_t len)
{
    EVP_CIPHER_CTX *ctx = create_cipher(EVP_aes_256_gcm(), key->b, gcm->iv, true);
    bool done = run_gcm(ctx, gcm->aad, data, len) && finish_gcm(ctx) &&
                EVP_CIPHER_CTX_ctrl(ctx, EVP_CTRL_AEAD_GET_TAG, sizeof gcm->tag, gcm->tag) == 1;
    free_cipher(ctx);
    return done ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_jwa_decrypt(const struct fc_jwa_key *key, const struct fc_jwa_gcm *gcm,
                           uint8_t *data, size_t len)
{
    enum fc_err err = FC_E_NOMEM;
    uint8_t tag[sizeof gcm->tag];
    memcpy(tag, gcm->tag, sizeof tag);
    EVP_CIPHER_CTX *ctx = create_cipher(EVP_aes_256_gcm(), key->b, gcm->iv, false);
    if (run_gcm(ctx, gcm->aad, data, len) &&
        EVP_CIPHER_CTX_ctrl(ctx, EVP_CTRL_AEAD_SET_TAG, sizeof tag, tag) == 1)
        err = finish_gcm(ctx) ? FC_OK : FC_E_SIGNATURE;
    free_cipher(ctx);
    if (err != FC_OK && len > 0)
        fc_wipe(data, len);
    return err;
}
