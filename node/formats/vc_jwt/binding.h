/* The token that an SD-JWT may end with, by which its holder shows that the key is his that the
 * credential names (RFC 9901, section 4.3). */
#ifndef FC_NODE_FORMATS_VC_JWT_BINDING_H
#define FC_NODE_FORMATS_VC_JWT_BINDING_H

#include "node/formats/vc_jwt/token.h"

/* Changes the verdict on a credential that is right where its binding is not, or cannot be checked;
 * what a verifier asks for (FC_CREDENTIAL_TOKEN_ASKED) is in the binding. FC_E_NOMEM, errors of the
 * resolver. */
FC_MUST_USE enum fc_err fc_binding_judge(const struct fc_token *token,
                                         const struct fc_credential_resolver *resolver,
                                         struct fc_credential *one);

#endif
