/* Helpers that set the verdict on a credential's signature (node/formats/vc_jwt/credential.h). */
#ifndef FC_NODE_FORMATS_VC_JWT_VERDICT_H
#define FC_NODE_FORMATS_VC_JWT_VERDICT_H

#include "node/formats/vc_jwt/credential.h"

/* `a` and `b` are the code's arguments, or NULL if unused. */
void fc_verdict(struct fc_credential *of, enum fc_credential_state state,
                enum fc_credential_code code, const char *a, const char *b);
/* Copies as many whole characters as fit; NULL counts as an empty string. */
void fc_verdict_copy(char *out, size_t size, const char *text);
/* Intersects the validity period with another one; 0 means no limit. */
void fc_verdict_narrow(struct fc_credential *of, uint64_t from_ms, uint64_t until_ms);

#endif
