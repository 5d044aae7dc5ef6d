/* What a proxy says of the request that it hands on. */
#ifndef FC_NODE_HTTP_SERVER_FORWARDED_H
#define FC_NODE_HTTP_SERVER_FORWARDED_H

#include "store/base/bytes.h"

/* What stands last in a list with commas, without the blanks around it: the word of the proxy that
 * was the last on the way. */
struct fc_span fc_forwarded_last(struct fc_span list);
/* "for", "proto" or "host" of the last element of a Forwarded (RFC 7239, 4), without quotes. False:
 * it does not say. */
bool fc_forwarded_value(struct fc_span header, const char *name, struct fc_span *value);

#endif
