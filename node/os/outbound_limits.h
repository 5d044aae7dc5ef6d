/* Limits on all HTTP requests of this process, for work whose URLs come from someone other than the
 * operator. While they apply, node/os/fetch.h connects only to public addresses and to the listed
 * networks, whatever its setup says. */
#ifndef FC_NODE_OS_OUTBOUND_LIMITS_H
#define FC_NODE_OS_OUTBOUND_LIMITS_H

#include <sys/socket.h>

#include "store/util/bytes.h"

/* A confinement is one set of such limits. The three numbers apply to all requests together. */
struct fc_confinement {
    char *const *networks; /* private ones that are allowed, in CIDR notation */
    size_t network_count;
    uint64_t bytes_max, requests_max, duration_ms;
};

/* Starts the limits, or ends them with NULL. `confinement` is borrowed until then. No request may
 * be under way. */
void fc_confinement_set(const struct fc_confinement *confinement);
bool fc_confinement_is_set(void);

/* Whether the address is in one of the networks of the confinement that is set. */
bool fc_confinement_allows(const struct sockaddr *address);

/* Adds to the counts of requests made and bytes received. Returns false if a limit is now exceeded,
 * and always true if no confinement is set. */
bool fc_confinement_spend(uint64_t requests, uint64_t bytes);

/* Puts a message that names the limits in `error`, and returns FC_E_BOUND. A confinement must be
 * set. */
enum fc_err fc_confinement_explain(struct fc_error *error);

/* Whether a URL's host is an address that would be refused, or "localhost". Resolves no name. */
bool fc_confinement_refuses_host(const struct fc_confinement *confinement, struct fc_span host);

#endif
