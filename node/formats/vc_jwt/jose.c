#include "node/formats/vc_jwt/jose.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>
#include <openssl/x509.h>
#include <stdlib.h>
#include <string.h>

/* What an algorithm's name stands for. `key`: the one that names the kind of key it goes with. */
static const struct algorithm {
    const char *name;
    enum fc_jose_alg key;
    unsigned hash_bits;       /* 0: the signature does without */
    unsigned signature_bytes; /* 0: the key says */
    bool pss;
} algorithms[] = {
    [FC_JOSE_EDDSA] = {"EdDSA", FC_JOSE_EDDSA, 0, 64, false},
    [FC_JOSE_ES256] = {"ES256", FC_JOSE_ES256, 256, 64, false},
    [FC_JOSE_ES384] = {"ES384", FC_JOSE_ES384, 384, 96, false},
    [FC_JOSE_ES512] = {"ES512", FC_JOSE_ES512, 512, 132, false},
    [FC_JOSE_PS256] = {"PS256", FC_JOSE_PS256, 256, 0, true},
    [FC_JOSE_PS384] = {"PS384", FC_JOSE_PS256, 384, 0, true},
    [FC_JOSE_PS512] = {"PS512", FC_JOSE_PS256, 512, 0, true},
    [FC_JOSE_RS256] = {"RS256", FC_JOSE_PS256, 256, 0, false},
    [FC_JOSE_RS384] = {"RS384", FC_JOSE_PS256, 384, 0, false},
    [FC_JOSE_RS512] = {"RS512", FC_JOSE_PS256, 512, 0, false},
};

struct fc_jose_key {
    EVP_PKEY *pkey;
    enum fc_jose_alg alg; /* that names its kind */
    struct fc_key ed25519;
};

enum fc_jose_alg fc_jose_alg(const char *name)
{
    if (name && strcmp(name, "Ed25519") == 0)
        return FC_JOSE_EDDSA;
    for (enum fc_jose_alg alg = FC_JOSE_EDDSA; name && alg <= FC_JOSE_RS512; alg++)
        if (strcmp(name, algorithms[alg].name) == 0)
            return alg;
    return 0;
}

const char *fc_jose_alg_name(enum fc_jose_alg alg)
{
    return algorithms[alg].name;
}

/* Takes the reference to `pkey`. */
static enum fc_err wrap(EVP_PKEY *pkey, enum fc_jose_alg alg, struct fc_jose_key **key)
{
    ERR_clear_error(); /* the queue belongs to the thread */
    *key = NULL;
    if (!pkey)
        return FC_E_FORMAT;
    *key = malloc(sizeof **key);
    if (!*key) {
        EVP_PKEY_free(pkey);
        return FC_E_NOMEM;
    }
    **key = (struct fc_jose_key){.pkey = pkey, .alg = alg};
    return FC_OK;
}

void fc_jose_key_destroy(struct fc_jose_key *key)
{
    if (key)
        EVP_PKEY_free(key->pkey);
    free(key);
}

enum fc_err fc_jose_key_ed25519(struct fc_span x, struct fc_jose_key **key)
{
    *key = NULL;
    if (x.len != 32)
        return FC_E_FORMAT;
    const enum fc_err err = wrap(
        EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, NULL, x.data, x.len), FC_JOSE_EDDSA, key);
    if (err == FC_OK)
        memcpy((*key)->ed25519.b, x.data, x.len);
    return err;
}

static EVP_PKEY *from_parameters(const char *type, OSSL_PARAM_BLD *builder)
{
    OSSL_PARAM *parameters = OSSL_PARAM_BLD_to_param(builder);
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_from_name(NULL, type, NULL);
    EVP_PKEY *pkey = NULL;
    if (!parameters || !ctx || EVP_PKEY_fromdata_init(ctx) != 1 ||
        EVP_PKEY_fromdata(ctx, &pkey, EVP_PKEY_PUBLIC_KEY, parameters) != 1)
        pkey = NULL;
    EVP_PKEY_CTX_free(ctx);
    OSSL_PARAM_free(parameters);
    return pkey;
}

/* `bytes`: of one coordinate. */
static enum fc_err from_point(struct fc_span point, size_t bytes, const char *group,
                              enum fc_jose_alg alg, struct fc_jose_key **key)
{
    *key = NULL;
    bool shaped = (point.len == 1 + 2 * bytes && point.data[0] == 4) ||
                  (point.len == 1 + bytes && (point.data[0] == 2 || point.data[0] == 3));
    if (!shaped)
        return FC_E_FORMAT;
    EVP_PKEY *pkey = NULL;
    OSSL_PARAM_BLD *builder = OSSL_PARAM_BLD_new();
    if (builder && OSSL_PARAM_BLD_push_utf8_string(builder, OSSL_PKEY_PARAM_GROUP_NAME, group, 0) &&
        OSSL_PARAM_BLD_push_octet_string(builder, OSSL_PKEY_PARAM_PUB_KEY, point.data, point.len))
        pkey = from_parameters("EC", builder);
    OSSL_PARAM_BLD_free(builder);
    return wrap(pkey, alg, key);
}

enum fc_err fc_jose_key_p256(struct fc_span point, struct fc_jose_key **key)
{
    return from_point(point, 32, "prime256v1", FC_JOSE_ES256, key);
}

enum fc_err fc_jose_key_p384(struct fc_span point, struct fc_jose_key **key)
{
    return from_point(point, 48, "secp384r1", FC_JOSE_ES384, key);
}

enum fc_err fc_jose_key_p521(struct fc_span point, struct fc_jose_key **key)
{
    return from_point(point, 66, "secp521r1", FC_JOSE_ES512, key);
}

enum fc_jose_alg fc_jose_key_alg(const struct fc_jose_key *key)
{
    return key->alg;
}

static struct fc_span without_zeros(struct fc_span number)
{
    while (number.len > 0 && number.data[0] == 0)
        number = fc_span(number.data + 1, number.len - 1);
    return number;
}

enum fc_err fc_jose_key_rsa(struct fc_span n, struct fc_span e, struct fc_jose_key **key)
{
    *key = NULL;
    n = without_zeros(n);
    e = without_zeros(e);
    if (n.len == 0 || e.len == 0)
        return FC_E_FORMAT;
    if (n.len > FC_JOSE_RSA_BITS_MAX / 8 || e.len > FC_JOSE_RSA_EXPONENT_BYTES_MAX)
        return FC_E_BOUND;
    EVP_PKEY *pkey = NULL;
    BIGNUM *modulus = BN_bin2bn(n.data, (int)n.len, NULL);
    BIGNUM *exponent = BN_bin2bn(e.data, (int)e.len, NULL);
    OSSL_PARAM_BLD *builder = OSSL_PARAM_BLD_new();
    bool small = modulus && BN_num_bits(modulus) < FC_JOSE_RSA_BITS_MIN;
    bool odd =
        modulus && exponent && BN_is_odd(modulus) && BN_is_odd(exponent) && !BN_is_one(exponent);
    if (builder && odd && !small &&
        OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_RSA_N, modulus) &&
        OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_RSA_E, exponent))
        pkey = from_parameters("RSA", builder);
    OSSL_PARAM_BLD_free(builder);
    BN_free(modulus);
    BN_free(exponent);
    return small ? FC_E_BOUND : wrap(pkey, FC_JOSE_PS256, key);
}

/* r and s side by side (RFC 7518 section 3.4) as the DER that OpenSSL reads. */
static int ecdsa_der(struct fc_span signature, unsigned char **der)
{
    int len = -1;
    ECDSA_SIG *pair = ECDSA_SIG_new();
    int half = (int)signature.len / 2;
    BIGNUM *r = BN_bin2bn(signature.data, half, NULL);
    BIGNUM *s = BN_bin2bn(signature.data + half, half, NULL);
    *der = NULL;
    if (pair && r && s && ECDSA_SIG_set0(pair, r, s) == 1) {
        r = s = NULL; /* the pair owns them now */
        len = i2d_ECDSA_SIG(pair, der);
    }
    BN_free(r);
    BN_free(s);
    ECDSA_SIG_free(pair);
    return len;
}

static const EVP_MD *hash_of(const struct algorithm *algorithm)
{
    switch (algorithm->hash_bits) {
    case 256:
        return EVP_sha256();
    case 384:
        return EVP_sha384();
    case 512:
        return EVP_sha512();
    }
    return NULL;
}

static bool start(EVP_MD_CTX *ctx, const struct fc_jose_key *key, const struct algorithm *algorithm)
{
    EVP_PKEY_CTX *pkey_ctx = NULL;
    const EVP_MD *hash = hash_of(algorithm);
    if (EVP_DigestVerifyInit(ctx, &pkey_ctx, hash, NULL, key->pkey) != 1)
        return false;
    return !algorithm->pss ||
           (EVP_PKEY_CTX_set_rsa_padding(pkey_ctx, RSA_PKCS1_PSS_PADDING) == 1 &&
            EVP_PKEY_CTX_set_rsa_pss_saltlen(pkey_ctx, RSA_PSS_SALTLEN_DIGEST) == 1 &&
            EVP_PKEY_CTX_set_rsa_mgf1_md(pkey_ctx, hash) == 1);
}

enum fc_err fc_jose_verify(const struct fc_jose_key *key, enum fc_jose_alg alg,
                           struct fc_span signed_bytes, struct fc_span signature)
{
    const struct algorithm *algorithm = &algorithms[alg];
    unsigned char *der = NULL;
    if (algorithm->key != key->alg)
        return FC_E_DENIED;
    if (signature.len == 0 || signature.len > FC_JOSE_SIGNATURE_BYTES_MAX ||
        (algorithm->signature_bytes && signature.len != algorithm->signature_bytes))
        return FC_E_SIGNATURE;
    /* libsodium takes half the time. It accepts nothing that OpenSSL refuses, but refuses keys of
     * small order, so OpenSSL has the last word. */
    if (alg == FC_JOSE_EDDSA && fc_verify_message(&key->ed25519, signed_bytes, signature.data))
        return FC_OK;
    if (algorithm->hash_bits && algorithm->signature_bytes) {
        int len = ecdsa_der(signature, &der);
        if (len <= 0)
            return FC_E_NOMEM;
        signature = fc_span(der, (size_t)len);
    }
    EVP_MD_CTX *ctx = EVP_MD_CTX_new();
    enum fc_err err = ctx ? FC_E_SIGNATURE : FC_E_NOMEM;
    if (ctx && start(ctx, key, algorithm) &&
        EVP_DigestVerify(ctx, signature.data, signature.len, signed_bytes.data, signed_bytes.len) ==
            1)
        err = FC_OK;
    EVP_MD_CTX_free(ctx);
    OPENSSL_free(der);
    ERR_clear_error();
    return err;
}

struct fc_hash fc_jose_key_hash(const struct fc_jose_key *key)
{
    struct fc_hash hash = {0};
    unsigned char *der = NULL;
    int len = i2d_PUBKEY(key->pkey, &der);
    if (len > 0)
        hash = fc_sha256(fc_span(der, (size_t)len));
    OPENSSL_free(der);
    ERR_clear_error();
    return hash;
}

enum fc_err fc_jose_key_write_der(const struct fc_jose_key *key, struct fc_buf *out)
{
    unsigned char *der = NULL;
    int len = i2d_PUBKEY(key->pkey, &der);
    if (len > 0)
        fc_buf_append(out, der, (size_t)len);
    OPENSSL_free(der);
    ERR_clear_error();
    return len > 0 ? fc_buf_check(out) : FC_E_NOMEM;
}

bool fc_jose_key_is(const struct fc_jose_key *key, struct fc_span der)
{
    const unsigned char *at = der.data;
    EVP_PKEY *other = d2i_PUBKEY(NULL, &at, (long)der.len);
    bool same = other && EVP_PKEY_eq(other, key->pkey) == 1;
    EVP_PKEY_free(other);
    ERR_clear_error();
    return same;
}
