/* Parser for the Forwarded and X-Forwarded-* headers that proxies add. */
#ifndef FC_NODE_HTTP_SYNTAX_FORWARDED_H
#define FC_NODE_HTTP_SYNTAX_FORWARDED_H

#include "store/util/bytes.h"

/* The last element of a comma-separated list, trimmed: the value that the nearest proxy added. */
struct fc_span fc_forwarded_last(struct fc_span list);

/* Finds the parameter `name`, such as "for", in the last element of a Forwarded header (RFC 7239,
 * 4). `value` points into the header, without any quotes. Returns false if the parameter is absent
 * or empty. */
bool fc_forwarded_value(struct fc_span header, const char *name, struct fc_span *value);

#endif
