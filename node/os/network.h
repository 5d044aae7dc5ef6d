/* Networks of the Internet as an operator writes them: "192.0.2.7", "10.0.0.0/8", "2001:db8::/32".
 */
#ifndef FC_NODE_OS_NETWORK_H
#define FC_NODE_OS_NETWORK_H

#include <stdbool.h>
#include <stdint.h>

struct fc_network {
    uint8_t bytes[16]; /* of IPv4 the first four */
    unsigned bits;     /* of them that count */
    bool six;
};
/* False: it is none. */
bool fc_network_read(const char *text, struct fc_network *out);
/* Whether an address, of 16 bytes if `six` and else of 4, is in it. */
bool fc_network_has(const struct fc_network *network, const uint8_t *address, bool six);

#endif
