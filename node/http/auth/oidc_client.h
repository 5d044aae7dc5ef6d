/* Client of the operator's OpenID provider: discovery, signing keys and the authorization code
 * flow with PKCE (OpenID Connect Core and Discovery; RFC 7636). Thread-safe. Functions that block
 * run on job threads. */
#ifndef FC_NODE_HTTP_AUTH_OIDC_CLIENT_H
#define FC_NODE_HTTP_AUTH_OIDC_CLIENT_H

#include "node/state/access/caller.h"
#include "node/state/config/log.h"

enum { FC_OIDC_ERROR_BYTES = 400 };

struct fc_oidc;

/* Reads the client secret, but sends no request. `config` and `log` must outlive the client.
 * Returns FC_E_NOMEM, or an error of reading the secret's file, with a message in `error`. */
enum fc_err fc_oidc_create(const struct fc_config_oidc *config, const struct fc_home *home,
                           const struct fc_log *log, struct fc_oidc **oidc, struct fc_error *error);
void fc_oidc_stop(struct fc_oidc *oidc);    /* aborts requests; accepts NULL */
void fc_oidc_destroy(struct fc_oidc *oidc); /* accepts NULL */

/* Whether the provider's metadata and keys are missing or old, and may be fetched again now. */
bool fc_oidc_needs_refresh(struct fc_oidc *oidc);

/* Fetches the provider's metadata and keys, unless that was tried in the last ten seconds. This
 * function blocks, and logs its failures. `oidc` is a struct fc_oidc; it is declared void so that
 * the function can be queued as a job. */
void fc_oidc_refresh(void *oidc);

/* The parameters of one sign-in. */
struct fc_oidc_login {
    const char *redirect_uri;
    /* OAuth's state, the ID token's nonce and the PKCE code verifier, each as 64 hexadecimal
     * digits. */
    char state[65], nonce[65], verifier[65];
    bool reauthenticate; /* ask for the password even if the provider knows the user */
};

/* Appends the URL at which the user signs in, and a NUL. Returns FC_E_IO if the provider's metadata
 * has not been fetched, or FC_E_NOMEM. */
enum fc_err fc_oidc_login_url(struct fc_oidc *oidc, const struct fc_oidc_login *login,
                              struct fc_buf *url);

/* Blocks. Exchanges an authorization code for the user's identity and roles. On any error, `error`
 * tells the operator why. */
enum fc_err fc_oidc_redeem_code(struct fc_oidc *oidc, const struct fc_oidc_login *login,
                                struct fc_span code, struct fc_caller *caller,
                                char error[FC_OIDC_ERROR_BYTES]);

/* Checks a bearer JWT and fills in `caller`. Returns FC_E_DENIED with a static phrase in `reason`
 * if it is invalid, FC_E_AGAIN if fc_oidc_refresh must be called first, FC_E_IO if the keys cannot
 * be fetched, or FC_E_NOMEM. */
enum fc_err fc_oidc_check_bearer(struct fc_oidc *oidc, struct fc_span jwt, struct fc_caller *caller,
                                 const char **reason);

#endif
