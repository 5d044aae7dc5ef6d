/* The threads that libmicrohttpd works on: ours, not its own.
 *
 * Its own read what is ready 128 connections at a time, and after a full round they sleep until
 * more comes. With exactly 128 ready, or twice as many, nobody would be answered until somebody
 * else did something; where a thread takes no more than so many connections, perhaps never. Asked
 * not to sleep (MHD_run), it goes on with what it has, and the sleeping is done here.
 *
 * It also takes ten newcomers at a time and answers everybody else in between. So they are taken
 * here as well, by whichever thread is awake, and each goes to the one with the fewest: those that
 * a proxy opens together and keeps would else all stay with one. */
#ifndef FC_NODE_HTTP_SERVER_LOOPS_H
#define FC_NODE_HTTP_SERVER_LOOPS_H

#include <stdint.h>

#include "store/base/err.h"

struct fc_http_loops;
struct fc_http_loop; /* a thread, with a server of the library's */

/* FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_http_loops_create(struct fc_http_loops **loops);
/* Takes a server over that was made with MHD_USE_EPOLL, MHD_USE_NO_LISTEN_SOCKET and without a
 * thread. FC_E_NOMEM: it was ended. */
FC_MUST_USE enum fc_err fc_http_loops_add(struct fc_http_loops *loops, void *server,
                                          uint32_t connections_max);
/* Once all were added; `listening` stays the caller's. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_http_loops_start(struct fc_http_loops *loops, int listening);
void fc_http_loops_yield(struct fc_http_loops *loops); /* takes no more connections */
/* No call may sleep. NULL is fine. */
void fc_http_loops_destroy(struct fc_http_loops *loops);

/* That of a connection of the library's. */
struct fc_http_loop *fc_http_loop_of(const struct fc_http_loops *loops, void *link);
/* After a connection was resumed on another thread: the library may have missed it. */
void fc_http_loop_wake(struct fc_http_loop *loop);

#endif
