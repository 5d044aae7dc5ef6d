#include "node/os/outbound_limits.h"

#include <inttypes.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdatomic.h>
#include <stdio.h>
#include <strings.h>

#include "node/os/address.h"
#include "node/os/clock.h"

static const struct fc_confinement *active;
static uint64_t deadline_us;
static atomic_uint_least64_t requests_made, bytes_received;

void fc_confinement_set(const struct fc_confinement *confinement)
{
    active = confinement;
    deadline_us = confinement ? fc_clock_mono_us() + confinement->duration_ms * 1000 : 0;
    atomic_store(&requests_made, 0);
    atomic_store(&bytes_received, 0);
}

bool fc_confinement_is_set(void)
{
    return active != nullptr;
}

static bool is_listed(const struct fc_confinement *confinement, const struct sockaddr *address)
{
    const bool is_ipv6 = address->sa_family == AF_INET6;
    if (!is_ipv6 && address->sa_family != AF_INET)
        return false;
    const uint8_t *bytes =
        (const uint8_t *)address + (is_ipv6 ? offsetof(struct sockaddr_in6, sin6_addr)
                                            : offsetof(struct sockaddr_in, sin_addr));
    for (size_t i = 0; i < confinement->network_count; i++) {
        struct fc_ip_network network;
        if (fc_network_read(confinement->networks[i], &network) &&
            fc_network_has(&network, bytes, is_ipv6)) {
            return true;
        }
    }
    return false;
}

bool fc_confinement_allows(const struct sockaddr *address)
{
    return active && is_listed(active, address);
}

bool fc_confinement_spend(uint64_t requests, uint64_t bytes)
{
    if (!active)
        return true;
    const uint64_t made = atomic_fetch_add(&requests_made, requests) + requests;
    const uint64_t received = atomic_fetch_add(&bytes_received, bytes) + bytes;
    return made <= active->requests_max && received <= active->bytes_max &&
           fc_clock_mono_us() <= deadline_us;
}

enum fc_err fc_confinement_explain(struct fc_error *error)
{
    return fc_error_set(error, FC_E_BOUND,
                        "a source added in the browser is limited to %" PRIu64 " MiB, %" PRIu64
                        " requests and %" PRIu64 " minutes: ask the operator to add this one",
                        active->bytes_max >> 20, active->requests_max, active->duration_ms / 60000);
}

bool fc_confinement_refuses_host(const struct fc_confinement *confinement, struct fc_span host)
{
    const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_STREAM};
    struct addrinfo *found = nullptr;
    char text[64];
    /* Strip the brackets of an IPv6 address. */
    if (host.len > 1 && host.data[0] == '[') {
        host = fc_span(host.data + 1, host.len - 1);
        if (host.data[host.len - 1] == ']')
            host.len--;
    }
    if (host.len == 0 || host.len >= sizeof text)
        return false;
    (void)snprintf(text, sizeof text, "%.*s", (int)host.len, (const char *)host.data);
    if (getaddrinfo(strcasecmp(text, "localhost") == 0 ? "127.0.0.1" : text, nullptr, &hints,
                    &found) != 0) {
        return false;
    }
    const bool refused =
        !fc_address_is_public(found->ai_addr) && !is_listed(confinement, found->ai_addr);
    freeaddrinfo(found);
    return refused;
}
