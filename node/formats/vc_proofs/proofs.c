#include "node/formats/vc_proofs/proofs.h"

#include <string.h>

#include "node/formats/vc_jwt/did.h"
#include "node/formats/vc_jwt/verdict.h"
#include "node/formats/vc_proofs/internal.h"
#include "store/util/date.h"
#include "store/util/json/base64.h"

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

static const char *proofs_text(struct fc_proofs *of, const struct fc_json_view *value)
{
    if (!value || value->kind != FC_JSON_TEXT || value->text.len == 0 ||
        memchr(value->text.data, 0, value->text.len))
        return NULL;
    char *text = fc_arena_copy(&of->arena, value->text);
    of->starved = of->starved || !text;
    return text;
}

static const char *identifier(struct fc_proofs *of, const char *name)
{
    const struct fc_json_view *value = fc_json_view_get(of->document, name);
    bool within = value && value->kind == FC_JSON_OBJECT;
    return proofs_text(of, within ? fc_json_view_get(value, "id") : value);
}

/* -- all proofs -------------------------------------------------------------------------------- */

static void conclude(const struct fc_proofs *of, const char *issuer, bool own, const char *signer,
                     struct fc_credential *out)
{
    if (out->state != FC_CREDENTIAL_VERIFIED || own || (!issuer && of->presentation))
        return;
    if (issuer)
        fc_verdict(out, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_SIGNER_NOT_ISSUER, signer, NULL);
    else
        fc_verdict(out, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_ISSUER_MISSING, NULL, NULL);
}

static const char *text_of(struct fc_proofs *of, const struct fc_json_view *proof, const char *name)
{
    return proofs_text(of, fc_json_view_get(proof, name));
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
                   proofs_text(of, &gap), NULL);
    else if (err == FC_E_CORRUPT)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_CONTEXT_FILE,
                   proofs_text(of, &gap), NULL);
    else if (err == FC_E_GAP)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_GAP,
                   proofs_text(of, &gap), NULL);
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
                   proofs_text(of, &url), NULL);
    }
}

/* JsonWebSignature2020: a detached JWS with an unencoded payload (RFC 7797).
 *
 * Gaia-X clearing houses up to Tagus, and their clients, signed three different payloads:
 * - as specified: the hashes of the proof's options and of the document, 64 bytes;
 * - only the document's hash, as 64 hexadecimal digits, as in the notary's credentials and in
 *   published examples: this covers the document, but not the time and purpose of the proof;
 * - in 2022, the "hash" string in the credential's subject, which is the hash of another
 *   document: this covers nothing else, so the credential counts as not verifiable. */

struct detached {
    struct fc_span header; /* the signed bytes */
    struct fc_buf signature;
    enum fc_jose_alg alg;
};

/* False: the verdict has been set. */
static bool check_header(const struct fc_json_view *header, struct detached *jws,
                         struct fc_credential *one)
{
    const struct fc_json_view *extensions = fc_json_view_get(header, "crit");
    const char *extension = fc_json_view_text(fc_json_view_first(extensions));
    const char *name = fc_json_view_text(fc_json_view_get(header, "alg"));
    const struct fc_json_view *b64 = fc_json_view_get(header, "b64");
    bool plain = b64 && b64->kind == FC_JSON_BOOL && !b64->truth;
    fc_verdict_copy(one->algorithm, sizeof one->algorithm, name);
    jws->alg = fc_jose_alg(name);
    if (!plain || fc_json_view_count(extensions) != 1 || !extension ||
        strcmp(extension, "b64") != 0)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_EXTENSIONS, NULL, NULL);
    else if (!name)
        fc_verdict(one, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_TOKEN_NO_ALGORITHM, NULL, NULL);
    else if (!jws->alg)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_ALGORITHM_UNKNOWN, name, NULL);
    else
        return true;
    return false;
}

/* Splits "header..signature". FC_E_FORMAT: it is malformed. */
static enum fc_err split(struct fc_span text, struct fc_arena *arena, struct detached *jws,
                         const struct fc_json_view **header)
{
    struct fc_buf json = {0};
    const uint8_t *dots = text.len ? memmem(text.data, text.len, "..", 2) : NULL;
    if (!dots)
        return FC_E_FORMAT;
    jws->header = fc_span(text.data, (size_t)(dots - text.data));
    enum fc_err err =
        fc_base64url_decode(fc_span(dots + 2, text.len - jws->header.len - 2), &jws->signature);
    if (err == FC_OK)
        err = fc_base64url_decode(jws->header, &json);
    if (err == FC_OK)
        err = fc_json_view_load(arena, fc_buf_span(&json), true, header, NULL);
    fc_buf_finish(&json);
    return err == FC_E_NOMEM ? err : err == FC_OK ? FC_OK : FC_E_FORMAT;
}

static enum fc_err try_payload(const struct detached *jws, const struct fc_did_key *key,
                               struct fc_span payload, struct fc_credential *one)
{
    struct fc_buf input = {0};
    fc_buf_append(&input, jws->header.data, jws->header.len);
    fc_buf_append(&input, ".", 1);
    fc_buf_append(&input, payload.data, payload.len);
    enum fc_err err = fc_buf_check(&input);
    if (err == FC_OK)
        err =
            fc_signer_check(key, jws->alg, fc_buf_span(&input), fc_buf_span(&jws->signature), one);
    fc_buf_finish(&input);
    return err;
}

/* Checks whether only the subject's "hash" is signed, and sets the verdict if so. */
static enum fc_err try_subject(const struct fc_proofs *of, const struct detached *jws,
                               const struct fc_did_key *key, struct fc_credential *one, bool *is)
{
    const struct fc_json_view *hash =
        fc_json_view_get(fc_json_view_get(of->document, "credentialSubject"), "hash");
    *is = false;
    if (!hash || hash->kind != FC_JSON_TEXT)
        return FC_OK;
    enum fc_err err = try_payload(jws, key, hash->text, one);
    *is = err == FC_OK && one->state == FC_CREDENTIAL_VERIFIED;
    if (*is)
        fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_PART, "hash", NULL);
    return err;
}

static enum fc_err check(struct fc_proofs *of, const struct fc_suite *suite,
                         const struct fc_json_view *proof, const struct detached *jws,
                         const struct fc_did_key *key, struct fc_credential *one)
{
    enum { HASH = 32 };
    char digits[2 * HASH + 1];
    struct fc_buf hashes = {0};
    bool done;
    enum fc_err err = try_subject(of, jws, key, one, &done);
    if (err != FC_OK || done)
        return err;
    err = fc_suite_signed_bytes(of, suite, proof, false, &hashes);
    bool alone = err == FC_E_FORMAT; /* the contexts do not define the proof's members */
    if (alone) {
        fc_buf_clear(&hashes);
        err = fc_suite_document_hash(of, suite, proof, false, &hashes);
    } else if (err == FC_OK) {
        err = try_payload(jws, key, fc_buf_span(&hashes), one);
    }
    if (err == FC_OK && (alone || one->code == FC_CREDENTIAL_BYTES_DIFFER)) {
        fc_hex(hashes.data + hashes.len - HASH, HASH, digits);
        err = try_payload(jws, key, fc_span_str(digits), one);
    }
    fc_buf_finish(&hashes);
    return err;
}

static enum fc_err proofs_check_jws(struct fc_proofs *of, const struct fc_suite *suite,
                                    const struct fc_json_view *proof, const struct fc_did_key *key,
                                    struct fc_credential *one)
{
    const struct fc_json_view *value = fc_json_view_get(proof, "jws");
    struct detached jws = {.alg = 0};
    struct fc_arena arena = {0};
    const struct fc_json_view *header = NULL;
    bool text = value && value->kind == FC_JSON_TEXT;
    enum fc_err err = text ? split(value->text, &arena, &jws, &header) : FC_E_FORMAT;
    if (err == FC_E_FORMAT) {
        fc_verdict(one, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_PROOF_MEMBER, "jws", NULL);
        err = FC_OK;
    } else if (err == FC_OK && check_header(header, &jws, one)) {
        err = check(of, suite, proof, &jws, key, one);
    }
    fc_arena_finish(&arena);
    fc_buf_finish(&jws.signature);
    return err;
}

static enum fc_err find_and_check(struct fc_proofs *of, const struct fc_json_view *proof,
                                  const struct fc_signer *signer, struct fc_credential *one)
{
    const struct fc_suite *suite = fc_suite_of(proof);
    struct fc_did_key key = {0};
    enum fc_err err = fc_signer_key(of->resolver, signer, one, &key);
    if (err == FC_OK && key.key && suite->kind == FC_SUITE_JWS)
        err = explain(of, proofs_check_jws(of, suite, proof, &key, one), one);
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

static enum fc_err proofs_judge(struct fc_proofs *of, const struct fc_json_view *proof,
                                const char **signer, struct fc_credential *one)
{
    const char *method = text_of(of, proof, "verificationMethod");
    struct fc_signer who = {.key_id = method};
    *signer = NULL;
    fc_verdict_copy(one->key_id, sizeof one->key_id, method);
    if (method) {
        struct fc_json_view did = {.kind = FC_JSON_TEXT,
                                   .text = fc_span(method, strcspn(method, "#?"))};
        who.did = *signer = proofs_text(of, &did);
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

static enum fc_err judge_all(struct fc_proofs *of, struct fc_credential *out)
{
    const char *issuer = identifier(of, of->presentation ? "holder" : "issuer");
    const char *decisive = NULL;
    bool any_own = false;
    for (size_t i = 0; i < of->count; i++) {
        struct fc_credential one = {0};
        uint64_t until_ms = out->valid_until_ms;
        const char *signer;
        fc_verdict_copy(one.issuer, sizeof one.issuer, issuer);
        enum fc_err err = proofs_judge(of, of->proofs[i], &signer, &one);
        if (err != FC_OK)
            return err;
        bool own = issuer && signer && strcmp(issuer, signer) == 0;
        uint64_t own_until_ms = one.valid_until_ms;
        if (i == 0 || one.state > out->state || (one.state == out->state && own && !any_own)) {
            *out = one;
            decisive = signer;
        }
        fc_verdict_narrow(out, 0, until_ms);
        fc_verdict_narrow(out, 0, own_until_ms);
        any_own = any_own || own;
    }
    conclude(of, issuer, any_own, decisive, out);
    return of->starved ? fc_arena_fault(&of->arena) : FC_OK;
}

/* False: there are too many proofs. */
static bool gather(struct fc_proofs *of)
{
    const struct fc_json_view *proof = fc_json_view_get(of->document, "proof");
    bool many = proof && proof->kind == FC_JSON_ARRAY;
    for (const struct fc_json_view *one = many ? proof->first : proof; one; one = one->next) {
        if (of->count == FC_PROOFS_MAX) {
            fc_rdf_say(&of->limit, 0, 0, "it has more proofs than the limit of %d", FC_PROOFS_MAX);
            return false;
        }
        of->proofs[of->count++] = one;
        if (!many)
            break;
    }
    return true;
}

enum fc_err fc_proofs_check(struct fc_span document, const struct fc_credential_asked *asked,
                            const struct fc_credential_resolver *resolver,
                            struct fc_credential *out)
{
    struct fc_proofs of = {.arena = {.bound = MEMORY_MAX}, .resolver = resolver};
    *out = (struct fc_credential){0};
    if (asked)
        of.asked = *asked;
    enum fc_err err = fc_json_view_read(&of.arena, document, NULL, &of.document, NULL);
    if (err == FC_E_BOUND && !of.arena.full)
        fc_rdf_say(&of.limit, 0, 0, "it is nested deeper than the limit of %d levels",
                   FC_JSON_VIEW_DEPTH_MAX);
    if (err == FC_OK) {
        of.presentation = !fc_json_view_get(of.document, "issuer") &&
                          (has_type(of.document, "VerifiablePresentation") ||
                           fc_json_view_get(of.document, "verifiableCredential"));
        err = gather(&of) ? FC_OK : FC_E_BOUND;
    }
    if (err == FC_OK && of.count > 0)
        err = judge_all(&of, out);
    else if (err == FC_OK || err == FC_E_JSON)
        fc_verdict(out, FC_CREDENTIAL_UNSIGNED, FC_CREDENTIAL_BARE, NULL, NULL);
    fc_arena_finish(&of.arena);
    fc_buf_finish(&of.gap);
    fc_buf_finish(&of.approximation);
    fc_buf_finish(&of.hashes[0]);
    fc_buf_finish(&of.hashes[1]);
    if (err == FC_E_BOUND) {
        fc_rdf_say(&of.limit, 0, 0, "checking its proofs needs more than the limit of %d MiB",
                   MEMORY_MAX >> 20);
        fc_verdict(out, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_VALUES_MANY, NULL, NULL);
        fc_verdict_copy(out->why, sizeof out->why, of.limit.text);
    }
    return err == FC_E_BOUND || err == FC_E_JSON ? FC_OK : err;
}

enum fc_err fc_proofs_check_found(struct fc_span document,
                                  const struct fc_credential_resolver *resolver,
                                  struct fc_credential *out)
{
    return fc_proofs_check(document, resolver ? &resolver->asked : NULL, resolver, out);
}
