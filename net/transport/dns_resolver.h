/* Asynchronous DNS resolver with a cache. Lookups run on their own threads, so an unresponsive name
 * server delays only the callers that need that name. Results are cached for a minute, and for as
 * long as later lookups fail. */
#ifndef FC_NET_TRANSPORT_DNS_RESOLVER_H
#define FC_NET_TRANSPORT_DNS_RESOLVER_H

#include "net/transport/endpoint.h"
#include "net/transport/host_lookup.h"

#include <stddef.h>
#include <stdint.h>

enum {
    FC_ADDRESSES_MAX = 5, /* per name: more are not tried */
    FC_LOOKUPS_MAX = 16,  /* at a time; others wait */
    FC_NAMES_KEPT = 1024, /* the size of the cache */
    FC_NAMES_FRESH_MS = 60 * 1000,
    FC_NAMES_TIMEOUT_MS = 4 * 1000,     /* a slower answer counts as none */
    FC_NAMES_WANTED_MS = 3 * 60 * 1000, /* a name is in use for this long after a request */
};

struct fc_addresses { /* in the order in which to try them: RFC 8305, section 4 */
    struct fc_address list[FC_ADDRESSES_MAX];
    uint32_t count;
};

struct fc_names;

/* Creates a resolver. `wake_fd` is a borrowed eventfd that is written when a lookup ends. Can fail
 * with FC_E_NOMEM. */
enum fc_err fc_names_create(const struct fc_lookup *lookup, int wake_fd, struct fc_names **names);

/* Does not block: lookups in progress end on their own. NULL is fine. */
void fc_names_destroy(struct fc_names *names);

/* Gets a host's addresses without blocking. Returns FC_E_AGAIN while a lookup is in progress, with
 * any earlier result in `addresses`, and FC_E_MISSING if the name has no address or too many
 * lookups are in progress. Numeric addresses are returned directly. `now_ms` is from any monotonic
 * clock. */
enum fc_err fc_names_get(struct fc_names *names, const char *host, uint64_t now_ms,
                         struct fc_addresses *addresses);

/* Call periodically while lookups may be in progress. */
void fc_names_tick(struct fc_names *names, uint64_t now_ms);

/* The number of names in use that no name server answers for. `host`, if not NULL, receives the
 * first of them. */
uint32_t fc_names_unanswered(struct fc_names *names, char host[FC_HOST_BYTES_MAX + 1]);

#endif
