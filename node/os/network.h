/* IP networks in CIDR notation: "192.0.2.7", "10.0.0.0/8", "2001:db8::/32". */
#ifndef FC_NODE_OS_NETWORK_H
#define FC_NODE_OS_NETWORK_H

#include <stdbool.h>
#include <stdint.h>

struct fc_network {
    uint8_t bytes[16]; /* IPv4 uses the first four */
    unsigned bits;     /* prefix length */
    bool six;
};
/* Returns false if the string is not a valid network. */
bool fc_network_read(const char *text, struct fc_network *out);
/* Whether the network contains `address`, which has 16 bytes if `six` and 4 otherwise. */
bool fc_network_has(const struct fc_network *network, const uint8_t *address, bool six);

#endif
