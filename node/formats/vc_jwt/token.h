/* JWT parser and verifier for one credential or presentation (W3C "Securing Verifiable Credentials
 * using JOSE and COSE", "VC-JOSE-COSE" below; also the claims of VC 1.1). */
#ifndef FC_NODE_FORMATS_VC_JWT_TOKEN_H
#define FC_NODE_FORMATS_VC_JWT_TOKEN_H

#include "node/formats/vc_jwt/credential.h"
#include "store/model/document/json_members.h"
#include "store/model/document/text.h"

struct fc_vc_token {
    struct fc_jwt jwt;     /* the parts of the token, still encoded */
    struct fc_buf text;    /* the decoded payload */
    struct fc_arena arena; /* holds the JSON below */
    const struct fc_json_view *header, *payload;
    const struct fc_json_view *statement; /* the credential or presentation in the payload */
    bool presentation;                    /* `statement` is a presentation, not a credential */
    char *did;                            /* the signer's DID; owned, and set by fc_token_judge */
    const char *key_id;                   /* the header's "kid" or NULL; set by fc_token_judge */
};

/* Parses a token, which borrows from `text`. Returns FC_E_JSON, FC_E_FORMAT or FC_E_BOUND if it
 * cannot be parsed, FC_E_DENIED or FC_E_UNKNOWN for invalid disclosures
 * (store/model/document/sd_jwt.h), or FC_E_NOMEM. Close the token even on error. */
enum fc_err fc_token_open(struct fc_span text, struct fc_vc_token *token);
void fc_token_close(struct fc_vc_token *token);

/* Returns the id of an issuer, holder or key: the string itself, the object's id, or NULL. */
const char *fc_token_id(const struct fc_json_view *value);

/* Checks the payload against `asked`, the domain and challenge that the verifier told the signer to
 * include. If either does not match, a verdict of "verified" in `credential` becomes "wrong". */
void fc_token_asked(const struct fc_json_view *payload, const struct fc_credential_asked *asked,
                    struct fc_credential *credential);

/* Verifies the token's header, issuer and signature, and returns FC_OK with the verdict in
 * `credential`. May return FC_E_NOMEM or the resolver's errors. */
enum fc_err fc_token_judge(struct fc_vc_token *token, const struct fc_credential_resolver *resolver,
                           struct fc_credential *credential);

#endif
