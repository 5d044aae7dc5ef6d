/* SHA-384 (FIPS 180-4), which some Data Integrity proofs use. */
#ifndef FC_STORE_UTIL_SHA384_H
#define FC_STORE_UTIL_SHA384_H

#include "store/util/bytes.h"

void fc_sha384(struct fc_span bytes, uint8_t out[48]);

#endif
