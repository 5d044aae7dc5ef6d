/* Filling in what is said of a credential's signature (node/formats/vc_jwt/credential.h). */
#ifndef FC_NODE_FORMATS_VC_JWT_VERDICT_H
#define FC_NODE_FORMATS_VC_JWT_VERDICT_H

#include "node/formats/vc_jwt/credential.h"

/* `a` and `b` are what the code names, as far as it does; NULL: nothing. */
void fc_verdict(struct fc_credential *of, enum fc_credential_state state,
                enum fc_credential_code code, const char *a, const char *b);
/* Copies what fits, whole characters only; NULL is an empty text. */
void fc_verdict_copy(char *out, size_t size, const char *text);
/* What is said to be valid in several places is so while all of them say it; 0: not said. */
void fc_verdict_narrow(struct fc_credential *of, uint64_t from_ms, uint64_t until_ms);

#endif
