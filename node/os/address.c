#include "node/os/address.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdint.h>
#include <string.h>

#include "store/util/bytes.h"

static bool is_public_4(const uint8_t address[4])
{
    static const struct fc_ip_network others[] = {
        {{0}, 8},             /* this network */
        {{10}, 8},            /* private, RFC 1918 */
        {{100, 64}, 10},      /* shared by carriers, RFC 6598 */
        {{127}, 8},           /* loopback */
        {{169, 254}, 16},     /* link-local */
        {{172, 16}, 12},      /* private */
        {{192, 0, 0}, 24},    /* protocol assignments */
        {{192, 0, 2}, 24},    /* documentation */
        {{192, 168}, 16},     /* private */
        {{198, 18}, 15},      /* benchmarks */
        {{198, 51, 100}, 24}, /* documentation */
        {{203, 0, 113}, 24},  /* documentation */
        {{224}, 3},           /* multicast, reserved, broadcast */
    };
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (fc_network_has(&others[i], address, false)) {
            return false;
        }
    }
    return true;
}

static bool is_public_6(const uint8_t address[16])
{
    static const struct fc_ip_network global = {{0x20}, 3, true}, teredo = {{0x20, 0x01}, 23, true},
                                      documentation = {{0x20, 0x01, 0x0d, 0xb8}, 32, true},
                                      documentation_2 = {{0x3f, 0xff}, 20, true};
    static const struct {
        struct fc_ip_network range;
        size_t at;
    } holding_ipv4[] = {
        {{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff}, 96, true}, 12}, /* mapped */
        {{{0x00, 0x64, 0xff, 0x9b}, 96, true}, 12},                   /* translated, RFC 6052 */
        {{{0x20, 0x02}, 16, true}, 2},                                /* 6to4 */
    };
    for (size_t i = 0; i < sizeof holding_ipv4 / sizeof holding_ipv4[0]; i++) {
        if (fc_network_has(&holding_ipv4[i].range, address, true)) {
            return is_public_4(address + holding_ipv4[i].at);
        }
    }
    return fc_network_has(&global, address, true) && !fc_network_has(&teredo, address, true) &&
           !fc_network_has(&documentation, address, true) &&
           !fc_network_has(&documentation_2, address, true);
}

bool fc_address_is_public(const struct sockaddr *address)
{
    if (address->sa_family == AF_INET) {
        struct sockaddr_in four;
        memcpy(&four, address, sizeof four);
        return is_public_4((const uint8_t *)&four.sin_addr);
    }
    if (address->sa_family == AF_INET6) {
        struct sockaddr_in6 six;
        memcpy(&six, address, sizeof six);
        return is_public_6(six.sin6_addr.s6_addr);
    }
    return false;
}

/* -- network ----------------------------------------------------------------------------------- */

bool fc_network_read(const char *text, struct fc_ip_network *out)
{
    char host[INET6_ADDRSTRLEN];
    size_t len = strcspn(text, "/");
    *out = (struct fc_ip_network){.six = strchr(text, ':') != NULL};
    uint64_t bits = out->six ? 128 : 32;
    struct fc_span prefix = fc_span_from(fc_span_str(text), len + 1);
    if (len >= sizeof host || (text[len] && (prefix.len > 3 || !fc_span_uint(prefix, bits, &bits))))
        return false;
    out->bits = (unsigned)bits;
    memcpy(host, text, len);
    host[len] = 0;
    return inet_pton(out->six ? AF_INET6 : AF_INET, host, out->bytes) == 1;
}

bool fc_network_has(const struct fc_ip_network *network, const uint8_t *address, bool six)
{
    unsigned whole = network->bits / 8, rest = network->bits % 8;
    if (six != network->six || memcmp(address, network->bytes, whole) != 0)
        return false;
    return rest == 0 || (address[whole] ^ network->bytes[whole]) >> (8 - rest) == 0;
}
