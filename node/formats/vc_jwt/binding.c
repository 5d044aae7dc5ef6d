#include "node/formats/vc_jwt/binding.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_jwt/signer.h"
#include "node/formats/vc_jwt/verdict.h"
#include "store/util/json/base64.h"

/* Sets a verdict that names the invalid member. */
static void refuse(struct fc_credential *one, enum fc_credential_state state, const char *member)
{
    fc_verdict(one, state, FC_CREDENTIAL_BINDING, member, NULL);
}

/* Everything before the binding must be exactly what the holder signed, with no claim added or
 * removed. */
static bool is_of(const struct fc_json_view *payload, const struct fc_jwt *shown)
{
    const char *said = fc_json_view_text(fc_json_view_get(payload, "sd_hash"));
    struct fc_hash hash =
        fc_sha256(fc_span(shown->header.data, (size_t)(shown->binding.data - shown->header.data)));
    struct fc_buf bytes = {0};
    bool same = said && fc_base64url_decode(fc_span_str(said), &bytes) == FC_OK &&
                fc_span_eq(fc_buf_span(&bytes), fc_span(hash.b, sizeof hash.b));
    fc_buf_finish(&bytes);
    return same;
}

/* Finds the holder's key that the credential names, either inline or through a DID. */
static enum fc_err find_key(const struct fc_token *token,
                            const struct fc_credential_resolver *resolver, struct fc_did_key *key)
{
    const struct fc_json_view *named = fc_json_view_get(token->payload, "cnf");
    const struct fc_json_view *jwk = fc_json_view_get(named, "jwk");
    const char *id = fc_json_view_text(fc_json_view_get(named, "kid"));
    struct fc_credential scratch = {.state = FC_CREDENTIAL_UNSIGNED};
    if (jwk)
        return fc_did_jwk_key(jwk, key);
    if (!id || strncmp(id, "did:", 4) != 0)
        return FC_OK;
    char *did = (char *)fc_span_dup(fc_span(id, strcspn(id, "#?")));
    const struct fc_signer signer = {did, id, FC_DID_PRESENTATION};
    enum fc_err err = did ? fc_signer_key(resolver, &signer, &scratch, key) : FC_E_NOMEM;
    free(did);
    return err;
}

static enum fc_err check_signature(const struct fc_token *binding, const struct fc_did_key *key,
                                   struct fc_credential *one)
{
    const char *name = fc_json_view_text(fc_json_view_get(binding->header, "alg"));
    struct fc_credential verdict = {.state = FC_CREDENTIAL_UNSIGNED};
    struct fc_span header = binding->jwt.header;
    struct fc_buf signature = {0};
    enum fc_jose_alg alg = fc_jose_alg(name);
    if (alg == 0 || fc_json_view_get(binding->header, "crit")) {
        refuse(one, FC_CREDENTIAL_NOT_VERIFIABLE, alg ? "crit" : "alg");
        return FC_OK;
    }
    enum fc_err err = fc_base64url_decode(binding->jwt.signature, &signature);
    if (err != FC_E_NOMEM)
        err = fc_signer_check(key, alg,
                              fc_span(header.data, header.len + 1 + binding->jwt.payload.len),
                              err == FC_OK ? fc_buf_span(&signature) : fc_span("", 0), &verdict);
    fc_buf_finish(&signature);
    if (err == FC_OK && verdict.state != FC_CREDENTIAL_VERIFIED)
        refuse(one, FC_CREDENTIAL_WRONG, "signature");
    return err;
}

static enum fc_err judge(const struct fc_token *token, const struct fc_token *binding,
                         const struct fc_credential_resolver *resolver, struct fc_credential *one)
{
    const char *type = fc_json_view_text(fc_json_view_get(binding->header, "typ"));
    struct fc_did_key key = {0};
    if (!type || strcmp(type, "kb+jwt") != 0) {
        refuse(one, FC_CREDENTIAL_WRONG, "typ");
        return FC_OK;
    }
    if (!is_of(binding->payload, &token->jwt)) {
        refuse(one, FC_CREDENTIAL_WRONG, "sd_hash");
        return FC_OK;
    }
    enum fc_err err = find_key(token, resolver, &key);
    if (err == FC_OK && key.key)
        err = check_signature(binding, &key, one);
    else if (err != FC_E_NOMEM)
        refuse(one, FC_CREDENTIAL_NOT_VERIFIABLE, "cnf");
    fc_did_key_finish(&key);
    return err == FC_E_NOMEM || key.key ? err : FC_OK;
}

enum fc_err fc_binding_judge(const struct fc_token *token,
                             const struct fc_credential_resolver *resolver,
                             struct fc_credential *one)
{
    struct fc_token binding;
    if (token->jwt.binding.len == 0 || one->state != FC_CREDENTIAL_VERIFIED)
        return FC_OK;
    enum fc_err err = fc_token_open(token->jwt.binding, &binding);
    if (err == FC_OK)
        err = judge(token, &binding, resolver, one);
    else if (err != FC_E_NOMEM) {
        refuse(one, FC_CREDENTIAL_WRONG, "typ");
        err = FC_OK;
    }
    if (err == FC_OK && resolver)
        fc_token_asked(binding.payload, &resolver->asked, one);
    fc_token_close(&binding);
    return err;
}
