/* Authentication and access control, for the server and the sign-in routes. Ordinary handlers use
 * fc_http_caller of node/http/server/http.h instead.
 *
 * A "call" is one request with its response. Its credentials are a bearer token issued by this
 * node, a JWT from the configured OpenID Connect identity provider, or a browser's session
 * cookie. */
#ifndef FC_NODE_HTTP_SERVER_ACCESS_H
#define FC_NODE_HTTP_SERVER_ACCESS_H

#include "node/http/server/http.h"
#include "node/state/access/sessions.h"

enum fc_identity_state {
    FC_IDENTITY_UNCHECKED, /* the credentials have not been checked yet */
    FC_IDENTITY_NONE,      /* no credentials, or an expired session */
    FC_IDENTITY_VALID,
    FC_IDENTITY_INVALID,
    FC_IDENTITY_INSECURE,   /* sent over plain HTTP */
    FC_IDENTITY_CROSS_SITE, /* a session's write without its CSRF token and origin */
    FC_IDENTITY_NEEDS_KEYS, /* the identity provider's keys must be fetched first */
    FC_IDENTITY_FAILED,     /* an error prevented the check */
};

/* The result of checking a request's credentials. The caller is anonymous unless they are valid. */
struct fc_identity {
    enum fc_identity_state state;
    struct fc_caller caller;
    struct fc_hash session_secret; /* the value of the session cookie, if there is one */
    const char *reason;            /* why it is INVALID (NULL for an unknown token) or FAILED */
    enum fc_err err;               /* set if it is FAILED */
};

struct fc_http;

/* -- authenticate.c ---------------------------------------------------------------------------- */

/* Creates the session table, and the identity provider's client if one is configured. */
enum fc_err fc_http_access_start(struct fc_http *http, struct fc_error *error);

/* Checks the request's credentials. The result is cached in the call. */
const struct fc_identity *fc_http_identify(struct fc_http_call *call);

/* Checks the node's bearer token in `text`, instead of the request's own credentials. If it is
 * valid, its holder becomes the caller, and `token_hash` receives its hash. */
const struct fc_identity *fc_http_identify_token(struct fc_http_call *call, struct fc_span text,
                                                 struct fc_hash *token_hash);

/* Starts a session, sets its cookie, and makes its user the call's caller. */
enum fc_err fc_http_start_session(struct fc_http_call *call, const struct fc_web_session *session);

/* Writes the CSRF token of the call's session, in hexadecimal. */
void fc_http_csrf_token(const struct fc_http_call *call, char token[65]);

/* What the sign-in routes need of the server. All of it is borrowed, and outlives the call. */
struct fc_http_sign_in_state {
    struct fc_sessions *sessions;
    struct fc_oidc *oidc;         /* NULL without an identity provider */
    struct fc_hash oidc_settings; /* a hash of that provider's settings */
    const struct fc_log *log;
};

struct fc_http_sign_in_state fc_http_sign_in_state(const struct fc_http_call *call);

/* -- access.c ---------------------------------------------------------------------------------- */

/* Checks that the caller has the access that the route requires. This runs before the body is read.
 * If the caller is refused, the call is answered with an error.
 *
 * Checking a JWT may need keys that must first be fetched from the identity provider. The function
 * then sets `call->awaits_keys`, and leaves the decision to fc_http_enter. */
void fc_http_check_access(struct fc_http_call *call);

/* For a call that resumes after waiting: checks again that the caller may read a private catalogue,
 * because the credentials may have expired or been revoked meanwhile. Returns false if it has
 * answered the call with a refusal. */
bool fc_http_may_continue(struct fc_http_call *call);

/* Whether the client is a browser that asks for a page. */
bool fc_http_wants_page(const struct fc_http_call *call);

/* Runs the route's handler once the body has arrived, if the remaining checks pass. Fetches the
 * identity provider's keys first if necessary. */
void fc_http_enter(struct fc_http_call *call);

/* Answers the call with the error for `state`, which says what is wrong with the credentials. */
void fc_http_refuse_identity(struct fc_http_call *call, enum fc_identity_state state);

/* -- audit.c ----------------------------------------------------------------------------------- */

/* Writes the call to the audit log if it asked for a change or signed a user in. Each request is
 * logged at most once. */
void fc_http_audit_finish(struct fc_http_call *call);

#endif
