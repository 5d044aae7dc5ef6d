/* Limits the memory taken by the bodies of HTTP requests and responses, so that unfinished uploads
 * and unread responses cannot lock others out. There are limits at three levels: the whole server,
 * all anonymous callers (those without a token) together, and each single caller. Each level has
 * one limit for requests alone, and a higher one for requests and responses together.
 * Thread-safe. */
#ifndef FC_NODE_HTTP_LIMITS_MEMORY_H
#define FC_NODE_HTTP_LIMITS_MEMORY_H

#include "store/util/crypto.h"

enum {
    FC_MEMORY_BYTES_MAX = 128 * 1024 * 1024,         /* all requests and responses */
    FC_MEMORY_REQUESTS_BYTES_MAX = 80 * 1024 * 1024, /* all requests; the rest is for responses */
    /* requests and responses of all anonymous callers */
    FC_MEMORY_ANONYMOUS_BYTES_MAX = 96 * 1024 * 1024,
    FC_MEMORY_ANONYMOUS_REQUESTS_BYTES_MAX = 48 * 1024 * 1024,
    FC_MEMORY_CALLER_REQUESTS_BYTES_MAX = 24 * 1024 * 1024, /* one token, or one IP address */
    FC_MEMORY_CALLER_BYTES_MAX = 64 * 1024 * 1024,          /* its requests and responses */
};

enum fc_memory_use { FC_MEMORY_REQUEST, FC_MEMORY_RESPONSE };

struct fc_memory_usage {
    size_t requests, total; /* bytes of requests; bytes of requests and responses */
};

/* The memory that one HTTP call has reserved. Zero-initialise it and set `caller` and
 * `anonymous`. */
struct fc_memory_claim {
    struct fc_hash caller; /* identifies the token or the IP address */
    bool anonymous;
    struct fc_memory_usage usage;
    struct fc_memory_account *account; /* the caller's; NULL while nothing is reserved */
};

struct fc_memory;

/* Fails only with FC_E_NOMEM. */
enum fc_err fc_memory_create(struct fc_memory **out);
void fc_memory_destroy(struct fc_memory *memory); /* accepts NULL */

/* The limit that refused a reservation. The name is static, such as "request bodies of one
 * caller". */
struct fc_memory_limit {
    const char *name;
    size_t bytes;
};

/* Adds `bytes` to the claim. Returns FC_E_BOUND and sets `*limit` if a limit would be exceeded, or
 * FC_E_NOMEM.
 *
 * A response may exceed the limit for its caller, or that for anonymous callers, while no other
 * response counts towards that limit. A very large response could otherwise never be sent.
 * FC_MEMORY_BYTES_MAX is never exceeded. */
enum fc_err fc_memory_reserve(struct fc_memory *memory, struct fc_memory_claim *claim,
                              enum fc_memory_use use, size_t bytes, struct fc_memory_limit *limit);

/* Releases all that the claim holds; it can be used again. */
void fc_memory_release(struct fc_memory *memory, struct fc_memory_claim *claim);

#endif
