/* The commands that are connected to a running node: non-blocking, bounded, one request at a time
 * each. */
#ifndef FC_NODE_DAEMON_LOOP_CLIENTS_H
#define FC_NODE_DAEMON_LOOP_CLIENTS_H

#include <poll.h>

#include "store/util/bytes.h"

enum { FC_CLIENTS_MAX = 64 };

struct fc_clients_config {
    const char *path; /* of the socket; removed at the end */
    void *ctx;
    /* Answers one whole request: appends the response. */
    void (*answer)(void *ctx, struct fc_span request, struct fc_buf *response);
    /* Asked first: true when the connection with this request on it is someone else's from now on.
     * NULL: never. */
    bool (*take)(void *ctx, struct fc_span request, int fd);
};
struct fc_clients;
/* FC_E_LOCKED another node listens there, FC_E_BOUND the path is too long, FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_clients_create(const struct fc_clients_config *config,
                              struct fc_clients **clients);
void fc_clients_destroy(struct fc_clients *clients); /* NULL is fine */
/* Appends what to poll; returns how many, at most FC_CLIENTS_MAX + 1. */
uint32_t fc_clients_poll(const struct fc_clients *clients, struct pollfd *fds);
/* Accepts new connections. The first descriptor of fc_clients_poll is readable if there are any. */
void fc_clients_accept(struct fc_clients *clients);
/* Reads, answers and sends what it can without waiting. Of a client that asks for one thing
 * after another it answers FC_CLIENTS_TURN at most, or what 25 ms are enough for: then it is the
 * others' turn. True when a request is left for the next time, which is not to be polled for. */
enum { FC_CLIENTS_TURN = 32 };
bool fc_clients_serve(struct fc_clients *clients);

#endif
