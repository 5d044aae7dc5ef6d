#include "node/formats/vc_jwt/credential.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_jwt/data_model.h"
#include "node/formats/vc_jwt/signer_key.h"
#include "node/formats/vc_jwt/token.h"
#include "node/formats/vc_jwt/verdict.h"
#include "store/model/document/text.h"
#include "store/util/json/base64.h"

struct checking {
    const struct fc_credential_resolver *resolver; /* of the document itself */
    struct fc_credential_resolver within;          /* of what is in it */
    uint64_t now_ms;
    struct fc_credential *out;
    struct fc_span text;             /* what is looked at stands in it */
    const struct fc_json_view *root; /* of that text */
    uint32_t tokens;
    bool any, bare; /* a signature was met; a credential without one was */
    enum fc_err err;
};

/* -- how long it is valid ---------------------------------------------------------------------- */

/* A value may stand in an object of its own, and be one of a list. */
static const char *text_of(const struct fc_json_view *value)
{
    value = fc_json_view_first(value);
    return fc_json_view_text(fc_json_view_is_object(value) ? fc_json_view_get(value, "@value")
                                                           : value);
}

/* What a statement says of when it is valid. */
struct period {
    struct fc_credential *of;
    const char *odd; /* the first member that is no time; NULL: none is */
};

static uint64_t read_time(struct period *period, const struct fc_json_view *statement,
                          const char *name)
{
    const struct fc_json_view *value = fc_member_named(statement, name);
    uint64_t ms = 0;
    if (value && !fc_data_model_time(text_of(value), &ms)) {
        period->odd = period->odd ? period->odd : name;
        return 0;
    }
    return ms;
}

static uint64_t read_seconds(struct period *period, const struct fc_json_view *payload,
                             const char *name)
{
    const struct fc_json_view *value = fc_json_view_get(payload, name);
    bool number = value && (value->kind == FC_JSON_INT || value->kind == FC_JSON_REAL);
    double seconds = number ? fc_json_view_real(value) : 0; /* NumericDate may have a fraction */
    if (value && !(number && seconds >= 0 && seconds < 9e15)) {
        period->odd = period->odd ? period->odd : name;
        return 0;
    }
    return (uint64_t)seconds * 1000;
}

/* The worst counts; among equals the first. The period is that of all. */
static void merge(struct checking *c, const struct fc_credential *one)
{
    uint64_t from_ms = c->out->valid_from_ms, until_ms = c->out->valid_until_ms;
    const bool has_strangers_key =
        c->out->has_strangers_key ||
        (one->source.text[0] && !one->source.vouched && !one->source.is_operators);
    if (!c->any || one->state > c->out->state)
        *c->out = *one;
    c->out->has_strangers_key = has_strangers_key;
    fc_verdict_narrow(c->out, from_ms, until_ms);
    fc_verdict_narrow(c->out, one->valid_from_ms, one->valid_until_ms);
    c->any = true;
}

static void read_period(const struct fc_json_view *statement, const struct fc_json_view *payload,
                        struct period *period)
{
    static const char *const names[][2] = {{"validFrom", "validUntil"},
                                           {"issuanceDate", "expirationDate"}};
    for (size_t i = 0; i < 2; i++)
        fc_verdict_narrow(period->of, read_time(period, statement, names[i][0]),
                          read_time(period, statement, names[i][1]));
    fc_verdict_narrow(period->of, read_seconds(period, payload, "nbf"),
                      read_seconds(period, payload, "exp"));
}

/* A credential that says when it ends, but not in a way that can be read, must not be valid for
 * ever. */
static void judge_period(const struct period *period)
{
    if (period->odd && period->of->state == FC_CREDENTIAL_VERIFIED)
        fc_verdict(period->of, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_DATE, period->odd, NULL);
}

/* -- finding them ------------------------------------------------------------------------------ */

/* The ways of store/model/document/envelope.c, but every statement counts. */
static void visit(struct checking *c, const struct fc_json_view *value, unsigned wraps);

static void visit_members(struct checking *c, const struct fc_json_view *object, unsigned wraps)
{
    static const char *const names[] = {"verifiableCredential", "verifiableCredentials",
                                        "selfDescriptionCredential", "complianceCredential",
                                        "jwtCredential"};
    for (size_t k = 0; k < sizeof names / sizeof names[0] && c->err == FC_OK; k++) {
        const struct fc_json_view *list = fc_member_named(object, names[k]);
        for (const struct fc_json_view *v = fc_json_view_first(list); v && c->err == FC_OK;
             v = fc_json_view_after(list, v))
            visit(c, v, wraps);
    }
}

/* False, with the verdict, when there are more than are looked at. */
static bool count_token(struct checking *c, unsigned wraps)
{
    struct fc_credential one = {0};
    if (wraps <= FC_CREDENTIAL_WRAPS_MAX && c->tokens < FC_CREDENTIAL_TOKENS_MAX) {
        c->tokens++;
        return true;
    }
    char tokens[12], most[12];
    snprintf(tokens, sizeof tokens, "%d", FC_CREDENTIAL_TOKENS_MAX);
    snprintf(most, sizeof most, "%d", FC_CREDENTIAL_WRAPS_MAX);
    fc_verdict(&one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_TOKENS_MANY, tokens, most);
    merge(c, &one);
    return false;
}

/* Who asks for a presentation asks its holder alone. */
static const struct fc_credential_resolver *resolver_at(const struct checking *c, unsigned wraps)
{
    return wraps == 0 || !c->resolver ? c->resolver : &c->within;
}

/* Key binding JWT: the optional last part of an SD-JWT, with which the holder proves possession of
 * the key that the credential names (RFC 9901, section 4.3). */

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
static enum fc_err find_key(const struct fc_vc_token *token,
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

static enum fc_err check_signature(const struct fc_vc_token *binding, const struct fc_did_key *key,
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

static enum fc_err binding_judge(const struct fc_vc_token *token, const struct fc_vc_token *binding,
                                 const struct fc_credential_resolver *resolver,
                                 struct fc_credential *one)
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

/* Downgrades the verdict on a valid credential if its binding is invalid or cannot be checked. The
 * values that a verifier requests (FC_CREDENTIAL_TOKEN_ASKED) are checked in the binding.
 * FC_E_NOMEM, resolver errors. */
static enum fc_err fc_binding_judge(const struct fc_vc_token *token,
                                    const struct fc_credential_resolver *resolver,
                                    struct fc_credential *one)
{
    struct fc_vc_token binding;
    if (token->jwt.binding.len == 0 || one->state != FC_CREDENTIAL_VERIFIED)
        return FC_OK;
    enum fc_err err = fc_token_open(token->jwt.binding, &binding);
    if (err == FC_OK)
        err = binding_judge(token, &binding, resolver, one);
    else if (err != FC_E_NOMEM) {
        refuse(one, FC_CREDENTIAL_WRONG, "typ");
        err = FC_OK;
    }
    if (err == FC_OK && resolver)
        fc_token_asked(binding.payload, &resolver->asked, one);
    fc_token_close(&binding);
    return err;
}

static enum fc_err judge(const struct checking *c, unsigned wraps, struct fc_vc_token *token,
                         struct fc_credential *one)
{
    struct period period = {.of = one};
    read_period(token->statement, token->payload, &period);
    enum fc_err err = fc_token_judge(token, resolver_at(c, wraps), one);
    if (err == FC_OK)
        err = fc_binding_judge(token, resolver_at(c, wraps), one);
    if (err == FC_OK)
        judge_period(&period);
    return err;
}

static void visit_token(struct checking *c, struct fc_span text, unsigned wraps)
{
    struct fc_credential one = {.state = FC_CREDENTIAL_WRONG};
    struct fc_vc_token token;
    if (!count_token(c, wraps))
        return;
    enum fc_err err = fc_token_open(text, &token);
    if (err == FC_E_NOMEM)
        c->err = err;
    else if (err == FC_E_UNKNOWN)
        fc_verdict(&one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_TOKEN_HASH, NULL, NULL);
    else if (err != FC_OK)
        fc_verdict(&one, FC_CREDENTIAL_WRONG,
                   err == FC_E_DENIED ? FC_CREDENTIAL_TOKEN_CLAIM : FC_CREDENTIAL_TOKEN_UNREADABLE,
                   NULL, NULL);
    else
        c->err = judge(c, wraps, &token, &one);
    if (c->err == FC_OK)
        merge(c, &one);
    if (err == FC_OK && c->err == FC_OK) {
        struct fc_span around = c->text;
        const struct fc_json_view *root = c->root;
        c->text = fc_buf_span(&token.text);
        c->root = token.payload;
        visit_members(c, token.statement, wraps + 1);
        c->text = around;
        c->root = root;
    }
    fc_token_close(&token);
}

/* What is known of a proof that nobody here can read. */
static void name_proof(const struct fc_json_view *object, const struct fc_json_view *proof,
                       struct fc_credential *one)
{
    proof = fc_json_view_first(proof);
    const char *type = fc_json_view_text(fc_json_view_first(fc_member_types(proof)));
    fc_verdict_copy(one->issuer, sizeof one->issuer,
                    fc_token_id(fc_member_named(object, "issuer")));
    fc_verdict_copy(one->key_id, sizeof one->key_id,
                    fc_token_id(fc_member_named(proof, "verificationMethod")));
    fc_verdict_copy(one->algorithm, sizeof one->algorithm, "JSON-LD");
    char shown[61];
    fc_verdict_copy(shown, sizeof shown, type);
    fc_verdict(one, FC_CREDENTIAL_NOT_VERIFIABLE,
               type ? FC_CREDENTIAL_PROOF_GRAPH : FC_CREDENTIAL_PROOF_UNTYPED, shown, NULL);
}

static void visit_proof(struct checking *c, const struct fc_json_view *object,
                        const struct fc_json_view *proof, unsigned wraps)
{
    const struct fc_credential_resolver *resolver = resolver_at(c, wraps);
    struct fc_credential one = {0};
    struct period period = {.of = &one};
    if (resolver && resolver->proofs) {
        if (!count_token(c, 0))
            return;
        c->err = resolver->proofs(fc_json_view_source(c->root, c->text, object), resolver, &one);
    }
    if (c->err != FC_OK)
        return;
    if (one.state == FC_CREDENTIAL_UNSIGNED)
        name_proof(object, proof, &one);
    read_period(object, NULL, &period);
    judge_period(&period);
    merge(c, &one);
}

/* An envelope of another kind than those that are opened here. */
static bool is_sealed(const struct fc_json_view *object, const char *id)
{
    return id && strncasecmp(id, "data:", 5) == 0 &&
           (fc_member_has_type(object, "EnvelopedVerifiableCredential") ||
            fc_member_has_type(object, "EnvelopedVerifiablePresentation"));
}

static void name_envelope(struct checking *c, const char *id)
{
    struct fc_credential one = {0};
    char shown[61];
    snprintf(shown, sizeof shown, "%.*s", (int)strcspn(id + 5, ",;"), id + 5);
    fc_verdict(&one, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_ENVELOPE, shown[0] ? shown : "?",
               NULL);
    merge(c, &one);
}

/* Nothing that its holder was asked to sign is signed. */
static void name_bare(struct checking *c)
{
    struct fc_credential one = {0};
    fc_verdict(&one, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_ASKED_BARE, NULL, NULL);
    merge(c, &one);
}

static void visit_object(struct checking *c, const struct fc_json_view *object, unsigned wraps)
{
    const char *id = fc_member_id(object);
    struct fc_span inside = id ? fc_jwt_in_data_url(id) : fc_span(NULL, 0);
    const struct fc_json_view *proof = fc_member_named(object, "proof");
    if (inside.len > 0) {
        visit_token(c, inside, wraps);
        return;
    }
    if (is_sealed(object, id)) {
        name_envelope(c, id);
        return;
    }
    if (proof)
        visit_proof(c, object, proof, wraps);
    else
        read_period(object, NULL, &(struct period){.of = c->out});
    if (!proof && wraps == 0 && c->resolver &&
        (c->resolver->asked.domain || c->resolver->asked.challenge))
        name_bare(c);
    if (!proof && fc_member_named(object, "credentialSubject"))
        c->bare = true;
    visit_members(c, object, wraps + 1);
}

static void visit(struct checking *c, const struct fc_json_view *value, unsigned wraps)
{
    const char *text = fc_json_view_text(value);
    struct fc_jwt jwt;
    if (wraps > 2 * FC_CREDENTIAL_WRAPS_MAX) {
        (void)count_token(c, wraps); /* what is not checked must not pass as verified */
        return;
    }
    if (text) {
        struct fc_span inside = fc_jwt_in_data_url(text);
        if (inside.len > 0 || fc_jwt_split(fc_span_str(text), &jwt))
            visit_token(c, inside.len > 0 ? inside : fc_span_str(text), wraps);
    } else if (fc_json_view_is_array(value)) {
        for (const struct fc_json_view *v = fc_json_view_first(value); v && c->err == FC_OK;
             v = fc_json_view_after(value, v))
            visit(c, v, wraps + 1);
    } else if (fc_json_view_is_object(value)) {
        visit_object(c, value, wraps);
    }
}

static void visit_root(struct checking *c, const struct fc_json_view *root)
{
    const struct fc_json_view *lists[] = {fc_json_view_get(root, "@graph"),
                                          fc_member_named(root, "claims")};
    visit(c, root, 0);
    for (size_t k = 0; k < 2; k++)
        for (const struct fc_json_view *v = fc_json_view_first(lists[k]); v && c->err == FC_OK;
             v = fc_json_view_after(lists[k], v))
            visit(c, v, 1);
}

/* One statement that nobody signed keeps the whole from being verified. */
static void conclude(struct checking *c)
{
    if (c->now_ms < c->out->valid_from_ms)
        c->out->period = FC_CREDENTIAL_NOT_YET;
    if (c->out->valid_until_ms && c->now_ms > c->out->valid_until_ms)
        c->out->period = FC_CREDENTIAL_EXPIRED;
    if (!c->any)
        fc_verdict(c->out, FC_CREDENTIAL_UNSIGNED, FC_CREDENTIAL_BARE, NULL, NULL);
    else if (c->bare && c->out->state == FC_CREDENTIAL_VERIFIED)
        fc_verdict(c->out, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PART_BARE, NULL, NULL);
    c->out->tokens = c->tokens;
}

/* The first problem with the data model becomes the verdict. */
static void refuse_malformed(void *ctx, const struct fc_data_model_problem *problem)
{
    struct fc_credential *out = ctx;
    if (!problem->tolerated && out->code != FC_CREDENTIAL_DATA_MODEL)
        fc_verdict(out, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_DATA_MODEL, problem->pointer,
                   problem->message);
}

enum fc_err fc_credential_check(struct fc_span bytes, const struct fc_credential_resolver *resolver,
                                uint64_t now_ms, struct fc_credential *out)
{
    struct checking c = {.resolver = resolver, .now_ms = now_ms, .out = out, .text = bytes};
    struct fc_arena arena = {0};
    struct fc_error fault = {0};
    struct fc_jwt jwt;
    if (resolver)
        c.within = *resolver;
    c.within.asked = (struct fc_credential_asked){NULL, NULL};
    *out = (struct fc_credential){0};
    if (bytes.len > FC_CONTENT_BYTES_MAX) {
        char most[12];
        snprintf(most, sizeof most, "%d", FC_CONTENT_BYTES_MAX);
        fc_verdict(out, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_LARGE, most, NULL);
        return FC_OK;
    }
    if (fc_jwt_split(bytes, &jwt)) {
        visit_token(&c, bytes, 0);
    } else {
        c.err = fc_json_view_load(&arena, bytes, true, &c.root, &fault);
        if (c.err == FC_OK)
            visit_root(&c, c.root);
    }
    fc_arena_finish(&arena);
    if (c.err == FC_E_BOUND) {
        fc_verdict(out, FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_VALUES_MANY, NULL, NULL);
        if (fault.text[0])
            fc_verdict_copy(out->why, sizeof out->why, fault.text);
        return FC_OK;
    }
    if (c.err == FC_E_JSON)
        c.err = FC_OK;
    conclude(&c);
    if (c.err == FC_OK && out->state == FC_CREDENTIAL_VERIFIED)
        c.err = fc_data_model_check(bytes, refuse_malformed, out);
    return c.err;
}
