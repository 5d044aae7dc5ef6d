/* Receive backlog monitor: limits the unread bytes on each connection. ZeroMQ's own queue limit is
 * unusable (see net/transport/socket.c), and it buffers the frames of an unfinished message without
 * limit. A separate thread compares the kernel's byte counts with what was read, and closes
 * connections over the limit; the limit matters most while the reading thread is busy.
 *
 * ZeroMQ also lets a handshake command be as large as a message. So the same thread limits what a
 * connection may send before it has authenticated, and learns of new connections by itself. */
#ifndef FC_NET_TRANSPORT_INTAKE_MONITOR_H
#define FC_NET_TRANSPORT_INTAKE_MONITOR_H

#include <sys/socket.h>

#include "net/transport/socket.h"

/* A connection's remote address. ZeroMQ closes descriptors itself, so this is used to detect that
 * one has been reused. */
struct fc_far_end {
    struct sockaddr_storage peer; /* zeroed beyond its length */
    socklen_t len;                /* 0: closed */
};

struct fc_far_end fc_far_end_of(int fd);

/* Shuts the socket down if the descriptor still refers to it. */
void fc_far_end_shut(int fd, const struct fc_far_end *far);

/* Limits on unread bytes. */
struct fc_intake_bounds {
    uint64_t crowded;   /* above this, fc_intake_consumed returns true */
    uint64_t link, all; /* per connection, and in total */
    uint64_t handshake; /* of a connection that has not authenticated; 0: as for a link */
};

/* The monitor and its thread. */
struct fc_intake;

/* Starts the thread. Can fail with FC_E_NOMEM or FC_E_IO. */
enum fc_err fc_intake_create(const struct fc_intake_bounds *bounds, struct fc_intake **intake);
void fc_intake_destroy(struct fc_intake *intake); /* NULL is fine */

/* Hands over the ZeroMQ socket monitor of the listening (ROUTER) socket, which reports accepted and
 * ended connections. From now on the caller gets those events through fc_intake_next, and `wake_fd`
 * is written when the thread has queued some. If more than `waiting_max` accepted connections are
 * queued, further ones are shut down. Pass NULL to take the socket monitor back. */
void fc_intake_listen(struct fc_intake *intake, void *monitor, int wake_fd, size_t waiting_max);

struct fc_intake_event {
    enum fc_monitor_event kind;
    int fd;
    uint32_t number; /* for an accepted connection: its number, as from fc_intake_watch */
};

/* Returns the socket monitor's next event. A connection that has ended before it is reported may be
 * left out. */
struct fc_intake_event fc_intake_next(struct fc_intake *intake);
bool fc_intake_has_events(struct fc_intake *intake);

/* Starts monitoring an open connection and returns its number, or 0 if out of memory. The functions
 * below ignore 0. */
uint32_t fc_intake_watch(struct fc_intake *intake, int fd);

/* Stops monitoring a connection. */
void fc_intake_leave(struct fc_intake *intake, uint32_t number);

/* Records that a message of this size was read. Returns whether the backlog is above `crowded`. */
bool fc_intake_consumed(struct fc_intake *intake, uint32_t number, size_t bytes);

/* Returns the backlog if it has grown since the last call, and otherwise 0. ZeroMQ hands over only
 * whole messages, so nothing else shows that a long one is arriving. */
uint64_t fc_intake_take_progress(struct fc_intake *intake, uint32_t number);

/* Whether the send queue is empty: the link has spare capacity. */
bool fc_intake_is_send_queue_empty(struct fc_intake *intake, uint32_t number);

#endif
