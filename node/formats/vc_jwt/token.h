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
/* FC_E_JSON, FC_E_FORMAT, FC_E_BOUND: it cannot be parsed; FC_E_DENIED, FC_E_UNKNOWN: invalid
 * disclosures (store/model/document/sd_jwt.h); FC_E_NOMEM. Close the token even on error. */
FC_MUST_USE enum fc_err fc_token_open(struct fc_span text, struct fc_vc_token *token);
void fc_token_close(struct fc_vc_token *token);

/* The id of an issuer, holder or key: the string itself, or the object's id. NULL: absent. */
const char *fc_token_id(const struct fc_json_view *value);

/* Downgrades the verdict on a valid token that lacks the domain or challenge that a verifier
 * requested. */
void fc_token_asked(const struct fc_json_view *payload, const struct fc_credential_asked *asked,
                    struct fc_credential *one);
/* FC_OK with the verdict on its signature; FC_E_NOMEM, resolver errors. */
FC_MUST_USE enum fc_err fc_token_judge(struct fc_vc_token *token,
                                       const struct fc_credential_resolver *resolver,
                                       struct fc_credential *one);

#endif
