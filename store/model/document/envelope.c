/* Unwraps a document recursively, down to its subjects.
 *
 * In the W3C's Verifiable Credentials, a presentation lists credentials ("verifiableCredential"),
 * and a credential has subjects ("credentialSubject"). Here a "verifiable" is either of the two. It
 * may be written as a JSON object, as a JWT in a string, or "enveloped": as a JWT in a data: URL,
 * which is usually the id of an object. In a document without credentials, the top-level nodes are
 * the subjects. */
#include "store/model/document/envelope.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "store/model/document/key_rank.h"
#include "store/model/document/sd_jwt.h"
#include "store/model/document/text.h"
#include "store/util/date.h"
#include "store/util/json/base64.h"
#include "store/util/limits.h"
#include "store/util/text/yaml.h"

enum {
    CATALOGUE_LEVELS = 6, /* how deeply catalogues may be nested in catalogues */
    /* The limit on JWTs is enforced as a budget. A JWT costs two units, for its header and its
     * payload. The outer JSON, a JWT's disclosures and a subject that is only an id cost one unit
     * each. */
    BUDGET_UNITS = 2 * FC_ENVELOPE_TOKENS_MAX + 1,
    UNITS_TO_OPEN_JWT = 5, /* another JWT is opened only if this many units are left */
};

struct opener {
    struct fc_envelope *envelope;
    struct fc_arena *arena;
    struct fc_error *error;
    bool strict;         /* reject duplicate member names and U+0000 */
    size_t budget_spent; /* how many of BUDGET_UNITS are used up */
    enum fc_err err;     /* the first failure */
};

__attribute__((format(printf, 3, 4))) static void fail(struct opener *opener, enum fc_err err,
                                                       const char *format, ...)
{
    if (opener->err != FC_OK)
        return;
    va_list args;
    va_start(args, format);
    opener->err = fc_error_vset(opener->error, err, format, args);
    va_end(args);
}

static void append_part(struct opener *opener, struct fc_envelope_parts *parts,
                        const struct fc_json_view *json, const struct fc_json_view *credential)
{
    struct fc_envelope_part *part = fc_arena_alloc(opener->arena, sizeof *part);
    if (!part) {
        fail(opener, FC_E_NOMEM, "out of memory");
        return;
    }
    *part = (struct fc_envelope_part){.json = json, .credential = credential};
    if (parts->last)
        parts->last->next = part;
    else
        parts->first = part;
    parts->last = part;
    parts->count++;
}

/* `where` names the part of a JWT in error messages, and is NULL for the document itself. */
static const struct fc_json_view *parse_json(struct opener *opener, struct fc_span text,
                                             const char *where)
{
    const struct fc_json_view *root = nullptr;
    struct fc_error error;
    enum fc_err err = fc_json_view_load(opener->arena, text, opener->strict, &root, &error);
    opener->budget_spent++;
    if (err != FC_OK && !where && opener->error) {
        opener->error->line = error.line;
        opener->error->column = error.column;
    }
    if (err != FC_OK)
        fail(opener, err, "%s%s%s", where ? where : "", where ? ": " : "", error.text);
    return root;
}

static const struct fc_json_view *parse_jwt_part(struct opener *opener, struct fc_span part,
                                                 const char *where)
{
    struct fc_buf bytes = {};
    const struct fc_json_view *root = nullptr;
    enum fc_err err = fc_base64url_decode(part, &bytes);
    if (err != FC_OK)
        fail(opener, err == FC_E_NOMEM ? err : FC_E_JSON, "%s: not base64url", where);
    else
        root = parse_json(opener, fc_buf_span(&bytes), where);
    fc_buf_finish(&bytes);
    if (root && !fc_json_view_is_object(root)) {
        fail(opener, FC_E_JSON, "%s: not an object", where);
        return nullptr;
    }
    return root;
}

/* Adds a member, unless `value` is NULL or the verifiable already has a member of that name. */
static void add_if_absent(struct opener *opener, const struct fc_json_view *verifiable,
                          const char *name, const struct fc_json_view *value)
{
    if (fc_member_add_if_absent(opener->arena, verifiable, name, value) != FC_OK)
        fail(opener, FC_E_NOMEM, "out of memory");
}

/* Like add_if_absent, but converts a JWT's Unix time to the date and time that a credential
 * uses. */
static void add_time_if_absent(struct opener *opener, const struct fc_json_view *verifiable,
                               const char *name, const struct fc_json_view *seconds)
{
    enum { INT64_DIGITS = 19 };
    if (!seconds || seconds->kind != FC_JSON_INT || seconds->text.len > INT64_DIGITS)
        return;
    char *text = fc_arena_alloc(opener->arena, FC_DATE_TEXT_BYTES);
    if (!text) {
        fail(opener, FC_E_NOMEM, "out of memory");
        return;
    }
    fc_time_text(strtoll((const char *)seconds->text.data, nullptr, 10), text);
    const struct fc_json_view value = {.kind = FC_JSON_TEXT, .text = fc_span_str(text)};
    add_if_absent(opener, verifiable, name, text[0] ? &value : nullptr);
}

/* Fills in from the JWT's claims what the credential leaves out (VC 1.1 section 6.3.1, RFC
 * 7519). */
static void merge_claims(struct opener *opener, const struct fc_json_view *verifiable,
                         const struct fc_json_view *header, const struct fc_json_view *payload)
{
    if (!fc_member_id(verifiable))
        add_if_absent(opener, verifiable, "id", fc_json_view_get(payload, "jti"));
    add_if_absent(opener, verifiable, "issuer", fc_json_view_get(payload, "iss"));
    add_if_absent(opener, verifiable, "issuer", fc_json_view_get(header, "iss"));
    if (!fc_member_named(verifiable, "issuanceDate"))
        add_time_if_absent(opener, verifiable, "validFrom", fc_json_view_get(payload, "nbf"));
    if (!fc_member_named(verifiable, "expirationDate"))
        add_time_if_absent(opener, verifiable, "validUntil", fc_json_view_get(payload, "exp"));
}

/* Inserts the claims that an SD-JWT discloses (sd_jwt.h) into its payload. Invalid disclosures
 * (FC_E_DENIED) and an unsupported hash (FC_E_UNKNOWN) are reported as a malformed document. */
static void disclose(struct opener *opener, const struct fc_json_view *payload, struct fc_span text)
{
    enum fc_err err = fc_sd_jwt_disclose(opener->arena, payload, text);
    opener->envelope->has_sd_jwt = true;
    /* Each disclosure ends with a tilde. If there are any, they cost one unit together. */
    if (text.len > 0 && memchr(text.data, '~', text.len))
        opener->budget_spent++;
    if (err != FC_OK) {
        fail(opener, err == FC_E_DENIED || err == FC_E_UNKNOWN ? FC_E_JSON : err,
             "disclosures of an SD-JWT: %s",
             err == FC_E_UNKNOWN ? "not hashed with sha-256"
                                 : "one is malformed or does not belong to this JWT");
    }
}

static void open_verifiable(struct opener *opener, const struct fc_json_view *value,
                            unsigned depth);

/* Decodes a JWT, lists the verifiable in it as a JSON-LD document, and unwraps that further.
 * `depth` counts the wrappers opened so far. */
static void open_jwt(struct opener *opener, struct fc_span token, unsigned depth)
{
    struct fc_jwt jwt;
    if (!fc_jwt_split(token, &jwt)) {
        fail(opener, FC_E_JSON, "an enveloped credential is not a compact JWT");
        return;
    }
    if (opener->budget_spent + UNITS_TO_OPEN_JWT > BUDGET_UNITS) {
        fail(opener, FC_E_BOUND, "more than %d JWTs in one document", FC_ENVELOPE_TOKENS_MAX);
        return;
    }

    const struct fc_json_view *header = parse_jwt_part(opener, jwt.header, "header of a JWT");
    const struct fc_json_view *payload =
        header ? parse_jwt_part(opener, jwt.payload, "payload of a JWT") : nullptr;
    if (payload && jwt.disclosures.data)
        disclose(opener, payload, jwt.disclosures);
    if (!payload || opener->err != FC_OK)
        return;

    /* Version 1.1 of the model has the verifiable in the claim "vc" or "vp". In 2.0, it is the
     * payload itself. */
    const struct fc_json_view *verifiable = fc_json_view_get(payload, "vc");
    if (!fc_json_view_is_object(verifiable))
        verifiable = fc_json_view_get(payload, "vp");
    if (!fc_json_view_is_object(verifiable))
        verifiable = payload;
    if (!opener->envelope->root)
        opener->envelope->root = payload;

    merge_claims(opener, verifiable, header, payload);
    append_part(opener, &opener->envelope->texts, verifiable, nullptr);
    open_verifiable(opener, verifiable, depth);
    /* If it turned out to be a credential, record the JWT that it came from. */
    struct fc_envelope_part *last = opener->envelope->credentials.last;
    if (last && last->json == verifiable)
        last->token = token;
}

static void add_credential(struct opener *opener, const struct fc_json_view *credential,
                           const struct fc_json_view *subjects)
{
    append_part(opener, &opener->envelope->credentials, credential, nullptr);
    for (const struct fc_json_view *item = fc_json_view_first(subjects); item;
         item = fc_json_view_after(subjects, item)) {
        if (item->kind == FC_JSON_OBJECT || item->kind == FC_JSON_TEXT) {
            if (item->kind == FC_JSON_TEXT)
                opener->budget_spent++;
            append_part(opener, &opener->envelope->subjects, item, credential);
        }
    }
}

/* Opens a value that is, in this order, an enveloped JWT, a JWT in a string, a presentation or a
 * credential. Anything else is ignored. */
static void open_verifiable(struct opener *opener, const struct fc_json_view *value, unsigned depth)
{
    const bool is_object = fc_json_view_is_object(value);
    const char *text = is_object ? fc_member_id(value) : fc_json_view_text(value);
    const struct fc_span enveloped_jwt = text ? fc_jwt_in_data_url(text) : fc_span(nullptr, 0);
    const struct fc_json_view *list = fc_member_named(value, "verifiableCredential");
    struct fc_jwt jwt;
    if (depth > FC_ENVELOPE_WRAPS_MAX) {
        fail(opener, FC_E_BOUND, "credentials are nested more than %d levels deep",
             FC_ENVELOPE_WRAPS_MAX);
    } else if (enveloped_jwt.len > 0) {
        opener->envelope->has_jwt_data_url = true;
        open_jwt(opener, enveloped_jwt, depth + 1);
    } else if (text && !is_object) {
        if (fc_jwt_split(value->text, &jwt)) {
            opener->envelope->has_jwt_string = true;
            open_jwt(opener, value->text, depth + 1);
        }
    } else if (list) {
        if (!opener->envelope->presentation)
            opener->envelope->presentation = value;
        for (const struct fc_json_view *item = fc_json_view_first(list);
             item && opener->err == FC_OK; item = fc_json_view_after(list, item)) {
            open_verifiable(opener, item, depth + 1);
        }
    } else {
        list = fc_member_named(value, "credentialSubject");
        if (list)
            add_credential(opener, value, list);
    }
}

/* Adds a node outside any credential as a subject, and also what it lists if it is a catalogue. */
static void add_plain_node(struct opener *opener, const struct fc_json_view *node, unsigned depth)
{
    static const char *const listed[] = {"dataset", "service", "catalog"};
    if (!fc_json_view_is_object(node) || depth > CATALOGUE_LEVELS || opener->err != FC_OK)
        return;
    append_part(opener, &opener->envelope->subjects, node, nullptr);
    for (size_t i = 0; i < sizeof listed / sizeof listed[0]; i++) {
        const struct fc_json_view *list = fc_member_named(node, listed[i]);
        for (const struct fc_json_view *item = fc_json_view_first(list); item;
             item = fc_json_view_after(list, item)) {
            /* Only items with one of DCAT's classes count. The table of key ranks records which
             * those are. */
            const struct fc_key_rank *rank = fc_key_rank_of(item);
            if (rank && rank->is_dcat_class)
                add_plain_node(opener, item, depth + 1);
        }
    }
}

static bool is_verifiable(const struct fc_json_view *value)
{
    return fc_member_named(value, "credentialSubject") ||
           fc_member_named(value, "verifiableCredential");
}

static void open_list(struct opener *opener, const struct fc_json_view *list)
{
    for (const struct fc_json_view *item = fc_json_view_first(list); item && opener->err == FC_OK;
         item = fc_json_view_after(list, item)) {
        if (is_verifiable(item))
            open_verifiable(opener, item, 0);
        else
            add_plain_node(opener, item, 0);
    }
}

/* Opens a JSON document. Besides a verifiable or plain JSON-LD, it may be one of three non-standard
 * wrappers: {"jwtCredential": JWT}, {"selfDescriptionCredential": credential}, or {"claims": [...],
 * "verifiableCredentials": [...]}. */
static void open_root(struct opener *opener, const struct fc_json_view *root)
{
    const char *token = fc_json_view_text(fc_member_named(root, "jwtCredential"));
    const struct fc_json_view *wrapped = fc_member_named(root, "selfDescriptionCredential");
    const struct fc_json_view *claims = fc_member_named(root, "claims");
    const struct fc_json_view *graph = fc_json_view_get(root, "@graph");
    const char *id = fc_member_id(root);
    if (token) { /* the other members are only an unsigned copy of the JWT */
        opener->envelope->has_jwt_string = true;
        open_jwt(opener, fc_span_str(token), 0);
        return;
    }
    append_part(opener, &opener->envelope->texts, root, nullptr);
    if (wrapped) {
        open_verifiable(opener, wrapped, 0);
    } else if (fc_json_view_is_array(claims)) {
        open_list(opener, claims);
        open_list(opener, fc_member_named(root, "verifiableCredentials"));
    } else if (is_verifiable(root) || (id && fc_jwt_in_data_url(id).len > 0)) {
        open_verifiable(opener, root, 0);
    } else {
        open_list(opener, graph ? graph : root);
    }
}

enum fc_err fc_envelope_open(struct fc_span document, bool strict, struct fc_arena *arena,
                             struct fc_envelope *envelope, struct fc_error *error)
{
    struct opener opener = {.envelope = envelope, .arena = arena, .error = error, .strict = strict};
    struct fc_jwt jwt;
    *envelope = (struct fc_envelope){};
    if (fc_span_is_made_of(document, " \t\r\n")) {
        fail(&opener, FC_E_JSON, "the document is empty");
    } else if (document.len > FC_CONTENT_BYTES_MAX) {
        fail(&opener, FC_E_BOUND, "the document has %zu bytes; the limit is %d", document.len,
             FC_CONTENT_BYTES_MAX);
    } else if (fc_jwt_split(document, &jwt)) {
        envelope->is_bare_jwt = true;
        open_jwt(&opener, document, 0);
    } else if (fc_yaml_detect(document)) {
        fail(&opener, FC_E_JSON, FC_YAML_REFUSAL);
    } else {
        envelope->root = parse_json(&opener, document, nullptr);
        if (envelope->root)
            open_root(&opener, envelope->root);
    }
    return opener.err;
}
