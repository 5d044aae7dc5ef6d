/* Authentication and access control, for the server and the sign-in routes. Handlers use
 * fc_http_caller of node/http/server/http.h instead. */
#ifndef FC_NODE_HTTP_SERVER_ACCESS_H
#define FC_NODE_HTTP_SERVER_ACCESS_H

#include "node/http/server/http.h"
#include "node/state/access/sessions.h"

enum fc_identity_state {
    FC_IDENTITY_UNREAD, /* the credentials have not been checked yet */
    FC_IDENTITY_NONE,   /* no credentials, or an expired session */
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
    struct fc_hash session_secret;
    const char *reason; /* why it is INVALID (NULL for an unknown token) or FAILED */
    enum fc_err err;    /* set if it is FAILED */
};

struct fc_http;

/* -- authenticate.c ---------------------------------------------------------------------------- */

/* Creates the session table, and the identity provider's client if one is configured. */
FC_MUST_USE enum fc_err fc_http_access_start(struct fc_http *http, struct fc_error *error);

/* Checks the request's credentials. The result is cached in the call. */
const struct fc_identity *fc_http_identify(struct fc_http_call *call);

/* Makes the holder of a token the call's caller, and returns the token's hash in `token_hash`. */
const struct fc_identity *fc_http_identify_token(struct fc_http_call *call, struct fc_span text,
                                                 struct fc_hash *token_hash);

/* Starts a session, sets its cookie, and makes its user the call's caller. */
FC_MUST_USE enum fc_err fc_http_start_session(struct fc_http_call *call,
                                              const struct fc_web_session *session);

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

/* Checks the caller against the route's declared access, before the body is read. A refusal answers
 * the call. If the identity provider's keys are needed, sets `awaits_keys` and leaves the decision
 * to fc_http_enter. */
void fc_http_check_access(struct fc_http_call *call);

/* On a private node, repeats the read check for a call that has waited, with the credentials as
 * they are now. Returns false if it has answered the call with a refusal. */
bool fc_http_may_continue(struct fc_http_call *call);

/* Whether the client is a browser that asks for a page. */
bool fc_http_wants_page(const struct fc_http_call *call);

/* Runs the route's handler once the body has arrived, if the remaining checks pass. Fetches the
 * identity provider's keys first if necessary. */
void fc_http_enter(struct fc_http_call *call);

/* Answers a call whose credentials are in this state, which is not VALID. */
void fc_http_refuse_identity(struct fc_http_call *call, enum fc_identity_state state);

/* -- audit.c ----------------------------------------------------------------------------------- */

/* Writes the call to the audit log if it is a change. Further calls do nothing. */
void fc_http_audit_finish(struct fc_http_call *call);

#endif
