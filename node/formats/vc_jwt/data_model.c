/* The visit_* functions, at the end, search a document for credentials and presentations. They look
 * at the top level, in arrays, and in the members that visit_members lists, but nowhere else. On
 * the way they decode JWTs, whether these are plain strings or in an envelope:
 * {"type": "EnvelopedVerifiableCredential", "id": "data:application/vc+jwt,eyJ..."}
 *
 * check_statement decides whether an object that was found is meant as a credential or
 * presentation; either is called a statement here. If so, the check_* functions test:
 * - in both: the contexts, id, type, and typed members such as credentialStatus and proof;
 * - in a credential: the issuer, subjects, validity period, and in 2.0 its name and description;
 * - in a presentation: the holder, and in 2.0 that its credentials are objects.
 * What a credential claims about its subject is not examined.
 *
 * Most members may be one value or an array; fc_json_view_first and fc_json_view_after iterate over
 * either. */
#include "node/formats/vc_jwt/data_model.h"

#include <stdio.h>
#include <string.h>

#include "node/formats/vc_jwt/data_model_terms.h"
#include "node/formats/vc_jwt/token.h"
#include "store/util/date.h"
#include "store/util/json/view_load.h"

#define CONTEXT_V1   "https://www.w3.org/2018/credentials/v1"
#define CONTEXT_V2   "https://www.w3.org/ns/credentials/v2"
#define COUNT(array) (sizeof(array) / sizeof(array)[0])

typedef const struct fc_json_view *json;

/* The message of the only problem that is reported as `tolerated` (data_model.h). */
static const char tolerated_jwt_message[] =
    "must be an object: put a JWT into an EnvelopedVerifiableCredential";

struct checker {
    fc_data_model_report *report;
    void *ctx;
    struct fc_span text; /* of the outermost document */
    json root;           /* the parsed `text`; NULL if that is a JWT */
    /* Inside a JWT, the string or envelope in `text` that holds it, for line numbers; else NULL. */
    json token;
    unsigned depth;    /* the current nesting of visit_value() */
    char pointer[256]; /* JSON Pointer to the current value */
    enum fc_err err;   /* a failure of the check itself, not a problem of the document */
};

/* One credential or presentation. */
struct statement {
    json object;
    json claims, header; /* of its JWT; NULL: it is plain JSON */
    bool v2;             /* the rules of version 2.0 apply; set by check_statement */
};

/* Extends the JSON Pointer. Returns its previous length, for pop_pointer. */
static size_t push_pointer(struct checker *checker, const char *name)
{
    size_t len = strlen(checker->pointer);
    snprintf(checker->pointer + len, sizeof checker->pointer - len, "/%s", name);
    return len;
}

/* Extends the JSON Pointer with the member `name` and, if its value `list` is an array, with
 * `index`. Returns the previous length, for pop_pointer. */
static size_t push_item_pointer(struct checker *checker, const char *name, json list, size_t index)
{
    size_t before = push_pointer(checker, name), len = strlen(checker->pointer);
    if (fc_json_view_is_array(list))
        snprintf(checker->pointer + len, sizeof checker->pointer - len, "/%zu", index);
    return before;
}

static void pop_pointer(struct checker *checker, size_t len)
{
    checker->pointer[len] = '\0';
}

/* Returns the line of a value in the outermost document. A value inside a JWT gets the JWT's
 * line. */
static unsigned line_of(const struct checker *checker, json value)
{
    unsigned line = 1, column = 0;
    if (!checker->root)
        return line;
    /* The tree points into a copy of the text, so find the root in the original, and add the
     * value's offset from the root. */
    const uint8_t *start = fc_json_view_source(checker->root, checker->text, checker->root).data;
    if (start)
        fc_json_view_place(checker->text,
                           start +
                               ((checker->token ? checker->token : value)->at - checker->root->at),
                           &line, &column);
    return line;
}

/* Reports a problem with the member `name` of the current value, or with that value itself if
 * `name` is NULL. `where` gives the line. */
static void report_problem(struct checker *checker, json where, const char *name,
                           const char *message)
{
    size_t len = name ? push_pointer(checker, name) : strlen(checker->pointer);
    /* The last field is `tolerated`. That one problem is recognised by its message's address. */
    checker->report(checker->ctx, &(struct fc_data_model_problem){
                                      checker->pointer, message, line_of(checker, where),
                                      message == tolerated_jwt_message});
    pop_pointer(checker, len);
}

static json get_either(json object, const char *name, const char *other)
{
    json value = fc_json_view_get(object, name);
    return value ? value : fc_json_view_get(object, other);
}

static bool is_url(json value)
{
    const char *text = fc_json_view_text(value);
    return text && fc_iri_ok(text);
}

static void check_id(struct checker *checker, json object, bool required)
{
    json id = get_either(object, "id", "@id");
    if (!id && required)
        report_problem(checker, object, "id", "is missing: it must be a URL");
    else if (id && !is_url(id))
        report_problem(checker, id, "id",
                       "must be a single URL, such as https://..., did:... or urn:uuid:...");
}

/* Returns false if a problem was reported. */
static bool check_type(struct checker *checker, json object)
{
    json types = get_either(object, "type", "@type");
    if (fc_json_view_count(types) == 0) {
        report_problem(checker, types ? types : object, "type",
                       "is missing: it must name at least one type");
        return false;
    }
    for (json type = fc_json_view_first(types); type; type = fc_json_view_after(types, type)) {
        const char *text = fc_json_view_text(type);
        if (!text || !text[0] || strchr(text, ' ')) {
            report_problem(checker, type, "type", "must be a term or a URL, or a list of them");
            return false;
        }
    }
    return true;
}

static void check_contexts(struct checker *checker, json object)
{
    json list = fc_json_view_get(object, "@context"), first = fc_json_view_first(list);
    if (!fc_json_view_is(first, CONTEXT_V2) && !fc_json_view_is(first, CONTEXT_V1)) {
        report_problem(checker, list ? list : object, "@context",
                       "must begin with " CONTEXT_V2 " or " CONTEXT_V1);
        return;
    }
    for (json item = first; item; item = fc_json_view_after(list, item))
        if (!is_url(item) && !fc_json_view_is_object(item)) {
            report_problem(checker, item, "@context", "may contain only URLs and objects");
            return;
        }

    /* Check the contexts that are written inline. FC_E_GAP means that they are valid, but leave one
     * of the object's types without a URL. */
    enum fc_err err = fc_data_model_check_terms(list, get_either(object, "type", "@type"));
    if (err == FC_E_FORMAT)
        report_problem(checker, list, "@context",
                       "is not valid JSON-LD, or redefines a protected term");
    else if (err == FC_E_GAP)
        report_problem(checker, list, "@context", "must map each type to a URL");
    else if (err != FC_OK)
        checker->err = err;
}

/* Section 11.1: a string, or an object with @value, @language and @direction only. */
static bool is_language_value(json value)
{
    if (!fc_json_view_is_object(value))
        return fc_json_view_text(value) != nullptr;
    size_t known = 1;
    if (fc_json_view_get(value, "@language"))
        known++;
    if (fc_json_view_get(value, "@direction"))
        known++;
    return fc_json_view_text(fc_json_view_get(value, "@value")) && value->count == known;
}

static void check_name_and_description(struct checker *checker, json object)
{
    static const char *const names[] = {"name", "description"};
    for (size_t i = 0; i < COUNT(names); i++) {
        json list = fc_json_view_get(object, names[i]);
        for (json item = fc_json_view_first(list); item; item = fc_json_view_after(list, item))
            if (!is_language_value(item))
                report_problem(checker, item, names[i],
                               "must be a string, or an object with only @value, @language and "
                               "@direction");
    }
}

/* Checks the member `name`, which is "issuer" or "holder", if it is present. */
static void check_party(struct checker *checker, const struct statement *statement,
                        const char *name)
{
    json party = fc_json_view_get(statement->object, name);
    if (fc_json_view_is_object(party)) {
        size_t len = push_pointer(checker, name);
        check_id(checker, party, true);
        if (statement->v2)
            check_name_and_description(checker, party);
        pop_pointer(checker, len);
    } else if (party && !is_url(party)) {
        report_problem(checker, party, name, "must be a URL, or an object whose id is a URL");
    }
}

static void check_subjects(struct checker *checker, const struct statement *statement)
{
    static const char name[] = "credentialSubject";
    json list = fc_json_view_get(statement->object, name);
    bool has_sub_claim = fc_json_view_get(statement->claims, "sub") != nullptr;
    size_t index = 0;
    if (fc_json_view_count(list) == 0)
        report_problem(checker, list ? list : statement->object, name,
                       "is missing: a credential must have a subject");
    for (json item = fc_json_view_first(list); item; item = fc_json_view_after(list, item)) {
        size_t len = push_item_pointer(checker, name, list, index++);
        /* An empty object will do if the JWT's "sub" claim gives its id. So will a bare URL. */
        if (fc_json_view_is_object(item) && (item->count > 0 || has_sub_claim))
            check_id(checker, item, false);
        else if (!is_url(item))
            report_problem(checker, item, nullptr, "must be an object with at least one claim");
        pop_pointer(checker, len);
    }
}

/* Java omits seconds that are zero, as in "2026-03-01T12:00Z". So if the text cannot be parsed, a
 * second attempt inserts ":00" between the minutes and the zone. The zone has up to six
 * characters. */
bool fc_data_model_time(const char *text, uint64_t *ms)
{
    enum { MINUTE_END = 16 }; /* the length of "2026-03-01T12:00" */
    char full[MINUTE_END + 12];
    size_t len = text ? strlen(text) : 0;
    if (text && fc_time_read(text, ms))
        return true;
    if (len < MINUTE_END || len > MINUTE_END + 6)
        return false;
    snprintf(full, sizeof full, "%.*s:00%s", MINUTE_END, text, text + MINUTE_END);
    return fc_time_read(full, ms);
}

/* Checks that the member `name`, if present, is a date and time. Returns the time in Unix
 * milliseconds, or 0 if it is missing, malformed or outside the range of fc_time_read. */
static uint64_t check_time(struct checker *checker, json object, const char *name)
{
    json member = fc_json_view_get(object, name);
    json value = fc_json_view_is_object(member) ? fc_json_view_get(member, "@value") : member;
    const char *text = fc_json_view_text(value);
    struct fc_date date;
    uint64_t ms = 0;
    if (!member || fc_data_model_time(text, &ms))
        return ms;
    /* A valid date that has no Unix time, such as one before 1970, is not a problem. */
    if (!text || !fc_date_parse(fc_span_str(text), FC_DATE_XSD, &date))
        report_problem(checker, member, name,
                       "must be a date and time, such as 2026-03-01T12:00:00Z");
    return 0;
}

static void check_period(struct checker *checker, const struct statement *statement)
{
    const char *from = statement->v2 ? "validFrom" : "issuanceDate";
    const char *until = statement->v2 ? "validUntil" : "expirationDate";
    uint64_t from_ms = check_time(checker, statement->object, from),
             until_ms = check_time(checker, statement->object, until);
    if (until_ms > 0 && until_ms < from_ms)
        report_problem(checker, fc_json_view_get(statement->object, until), until,
                       "must not be before the start of validity");
}

/* Checks the optional members whose values must be objects with a type. An object with "evidenceOf"
 * needs none, because Gaia-X notaries write "gx:evidenceOf" and no type. */
static void check_typed_members(struct checker *checker, json object)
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
            size_t len = push_item_pointer(checker, members[i].name, list, index++);
            if (fc_json_view_is_object(item)) {
                check_id(checker, item, members[i].needs_id);
                if (!fc_member_named(item, "evidenceOf"))
                    (void)check_type(checker, item);
            } else if (item->kind != FC_JSON_NULL) {
                report_problem(checker, item, nullptr, "must be an object with a type");
            }
            pop_pointer(checker, len);
        }
    }
}

static void check_credential(struct checker *checker, const struct statement *statement)
{
    if (!fc_json_view_get(statement->object, "issuer") &&
        !fc_json_view_get(statement->claims, "iss") && !fc_json_view_get(statement->header, "iss"))
        report_problem(checker, statement->object, "issuer",
                       "is missing: it must be the issuer's URL or DID");
    check_party(checker, statement, "issuer");
    check_subjects(checker, statement);
    check_period(checker, statement);
    if (statement->v2)
        check_name_and_description(checker, statement->object);
}

static bool has_jwt_as_id(json object)
{
    const char *id = fc_member_id(object);
    return id && fc_jwt_in_data_url(id).len > 0;
}

static bool has_envelope_type(json object)
{
    return fc_member_has_type(object, "EnvelopedVerifiableCredential") ||
           fc_member_has_type(object, "EnvelopedVerifiablePresentation");
}

static void check_presentation(struct checker *checker, const struct statement *statement)
{
    static const char name[] = "verifiableCredential";
    json list = fc_json_view_get(statement->object, name);
    size_t index = 0;
    check_party(checker, statement, "holder");
    /* Only 2.0 requires objects here. The credentials themselves are reached by visit_members. */
    for (json item = fc_json_view_first(list); item && statement->v2;
         item = fc_json_view_after(list, item)) {
        size_t len = push_item_pointer(checker, name, list, index++);
        if (!fc_json_view_is_object(item))
            report_problem(checker, item, nullptr,
                           fc_json_view_text(item) ? tolerated_jwt_message : "must be an object");
        pop_pointer(checker, len);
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

/* Whether the object has any member beyond the JSON-LD basics, a proof and the usual JWT claims. */
static bool has_specific_members(json object)
{
    static const char *const common[] = {"@context", "id",  "@id", "type", "@type", "proof", "iss",
                                         "iat",      "nbf", "exp", "jti",  "aud",   "nonce"};
    size_t found = 0;
    for (size_t i = 0; i < COUNT(common); i++)
        if (fc_json_view_get(object, common[i]))
            found++;
    return object->count > found;
}

/* Checks an object if it is meant as a credential or presentation, even one that lacks the proper
 * type. It counts as:
 * - a credential if it has that type or a credentialSubject;
 * - else a presentation if it has that type;
 * - else a presentation if it has a base context, and either has a presentation's members or has no
 *   specific members at all.
 * Anything else is skipped. A base context alone is not enough, because other kinds of document
 * include it for its proof terms. */
static void check_statement(struct checker *checker, struct statement *statement)
{
    json object = statement->object;
    bool has_credential_type = fc_member_has_type(object, "VerifiableCredential");
    bool has_presentation_type = fc_member_has_type(object, "VerifiablePresentation");
    bool seems_credential = has_credential_type || fc_json_view_get(object, "credentialSubject");
    bool seems_presentation =
        has_presentation_type || get_either(object, "verifiableCredential", "holder");
    bool v1 = has_context(object, CONTEXT_V1);
    statement->v2 = !v1 && has_context(object, CONTEXT_V2);
    bool implied_by_context =
        (v1 || statement->v2) && (seems_presentation || !has_specific_members(object));
    if (!seems_credential && !has_presentation_type && !implied_by_context)
        return;

    check_contexts(checker, object);
    check_id(checker, object, false);
    if (check_type(checker, object) && !has_credential_type && !has_presentation_type)
        report_problem(checker, get_either(object, "type", "@type"), "type",
                       seems_credential
                           ? "must include VerifiableCredential"
                           : "must include VerifiablePresentation or VerifiableCredential");
    if (seems_credential)
        check_credential(checker, statement);
    else
        check_presentation(checker, statement);
    check_typed_members(checker, object);
}

static void visit_value(struct checker *checker, json value);

/* Visits the members that may hold credentials. credential.c searches the same ones. */
static void visit_members(struct checker *checker, json object)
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
            size_t len = push_item_pointer(checker, names[i], list, index++);
            visit_value(checker, item);
            pop_pointer(checker, len);
        }
    }
}

/* Decodes a JWT and checks its payload, which may be an envelope in turn. `source` is the JSON
 * value that holds the JWT, or NULL if it is the whole document. A JWT that cannot be decoded is
 * skipped. */
static void visit_token(struct checker *checker, json source, struct fc_span text)
{
    struct fc_vc_token token;
    json outer = checker->token;
    enum fc_err err = fc_token_open(text, &token);
    /* Only the outermost JWT has a position in the document, so a nested one does not replace
     * it. */
    checker->token = outer ? outer : source;
    if (err == FC_OK && (has_jwt_as_id(token.statement) || has_envelope_type(token.statement))) {
        visit_value(checker, token.statement);
    } else if (err == FC_OK) {
        check_statement(checker,
                        &(struct statement){token.statement, token.payload, token.header, 0});
        visit_members(checker, token.statement);
    } else if (err == FC_E_NOMEM) {
        checker->err = err;
    }
    checker->token = outer;
    fc_token_close(&token);
}

/* Visits a JSON object, which is one of three things. If its id is a data: URL with a JWT, it is an
 * envelope, and the JWT is checked. If it has only an envelope's type, its id must still be a data:
 * URL, but the content is not checked. Any other object may be a credential or presentation, and
 * may contain more of them. */
static void visit_object(struct checker *checker, json object)
{
    const char *id = fc_member_id(object);
    if (has_jwt_as_id(object)) {
        if (!has_envelope_type(object))
            report_problem(
                checker, object, "type",
                "must be EnvelopedVerifiableCredential or EnvelopedVerifiablePresentation");
        visit_token(checker, object, fc_jwt_in_data_url(id));
    } else if (has_envelope_type(object)) {
        if (!id || strncasecmp(id, "data:", strlen("data:")) != 0)
            report_problem(checker, object, "id",
                           "must be a data: URL that holds the secured document");
    } else {
        check_statement(checker, &(struct statement){.object = object});
        visit_members(checker, object);
    }
}

static void visit_value(struct checker *checker, json value)
{
    const char *text = fc_json_view_text(value);
    size_t index = 0;
    struct fc_jwt jwt;
    if (checker->err != FC_OK)
        return;
    if (checker->depth == FC_JSON_LOAD_DEPTH_MAX) {
        report_problem(checker, value, nullptr, "is nested too deeply to be checked");
        return;
    }
    checker->depth++;
    if (text && fc_jwt_in_data_url(text).len > 0) {
        visit_token(checker, value, fc_jwt_in_data_url(text));
    } else if (text && fc_jwt_split(fc_span_str(text), &jwt)) {
        visit_token(checker, value, fc_span_str(text));
    } else if (fc_json_view_is_object(value)) {
        visit_object(checker, value);
    } else if (fc_json_view_is_array(value)) {
        for (json item = value->first; item; item = item->next) {
            char name[24];
            snprintf(name, sizeof name, "%zu", index++);
            size_t len = push_pointer(checker, name);
            visit_value(checker, item);
            pop_pointer(checker, len);
        }
    }
    checker->depth--;
}

enum fc_err fc_data_model_check(struct fc_span bytes, fc_data_model_report *report, void *ctx)
{
    struct checker checker = {.report = report, .ctx = ctx, .text = bytes};
    struct fc_arena arena = {};
    struct fc_jwt jwt;
    if (fc_jwt_split(bytes, &jwt)) {
        visit_token(&checker, nullptr, bytes);
        return checker.err;
    }
    enum fc_err err = fc_json_view_load(&arena, bytes, false, &checker.root, nullptr);
    if (err == FC_OK)
        visit_value(&checker, checker.root);
    fc_arena_finish(&arena);
    return err == FC_E_NOMEM ? err : checker.err;
}
