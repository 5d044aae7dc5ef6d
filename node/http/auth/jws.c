#include "node/http/auth/jws.h"

#include <strings.h>

#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/json/base64.h"
#include "store/util/json/view_load.h"

struct fc_span fc_jws_string_member(const struct fc_json_view *object, const char *name)
{
    const struct fc_json_view *value = object ? fc_json_view_get(object, name) : nullptr;
    return value && value->kind == FC_JSON_TEXT ? value->text : fc_span_str("");
}

static struct fc_hash hash_key_id(const struct fc_json_view *object)
{
    return fc_hash("fedcat.kid.1", fc_jws_string_member(object, "kid"));
}

/* Adds a key to the set. An unusable key is skipped without an error. */
static enum fc_err add_key(struct fc_jwks *set, const struct fc_json_view *jwk)
{
    struct fc_jwks_key key = {.id = hash_key_id(jwk)};
    enum fc_err err = fc_did_jwk_key(jwk, &key.key);
    if (err == FC_OK && set->count < FC_JWKS_KEYS_MAX) {
        set->keys[set->count++] = key;
        return FC_OK;
    }
    fc_did_key_finish(&key.key);
    if (err == FC_OK)
        return FC_E_BOUND; /* the set is full */
    return err == FC_E_NOMEM ? err : FC_OK;
}

enum fc_err fc_jwks_read(struct fc_span text, struct fc_jwks *set)
{
    struct fc_arena arena = {};
    const struct fc_json_view *root = nullptr;
    set->count = 0;
    enum fc_err err = fc_json_view_load(&arena, text, true, &root, nullptr);
    const struct fc_json_view *keys = err == FC_OK ? fc_json_view_get(root, "keys") : nullptr;
    const struct fc_json_view *jwk = keys && keys->kind == FC_JSON_ARRAY ? keys->first : nullptr;
    for (; jwk && err == FC_OK; jwk = jwk->next)
        err = add_key(set, jwk);
    fc_arena_finish(&arena);
    return err == FC_OK && set->count == 0 ? FC_E_MISSING : err;
}

void fc_jwks_finish(struct fc_jwks *set)
{
    for (size_t i = 0; i < set->count; i++)
        fc_did_key_finish(&set->keys[i].key);
    set->count = 0;
}

static enum fc_err decode_parts(struct fc_span text, struct fc_jws *jws)
{
    struct fc_jwt jwt;
    if (text.len > FC_JWS_BYTES_MAX || !fc_jwt_split(text, &jwt))
        return FC_E_FORMAT;
    /* fc_jwt_split is made for credentials, and also accepts unsigned ones, surrounding white space
     * and SD-JWT disclosures. A token must be exactly "header.payload.signature". */
    jws->signed_bytes = fc_span(text.data, jwt.header.len + 1 + jwt.payload.len);
    if (jwt.signature.len == 0 || jws->signed_bytes.len + 1 + jwt.signature.len != text.len)
        return FC_E_FORMAT;

    const struct fc_span parts[] = {jwt.header, jwt.payload, jwt.signature};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < 3 && err == FC_OK; i++)
        err = fc_base64url_decode(parts[i], &jws->parts[i]);
    return err;
}

/* Parses jws->parts[part], which must be a JSON object. */
static enum fc_err read_object(struct fc_jws *jws, size_t part, const struct fc_json_view **out)
{
    enum fc_err err =
        fc_json_view_read(&jws->arena, fc_buf_span(&jws->parts[part]), nullptr, out, nullptr);
    return err == FC_OK && (*out)->kind != FC_JSON_OBJECT ? FC_E_FORMAT : err;
}

/* Other JWTs of the same issuer, such as logout tokens, must not sign anyone in (RFC 8725, 3.11).
 */
static bool has_known_type(const struct fc_json_view *header)
{
    static const char *const types[] = {"", "jwt", "at+jwt", "application/at+jwt", nullptr};
    return fc_ascii_is_one_of(fc_jws_string_member(header, "typ"), types);
}

enum fc_err fc_jws_parse(struct fc_span text, struct fc_jws *jws)
{
    char alg_name[16] = "";
    *jws = (struct fc_jws){};
    enum fc_err err = decode_parts(text, jws);
    if (err == FC_OK)
        err = read_object(jws, 0, &jws->header);
    if (err == FC_OK)
        err = read_object(jws, 1, &jws->claims);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_E_FORMAT;

    /* An unsupported algorithm, or a name that is too long to copy, makes jws->alg 0. The header
     * "crit" lists extensions that a verifier must understand, and this one supports none. */
    struct fc_span alg = fc_jws_string_member(jws->header, "alg");
    if (alg.len < sizeof alg_name)
        memcpy(alg_name, alg.data, alg.len);
    jws->alg = fc_jose_alg(alg_name);
    if (!jws->alg || !has_known_type(jws->header) || fc_json_view_get(jws->header, "crit"))
        return FC_E_FORMAT;
    return FC_OK;
}

void fc_jws_finish(struct fc_jws *jws)
{
    fc_arena_finish(&jws->arena);
    for (size_t i = 0; i < 3; i++)
        fc_buf_finish(&jws->parts[i]);
}

enum fc_err fc_jws_verify(const struct fc_jws *jws, const struct fc_jwks *set)
{
    const struct fc_hash id = hash_key_id(jws->header);
    bool has_key_id = fc_jws_string_member(jws->header, "kid").len > 0;
    for (size_t i = 0; i < set->count; i++) {
        const struct fc_did_key *key = &set->keys[i].key;
        /* A token that names its key is tried only with that key, and any other token with all
         * keys. */
        if (has_key_id && !fc_hash_eq(&id, &set->keys[i].id))
            continue;
        /* The provider may restrict a key to one algorithm. */
        if (key->algorithm[0] && fc_jose_alg(key->algorithm) != jws->alg)
            continue;
        if (fc_jose_verify(key->key, jws->alg, jws->signed_bytes, fc_buf_span(&jws->parts[2])) ==
            FC_OK)
            return FC_OK;
    }
    return FC_E_SIGNATURE;
}
