/* JWT parser and verifier for one credential or presentation (W3C "Securing Verifiable Credentials
 * using JOSE and COSE", "VC-JOSE-COSE" below; also the claims of VC 1.1). */
#ifndef FC_NODE_FORMATS_VC_JWT_TOKEN_H
#define FC_NODE_FORMATS_VC_JWT_TOKEN_H

#include "node/formats/vc_jwt/credential.h"
#include "store/model/document/json_members.h"
#include "store/model/document/text.h"

struct fc_vc_token {
    struct fc_jwt jwt;
    struct fc_buf text;    /* the decoded payload */
    struct fc_arena arena; /* holds the JSON below */
    const struct fc_json_view *header, *payload;
    const struct fc_json_view *statement; /* the credential or presentation in the payload */
    bool presentation;
    char *did; /* of the signing key; owned */
    const char *key_id;
};

/* Parses a token, which borrows from `text`. Returns FC_E_JSON, FC_E_FORMAT or FC_E_BOUND if it
 * cannot be parsed, FC_E_DENIED or FC_E_UNKNOWN for invalid disclosures
 * (store/model/document/sd_jwt.h), or FC_E_NOMEM. Close the token even on error. */
FC_MUST_USE enum fc_err fc_token_open(struct fc_span text, struct fc_vc_token *token);
void fc_token_close(struct fc_vc_token *token);

/* Returns the id of an issuer, holder or key: the string itself, the object's id, or NULL. */
const char *fc_token_id(const struct fc_json_view *value);

/* Downgrades the verdict on a valid token that lacks the domain or challenge that a verifier
 * requested. */
void fc_token_asked(const struct fc_json_view *payload, const struct fc_credential_asked *asked,
                    struct fc_credential *credential);

/* Verifies the token's header, issuer and signature, and returns FC_OK with the verdict in
 * `credential`. May return FC_E_NOMEM or the resolver's errors. */
FC_MUST_USE enum fc_err fc_token_judge(struct fc_vc_token *token,
                                       const struct fc_credential_resolver *resolver,
                                       struct fc_credential *credential);

#endif
