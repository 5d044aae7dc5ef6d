/* Calls that wait for news or for time to pass, and the thread that wakes them. */
#ifndef FC_NODE_HTTP_LIMITS_WAITERS_H
#define FC_NODE_HTTP_LIMITS_WAITERS_H

#include "store/replica/replica.h"

enum { FC_HTTP_WAITERS_MAX = 512 };

struct fc_http_waiter {
    struct fc_arrival_mark after;
    uint64_t until_us;
    void *link;
    struct fc_http_waiter *prev, *next;
};

struct fc_http_waiters_setup {
    void (*wake)(void *link); /* one that waited; on the thread that wakes them */
    void *ctx;
    void (*beat)(void *ctx, uint64_t now_us); /* a few times a second, on the same */
    struct fc_arrival_mark mark;
};
struct fc_http_waiters;
FC_MUST_USE enum fc_err fc_http_waiters_create(const struct fc_http_waiters_setup *setup,
                                               struct fc_http_waiters **waiters);
void fc_http_waiters_destroy(struct fc_http_waiters *waiters); /* NULL is fine; ends first */

/* `waiter` is woken once: by an arrival after `after`, or at once when there is one already, by
 * time, or by the end. FC_E_AGAIN: too many wait; FC_E_CLOSED: it has ended. Neither wakes. */
FC_MUST_USE enum fc_err fc_http_waiters_add(struct fc_http_waiters *waiters,
                                            struct fc_http_waiter *waiter);
void fc_http_waiters_mark(struct fc_http_waiters *waiters, struct fc_arrival_mark mark);
unsigned fc_http_waiters_count(struct fc_http_waiters *waiters);
/* Wakes all who wait. On return no wake is under way or still to come, and the beat has stopped. */
void fc_http_waiters_end(struct fc_http_waiters *waiters);

#endif
