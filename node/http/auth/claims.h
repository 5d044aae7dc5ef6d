/* Claims of an identity provider: whether they are meant for this node (OpenID Connect Core,
 * 3.1.3.7; RFC 9068, 4), and which roles they give. */
#ifndef FC_NODE_HTTP_AUTH_CLAIMS_H
#define FC_NODE_HTTP_AUTH_CLAIMS_H

#include "node/state/access/caller.h"
#include "node/state/config/config_sign_in.h"
#include "store/util/json/view.h"

/* Returns NULL if the claims are valid now, and otherwise a static phrase that says why not.
 * `nonce` is the one expected in an ID token, or NULL for a bearer token. */
const char *fc_claims_rejection_reason(const struct fc_config_oidc *config,
                                       const struct fc_json_view *claims, const char *nonce,
                                       uint64_t now_ms);

/* Whether a JWT is clearly an ID token, which must not be accepted as a bearer token: it only tells
 * a client who signed in, and clients protect it less carefully than an access token. */
bool fc_claims_are_id_token(const struct fc_config_oidc *config, const struct fc_json_view *header,
                            const struct fc_json_view *claims);

/* Whether `claims`, those of an access token, were issued to the node's own OIDC client for the
 * user who is signing in. `subject` is the "sub" claim of that user's ID token. */
bool fc_claims_match_sign_in(const struct fc_config_oidc *config, const struct fc_json_view *claims,
                             struct fc_span subject);

/* Initialises `caller` as the user whom the claims name, without roles. The claims must have been
 * checked. */
void fc_claims_init_caller(const struct fc_config_oidc *config, const struct fc_json_view *claims,
                           struct fc_caller *caller);

/* Adds the name, e-mail address and roles of a token or a UserInfo response to `caller`. Returns
 * FC_E_BOUND if they name too many participants. */
enum fc_err fc_claims_apply(const struct fc_config_oidc *config, const struct fc_json_view *claims,
                            struct fc_caller *caller);

/* Whether the name, the e-mail address and every claim that the configuration uses are there. */
bool fc_claims_are_complete(const struct fc_config_oidc *config, const struct fc_json_view *claims);

/* The claims that the provider sent for one sign-in. `list` has one JSON object for each source
 * that was read: the access token, the ID token and the UserInfo response. Only the ID token is
 * always present. */
struct fc_claim_sets {
    const struct fc_json_view *list[3];
    size_t count;
};

/* Explains for the operator's log why these claims give the user no role. `out` must be empty. The
 * text quotes no claim's value. */
void fc_claims_explain_no_role(const struct fc_config_oidc *config,
                               const struct fc_claim_sets *sets, struct fc_buf *out);

#endif
