/* Helpers that set the verdict on a credential's signature (node/formats/vc_jwt/credential.h). */
#ifndef FC_NODE_FORMATS_VC_JWT_VERDICT_H
#define FC_NODE_FORMATS_VC_JWT_VERDICT_H

#include "node/formats/vc_jwt/credential.h"

/* Sets the credential's state and reason code, and formats the code's message. The two arguments
 * fill the placeholders in that message (see the table in verdict.c). Pass NULL for those that it
 * does not have. */
void fc_verdict(struct fc_credential *credential, enum fc_credential_state state,
                enum fc_credential_code code, const char *argument1, const char *argument2);

/* Copies as many whole characters as fit; NULL counts as an empty string. */
void fc_verdict_copy(char *out, size_t size, const char *text);

/* Intersects the validity period with another one; 0 means no limit. */
void fc_verdict_narrow(struct fc_credential *credential, uint64_t from_ms, uint64_t until_ms);

#endif
