/* Authentication: identifies the caller of a request. There are three kinds of credentials: a
 * bearer token issued by this node, a bearer JWT from the OpenID Connect (OIDC) identity provider,
 * and a session cookie. A browser gets a session by signing in with a token or through the
 * provider. */
#include "node/http/auth/oidc_client.h"
#include "node/http/server/access.h"
#include "node/http/server/cookies.h"
#include "node/http/server/inside.h"
#include "node/http/server/privacy.h"
#include "node/state/access/grant.h"

enum { IDLE_SECONDS_DEFAULT = 60 * 60, LIFETIME_SECONDS_DEFAULT = 12 * 60 * 60 };

/* Hashes the text with its NUL, which separates it from the next. NULL counts as "". */
static void add_text(struct fc_hasher *hasher, const char *text)
{
    fc_hasher_add(hasher, text ? fc_span(text, strlen(text) + 1) : fc_span("", 1));
}

/* Hashes the identity provider's settings. A session stores this hash, and ends when the hash
 * changes, because the session's roles were derived from the settings. */
static struct fc_hash hash_settings(const struct fc_config_oidc *oidc)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.oidc.1");
    add_text(&hasher, oidc->issuer);
    add_text(&hasher, oidc->client_id);
    add_text(&hasher, oidc->participants_claim);
    for (uint32_t i = 0; i < oidc->role_count; i++) {
        const struct fc_config_role *role = &oidc->roles[i];
        add_text(&hasher, role->claim);
        add_text(&hasher, role->value);
        add_text(&hasher, role->governor ? "governor" : "publisher");
        add_text(&hasher, role->reader ? "reader" : nullptr);
        fc_hasher_add(&hasher, fc_span(role->participant.b, sizeof role->participant.b));
    }
    return fc_hasher_end(&hasher);
}

enum fc_err fc_http_access_start(struct fc_http *http, struct fc_error *error)
{
    const struct fc_http_setup *setup = &http->setup;
    const struct fc_config_sign_in *config = &setup->config->sign_in;
    http->oidc_settings = hash_settings(&config->oidc);
    enum fc_err err = FC_OK;
    if (config->oidc.issuer)
        err = fc_oidc_create(&config->oidc, setup->home, setup->log, &http->oidc, error);
    if (err != FC_OK)
        return err;

    if (config->allow_plain_http)
        fc_log_say(setup->log, FC_LOG_WARNING,
                   "sign-in: allow_plain_http is on, so sessions and tokens can be "
                   "intercepted on the network");

    /* Sessions are needed even if no sign-in page is enabled, because the governors can make the
     * federation private at any time. `setup->before` is the server that this one replaces, if any.
     * Its sessions carry over. */
    if (!setup->before)
        return fc_sessions_create(&http->sessions);
    http->sessions = fc_sessions_share(setup->before->sessions);
    return FC_OK;
}

static enum fc_identity_state set_failure(struct fc_identity *identity, enum fc_err err,
                                          const char *reason)
{
    identity->err = err;
    identity->reason = reason;
    return FC_IDENTITY_FAILED;
}

/* Stores the result of reading the credentials. Adds a valid user's grants, and makes any other
 * caller anonymous. */
static const struct fc_identity *complete_identity(struct fc_http_call *call,
                                                   enum fc_identity_state state)
{
    struct fc_identity *identity = &call->identity;
    /* `may_apply` marks the callers who can receive grants: all but publishers' and readers'
     * tokens. */
    if (state == FC_IDENTITY_VALID && identity->caller.may_apply) {
        enum fc_err err = fc_grant_apply(call->server->setup.home, &identity->caller);
        if (err != FC_OK)
            state = set_failure(identity, err, "the user's grants cannot be read");
    }
    if (state != FC_IDENTITY_VALID)
        identity->caller = (struct fc_caller){};
    identity->state = state;
    return identity;
}

static enum fc_identity_state read_token(struct fc_http_call *call, struct fc_span text,
                                         struct fc_hash *token_hash)
{
    const struct fc_http_setup *setup = &call->server->setup;
    struct fc_token token;
    enum fc_err err = fc_token_check(setup->home, text, &token);
    if (err == FC_E_PERMISSION)
        fc_log_say(setup->log, FC_LOG_WARNING,
                   "http: token rejected because other users can read its file; run: chmod 600 "
                   "%s/tokens/%s.token",
                   setup->home->path, token.name);
    if (err == FC_E_PERMISSION || err == FC_E_DENIED)
        return FC_IDENTITY_INVALID;
    if (err != FC_OK)
        return set_failure(&call->identity, err, "the tokens cannot be read");

    /* Only a publisher's token that cannot read restricted offers is accepted over plain HTTP. The
     * node warns of that when it starts. */
    if ((token.role != FC_TOKEN_PUBLISHER || token.reads) && !fc_http_is_secure(call))
        return FC_IDENTITY_INSECURE;
    fc_caller_of_token(&token, &call->identity.caller);
    *token_hash = token.hash;
    return FC_IDENTITY_VALID;
}

static enum fc_identity_state read_jwt(struct fc_http_call *call, struct fc_span text)
{
    struct fc_identity *identity = &call->identity;
    if (!fc_http_is_secure(call))
        return FC_IDENTITY_INSECURE;
    enum fc_err err =
        fc_oidc_check_bearer(call->server->oidc, text, &identity->caller, &identity->reason);
    if (err == FC_OK || err == FC_E_DENIED)
        return err == FC_OK ? FC_IDENTITY_VALID : FC_IDENTITY_INVALID;
    if (err == FC_E_AGAIN)
        return FC_IDENTITY_NEEDS_KEYS;
    return set_failure(identity, FC_E_AGAIN, "the identity provider's keys cannot be fetched");
}

void fc_http_csrf_token(const struct fc_http_call *call, char token[65])
{
    const struct fc_hash *secret = &call->identity.session_secret;
    fc_hex(fc_hash("fedcat.csrf.1", fc_span(secret->b, sizeof secret->b)).b, 32, token);
}

/* Compares hashes, so that the time taken reveals nothing of the token. */
static bool has_csrf_token(const struct fc_http_call *call)
{
    char expected[65];
    const char *given = fc_http_header(call, FC_CSRF_HEADER);
    fc_http_csrf_token(call, expected);
    const struct fc_hash expected_hash = fc_sha256(fc_span_str(expected));
    const struct fc_hash given_hash = fc_sha256(fc_span_str(given ? given : ""));
    return fc_hash_eq(&expected_hash, &given_hash);
}

/* Whether the token or the provider settings that the session rests on are unchanged. Also
 * refreshes a token holder's roles. */
static bool revalidate_session(const struct fc_http *http, struct fc_web_session *session)
{
    struct fc_token token;
    if (session->caller.method == FC_CALLER_OIDC)
        return fc_hash_eq(&session->credential_hash, &http->oidc_settings);
    if (fc_token_recheck(http->setup.home, session->caller.subject, &session->credential_hash,
                         &token) != FC_OK)
        return false;
    fc_caller_of_token(&token, &session->caller);
    return true;
}

static enum fc_identity_state read_session(struct fc_http_call *call)
{
    struct fc_http *http = call->server;
    const struct fc_config_sign_in *config = &http->setup.config->sign_in;
    const uint64_t idle_s = config->idle_seconds ? config->idle_seconds : IDLE_SECONDS_DEFAULT;
    const uint64_t lifetime_s =
        config->lifetime_seconds ? config->lifetime_seconds : LIFETIME_SECONDS_DEFAULT;
    const struct fc_session_limits limits = {idle_s * 1000, lifetime_s * 1000};
    struct fc_hash *secret = &call->identity.session_secret;
    struct fc_web_session session;

    if (!fc_cookie_get(call, FC_COOKIE_SESSION, secret) || !fc_http_offers_sign_in(call) ||
        !fc_sessions_find(http->sessions, secret, limits, call->now_ms, &session))
        return FC_IDENTITY_NONE;
    if (!revalidate_session(http, &session)) {
        fc_sessions_end(http->sessions, secret);
        return FC_IDENTITY_NONE;
    }
    if (call->method != FC_HTTP_GET && (!fc_http_is_same_origin(call) || !has_csrf_token(call)))
        return FC_IDENTITY_CROSS_SITE;

    call->identity.caller = session.caller;
    call->identity.caller.session = true;
    return FC_IDENTITY_VALID;
}

const struct fc_identity *fc_http_identify(struct fc_http_call *call)
{
    struct fc_hash token_hash;
    if (call->identity.state != FC_IDENTITY_UNCHECKED)
        return &call->identity;
    struct fc_span bearer = fc_bearer(fc_http_header(call, "Authorization"));
    if (bearer.len == 0)
        return complete_identity(call, read_session(call));
    /* The node's own tokens contain no dot, whereas a JWT does. */
    bool is_jwt = call->server->oidc && memchr(bearer.data, '.', bearer.len);
    return complete_identity(call, is_jwt ? read_jwt(call, bearer)
                                          : read_token(call, bearer, &token_hash));
}

const struct fc_identity *fc_http_identify_token(struct fc_http_call *call, struct fc_span text,
                                                 struct fc_hash *token_hash)
{
    call->identity = (struct fc_identity){};
    return complete_identity(call, read_token(call, text, token_hash));
}

struct fc_http_sign_in_state fc_http_sign_in_state(const struct fc_http_call *call)
{
    const struct fc_http *http = call->server;
    return (struct fc_http_sign_in_state){http->sessions, http->oidc, http->oidc_settings,
                                          http->setup.log};
}

enum fc_err fc_http_start_session(struct fc_http_call *call, const struct fc_web_session *session)
{
    struct fc_sessions *sessions = call->server->sessions;
    struct fc_hash old, secret;
    if (fc_cookie_get(call, FC_COOKIE_SESSION, &old))
        fc_sessions_end(sessions, &old);
    enum fc_err err = fc_sessions_start(sessions, session, call->now_ms, &secret);
    if (err != FC_OK)
        return err;

    fc_cookie_set(call, FC_COOKIE_SESSION, &secret);
    call->identity.caller = session->caller;
    call->identity.caller.session = true;
    call->identity.session_secret = secret;
    call->audit.signs_in = true;
    if (complete_identity(call, FC_IDENTITY_VALID)->state == FC_IDENTITY_VALID)
        return FC_OK;
    return call->identity.err;
}

const struct fc_caller *fc_http_caller(struct fc_http_call *call)
{
    return &fc_http_identify(call)->caller;
}

const struct fc_config_sign_in *fc_http_sign_in(const struct fc_http_call *call)
{
    return &call->server->setup.config->sign_in;
}

/* Whether the caller may publish for this participant. */
bool fc_http_may(const struct fc_http_call *call, const struct fc_hash *participant)
{
    return fc_caller_publishes(&call->identity.caller, participant);
}
