/* gzip (RFC 1952), for clients that know nothing better, and as others' lists have it; zlib
 * underneath. */
#ifndef FC_NODE_OS_GZIP_H
#define FC_NODE_OS_GZIP_H

#include "store/util/bytes.h"

/* Appends `plain` compressed, fast level. FC_E_NOMEM. */
enum fc_err fc_gzip_pack(struct fc_span plain, struct fc_buf *out);
/* Appends what it says. FC_E_FORMAT: it is none; FC_E_BOUND: it says more than `plain_max` bytes;
 * FC_E_NOMEM. */
enum fc_err fc_gzip_unpack(struct fc_span packed, size_t plain_max, struct fc_buf *out);
/* The same for data of any size, which goes to `take` in pieces; an error from it stops the stream
 * and is returned. */
enum fc_err fc_gzip_stream(struct fc_span packed,
                           enum fc_err (*take)(void *ctx, struct fc_span plain),
                           void *ctx);

#endif
