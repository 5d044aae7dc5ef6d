#include "node/formats/vc_jwt/did.h"

#include <stdio.h>
#include <string.h>

#include "store/util/json/base64.h"

enum {
    JWK_BYTES_MAX = 16 * 1024,
    MULTIKEY_BYTES_MAX = 80, /* a compressed point with its prefix, and room */
    METHODS_MAX = 256,       /* looked at in one document */
};

void fc_did_key_finish(struct fc_did_key *key)
{
    fc_jose_key_destroy(key->key);
    fc_certificates_finish(&key->certificates);
    *key = (struct fc_did_key){0};
}

/* JWK (RFC 7517). */

static enum fc_err member(const struct fc_json_view *jwk, const char *name, struct fc_buf *out)
{
    const char *text = fc_json_view_text(fc_json_view_get(jwk, name));
    if (!text || !*text || strlen(text) > JWK_BYTES_MAX)
        return FC_E_FORMAT;
    return fc_base64url_decode(fc_span_str(text), out);
}

static enum fc_err read_ed25519(const struct fc_json_view *jwk, struct fc_jose_key **key)
{
    struct fc_buf x = {0};
    enum fc_err err = member(jwk, "x", &x);
    if (err == FC_OK)
        err = fc_jose_key_ed25519(fc_buf_span(&x), key);
    fc_buf_finish(&x);
    return err;
}

typedef enum fc_err make_key(struct fc_span, struct fc_jose_key **);
static const struct curve {
    const char *name;
    uint8_t codec; /* of a Multikey, before 0x24 */
    size_t bytes;  /* of one coordinate */
    make_key *make;
} curves[] = {
    {"P-256", 0x80, 32, fc_jose_key_p256},
    {"P-384", 0x81, 48, fc_jose_key_p384},
    {"P-521", 0x82, 66, fc_jose_key_p521},
};
enum { CURVES = sizeof curves / sizeof curves[0] };

static enum fc_err read_point(const struct fc_json_view *jwk, const struct curve *curve,
                              struct fc_jose_key **key)
{
    struct fc_buf point = {0};
    fc_buf_append(&point, "\x04", 1);
    enum fc_err err = fc_buf_check(&point);
    if (err == FC_OK)
        err = member(jwk, "x", &point);
    if (err == FC_OK && point.len != 1 + curve->bytes)
        err = FC_E_FORMAT;
    if (err == FC_OK)
        err = member(jwk, "y", &point);
    if (err == FC_OK)
        err = curve->make(fc_buf_span(&point), key);
    fc_buf_finish(&point);
    return err;
}

static enum fc_err read_rsa(const struct fc_json_view *jwk, struct fc_jose_key **key)
{
    struct fc_buf n = {0}, e = {0};
    enum fc_err err = member(jwk, "n", &n);
    if (err == FC_OK)
        err = member(jwk, "e", &e);
    if (err == FC_OK)
        err = fc_jose_key_rsa(fc_buf_span(&n), fc_buf_span(&e), key);
    fc_buf_finish(&n);
    fc_buf_finish(&e);
    return err;
}

static bool is(const struct fc_json_view *jwk, const char *name, const char *wanted)
{
    const char *text = fc_json_view_text(fc_json_view_get(jwk, name));
    return text && strcmp(text, wanted) == 0;
}

/* "use" and "key_ops" (RFC 7517 sections 4.2 and 4.3) where they are given. */
static bool may_verify(const struct fc_json_view *jwk)
{
    const struct fc_json_view *ops = fc_json_view_get(jwk, "key_ops");
    bool verifies = ops == NULL;
    for (const struct fc_json_view *v = fc_json_view_first(ops); v;
         v = fc_json_view_after(ops, v)) {
        const char *op = fc_json_view_text(v);
        verifies = verifies || (op && strcmp(op, "verify") == 0);
    }
    return verifies && (!fc_json_view_get(jwk, "use") || is(jwk, "use", "sig"));
}

enum fc_err fc_did_jwk_key(const struct fc_json_view *jwk, struct fc_did_key *out)
{
    const char *alg = fc_json_view_text(fc_json_view_get(jwk, "alg"));
    enum fc_err err = FC_E_FORMAT;
    if (fc_json_view_get(jwk, "d"))
        return FC_E_REVOKED;
    if (!may_verify(jwk))
        return FC_E_DENIED;
    if (is(jwk, "kty", "OKP") && is(jwk, "crv", "Ed25519"))
        err = read_ed25519(jwk, &out->key);
    else if (is(jwk, "kty", "RSA"))
        err = read_rsa(jwk, &out->key);
    for (size_t i = 0; i < CURVES; i++)
        if (is(jwk, "kty", "EC") && is(jwk, "crv", curves[i].name))
            err = read_point(jwk, &curves[i], &out->key);
    if (err == FC_OK && alg)
        snprintf(out->algorithm, sizeof out->algorithm, "%s", alg);
    if (err == FC_OK)
        (void)fc_certificates_read(jwk, &out->certificates);
    return err;
}

/* Multibase base58btc with a multicodec prefix (did:key, Multikey). */

static enum fc_err read_multikey(const char *text, struct fc_did_key *out)
{
    uint8_t bytes[MULTIKEY_BYTES_MAX];
    size_t len = 0;
    if (!fc_multibase_decode(fc_span_str(text), bytes, sizeof bytes, &len) || len < 2)
        return FC_E_FORMAT;
    struct fc_span key = fc_span(bytes + 2, len - 2);
    if (bytes[0] == 0xed && bytes[1] == 0x01)
        return fc_jose_key_ed25519(key, &out->key);
    for (size_t i = 0; i < CURVES; i++)
        if (bytes[0] == curves[i].codec && bytes[1] == 0x24 && key.len == 1 + curves[i].bytes)
            return curves[i].make(key, &out->key);
    return FC_E_FORMAT;
}

/* Identifiers that hold their key. */

static const char key_method[] = "did:key:", jwk_method[] = "did:jwk:";

static bool begins(const char *text, const char *with)
{
    return strncmp(text, with, strlen(with)) == 0;
}

bool fc_did_is_self_contained(const char *did)
{
    return begins(did, key_method) || begins(did, jwk_method);
}

static enum fc_err read_did_jwk(const char *text, struct fc_did_key *out)
{
    struct fc_buf json = {0};
    struct fc_arena arena = {0};
    const struct fc_json_view *jwk = NULL;
    if (strlen(text) > JWK_BYTES_MAX)
        return FC_E_BOUND;
    enum fc_err err = fc_base64url_decode(fc_span_str(text), &json);
    if (err == FC_OK)
        err = fc_json_view_load(&arena, fc_buf_span(&json), true, &jwk, NULL);
    if (err == FC_OK)
        err = fc_did_jwk_key(jwk, out);
    fc_arena_finish(&arena);
    fc_buf_finish(&json);
    return err == FC_E_JSON ? FC_E_FORMAT : err;
}

enum fc_err fc_did_self_key(const char *did, const char *key_id, struct fc_did_key *out)
{
    bool is_jwk = begins(did, jwk_method);
    const char *own = did + strlen(key_method);
    const char *fragment = key_id ? strchr(key_id, '#') : NULL;
    *out = (struct fc_did_key){0};
    if (fragment && strcmp(fragment + 1, is_jwk ? "0" : own) != 0)
        return FC_E_MISSING;
    if (!fragment && key_id && strcmp(key_id, did) != 0 && strcmp(key_id, is_jwk ? "0" : own) != 0)
        return FC_E_MISSING;
    enum fc_err err = is_jwk ? read_did_jwk(own, out) : read_multikey(own, out);
    if (err != FC_OK)
        fc_did_key_finish(out);
    return err;
}

/* DID documents. */

/* Whether a method's id means the key: both may be relative to the document's DID. */
static bool same_key(const char *did, const char *id, const char *wanted)
{
    size_t len = strlen(did);
    if (strncmp(id, did, len) == 0 && id[len] == '#')
        id += len;
    if (strncmp(wanted, did, len) == 0 && wanted[len] == '#')
        wanted += len;
    if (id[0] == '#' && wanted[0] != '#' && !begins(wanted, "did:"))
        id++;
    return strcmp(id, wanted) == 0;
}

static bool is_method(const struct fc_json_view *method, const char *did, const char *key_id)
{
    const char *id =
        fc_json_view_is_object(method) ? fc_member_id(method) : fc_json_view_text(method);
    return id && same_key(did, id, key_id);
}

/* A list under a verification relationship holds references, or methods themselves. */
static const struct fc_json_view *in_list(const struct fc_json_view *document, const char *name,
                                          const char *did, const char *key_id)
{
    const struct fc_json_view *list = fc_json_view_get(document, name);
    size_t seen = 0;
    for (const struct fc_json_view *v = fc_json_view_first(list); v && seen++ < METHODS_MAX;
         v = fc_json_view_after(list, v))
        if (is_method(v, did, key_id))
            return v;
    return NULL;
}

/* The one key that may assert, where a signature names none. */
static const char *only_key(const struct fc_json_view *document)
{
    const struct fc_json_view *list = fc_json_view_get(document, "assertionMethod");
    const struct fc_json_view *method =
        fc_json_view_count(list) == 1 ? fc_json_view_first(list) : NULL;
    return fc_json_view_is_object(method) ? fc_member_id(method) : fc_json_view_text(method);
}

/* Some signatures name a key by the "kid" of its JWK. */
static const struct fc_json_view *by_kid(const struct fc_json_view *document, const char *kid)
{
    const struct fc_json_view *list = fc_json_view_get(document, "verificationMethod");
    size_t seen = 0;
    for (const struct fc_json_view *v = fc_json_view_first(list); v && seen++ < METHODS_MAX;
         v = fc_json_view_after(list, v))
        if (is(fc_json_view_get(v, "publicKeyJwk"), "kid", kid))
            return v;
    return NULL;
}

/* Whether the one key there is must be the one that may assert, under a name that no key has: so
 * did the first clearing house of Gaia-X write its document. */
static bool is_meant(const struct fc_json_view *document, const char *did)
{
    const struct fc_json_view *list = fc_json_view_get(document, "assertionMethod");
    const char *name = fc_json_view_text(fc_json_view_first(list));
    return fc_json_view_count(list) == 1 && name &&
           fc_json_view_count(fc_json_view_get(document, "verificationMethod")) == 1 &&
           strncmp(name, did, strlen(did)) == 0 && name[strlen(did)] == '#' &&
           !in_list(document, "verificationMethod", did, name);
}

/* For a key that is not listed for the use. EDC's documents cannot have an assertionMethod, so in
 * one without it, a key that is listed for no other purpose signs credentials. */
static enum fc_err check_unlisted(const struct fc_json_view *document, const char *did,
                                  const char *key_id, enum fc_did_use use)
{
    static const char *const other_purposes[] = {"authentication", "keyAgreement",
                                                 "capabilityInvocation", "capabilityDelegation"};
    if (use == FC_DID_AUTHENTICATION)
        return FC_E_DENIED;
    if (fc_json_view_get(document, "assertionMethod"))
        return is_meant(document, did) ? FC_OK : FC_E_DENIED;
    for (size_t i = 0; i < sizeof other_purposes / sizeof other_purposes[0]; i++)
        if (in_list(document, other_purposes[i], did, key_id))
            return FC_E_ARG;
    return FC_OK;
}

static enum fc_err find_method(const struct fc_json_view *document, const char *did,
                               const char *key_id, enum fc_did_use use,
                               const struct fc_json_view **method)
{
    if (!key_id)
        key_id = only_key(document);
    if (!key_id)
        return FC_E_MISSING;
    *method = in_list(document, "verificationMethod", did, key_id);
    if (!*method)
        *method = by_kid(document, key_id);
    if (*method && fc_member_id(*method))
        key_id = fc_member_id(*method);
    const struct fc_json_view *listed = NULL;
    if (use != FC_DID_AUTHENTICATION)
        listed = in_list(document, "assertionMethod", did, key_id);
    if (!listed && use != FC_DID_ASSERTION)
        listed = in_list(document, "authentication", did, key_id);
    if (!*method && fc_json_view_is_object(listed))
        *method = listed;
    if (!*method)
        return FC_E_MISSING;
    return listed ? FC_OK : check_unlisted(document, did, key_id, use);
}

static enum fc_err read_method(const struct fc_json_view *method, struct fc_did_key *out)
{
    const struct fc_json_view *jwk = fc_json_view_get(method, "publicKeyJwk");
    const char *multibase = fc_json_view_text(fc_json_view_get(method, "publicKeyMultibase"));
    if (fc_json_view_is_object(jwk))
        return fc_did_jwk_key(jwk, out);
    return multibase ? read_multikey(multibase, out) : FC_E_FORMAT;
}

enum fc_err fc_did_document_key(struct fc_span bytes, const char *did, const char *key_id,
                                enum fc_did_use use, struct fc_did_key *out)
{
    struct fc_arena arena = {0};
    const struct fc_json_view *document = NULL;
    const struct fc_json_view *method = NULL;
    *out = (struct fc_did_key){0};
    enum fc_err err = fc_json_view_load(&arena, bytes, true, &document, NULL);
    if (err == FC_OK && (!fc_member_id(document) || strcmp(fc_member_id(document), did) != 0))
        err = FC_E_JSON;
    if (err == FC_OK)
        err = find_method(document, did, key_id, use, &method);
    if (err == FC_OK)
        err = read_method(method, out);
    fc_arena_finish(&arena);
    if (err != FC_OK)
        fc_did_key_finish(out);
    return err;
}

/* -- multibase --------------------------------------------------------------------------------- */

static int digit(uint8_t c)
{
    static const char alphabet[] = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    const char *at = c ? strchr(alphabet, c) : NULL;
    return at ? (int)(at - alphabet) : -1;
}

/* number = number * 58 + carry, in the last *used bytes of `out`. */
static bool shift_in(int carry, uint8_t *out, size_t room, size_t *used)
{
    for (size_t k = 0; k < *used || carry > 0; k++) {
        if (k == room)
            return false;
        uint8_t *byte = &out[room - 1 - k];
        carry += 58 * *byte;
        *byte = (uint8_t)carry;
        carry >>= 8;
        if (k >= *used)
            *used = k + 1;
    }
    return true;
}

bool fc_multibase_decode(struct fc_span text, uint8_t *out, size_t room, size_t *len)
{
    size_t zeros = 0, used = 0; /* each leading '1' is a zero byte */
    if (text.len < 2 || text.len > 2 * room || text.data[0] != 'z')
        return false;
    text = fc_span(text.data + 1, text.len - 1);
    memset(out, 0, room);
    while (zeros < text.len && text.data[zeros] == '1')
        zeros++;
    for (size_t i = zeros; i < text.len; i++) {
        int value = digit(text.data[i]);
        if (value < 0 || !shift_in(value, out, room, &used))
            return false;
    }
    *len = zeros + used;
    if (*len > room)
        return false;
    memmove(out, out + room - *len, *len);
    return true;
}
