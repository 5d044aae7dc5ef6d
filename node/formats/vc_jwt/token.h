/* One JWT that is a credential or a presentation (W3C "Securing Verifiable Credentials using JOSE
 * and COSE", "VC-JOSE-COSE" below; VC 1.1's claims too), taken apart and judged. */
#ifndef FC_NODE_FORMATS_VC_JWT_TOKEN_H
#define FC_NODE_FORMATS_VC_JWT_TOKEN_H

#include "node/formats/vc_jwt/credential.h"
#include "store/document/text.h"
#include "store/document/tree.h"

struct fc_token {
    struct fc_jwt jwt;
    struct fc_buf text;                           /* of the payload */
    struct fc_tree *header, *payload, *disclosed; /* owned */
    const struct fc_tree *statement; /* the credential or presentation in the payload */
    bool presentation;
    char *did; /* of the key that signed; owned */
    const char *key_id;
};
/* FC_E_JSON, FC_E_FORMAT, FC_E_BOUND: it cannot be read; FC_E_DENIED, FC_E_UNKNOWN: of its
 * disclosures (store/document/disclosure.h); FC_E_NOMEM. To be closed in any case. */
FC_MUST_USE enum fc_err fc_token_open(struct fc_span text, struct fc_token *token);
void fc_token_close(struct fc_token *token);

/* Of an issuer, a holder, a key: the text, or the id of the object. NULL: not said. */
const char *fc_token_id(const struct fc_tree *value);

/* Changes the verdict on a token that is right and not for the domain, or without the challenge,
 * that a verifier asked for. */
void fc_token_asked(const struct fc_tree *payload, const struct fc_credential_asked *asked,
                    struct fc_credential *one);
/* FC_OK with the verdict on its signature; FC_E_NOMEM, errors of the resolver. */
FC_MUST_USE enum fc_err fc_token_judge(struct fc_token *token,
                                       const struct fc_credential_resolver *resolver,
                                       struct fc_credential *one);

#endif
