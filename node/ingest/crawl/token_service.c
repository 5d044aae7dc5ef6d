#include "node/ingest/crawl/token_service.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/os/fetch.h"
#include "node/state/sources/url_credentials.h"
#include "store/util/append.h"
#include "store/util/crypto.h"
#include "store/util/json/base64.h"
#include "store/util/url.h"

enum { TIMEOUT_MS = 30 * 1000, TOKEN_RESPONSE_BYTES_MAX = 256 * 1024 };

struct fc_token_service {
    const struct fc_token_supply *supply;
    struct fc_span secret;
    struct fc_fetch *fetch;
    struct fc_fetch_head head;
    bool in_form;      /* the secret goes into the form, not into a Basic header */
    bool method_known; /* `in_form` is settled, so the other method is not tried */
};

/* RFC 6749, section 5.2, and RFC 8707. */
static const struct {
    const char *code, *remedy;
} oauth_errors[] = {
    {"invalid_client", "check --client-id and --client-secret-file"},
    {"invalid_request", "check --audience, which a DCP service requires, and the scopes"},
    {"invalid_scope", "check --scope"},
    {"invalid_target", "check --audience"},
    {"invalid_grant", "check the client's settings at the service"},
    {"unauthorized_client", "check the secret, and allow this client the client credentials grant"},
    {"unsupported_grant_type", "enable the client credentials grant at the service"},
};

enum fc_err fc_token_service_create(const struct fc_token_supply *supply, struct fc_span secret,
                                    struct fc_token_service **service)
{
    /* The URL is the operator's own, so it may be private. A redirect would pass the secret on. */
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .bytes_max = TOKEN_RESPONSE_BYTES_MAX,
                                         .accept = "application/json",
                                         .no_redirects = true};
    struct fc_token_service *created = calloc(1, sizeof *created);
    enum fc_err err = created ? fc_fetch_create(&setup, &created->fetch) : FC_E_NOMEM;
    *service = nullptr;
    if (err != FC_OK) {
        free(created);
        return err;
    }
    created->supply = supply;
    created->secret = secret;
    /* Only DCP services have this scope, and they accept the secret only in the form. */
    created->in_form = created->method_known = supply->bearer_access_scope[0] != 0;
    *service = created;
    return FC_OK;
}

void fc_token_service_destroy(struct fc_token_service *service)
{
    if (service)
        fc_fetch_destroy(service->fetch);
    free(service);
}

void fc_token_wipe_buffer(struct fc_buf *secret)
{
    if (secret->len > 0)
        fc_wipe(secret->data, secret->len);
    fc_buf_finish(secret);
}

static void put_field(struct fc_buf *form, const char *name, struct fc_span value)
{
    if (value.len == 0)
        return;
    fc_buf_format(form, "&%s=", name);
    fc_percent_encode(value, form);
}

/* Builds the value of a Basic Authorization header. The client id and the secret are form-encoded
 * first (RFC 6749, section 2.3.1), which matters because an id that is a DID contains colons. */
static void put_basic(const struct fc_token_service *service, struct fc_buf *header)
{
    struct fc_buf pair = {};
    fc_percent_encode(fc_span_str(service->supply->client_id), &pair);
    fc_buf_text(&pair, ":");
    fc_percent_encode(service->secret, &pair);
    fc_buf_text(header, "Basic ");
    fc_base64_encode(fc_buf_span(&pair), header);
    fc_buf_append(header, "", 1);
    header->failed = header->failed || pair.failed;
    fc_token_wipe_buffer(&pair);
}

/* Sends one request, with the secret in the form if `in_form`, and otherwise in a header. The
 * caller frees `*response`, which is NULL if the response is not JSON. */
static enum fc_err post_token_request(struct fc_token_service *service, bool in_form,
                                      unsigned *status, struct fc_json_value **response,
                                      struct fc_error *error)
{
    const struct fc_token_supply *supply = service->supply;
    struct fc_buf form = {}, header = {}, body = {};
    fc_buf_text(&form, "grant_type=client_credentials");
    if (in_form) {
        put_field(&form, "client_id", fc_span_str(supply->client_id));
        put_field(&form, "client_secret", service->secret);
    } else {
        put_basic(service, &header);
    }
    put_field(&form, "audience", fc_span_str(supply->audience));
    put_field(&form, "scope", fc_span_str(supply->scope));
    put_field(&form, "bearer_access_scope", fc_span_str(supply->bearer_access_scope));

    const struct fc_fetch_request request = {.url = supply->url,
                                             .authorization = (const char *)header.data,
                                             .type = "application/x-www-form-urlencoded",
                                             .body = fc_buf_span(&form)};
    enum fc_err err = FC_E_NOMEM;
    if (!form.failed && !header.failed)
        err = fc_fetch_ask(service->fetch, &request, &body, &service->head, status, error);
    if (err != FC_OK || fc_json_parse(fc_buf_span(&body), response, nullptr) != FC_OK)
        *response = nullptr;

    fc_token_wipe_buffer(&form);
    fc_token_wipe_buffer(&header);
    fc_token_wipe_buffer(&body);
    return err;
}

/* Every OAuth server must accept a Basic header, but DCP services and clients registered for
 * client_secret_post accept only the form. So until one method has worked, a refused header is
 * followed by a second attempt with the form. */
static enum fc_err request_token(struct fc_token_service *service, unsigned *status,
                                 struct fc_json_value **response, struct fc_error *error)
{
    enum fc_err err = post_token_request(service, service->in_form, status, response, error);
    const char *code = fc_json_get_text(*response, "error");
    /* A service that complains about the scope has accepted the secret. */
    bool authenticated = code && strcmp(code, "invalid_scope") == 0;
    if (err == FC_OK && !service->method_known && !authenticated &&
        (*status == 400 || *status == 401)) {
        fc_json_free(*response);
        err = post_token_request(service, true, status, response, error);
        service->in_form = err == FC_OK && *status == 200;
    }
    service->method_known = service->method_known || (err == FC_OK && *status == 200);
    return err;
}

static const char *hint_for_status(unsigned status)
{
    if (fc_fetch_status_is_temporary(status))
        return ": it is temporarily unavailable";
    if (status / 100 == 3)
        return ": redirects are not followed, so give --token-url the "
               "final URL";
    if (status == 200)
        return ", but without a bearer token: check --token-url";
    return ": check --token-url and the client's settings";
}

static enum fc_err explain_failure(unsigned status, const struct fc_json_value *response,
                                   struct fc_error *error)
{
    const char *code = fc_json_get_text(response, "error");
    bool temporary = fc_fetch_status_is_temporary(status);
    enum fc_err err = temporary ? FC_E_IO : FC_E_DENIED;
    (void)fc_error_set(error, err, "the token service responded with status %u%s", status,
                       hint_for_status(status));
    /* A standard error code gives a better message, which replaces the general one. */
    for (size_t i = 0; code && !temporary && i < sizeof oauth_errors / sizeof oauth_errors[0]; i++)
        if (strcmp(code, oauth_errors[i].code) == 0)
            (void)fc_error_set(error, err, "the token service refused (%s): %s",
                               oauth_errors[i].code, oauth_errors[i].remedy);
    return err;
}

enum fc_err fc_token_service_get(struct fc_token_service *service, struct fc_buf *token,
                                 struct fc_error *error)
{
    struct fc_json_value *response = nullptr;
    unsigned status = 0;
    struct fc_error cause = {};
    enum fc_err err = request_token(service, &status, &response, &cause);
    const char *text = fc_json_get_text(response, "access_token");
    const char *type = fc_json_get_text(response, "token_type");
    if (err == FC_OK && status == 200 && text && (!type || strcasecmp(type, "bearer") == 0)) {
        fc_buf_text(token, text);
        err = fc_buf_check(token);
    } else if (err == FC_OK) {
        err = explain_failure(status, response, error);
    } else if (err != FC_E_NOMEM) {
        err = fc_error_set(error, err == FC_E_IO ? err : FC_E_DENIED,
                           "the request to the token service failed: %s", cause.text);
    }
    fc_json_free(response);
    return err;
}
