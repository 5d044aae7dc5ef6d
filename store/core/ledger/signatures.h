/* Loading a ledger without checking its signatures again. */
#ifndef FC_STORE_CORE_LEDGER_SIGNATURES_H
#define FC_STORE_CORE_LEDGER_SIGNATURES_H

#include "store/util/crypto.h"

/* Accepts every signature. Use it only for the records that this node has verified and stored, and
 * then replace it with fc_ledger_verify_with. */
struct fc_verifier fc_ledger_trusting_verifier(void);

#endif
