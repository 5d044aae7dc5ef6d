/* Routes for applying to be hosted by this node, and for following an application. A hosted
 * participant runs no node: this one keeps its keys. The governors admit it by signing, and
 * `charter->admit` is the number of signatures needed.
 *
 * An applicant is either signed in, or applies anonymously and receives a token. Both ways are
 * subject to fc_http_share, the rate limit on requests that store something on the node. */
#include <string.h>

#include "node/http/interop/interop.h"
#include "node/http/server/cookies.h"
#include "node/http/v1/v1.h"
#include "node/state/access/colleagues.h"
#include "node/state/access/hosting_applications.h"
#include "node/state/home/keyfile.h"

enum { FORM_BYTES = 32 * 1024, PROGRESS_REQUEST_BYTES = 16 * 1024 };

/* Copies the JSON string `key` of the form into `out`, without the blanks around it. Returns false
 * if the string is absent, empty, too long or not one line. */
static bool get_line(const struct fc_json_value *form, const char *key, char *out, size_t size)
{
    const char *text = fc_json_get_text(form, key);
    if (!text)
        return false;
    text += strspn(text, " \t\r\n");
    size_t len = strlen(text);
    while (len > 0 && strchr(" \t\r\n", text[len - 1]))
        len--;
    if (!fc_text_valid(fc_span(text, len), 1, size - 1))
        return false;
    memcpy(out, text, len);
    out[len] = 0;
    return true;
}

/* Whether `text` has one of the schemes below, something after it, and no space. The applicant's
 * key file is named after the URL, so fc_hosted_key must also be able to derive a file name from
 * it. */
static bool is_url_or_did(const char *text)
{
    static const char *const schemes[] = {"https://", "http://", "did:"};
    char key_name[FC_HOME_NAME_BYTES_MAX + 1];
    fc_hosted_key(text, key_name);
    for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++)
        if (strncmp(text, schemes[i], strlen(schemes[i])) == 0)
            return text[strlen(schemes[i])] && key_name[0] && !strchr(text, ' ');
    return false;
}

/* What an applicant has submitted. */
struct form {
    struct fc_hosting hosting; /* the application */
    struct fc_contact contact;
    char user_name[FC_CALLER_TEXT_BYTES]; /* the applicant's display name; may be empty */
};

/* Validates the fields of the JSON body in turn, and copies them to `form`. At the first invalid
 * one, answers the call and returns false. */
static bool read_form_fields(struct fc_http_call *call, const struct fc_json_value *body,
                             struct form *form)
{
    struct fc_hosting *hosting = &form->hosting;
    if (!get_line(body, "name", hosting->name, sizeof hosting->name)) {
        fc_http_fail(call, 422, "NAME", "name must be one line of 1 to %d bytes.",
                     FC_TEXT_BYTES_MAX);
        return false;
    }
    if (!get_line(body, "country", hosting->country, sizeof hosting->country) ||
        strspn(hosting->country, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != 2) {
        fc_http_fail(call, 422, "COUNTRY", "country must be two capital letters, such as DE.");
        return false;
    }
    if (!get_line(body, "url", hosting->url, sizeof hosting->url) || !is_url_or_did(hosting->url)) {
        fc_http_fail(call, 422, "URL", "url must be an HTTP(S) URL or a DID of at most %d bytes.",
                     FC_TEXT_BYTES_MAX);
        return false;
    }

    const char *invalid_member = fc_contact_parse(fc_json_get(body, "contact"), &form->contact);
    if (invalid_member) {
        fc_http_fail(call, 422, "CONTACT",
                     "contact.%s is invalid. person, email and register are one line of at most %d "
                     "bytes, email contains an @, and message has at most %d bytes.",
                     invalid_member, FC_CONTACT_LINE_BYTES_MAX, FC_CONTACT_MESSAGE_BYTES_MAX);
        return false;
    }
    if (fc_json_get(body, "user_name") &&
        !get_line(body, "user_name", form->user_name, sizeof form->user_name)) {
        fc_http_fail(call, 422, "USER_NAME", "user_name must be one line of 1 to %zu bytes.",
                     sizeof form->user_name - 1);
        return false;
    }
    return true;
}

/* Reads and validates the body. Returns false if it has answered the call with an error. */
static bool read_form(struct fc_http_call *call, struct form *form)
{
    struct fc_json_value *body = nullptr;
    bool valid = false;
    if (fc_json_parse(fc_http_body(call), &body, nullptr) != FC_OK)
        fc_http_fail(call, 400, "JSON", "The body must be JSON with name, country and url.");
    else
        valid = read_form_fields(call, body, form);
    /* The contact details also record the public key of the node that received them. */
    form->contact.node = *fc_interop_node_key(fc_http_interop(call));
    form->hosting.contact = &form->contact;
    fc_json_free(body);
    return valid;
}

static void put_application(struct fc_json *json, const struct fc_home *home,
                            const struct fc_charter *charter, const struct fc_hosting *application)
{
    /* A decline is a governor's refusal to sign. Declines are filed under the application's
     * `subject`, the hash that identifies it. */
    struct fc_declines declines = {.count = 0};
    if (application->state == FC_HOSTING_WAITING || application->state == FC_HOSTING_DECLINED)
        fc_declines_read(home, charter, &application->subject, nullptr, &declines);
    fc_json_object(json, "application");
    fc_json_text(json, "state", fc_hosting_state_name(application->state));
    fc_json_hash(json, "participant", &application->participant);
    fc_json_text(json, "name", application->name);
    fc_json_text(json, "country", application->country);
    fc_json_text(json, "url", application->url);
    fc_json_key(json, "feed_key", &application->feed_key);
    fc_json_key(json, "recovery_key", &application->recovery_key);
    fc_json_time(json, "applied", application->applied_ms);
    fc_json_uint(json, "signatures", application->signatures);
    fc_json_uint(json, "needed", charter->admit);
    fc_json_array(json, "declines");
    fc_declines_json(json, &declines);
    fc_json_end(json);
    fc_json_end(json);
}

/* Answers with the application, or with JSON's null if `application` is NULL. `token` is the secret
 * of a token that was just created for the applicant, or NULL. */
static void reply_application(struct fc_http_call *call, unsigned status,
                              const struct fc_charter *charter,
                              const struct fc_hosting *application, const char *token)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    if (application)
        put_application(json, fc_http_home(call), charter, application);
    else
        fc_json_null(json, "application");
    if (token)
        fc_json_text(json, "token", token);
    fc_json_end(json);
    fc_http_reply_json(call, status, json);
}

/* Returns the current charter, and sets `*ledger`. Returns NULL if it has answered the call with an
 * error. */
static const struct fc_charter *require_charter(struct fc_http_call *call,
                                                const struct fc_ledger **ledger)
{
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return nullptr;
    *ledger = fc_replica_ledger(replica);
    const struct fc_held *charter_record = fc_ledger_charter(*ledger, nullptr);
    if (!charter_record)
        fc_http_fail(call, 503, "FEDERATION", "This node has not joined a federation yet.");
    return charter_record ? &charter_record->charter : nullptr;
}

/* Answers a request to apply. `err` is the outcome of storing the application. */
static void reply_to_submission(struct fc_http_call *call, enum fc_err err,
                                const struct fc_charter *charter,
                                const struct fc_hosting *application, const char *token)
{
    if (err == FC_OK) {
        fc_http_audit(call, &application->participant, fc_span(nullptr, 0));
        reply_application(call, 201, charter, application, token);
    } else if (err == FC_E_KNOWN) {
        fc_http_fail(call, 409, "WAITING", "Your previous application is still waiting.");
    } else if (err == FC_E_AGAIN) {
        fc_http_set(call, "Retry-After", "86400");
        fc_http_fail(call, 503, "APPLICATIONS",
                     "Too many applications are waiting; this node hosts at most %d applicants.",
                     FC_HOSTING_WAITING_MAX);
    } else {
        fc_http_fail_err(call, err, "the application was not stored");
    }
}

static void get_application(struct fc_http_call *call)
{
    const struct fc_ledger *ledger;
    struct fc_hosting application;
    const struct fc_charter *charter = require_charter(call, &ledger);
    if (!charter)
        return;
    enum fc_err err = fc_hosting_find(fc_http_home(call), ledger, &fc_http_caller(call)->id,
                                      fc_http_now_ms(call), &application);
    if (err == FC_OK || err == FC_E_MISSING)
        reply_application(call, 200, charter, err == FC_OK ? &application : nullptr, nullptr);
    else
        fc_http_fail_err(call, err, "the application cannot be read");
}

/* Stores the application. Only a token's holder may choose a user name: an identity provider names
 * its users itself. */
static enum fc_err submit_application(struct fc_http_call *call, const struct fc_ledger *ledger,
                                      struct form *form)
{
    struct fc_caller *user = &form->hosting.user;
    if (user->method == FC_CALLER_TOKEN && form->user_name[0])
        fc_caller_set_text(user->name, fc_span_str(form->user_name));
    return fc_hosting_apply(fc_http_home(call), ledger, &form->hosting, fc_http_now_ms(call));
}

static void post_application(struct fc_http_call *call)
{
    const struct fc_ledger *ledger;
    struct form form = {.hosting.user = *fc_http_caller(call)};
    const struct fc_charter *charter = require_charter(call, &ledger);
    if (!charter || !read_form(call, &form))
        return;
    if (!fc_http_share(call)) /* the rate limit on requests that store something */
        return;
    const enum fc_err err = submit_application(call, ledger, &form);
    reply_to_submission(call, err, charter, &form.hosting, nullptr);
}

/* Takes an application from an anonymous user, and creates a token for them. The token can do
 * nothing but follow the application, until it is granted roles. */
static void post_without_account(struct fc_http_call *call)
{
    const struct fc_home *home = fc_http_home(call);
    const struct fc_config_sign_in *config = fc_http_sign_in(call);
    const struct fc_ledger *ledger;
    struct form form = {.hosting.owns_token = true};
    struct fc_token token;
    char token_text[FC_TOKEN_TEXT_BYTES];
    if (config->oidc.issuer) {
        fc_http_fail(call, 403, "SIGN_IN", "Sign in, and apply at /v1/account/application.");
        return;
    }
    if (!fc_http_is_secure(call)) {
        fc_http_fail(call, 403, "INSECURE", "The response contains a token: use HTTPS.");
        return;
    }
    const struct fc_charter *charter = require_charter(call, &ledger);
    if (!charter || !read_form(call, &form) || !fc_http_share(call))
        return;

    enum fc_err err =
        fc_colleague_create_token(home, "applicant", fc_http_now_ms(call), &token, token_text);
    if (err == FC_OK) {
        fc_caller_of_token(&token, &form.hosting.user);
        err = submit_application(call, ledger, &form);
        /* A token whose application was not stored must not be left behind. */
        if (err != FC_OK && fc_token_revoke(home, token.name) != FC_OK)
            err = FC_E_IO;
    }

    fc_http_set(call, "Cache-Control", "no-store");
    reply_to_submission(call, err, charter, &form.hosting, token_text);
    fc_wipe(token_text, sizeof token_text);
}

/* Parses the body {"subjects": [HASH, ...]}. Returns false if it has another form. */
static bool read_subjects(struct fc_span body, struct fc_hash *subjects, size_t *count)
{
    struct fc_json_value *request = nullptr;
    if (fc_json_parse(body, &request, nullptr) != FC_OK)
        return false;
    const struct fc_json_value *list = fc_json_get(request, "subjects");
    *count = fc_json_count(list);
    bool valid = fc_json_kind(list) == FC_JSON_ARRAY && *count <= FC_PROGRESS_SUBJECTS_MAX;
    for (size_t i = 0; i < *count && valid; i++) {
        const char *hex = fc_json_as_text(fc_json_at(list, i));
        valid = hex && fc_unhex(hex, subjects[i].b, sizeof subjects[i].b) == FC_OK;
    }
    fc_json_free(request);
    return valid;
}

/* Reports the progress of applications, each named by a hash, its "subject". This needs no sign-in:
 * only someone who has seen an application can compute that hash. */
static void post_progress(struct fc_http_call *call)
{
    const struct fc_ledger *ledger;
    struct fc_hash subjects[FC_PROGRESS_SUBJECTS_MAX];
    size_t count = 0;
    const struct fc_charter *charter = require_charter(call, &ledger);
    if (!charter)
        return;
    if (!read_subjects(fc_http_body(call), subjects, &count)) {
        fc_http_fail(call, 400, "JSON", "subjects must be an array of at most %d hashes.",
                     FC_PROGRESS_SUBJECTS_MAX);
        return;
    }
    struct fc_json *json = fc_json_create();
    enum fc_err err = fc_progress_answer(fc_http_home(call), charter, subjects, count, json);
    fc_api_reply_json(call, json, err, "the pending decisions cannot be read");
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/account/application", get_application, 0,
     FC_HTTP_APPLICANT | FC_HTTP_IF_APPLY},
    {FC_HTTP_POST, "/v1/account/application", post_application, FORM_BYTES,
     FC_HTTP_APPLICANT | FC_HTTP_IF_APPLY},
    {FC_HTTP_POST, "/v1/hosting/applications", post_without_account, FORM_BYTES,
     FC_HTTP_OPEN | FC_HTTP_IF_APPLY},
    {FC_HTTP_POST, "/v1/applications/progress", post_progress, PROGRESS_REQUEST_BYTES,
     FC_HTTP_OPEN | FC_HTTP_NO_CHANGE},
};

const struct fc_http_group fc_api_v1_hosting = {"hosting", routes,
                                                sizeof routes / sizeof routes[0]};
