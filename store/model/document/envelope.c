#include "store/model/document/envelope.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "store/model/document/sd_jwt.h"
#include "store/model/document/text.h"
#include "store/util/date.h"
#include "store/util/json/base64.h"
#include "store/util/limits.h"
#include "store/util/text/yaml.h"

enum {
    CATALOGUE_LEVELS = 6, /* of catalogues in catalogues */
    /* A JWT counts as two parts, its disclosures and a subject that is only an id as one each. */
    PARTS = 2 * FC_ENVELOPE_TOKENS_MAX + 1,
    PARTS_FOR_TOKEN = 5,
};

struct opener {
    struct fc_envelope *envelope;
    struct fc_arena *arena;
    struct fc_error *fault;
    bool strict;
    size_t parts;
    enum fc_err err; /* the first failure */
};

__attribute__((format(printf, 3, 4))) static void fail(struct opener *o, enum fc_err err,
                                                       const char *format, ...)
{
    if (o->err != FC_OK)
        return;
    va_list args;
    va_start(args, format);
    o->err = fc_error_vset(o->fault, err, format, args);
    va_end(args);
}

static void add(struct opener *o, struct fc_envelope_parts *parts, const struct fc_json_view *json,
                const struct fc_json_view *credential)
{
    struct fc_envelope_part *part = fc_arena_take(o->arena, sizeof *part);
    if (!part) {
        fail(o, FC_E_NOMEM, "out of memory");
        return;
    }
    *part = (struct fc_envelope_part){.json = json, .credential = credential};
    *(parts->last ? &parts->last->next : &parts->first) = part;
    parts->last = part;
    parts->count++;
}

/* `where`: the part of a JWT; NULL: the document itself. */
static const struct fc_json_view *load(struct opener *o, struct fc_span text, const char *where)
{
    const struct fc_json_view *root = NULL;
    struct fc_error fault;
    enum fc_err err = fc_json_view_load(o->arena, text, o->strict, &root, &fault);
    o->parts++;
    if (err != FC_OK && !where && o->fault) {
        o->fault->line = fault.line;
        o->fault->column = fault.column;
    }
    if (err != FC_OK)
        fail(o, err, "%s%s%s", where ? where : "", where ? ": " : "", fault.text);
    return root;
}

static const struct fc_json_view *load_encoded(struct opener *o, struct fc_span part,
                                               const char *where)
{
    struct fc_buf bytes = {0};
    const struct fc_json_view *root = NULL;
    enum fc_err err = fc_base64url_decode(part, &bytes);
    if (err != FC_OK)
        fail(o, err == FC_E_NOMEM ? err : FC_E_JSON, "%s: not base64url", where);
    else
        root = load(o, fc_buf_span(&bytes), where);
    fc_buf_finish(&bytes);
    if (root && !fc_json_view_is_object(root)) {
        fail(o, FC_E_JSON, "%s: not an object", where);
        return NULL;
    }
    return root;
}

static void add_claim(struct opener *o, const struct fc_json_view *statement, const char *name,
                      const struct fc_json_view *value)
{
    if (fc_member_add(o->arena, statement, name, value) != FC_OK)
        fail(o, FC_E_NOMEM, "out of memory");
}

static void add_time(struct opener *o, const struct fc_json_view *statement, const char *name,
                     const struct fc_json_view *seconds)
{
    enum { DIGITS = 19 };
    if (!seconds || seconds->kind != FC_JSON_INT || seconds->text.len > DIGITS)
        return;
    char *text = fc_arena_take(o->arena, FC_DATE_TEXT_BYTES);
    if (!text) {
        fail(o, FC_E_NOMEM, "out of memory");
        return;
    }
    fc_time_text(strtoll((const char *)seconds->text.data, NULL, 10), text);
    const struct fc_json_view value = {.kind = FC_JSON_TEXT, .text = fc_span_str(text)};
    add_claim(o, statement, name, text[0] ? &value : NULL);
}

/* Claims of the JWT that say what the credential leaves out (VC 1.1 section 6.3.1, RFC 7519). */
static void merge_claims(struct opener *o, const struct fc_json_view *statement,
                         const struct fc_json_view *header, const struct fc_json_view *payload)
{
    if (!fc_member_id(statement))
        add_claim(o, statement, "id", fc_json_view_get(payload, "jti"));
    add_claim(o, statement, "issuer", fc_json_view_get(payload, "iss"));
    add_claim(o, statement, "issuer", fc_json_view_get(header, "iss"));
    if (!fc_member_named(statement, "issuanceDate"))
        add_time(o, statement, "validFrom", fc_json_view_get(payload, "nbf"));
    if (!fc_member_named(statement, "expirationDate"))
        add_time(o, statement, "validUntil", fc_json_view_get(payload, "exp"));
}

static void disclose(struct opener *o, const struct fc_json_view *payload, struct fc_span text)
{
    enum fc_err err = fc_sd_jwt_disclose(o->arena, payload, text);
    o->envelope->selective = true;
    o->parts += text.len > 0 && memchr(text.data, '~', text.len);
    if (err != FC_OK) {
        fail(o, err == FC_E_DENIED || err == FC_E_UNKNOWN ? FC_E_JSON : err,
             "disclosures of an SD-JWT: %s",
             err == FC_E_UNKNOWN ? "not hashed with sha-256"
                                 : "one is malformed or does not belong to this JWT");
    }
}

static void take_statement(struct opener *o, const struct fc_json_view *value, unsigned wraps);

static void take_token(struct opener *o, struct fc_span token, unsigned wraps)
{
    struct fc_jwt jwt;
    if (!fc_jwt_split(token, &jwt)) {
        fail(o, FC_E_JSON, "an enveloped credential is not a compact JWT");
        return;
    }
    if (o->parts + PARTS_FOR_TOKEN > PARTS) {
        fail(o, FC_E_BOUND, "more than %d JWTs in one document", FC_ENVELOPE_TOKENS_MAX);
        return;
    }
    const struct fc_json_view *header = load_encoded(o, jwt.header, "header of a JWT");
    const struct fc_json_view *payload =
        header ? load_encoded(o, jwt.payload, "payload of a JWT") : NULL;
    if (payload && jwt.disclosures.data)
        disclose(o, payload, jwt.disclosures);
    if (!payload || o->err != FC_OK)
        return;
    const struct fc_json_view *statement = fc_json_view_get(payload, "vc");
    if (!fc_json_view_is_object(statement))
        statement = fc_json_view_get(payload, "vp");
    if (!fc_json_view_is_object(statement))
        statement = payload;
    if (!o->envelope->root)
        o->envelope->root = payload;
    merge_claims(o, statement, header, payload);
    add(o, &o->envelope->texts, statement, NULL);
    take_statement(o, statement, wraps);
    struct fc_envelope_part *last = o->envelope->credentials.last;
    if (last && last->json == statement)
        last->token = token;
}

static void take_credential(struct opener *o, const struct fc_json_view *credential,
                            const struct fc_json_view *subjects)
{
    add(o, &o->envelope->credentials, credential, NULL);
    for (const struct fc_json_view *v = fc_json_view_first(subjects); v;
         v = fc_json_view_after(subjects, v)) {
        if (v->kind == FC_JSON_OBJECT || v->kind == FC_JSON_TEXT) {
            o->parts += v->kind == FC_JSON_TEXT;
            add(o, &o->envelope->subjects, v, credential);
        }
    }
}

static void take_statement(struct opener *o, const struct fc_json_view *value, unsigned wraps)
{
    const bool object = fc_json_view_is_object(value);
    const char *text = object ? fc_member_id(value) : fc_json_view_text(value);
    const struct fc_span inside = text ? fc_jwt_in_data_url(text) : fc_span(NULL, 0);
    const struct fc_json_view *list = fc_member_named(value, "verifiableCredential");
    struct fc_jwt jwt;
    if (wraps > FC_ENVELOPE_WRAPS_MAX) {
        fail(o, FC_E_BOUND, "credentials are nested more than %d levels deep",
             FC_ENVELOPE_WRAPS_MAX);
    } else if (inside.len > 0) {
        o->envelope->enveloped = true;
        take_token(o, inside, wraps + 1);
    } else if (text && !object) {
        if (fc_jwt_split(value->text, &jwt)) {
            o->envelope->jwt = true;
            take_token(o, value->text, wraps + 1);
        }
    } else if (list) {
        if (!o->envelope->presentation)
            o->envelope->presentation = value;
        for (const struct fc_json_view *v = fc_json_view_first(list); v && o->err == FC_OK;
             v = fc_json_view_after(list, v)) {
            take_statement(o, v, wraps + 1);
        }
    } else {
        list = fc_member_named(value, "credentialSubject");
        if (list)
            take_credential(o, value, list);
    }
}

/* A node of plain JSON-LD, and what it lists if it is a catalogue. */
static void take_node(struct opener *o, const struct fc_json_view *node, unsigned depth)
{
    static const char *const listed[] = {"dataset", "service", "catalog"};
    if (!fc_json_view_is_object(node) || depth > CATALOGUE_LEVELS || o->err != FC_OK)
        return;
    add(o, &o->envelope->subjects, node, NULL);
    for (size_t i = 0; i < sizeof listed / sizeof listed[0]; i++) {
        const struct fc_json_view *list = fc_member_named(node, listed[i]);
        for (const struct fc_json_view *v = fc_json_view_first(list); v;
             v = fc_json_view_after(list, v)) {
            const struct fc_key_rank *rank = fc_key_rank_of(v);
            if (rank && rank->dcat)
                take_node(o, v, depth + 1);
        }
    }
}

static bool is_statement(const struct fc_json_view *value)
{
    return fc_member_named(value, "credentialSubject") ||
           fc_member_named(value, "verifiableCredential");
}

static void take_list(struct opener *o, const struct fc_json_view *list)
{
    for (const struct fc_json_view *v = fc_json_view_first(list); v && o->err == FC_OK;
         v = fc_json_view_after(list, v)) {
        if (is_statement(v))
            take_statement(o, v, 0);
        else
            take_node(o, v, 0);
    }
}

static void take_root(struct opener *o, const struct fc_json_view *root)
{
    const char *token = fc_json_view_text(fc_member_named(root, "jwtCredential"));
    const struct fc_json_view *wrapped = fc_member_named(root, "selfDescriptionCredential");
    const struct fc_json_view *claims = fc_member_named(root, "claims");
    const struct fc_json_view *graph = fc_json_view_get(root, "@graph");
    const char *id = fc_member_id(root);
    if (token) { /* the rest is an unsigned copy */
        o->envelope->jwt = true;
        take_token(o, fc_span_str(token), 0);
        return;
    }
    add(o, &o->envelope->texts, root, NULL);
    if (wrapped) {
        take_statement(o, wrapped, 0);
    } else if (fc_json_view_is_array(claims)) {
        take_list(o, claims);
        take_list(o, fc_member_named(root, "verifiableCredentials"));
    } else if (is_statement(root) || (id && fc_jwt_in_data_url(id).len > 0)) {
        take_statement(o, root, 0);
    } else {
        take_list(o, graph ? graph : root);
    }
}

enum fc_err fc_envelope_open(struct fc_span document, bool strict, struct fc_arena *arena,
                             struct fc_envelope *envelope, struct fc_error *fault)
{
    struct opener o = {.envelope = envelope, .arena = arena, .fault = fault, .strict = strict};
    struct fc_jwt jwt;
    *envelope = (struct fc_envelope){0};
    if (fc_span_is_made_of(document, " \t\r\n")) {
        fail(&o, FC_E_JSON, "the document is empty");
    } else if (document.len > FC_CONTENT_BYTES_MAX) {
        fail(&o, FC_E_BOUND, "the document has %zu bytes; the limit is %d", document.len,
             FC_CONTENT_BYTES_MAX);
    } else if (fc_jwt_split(document, &jwt)) {
        envelope->bare_jwt = true;
        take_token(&o, document, 0);
    } else if (fc_yaml_is(document)) {
        fail(&o, FC_E_JSON, FC_YAML_REFUSAL);
    } else {
        envelope->root = load(&o, document, NULL);
        if (envelope->root)
            take_root(&o, envelope->root);
    }
    return o.err;
}
