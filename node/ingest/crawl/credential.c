#include "node/ingest/crawl/credential.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/os/fetch.h"
#include "node/os/run_program.h"
#include "node/state/sources/url_credentials.h"
#include "store/util/append.h"
#include "store/util/crypto.h"
#include "store/util/json/base64.h"
#include "store/util/os/file.h"
#include "store/util/url.h"

enum { CREDENTIAL_BYTES_MAX = 16 * 1024, COMMAND_TIMEOUT_MS = 30 * 1000 };

enum { TIMEOUT_MS = 30 * 1000, TOKEN_RESPONSE_BYTES_MAX = 256 * 1024 };

struct fc_token_service {
    const struct fc_token_supply *supply;
    struct fc_span secret;
    struct fc_fetch *fetch;
    struct fc_fetch_head head;
    bool in_form;      /* the secret goes into the form, not into a Basic header */
    bool method_known; /* the service is known to want it there */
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

/* Creates a client. `supply` and `secret` must outlive it. Fails only with FC_E_NOMEM. */
static enum fc_err token_service_create(const struct fc_token_supply *supply, struct fc_span secret,
                                        struct fc_token_service **service)
{
    /* The URL is the operator's own, so it may be private. A redirect would pass the secret on. */
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .bytes_max = TOKEN_RESPONSE_BYTES_MAX,
                                         .accept = "application/json",
                                         .no_redirects = true};
    struct fc_token_service *created = calloc(1, sizeof *created);
    enum fc_err err = created ? fc_fetch_create(&setup, &created->fetch) : FC_E_NOMEM;
    *service = NULL;
    if (err != FC_OK) {
        free(created);
        return err;
    }
    created->supply = supply;
    created->secret = secret;
    created->in_form = created->method_known = supply->bearer_access_scope[0] != 0; /* DCP */
    *service = created;
    return FC_OK;
}

/* Accepts NULL. */
static void token_service_destroy(struct fc_token_service *service)
{
    if (service)
        fc_fetch_destroy(service->fetch);
    free(service);
}

/* Overwrites a buffer that holds a secret, and frees it. */
static void fc_token_wipe_buffer(struct fc_buf *secret)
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

/* Both parts are form-encoded first (RFC 6749, section 2.3.1), as a DID contains colons. */
static void put_basic(const struct fc_token_service *service, struct fc_buf *header)
{
    struct fc_buf pair = {0};
    fc_percent_encode(fc_span_str(service->supply->client_id), &pair);
    fc_buf_text(&pair, ":");
    fc_percent_encode(service->secret, &pair);
    fc_buf_text(header, "Basic ");
    fc_base64_encode(fc_buf_span(&pair), header);
    fc_buf_append(header, "", 1);
    header->failed = header->failed || pair.failed;
    fc_token_wipe_buffer(&pair);
}

/* `*response` is NULL if the response is not JSON. */
static enum fc_err post_token_request(struct fc_token_service *service, bool in_form,
                                      unsigned *status, struct fc_json_value **response,
                                      struct fc_error *fault)
{
    const struct fc_token_supply *supply = service->supply;
    struct fc_buf form = {0}, header = {0}, body = {0};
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
        err = fc_fetch_ask(service->fetch, &request, &body, &service->head, status, fault);
    if (err != FC_OK || fc_json_parse(fc_buf_span(&body), response, NULL) != FC_OK)
        *response = NULL;

    fc_token_wipe_buffer(&form);
    fc_token_wipe_buffer(&header);
    fc_token_wipe_buffer(&body);
    return err;
}

/* Every OAuth server must accept a Basic header, but DCP services and clients registered for
 * client_secret_post accept only the form. */
static enum fc_err request_token(struct fc_token_service *service, unsigned *status,
                                 struct fc_json_value **response, struct fc_error *fault)
{
    enum fc_err err = post_token_request(service, service->in_form, status, response, fault);
    const char *code = fc_json_get_text(*response, "error");
    bool authenticated = code && strcmp(code, "invalid_scope") == 0;
    if (err == FC_OK && !service->method_known && !authenticated &&
        (*status == 400 || *status == 401)) {
        fc_json_free(*response);
        err = post_token_request(service, true, status, response, fault);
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
                                   struct fc_error *fault)
{
    const char *code = fc_json_get_text(response, "error");
    bool temporary = fc_fetch_status_is_temporary(status);
    enum fc_err err = temporary ? FC_E_IO : FC_E_DENIED;
    fc_error_set(fault, err, "the token service responded with status %u%s", status,
                 hint_for_status(status));
    for (size_t i = 0; code && !temporary && i < sizeof oauth_errors / sizeof oauth_errors[0]; i++)
        if (strcmp(code, oauth_errors[i].code) == 0)
            fc_error_set(fault, err, "the token service refused (%s): %s", oauth_errors[i].code,
                         oauth_errors[i].remedy);
    return err;
}

/* Appends a new bearer token. FC_E_IO: the service is temporarily unavailable; FC_E_DENIED: it gave
 * no token. `fault` quotes nothing from the response but a standard error code, because harvest
 * reports are public. FC_E_NOMEM. */
static enum fc_err token_service_get(struct fc_token_service *service, struct fc_buf *token,
                                     struct fc_error *fault)
{
    struct fc_json_value *response = NULL;
    unsigned status = 0;
    struct fc_error cause = {0};
    enum fc_err err = request_token(service, &status, &response, &cause);
    const char *text = fc_json_get_text(response, "access_token");
    const char *type = fc_json_get_text(response, "token_type");
    if (err == FC_OK && status == 200 && text && (!type || strcasecmp(type, "bearer") == 0)) {
        fc_buf_text(token, text);
        err = fc_buf_check(token);
    } else if (err == FC_OK) {
        err = explain_failure(status, response, fault);
    } else if (err != FC_E_NOMEM) {
        err = fc_error_set(fault, err == FC_E_IO ? err : FC_E_DENIED,
                           "the request to the token service failed: %s", cause.text);
    }
    fc_json_free(response);
    return err;
}

struct fc_crawl_credential {
    struct fc_token_supply supply;
    struct fc_buf secret; /* the token, the password's header or the client secret */
    struct fc_token_service *service;
};

/* Removes trailing blanks. False: what remains is not one line, and so cannot be a header. */
static bool trim_to_line(struct fc_buf *text)
{
    while (text->len > 0 && strchr(" \t\r\n", text->data[text->len - 1]))
        text->len--;
    for (size_t i = 0; i < text->len; i++)
        if (text->data[i] < ' ')
            return false;
    return text->len > 0;
}

enum fc_err fc_credential_read_secret(const char *what, const char *path, struct fc_buf *text,
                                      struct fc_error *fault)
{
    enum fc_err err = fc_file_read(path, CREDENTIAL_BYTES_MAX, text);
    /* Skip a UTF-8 byte order mark. */
    if (err == FC_OK && text->len >= 3 && memcmp(text->data, "\xef\xbb\xbf", 3) == 0) {
        text->len -= 3;
        memmove(text->data, text->data + 3, text->len);
    }
    if (err == FC_OK && !trim_to_line(text))
        err = FC_E_FORMAT;
    if (err != FC_OK)
        fc_error_set(fault, err, "%s %s: %s", what, path,
                     err == FC_E_FORMAT ? "it must contain a single line, saved as UTF-8"
                                        : fc_file_err_text(err));
    return err;
}

enum fc_err fc_credential_create(const struct fc_source *source,
                                 struct fc_crawl_credential **credential, struct fc_error *fault)
{
    *credential = NULL;
    if (!fc_source_has_credential(source))
        return FC_OK;
    struct fc_crawl_credential *created = calloc(1, sizeof *created);
    if (!created)
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    created->supply = source->token;
    if (created->supply.url[0]) {
        err = fc_credential_read_secret("client secret file", created->supply.client_secret_file,
                                        &created->secret, fault);
        if (err == FC_OK)
            err = token_service_create(&created->supply, fc_buf_span(&created->secret),
                                       &created->service);
    } else if (source->token_file[0]) {
        err = fc_credential_read_secret("token file", source->token_file, &created->secret, fault);
    } else {
        fc_buf_text(&created->secret, source->login);
        err = fc_buf_check(&created->secret);
    }
    if (err == FC_OK)
        *credential = created;
    else
        fc_credential_destroy(created);
    return err;
}

void fc_credential_destroy(struct fc_crawl_credential *credential)
{
    if (!credential)
        return;
    token_service_destroy(credential->service);
    fc_token_wipe_buffer(&credential->secret);
    free(credential);
}

static enum fc_err get_token(struct fc_crawl_credential *credential, struct fc_buf *token,
                             struct fc_error *fault)
{
    struct fc_error cause;
    if (credential->service)
        return token_service_get(credential->service, token, fault);
    if (!credential->supply.command[0]) {
        fc_buf_put(token, fc_buf_span(&credential->secret));
        return fc_buf_check(token);
    }
    enum fc_err err = fc_program_run(credential->supply.command, COMMAND_TIMEOUT_MS,
                                     CREDENTIAL_BYTES_MAX, token, &cause);
    if (err != FC_OK && err != FC_E_NOMEM)
        fc_error_set(fault, err, "the token command %s; try it as the node's user", cause.text);
    return err;
}

/* Builds the NUL-terminated value of the Authorization header. */
static enum fc_err get_header(struct fc_crawl_credential *credential, struct fc_buf *header,
                              struct fc_error *fault)
{
    struct fc_buf token = {0};
    enum fc_err err = get_token(credential, &token, fault);
    if (err == FC_OK && !trim_to_line(&token)) {
        err =
            fc_error_set(fault, FC_E_FORMAT, "the token %s did not return a token on a single line",
                         credential->service ? "service" : "command");
    }
    if (err == FC_OK) {
        if (credential->service || (!memchr(token.data, ' ', token.len) && token.data[0] != '{'))
            fc_buf_text(header, "Bearer ");
        fc_buf_put(header, fc_buf_span(&token));
        fc_buf_append(header, "", 1);
        err = fc_buf_check(header);
    }
    fc_token_wipe_buffer(&token);
    return err == FC_OK || err == FC_E_IO || err == FC_E_NOMEM ? err : FC_E_AGAIN;
}

enum fc_err fc_credential_fetch(struct fc_crawl_credential *credential, const char *source_url,
                                struct fc_fetch *fetch, const struct fc_fetch_request *request,
                                struct fc_buf *out, struct fc_fetch_head *head, unsigned *status,
                                struct fc_error *fault)
{
    struct fc_fetch_request authorized = *request;
    struct fc_buf header = {0};
    enum fc_err err = FC_OK;
    *head = (struct fc_fetch_head){.retry_ms = 0};
    *status = 0;
    if (credential && fc_fetch_is_same_server(source_url, request->url))
        err = get_header(credential, &header, fault);
    authorized.authorization = (const char *)header.data;
    if (err == FC_OK)
        err = fc_fetch_ask(fetch, &authorized, out, head, status, fault);
    fc_token_wipe_buffer(&header);
    return err;
}

const char *fc_credential_refusal(const struct fc_crawl_credential *used, unsigned status)
{
    if (status == 451)
        return "the server refused access for legal reasons, perhaps to this node's country: ask "
               "its operator";
    if (status != 401 && status != 403)
        return NULL;
    if (!used && status == 403)
        return "the server refused access: it may block programs or this node's address, so ask "
               "its operator. If it requires a token: put one in a file and add the source with "
               "--token-file FILE";
    if (!used)
        return "the server requires a token: put one in a file and add the source with "
               "--token-file FILE, or use --token-url or --token-command";
    if (used->service)
        return "the server rejected the token: check --audience (for DCP, the provider's DID) and "
               "the scopes";
    if (used->supply.command[0])
        return "the server rejected the token: the token command must print a new, valid one each "
               "time";
    return "the server rejected the token: renew the token file; if each token works only once, "
           "use --token-url or --token-command";
}
