/* The signature checks with which store/derived/offers decides on attestations. Only the keys that
 * the governors list are used, never those of a DID document in the catalogue. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_ISSUER_CHECKS_H
#define FC_NODE_FORMATS_VC_PROOFS_ISSUER_CHECKS_H

#include "store/derived/offers/checks.h"

extern const struct fc_issuer_checks fc_issuer_checks;

#endif
