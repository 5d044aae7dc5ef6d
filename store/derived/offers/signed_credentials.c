/* fc_envelope_open parses a document and decodes its JWTs. The resulting envelope lists the
 * credentials that it found, and the JSON documents (`texts`) that it found them in: the document
 * itself, and the payload of each JWT. This file computes each credential's digest. It then checks
 * whether the presentations that wrap the credentials state anything more. */
#include "store/derived/offers/signed_credentials.h"

#include "store/model/document/envelope.h"
#include "store/model/document/text.h"
#include "store/util/json/base64.h"
#include "store/util/json/jcs.h"

static const char *identifier_of(const struct fc_json_view *value)
{
    return fc_json_view_is_object(value) ? fc_member_id(value) : fc_json_view_text(value);
}

/* Parses a JWT's payload as it was signed. The envelope's copy will not do, because the JWT's
 * claims have been merged into it. Returns FC_E_FORMAT for an SD-JWT. */
static enum fc_err load_payload(struct fc_span token, struct fc_arena *arena, struct fc_buf *text,
                                const struct fc_json_view **payload)
{
    struct fc_jwt jwt;
    if (!fc_jwt_split(token, &jwt) || jwt.disclosures.data)
        return FC_E_FORMAT;
    const enum fc_err err = fc_base64url_decode(jwt.payload, text);
    if (err != FC_OK)
        return err;
    return fc_json_view_load(arena, fc_buf_span(text), true, payload, nullptr);
}

/* Computes a credential's digest, and reads its id and issuer. `text` is scratch space. */
static enum fc_err read_credential(const struct fc_envelope_part *part, struct fc_arena *arena,
                                   struct fc_buf *text, struct fc_signed_credential *out)
{
    const struct fc_json_view *signed_json = part->json;
    struct fc_error error;
    *out = (struct fc_signed_credential){.bytes = part->token, .is_token = part->token.len > 0};
    fc_buf_clear(text);
    enum fc_err err = out->is_token ? load_payload(part->token, arena, text, &signed_json) : FC_OK;
    fc_buf_clear(text);
    if (err == FC_OK)
        err = fc_jcs_write_view(signed_json, text, &error);
    if (err != FC_OK)
        return err;

    /* `claims` is NULL unless the credential is a JWT. Looking up a member of NULL gives NULL. */
    const struct fc_json_view *claims = out->is_token ? signed_json : nullptr;
    out->json = fc_json_view_is_object(fc_json_view_get(claims, "vc"))
                    ? fc_json_view_get(claims, "vc")
                    : signed_json;
    out->digest = fc_sha256(fc_buf_span(text));

    out->id = fc_member_id(out->json);
    if (!out->id)
        out->id = fc_json_view_text(fc_json_view_get(claims, "jti"));
    out->issuer = identifier_of(fc_json_view_get(out->json, "issuer"));
    if (!out->issuer)
        out->issuer = identifier_of(fc_json_view_get(claims, "iss"));
    if (!out->is_token)
        out->bytes = fc_span(fc_arena_copy(arena, fc_buf_span(text)), text->len);
    return out->bytes.data ? FC_OK : FC_E_NOMEM;
}

/* -- what surrounds them ----------------------------------------------------------------------- */

static bool is_scalar(const struct fc_json_view *value)
{
    return !fc_json_view_is_object(value) && !fc_json_view_is_array(value);
}

/* Whether a term of a JSON-LD context only defines a namespace prefix. */
static bool is_prefix_definition(const struct fc_json_view *term)
{
    return fc_json_view_text(term) && term->name.data[0] != '@' &&
           (fc_span_ends(term->text, "/") || fc_span_ends(term->text, "#"));
}

static bool all_members_pass(const struct fc_json_view *object,
                             bool (*test)(const struct fc_json_view *member))
{
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        if (!test(member))
            return false;
    return true;
}

/* Whether a value of a presentation's member is mere metadata, which cannot describe an offer. That
 * is a scalar under one of the names below, a context that only defines prefixes, or a proof with
 * no id and nothing nested. */
static bool is_wrapper_metadata(const struct fc_json_view *member, const struct fc_json_view *value)
{
    static const char *const names[] = {
        "@context", "@id",       "id",         "@type",        "type", "holder",
        "issuer",   "validFrom", "validUntil", "issuanceDate", "iss",  "sub",
        "aud",      "jti",       "nbf",        "exp",          "iat",  "expirationDate",
        "nonce",    nullptr};
    if (!fc_json_view_is_object(value))
        return is_scalar(value) && fc_span_is_one_of(member->name, names);
    if (fc_span_eq(member->name, fc_span_str("@context")))
        return all_members_pass(value, is_prefix_definition);
    return fc_span_eq(member->name, fc_span_str("proof")) && !fc_member_id(value) &&
           all_members_pass(value, is_scalar);
}

/* No digest covers a presentation, so it must state nothing that an offer's description could use.
 */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the nesting of JSON */
static bool adds_nothing(const struct fc_envelope *envelope, const struct fc_json_view *json)
{
    /* A credential is covered by its own digest. Anything else is a wrapper, which may contain only
     * credentials and metadata. */
    for (const struct fc_envelope_part *part = envelope->credentials.first; part; part = part->next)
        if (part->json == json)
            return true;
    if (!fc_json_view_is_object(json))
        return is_scalar(json);
    for (const struct fc_json_view *member = json->first; member; member = member->next) {
        const bool holds_credentials =
            fc_span_eq(member->name, fc_span_str("verifiableCredential"));
        for (const struct fc_json_view *value = fc_json_view_first(member); value;
             value = fc_json_view_after(member, value)) {
            if (holds_credentials && !adds_nothing(envelope, value))
                return false;
            if (!holds_credentials && !is_wrapper_metadata(member, value))
                return false;
        }
    }
    return true;
}

/* Whether the document states nothing outside its credentials, and has no SD-JWT. */
static bool has_only_credentials(const struct fc_envelope *envelope)
{
    for (const struct fc_envelope_part *text = envelope->texts.first; text; text = text->next)
        if (!adds_nothing(envelope, text->json))
            return false;
    return !envelope->has_sd_jwt;
}

enum fc_err fc_signed_credentials_read(struct fc_span document, struct fc_arena *arena,
                                       struct fc_signed_credentials *out)
{
    struct fc_envelope envelope;
    struct fc_buf text = {};
    *out = (struct fc_signed_credentials){};
    enum fc_err err = fc_envelope_open(document, true, arena, &envelope, nullptr);
    if (err != FC_OK || envelope.credentials.count == 0 ||
        envelope.credentials.count > FC_SIGNED_CREDENTIALS_MAX)
        return err == FC_E_NOMEM ? err : FC_OK;

    struct fc_signed_credential *items =
        fc_arena_alloc(arena, envelope.credentials.count * sizeof *items);
    err = items ? FC_OK : FC_E_NOMEM;
    /* A credential that cannot be read is skipped, which makes the result incomplete. */
    for (const struct fc_envelope_part *part = envelope.credentials.first;
         part && err != FC_E_NOMEM; part = part->next) {
        err = read_credential(part, arena, &text, &items[out->count]);
        if (err == FC_OK)
            out->count++;
    }
    fc_buf_finish(&text);
    out->items = items;
    out->complete = out->count == envelope.credentials.count && has_only_credentials(&envelope);
    return err == FC_E_NOMEM ? err : FC_OK;
}

const struct fc_signed_credential *fc_signed_credentials_find(struct fc_signed_credentials all,
                                                              const struct fc_hash *digest)
{
    for (uint32_t i = 0; i < all.count; i++)
        if (fc_hash_eq(&all.items[i].digest, digest))
            return &all.items[i];
    return nullptr;
}
