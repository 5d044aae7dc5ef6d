/* Whether an address is one of the Internet's, and not of this machine, its networks or their
 * operators (IANA's registries of special-purpose addresses, RFC 6890). */
#ifndef FC_NODE_OS_ADDRESS_H
#define FC_NODE_OS_ADDRESS_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>

/* False for loopback, link-local, private and shared ranges, multicast, documentation, and for
 * IPv6 addresses that hold such a one of IPv4; also for what is neither IPv4 nor IPv6. */
bool fc_address_is_public(const struct sockaddr *address);

/* IP networks in CIDR notation: "192.0.2.7", "10.0.0.0/8", "2001:db8::/32". */

struct fc_ip_network {
    uint8_t bytes[16]; /* IPv4 uses the first four */
    unsigned bits;     /* prefix length */
    bool six;
};
/* Returns false if the string is not a valid network. */
bool fc_network_read(const char *text, struct fc_ip_network *out);
/* Whether the network contains `address`, which has 16 bytes if `six` and 4 otherwise. */
bool fc_network_has(const struct fc_ip_network *network, const uint8_t *address, bool six);

#endif
