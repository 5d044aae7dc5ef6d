/* Parses the address of a DNS seed, which is a DNS name whose TXT records list nodes to connect to.
 * The address is "dns:NAME", or "dns://IP[:PORT]/NAME" to name the server that is asked (RFC
 * 4501). */
#ifndef FC_NODE_STATE_CONFIG_SEED_ADDRESS_H
#define FC_NODE_STATE_CONFIG_SEED_ADDRESS_H

#include "node/os/dns.h"

struct fc_seed_address {
    struct fc_dns_query query;
    char text[FC_DNS_NAME_BYTES + 64]; /* normalised, so that equal seeds have equal text */
};

/* Also accepts a bare NAME. Returns false for anything else. */
bool fc_seed_address_parse(const char *text, struct fc_seed_address *out);

#endif
