#include "node/http/auth/oidc_client.h"

#include <pthread.h>
#include <stdlib.h>

#include "node/http/auth/claims.h"
#include "node/http/auth/jws.h"
#include "node/os/clock.h"
#include "node/os/fetch.h"
#include "store/util/append.h"
#include "store/util/json/base64.h"
#include "store/util/os/file.h"
#include "store/util/url.h"

enum {
    OIDC_RESPONSE_BYTES_MAX = 1024 * 1024,
    SECRET_FILE_BYTES = 4096,
    TIMEOUT_MS = 10 * 1000,
    /* The least time between two key fetches that clients can trigger. */
    RETRY_MS = 10 * 1000,
    /* Keys are fetched again at this age, so a withdrawn key then stops working. */
    FRESH_MS = 15 * 60 * 1000,
    /* Keys are used up to this age while the provider cannot be reached. */
    USABLE_MS = 24 * 60 * 60 * 1000,
};

/* What discovery learns from the provider's metadata. */
struct endpoints {
    char authorization[FC_FETCH_URL_BYTES], token[FC_FETCH_URL_BYTES], keys[FC_FETCH_URL_BYTES];
    char userinfo[FC_FETCH_URL_BYTES]; /* may be empty */
    bool secret_in_body; /* send the client secret as a form field, not by HTTP Basic */
};

struct fc_oidc {
    const struct fc_config_oidc *config;
    const struct fc_log *log;
    struct fc_buf secret; /* the client secret; empty if the client has none */
    atomic_bool stop;
    pthread_mutex_t fetching; /* guards a whole refresh; taken before `mutex` */
    pthread_mutex_t mutex;    /* guards the rest; never held during a request */
    struct endpoints endpoints;
    struct fc_jwks keys;
    /* The times, from mono_ms, of the last successful refresh and of the last attempt. 0 means
     * never. */
    uint64_t fetched_ms, tried_ms;
};

/* Reads the client secret, without the byte order mark and final newline that editors add. */
static enum fc_err read_secret(const char *path, struct fc_buf *secret)
{
    struct fc_buf file = {};
    enum fc_err err = fc_file_read(path, SECRET_FILE_BYTES, &file);
    size_t start = fc_span_begins(fc_buf_span(&file), fc_span_str("\xef\xbb\xbf")) ? 3 : 0;
    size_t end = file.len;
    while (end > start && file.data[end - 1] <= ' ')
        end--;
    if (err == FC_OK && (end == start || memchr(file.data, 0, end)))
        err = FC_E_FORMAT;
    if (err == FC_OK) {
        fc_buf_append(secret, file.data + start, end - start);
        err = fc_buf_check(secret);
        fc_wipe(file.data, file.len);
    }
    fc_buf_finish(&file);
    return err;
}

enum fc_err fc_oidc_create(const struct fc_config_oidc *config, const struct fc_home *home,
                           const struct fc_log *log, struct fc_oidc **out, struct fc_error *error)
{
    const char *file = config->client_secret_file;
    struct fc_oidc *oidc = *out = calloc(1, sizeof *oidc);
    if (!oidc)
        return FC_E_NOMEM;
    oidc->config = config;
    oidc->log = log;
    pthread_mutex_init(&oidc->fetching, nullptr);
    pthread_mutex_init(&oidc->mutex, nullptr);
    if (!file)
        return FC_OK;

    char *path = fc_home_resolve(home, file);
    enum fc_err err = path ? read_secret(path, &oidc->secret) : FC_E_NOMEM;
    if (err != FC_OK) {
        (void)fc_error_set(error, err, "client_secret_file: %s: %s", path ? path : file,
                           err == FC_E_FORMAT ? "the file must contain the secret as UTF-8 text"
                                              : fc_file_err_text(err));
        fc_oidc_destroy(oidc);
        *out = nullptr;
    }
    free(path);
    return err;
}

void fc_oidc_stop(struct fc_oidc *oidc)
{
    if (oidc)
        atomic_store(&oidc->stop, true);
}

void fc_oidc_destroy(struct fc_oidc *oidc)
{
    if (!oidc)
        return;
    if (oidc->secret.data)
        fc_wipe(oidc->secret.data, oidc->secret.len);
    fc_buf_finish(&oidc->secret);
    fc_jwks_finish(&oidc->keys);
    pthread_mutex_destroy(&oidc->fetching);
    pthread_mutex_destroy(&oidc->mutex);
    free(oidc);
}

struct response {
    struct fc_buf body;
    struct fc_arena arena;
    const struct fc_json_view *json;
};

static void response_finish(struct response *response)
{
    fc_buf_finish(&response->body);
    fc_arena_finish(&response->arena);
}

/* Sends a request that must be answered with 200 and JSON. Redirects are not followed: they would
 * take secrets along. */
static enum fc_err request_json(struct fc_oidc *oidc, const struct fc_fetch_request *request,
                                struct response *response, char error[FC_OIDC_ERROR_BYTES])
{
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .bytes_max = OIDC_RESPONSE_BYTES_MAX,
                                         .accept = "application/json",
                                         .no_redirects = true,
                                         .stop = &oidc->stop};
    struct fc_fetch *fetch = nullptr;
    struct fc_fetch_head head;
    struct fc_error cause = {.text = "out of memory"};
    unsigned status = 0;

    enum fc_err err = fc_fetch_create(&setup, &fetch);
    if (err == FC_OK)
        err = fc_fetch_ask(fetch, request, &response->body, &head, &status, &cause);
    fc_fetch_destroy(fetch);
    if (err != FC_OK) {
        (void)snprintf(error, FC_OIDC_ERROR_BYTES, "%.140s: %.255s", request->url, cause.text);
        return FC_E_IO;
    }

    bool is_json =
        response->body.len > 0 && fc_json_view_read(&response->arena, fc_buf_span(&response->body),
                                                    nullptr, &response->json, nullptr) == FC_OK;
    if (is_json && status == 200)
        return FC_OK;
    /* fc_caller_set_text replaces control characters, which makes the provider's text safe to
     * log. */
    fc_caller_set_text(cause.text, is_json ? fc_jws_string_member(response->json, "error")
                                           : fc_span_str("no JSON"));
    (void)snprintf(error, FC_OIDC_ERROR_BYTES, "%.140s: status %u, %.100s", request->url, status,
                   cause.text);
    return FC_E_IO;
}

/* Copies an endpoint's URL from the metadata. Returns false, with `url` empty, unless it is a
 * secure URL of printable ASCII. */
static bool read_endpoint(const struct fc_json_view *metadata, const char *name,
                          char url[FC_FETCH_URL_BYTES])
{
    struct fc_span text = fc_jws_string_member(metadata, name);
    url[0] = 0;
    if (text.len >= FC_FETCH_URL_BYTES)
        return false;
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] <= ' ' || text.data[i] >= 0x7f)
            return false;
    (void)snprintf(url, FC_FETCH_URL_BYTES, "%.*s", (int)text.len, (const char *)text.data);
    if (!fc_url_is_secure(url))
        url[0] = 0;
    return url[0] != 0;
}

/* Whether the provider lists its authentication methods and HTTP Basic is not among them. Without a
 * list, HTTP Basic is the default (Discovery, section 3). */
static bool needs_secret_in_body(const struct fc_json_view *metadata)
{
    const struct fc_json_view *methods =
        fc_json_view_get(metadata, "token_endpoint_auth_methods_supported");
    if (!methods || methods->kind != FC_JSON_ARRAY)
        return false;
    for (const struct fc_json_view *method = methods->first; method; method = method->next)
        if (fc_json_view_is(method, "client_secret_basic"))
            return false;
    return true;
}

static enum fc_err discover(struct fc_oidc *oidc, struct endpoints *out,
                            char error[FC_OIDC_ERROR_BYTES])
{
    const char *issuer = oidc->config->issuer;
    char url[FC_FETCH_URL_BYTES], announced_issuer[FC_CALLER_TEXT_BYTES];
    struct response response = {};
    (void)snprintf(url, sizeof url, "%s%s.well-known/openid-configuration", issuer,
                   issuer[strlen(issuer) - 1] == '/' ? "" : "/");
    enum fc_err err = request_json(oidc, &(struct fc_fetch_request){.url = url}, &response, error);

    const struct fc_json_view *metadata = response.json;
    if (err == FC_OK &&
        !fc_span_eq(fc_jws_string_member(metadata, "issuer"), fc_span_str(issuer))) {
        fc_caller_set_text(announced_issuer, fc_jws_string_member(metadata, "issuer"));
        (void)snprintf(error, FC_OIDC_ERROR_BYTES,
                       "the provider calls itself \"%s\"; http.sign_in.oidc.issuer must be exactly "
                       "that",
                       announced_issuer);
        err = FC_E_FORMAT;
    } else if (err == FC_OK &&
               (!read_endpoint(metadata, "authorization_endpoint", out->authorization) ||
                !read_endpoint(metadata, "token_endpoint", out->token) ||
                !read_endpoint(metadata, "jwks_uri", out->keys))) {
        (void)snprintf(error, FC_OIDC_ERROR_BYTES,
                       "%.200s: authorization_endpoint, token_endpoint and jwks_uri must be https "
                       "URLs",
                       url);
        err = FC_E_FORMAT;
    } else if (err == FC_OK) {
        (void)read_endpoint(metadata, "userinfo_endpoint", out->userinfo);
        out->secret_in_body = needs_secret_in_body(metadata);
    }
    response_finish(&response);
    return err;
}

static enum fc_err fetch_keys(struct fc_oidc *oidc, const char *url, struct fc_jwks *keys,
                              char error[FC_OIDC_ERROR_BYTES])
{
    struct response response = {};
    enum fc_err err = request_json(oidc, &(struct fc_fetch_request){.url = url}, &response, error);
    if (err != FC_OK) {
        response_finish(&response);
        return err;
    }
    err = fc_jwks_read(fc_buf_span(&response.body), keys);
    if (err != FC_OK)
        (void)snprintf(error, FC_OIDC_ERROR_BYTES,
                       "%.200s: expected 1 to %d public signing keys (RSA, EC or Ed25519)", url,
                       FC_JWKS_KEYS_MAX);
    response_finish(&response);
    return err;
}

/* Never returns 0, which stands for "never". */
static uint64_t mono_ms(void)
{
    return fc_clock_mono_us() / 1000 + 1;
}

static bool is_younger_than(uint64_t since_ms, uint64_t max_age_ms)
{
    return since_ms > 0 && mono_ms() - since_ms < max_age_ms;
}

/* Fetches the metadata and keys, unless that was tried within `min_interval_ms`. A failure keeps
 * the old ones. */
static void refresh(struct fc_oidc *oidc, uint64_t min_interval_ms)
{
    char error[FC_OIDC_ERROR_BYTES];
    struct endpoints endpoints;
    struct fc_jwks keys = {};
    /* tried_ms is written only while both mutexes are held, so `fetching` alone is enough to read
     * it. */
    pthread_mutex_lock(&oidc->fetching);
    if (!is_younger_than(oidc->tried_ms, min_interval_ms)) {
        enum fc_err err = discover(oidc, &endpoints, error);
        if (err == FC_OK)
            err = fetch_keys(oidc, endpoints.keys, &keys, error);
        pthread_mutex_lock(&oidc->mutex);
        oidc->tried_ms = mono_ms();
        if (err == FC_OK) {
            fc_jwks_finish(&oidc->keys);
            oidc->keys = keys;
            keys.count = 0; /* they now belong to `oidc` */
            oidc->endpoints = endpoints;
            oidc->fetched_ms = oidc->tried_ms;
        }
        pthread_mutex_unlock(&oidc->mutex);
        if (err != FC_OK)
            fc_log_say(oidc->log, FC_LOG_WARNING, "sign-in: identity provider: %s", error);
    }
    pthread_mutex_unlock(&oidc->fetching);
    fc_jwks_finish(&keys);
}

void fc_oidc_refresh(void *oidc)
{
    refresh(oidc, RETRY_MS);
}

bool fc_oidc_needs_refresh(struct fc_oidc *oidc)
{
    pthread_mutex_lock(&oidc->mutex);
    bool due =
        !is_younger_than(oidc->fetched_ms, FRESH_MS) && !is_younger_than(oidc->tried_ms, RETRY_MS);
    pthread_mutex_unlock(&oidc->mutex);
    return due;
}

/* Returns false if discovery has never succeeded. */
static bool get_endpoints(struct fc_oidc *oidc, struct endpoints *out)
{
    pthread_mutex_lock(&oidc->mutex);
    *out = oidc->endpoints;
    pthread_mutex_unlock(&oidc->mutex);
    return out->token[0] != 0;
}

/* Verifies a token with the cached keys. If that fails and the keys may be fetched again, returns
 * FC_E_AGAIN. Otherwise a failure is FC_E_IO if there are no usable keys, or else
 * FC_E_SIGNATURE. */
static enum fc_err verify_signature(struct fc_oidc *oidc, const struct fc_jws *jws)
{
    pthread_mutex_lock(&oidc->mutex);
    enum fc_err err = FC_E_IO;
    if (is_younger_than(oidc->fetched_ms, USABLE_MS))
        err = fc_jws_verify(jws, &oidc->keys);
    if (err != FC_OK && !is_younger_than(oidc->tried_ms, RETRY_MS))
        err = FC_E_AGAIN;
    pthread_mutex_unlock(&oidc->mutex);
    return err;
}

/* The claims are checked before the signature, so that a token that is invalid anyway does not make
 * the node fetch the provider's keys. */
enum fc_err fc_oidc_check_bearer(struct fc_oidc *oidc, struct fc_span jwt, struct fc_caller *caller,
                                 const char **reason)
{
    struct fc_jws jws;
    enum fc_err err = fc_jws_parse(jwt, &jws);
    *reason = err == FC_OK ? fc_claims_rejection_reason(oidc->config, jws.claims, nullptr,
                                                        fc_clock_wall_ms())
                           : "it is not a signed access token";
    if (!*reason && fc_claims_are_id_token(oidc->config, jws.header, jws.claims))
        *reason = "it is an ID token; send the access token instead (with Dex, one for a separate "
                  "audience)";

    /* From here on, a non-NULL `*reason` means that the token is invalid, while `err` alone means
     * that it could not be checked. */
    if (!*reason)
        err = fc_oidc_needs_refresh(oidc) ? FC_E_AGAIN : verify_signature(oidc, &jws);
    if (err == FC_E_SIGNATURE)
        *reason = "no key of the identity provider signed it";
    if (!*reason && err == FC_OK) {
        fc_claims_init_caller(oidc->config, jws.claims, caller);
        if (fc_claims_apply(oidc->config, jws.claims, caller) != FC_OK)
            *reason = "it names too many participants";
    }
    fc_jws_finish(&jws);
    return *reason && err != FC_E_NOMEM ? FC_E_DENIED : err;
}

static void put_field(struct fc_buf *out, const char *prefix, struct fc_span value)
{
    fc_buf_text(out, prefix);
    fc_percent_encode(value, out);
}

enum fc_err fc_oidc_login_url(struct fc_oidc *oidc, const struct fc_oidc_login *login,
                              struct fc_buf *url)
{
    const struct fc_config_oidc *config = oidc->config;
    const struct fc_hash challenge = fc_sha256(fc_span_str(login->verifier));
    const char *scopes = config->scopes ? config->scopes : "openid profile email";
    struct endpoints endpoints;
    if (!get_endpoints(oidc, &endpoints))
        return FC_E_IO;

    fc_buf_text(url, endpoints.authorization);
    fc_buf_text(url, strchr(endpoints.authorization, '?') ? "&" : "?");
    put_field(url, "response_type=code&client_id=", fc_span_str(config->client_id));
    put_field(url, "&redirect_uri=", fc_span_str(login->redirect_uri));
    /* The scope "openid" is mandatory, so it is added if the configuration omits it. */
    put_field(url, strstr(scopes, "openid") ? "&scope=" : "&scope=openid%20", fc_span_str(scopes));
    put_field(url, "&state=", fc_span_str(login->state));
    put_field(url, "&nonce=", fc_span_str(login->nonce));
    fc_buf_text(url, login->reauthenticate ? "&prompt=login" : "");
    fc_buf_text(url, "&code_challenge_method=S256&code_challenge=");
    fc_base64url_encode(fc_span(challenge.b, sizeof challenge.b), url);
    fc_buf_append(url, "", 1);
    return fc_buf_check(url);
}

/* RFC 6749, 2.3.1: both parts are form-encoded first. */
static void put_basic_auth(const struct fc_oidc *oidc, struct fc_buf *header)
{
    struct fc_buf pair = {};
    put_field(&pair, "", fc_span_str(oidc->config->client_id));
    put_field(&pair, ":", fc_buf_span(&oidc->secret));
    fc_buf_text(header, "Basic ");
    fc_base64_encode(fc_buf_span(&pair), header);
    fc_buf_append(header, "", 1);
    header->failed = header->failed || pair.failed;
    fc_buf_finish(&pair);
}

static enum fc_err exchange_code(struct fc_oidc *oidc, const struct endpoints *endpoints,
                                 const struct fc_oidc_login *login, struct fc_span code,
                                 struct response *tokens, char error[FC_OIDC_ERROR_BYTES])
{
    struct fc_buf form = {}, header = {};
    put_field(&form, "grant_type=authorization_code&code=", code);
    put_field(&form, "&redirect_uri=", fc_span_str(login->redirect_uri));
    put_field(&form, "&code_verifier=", fc_span_str(login->verifier));
    if (oidc->secret.len > 0 && !endpoints->secret_in_body)
        put_basic_auth(oidc, &header);
    else
        put_field(&form, "&client_id=", fc_span_str(oidc->config->client_id));
    if (oidc->secret.len > 0 && endpoints->secret_in_body)
        put_field(&form, "&client_secret=", fc_buf_span(&oidc->secret));

    const struct fc_fetch_request request = {.url = endpoints->token,
                                             .authorization = (const char *)header.data,
                                             .type = "application/x-www-form-urlencoded",
                                             .body = fc_buf_span(&form)};
    enum fc_err err =
        form.failed || header.failed ? FC_E_NOMEM : request_json(oidc, &request, tokens, error);
    fc_buf_finish(&form);
    fc_buf_finish(&header);
    return err;
}

/* Parses the ID token into `jws`, and checks its claims and signature. If no cached key verifies
 * it, the keys are fetched again without waiting for RETRY_MS, because this token came straight
 * from the provider and not from a client. */
static enum fc_err check_id_token(struct fc_oidc *oidc, struct fc_span text, const char *nonce,
                                  struct fc_jws *jws, char error[FC_OIDC_ERROR_BYTES])
{
    const char *reason = "it is missing, or not signed with RSA, ECDSA or Ed25519";
    if (fc_jws_parse(text, jws) == FC_OK)
        reason = fc_claims_rejection_reason(oidc->config, jws->claims, nonce, fc_clock_wall_ms());
    if (!reason && verify_signature(oidc, jws) != FC_OK) {
        refresh(oidc, 0);
        if (verify_signature(oidc, jws) != FC_OK)
            reason = "no key of the identity provider signed it";
    }
    if (reason)
        (void)snprintf(error, FC_OIDC_ERROR_BYTES, "the ID token was rejected: %s", reason);
    return reason ? FC_E_DENIED : FC_OK;
}

/* Returns false, and logs a warning, if there is no valid UserInfo response for this user. */
static bool fetch_userinfo(struct fc_oidc *oidc, const char *url, struct fc_span access_token,
                           struct fc_span subject, struct response *info)
{
    char error[FC_OIDC_ERROR_BYTES] = "the response is about another user, or the token is invalid";
    struct fc_buf header = {};
    fc_buf_text(&header, "Bearer ");
    fc_buf_put(&header, access_token);
    fc_buf_append(&header, "", 1);
    const struct fc_fetch_request request = {.url = url, .authorization = (char *)header.data};
    /* A line break in the token would inject further headers into the request. */
    const bool has_info = !header.failed && !strpbrk(request.authorization, "\r\n") &&
                          request_json(oidc, &request, info, error) == FC_OK &&
                          fc_span_eq(fc_jws_string_member(info->json, "sub"), subject);
    if (!has_info)
        fc_log_say(oidc->log, FC_LOG_WARNING, "sign-in: UserInfo was ignored: %s", error);
    fc_buf_finish(&header);
    return has_info;
}

static void log_no_role(const struct fc_oidc *oidc, const struct fc_claim_sets *sets,
                        const struct fc_caller *caller)
{
    struct fc_buf reasons = {};
    fc_claims_explain_no_role(oidc->config, sets, &reasons);
    if (!reasons.failed)
        fc_log_say(oidc->log, FC_LOG_INFO, "sign-in: user %s gets no role from the provider: %.*s",
                   caller->subject, (int)reasons.len, (const char *)reasons.data);
    fc_buf_finish(&reasons);
}

/* Adds the user's roles to `caller`. Claims that the ID token lacks may be in UserInfo, or only in
 * the access token, where Keycloak puts its roles. Returns FC_E_BOUND if the claims name too many
 * participants. */
static enum fc_err add_roles(struct fc_oidc *oidc, const struct endpoints *endpoints,
                             const struct fc_json_view *id_claims, struct fc_span access_token,
                             struct fc_caller *caller)
{
    const struct fc_span subject = fc_jws_string_member(id_claims, "sub");
    const bool is_complete = fc_claims_are_complete(oidc->config, id_claims);
    struct fc_claim_sets sets = {.count = 0};
    struct fc_jws access = {};
    struct response info = {};
    enum fc_err err = FC_OK;

    /* The roles of all sets add up, but a later set overrides the user's display name. So
     * UserInfo's name is preferred to the ID token's, and that to the access token's. */
    if (!is_complete && fc_jws_parse(access_token, &access) == FC_OK &&
        fc_claims_match_sign_in(oidc->config, access.claims, subject) &&
        verify_signature(oidc, &access) == FC_OK)
        sets.list[sets.count++] = access.claims;
    sets.list[sets.count++] = id_claims;
    if (!is_complete && endpoints->userinfo[0] &&
        fetch_userinfo(oidc, endpoints->userinfo, access_token, subject, &info))
        sets.list[sets.count++] = info.json;

    for (size_t i = 0; i < sets.count && err == FC_OK; i++)
        err = fc_claims_apply(oidc->config, sets.list[i], caller);
    if (err == FC_OK && !fc_caller_has_role(caller))
        log_no_role(oidc, &sets, caller);
    response_finish(&info);
    fc_jws_finish(&access);
    return err;
}

enum fc_err fc_oidc_redeem_code(struct fc_oidc *oidc, const struct fc_oidc_login *login,
                                struct fc_span code, struct fc_caller *caller,
                                char error[FC_OIDC_ERROR_BYTES])
{
    struct endpoints endpoints;
    struct response tokens = {};
    struct fc_jws jws = {};
    if (fc_oidc_needs_refresh(oidc))
        fc_oidc_refresh(oidc);

    (void)snprintf(error, FC_OIDC_ERROR_BYTES, "the identity provider cannot be reached");
    enum fc_err err = FC_E_IO;
    if (get_endpoints(oidc, &endpoints))
        err = exchange_code(oidc, &endpoints, login, code, &tokens, error);
    if (err == FC_OK)
        err = check_id_token(oidc, fc_jws_string_member(tokens.json, "id_token"), login->nonce,
                             &jws, error);
    if (err == FC_OK) {
        fc_claims_init_caller(oidc->config, jws.claims, caller);
        err = add_roles(oidc, &endpoints, jws.claims,
                        fc_jws_string_member(tokens.json, "access_token"), caller);
    }
    if (err == FC_E_BOUND)
        (void)snprintf(error, FC_OIDC_ERROR_BYTES, "the claims name more than %d participants",
                       FC_CALLER_PARTICIPANTS_MAX);
    fc_jws_finish(&jws);
    response_finish(&tokens);
    return err;
}
