#include "node/formats/vc_jwt/public_keys.h"

#include <limits.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include "node/formats/vc_jwt/did.h"
#include "store/util/append.h"
#include "store/util/json/base64.h"

bool fc_public_key_is_usable(const struct fc_json_view *jwk)
{
    struct fc_did_key key = {};
    const bool usable = fc_did_jwk_key(jwk, &key) == FC_OK;
    fc_did_key_finish(&key);
    return usable;
}

/* Turns an error from reading a key into FC_E_FORMAT with a message. The codes are those of did.h:
 * FC_E_REVOKED means that a private key is included, and FC_E_DENIED that the key is not for
 * signatures. */
static enum fc_err refuse_key(const struct fc_public_keys *keys, enum fc_err err)
{
    if (err == FC_E_NOMEM)
        return err;
    if (err == FC_E_REVOKED)
        return fc_error_set(keys->error, FC_E_FORMAT,
                            "it contains a private key: ask the issuer for the public key alone");
    if (err == FC_E_DENIED)
        return fc_error_set(keys->error, FC_E_FORMAT,
                            "it has a key that is not for signatures: give only signing keys");
    return fc_error_set(keys->error, FC_E_FORMAT,
                        "it has a key that cannot be used: expected Ed25519, P-256, P-384, P-521, "
                        "or RSA of %d to %d bits",
                        FC_JOSE_RSA_BITS_MIN, FC_JOSE_RSA_BITS_MAX);
}

/* -- writing a JWK ----------------------------------------------------------------------------- */

static void write_member(const char *name, struct fc_span bytes, struct fc_buf *out)
{
    fc_buf_format(out, ",\"%s\":\"", name);
    fc_base64url_encode(bytes, out);
    fc_buf_text(out, "\"");
}

/* Writes the key's OpenSSL `parameter` as the JWK member `name`. The number is padded to `width`
 * bytes, or not at all if `width` is 0. */
static bool write_number(const EVP_PKEY *pkey, const char *parameter, const char *name, int width,
                         struct fc_buf *out)
{
    uint8_t bytes[FC_JOSE_RSA_BITS_MAX / 8];
    BIGNUM *number = nullptr;
    bool ok = EVP_PKEY_get_bn_param(pkey, parameter, &number) == 1;
    if (ok && width == 0)
        width = BN_num_bytes(number);
    ok = ok && width <= (int)sizeof bytes && BN_bn2binpad(number, bytes, width) == width;
    if (ok)
        write_member(name, fc_span(bytes, (size_t)width), out);
    BN_free(number);
    return ok;
}

static bool write_point(const EVP_PKEY *pkey, struct fc_buf *out)
{
    char group[64];
    const int width = (EVP_PKEY_get_bits(pkey) + 7) / 8;
    if (EVP_PKEY_get_group_name(pkey, group, sizeof group, nullptr) != 1)
        return false;
    const char *curve = EC_curve_nid2nist(OBJ_sn2nid(group));
    if (!curve)
        return false;
    fc_buf_format(out, "\"kty\":\"EC\",\"crv\":\"%s\"", curve);
    return write_number(pkey, OSSL_PKEY_PARAM_EC_PUB_X, "x", width, out) &&
           write_number(pkey, OSSL_PKEY_PARAM_EC_PUB_Y, "y", width, out);
}

static bool write_members(const EVP_PKEY *pkey, struct fc_buf *out)
{
    uint8_t x[32];
    size_t len = sizeof x;
    if (EVP_PKEY_is_a(pkey, "EC"))
        return write_point(pkey, out);
    if (EVP_PKEY_is_a(pkey, "RSA") || EVP_PKEY_is_a(pkey, "RSA-PSS")) {
        fc_buf_text(out, "\"kty\":\"RSA\"");
        return write_number(pkey, OSSL_PKEY_PARAM_RSA_N, "n", 0, out) &&
               write_number(pkey, OSSL_PKEY_PARAM_RSA_E, "e", 0, out);
    }
    if (!EVP_PKEY_is_a(pkey, "ED25519") || EVP_PKEY_get_raw_public_key(pkey, x, &len) != 1)
        return false;
    fc_buf_text(out, "\"kty\":\"OKP\",\"crv\":\"Ed25519\"");
    write_member("x", fc_span(x, len), out);
    return true;
}

/* Converts a key to a JWK and passes that to the callback. Every key is re-encoded here, so that
 * its thumbprint does not depend on the form it came in. A NULL `pkey` is reported as an unusable
 * key. */
static enum fc_err emit_pkey(const struct fc_public_keys *keys, const EVP_PKEY *pkey)
{
    struct fc_buf text = {};
    const struct fc_json_view *jwk = nullptr;
    fc_buf_text(&text, "{");
    const bool written = pkey && write_members(pkey, &text);
    fc_buf_text(&text, "}");
    enum fc_err err = written ? fc_buf_check(&text) : FC_E_FORMAT;
    if (err == FC_OK)
        err = fc_json_view_load(keys->arena, fc_buf_span(&text), true, &jwk, nullptr);
    if (err == FC_OK && !fc_public_key_is_usable(jwk))
        err = FC_E_FORMAT;
    fc_buf_finish(&text);
    ERR_clear_error();
    if (err != FC_OK)
        return refuse_key(keys, err);
    return keys->each(keys->ctx, jwk);
}

/* `der` is a SubjectPublicKeyInfo (RFC 5280). */
static enum fc_err emit_der(const struct fc_public_keys *keys, struct fc_span der)
{
    const unsigned char *at = der.data;
    EVP_PKEY *pkey = d2i_PUBKEY(nullptr, &at, (long)der.len);
    const enum fc_err err = emit_pkey(keys, pkey);
    EVP_PKEY_free(pkey);
    return err;
}

/* `err` is the result of reading `key`. Passes the key to the callback if that succeeded, and sets
 * the error message otherwise. Frees `key` in both cases. */
static enum fc_err emit_did_key(const struct fc_public_keys *keys, enum fc_err err,
                                struct fc_did_key *key)
{
    struct fc_buf der = {};
    if (err == FC_OK)
        err = fc_jose_key_write_der(key->key, &der);
    if (err == FC_OK)
        err = emit_der(keys, fc_buf_span(&der));
    else
        err = refuse_key(keys, err);
    fc_buf_finish(&der);
    fc_did_key_finish(key);
    return err;
}

enum fc_err fc_public_keys_of_did(const struct fc_public_keys *keys, const char *did)
{
    struct fc_did_key key;
    const enum fc_err err = fc_did_self_key(did, nullptr, &key);
    return emit_did_key(keys, err, &key);
}

/* -- PEM --------------------------------------------------------------------------------------- */

static bool contains(struct fc_span file, const char *text)
{
    return file.len > 0 && memmem(file.data, file.len, text, strlen(text));
}

static enum fc_err read_certificate(const struct fc_public_keys *keys, struct fc_span der)
{
    const unsigned char *at = der.data;
    X509 *certificate = d2i_X509(nullptr, &at, (long)der.len);
    const enum fc_err err = emit_pkey(keys, certificate ? X509_get0_pubkey(certificate) : nullptr);
    X509_free(certificate);
    return err;
}

/* Reads PEM blocks up to and including the first certificate. Later certificates belong to
 * certificate authorities, whose keys must not be taken for the issuer's. */
static enum fc_err read_pem(const struct fc_public_keys *keys, struct fc_span file)
{
    if (contains(file, "PRIVATE KEY-----"))
        return refuse_key(keys, FC_E_REVOKED);
    BIO *bio = BIO_new_mem_buf(file.data, file.len < INT_MAX ? (int)file.len : INT_MAX);
    enum fc_err err = bio ? FC_OK : FC_E_NOMEM;
    char *type = nullptr, *header = nullptr;
    unsigned char *der = nullptr;
    long len = 0;
    bool has_block = false, is_certificate = false;
    while (err == FC_OK && !is_certificate && PEM_read_bio(bio, &type, &header, &der, &len) == 1) {
        const struct fc_span bytes = fc_span(der, (size_t)len);
        has_block = true;
        is_certificate = strcmp(type, PEM_STRING_X509) == 0;
        if (is_certificate)
            err = read_certificate(keys, bytes);
        else
            err = emit_der(keys, bytes);
        OPENSSL_free(type);
        OPENSSL_free(header);
        OPENSSL_free(der);
    }
    BIO_free(bio);
    ERR_clear_error();
    if (err == FC_OK && !has_block)
        return fc_error_set(keys->error, FC_E_FORMAT, "its PEM is damaged: get a new copy");
    return err;
}

/* -- JSON -------------------------------------------------------------------------------------- */

static enum fc_err read_jwk(const struct fc_public_keys *keys, const struct fc_json_view *jwk)
{
    struct fc_did_key key = {};
    const enum fc_err err = fc_did_jwk_key(jwk, &key);
    return emit_did_key(keys, err, &key);
}

static enum fc_err read_jwk_set(const struct fc_public_keys *keys, const struct fc_json_view *list)
{
    enum fc_err err = FC_OK;
    if (list->count == 0)
        return fc_error_set(keys->error, FC_E_FORMAT, "the JWK set is empty");
    for (const struct fc_json_view *jwk = list->first; jwk && err == FC_OK; jwk = jwk->next)
        err = read_jwk(keys, jwk);
    return err;
}

static bool has_private_key(const struct fc_json_view *method)
{
    static const char *const names[] = {"privateKeyJwk", "privateKeyMultibase", "secretKeyJwk",
                                        "secretKeyMultibase"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (fc_json_view_get(method, names[i]))
            return true;
    /* "d" is the private part of a JWK. */
    return fc_json_view_get(fc_json_view_get(method, "publicKeyJwk"), "d") != nullptr;
}

/* A DID document whose keys are being read. */
struct document {
    struct fc_span bytes;
    const char *did;
    size_t key_count;
};

/* Passes to the callback each key in `list` that the DID document allows to sign credentials
 * ("assertions"). `list` holds verification methods, the DID standard's term for keys. Items that
 * merely refer to a key by its id are skipped. */
static enum fc_err read_methods(const struct fc_public_keys *keys, const struct fc_json_view *list,
                                struct document *document)
{
    for (const struct fc_json_view *method = fc_json_view_first(list); method;
         method = fc_json_view_after(list, method)) {
        struct fc_did_key key;
        if (!fc_json_view_is_object(method) || !fc_member_id(method))
            continue;
        if (has_private_key(method))
            return refuse_key(keys, FC_E_REVOKED);
        enum fc_err err = fc_did_document_key(document->bytes, document->did, fc_member_id(method),
                                              FC_DID_ASSERTION, &key);
        if (err == FC_E_DENIED || err == FC_E_ARG) /* the key is not for assertions */
            continue;
        err = emit_did_key(keys, err, &key);
        if (err != FC_OK)
            return err;
        document->key_count++;
    }
    return FC_OK;
}

static enum fc_err read_document(const struct fc_public_keys *keys, const struct fc_json_view *root,
                                 struct document *document)
{
    if (strcmp(fc_member_id(root), document->did) != 0)
        return fc_error_set(keys->error, FC_E_FORMAT,
                            "it is the DID document of %s: give the issuer's own",
                            fc_member_id(root));
    enum fc_err err = read_methods(keys, fc_json_view_get(root, "verificationMethod"), document);
    if (err == FC_OK)
        err = read_methods(keys, fc_json_view_get(root, "assertionMethod"), document);
    if (err == FC_OK && document->key_count == 0)
        return fc_error_set(keys->error, FC_E_FORMAT,
                            "its \"assertionMethod\" names none of its keys: give the signing key "
                            "as a JWK");
    return err;
}

enum fc_err fc_public_keys_of_file(const struct fc_public_keys *keys, struct fc_span file,
                                   const char *did)
{
    static const char expected[] =
        "expected a DID document, a JWK, a JWK set, or a public key or certificate in PEM";
    const struct fc_json_view *root = nullptr;
    struct fc_error syntax = {};
    const enum fc_err err = fc_json_view_load(keys->arena, file, true, &root, &syntax);
    if (err == FC_E_NOMEM)
        return err;
    /* Broken JSON that merely quotes PEM is reported as a syntax error. */
    if (err != FC_OK && contains(file, "-----BEGIN ") && file.data[0] != '{')
        return read_pem(keys, file);
    if (err != FC_OK)
        return fc_error_set(keys->error, FC_E_FORMAT, "%s (%s)", expected, syntax.text);
    if (fc_json_view_get(root, "kty"))
        return read_jwk(keys, root);
    if (fc_member_id(root))
        return read_document(keys, root, &(struct document){.bytes = file, .did = did});
    if (fc_json_view_is_array(fc_json_view_get(root, "keys")))
        return read_jwk_set(keys, fc_json_view_get(root, "keys"));
    return fc_error_set(keys->error, FC_E_FORMAT, "%s", expected);
}
