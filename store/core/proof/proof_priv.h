/* What making and checking a proof share. */
#ifndef FC_STORE_CORE_PROOF_PROOF_PRIV_H
#define FC_STORE_CORE_PROOF_PROOF_PRIV_H

#include "store/core/proof/proof.h"
#include "store/core/record/record.h"

/* A recovery certificate may differ from the one it rests on in r, feed key, incarnation (by as
 * much as r) and floor. */
bool fc_proof_extends(const struct fc_certificate *recovery, const struct fc_certificate *base);

#endif
