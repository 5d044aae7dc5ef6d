/* JsonWebSignature2020: a detached JWS with an unencoded payload (RFC 7797).
 *
 * Gaia-X clearing houses up to Tagus, and their clients, signed three different payloads:
 * - as specified: the hashes of the proof's options and of the document, 64 bytes;
 * - only the document's hash, as 64 hexadecimal digits, as in the notary's credentials and in
 *   published examples: this covers the document, but not the time and purpose of the proof;
 * - in 2022, the "hash" string in the credential's subject, which is the hash of another document:
 *   this covers nothing else, so the credential counts as not verifiable. */
#include <string.h>

#include "node/formats/vc_jwt/did.h"
#include "node/formats/vc_jwt/verdict.h"
#include "node/formats/vc_proofs/internal.h"
#include "store/util/json/base64.h"

struct detached {
    struct fc_span header; /* still encoded, as it was signed */
    struct fc_buf signature;
    enum fc_jose_alg alg;
};

/* Returns false, with the verdict set, if the header does not allow verification. */
static bool check_header(const struct fc_json_view *header, struct detached *jws,
                         struct fc_credential *verdict)
{
    const struct fc_json_view *extensions = fc_json_view_get(header, "crit");
    const char *extension = fc_json_view_text(fc_json_view_first(extensions));
    const char *name = fc_json_view_text(fc_json_view_get(header, "alg"));
    const struct fc_json_view *b64 = fc_json_view_get(header, "b64");
    bool is_unencoded = b64 && b64->kind == FC_JSON_BOOL && !b64->truth;
    fc_verdict_copy(verdict->algorithm, sizeof verdict->algorithm, name);
    jws->alg = fc_jose_alg(name);
    /* RFC 7797 marks an unencoded payload with "b64": false and "crit": ["b64"]. No other extension
     * is supported. */
    if (!is_unencoded || fc_json_view_count(extensions) != 1 || !extension ||
        strcmp(extension, "b64") != 0)
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_EXTENSIONS, nullptr,
                   nullptr);
    else if (!name)
        fc_verdict(verdict, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_TOKEN_NO_ALGORITHM, nullptr,
                   nullptr);
    else if (!jws->alg)
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_ALGORITHM_UNKNOWN, name,
                   nullptr);
    else
        return true;
    return false;
}

/* Splits "header..signature". Returns FC_E_FORMAT if it is malformed. */
static enum fc_err split_jws(struct fc_span text, struct fc_arena *arena, struct detached *jws,
                             const struct fc_json_view **header)
{
    struct fc_buf json = {};
    const uint8_t *dots = text.len ? memmem(text.data, text.len, "..", 2) : nullptr;
    if (!dots)
        return FC_E_FORMAT;
    jws->header = fc_span(text.data, (size_t)(dots - text.data));
    enum fc_err err =
        fc_base64url_decode(fc_span(dots + 2, text.len - jws->header.len - 2), &jws->signature);
    if (err == FC_OK)
        err = fc_base64url_decode(jws->header, &json);
    if (err == FC_OK)
        err = fc_json_view_load(arena, fc_buf_span(&json), true, header, nullptr);
    fc_buf_finish(&json);
    if (err == FC_OK || err == FC_E_NOMEM)
        return err;
    return FC_E_FORMAT;
}

/* Verifies the signature over "header.payload", and sets the verdict. */
static enum fc_err try_payload(const struct detached *jws, const struct fc_did_key *key,
                               struct fc_span payload, struct fc_credential *verdict)
{
    struct fc_buf input = {};
    fc_buf_append(&input, jws->header.data, jws->header.len);
    fc_buf_append(&input, ".", 1);
    fc_buf_append(&input, payload.data, payload.len);
    enum fc_err err = fc_buf_check(&input);
    if (err == FC_OK)
        err = fc_signer_check(key, jws->alg, fc_buf_span(&input), fc_buf_span(&jws->signature),
                              verdict);
    fc_buf_finish(&input);
    return err;
}

/* Checks whether only the subject's "hash" is signed, and sets the verdict if so. */
static enum fc_err try_subject(const struct fc_proofs *verifier, const struct detached *jws,
                               const struct fc_did_key *key, struct fc_credential *verdict,
                               bool *matched)
{
    const struct fc_json_view *hash =
        fc_json_view_get(fc_json_view_get(verifier->document, "credentialSubject"), "hash");
    *matched = false;
    if (!hash || hash->kind != FC_JSON_TEXT)
        return FC_OK;
    enum fc_err err = try_payload(jws, key, hash->text, verdict);
    *matched = err == FC_OK && verdict->state == FC_CREDENTIAL_VERIFIED;
    if (*matched)
        fc_verdict(verdict, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_PART, "hash",
                   nullptr);
    return err;
}

/* Verifies the signature and sets the verdict. A detached JWS does not contain what it signs, so
 * each payload listed at the top of this file is rebuilt and tried: first the subject's "hash",
 * then the standard pair of hashes, and then the document's hash in hexadecimal. The argument
 * `false` selects SHA-256. */
static enum fc_err try_payloads(struct fc_proofs *verifier, const struct fc_suite *suite,
                                const struct fc_json_view *proof, const struct detached *jws,
                                const struct fc_did_key *key, struct fc_credential *verdict)
{
    enum { HASH_BYTES = 32 };
    char digits[2 * HASH_BYTES + 1];
    struct fc_buf hashes = {};
    bool done;
    enum fc_err err = try_subject(verifier, jws, key, verdict, &done);
    if (err != FC_OK || done)
        return err;

    err = fc_suite_signed_bytes(verifier, suite, proof, false, &hashes);
    bool document_only = err == FC_E_FORMAT; /* the contexts do not define the proof's members */
    if (document_only) {
        fc_buf_clear(&hashes);
        err = fc_suite_document_hash(verifier, suite, proof, false, &hashes);
    } else if (err == FC_OK) {
        err = try_payload(jws, key, fc_buf_span(&hashes), verdict);
    }
    /* If the standard payload could not be built, or the signature did not match it, try the
     * document's hash alone. In both cases that hash is at the end of `hashes`. */
    if (err == FC_OK && (document_only || verdict->code == FC_CREDENTIAL_BYTES_DIFFER)) {
        fc_hex(hashes.data + hashes.len - HASH_BYTES, HASH_BYTES, digits);
        err = try_payload(jws, key, fc_span_str(digits), verdict);
        /* This variant signs none of the proof's members, so it cannot answer a challenge. */
        const struct fc_credential_asked *asked = &verifier->asked;
        if (verdict->state == FC_CREDENTIAL_VERIFIED && (asked->domain || asked->challenge))
            fc_verdict(verdict, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_PROOF_MEMBER,
                       asked->domain ? "domain" : "challenge", nullptr);
    }
    fc_buf_finish(&hashes);
    return err;
}

enum fc_err fc_proofs_check_jws(struct fc_proofs *verifier, const struct fc_suite *suite,
                                const struct fc_json_view *proof, const struct fc_did_key *key,
                                struct fc_credential *verdict)
{
    const struct fc_json_view *value = fc_json_view_get(proof, "jws");
    struct detached jws = {.alg = 0};
    struct fc_arena arena = {};
    const struct fc_json_view *header = nullptr;
    bool is_text = value && value->kind == FC_JSON_TEXT;
    enum fc_err err = is_text ? split_jws(value->text, &arena, &jws, &header) : FC_E_FORMAT;
    if (err == FC_E_FORMAT) {
        fc_verdict(verdict, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_PROOF_MEMBER, "jws", nullptr);
        err = FC_OK;
    } else if (err == FC_OK && check_header(header, &jws, verdict)) {
        err = try_payloads(verifier, suite, proof, &jws, key, verdict);
    }
    fc_arena_finish(&arena);
    fc_buf_finish(&jws.signature);
    return err;
}
