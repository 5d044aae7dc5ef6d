#include "node/formats/vc_jwt/data_model.h"

#include <stdio.h>
#include <string.h>

#include "node/formats/vc_jwt/token.h"
#include "store/rdf/contexts/built_in.h"
#include "store/rdf/jsonld/jsonld.h"
#include "store/util/append.h"
#include "store/util/date.h"
#include "store/util/json/view_load.h"

#define CONTEXT_V1   "https://www.w3.org/2018/credentials/v1"
#define CONTEXT_V2   "https://www.w3.org/ns/credentials/v2"
#define COUNT(array) (sizeof(array) / sizeof(array)[0])

typedef const struct fc_json_view *json;

static const char bare_jwt[] = "must be an object: put a JWT into an EnvelopedVerifiableCredential";

struct checker {
    fc_data_model_report *report;
    void *ctx;
    struct fc_span text; /* of the outermost document */
    json root;           /* of that text */
    json token;          /* the string in it that holds the current JWT; NULL: none */
    unsigned depth;
    char pointer[256]; /* to the current value */
    enum fc_err err;
};

/* One credential or presentation. */
struct statement {
    json object;
    json claims, header; /* of its JWT; NULL: it is plain JSON */
    bool v2;
};

/* Extends the pointer. Returns its previous length, for `leave`. */
static size_t enter(struct checker *c, const char *name)
{
    size_t len = strlen(c->pointer);
    snprintf(c->pointer + len, sizeof c->pointer - len, "/%s", name);
    return len;
}

static size_t enter_item(struct checker *c, const char *name, json list, size_t index)
{
    size_t before = enter(c, name), len = strlen(c->pointer);
    if (fc_json_view_is_array(list))
        snprintf(c->pointer + len, sizeof c->pointer - len, "/%zu", index);
    return before;
}

static void leave(struct checker *c, size_t len)
{
    c->pointer[len] = '\0';
}

static unsigned line_of(const struct checker *c, json value)
{
    unsigned line = 1, column = 0;
    if (!c->root)
        return line;
    /* The view points into a copy of the text that starts at the root's first byte. */
    const uint8_t *start = fc_json_view_source(c->root, c->text, c->root).data;
    if (start)
        fc_json_view_place(c->text, start + ((c->token ? c->token : value)->at - c->root->at),
                           &line, &column);
    return line;
}

/* Reports a member of the current value, or with `name` NULL that value itself. */
static void problem(struct checker *c, json where, const char *name, const char *message)
{
    size_t len = name ? enter(c, name) : strlen(c->pointer);
    c->report(c->ctx, &(struct fc_data_model_problem){c->pointer, message, line_of(c, where),
                                                      message == bare_jwt});
    leave(c, len);
}

static json either(json object, const char *name, const char *other)
{
    json value = fc_json_view_get(object, name);
    return value ? value : fc_json_view_get(object, other);
}

static bool is_url(json value)
{
    const char *text = fc_json_view_text(value);
    return text && fc_iri_ok(text);
}

static void check_id(struct checker *c, json object, bool required)
{
    json id = either(object, "id", "@id");
    if (!id && required)
        problem(c, object, "id", "is missing: it must be a URL");
    else if (id && !is_url(id))
        problem(c, id, "id", "must be a single URL, such as https://..., did:... or urn:uuid:...");
}

/* False if a problem was reported. */
static bool check_type(struct checker *c, json object)
{
    json types = either(object, "type", "@type");
    if (fc_json_view_count(types) == 0) {
        problem(c, types ? types : object, "type", "is missing: it must name at least one type");
        return false;
    }
    for (json type = fc_json_view_first(types); type; type = fc_json_view_after(types, type)) {
        const char *text = fc_json_view_text(type);
        if (!text || !text[0] || strchr(text, ' ')) {
            problem(c, type, "type", "must be a term or a URL, or a list of them");
            return false;
        }
    }
    return true;
}

/* The JSON-LD part of the data model check (node/formats/vc_jwt/data_model.h). */

/* What the 2.0 context gave undefined terms until 2024. */
static const char former_vocabulary[] =
    "{\"@vocab\":\"https://www.w3.org/ns/credentials/issuer-dependent#\"}";

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    (void)ctx;
    enum fc_err err = fc_context_published(address, true, text);
    return err == FC_E_MISSING ? FC_E_UNKNOWN : err;
}

static bool has_inline_context(const struct fc_json_view *contexts)
{
    for (const struct fc_json_view *item = fc_json_view_first(contexts); item;
         item = fc_json_view_after(contexts, item))
        if (fc_json_view_is_object(item))
            return true;
    return false;
}

/* Writes a document with only the contexts and the types that are strings. */
static void write_outline(const struct fc_json_view *contexts, const struct fc_json_view *types,
                          struct fc_buf *out)
{
    const char *separator = "";
    fc_buf_text(out, "{\"@context\":");
    fc_json_view_write(contexts, out);
    fc_buf_text(out, ",\"@type\":[");
    for (const struct fc_json_view *type = fc_json_view_first(types); type;
         type = fc_json_view_after(types, type)) {
        if (!fc_json_view_text(type))
            continue;
        fc_buf_text(out, separator);
        fc_json_view_write(type, out);
        separator = ",";
    }
    fc_buf_text(out, "]}");
}

static bool has_unmapped_type(const struct fc_ld_item *node)
{
    for (const struct fc_ld_name *type = node ? node->types : NULL; type; type = type->next)
        if (!fc_rdf_iri_ok(type->iri))
            return true;
    return false;
}

/* Checks the definitions that a credential's @context makes inline. It passes if it makes none, or
 * if it also names a context that is not built in. `types` may be NULL. FC_E_FORMAT: they are not
 * valid JSON-LD; FC_E_GAP: a type does not expand to a URL; FC_E_NOMEM. */
static enum fc_err data_model_terms(const struct fc_json_view *contexts,
                                    const struct fc_json_view *types)
{
    const struct fc_ld_options options = {.context = fc_span_str(former_vocabulary), .load = load};
    const struct fc_ld_items *items = NULL;
    struct fc_ld *ld = NULL;
    struct fc_buf outline = {0};
    if (!has_inline_context(contexts))
        return FC_OK;
    write_outline(contexts, types, &outline);
    enum fc_err err = fc_buf_check(&outline);
    if (err == FC_OK)
        err = fc_ld_create(&options, &ld);
    if (err == FC_OK)
        err = fc_ld_expand(ld, fc_buf_span(&outline), NULL, &items);
    if (err == FC_OK && has_unmapped_type(items->first))
        err = FC_E_GAP;
    fc_ld_destroy(ld);
    fc_buf_finish(&outline);
    return err == FC_E_UNKNOWN || err == FC_E_BOUND ? FC_OK : err;
}

static void check_contexts(struct checker *c, json object)
{
    json list = fc_json_view_get(object, "@context"), first = fc_json_view_first(list);
    if (!fc_json_view_is(first, CONTEXT_V2) && !fc_json_view_is(first, CONTEXT_V1)) {
        problem(c, list ? list : object, "@context",
                "must begin with " CONTEXT_V2 " or " CONTEXT_V1);
        return;
    }
    for (json item = first; item; item = fc_json_view_after(list, item))
        if (!is_url(item) && !fc_json_view_is_object(item)) {
            problem(c, item, "@context", "may contain only URLs and objects");
            return;
        }
    enum fc_err err = data_model_terms(list, either(object, "type", "@type"));
    if (err == FC_E_FORMAT)
        problem(c, list, "@context", "is not valid JSON-LD, or redefines a protected term");
    else if (err == FC_E_GAP)
        problem(c, list, "@context", "must map each type to a URL");
    else if (err != FC_OK)
        c->err = err;
}

/* Section 11.1: a string, or an object with @value, @language and @direction only. */
static bool is_language_value(json value)
{
    if (!fc_json_view_is_object(value))
        return fc_json_view_text(value) != NULL;
    size_t known = 1 + (fc_json_view_get(value, "@language") != NULL) +
                   (fc_json_view_get(value, "@direction") != NULL);
    return fc_json_view_text(fc_json_view_get(value, "@value")) && value->count == known;
}

static void check_names(struct checker *c, json object)
{
    static const char *const names[] = {"name", "description"};
    for (size_t i = 0; i < COUNT(names); i++) {
        json list = fc_json_view_get(object, names[i]);
        for (json item = fc_json_view_first(list); item; item = fc_json_view_after(list, item))
            if (!is_language_value(item))
                problem(c, item, names[i],
                        "must be a string, or an object with only @value, @language and "
                        "@direction");
    }
}

/* An issuer or holder. */
static void check_party(struct checker *c, const struct statement *s, const char *name)
{
    json party = fc_json_view_get(s->object, name);
    if (fc_json_view_is_object(party)) {
        size_t len = enter(c, name);
        check_id(c, party, true);
        if (s->v2)
            check_names(c, party);
        leave(c, len);
    } else if (party && !is_url(party)) {
        problem(c, party, name, "must be a URL, or an object whose id is a URL");
    }
}

static void check_subjects(struct checker *c, const struct statement *s)
{
    static const char name[] = "credentialSubject";
    json list = fc_json_view_get(s->object, name);
    bool named = fc_json_view_get(s->claims, "sub") != NULL;
    size_t index = 0;
    if (fc_json_view_count(list) == 0)
        problem(c, list ? list : s->object, name, "is missing: a credential must have a subject");
    for (json item = fc_json_view_first(list); item; item = fc_json_view_after(list, item)) {
        size_t len = enter_item(c, name, list, index++);
        if (fc_json_view_is_object(item) && (item->count > 0 || named))
            check_id(c, item, false);
        else if (!is_url(item))
            problem(c, item, NULL, "must be an object with at least one claim");
        leave(c, len);
    }
}

/* Java writes a full minute without its seconds: "2026-03-01T12:00Z". */
bool fc_data_model_time(const char *text, uint64_t *ms)
{
    enum { MINUTE_END = 16 };
    char full[MINUTE_END + 12];
    size_t len = text ? strlen(text) : 0;
    if (text && fc_time_read(text, ms))
        return true;
    if (len < MINUTE_END || len > MINUTE_END + 6)
        return false;
    snprintf(full, sizeof full, "%.*s:00%s", MINUTE_END, text, text + MINUTE_END);
    return fc_time_read(full, ms);
}

/* Returns the time; 0 if it is missing, malformed or outside the range of fc_time_read. */
static uint64_t check_time(struct checker *c, json object, const char *name)
{
    json member = fc_json_view_get(object, name);
    json value = fc_json_view_is_object(member) ? fc_json_view_get(member, "@value") : member;
    const char *text = fc_json_view_text(value);
    struct fc_date date;
    uint64_t ms = 0;
    if (!member || fc_data_model_time(text, &ms))
        return ms;
    if (!text || !fc_date_parse(fc_span_str(text), FC_DATE_XSD, &date))
        problem(c, member, name, "must be a date and time, such as 2026-03-01T12:00:00Z");
    return 0;
}

static void check_period(struct checker *c, const struct statement *s)
{
    const char *from = s->v2 ? "validFrom" : "issuanceDate";
    const char *until = s->v2 ? "validUntil" : "expirationDate";
    uint64_t from_ms = check_time(c, s->object, from), until_ms = check_time(c, s->object, until);
    if (until_ms > 0 && until_ms < from_ms)
        problem(c, fc_json_view_get(s->object, until), until,
                "must not be before the start of validity");
}

/* The members whose values are typed objects. Gaia-X notaries write "gx:evidenceOf" and no type. */
static void check_extensions(struct checker *c, json object)
{
    static const struct {
        const char *name;
        bool needs_id;
    } members[] = {{"credentialStatus", false}, {"credentialSchema", true}, {"evidence", false},
                   {"refreshService", false},   {"termsOfUse", false},      {"proof", false}};
    for (size_t i = 0; i < COUNT(members); i++) {
        json list = fc_json_view_get(object, members[i].name);
        size_t index = 0;
        for (json item = fc_json_view_first(list); item; item = fc_json_view_after(list, item)) {
            size_t len = enter_item(c, members[i].name, list, index++);
            if (fc_json_view_is_object(item)) {
                check_id(c, item, members[i].needs_id);
                if (!fc_member_named(item, "evidenceOf"))
                    (void)check_type(c, item);
            } else if (item->kind != FC_JSON_NULL) {
                problem(c, item, NULL, "must be an object with a type");
            }
            leave(c, len);
        }
    }
}

static void check_credential(struct checker *c, const struct statement *s)
{
    if (!fc_json_view_get(s->object, "issuer") && !fc_json_view_get(s->claims, "iss") &&
        !fc_json_view_get(s->header, "iss"))
        problem(c, s->object, "issuer", "is missing: it must be the issuer's URL or DID");
    check_party(c, s, "issuer");
    check_subjects(c, s);
    check_period(c, s);
    if (s->v2)
        check_names(c, s->object);
}

static bool has_jwt_envelope(json object)
{
    const char *id = fc_member_id(object);
    return id && fc_jwt_in_data_url(id).len > 0;
}

static bool is_envelope(json object)
{
    return fc_member_has_type(object, "EnvelopedVerifiableCredential") ||
           fc_member_has_type(object, "EnvelopedVerifiablePresentation");
}

static void check_presentation(struct checker *c, const struct statement *s)
{
    static const char name[] = "verifiableCredential";
    json list = fc_json_view_get(s->object, name);
    size_t index = 0;
    check_party(c, s, "holder");
    for (json item = fc_json_view_first(list); item && s->v2;
         item = fc_json_view_after(list, item)) {
        size_t len = enter_item(c, name, list, index++);
        if (!fc_json_view_is_object(item))
            problem(c, item, NULL, fc_json_view_text(item) ? bare_jwt : "must be an object");
        leave(c, len);
    }
}

static bool has_context(json object, const char *url)
{
    json list = fc_json_view_get(object, "@context");
    for (json item = fc_json_view_first(list); item; item = fc_json_view_after(list, item))
        if (fc_json_view_is(item, url))
            return true;
    return false;
}

/* Other documents use the base context for its proof terms. One that has no members of its own is
 * not such a document, but a credential or presentation that lacks its type. */
static bool has_own_members(json object)
{
    static const char *const common[] = {"@context", "id",  "@id", "type", "@type", "proof", "iss",
                                         "iat",      "nbf", "exp", "jti",  "aud",   "nonce"};
    size_t found = 0;
    for (size_t i = 0; i < COUNT(common); i++)
        found += fc_json_view_get(object, common[i]) != NULL;
    return object->count > found;
}

static void check_statement(struct checker *c, struct statement *s)
{
    json object = s->object;
    bool is_credential = fc_member_has_type(object, "VerifiableCredential");
    bool is_presentation = fc_member_has_type(object, "VerifiablePresentation");
    bool credential = is_credential || fc_json_view_get(object, "credentialSubject");
    bool presentation = is_presentation || either(object, "verifiableCredential", "holder");
    bool v1 = has_context(object, CONTEXT_V1);
    s->v2 = !v1 && has_context(object, CONTEXT_V2);
    if (!credential && !is_presentation &&
        !((v1 || s->v2) && (presentation || !has_own_members(object))))
        return;
    check_contexts(c, object);
    check_id(c, object, false);
    if (check_type(c, object) && !is_credential && !is_presentation)
        problem(c, either(object, "type", "@type"), "type",
                credential ? "must include VerifiableCredential"
                           : "must include VerifiablePresentation or VerifiableCredential");
    if (credential)
        check_credential(c, s);
    else
        check_presentation(c, s);
    check_extensions(c, object);
}

static void visit(struct checker *c, json value);

/* The members that hold credentials, as in credential.c. */
static void visit_members(struct checker *c, json object)
{
    static const char *const names[] = {"verifiableCredential",
                                        "verifiableCredentials",
                                        "selfDescriptionCredential",
                                        "complianceCredential",
                                        "jwtCredential",
                                        "claims",
                                        "@graph"};
    for (size_t i = 0; i < COUNT(names); i++) {
        json list = fc_json_view_get(object, names[i]);
        size_t index = 0;
        for (json item = fc_json_view_first(list); item; item = fc_json_view_after(list, item)) {
            size_t len = enter_item(c, names[i], list, index++);
            visit(c, item);
            leave(c, len);
        }
    }
}

static void visit_token(struct checker *c, json holder, struct fc_span text)
{
    struct fc_vc_token token;
    json outer = c->token;
    enum fc_err err = fc_token_open(text, &token);
    c->token = outer ? outer : holder;
    if (err == FC_OK && (has_jwt_envelope(token.statement) || is_envelope(token.statement))) {
        visit(c, token.statement);
    } else if (err == FC_OK) {
        check_statement(c, &(struct statement){token.statement, token.payload, token.header, 0});
        visit_members(c, token.statement);
    } else if (err == FC_E_NOMEM) {
        c->err = err;
    }
    c->token = outer;
    fc_token_close(&token);
}

static void visit_object(struct checker *c, json object)
{
    const char *id = fc_member_id(object);
    if (has_jwt_envelope(object)) {
        if (!is_envelope(object))
            problem(c, object, "type",
                    "must be EnvelopedVerifiableCredential or EnvelopedVerifiablePresentation");
        visit_token(c, object, fc_jwt_in_data_url(id));
    } else if (is_envelope(object)) {
        if (!id || strncasecmp(id, "data:", strlen("data:")) != 0)
            problem(c, object, "id", "must be a data: URL that holds the secured document");
    } else {
        check_statement(c, &(struct statement){.object = object});
        visit_members(c, object);
    }
}

static void visit(struct checker *c, json value)
{
    const char *text = fc_json_view_text(value);
    size_t index = 0;
    struct fc_jwt jwt;
    if (c->err != FC_OK)
        return;
    if (c->depth == FC_JSON_LOAD_DEPTH_MAX) {
        problem(c, value, NULL, "is nested too deeply to be checked");
        return;
    }
    c->depth++;
    if (text && fc_jwt_in_data_url(text).len > 0) {
        visit_token(c, value, fc_jwt_in_data_url(text));
    } else if (text && fc_jwt_split(fc_span_str(text), &jwt)) {
        visit_token(c, value, fc_span_str(text));
    } else if (fc_json_view_is_object(value)) {
        visit_object(c, value);
    } else if (fc_json_view_is_array(value)) {
        for (json item = value->first; item; item = item->next) {
            char name[24];
            snprintf(name, sizeof name, "%zu", index++);
            size_t len = enter(c, name);
            visit(c, item);
            leave(c, len);
        }
    }
    c->depth--;
}

enum fc_err fc_data_model_check(struct fc_span bytes, fc_data_model_report *report, void *ctx)
{
    struct checker c = {.report = report, .ctx = ctx, .text = bytes};
    struct fc_arena arena = {0};
    struct fc_jwt jwt;
    if (fc_jwt_split(bytes, &jwt)) {
        visit_token(&c, NULL, bytes);
        return c.err;
    }
    enum fc_err err = fc_json_view_load(&arena, bytes, false, &c.root, NULL);
    if (err == FC_OK)
        visit(&c, c.root);
    fc_arena_finish(&arena);
    return err == FC_E_NOMEM ? err : c.err;
}
