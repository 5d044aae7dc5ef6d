/* Blocking address lookups: of a host name, through the system resolver or a test's replacement,
 * and of a network interface. */
#ifndef FC_NET_TRANSPORT_HOST_LOOKUP_H
#define FC_NET_TRANSPORT_HOST_LOOKUP_H

#include <stddef.h>
#include <stdint.h>

static constexpr size_t FC_LOOKUP_UNANSWERED = SIZE_MAX;

struct fc_address {
    char text[46]; /* numeric, without brackets */
    bool ipv6;
};

struct fc_lookup {
    void *ctx;
    /* Writes at most `max` addresses in order of preference (RFC 6724), and returns their number.
     * Returns 0 if the name has none, and FC_LOOKUP_UNANSWERED if no name server answered. It may
     * block indefinitely, and is called from several threads at once. */
    size_t (*find)(void *ctx, const char *host, struct fc_address *list, size_t max);
};

extern const struct fc_lookup fc_lookup_system;

/* Writes at most `max` addresses of a network interface such as "eth0", and returns their number.
 * Link-local IPv6 addresses are skipped, because they need a scope id. Returns 0 if there is no
 * such interface. */
size_t fc_lookup_interface(const char *name, struct fc_address *list, size_t max);

#endif
