/* Receive backlog monitor: limits the unread bytes on each connection. ZeroMQ's own queue limit is
 * unusable (see net/transport/socket.c), and it buffers the frames of an unfinished message without
 * limit. A separate thread compares the kernel's byte counts with what was read, and closes
 * connections over the limit; the limit matters most while the reading thread is busy. */
#ifndef FC_NET_TRANSPORT_RECEIVE_BACKLOG_H
#define FC_NET_TRANSPORT_RECEIVE_BACKLOG_H

#include <sys/socket.h>

#include "store/util/bytes.h"
#include "store/util/err.h"

/* A connection. ZeroMQ closes descriptors itself, so this one may have been reused. */
struct fc_far_end {
    struct sockaddr_storage peer; /* zeroed beyond its length */
    socklen_t len;                /* 0: closed */
};
struct fc_far_end fc_far_end_of(int fd);
/* Shuts the socket down if the descriptor still refers to it. */
void fc_far_end_shut(int fd, const struct fc_far_end *far);

struct fc_intake_bounds {
    uint64_t crowded; /* above this, fc_intake_took returns true */
    uint64_t link, all;
};
struct fc_intake;
FC_MUST_USE enum fc_err fc_intake_create(const struct fc_intake_bounds *bounds,
                                         struct fc_intake **intake); /* FC_E_NOMEM, FC_E_IO */
void fc_intake_destroy(struct fc_intake *intake);                    /* NULL is fine */

/* Starts monitoring an open connection and returns its number. 0: out of memory; the functions
 * below ignore 0. */
uint32_t fc_intake_watch(struct fc_intake *intake, int fd);
void fc_intake_leave(struct fc_intake *intake, uint32_t number);
/* Records that a message of this size was read. True: many more are waiting. */
bool fc_intake_took(struct fc_intake *intake, uint32_t number, size_t bytes);
/* Whether the send queue is empty: the link has spare capacity. */
bool fc_intake_is_clear(struct fc_intake *intake, uint32_t number);

#endif
