/* Wait list for requests that wait for updates or a timeout, and the thread that wakes them. */
#ifndef FC_NODE_HTTP_LIMITS_WAITERS_H
#define FC_NODE_HTTP_LIMITS_WAITERS_H

#include "store/core/replica/replica.h"

enum {
    FC_HTTP_WAITERS_MAX = 512,      /* places, for waiters that take one */
    FC_HTTP_WAITERS_RESERVED = 128, /* of them, for callers with a token who need one */
};

struct fc_http_waiter {
    struct fc_arrival_mark after;
    uint64_t until_us;
    void *link;
    /* A long wait takes a place, and ends early if the client closes `fd`. */
    bool takes_place, anonymous;
    uint64_t caller; /* its token or IP address, hashed */
    int fd;
    struct fc_http_waiter *prev, *next;
};

struct fc_http_waiters_setup {
    void (*wake)(void *link); /* wakes a waiter; runs on the wake-up thread */
    void *ctx;
    void (*beat)(void *ctx, uint64_t now_us); /* a few times a second, likewise */
    struct fc_arrival_mark mark;
};
struct fc_http_waiters;
FC_MUST_USE enum fc_err fc_http_waiters_create(const struct fc_http_waiters_setup *setup,
                                               struct fc_http_waiters **waiters);
void fc_http_waiters_destroy(struct fc_http_waiters *waiters); /* NULL is fine; ends it first */

/* `waiter` is woken once: by an arrival after `after` (immediately if there already is one), by its
 * timeout, by shutdown, or because its place goes to a caller who has fewer. FC_E_AGAIN: there is
 * no place; FC_E_CLOSED: already shut down. After an error it is not woken. */
FC_MUST_USE enum fc_err fc_http_waiters_add(struct fc_http_waiters *waiters,
                                            struct fc_http_waiter *waiter);
void fc_http_waiters_mark(struct fc_http_waiters *waiters, struct fc_arrival_mark mark);
unsigned fc_http_waiters_count(struct fc_http_waiters *waiters); /* of places taken */
/* Wakes all waiters. On return, no `wake` or `beat` call is running or will follow. */
void fc_http_waiters_end(struct fc_http_waiters *waiters);

#endif
