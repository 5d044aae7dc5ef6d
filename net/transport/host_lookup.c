#include "net/transport/host_lookup.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <stdint.h>
#include <string.h>

/* Returns false if the address is neither IPv4 nor IPv6. */
static bool read_address(const struct sockaddr *from, struct fc_address *out)
{
    const void *bytes = nullptr;
    if (from->sa_family == AF_INET)
        bytes = &((const struct sockaddr_in *)(const void *)from)->sin_addr;
    else if (from->sa_family == AF_INET6)
        bytes = &((const struct sockaddr_in6 *)(const void *)from)->sin6_addr;
    out->ipv6 = from->sa_family == AF_INET6;
    return bytes && inet_ntop(from->sa_family, bytes, out->text, sizeof out->text);
}

static size_t lookup_with_getaddrinfo(void *ctx, const char *host, struct fc_address *list,
                                      size_t max)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *found = nullptr;
    size_t count = 0;
    (void)ctx;
    int status = getaddrinfo(host, nullptr, &hints, &found);
    if (status != 0)
        return status == EAI_AGAIN ? FC_LOOKUP_UNANSWERED : 0;
    for (const struct addrinfo *entry = found; entry && count < max; entry = entry->ai_next)
        if (read_address(entry->ai_addr, &list[count]))
            count++;
    freeaddrinfo(found);
    return count;
}

const struct fc_lookup fc_lookup_system = {.find = lookup_with_getaddrinfo};

static bool is_link_local(const struct sockaddr *address)
{
    return address->sa_family == AF_INET6 &&
           IN6_IS_ADDR_LINKLOCAL(&((const struct sockaddr_in6 *)(const void *)address)->sin6_addr);
}

size_t fc_lookup_interface(const char *name, struct fc_address *list, size_t max)
{
    struct ifaddrs *all = nullptr;
    size_t count = 0;
    if (getifaddrs(&all) != 0)
        return 0;
    for (const struct ifaddrs *entry = all; entry && count < max; entry = entry->ifa_next) {
        if (!entry->ifa_addr || strcmp(entry->ifa_name, name) != 0 ||
            is_link_local(entry->ifa_addr))
            continue;
        if (read_address(entry->ifa_addr, &list[count]))
            count++;
    }
    freeifaddrs(all);
    return count;
}
