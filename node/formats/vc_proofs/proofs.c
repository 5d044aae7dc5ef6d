/* Each proof is verified separately, and verify_all() combines the verdicts. A verdict is a struct
 * fc_credential. fc_verdict() sets its state and reason, and fc_verdict_copy() is a truncating
 * string copy. fc_rdf_say() sets an error's message unless it has one already; the two zeros stand
 * for no line and column. */
#include "node/formats/vc_proofs/proofs.h"

#include <string.h>

#include "node/formats/vc_jwt/did.h"
#include "node/formats/vc_jwt/verdict.h"
#include "node/formats/vc_proofs/internal.h"
#include "store/util/date.h"

enum { MEMORY_MAX = 64 * 1024 * 1024 };

/* -- issuer or holder -------------------------------------------------------------------------- */

static bool has_type(const struct fc_json_view *document, const char *name)
{
    const struct fc_json_view *type = fc_json_view_get(document, "type");
    if (!type || type->kind != FC_JSON_ARRAY)
        return type && fc_json_view_is(type, name);
    for (type = type->first; type; type = type->next)
        if (fc_json_view_is(type, name))
            return true;
    return false;
}

/* Returns a NUL-terminated copy of a JSON string, or NULL if it is not one, is empty or has a
 * NUL. */
static const char *copy_text(struct fc_proofs *verifier, const struct fc_json_view *value)
{
    if (!value || value->kind != FC_JSON_TEXT || value->text.len == 0 ||
        memchr(value->text.data, 0, value->text.len))
        return nullptr;
    char *text = fc_arena_copy(&verifier->arena, value->text);
    verifier->copy_failed = verifier->copy_failed || !text;
    return text;
}

/* Returns the id of the "issuer" or "holder", which is either a string or an object with an id.
 * Returns NULL if there is none. */
static const char *party_id(struct fc_proofs *verifier, const char *name)
{
    const struct fc_json_view *value = fc_json_view_get(verifier->document, name);
    bool is_object = value && value->kind == FC_JSON_OBJECT;
    return copy_text(verifier, is_object ? fc_json_view_get(value, "id") : value);
}

static const char *text_of(struct fc_proofs *verifier, const struct fc_json_view *proof,
                           const char *name)
{
    return copy_text(verifier, fc_json_view_get(proof, name));
}

/* Sets a verdict that names the invalid member. */
static void refuse_member(struct fc_credential *verdict, const char *member)
{
    fc_verdict(verdict, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_PROOF_MEMBER, member, nullptr);
}

/* -- proof options (DI, 2.1 and 4.4) ----------------------------------------------------------- */

/* Parses a proof's time. Data Integrity requires a time zone, which fc_time_read does not enforce.
 * `is_legacy` selects the rule of the older proof types, where the zone is optional. */
static bool read_timestamp(const char *text, bool is_legacy, uint64_t *ms)
{
    enum { SHORTEST = 20, OFFSET = 6 }; /* the lengths of "2026-03-01T12:00:00Z" and "+01:00" */
    size_t len = text ? strlen(text) : 0;
    if (is_legacy)
        return text && fc_time_read(text, ms);
    /* The text must end in "Z" or an offset such as "+01:00". */
    return len >= SHORTEST &&
           (text[len - 1] == 'Z' || text[len - OFFSET] == '+' || text[len - OFFSET] == '-') &&
           fc_time_read(text, ms);
}

/* Checks the syntax of "created" and "expires", and limits the verdict's validity period to the
 * expiry. If a time is invalid, sets the verdict and returns false. */
static bool check_times(struct fc_proofs *verifier, const struct fc_json_view *proof,
                        struct fc_credential *verdict)
{
    uint64_t ms = 0;
    bool is_legacy = !fc_suite_of(proof)->name; /* the older types have no cryptosuite name */
    if (fc_json_view_get(proof, "created") &&
        !read_timestamp(text_of(verifier, proof, "created"), is_legacy, &ms)) {
        refuse_member(verdict, "created");
        return false;
    }
    if (!fc_json_view_get(proof, "expires"))
        return true;
    if (!read_timestamp(text_of(verifier, proof, "expires"), is_legacy, &ms)) {
        refuse_member(verdict, "expires");
        return false;
    }
    fc_verdict_narrow(verdict, 0, ms);
    return true;
}

/* Whether the value is this string, or an array of only this string. A NULL `wanted` matches
 * anything. */
static bool matches_request(const struct fc_json_view *value, const char *wanted)
{
    if (!wanted)
        return true;
    if (value && value->kind == FC_JSON_ARRAY)
        value = value->count == 1 ? value->first : nullptr;
    return value && fc_json_view_is(value, wanted);
}

/* Sets `*use` from "proofPurpose", and returns whether that purpose is allowed. Any proof may be an
 * assertion, but only a presentation's may be an authentication. */
static bool read_purpose(const struct fc_proofs *verifier, const struct fc_json_view *proof,
                         enum fc_did_use *use)
{
    const struct fc_json_view *purpose = fc_json_view_get(proof, "proofPurpose");
    bool is_authentication = purpose && fc_json_view_is(purpose, "authentication");
    *use = is_authentication ? FC_DID_AUTHENTICATION : FC_DID_ASSERTION;
    if (is_authentication)
        return verifier->presentation;
    return purpose && fc_json_view_is(purpose, "assertionMethod");
}

/* Checks the proof's times, purpose, domain and challenge. If one is wrong, sets the verdict and
 * returns false. */
static bool check_options(struct fc_proofs *verifier, const struct fc_json_view *proof,
                          enum fc_did_use *use, struct fc_credential *verdict)
{
    if (!check_times(verifier, proof, verdict))
        return false;
    const char *wrong = nullptr;
    if (!read_purpose(verifier, proof, use))
        wrong = "proofPurpose";
    else if (!matches_request(fc_json_view_get(proof, "domain"), verifier->asked.domain))
        wrong = "domain";
    else if (!matches_request(fc_json_view_get(proof, "challenge"), verifier->asked.challenge))
        wrong = "challenge";
    if (wrong)
        refuse_member(verdict, wrong);
    return !wrong;
}

/* -- its signature ----------------------------------------------------------------------------- */

static enum fc_err check_signature(struct fc_proofs *verifier, const struct fc_json_view *proof,
                                   const struct fc_suite *suite, const struct fc_did_key *key,
                                   struct fc_credential *verdict)
{
    uint8_t signature[2 * 48]; /* the largest is that of P-384 */
    size_t len = 0;
    const struct fc_json_view *value = fc_json_view_get(proof, "proofValue");
    enum fc_jose_alg alg = FC_JOSE_EDDSA;
    if (suite->kind != FC_SUITE_EDDSA)
        alg = fc_jose_key_alg(key->key) == FC_JOSE_ES384 ? FC_JOSE_ES384 : FC_JOSE_ES256;
    struct fc_buf bytes = {};
    fc_verdict_copy(verdict->algorithm, sizeof verdict->algorithm, fc_jose_alg_name(alg));
    if (!value || value->kind != FC_JSON_TEXT ||
        !fc_multibase_decode(value->text, signature, sizeof signature, &len)) {
        refuse_member(verdict, "proofValue");
        return FC_OK;
    }
    enum fc_err err = fc_suite_signed_bytes(verifier, suite, proof, alg == FC_JOSE_ES384, &bytes);
    if (err == FC_OK)
        err = fc_signer_check(key, alg, fc_buf_span(&bytes), fc_span(signature, len), verdict);
    fc_buf_finish(&bytes);
    return err;
}

/* Turns an error of fc_suite_signed_bytes into a verdict. `verifier->gap` names the context or
 * undefined term that caused it. Other errors are returned. */
static enum fc_err error_to_verdict(struct fc_proofs *verifier, enum fc_err err,
                                    struct fc_credential *verdict)
{
    struct fc_json_view gap = {.kind = FC_JSON_TEXT, .text = fc_buf_span(&verifier->gap)};
    if (err == FC_E_FORMAT)
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_FORM, nullptr,
                   nullptr);
    else if (err == FC_E_DENIED)
        refuse_member(verdict, "@context");
    else if (err == FC_E_MISSING)
        refuse_member(verdict, "previousProof");
    else if (err == FC_E_UNKNOWN)
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_CONTEXT,
                   copy_text(verifier, &gap), nullptr);
    else if (err == FC_E_CORRUPT)
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_CONTEXT_FILE,
                   copy_text(verifier, &gap), nullptr);
    else if (err == FC_E_GAP)
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_GAP,
                   copy_text(verifier, &gap), nullptr);
    else
        return err;
    return FC_OK;
}

/* For some contexts the node has only an approximation, not the exact text. It may then compute
 * other statements than the signer did, so a mismatch, an undefined term or invalid JSON-LD says
 * nothing about the document. A match is conclusive: the statements that the node reads are the
 * signed ones. */
static void allow_for_approximation(struct fc_proofs *verifier, struct fc_credential *verdict)
{
    const struct fc_json_view url = {.kind = FC_JSON_TEXT,
                                     .text = fc_buf_span(&verifier->approximation)};
    const bool depends_on_contexts = verdict->code == FC_CREDENTIAL_BYTES_DIFFER ||
                                     verdict->code == FC_CREDENTIAL_PROOF_GAP ||
                                     verdict->code == FC_CREDENTIAL_PROOF_FORM;
    if (url.text.len > 0 && depends_on_contexts) {
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_APPROXIMATION,
                   copy_text(verifier, &url), nullptr);
    }
}

static enum fc_err verify_with_signer_key(struct fc_proofs *verifier,
                                          const struct fc_json_view *proof,
                                          const struct fc_signer *signer,
                                          struct fc_credential *verdict)
{
    const struct fc_suite *suite = fc_suite_of(proof);
    struct fc_did_key key = {};
    enum fc_err err = fc_signer_key(verifier->resolver, signer, verdict, &key);
    /* If `key.key` is NULL, no usable key was found, and the verdict already says why. */
    if (err == FC_OK && key.key && suite->kind == FC_SUITE_JWS)
        err = error_to_verdict(verifier, fc_proofs_check_jws(verifier, suite, proof, &key, verdict),
                               verdict);
    else if (err == FC_OK && key.key)
        err = error_to_verdict(verifier, check_signature(verifier, proof, suite, &key, verdict),
                               verdict);
    if (err == FC_OK && suite->signs_rdf)
        allow_for_approximation(verifier, verdict);
    fc_did_key_finish(&key);
    return err;
}

static void refuse_unknown_suite(struct fc_proofs *verifier, const struct fc_json_view *proof,
                                 struct fc_credential *verdict)
{
    const char *type = text_of(verifier, proof, "type"),
               *suite = text_of(verifier, proof, "cryptosuite");
    char shown[61]; /* kept short, because the name is untrusted input */
    fc_verdict_copy(shown, sizeof shown, suite ? suite : type);
    if (shown[0])
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_KIND, shown, nullptr);
    else
        refuse_member(verdict, "type");
}

/* Verifies one proof and sets `verdict`. Sets `*signer` to the DID in the proof's
 * "verificationMethod", or to NULL if there is none. */
static enum fc_err verify_proof(struct fc_proofs *verifier, const struct fc_json_view *proof,
                                const char **signer, struct fc_credential *verdict)
{
    const char *method = text_of(verifier, proof, "verificationMethod");
    struct fc_signer key_owner = {.key_id = method};
    *signer = nullptr;
    fc_verdict_copy(verdict->key_id, sizeof verdict->key_id, method);
    if (method) {
        struct fc_json_view did = {.kind = FC_JSON_TEXT,
                                   .text = fc_span(method, strcspn(method, "#?"))};
        key_owner.did = *signer = copy_text(verifier, &did);
    }

    if (!fc_suite_of(proof))
        refuse_unknown_suite(verifier, proof, verdict);
    else if (!key_owner.did)
        refuse_member(verdict, "verificationMethod");
    else if (!check_options(verifier, proof, &key_owner.use, verdict))
        return FC_OK;
    else if (strncmp(key_owner.did, "did:", 4) != 0)
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_DID_MISSING, key_owner.did,
                   nullptr);
    else
        return verify_with_signer_key(verifier, proof, &key_owner, verdict);
    return FC_OK;
}

/* Turns a verdict of "verified" into "wrong" unless one of the proofs is the issuer's
 * (`by_issuer`). In a presentation, `issuer` is the holder, and the rule does not apply if there is
 * none. `signer` is only for the message. */
static void require_issuer_proof(const struct fc_proofs *verifier, const char *issuer,
                                 bool by_issuer, const char *signer, struct fc_credential *out)
{
    if (out->state != FC_CREDENTIAL_VERIFIED || by_issuer || (!issuer && verifier->presentation))
        return;
    if (issuer)
        fc_verdict(out, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_SIGNER_NOT_ISSUER, signer, nullptr);
    else
        fc_verdict(out, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_ISSUER_MISSING, nullptr, nullptr);
}

/* Verifies all proofs, and stores the worst verdict in `out`; a higher state is worse. If several
 * proofs share that state, the issuer's first proof is preferred. The result expires when the first
 * of the proofs does. */
static enum fc_err verify_all(struct fc_proofs *verifier, struct fc_credential *out)
{
    const char *issuer = party_id(verifier, verifier->presentation ? "holder" : "issuer");
    const char *decisive_signer = nullptr;
    bool any_by_issuer = false;
    for (size_t i = 0; i < verifier->count; i++) {
        struct fc_credential verdict = {};
        uint64_t earlier_until_ms = out->valid_until_ms;
        const char *signer;
        fc_verdict_copy(verdict.issuer, sizeof verdict.issuer, issuer);
        enum fc_err err = verify_proof(verifier, verifier->proofs[i], &signer, &verdict);
        if (err != FC_OK)
            return err;

        bool by_issuer = issuer && signer && strcmp(issuer, signer) == 0;
        uint64_t proof_until_ms = verdict.valid_until_ms;
        if (i == 0 || verdict.state > out->state ||
            (verdict.state == out->state && by_issuer && !any_by_issuer)) {
            *out = verdict;
            decisive_signer = signer;
        }
        /* Whichever verdict was kept, limit its validity to the expiry of both the earlier proofs
         * and this one. */
        fc_verdict_narrow(out, 0, earlier_until_ms);
        fc_verdict_narrow(out, 0, proof_until_ms);
        any_by_issuer = any_by_issuer || by_issuer;
    }
    require_issuer_proof(verifier, issuer, any_by_issuer, decisive_signer, out);
    if (!verifier->copy_failed)
        return FC_OK;
    return fc_arena_error(&verifier->arena);
}

/* Returns false if there are too many proofs. */
static bool collect_proofs(struct fc_proofs *verifier)
{
    const struct fc_json_view *proof = fc_json_view_get(verifier->document, "proof");
    bool is_array = proof && proof->kind == FC_JSON_ARRAY;
    for (const struct fc_json_view *item = is_array ? proof->first : proof; item;
         item = item->next) {
        if (verifier->count == FC_PROOFS_MAX) {
            fc_rdf_say(&verifier->limit, 0, 0, "it has more proofs than the limit of %d",
                       FC_PROOFS_MAX);
            return false;
        }
        verifier->proofs[verifier->count++] = item;
        if (!is_array)
            break;
    }
    return true;
}

enum fc_err fc_proofs_check(struct fc_span document, const struct fc_credential_asked *asked,
                            const struct fc_credential_resolver *resolver,
                            struct fc_credential *out)
{
    struct fc_proofs verifier = {.arena = {.bytes_max = MEMORY_MAX}, .resolver = resolver};
    *out = (struct fc_credential){};
    if (asked)
        verifier.asked = *asked;

    enum fc_err err =
        fc_json_view_read(&verifier.arena, document, nullptr, &verifier.document, nullptr);
    /* The parser has two limits. If it was not the arena's memory, it was the depth. */
    if (err == FC_E_BOUND && !verifier.arena.over_limit)
        fc_rdf_say(&verifier.limit, 0, 0, "it is nested deeper than the limit of %d levels",
                   FC_JSON_VIEW_DEPTH_MAX);
    if (err == FC_OK) {
        verifier.presentation = !fc_json_view_get(verifier.document, "issuer") &&
                                (has_type(verifier.document, "VerifiablePresentation") ||
                                 fc_json_view_get(verifier.document, "verifiableCredential"));
        err = collect_proofs(&verifier) ? FC_OK : FC_E_BOUND;
    }
    if (err == FC_OK && verifier.count > 0)
        err = verify_all(&verifier, out);
    else if (err == FC_OK || err == FC_E_JSON)
        fc_verdict(out, FC_CREDENTIAL_UNSIGNED, FC_CREDENTIAL_BARE, nullptr, nullptr);

    fc_arena_finish(&verifier.arena);
    fc_buf_finish(&verifier.gap);
    fc_buf_finish(&verifier.approximation);
    fc_buf_finish(&verifier.hashes[0]);
    fc_buf_finish(&verifier.hashes[1]);

    if (err == FC_E_BOUND) {
        /* This sets the message only if no other limit has set one. */
        fc_rdf_say(&verifier.limit, 0, 0, "checking its proofs needs more than the limit of %d MiB",
                   MEMORY_MAX >> 20);
        fc_verdict(out, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_VALUES_MANY, nullptr, nullptr);
        fc_verdict_copy(out->why, sizeof out->why, verifier.limit.text);
    }
    return err == FC_E_BOUND || err == FC_E_JSON ? FC_OK : err;
}

enum fc_err fc_proofs_check_found(struct fc_span document,
                                  const struct fc_credential_resolver *resolver,
                                  struct fc_credential *out)
{
    return fc_proofs_check(document, resolver ? &resolver->asked : nullptr, resolver, out);
}
