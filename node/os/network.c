#include "node/os/network.h"

#include <arpa/inet.h>
#include <string.h>

/* Parses the prefix length after the slash. */
static bool read_bits(const char *text, unsigned max, unsigned *bits)
{
    unsigned value = 0;
    if (text[0] == 0 || strlen(text) > 3)
        return false;
    for (; *text; text++) {
        if (*text < '0' || *text > '9')
            return false;
        value = value * 10 + (unsigned)(*text - '0');
    }
    *bits = value;
    return value <= max;
}

bool fc_network_read(const char *text, struct fc_network *out)
{
    char host[INET6_ADDRSTRLEN];
    size_t len = strcspn(text, "/");
    *out = (struct fc_network){.six = strchr(text, ':') != NULL};
    unsigned whole = out->six ? 128 : 32;
    out->bits = whole;
    if (len >= sizeof host)
        return false;
    memcpy(host, text, len);
    host[len] = 0;
    return inet_pton(out->six ? AF_INET6 : AF_INET, host, out->bytes) == 1 &&
           (text[len] == 0 || read_bits(text + len + 1, whole, &out->bits));
}

bool fc_network_has(const struct fc_network *network, const uint8_t *address, bool six)
{
    unsigned whole = network->bits / 8, rest = network->bits % 8;
    if (six != network->six || memcmp(address, network->bytes, whole) != 0)
        return false;
    return rest == 0 || (address[whole] ^ network->bytes[whole]) >> (8 - rest) == 0;
}
