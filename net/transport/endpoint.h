/* Endpoints of nodes: tcp://HOST:PORT, with a name, an IPv4 or a bracketed IPv6 address as HOST. */
#ifndef FC_NET_TRANSPORT_ENDPOINT_H
#define FC_NET_TRANSPORT_ENDPOINT_H

#include "store/util/bytes.h"

enum {
    FC_HOST_BYTES_MAX = 253,
    FC_ENDPOINT_BYTES_MAX = 6 + FC_HOST_BYTES_MAX + 6, /* tcp://, a name, and a port */
};

struct fc_endpoint_parts {
    struct fc_span host, port;
    bool bracketed; /* the host was, which here it is not */
};
bool fc_endpoint_split(struct fc_span endpoint, struct fc_endpoint_parts *out);

/* One that can be bound: beside what can be dialled (fc_endpoint_valid) HOST may be "*" or have a
 * zone (fe80::1%eth0), and PORT may be "*". */
bool fc_endpoint_bindable(struct fc_span endpoint);
/* Whether HOST is a name, and neither a number nor "*". */
bool fc_endpoint_by_name(const struct fc_endpoint_parts *parts);

#endif
