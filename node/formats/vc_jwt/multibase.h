/* Multibase in base58btc, which keys and signatures of Data Integrity are written in: a "z", then
 * the number that the bytes are. */
#ifndef FC_NODE_FORMATS_VC_JWT_MULTIBASE_H
#define FC_NODE_FORMATS_VC_JWT_MULTIBASE_H

#include "store/base/bytes.h"

/* False: it is none, or needs more than `room` bytes. */
bool fc_multibase_decode(struct fc_span text, uint8_t *out, size_t room, size_t *len);

#endif
