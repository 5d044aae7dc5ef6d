/* Key binding JWT: the optional last part of an SD-JWT, with which the holder proves possession of
 * the key that the credential names (RFC 9901, section 4.3). */
#ifndef FC_NODE_FORMATS_VC_JWT_BINDING_H
#define FC_NODE_FORMATS_VC_JWT_BINDING_H

#include "node/formats/vc_jwt/token.h"

/* Downgrades the verdict on a valid credential if its binding is invalid or cannot be checked. The
 * values that a verifier requests (FC_CREDENTIAL_TOKEN_ASKED) are checked in the binding.
 * FC_E_NOMEM, resolver errors. */
FC_MUST_USE enum fc_err fc_binding_judge(const struct fc_token *token,
                                         const struct fc_credential_resolver *resolver,
                                         struct fc_credential *one);

#endif
