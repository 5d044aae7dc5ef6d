#include <string.h>

#include "node/formats/vc_jwt/multibase.h"
#include "node/formats/vc_jwt/verdict.h"
#include "node/formats/vc_proofs/internal.h"
#include "store/model/document/text.h"
#include "store/util/date.h"

static const char *text_of(struct fc_proofs *of, const struct fc_json_view *proof, const char *name)
{
    return fc_proofs_text(of, fc_json_view_get(proof, name));
}

/* Sets a verdict that names the invalid member. */
static void refuse(struct fc_credential *one, const char *member)
{
    fc_verdict(one, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_PROOF_MEMBER, member, NULL);
}

/* -- proof options (DI, 2.1 and 4.4) ----------------------------------------------------------- */

/* Data Integrity requires a time zone offset; the time parser and the older proof types do not. */
static bool read_stamp(const char *text, bool older, uint64_t *ms)
{
    enum { SHORTEST = 20, OFFSET = 6 };
    size_t len = text ? strlen(text) : 0;
    if (older)
        return text && fc_time_read(text, ms);
    return len >= SHORTEST &&
           (text[len - 1] == 'Z' || text[len - OFFSET] == '+' || text[len - OFFSET] == '-') &&
           fc_time_read(text, ms);
}

static bool times_ok(struct fc_proofs *of, const struct fc_json_view *proof,
                     struct fc_credential *one)
{
    uint64_t ms = 0;
    bool older = !fc_suite_of(proof)->name;
    if (fc_json_view_get(proof, "created") &&
        !read_stamp(text_of(of, proof, "created"), older, &ms)) {
        refuse(one, "created");
        return false;
    }
    if (!fc_json_view_get(proof, "expires"))
        return true;
    if (!read_stamp(text_of(of, proof, "expires"), older, &ms)) {
        refuse(one, "expires");
        return false;
    }
    fc_verdict_narrow(one, 0, ms);
    return true;
}

/* Whether the value is this string, or an array of only this string. */
static bool says(const struct fc_json_view *value, const char *wanted)
{
    if (!wanted)
        return true;
    if (value && value->kind == FC_JSON_ARRAY)
        value = value->count == 1 ? value->first : NULL;
    return value && fc_json_view_is(value, wanted);
}

static bool purpose_ok(const struct fc_proofs *of, const struct fc_json_view *proof,
                       enum fc_did_use *use)
{
    const struct fc_json_view *purpose = fc_json_view_get(proof, "proofPurpose");
    bool login = purpose && fc_json_view_is(purpose, "authentication");
    *use = login ? FC_DID_AUTHENTICATION : FC_DID_ASSERTION;
    return login ? of->presentation : purpose && fc_json_view_is(purpose, "assertionMethod");
}

static bool options_ok(struct fc_proofs *of, const struct fc_json_view *proof, enum fc_did_use *use,
                       struct fc_credential *one)
{
    if (!times_ok(of, proof, one))
        return false;
    const char *wrong = !purpose_ok(of, proof, use) ? "proofPurpose"
                        : !says(fc_json_view_get(proof, "domain"), of->asked.domain) ? "domain"
                        : !says(fc_json_view_get(proof, "challenge"), of->asked.challenge)
                            ? "challenge"
                            : NULL;
    if (wrong)
        refuse(one, wrong);
    return !wrong;
}

/* -- its signature ----------------------------------------------------------------------------- */

static enum fc_err check_signature(struct fc_proofs *of, const struct fc_json_view *proof,
                                   const struct fc_suite *suite, const struct fc_did_key *key,
                                   struct fc_credential *one)
{
    uint8_t signature[2 * 48];
    size_t len = 0;
    const struct fc_json_view *value = fc_json_view_get(proof, "proofValue");
    enum fc_jose_alg alg = suite->kind == FC_SUITE_EDDSA                ? FC_JOSE_EDDSA
                           : fc_jose_key_alg(key->key) == FC_JOSE_ES384 ? FC_JOSE_ES384
                                                                        : FC_JOSE_ES256;
    struct fc_buf bytes = {0};
    fc_verdict_copy(one->algorithm, sizeof one->algorithm, fc_jose_alg_name(alg));
    if (!value || value->kind != FC_JSON_TEXT ||
        !fc_multibase_decode(value->text, signature, sizeof signature, &len)) {
        refuse(one, "proofValue");
        return FC_OK;
    }
    enum fc_err err = fc_suite_signed_bytes(of, suite, proof, alg == FC_JOSE_ES384, &bytes);
    if (err == FC_OK)
        err = fc_signer_check(key, alg, fc_buf_span(&bytes), fc_span(signature, len), one);
    fc_buf_finish(&bytes);
    return err;
}

/* Sets the verdict when the signed bytes cannot be computed. */
static enum fc_err explain(struct fc_proofs *of, enum fc_err err, struct fc_credential *one)
{
    struct fc_json_view gap = {.kind = FC_JSON_TEXT, .text = fc_buf_span(&of->gap)};
    if (err == FC_E_FORMAT)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_FORM, NULL, NULL);
    else if (err == FC_E_DENIED)
        refuse(one, "@context");
    else if (err == FC_E_MISSING)
        refuse(one, "previousProof");
    else if (err == FC_E_UNKNOWN)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_CONTEXT,
                   fc_proofs_text(of, &gap), NULL);
    else if (err == FC_E_CORRUPT)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_CONTEXT_FILE,
                   fc_proofs_text(of, &gap), NULL);
    else if (err == FC_E_GAP)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_GAP,
                   fc_proofs_text(of, &gap), NULL);
    else
        return err;
    return FC_OK;
}

/* With an approximated context the node may compute other statements than the signer did, so a
 * mismatch, an undefined term or invalid JSON-LD says nothing about the document. A match is
 * conclusive: the statements that the node reads are the signed ones. */
static void allow_for_approximation(struct fc_proofs *of, struct fc_credential *one)
{
    const struct fc_json_view url = {.kind = FC_JSON_TEXT, .text = fc_buf_span(&of->approximation)};
    const bool depends_on_contexts = one->code == FC_CREDENTIAL_BYTES_DIFFER ||
                                     one->code == FC_CREDENTIAL_PROOF_GAP ||
                                     one->code == FC_CREDENTIAL_PROOF_FORM;
    if (url.text.len > 0 && depends_on_contexts) {
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_APPROXIMATION,
                   fc_proofs_text(of, &url), NULL);
    }
}

static enum fc_err find_and_check(struct fc_proofs *of, const struct fc_json_view *proof,
                                  const struct fc_signer *signer, struct fc_credential *one)
{
    const struct fc_suite *suite = fc_suite_of(proof);
    struct fc_did_key key = {0};
    enum fc_err err = fc_signer_key(of->resolver, signer, one, &key);
    if (err == FC_OK && key.key && suite->kind == FC_SUITE_JWS)
        err = explain(of, fc_proofs_check_jws(of, suite, proof, &key, one), one);
    else if (err == FC_OK && key.key)
        err = explain(of, check_signature(of, proof, suite, &key, one), one);
    if (err == FC_OK && suite->graph)
        allow_for_approximation(of, one);
    fc_did_key_finish(&key);
    return err;
}

static void name_kind(struct fc_proofs *of, const struct fc_json_view *proof,
                      struct fc_credential *one)
{
    const char *type = text_of(of, proof, "type"), *suite = text_of(of, proof, "cryptosuite");
    char shown[61]; /* sanitised: this is untrusted input */
    fc_verdict_copy(shown, sizeof shown, suite ? suite : type);
    if (shown[0])
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_KIND, shown, NULL);
    else
        refuse(one, "type");
}

enum fc_err fc_proofs_judge(struct fc_proofs *of, const struct fc_json_view *proof,
                            const char **signer, struct fc_credential *one)
{
    const char *method = text_of(of, proof, "verificationMethod");
    struct fc_signer who = {.key_id = method};
    *signer = NULL;
    fc_verdict_copy(one->key_id, sizeof one->key_id, method);
    if (method) {
        struct fc_json_view did = {.kind = FC_JSON_TEXT,
                                   .text = fc_span(method, strcspn(method, "#?"))};
        who.did = *signer = fc_proofs_text(of, &did);
    }
    if (!fc_suite_of(proof))
        name_kind(of, proof, one);
    else if (!who.did)
        refuse(one, "verificationMethod");
    else if (!options_ok(of, proof, &who.use, one))
        return FC_OK;
    else if (strncmp(who.did, "did:", 4) != 0)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_DID_MISSING, who.did, NULL);
    else
        return find_and_check(of, proof, &who, one);
    return FC_OK;
}
