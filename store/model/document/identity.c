/* What an envelope says about its document: the key of its entry, its media type and its proof. */
#include <string.h>

#include "store/model/document/envelope.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/crypto.h"
#include "store/util/limits.h"
#include "store/util/url.h"

enum { CREDENTIALS_TRIED = 64, SUBJECTS_TRIED = 256 };

struct chooser {
    const struct fc_envelope *envelope;
    struct fc_arena *arena;
    enum fc_err err;
};

/* The subject that the key comes from; NULL: there is none. */
static const struct fc_envelope_part *main_subject(const struct fc_envelope *envelope)
{
    const struct fc_envelope_part *best = envelope->subjects.first;
    const struct fc_json_view *credential = NULL;
    const struct fc_key_rank *stated = NULL;
    unsigned lowest = UINT8_MAX;
    for (const struct fc_envelope_part *s = best; s && envelope->subjects.count > 1; s = s->next) {
        const struct fc_key_rank *rank = fc_key_rank_of(s->json);
        if (s->credential != credential) {
            credential = s->credential;
            stated = fc_key_rank_of(credential);
        }
        /* A credential about compliance is none about the service, though it names one; and
         * before 2022-10 the type was on the credential alone. */
        if (!rank || (stated && stated->rank == FC_KEY_RANK_COMPLIANCE))
            rank = stated;
        if ((rank ? rank->rank : (unsigned)FC_KEY_RANK_OTHER) < lowest) {
            lowest = rank ? rank->rank : FC_KEY_RANK_OTHER;
            best = s;
        }
    }
    return best;
}

static const char *join(struct chooser *c, const char *head, const char *tail)
{
    char *joined = fc_arena_take(c->arena, strlen(head) + strlen(tail) + 1);
    if (!joined) {
        c->err = FC_E_NOMEM;
        return NULL;
    }
    memcpy(stpcpy(joined, head), tail, strlen(tail) + 1);
    return joined;
}

/* The IRI of a prefix in an object's own inline context; NULL: it has none. */
static const char *prefix_in(const struct fc_json_view *object, struct fc_span prefix)
{
    const struct fc_json_view *list = fc_json_view_get(object, "@context");
    for (const struct fc_json_view *context = fc_json_view_first(list); context;
         context = fc_json_view_after(list, context)) {
        for (const struct fc_json_view *m = context->kind == FC_JSON_OBJECT ? context->first : NULL;
             m; m = m->next) {
            const char *iri = fc_json_view_text(m);
            if (iri && fc_span_eq(m->name, prefix) && fc_iri_ok(iri))
                return iri;
        }
    }
    return NULL;
}

/* The id of an object as an absolute IRI, or NULL. `subject` may be NULL. */
static const char *iri_of(struct chooser *c, const struct fc_envelope_part *subject,
                          const struct fc_json_view *json)
{
    const char *id = fc_json_view_is_object(json) ? fc_member_id(json) : fc_json_view_text(json);
    const char *colon = id ? strchr(id, ':') : NULL;
    if (!colon || fc_jwt_in_data_url(id).len > 0 || !fc_iri_ok(id))
        return NULL;
    if (strncmp(colon, "://", 3) == 0)
        return id;
    const struct fc_span prefix = fc_span(id, (size_t)(colon - id));
    const char *base = subject ? prefix_in(subject->json, prefix) : NULL;
    if (!base && subject)
        base = prefix_in(subject->credential, prefix);
    if (!base)
        base = prefix_in(c->envelope->root, prefix);
    return base ? join(c, base, colon + 1) : id;
}

/* The credential's own id, else its subject's. Several credentials: the presentation's id first. */
static const char *choose_key(struct chooser *c, const struct fc_envelope_part *main)
{
    const struct fc_envelope *envelope = c->envelope;
    const char *key =
        envelope->credentials.count > 1 ? iri_of(c, NULL, envelope->presentation) : NULL;
    if (!key && main)
        key = iri_of(c, main, main->credential);
    if (!key && main)
        key = iri_of(c, main, main->json);
    if (!key)
        key = iri_of(c, NULL, envelope->presentation);
    const struct fc_envelope_part *part = envelope->credentials.first;
    for (size_t i = 0; !key && part && i < CREDENTIALS_TRIED; i++, part = part->next)
        key = iri_of(c, NULL, part->json);
    part = envelope->subjects.first;
    for (size_t i = 0; !key && part && i < SUBJECTS_TRIED; i++, part = part->next)
        key = iri_of(c, part, part->json);
    return key ? key : iri_of(c, NULL, envelope->root);
}

/* Looser than fc_ascii_is_uuid. It decides entry keys, so it must stay as it is. */
static bool is_uuid(const char *text)
{
    return strlen(text) == 36 && text[strspn(text, "0123456789abcdefABCDEF-")] == '\0' &&
           text[8] == '-' && text[13] == '-' && text[18] == '-' && text[23] == '-';
}

/* A URL, URN, DID or DOI, as an IRI. Other texts with a colon are local codes. */
static const char *global_name(struct chooser *c, const char *text)
{
    if (!text)
        return NULL;
    if (strncmp(text, "10.", 3) == 0 && strspn(text + 3, "0123456789") >= 4 && strchr(text, '/'))
        text = join(c, "https://doi.org/", text);
    const struct fc_span span = fc_span_str(text ? text : "");
    bool global = text && (strstr(text, "://") || fc_ascii_begins(span, "doi:") ||
                           fc_ascii_begins(span, "urn:") || fc_ascii_begins(span, "did:"));
    return global && fc_iri_ok(text) ? text : NULL;
}

static const char *global_name_in(struct chooser *c, const struct fc_json_view *list)
{
    static const char *const members[] = {"@id", "@value", "url", "value"};
    const char *name = NULL;
    for (const struct fc_json_view *v = fc_json_view_first(list); v && !name;
         v = fc_json_view_after(list, v)) {
        name = global_name(c, fc_json_view_text(v));
        for (size_t i = 0; !name && i < sizeof members / sizeof members[0]; i++)
            name = global_name(c, fc_json_view_text(fc_member_named(v, members[i])));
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

/* TM Forum's APIs (TMF620) may leave the class out. Prices and sold products have some of an
 * offering's members too. */
static bool is_product_offering(const struct fc_json_view *subject)
{
    static const char *const own[] = {
        "productOfferingPrice", "productOfferingTerm", "bundledProductOffering",
        "productSpecification", "isSellable",          NULL};
    static const char *const foreign[] = {"priceType", "productOffering", NULL};
    if (!fc_json_view_is_object(subject) || has_any_member(subject, foreign))
        return false;
    const char *address = fc_json_view_text(fc_json_view_get(subject, "href"));
    return has_any_member(subject, own) || fc_member_has_type(subject, "ProductOffering") ||
           (address && strcasestr(address, "/productOffering/"));
}

/* An offering's id is often just a number of its provider's catalogue. */
static const char *product_offering_key(struct chooser *c, const struct fc_json_view *subject)
{
    const struct fc_json_view *id = fc_json_view_get(subject, "id");
    if (!id || (id->kind != FC_JSON_TEXT && id->kind != FC_JSON_INT) || id->text.len == 0)
        return NULL;
    struct fc_buf encoded = {0};
    fc_percent_encode(id->text, &encoded);
    fc_buf_append(&encoded, "", 1);
    c->err = encoded.failed ? FC_E_NOMEM : c->err;
    const char *key =
        encoded.failed ? NULL : join(c, "urn:fedcat:product-offering:", (const char *)encoded.data);
    fc_buf_finish(&encoded);
    return key;
}

/* For a document without any IRI as an id. A UUID comes first, because the "url" of a CKAN dataset
 * is its source, which other datasets share. */
static void substitute_key(struct chooser *c, const struct fc_json_view *subject,
                           struct fc_statements *out)
{
    static const struct {
        const char *name, *source;
    } members[] = {{"url", "URL"}, {"href", "URL"}, {"identifier", "identifier"}};
    const char *id = fc_member_id(subject);
    const char *key = id && is_uuid(id) ? join(c, "urn:uuid:", id) : NULL;
    const char *source = "UUID";
    for (size_t i = 0; !key && i < sizeof members / sizeof members[0]; i++) {
        key = global_name_in(c, fc_member_named(subject, members[i].name));
        source = members[i].source;
    }
    if (!key && out->is_product_offering) {
        key = product_offering_key(c, subject);
        source = "local id";
    }
    out->key = key;
    out->key_substitute = key ? source : NULL;
}

/* Some issuers make ids of the paths where they store credentials, and an id is signed, so nobody
 * can shorten it. Such an entry gets its subject's IRI and the id's hash as its key. */
static void shorten_key(struct chooser *c, const struct fc_envelope_part *main,
                        struct fc_statements *out)
{
    enum { DIGITS = 16 };
    char digits[1 + DIGITS + 1];
    const char *subject = main && main->credential ? iri_of(c, main, main->json) : NULL;
    if (!subject || strlen(subject) + 1 + DIGITS > FC_KEY_BYTES_MAX)
        return;
    const struct fc_hash hash = fc_hash("fedcat.id.1", fc_span_str(out->key));
    digits[0] = strchr(subject, '#') ? '-' : '#';
    fc_hex(hash.b, DIGITS / 2, digits + 1);
    out->id_bytes = strlen(out->key);
    out->key = join(c, subject, digits);
}

static const char *proof_in(const struct fc_json_view *object)
{
    const struct fc_json_view *proof = fc_json_view_first(fc_member_named(object, "proof"));
    if (!fc_json_view_is_object(proof))
        return NULL;
    return fc_member_has_type(proof, "JsonWebSignature2020") ? "jws-2020" : "data-integrity";
}

static const char *proof_of(const struct fc_envelope *envelope, const struct fc_envelope_part *main)
{
    if (envelope->enveloped && !envelope->bare_jwt)
        return "enveloped";
    if (envelope->bare_jwt || envelope->jwt)
        return "jwt";
    const char *proof = main ? proof_in(main->credential) : NULL;
    if (!proof)
        proof = proof_in(envelope->presentation);
    const struct fc_envelope_part *part =
        envelope->presentation ? NULL : envelope->credentials.first;
    for (size_t i = 0; !proof && part && i < CREDENTIALS_TRIED; i++, part = part->next)
        proof = proof_in(part->json);
    return proof ? proof : "none";
}

static bool names_did_context(const struct fc_json_view *value, unsigned levels)
{
    if (value->kind == FC_JSON_TEXT)
        return strstr(fc_json_view_text(value), "ns/did/") != NULL;
    for (const struct fc_json_view *m = value->kind == FC_JSON_OBJECT ? value->first : NULL;
         m && levels > 0; m = m->next) {
        if (names_did_context(m, levels - 1))
            return true;
    }
    return false;
}

static bool is_did(const struct fc_json_view *root)
{
    const char *id = fc_member_id(root);
    if (!id || strncmp(id, "did:", 4) != 0)
        return false;
    const struct fc_json_view *list = fc_json_view_get(root, "@context");
    for (const struct fc_json_view *v = fc_json_view_first(list); v;
         v = fc_json_view_after(list, v)) {
        if (names_did_context(v, 1))
            return true;
    }
    return fc_member_named(root, "verificationMethod") || fc_member_named(root, "assertionMethod");
}

/* Expanded JSON-LD is an array, and has no context. */
static bool has_keyword(const struct fc_json_view *root)
{
    const struct fc_json_view *node = fc_json_view_first(root);
    const struct fc_json_view *m = fc_json_view_is_object(node) ? node->first : NULL;
    while (m && m->name.data[0] != '@')
        m = m->next;
    return m != NULL;
}

static const char *media_type_of(const struct fc_envelope *envelope, bool did)
{
    const struct fc_json_view *root = envelope->root;
    const bool context = fc_json_view_get(root, "@context") != NULL;
    if (envelope->bare_jwt && envelope->selective)
        return envelope->presentation ? "application/vp+sd-jwt" : "application/vc+sd-jwt";
    if (envelope->bare_jwt)
        return envelope->presentation ? "application/vp+jwt" : "application/vc+jwt";
    if (did)
        return context ? "application/did+ld+json" : "application/did+json";
    if (context &&
        (envelope->presentation == root || fc_member_has_type(root, "VerifiablePresentation") ||
         fc_member_has_type(root, "EnvelopedVerifiablePresentation"))) {
        return "application/vp+ld+json";
    }
    if (context && (fc_member_named(root, "credentialSubject") ||
                    fc_member_has_type(root, "EnvelopedVerifiableCredential"))) {
        return "application/vc+ld+json";
    }
    return has_keyword(root) ? "application/ld+json" : "application/json";
}

enum fc_err fc_envelope_identify(const struct fc_envelope *envelope, struct fc_arena *arena,
                                 struct fc_statements *out)
{
    struct chooser c = {envelope, arena, FC_OK};
    const struct fc_envelope_part *main = main_subject(envelope);
    out->did = is_did(envelope->root);
    out->media_type = media_type_of(envelope, out->did);
    out->proof = proof_of(envelope, main);
    out->key = choose_key(&c, main);
    const struct fc_json_view *subject = main ? main->json : envelope->root;
    out->is_product_offering = is_product_offering(subject);
    if (!out->key && fc_json_view_is_object(subject))
        substitute_key(&c, subject, out);
    if (out->key && strlen(out->key) > FC_KEY_BYTES_MAX)
        shorten_key(&c, main, out);
    return c.err;
}
