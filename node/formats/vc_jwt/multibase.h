/* Multibase base58btc decoder, for Data Integrity keys and signatures: a "z" followed by the bytes
 * as a base 58 number. */
#ifndef FC_NODE_FORMATS_VC_JWT_MULTIBASE_H
#define FC_NODE_FORMATS_VC_JWT_MULTIBASE_H

#include "store/util/bytes.h"

/* False: the input is invalid, or needs more than `room` bytes. */
bool fc_multibase_decode(struct fc_span text, uint8_t *out, size_t room, size_t *len);

#endif
