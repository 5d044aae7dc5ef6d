/* Wait list for requests that wait for updates or a timeout, and the thread that wakes them.
 * Updates are noticed through the replica's arrival log, which numbers records as they arrive. A
 * "mark" is a position in that log.
 *
 * Any number of short waits is allowed. A long wait takes one of a fixed number of places, which
 * are shared fairly among the callers. */
#ifndef FC_NODE_HTTP_LIMITS_WAITERS_H
#define FC_NODE_HTTP_LIMITS_WAITERS_H

#include "store/core/replica/replica.h"

enum {
    FC_HTTP_WAITERS_MAX = 512,      /* places for long waits */
    FC_HTTP_WAITERS_RESERVED = 128, /* places that callers with a token can always claim */
};

/* One waiting request. It belongs to the caller, and must stay valid until it is woken. */
struct fc_http_waiter {
    struct fc_arrival_mark after; /* the last arrival that the request has seen */
    uint64_t until_us;            /* the deadline, on the monotonic clock */
    void *link;                   /* passed to `wake` */
    /* `takes_place` marks a long wait. Such a wait occupies one of the places, and ends early if
     * the client closes its connection. `anonymous` says that the caller has no token. */
    bool takes_place, anonymous;
    uint64_t caller;                    /* its token or IP address, hashed */
    int fd;                             /* the client's socket */
    struct fc_http_waiter *prev, *next; /* private to the wait list */
};

struct fc_http_waiters_setup {
    void (*wake)(void *link); /* wakes a waiter; runs on the wake-up thread */
    void *ctx;                /* passed to `beat` */
    /* A timer tick, called a few times a second on the same thread. */
    void (*beat)(void *ctx, uint64_t now_us);
    struct fc_arrival_mark mark; /* the current end of the replica's arrival log */
};

struct fc_http_waiters;
enum fc_err fc_http_waiters_create(const struct fc_http_waiters_setup *setup,
                                   struct fc_http_waiters **waiters);

/* Calls fc_http_waiters_end first. Accepts NULL. */
void fc_http_waiters_destroy(struct fc_http_waiters *waiters);

/* Adds a waiter. It is woken exactly once: by an arrival later than its `after` (immediately if
 * there already is one), by its timeout, by shutdown, or because its place goes to a caller who has
 * fewer. Returns FC_E_AGAIN if there is no place, and FC_E_CLOSED after shutdown; the waiter is
 * then never woken. */
enum fc_err fc_http_waiters_add(struct fc_http_waiters *waiters, struct fc_http_waiter *waiter);

/* Reports the new end of the arrival log, which wakes the waiters that have not seen it. */
void fc_http_waiters_mark(struct fc_http_waiters *waiters, struct fc_arrival_mark mark);

/* Returns the number of places that are taken. */
unsigned fc_http_waiters_count(struct fc_http_waiters *waiters);

/* Shuts down and wakes all waiters. On return, no `wake` or `beat` call is running or will
 * follow. */
void fc_http_waiters_end(struct fc_http_waiters *waiters);

#endif
