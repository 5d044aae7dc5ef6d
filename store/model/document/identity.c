/* Derives from a document's envelope the key of its entry, its media type and its kind of proof.
 *
 * The key identifies the entry within its feed, so publishing a document again must give the same
 * key in every release. It is normally an IRI that the document has as an id (choose_key). Without
 * one, a UUID, URL or the like stands in (substitute_key). A key that is too long is replaced by
 * one with its hash (shorten_key). */
#include <string.h>

#include "store/model/document/envelope.h"
#include "store/model/document/key_rank.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/crypto.h"
#include "store/util/limits.h"
#include "store/util/url.h"

/* The searches for an id or a proof give up after this many credentials or subjects. */
enum { CREDENTIALS_TRIED = 64, SUBJECTS_TRIED = 256 };

struct chooser {
    const struct fc_envelope *envelope;
    struct fc_arena *arena;
    enum fc_err err;
};

/* Returns the primary subject, from which the key is taken, or NULL if the document has no
 * subjects. Each type has a fixed rank (key_rank.h): a service has a lower rank than its provider,
 * for example. The primary subject is the first one with the lowest rank. */
static const struct fc_envelope_part *find_main_subject(const struct fc_envelope *envelope)
{
    const struct fc_envelope_part *best = envelope->subjects.first;
    const struct fc_json_view *credential = nullptr;
    const struct fc_key_rank *credential_rank = nullptr;
    unsigned lowest = UINT8_MAX;
    for (const struct fc_envelope_part *subject = best; subject && envelope->subjects.count > 1;
         subject = subject->next) {
        const struct fc_key_rank *rank = fc_key_rank_of(subject->json);
        if (subject->credential != credential) {
            credential = subject->credential;
            credential_rank = fc_key_rank_of(credential);
        }
        /* In two cases the credential's type counts instead of the subject's. The subject may have
         * no ranked type, because before October 2022, Gaia-X put the type on the credential alone.
         * Or the credential may be a compliance credential, which names a service but does not
         * describe it. */
        if (!rank || (credential_rank && credential_rank->rank == FC_KEY_RANK_COMPLIANCE))
            rank = credential_rank;
        const unsigned order = rank ? rank->rank : (unsigned)FC_KEY_RANK_OTHER;
        if (order < lowest) {
            lowest = order;
            best = subject;
        }
    }
    return best;
}

static const char *concatenate(struct chooser *chooser, const char *head, const char *tail)
{
    char *joined = fc_arena_alloc(chooser->arena, strlen(head) + strlen(tail) + 1);
    if (!joined) {
        chooser->err = FC_E_NOMEM;
        return nullptr;
    }
    memcpy(stpcpy(joined, head), tail, strlen(tail) + 1);
    return joined;
}

/* Returns the IRI of a prefix in an object's own inline context, or NULL. */
static const char *find_prefix_iri(const struct fc_json_view *object, struct fc_span prefix)
{
    const struct fc_json_view *list = fc_json_view_get(object, "@context");
    for (const struct fc_json_view *context = fc_json_view_first(list); context;
         context = fc_json_view_after(list, context)) {
        if (context->kind != FC_JSON_OBJECT)
            continue;
        for (const struct fc_json_view *member = context->first; member; member = member->next) {
            const char *iri = fc_json_view_text(member);
            if (iri && fc_span_eq(member->name, prefix) && fc_iri_ok(iri))
                return iri;
        }
    }
    return nullptr;
}

/* Returns the id of `json` as an absolute IRI, or NULL. A prefix is expanded with the inline
 * context of `subject` (which may be NULL), of its credential, or of the root. */
static const char *id_as_iri(struct chooser *chooser, const struct fc_envelope_part *subject,
                             const struct fc_json_view *json)
{
    const char *id = fc_json_view_is_object(json) ? fc_member_id(json) : fc_json_view_text(json);
    const char *colon = id ? strchr(id, ':') : nullptr;
    if (!colon || fc_jwt_in_data_url(id).len > 0 || !fc_iri_ok(id))
        return nullptr;
    if (strncmp(colon, "://", 3) == 0)
        return id;

    const struct fc_span prefix = fc_span(id, (size_t)(colon - id));
    const char *base = subject ? find_prefix_iri(subject->json, prefix) : nullptr;
    if (!base && subject)
        base = find_prefix_iri(subject->credential, prefix);
    if (!base)
        base = find_prefix_iri(chooser->envelope->root, prefix);
    return base ? concatenate(chooser, base, colon + 1) : id;
}

/* Returns the first of these ids that is an IRI, or NULL:
 * 1. the presentation's, if there are several credentials;
 * 2. that of the primary subject's credential;
 * 3. the primary subject's;
 * 4. the presentation's;
 * 5. that of any credential, and then of any subject;
 * 6. that of the top-level object. */
static const char *choose_key(struct chooser *chooser, const struct fc_envelope_part *primary)
{
    const struct fc_envelope *envelope = chooser->envelope;
    const char *key = envelope->credentials.count > 1
                          ? id_as_iri(chooser, nullptr, envelope->presentation)
                          : nullptr;
    if (!key && primary)
        key = id_as_iri(chooser, primary, primary->credential);
    if (!key && primary)
        key = id_as_iri(chooser, primary, primary->json);
    if (!key)
        key = id_as_iri(chooser, nullptr, envelope->presentation);

    const struct fc_envelope_part *part = envelope->credentials.first;
    for (size_t i = 0; !key && part && i < CREDENTIALS_TRIED; i++, part = part->next)
        key = id_as_iri(chooser, nullptr, part->json);
    part = envelope->subjects.first;
    for (size_t i = 0; !key && part && i < SUBJECTS_TRIED; i++, part = part->next)
        key = id_as_iri(chooser, part, part->json);
    return key ? key : id_as_iri(chooser, nullptr, envelope->root);
}

/* Looser than fc_ascii_is_uuid. It decides entry keys, so it must stay as it is. */
static bool is_uuid(const char *text)
{
    return strlen(text) == 36 && text[strspn(text, "0123456789abcdefABCDEF-")] == '\0' &&
           text[8] == '-' && text[13] == '-' && text[18] == '-' && text[23] == '-';
}

/* Returns a URL, URN, DID or DOI as an IRI, else NULL: other texts with a colon are local codes. */
static const char *as_global_iri(struct chooser *chooser, const char *text)
{
    if (!text)
        return nullptr;
    /* A bare DOI, such as "10.5281/zenodo.1". */
    if (strncmp(text, "10.", 3) == 0 && strspn(text + 3, "0123456789") >= 4 && strchr(text, '/'))
        text = concatenate(chooser, "https://doi.org/", text);
    const struct fc_span span = fc_span_str(text ? text : "");
    bool is_global = text && (strstr(text, "://") || fc_ascii_begins(span, "doi:") ||
                              fc_ascii_begins(span, "urn:") || fc_ascii_begins(span, "did:"));
    return is_global && fc_iri_ok(text) ? text : nullptr;
}

/* Returns the first value in `list` that as_global_iri accepts. A value may be a string, or an
 * object that has the string in one of the members below. */
static const char *first_global_iri(struct chooser *chooser, const struct fc_json_view *list)
{
    static const char *const members[] = {"@id", "@value", "url", "value"};
    const char *name = nullptr;
    for (const struct fc_json_view *item = fc_json_view_first(list); item && !name;
         item = fc_json_view_after(list, item)) {
        name = as_global_iri(chooser, fc_json_view_text(item));
        for (size_t i = 0; !name && i < sizeof members / sizeof members[0]; i++)
            name = as_global_iri(chooser, fc_json_view_text(fc_member_named(item, members[i])));
    }
    return name;
}

static bool has_any_member(const struct fc_json_view *object, const char *const *names)
{
    for (; *names; names++)
        if (fc_json_view_get(object, *names))
            return true;
    return false;
}

/* Whether a subject is a ProductOffering of TM Forum's catalogue API (TMF620). Such an object need
 * not state its class, so it is also recognised by its members or its URL. Prices and sold products
 * have some of the same members, and are ruled out by `other_members`. */
static bool is_product_offering(const struct fc_json_view *subject)
{
    static const char *const offering_members[] = {
        "productOfferingPrice", "productOfferingTerm", "bundledProductOffering",
        "productSpecification", "isSellable",          nullptr};
    static const char *const other_members[] = {"priceType", "productOffering", nullptr};
    if (!fc_json_view_is_object(subject) || has_any_member(subject, other_members))
        return false;
    const char *address = fc_json_view_text(fc_json_view_get(subject, "href"));
    return has_any_member(subject, offering_members) ||
           fc_member_has_type(subject, "ProductOffering") ||
           (address && strcasestr(address, "/productOffering/"));
}

/* Makes a URN from a TM Forum offering's id, which is often just a number in its provider's
 * catalogue. */
static const char *product_offering_key(struct chooser *chooser, const struct fc_json_view *subject)
{
    const struct fc_json_view *id = fc_json_view_get(subject, "id");
    if (!id || (id->kind != FC_JSON_TEXT && id->kind != FC_JSON_INT) || id->text.len == 0)
        return nullptr;
    struct fc_buf encoded = {};
    fc_percent_encode(id->text, &encoded);
    fc_buf_append(&encoded, "", 1);
    const char *key = nullptr;
    if (encoded.failed)
        chooser->err = FC_E_NOMEM;
    else
        key = concatenate(chooser, "urn:fedcat:product-offering:", (const char *)encoded.data);
    fc_buf_finish(&encoded);
    return key;
}

/* Finds a key for a document in which no id is an IRI. A UUID comes first, because the "url" of a
 * CKAN dataset is its source, which other datasets share. */
static void substitute_key(struct chooser *chooser, const struct fc_json_view *subject,
                           struct fc_statements *out)
{
    static const struct {
        const char *name, *source;
    } members[] = {{"url", "URL"}, {"href", "URL"}, {"identifier", "identifier"}};
    const char *id = fc_member_id(subject);
    const char *key = id && is_uuid(id) ? concatenate(chooser, "urn:uuid:", id) : nullptr;
    const char *source = "UUID";
    for (size_t i = 0; !key && i < sizeof members / sizeof members[0]; i++) {
        key = first_global_iri(chooser, fc_member_named(subject, members[i].name));
        source = members[i].source;
    }
    if (!key && out->is_product_offering) {
        key = product_offering_key(chooser, subject);
        source = "local id";
    }
    out->key = key;
    out->key_substitute = key ? source : nullptr;
}

/* Replaces a key that is too long with the subject's IRI, followed by a hash of the long key. The
 * key is left unchanged if there is no credential, or no subject IRI that is short enough.
 *
 * Some issuers use the path where they store a credential as its id. The id is signed, so the
 * publisher cannot shorten it. */
static void shorten_key(struct chooser *chooser, const struct fc_envelope_part *primary,
                        struct fc_statements *out)
{
    enum { HASH_DIGITS = 16 };
    char suffix[1 + HASH_DIGITS + 1];
    const char *subject =
        primary && primary->credential ? id_as_iri(chooser, primary, primary->json) : nullptr;
    if (!subject || strlen(subject) + 1 + HASH_DIGITS > FC_KEY_BYTES_MAX)
        return;
    const struct fc_hash hash = fc_hash("fedcat.id.1", fc_span_str(out->key));
    suffix[0] = strchr(subject, '#') ? '-' : '#'; /* an IRI can have only one "#" */
    fc_hex(hash.b, HASH_DIGITS / 2, suffix + 1);
    out->overlong_id_bytes = strlen(out->key);
    out->key = concatenate(chooser, subject, suffix);
}

static const char *embedded_proof_kind(const struct fc_json_view *object)
{
    const struct fc_json_view *proof = fc_json_view_first(fc_member_named(object, "proof"));
    if (!fc_json_view_is_object(proof))
        return nullptr;
    return fc_member_has_type(proof, "JsonWebSignature2020") ? "jws-2020" : "data-integrity";
}

/* Names the way in which the document is signed. "enveloped" is a JWT in a data: URL within JSON,
 * and "jwt" is any other JWT. Without JWTs, the first "proof" member found decides. It is sought in
 * the primary subject's credential, and then in the presentation or, if there is none, in the other
 * credentials. */
static const char *proof_kind_of(const struct fc_envelope *envelope,
                                 const struct fc_envelope_part *primary)
{
    if (envelope->has_jwt_data_url && !envelope->is_bare_jwt)
        return "enveloped";
    if (envelope->is_bare_jwt || envelope->has_jwt_string)
        return "jwt";
    const char *proof = primary ? embedded_proof_kind(primary->credential) : nullptr;
    if (!proof)
        proof = embedded_proof_kind(envelope->presentation);
    const struct fc_envelope_part *part =
        envelope->presentation ? nullptr : envelope->credentials.first;
    for (size_t i = 0; !proof && part && i < CREDENTIALS_TRIED; i++, part = part->next)
        proof = embedded_proof_kind(part->json);
    return proof ? proof : "none";
}

/* Whether an item of "@context" has the URL of the W3C's DID context. Objects are searched `levels`
 * deep. */
static bool mentions_did_context(const struct fc_json_view *value, unsigned levels)
{
    if (value->kind == FC_JSON_TEXT)
        return strstr(fc_json_view_text(value), "ns/did/") != nullptr;
    if (value->kind != FC_JSON_OBJECT || levels == 0)
        return false;
    for (const struct fc_json_view *member = value->first; member; member = member->next)
        if (mentions_did_context(member, levels - 1))
            return true;
    return false;
}

static bool looks_like_did_document(const struct fc_json_view *root)
{
    const char *id = fc_member_id(root);
    if (!id || strncmp(id, "did:", 4) != 0)
        return false;
    const struct fc_json_view *list = fc_json_view_get(root, "@context");
    for (const struct fc_json_view *item = fc_json_view_first(list); item;
         item = fc_json_view_after(list, item)) {
        if (mentions_did_context(item, 1))
            return true;
    }
    return fc_member_named(root, "verificationMethod") || fc_member_named(root, "assertionMethod");
}

/* Whether the root has a JSON-LD keyword. Expanded JSON-LD is an array without a context, so its
 * first item is checked. */
static bool has_keyword(const struct fc_json_view *root)
{
    const struct fc_json_view *node = fc_json_view_first(root);
    const struct fc_json_view *member = fc_json_view_is_object(node) ? node->first : nullptr;
    while (member && member->name.data[0] != '@')
        member = member->next;
    return member != nullptr;
}

static const char *media_type_of(const struct fc_envelope *envelope, bool is_did_document)
{
    const struct fc_json_view *root = envelope->root;
    const bool has_context = fc_json_view_get(root, "@context") != nullptr;
    if (envelope->is_bare_jwt && envelope->has_sd_jwt)
        return envelope->presentation ? "application/vp+sd-jwt" : "application/vc+sd-jwt";
    if (envelope->is_bare_jwt)
        return envelope->presentation ? "application/vp+jwt" : "application/vc+jwt";
    if (is_did_document)
        return has_context ? "application/did+ld+json" : "application/did+json";
    if (has_context &&
        (envelope->presentation == root || fc_member_has_type(root, "VerifiablePresentation") ||
         fc_member_has_type(root, "EnvelopedVerifiablePresentation"))) {
        return "application/vp+ld+json";
    }
    if (has_context && (fc_member_named(root, "credentialSubject") ||
                        fc_member_has_type(root, "EnvelopedVerifiableCredential"))) {
        return "application/vc+ld+json";
    }
    return has_keyword(root) ? "application/ld+json" : "application/json";
}

enum fc_err fc_envelope_identify(const struct fc_envelope *envelope, struct fc_arena *arena,
                                 struct fc_statements *out)
{
    struct chooser chooser = {envelope, arena, FC_OK};
    const struct fc_envelope_part *primary = find_main_subject(envelope);
    out->is_did_document = looks_like_did_document(envelope->root);
    out->media_type = media_type_of(envelope, out->is_did_document);
    out->proof = proof_kind_of(envelope, primary);
    out->key = choose_key(&chooser, primary);

    const struct fc_json_view *subject = primary ? primary->json : envelope->root;
    out->is_product_offering = is_product_offering(subject);
    if (!out->key && fc_json_view_is_object(subject))
        substitute_key(&chooser, subject, out);
    if (out->key && strlen(out->key) > FC_KEY_BYTES_MAX)
        shorten_key(&chooser, primary, out);
    return chooser.err;
}
