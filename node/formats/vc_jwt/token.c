/* Throughout this file, `credential` is the result of the verification, not the document.
 * fc_verdict() sets its state, a reason code, and up to two arguments for the reason's message.
 * fc_verdict_copy() is a truncating string copy. */
#include "node/formats/vc_jwt/token.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_jwt/signer_key.h"
#include "node/formats/vc_jwt/verdict.h"
#include "store/model/document/sd_jwt.h"
#include "store/util/json/base64.h"

/* -- parsing ----------------------------------------------------------------------------------- */

static enum fc_err load_part(struct fc_arena *arena, struct fc_span part, struct fc_buf *bytes,
                             const struct fc_json_view **json)
{
    enum fc_err err = fc_base64url_decode(part, bytes);
    if (err == FC_OK)
        err = fc_json_view_load(arena, fc_buf_span(bytes), true, json, nullptr);
    return err == FC_OK && !fc_json_view_is_object(*json) ? FC_E_JSON : err;
}

enum fc_err fc_token_open(struct fc_span text, struct fc_vc_token *token)
{
    struct fc_buf header = {};
    enum fc_err err = FC_E_JSON;
    *token = (struct fc_vc_token){};
    if (!fc_jwt_split(text, &token->jwt))
        return err;
    err = load_part(&token->arena, token->jwt.header, &header, &token->header);
    fc_buf_finish(&header);
    if (err == FC_OK)
        err = load_part(&token->arena, token->jwt.payload, &token->text, &token->payload);
    if (err == FC_OK)
        err = fc_sd_jwt_disclose(&token->arena, token->payload, token->jwt.disclosures);
    if (err != FC_OK)
        return err;

    /* VC 1.1 wraps the statement in a "vc" or "vp" claim; in 2.0 it is the payload itself. */
    const struct fc_json_view *vc = fc_json_view_get(token->payload, "vc");
    const struct fc_json_view *vp = fc_json_view_get(token->payload, "vp");
    if (fc_json_view_is_object(vc))
        token->statement = vc;
    else if (fc_json_view_is_object(vp))
        token->statement = vp;
    else
        token->statement = token->payload;
    token->presentation = fc_json_view_get(token->statement, "verifiableCredential") != nullptr ||
                          fc_member_has_type(token->statement, "VerifiablePresentation");
    return FC_OK;
}

void fc_token_close(struct fc_vc_token *token)
{
    fc_arena_finish(&token->arena);
    fc_buf_finish(&token->text);
    free(token->did);
}

/* -- issuer and key ---------------------------------------------------------------------------- */

const char *fc_token_id(const struct fc_json_view *value)
{
    return fc_json_view_is_object(value) ? fc_member_id(value) : fc_json_view_text(value);
}

/* Returns the first issuer that the token names, or NULL. Sets `*issuers_differ` if it names
 * another one elsewhere. */
static const char *issuer_of(const struct fc_vc_token *token, bool *issuers_differ)
{
    const char *claimed[] = {
        fc_token_id(fc_json_view_get(token->statement, token->presentation ? "holder" : "issuer")),
        fc_token_id(fc_json_view_get(token->payload, "iss")),
        fc_token_id(fc_json_view_get(token->header, "iss")),
    };
    const char *issuer = nullptr;
    *issuers_differ = false;
    for (size_t i = 0; i < sizeof claimed / sizeof claimed[0]; i++) {
        if (issuer && claimed[i] && strcmp(issuer, claimed[i]) != 0)
            *issuers_differ = true;
        if (!issuer)
            issuer = claimed[i];
    }
    return issuer;
}

/* Sets `token->key_id` and `token->did`. The signer's DID is taken from "kid" if that is a DID URL,
 * and from the issuer otherwise. Any query or fragment is removed. */
static enum fc_err find_signer(struct fc_vc_token *token, const char *issuer)
{
    const char *kid = fc_json_view_text(fc_json_view_get(token->header, "kid"));
    const char *did = kid && strncmp(kid, "did:", 4) == 0 ? kid : issuer;
    token->key_id = kid;
    if (!did)
        return FC_OK;
    token->did = (char *)fc_span_dup(fc_span(did, strcspn(did, "#?")));
    return token->did ? FC_OK : FC_E_NOMEM;
}

/* -- its header -------------------------------------------------------------------------------- */

/* "typ" is a media type, usually without "application/" (RFC 7515, section 4.1.9): "vc+jwt" and
 * "vp+jwt" in VC-JOSE-COSE, the types of its drafts, and "JWT" in VC 1.1. A login or access token
 * is never a credential, whatever it contains (RFC 8725, section 3.11). */
static bool is_credential_type(const char *type)
{
    static const char *const generic_types[] = {"JWT", "JOSE"}, *const credential_types[] = {
                                                                    "vc", "vp", "dc"};
    static const char prefix[] = "application/";
    if (strncasecmp(type, prefix, sizeof prefix - 1) == 0)
        type += sizeof prefix - 1;
    for (size_t i = 0; i < sizeof generic_types / sizeof generic_types[0]; i++)
        if (strcasecmp(type, generic_types[i]) == 0)
            return true;
    /* Accept one of the two-letter types, alone or with a suffix such as "+jwt". */
    for (size_t i = 0; i < sizeof credential_types / sizeof credential_types[0]; i++)
        if (strncasecmp(type, credential_types[i], 2) == 0 && (type[2] == '\0' || type[2] == '+'))
            return true;
    return false;
}

/* Checks the header's "typ" or "cty", and returns false with the verdict set if it is wrong. The
 * content type, "cty", may be anything but a nested JWT, which is not a credential. */
static bool check_type(const struct fc_vc_token *token, const char *name,
                       struct fc_credential *credential)
{
    const struct fc_json_view *value = fc_json_view_get(token->header, name);
    const char *type = fc_json_view_text(value);
    char shown[61]; /* kept short, because the type is untrusted input */
    bool is_content_type = strcmp(name, "cty") == 0;
    if (!value)
        return true;
    if (type && is_content_type && strcasecmp(type, "JWT") != 0)
        return true;
    if (type && !is_content_type && is_credential_type(type))
        return true;
    snprintf(shown, sizeof shown, "%s: ", name);
    fc_verdict_copy(shown + strlen(shown), sizeof shown - strlen(shown), type ? type : "?");
    fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_TOKEN_TYPE, shown, nullptr);
    return false;
}

/* Checks that the header allows verification, and sets `*alg` to its algorithm, or to 0 if that is
 * unsupported. On failure, sets the verdict and returns false. The extensions "crit" and "b64" are
 * refused because they change what is signed (RFC 7515 section 4.1.11, RFC 7797). */
static bool check_header(const struct fc_vc_token *token, enum fc_jose_alg *alg,
                         struct fc_credential *credential)
{
    const char *name = fc_json_view_text(fc_json_view_get(token->header, "alg"));
    *alg = fc_jose_alg(name);
    fc_verdict_copy(credential->algorithm, sizeof credential->algorithm, name);
    if (!name || strcasecmp(name, "none") == 0 || token->jwt.signature.len == 0) {
        fc_verdict(credential, FC_CREDENTIAL_WRONG,
                   name ? FC_CREDENTIAL_TOKEN_BARE : FC_CREDENTIAL_TOKEN_NO_ALGORITHM, name,
                   nullptr);
        return false;
    }
    if (fc_json_view_get(token->header, "crit") || fc_json_view_get(token->header, "b64")) {
        fc_verdict(credential, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_EXTENSIONS, nullptr,
                   nullptr);
        return false;
    }
    if (*alg == 0)
        fc_verdict(credential, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_ALGORITHM_UNKNOWN, name,
                   nullptr);
    return *alg != 0 && check_type(token, "typ", credential) &&
           check_type(token, "cty", credential);
}

/* -- its signature ----------------------------------------------------------------------------- */

static bool has_text(const struct fc_json_view *value, const char *wanted)
{
    for (const struct fc_json_view *item = fc_json_view_first(value); item;
         item = fc_json_view_after(value, item)) {
        const char *text = fc_json_view_text(item);
        if (text && strcmp(text, wanted) == 0)
            return true;
    }
    return false;
}

/* Guards against the replay of a token. `asked` holds the domain and challenge that the verifier
 * asked the signer to include. They must appear in the claims "aud" (RFC 7519, section 4.1.3) and
 * "nonce", or else a verdict of "verified" becomes "wrong". */
void fc_token_asked(const struct fc_json_view *payload, const struct fc_credential_asked *asked,
                    struct fc_credential *credential)
{
    const struct fc_json_view *aud = fc_json_view_get(payload, "aud");
    const struct fc_json_view *nonce = fc_json_view_get(payload, "nonce");
    const char *wrong = nullptr;
    if (asked->domain && !has_text(aud, asked->domain))
        wrong = "aud";
    else if (asked->challenge && !has_text(nonce, asked->challenge))
        wrong = "nonce";
    if (wrong && credential->state == FC_CREDENTIAL_VERIFIED)
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_TOKEN_ASKED, wrong, nullptr);
}

/* Certificates in the header override those attached to the key; a mere URL does not. */
static void verify_certificates(const struct fc_credential_resolver *resolver,
                                const struct fc_certificates *certificates,
                                const struct fc_did_key *key, struct fc_credential *credential)
{
    if (certificates->count > 0 || certificates->unreadable)
        fc_signer_verify_certificates(resolver, certificates, key, credential);
    else
        memcpy(credential->chain.address, certificates->address, sizeof credential->chain.address);
}

static enum fc_err verify_signature(const struct fc_vc_token *token,
                                    const struct fc_credential_resolver *resolver,
                                    enum fc_jose_alg alg, struct fc_credential *credential)
{
    struct fc_signer signer = {token->did, token->key_id,
                               token->presentation ? FC_DID_PRESENTATION : FC_DID_ASSERTION};
    /* The signed bytes are "header.payload", as they stand in the token. */
    struct fc_span input =
        fc_span(token->jwt.header.data, token->jwt.header.len + 1 + token->jwt.payload.len);
    struct fc_buf signature = {};
    struct fc_certificates certificates = {};
    struct fc_did_key key = {};

    enum fc_err err = fc_base64url_decode(token->jwt.signature, &signature);
    if (err == FC_E_FORMAT) { /* go on with an empty signature, which fails to verify */
        fc_buf_clear(&signature);
        err = FC_OK;
    }
    if (err == FC_OK)
        err = fc_signer_key(resolver, &signer, credential, &key);
    /* If `key.key` is NULL, no usable key was found, and the verdict already says why. */
    if (err == FC_OK && key.key && fc_certificates_read(token->header, &certificates))
        verify_certificates(resolver, &certificates, &key, credential);
    if (err == FC_OK && key.key)
        err = fc_signer_check(&key, alg, input, fc_buf_span(&signature), credential);
    /* If an SD-JWT has a key binding JWT, the domain and challenge are checked there instead. */
    if (err == FC_OK && resolver && token->jwt.binding.len == 0)
        fc_token_asked(token->payload, &resolver->asked, credential);

    fc_certificates_finish(&certificates);
    fc_did_key_finish(&key);
    fc_buf_finish(&signature);
    return err;
}

/* Verifies a token that fc_token_open has parsed, and sets the verdict. The signature is checked
 * last, and only if the signer is a DID and is the issuer that the token names. A presentation need
 * not name an issuer. */
enum fc_err fc_token_judge(struct fc_vc_token *token, const struct fc_credential_resolver *resolver,
                           struct fc_credential *credential)
{
    bool issuers_differ = false;
    enum fc_jose_alg alg = 0;
    const char *issuer = issuer_of(token, &issuers_differ);
    fc_verdict_copy(credential->issuer, sizeof credential->issuer, issuer);
    enum fc_err err = find_signer(token, issuer);
    if (err != FC_OK)
        return err;
    fc_verdict_copy(credential->key_id, sizeof credential->key_id, token->key_id);
    if (!check_header(token, &alg, credential))
        return FC_OK;

    if (issuers_differ)
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_ISSUERS_DIFFER, nullptr, nullptr);
    else if (!token->did || strncmp(token->did, "did:", 4) != 0)
        fc_verdict(credential, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_ISSUER_NO_DID, nullptr,
                   nullptr);
    else if (issuer && strcmp(issuer, token->did) != 0)
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_SIGNER_NOT_ISSUER, token->did,
                   nullptr);
    else if (!issuer && !token->presentation)
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_ISSUER_MISSING, nullptr, nullptr);
    else
        return verify_signature(token, resolver, alg, credential);
    return FC_OK;
}
