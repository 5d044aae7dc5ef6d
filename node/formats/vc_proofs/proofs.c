#include "node/formats/vc_proofs/proofs.h"

#include <string.h>

#include "node/formats/vc_jwt/verdict.h"
#include "node/formats/vc_proofs/internal.h"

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

static const char *identifier(struct fc_proofs *of, const char *name)
{
    const struct fc_json_view *value = fc_json_view_get(of->document, name);
    bool within = value && value->kind == FC_JSON_OBJECT;
    return fc_proofs_text(of, within ? fc_json_view_get(value, "id") : value);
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
        enum fc_err err = fc_proofs_judge(of, of->proofs[i], &signer, &one);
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
    struct fc_json_fault fault;
    *out = (struct fc_credential){0};
    if (asked)
        of.asked = *asked;
    enum fc_err err = fc_json_view_read(&of.arena, document, NULL, &of.document, &fault);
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
