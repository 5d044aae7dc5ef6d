/* Routes for signing in with OpenID Connect. get_start sends the browser to the identity provider.
 * The provider sends it back to get_callback with an authorization code, which the node exchanges
 * for the user's identity.
 *
 * The node stores nothing between these two requests. The state, nonce and PKCE verifier are
 * derived from a random cookie, which binds them to the browser. Every outcome redirects to
 * /account, so there is no return URL that another site could choose. */
#include <stdlib.h>

#include "node/http/auth/oidc_client.h"
#include "node/http/server/access.h"
#include "node/http/server/cookies.h"
#include "store/util/os/entropy.h"

#define CALLBACK_PATH "/v1/session/oidc/callback"

/* One attempt to sign in. Only the callback uses the members from `code` on. */
struct attempt {
    char redirect_uri[FC_HTTP_BASE_BYTES + sizeof CALLBACK_PATH];
    struct fc_oidc_login login;
    struct fc_oidc *oidc;
    struct fc_span code; /* the authorization code */
    struct fc_web_session session;
    enum fc_err err; /* the outcome of redeem_code */
    char error_text[FC_OIDC_ERROR_BYTES];
};

static void redirect(struct fc_http_call *call, const char *location)
{
    fc_http_set(call, "Location", location);
    fc_http_set(call, "Cache-Control", "private, no-store");
    fc_http_set(call, "Referrer-Policy", "no-referrer");
    fc_http_reply_empty(call, 303);
}

/* Writes a keyed hash of the cookie, which only this node can compute, as 64 hexadecimal digits. */
static void derive_from_cookie(const struct fc_http_call *call, const struct fc_hash *cookie,
                               const char *purpose, char out[65])
{
    struct fc_span bytes = fc_span(cookie->b, sizeof cookie->b);
    fc_hex(fc_sessions_derive(fc_http_sign_in_state(call).sessions, purpose, bytes).b, 32, out);
}

static void init_attempt(const struct fc_http_call *call, const struct fc_hash *cookie,
                         struct attempt *attempt)
{
    char base[FC_HTTP_BASE_BYTES];
    (void)snprintf(attempt->redirect_uri, sizeof attempt->redirect_uri, "%s" CALLBACK_PATH,
                   fc_http_base(call, base));
    attempt->oidc = fc_http_sign_in_state(call).oidc;
    attempt->login.redirect_uri = attempt->redirect_uri;
    derive_from_cookie(call, cookie, "fedcat.state", attempt->login.state);
    derive_from_cookie(call, cookie, "fedcat.nonce", attempt->login.nonce);
    derive_from_cookie(call, cookie, "fedcat.verifier", attempt->login.verifier);
}

static void redirect_to_provider(struct fc_http_call *call)
{
    struct attempt attempt = {};
    struct fc_hash cookie = {};
    struct fc_span prompt;
    struct fc_buf url = {};
    enum fc_err err = fc_entropy_fill(&cookie, sizeof cookie);
    init_attempt(call, &cookie, &attempt);
    attempt.login.reauthenticate = fc_http_query(call, "prompt", &prompt);
    if (err == FC_OK)
        err = fc_oidc_login_url(attempt.oidc, &attempt.login, &url);
    if (err == FC_OK)
        fc_cookie_set(call, FC_COOKIE_LOGIN, &cookie);
    redirect(call, err == FC_OK ? (const char *)url.data : "/account?error=PROVIDER");
    fc_buf_finish(&url);
}

/* Returns false, and answers the call, if there is no identity provider or the connection is not
 * secure. */
static bool require_oidc(struct fc_http_call *call)
{
    if (!fc_http_sign_in_state(call).oidc)
        fc_http_fail(call, 404, "DISABLED", "This node has no identity provider; use a token.");
    else if (!fc_http_is_secure(call))
        redirect(call, "/account?error=INSECURE");
    else
        return true;
    return false;
}

static void get_start(struct fc_http_call *call)
{
    if (!require_oidc(call))
        return;
    /* Fetching the provider's metadata blocks, so it runs on a job thread before the redirect. */
    if (fc_oidc_needs_refresh(fc_http_sign_in_state(call).oidc))
        fc_http_call_provider(call, fc_oidc_refresh, fc_http_sign_in_state(call).oidc,
                              redirect_to_provider);
    else
        redirect_to_provider(call);
}

/* Exchanges the authorization code for the user's identity. Runs on a job thread. */
static void redeem_code(void *arg)
{
    struct attempt *attempt = arg;
    attempt->err = fc_oidc_redeem_code(attempt->oidc, &attempt->login, attempt->code,
                                       &attempt->session.caller, attempt->error_text);
}

/* Logs the error, deletes the login cookie and redirects the browser. */
static void fail_sign_in(struct fc_http_call *call, const char *error, const char *location)
{
    fc_log_say(fc_http_sign_in_state(call).log, FC_LOG_WARNING, "sign-in failed: %s", error);
    fc_cookie_set(call, FC_COOKIE_LOGIN, nullptr);
    redirect(call, location);
}

/* Runs after redeem_code, and starts the user's session if that succeeded. A failure of either step
 * is logged with its own message, and sends the browser to the error page. */
static void finish_sign_in(struct fc_http_call *call)
{
    struct attempt *attempt = fc_http_kept(call);
    /* The session records a hash of the provider's settings, and ends when they change. */
    attempt->session.credential_hash = fc_http_sign_in_state(call).oidc_settings;
    enum fc_err err =
        attempt->err == FC_OK ? fc_http_start_session(call, &attempt->session) : attempt->err;
    if (err == FC_OK)
        redirect(call, "/account");
    else
        fail_sign_in(call, attempt->err == FC_OK ? fc_err_text(err) : attempt->error_text,
                     "/account?error=PROVIDER");
}

/* Handles a callback without a code, in which the provider reports why the sign-in failed. */
static void report_provider_error(struct fc_http_call *call)
{
    char error[FC_CALLER_TEXT_BYTES], message[FC_OIDC_ERROR_BYTES];
    struct fc_span text = fc_span_str("no code");
    (void)fc_http_query(call, "error", &text);
    fc_caller_set_text(error, text);
    (void)snprintf(message, sizeof message, "the identity provider answered \"%s\"", error);
    fail_sign_in(call, message,
                 strcmp(error, "access_denied") == 0 ? "/account?error=REFUSED"
                                                     : "/account?error=PROVIDER");
}

static void get_callback(struct fc_http_call *call)
{
    struct fc_hash cookie = {};
    struct fc_span state, issuer;
    if (!require_oidc(call))
        return;
    struct attempt *attempt = fc_http_keep_new(call, sizeof *attempt, free);
    if (!attempt)
        return;

    bool has_cookie = fc_cookie_get(call, FC_COOKIE_LOGIN, &cookie);
    init_attempt(call, &cookie, attempt);
    if (!has_cookie || !fc_http_query(call, "state", &state) ||
        !fc_span_eq(state, fc_span_str(attempt->login.state)))
        redirect(call, "/account?error=STATE");
    else if (fc_http_query(call, "iss", &issuer) && /* RFC 9207 */
             !fc_span_eq(issuer, fc_span_str(fc_http_sign_in(call)->oidc.issuer)))
        fail_sign_in(call, "the response is from another issuer", "/account?error=PROVIDER");
    else if (!fc_http_query(call, "code", &attempt->code))
        report_provider_error(call);
    else
        fc_http_call_provider(call, redeem_code, attempt, finish_sign_in);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/session/oidc", get_start, 0, FC_HTTP_OPEN | FC_HTTP_IF_SIGN_IN},
    {FC_HTTP_GET, "/v1/session/oidc/callback", get_callback, 0, FC_HTTP_OPEN | FC_HTTP_IF_SIGN_IN},
};

const struct fc_http_group fc_oidc_routes = {"oidc", routes, sizeof routes / sizeof routes[0]};
