#include "net/transport/lookup.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <string.h>

/* False: neither IPv4 nor IPv6. */
static bool read_address(const struct sockaddr *from, struct fc_address *out)
{
    const void *bytes = NULL;
    if (from->sa_family == AF_INET)
        bytes = &((const struct sockaddr_in *)(const void *)from)->sin_addr;
    else if (from->sa_family == AF_INET6)
        bytes = &((const struct sockaddr_in6 *)(const void *)from)->sin6_addr;
    out->ipv6 = from->sa_family == AF_INET6;
    return bytes && inet_ntop(from->sa_family, bytes, out->text, sizeof out->text);
}

static size_t find(void *ctx, const char *host, struct fc_address *list, size_t max)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *found = NULL;
    size_t count = 0;
    (void)ctx;
    int fault = getaddrinfo(host, NULL, &hints, &found);
    if (fault != 0)
        return fault == EAI_AGAIN ? FC_LOOKUP_UNANSWERED : 0;
    for (const struct addrinfo *one = found; one && count < max; one = one->ai_next)
        count += read_address(one->ai_addr, &list[count]);
    freeaddrinfo(found);
    return count;
}

const struct fc_lookup fc_lookup_system = {.find = find};

static bool is_link_local(const struct sockaddr *address)
{
    return address->sa_family == AF_INET6 &&
           IN6_IS_ADDR_LINKLOCAL(&((const struct sockaddr_in6 *)(const void *)address)->sin6_addr);
}

size_t fc_lookup_interface(const char *name, struct fc_address *list, size_t max)
{
    struct ifaddrs *all = NULL;
    size_t count = 0;
    if (getifaddrs(&all) != 0)
        return 0;
    for (const struct ifaddrs *one = all; one && count < max; one = one->ifa_next)
        if (one->ifa_addr && strcmp(one->ifa_name, name) == 0 && !is_link_local(one->ifa_addr))
            count += read_address(one->ifa_addr, &list[count]);
    freeifaddrs(all);
    return count;
}
