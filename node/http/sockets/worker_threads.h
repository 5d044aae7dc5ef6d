/* Event loop threads for libmicrohttpd, used instead of its internal threads.
 *
 * Its own threads handle ready connections in batches of 128, and after a full batch they sleep
 * until the next event. With exactly 128 ready connections, or a multiple of that, no client would
 * get a response until another event arrived, which might be never on a thread that is at its
 * connection limit. MHD_run does not sleep, so these loops call it and do the waiting themselves.
 *
 * libmicrohttpd also accepts only ten connections at a time, serving all others in between. So
 * connections are accepted here too, by whichever thread is awake, and assigned to the least loaded
 * thread. Otherwise the persistent connections that a proxy opens together would all stay on one
 * thread. */
#ifndef FC_NODE_HTTP_SOCKETS_WORKER_THREADS_H
#define FC_NODE_HTTP_SOCKETS_WORKER_THREADS_H

#include <stdint.h>

#include "store/util/err.h"

struct fc_http_loops; /* the pool of all loops */
struct fc_http_loop;  /* a thread with its own MHD daemon */

/* Fails only with FC_E_NOMEM. */
enum fc_err fc_http_loops_create(struct fc_http_loops **loops);

/* Adds a loop for `server`, and takes ownership of it. `server` is a struct MHD_Daemon created with
 * MHD_USE_EPOLL, MHD_USE_NO_LISTEN_SOCKET and no thread. On failure, stops it and returns
 * FC_E_NOMEM. */
enum fc_err fc_http_loops_add(struct fc_http_loops *loops, void *server, uint32_t connections_max);

/* Starts the threads; call it after adding all servers. The caller still owns `listen_fd`. Returns
 * FC_E_NOMEM if a thread cannot be started. */
enum fc_err fc_http_loops_start(struct fc_http_loops *loops, int listen_fd);
void fc_http_loops_yield(struct fc_http_loops *loops); /* stops accepting connections */

/* Stops the threads and their servers. No request may still be suspended. Accepts NULL. */
void fc_http_loops_destroy(struct fc_http_loops *loops);

/* The loop that serves a libmicrohttpd connection. */
struct fc_http_loop *fc_http_loop_of(const struct fc_http_loops *loops, void *connection);

/* Wakes the loop's thread. Call this after resuming one of its connections from another thread,
 * because libmicrohttpd may not notice that by itself. */
void fc_http_loop_wake(struct fc_http_loop *loop);

#endif
